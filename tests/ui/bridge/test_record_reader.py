"""Tests for exporting the rows of a list of records."""

import threading
from unittest.mock import Mock

import pytest

from kafkalab.client.errors import ClientError
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.ui.bridge.record_reader import RemoteListing


def test_a_selected_batch_that_cannot_be_read_fails_the_export() -> None:
    rows = [
        ListedRecord("t", 0, 0, 0, None, b"v"),
        ListedRecord("t", 0, 4, 0, None, b"its reason", transaction_status=TransactionStatus.UNREADABLE),
    ]
    process = Mock()
    process.call.return_value.result.return_value = rows
    listing = RemoteListing(Mock(), process, 1, RecordQuery("", "t"), Mock())
    with pytest.raises(ClientError, match="its reason"):
        list(listing.read([range(2)], threading.Event(), lambda done, total: None))

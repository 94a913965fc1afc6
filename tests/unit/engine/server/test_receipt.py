"""What a client's system has accepted before it reset the connection."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.server.receipt import Receipt


@pytest.mark.parametrize(
    ("error", "is_late", "accepted_bytes"),
    [(BrokenPipeError(), True, 100), (BrokenPipeError(), False, 0), (ConnectionResetError(), False, 199)],
)
def test_two_answers_and_a_reset(error: OSError, is_late: bool, accepted_bytes: int) -> None:
    info = ConnectionInfo(1, "PLAINTEXT", "127.0.0.1", 1)
    connection: Any = SimpleNamespace(info=info, transport=None, taken_bytes=lambda: info.stats.bytes_out)
    receipt = Receipt()
    for is_second in (False, True):
        if is_second and is_late:
            receipt.answering_late(connection)
        info.stats.bytes_out += 100
        receipt.write_ends = (*receipt.write_ends[1:], info.stats.bytes_out)
    receipt.closed(connection, None, error)
    assert (receipt.accepted_bytes, receipt.delivered_bytes(connection)) == (accepted_bytes, 0)

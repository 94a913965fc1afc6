"""Streams the results of a query for export."""

import threading
import time
from collections.abc import Generator, Mapping
from contextlib import suppress
from functools import partial

from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.logs import INCOMPLETE, NO_LEADER, covered, open_logs
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, OnWait, Progress, RecordSource, TransactionStatus
from kafkalab.records.search.filters import compile_filter


def read_query(
    query: RecordQuery, cancel: threading.Event, progress: Progress, on_wait: OnWait = lambda reason: None
) -> Generator[ListedRecord]:
    """Yield all matching records, oldest first. Control records and aborted records are excluded. An unreadable partition causes an error
    and is not skipped.
    """
    wanted = compile_filter(query.filter, Decoder(query.topic, query.key_format, query.value_format), int(time.time() * 1000))
    with suppress(Cancelled), open_logs(query, cancel, on_wait) as logs:
        ranges = logs.ranges(query.partition)
        raise_if_incomplete({partition: NO_LEADER for partition, offsets in ranges.items() if offsets is None})
        scan = Scan(logs, covered(query, logs, ranges), wanted)
        for record in scan:
            if cancel.is_set():
                return
            if record is None:
                raise_if_incomplete(scan.problems)
                progress(scan.passed, scan.total)
            elif record.transaction_status is TransactionStatus.UNREADABLE:
                raise_if_incomplete({record.partition: record.problem})
            elif record.is_data and record.transaction_status is not TransactionStatus.ABORTED:
                yield record
        raise_if_incomplete(scan.problems)


def topic_source(bootstrap: str, topic: str, partition: int | None = None, security: ClientSecurity = PLAINTEXT) -> RecordSource:
    """Create a record source for a whole topic or partition. No request is sent until the source is read."""
    title = topic if partition is None else f"{topic}-{partition}"
    return RecordSource(title, topic, 0, partial(read_query, RecordQuery(bootstrap, topic, partition, security=security)))


def raise_if_incomplete(problems: Mapping[int, str]) -> None:
    for partition, reason in problems.items():
        raise ClientError(INCOMPLETE.format(partition=partition, reason=reason))

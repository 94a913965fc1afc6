"""A record with its position in a topic and its batch metadata."""

import threading
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple, Protocol

from kafkalab.engine.record.batch import BatchHeader

Headers = tuple[tuple[str, bytes | None], ...]
"""Headers in their original order. A name may occur several times, and a value may be null."""


def size_of_headers(headers: Headers) -> int:
    return sum(len(name.encode()) + len(content or b"") for name, content in headers)


class TransactionStatus(IntEnum):
    """A record's transactional status and visibility to consumers."""

    PLAIN = 0
    """The record is not part of a transaction."""
    COMMITTED = 1
    ABORTED = 2
    """Part of an aborted transaction. Consumers with ``isolation.level=read_committed`` skip the record."""
    UNDECIDED = 3
    """The record is transactional and is at or after the last stable offset. The broker does not report whether it was committed or aborted
    until the last stable offset advances past it.
    """
    CONTROL = 4
    """A transaction marker or KRaft control record. Consumers never receive it."""
    UNREADABLE = 5
    """A placeholder for a batch that is corrupt or too large to decompress. Its value names the offsets and the reason."""


class ListedRecord(NamedTuple):
    topic: str
    partition: int
    offset: int
    timestamp_ms: int
    key: bytes | None
    value: bytes | None
    headers: Headers = ()
    batch: BatchHeader | None = None
    """The batch header, which holds the codec, producer, sequence, leader epoch and timestamp type. None if the record was not read from a
    log.
    """
    transaction_status: TransactionStatus = TransactionStatus.PLAIN

    @property
    def headers_size_bytes(self) -> int:
        return size_of_headers(self.headers)

    @property
    def size_bytes(self) -> int:
        """The combined uncompressed size of the key, value and headers, excluding framing."""
        return len(self.key or b"") + len(self.value or b"") + self.headers_size_bytes

    @property
    def is_data(self) -> bool:
        """Whether this is a data record written by a producer."""
        return self.transaction_status < TransactionStatus.CONTROL

    @property
    def problem(self) -> str:
        """Why the batch that this record stands for cannot be read. Empty for a real record."""
        return (self.value or b"").decode() if self.transaction_status is TransactionStatus.UNREADABLE else ""


Progress = Callable[[int, int], None]
"""A progress callback. It receives the amount of work done and the total amount, both in the same unit."""


OnWait = Callable[[str], None]
"""A callback that reports why an operation is delayed (for example, because a quota was exceeded). It is called with an empty string when
the delay is over.
"""


class Read(Protocol):
    def __call__(self, cancel: threading.Event, progress: Progress, on_wait: OnWait = ...) -> Iterator[ListedRecord]: ...


@dataclass(frozen=True, slots=True)
class RecordSource:
    """Records to be exported: the selected rows, a search's result, or a range of a topic."""

    title: str
    topic: str
    count_max: int
    """An upper bound on the record count, or 0 if unknown. Compaction, transaction markers and filtering can reduce the actual count."""
    read: Read
    """A blocking function that yields each partition's records in offset order. It stops early when the cancellation event is set."""

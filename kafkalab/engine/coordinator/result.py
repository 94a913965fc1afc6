"""The result of a coordinator command: the records to write, and a callback to run once they are committed. A command is an operation on a
shard, triggered by a request or a timer.

The runtime appends the records to the log. Once they are committed, it replays them into the shard and runs the callback. Until then, the
shard's state does not include the records. A command that depends on an uncommitted record must either wait for the commit or reject the
request. :class:`~kafkalab.engine.coordinator.writes.PendingWrites` tracks the uncommitted records.
"""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue

CoordinatorRecord = tuple[RecordKey, RecordValue | None]
"""A record as a (key, value) pair. A value of None represents a tombstone."""


class Result(NamedTuple):
    """The records that a coordinator operation needs to write, and the callback to run when the write completes."""

    records: Sequence[CoordinatorRecord]
    answer: Callable[[Errors], Result | None] | None = None
    """The completion callback, called exactly once. It receives NONE when all records are committed and replayed. On failure, it receives
    the error to send to the client. The callback can return another :class:`Result`, whose records are written next.
    """
    producer: tuple[int, int] | None = None
    """The producer id and epoch, if the records are transactional. Transactional records are replayed only when their transaction
    commits.
    """


Command = Callable[[], Result | None]
"""A coordinator operation that is triggered by a timer rather than by a request. It returns the records to write, or None if there are
none.
"""

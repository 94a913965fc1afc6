"""Keeps what a program did with each input record, from its captured requests. All times are on the running clock."""

import math
from collections import defaultdict
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.requests.partitions import PartitionFacts, partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.ring import Delivery
from kafkalab.learn.exercises.inputs import InputRecord
from kafkalab.learn.grading.comparison import Comparison

WRITES_PER_RECORD_MAX: Final = 200
REQUESTS_MAX: Final = 20_000
"""The limit for commits, and for the ends of transactions."""

Outcome = Literal["confirmed", "rejected", "unanswered", "no-acks"]


class Write(NamedTuple):
    """One attempt to write the result of an input record."""

    sent_ms: float
    ended_ms: float
    """Infinite while the request is waiting."""
    topic: str
    outcome: Outcome
    error: str = ""
    transactional_id: str = ""
    partition: int = 0


class Commit(NamedTuple):
    """Offsets that the coordinator has accepted. Those of a transaction count only if it commits."""

    at_ms: float
    offsets: dict[int, int]
    """By input partition."""
    transactional_id: str = ""

    def covers(self, position: RecordPosition) -> bool:
        return position.offset < self.offsets.get(position.partition, 0)


class TransactionEnd(NamedTuple):
    at_ms: float
    transactional_id: str
    is_committed: bool


class Exit(NamedTuple):
    at_ms: float
    status: int | None
    """None if the check killed the program."""


class History:
    def __init__(self, comparison: Comparison, input_topic: str) -> None:
        self._comparison = comparison
        self._input_topic = input_topic
        self.writes: defaultdict[int, dict[object, Write]] = defaultdict(dict)
        """By the input record's number, and then by request."""
        self.commits: list[Commit] = []
        self.transaction_ends: list[TransactionEnd] = []
        self.exits: list[Exit] = []
        self.errors: set[str] = set()
        """The names of the errors in all responses."""
        self.is_complete = True
        """False if a request was too large for its records to be captured. A record without writes may then have been sent."""

    def take(self, row: Row) -> None:
        """Process a request. Pass a waiting request again when it has finished."""
        if row.error:
            self.errors.add(row.error)
        if row.api == "Produce":
            for facts in partitions_of(row):
                self._take_write(row, facts)
        elif row.is_finished and row.api in ("OffsetCommit", "TxnOffsetCommit"):
            self._take_commit(row)
        elif row.api == "EndTxn" and row.is_delivered and not row.error_code and len(self.transaction_ends) < REQUESTS_MAX:
            self.transaction_ends.append(TransactionEnd(row.ended_ms, row.transactional_id, row.decoded_request.committed))

    def writes_of(self, record: InputRecord) -> list[Write]:
        return sorted(self.writes[record.number].values())

    def commit_of(self, position: RecordPosition) -> Commit | None:
        """Return the first commit that moved the group past an input record."""
        covering = [self._as_applied(commit) for commit in self.commits if commit.covers(position)]
        return min(filter(None, covering), key=lambda commit: commit.at_ms, default=None)

    def exit_after(self, at_ms: float) -> Exit | None:
        return next((each for each in self.exits if each.at_ms >= at_ms), None)

    def end_of(self, transactional_id: str, at_ms: float) -> TransactionEnd | None:
        """Return how the program ended the transaction that was open at that time, or None if it left it open."""
        process_end = self.exit_after(at_ms)
        until_ms = math.inf if process_end is None else process_end.at_ms
        ends = [end for end in self.transaction_ends if end.transactional_id == transactional_id and at_ms <= end.at_ms <= until_ms]
        return min(ends, default=None)

    def abort_of(self, write: Write) -> TransactionEnd | None:
        end = self.end_of(write.transactional_id, write.sent_ms)
        return None if end is None or end.is_committed else end

    def _as_applied(self, commit: Commit) -> Commit | None:
        """Date a transaction's offsets at its end. Return None if it did not commit."""
        if not commit.transactional_id:
            return commit
        end = self.end_of(commit.transactional_id, commit.at_ms)
        return commit._replace(at_ms=end.at_ms) if end is not None and end.is_committed else None

    def _take_write(self, row: Row, facts: PartitionFacts) -> None:
        write = Write(
            sent_ms=row.arrived_ms,
            ended_ms=row.ended_ms if row.is_finished else math.inf,
            topic=facts.topic,
            outcome=_outcome(row, facts),
            error=Errors.name_of(facts.error_code) if facts.error_code else "",
            transactional_id=row.transactional_id,
            partition=facts.partition,
        )
        if facts.is_cut or not all(batch.is_whole for batch in facts.batches):
            self.is_complete = False
        for record in facts.records():
            source = self._comparison.source_of(facts.topic, record.value)
            if source is None:
                continue
            writes = self.writes[source.number]
            if row.id not in writes and len(writes) >= WRITES_PER_RECORD_MAX:
                # The first attempts and the last one tell the story.
                writes.popitem()
            writes[row.id] = write

    def _take_commit(self, row: Row) -> None:
        accepted = [facts for facts in partitions_of(row) if facts.topic == self._input_topic and facts.offset >= 0]
        offsets = {facts.partition: facts.offset for facts in accepted}
        if offsets and len(self.commits) < REQUESTS_MAX:
            self.commits.append(Commit(row.arrived_ms, offsets, row.transactional_id))


def _outcome(row: Row, facts: PartitionFacts) -> Outcome:
    if row.delivery is Delivery.NOT_EXPECTED:
        return "no-acks"
    if not row.is_delivered:
        return "unanswered"
    return "rejected" if facts.error_code else "confirmed"

"""Records what clients did and observed, and checks whether a correct cluster could have produced that history.

The checks follow Jepsen's Kafka workload. The application sends each value only once, so a value can be identified wherever it appears. If
a send times out or loses its connection, its outcome is *unknown*, never *failed*. This module does not depend on the simulator, so it can
also check histories from live clients.

Anomalies:

====================  ==================================================  ===================================
anomaly               meaning                                             allowed when
====================  ==================================================  ===================================
inconsistent offset   two values at one offset                            never
duplicate             one value at two offsets                            the producer is not idempotent
lost write            acknowledged, and a reader went past its offset     acks is not all, or loss is allowed
unseen                acknowledged, but never read                        same as for lost write
failed write read     definitely failed, but was read                     never
unknown value         was read, but never sent                            never
reordered             a producer's sends are out of order                 the producer is not idempotent
poll skip             a reader skipped a record                           the reader is in a consumer group
backward poll         a reader moved backwards                            the reader is in a consumer group
lost commit           a group's acknowledged commit is not found          never
commit of the past    a commit of an earlier generation is accepted,      never
                      or one for a partition of another member
two owners            two members of a group own one partition            never
torn transaction      the final read returns only some of its records     never
copied twice          two committed transactions copied one record        never
not copied            the copier's offsets went past a record             never
open transaction      read before its producer asked for the commit       never
====================  ==================================================  ===================================

Records may legitimately disappear in three ways. Retention and DeleteRecords remove the records below the log start offset. Compaction
removes tombstones, and records that are superseded by a later record with the same key. Finally, an unclean leader election can lose
records. Their offsets may then be reused for different values, but never within the same leader epoch.
"""

from bisect import bisect_left
from dataclasses import dataclass, field
from enum import StrEnum
from math import inf
from typing import Final, NamedTuple

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.ids import TopicPartition

NO_OFFSET: Final = -1
DETAILS_MAX: Final = 5
"""The maximum number of examples to report for each anomaly. The reported count still includes every occurrence."""


class Outcome(StrEnum):
    """The outcome of a send."""

    UNKNOWN = "unknown"
    OK = "ok"
    FAILED = "failed"


@dataclass(slots=True)
class Send:
    """One value sent by an application."""

    producer: str
    tp: TopicPartition
    value: bytes
    order: int
    """The index of this send among the producer's sends to this partition."""
    at_ms: float
    is_idempotent: bool
    acks: int
    outcome: Outcome = Outcome.UNKNOWN
    offset: int = NO_OFFSET
    """The offset in the response; -1 if there was none."""
    done_ms: float = -1.0
    key: bytes | None = None
    is_tombstone: bool = False
    transaction: str = ""
    """The name of the transaction that the send belongs to, or empty if it is not transactional."""
    commit_asked_ms: float = inf
    """When the producer requested the transaction commit."""
    source: tuple[TopicPartition, int] | None = None
    """If this record was copied from another topic, the partition and offset of the original record."""


class Poll(NamedTuple):
    """The records that one poll returned from one partition."""

    consumer: str
    run: int
    """Identifies a period of uninterrupted reading. Polls with the same ``run`` value must return the partition's records in sequence."""
    is_assigned: bool
    """Whether the partition was assigned manually, in which case a rebalance cannot revoke it."""
    tp: TopicPartition
    at_ms: float
    records: tuple[tuple[int, bytes], ...]
    """An (offset, value) pair for each record."""
    epochs: tuple[int, ...] = ()
    """The leader epochs of the records; empty if they were not recorded."""


class Commit(NamedTuple):
    """An offset committed by a group."""

    group: str
    tp: TopicPartition
    offset: int
    done_ms: float
    generation: int = 0
    asked_ms: float = -1.0
    member: str = ""


class CommitRead(NamedTuple):
    """The result of a member's request for its group's committed offset. The offset is -1 if none had been committed."""

    group: str
    tp: TopicPartition
    offset: int
    asked_ms: float
    at_ms: float
    generation: int = 0
    """The member's generation. A member from an earlier generation may still receive older offsets."""


@dataclass(slots=True)
class Ownership:
    """A period during which a member is known to have owned a partition, according to the coordinator (KIP-848). The actual ownership may
    have started earlier and ended later.
    """

    group: str
    member: str
    tp: TopicPartition
    from_ms: float
    """When the member received the response that assigned the partition."""
    until_ms: float
    """The send time of the member's last successful heartbeat that included this partition."""


@dataclass(slots=True)
class RecordDelivery:
    """A record acquired by a share group member, and the outcome of that delivery attempt."""

    member: str
    tp: TopicPartition
    offset: int
    count: int
    asked_ms: float
    at_ms: float
    epochs: tuple[int, int]
    """The partition's leader epoch on the broker at two times: when the request was sent (``asked_ms``) and when the response arrived
    (``at_ms``).
    """
    lock_ends_ms: float
    """The earliest time at which the acquisition lock can expire."""
    held_until_ms: float = -inf
    """The latest time at which the lock and the share session are known to have been valid."""
    acknowledgement: AcknowledgeType | None = None
    confirmed_ms: float = inf
    confirming_epoch: int = -1


class Anomaly(NamedTuple):
    """A guarantee violation observed by clients."""

    kind: str
    detail: str
    cases: int

    def __str__(self) -> str:
        return f"{self.kind} ({self.cases}): {self.detail}"


@dataclass(slots=True)
class History:
    """Everything that the clients did and observed, in the order in which it was recorded."""

    sends: list[Send] = field(default_factory=list)
    polls: list[Poll] = field(default_factory=list)
    commits: list[Commit] = field(default_factory=list)
    commit_reads: list[CommitRead] = field(default_factory=list)
    ownerships: list[Ownership] = field(default_factory=list)
    deliveries: list[RecordDelivery] = field(default_factory=list)
    is_complete: bool = False
    """Whether every partition was read in full at the end of the test."""
    last_readers: set[str] = field(default_factory=set)
    """The consumers that read the whole log after the producers had stopped. An empty set means that every consumer did so."""
    starts: dict[TopicPartition, int] = field(default_factory=dict)
    """For each partition, the offset below which records may have been deleted."""
    compacted: set[TopicPartition] = field(default_factory=set)
    copied: set[TopicPartition] = field(default_factory=set)
    """The input partitions of the exactly-once copy workload. It copies each record in a transaction that also commits the consumed
    offset.
    """
    unclean: set[TopicPartition] = field(default_factory=set)
    """The partitions that have had an unclean election in which the new leader was missing committed records."""

    def sent(self, producer: str, tp: TopicPartition, value: bytes, order: int, at_ms: float, *, is_idempotent: bool, acks: int) -> Send:
        """Record a send. The caller sets the outcome on the returned object."""
        send = Send(producer, tp, value, order, at_ms, is_idempotent, acks)
        self.sends.append(send)
        return send

    def count(self, outcome: Outcome) -> int:
        """Return the number of sends with the given outcome."""
        return sum(send.outcome is outcome for send in self.sends)

    def lost_lawfully(self) -> int:
        """The number of acknowledged records that were lost in unclean leader elections. Such losses do not violate any guarantee."""
        last = [poll for poll in self.polls if poll.tp in self.unclean and (not self.last_readers or poll.consumer in self.last_readers)]
        read = {(poll.tp, value) for poll in last for _, value in poll.records}
        return sum(send.outcome is Outcome.OK and send.tp in self.unclean and (send.tp, send.value) not in read for send in self.sends)


def check_history(history: History, *, allows_loss: bool = False, reordering_is_allowed: bool = False) -> list[Anomaly]:
    """Check a history and return all anomalies, most severe first.

    :param allows_loss: whether acknowledged writes may be lost, as with unclean leader election.
    """
    checker = _Checker(history)
    checker.read_all()
    checker.check_sends(allows_loss=allows_loss)
    if not reordering_is_allowed:
        checker.check_order()
    checker.check_polls()
    checker.check_commits()
    checker.check_owners()
    checker.check_transactions()
    checker.check_copies()
    return checker.anomalies()


class _Checker:
    def __init__(self, history: History) -> None:
        self._history = history
        self._found: dict[str, list[str]] = {}
        self._counts: dict[str, int] = {}
        self._sends = {(send.tp, send.value): send for send in history.sends}
        self._values: dict[TopicPartition, dict[int, bytes]] = {}
        self._offsets: dict[TopicPartition, dict[bytes, list[int]]] = {}
        self._sorted: dict[TopicPartition, list[int]] = {}
        self._in_epochs: dict[tuple[TopicPartition, int, int], bytes] = {}
        """Record values, keyed by (partition, offset, leader epoch). Used for partitions with unclean leader elections."""
        self._newest: dict[tuple[TopicPartition, bytes], int] = {}
        """The last known offset of each key in a compacted log."""

    def _add_anomaly(self, kind: str, detail: str) -> None:
        self._counts[kind] = self._counts.get(kind, 0) + 1
        told = self._found.setdefault(kind, [])
        if len(told) < DETAILS_MAX:
            told.append(detail)

    def anomalies(self) -> list[Anomaly]:
        order = list(SEVERITY)
        return [
            Anomaly(kind, "; ".join(self._found[kind]), self._counts[kind])
            for kind in sorted(self._found, key=lambda kind: order.index(kind))
        ]

    # --- log contents ----------------------------------------------------------------------------------

    def read_all(self) -> None:
        """Work out which value is stored at each offset, using the records that consumers read and the acknowledgments that producers
        received.
        """
        for poll in self._history.polls:
            if poll.tp in self._history.unclean:
                self._check_epochs(poll)
            for offset, value in poll.records:
                self._put(poll.tp, offset, value, poll.consumer)
        for send in self._history.sends:
            if send.outcome is Outcome.OK and send.offset >= 0:
                self._update_latest_offset(send, send.offset)
            if send.outcome is Outcome.OK and send.offset >= 0 and send.tp not in self._history.unclean:
                there = self._values.get(send.tp, {}).get(send.offset)
                if there is not None and there != send.value:
                    self._add_anomaly(
                        INCONSISTENT,
                        f"{_format_offset(send.tp, send.offset)} was acknowledged for {send.value!r} but contains {there!r}",
                    )
        for tp, offsets in self._offsets.items():
            for value, where in offsets.items():
                known = self._sends.get((tp, value))
                if known is None:
                    self._add_anomaly(UNKNOWN_VALUE, f"{value!r} at {_format_offset(tp, where[0])}")
                elif len(where) > 1 and known.is_idempotent and min(where) >= self._history.starts.get(tp, 0):
                    self._add_anomaly(
                        DUPLICATE, f"{value!r} of {known.producer} at offsets {', '.join(map(str, where))} of {tp[0]}-{tp[1]}"
                    )
            self._sorted[tp] = sorted(self._values[tp])

    def _put(self, tp: TopicPartition, offset: int, value: bytes, reader: str) -> None:
        values = self._values.setdefault(tp, {})
        there = values.get(offset)
        if there is None:
            values[offset] = value
            self._offsets.setdefault(tp, {}).setdefault(value, []).append(offset)
            send = self._sends.get((tp, value))
            if send is not None:
                self._update_latest_offset(send, offset)
        elif tp in self._history.unclean:
            # After an unclean election, this value replaced a different value at the same offset. Both values count as having been read.
            self._offsets[tp].setdefault(value, [offset])
        elif there != value:
            self._add_anomaly(INCONSISTENT, f"{_format_offset(tp, offset)} was {there!r} and is {value!r} for {reader}")

    def _check_epochs(self, poll: Poll) -> None:
        """Check that the value at an offset never changes within a leader epoch. An unclean election may change it between epochs."""
        for (offset, value), epoch in zip(poll.records, poll.epochs, strict=True):
            there = self._in_epochs.setdefault((poll.tp, offset, epoch), value)
            if there != value:
                self._add_anomaly(
                    INCONSISTENT, f"{_format_offset(poll.tp, offset)} of epoch {epoch} was {there!r} and is {value!r} for {poll.consumer}"
                )

    def _update_latest_offset(self, send: Send, offset: int) -> None:
        if send.key is not None and send.tp in self._history.compacted:
            at = (send.tp, send.key)
            self._newest[at] = max(self._newest.get(at, NO_OFFSET), offset)

    def _may_be_missing(self, send: Send) -> bool:
        """Whether an acknowledged record is allowed to be missing."""
        tp = send.tp
        if tp in self._history.unclean:
            return True
        start_offset = self._history.starts.get(tp, 0)
        if start_offset > 0 and send.offset < start_offset:
            return True
        return tp in self._history.compacted and self._is_compacted_away(send, send.offset)

    def _is_compacted_away(self, send: Send | None, offset: int) -> bool:
        if send is None or send.key is None:
            return False
        return send.is_tombstone or offset < self._newest.get((send.tp, send.key), NO_OFFSET)

    # --- sends -----------------------------------------------------------------------------------------

    def check_sends(self, *, allows_loss: bool) -> None:
        """Check that acknowledged records are present and that failed records are absent."""
        for send in self._history.sends:
            is_read = send.value in self._offsets.get(send.tp, ())
            if send.outcome is Outcome.FAILED and is_read:
                self._add_anomaly(
                    FAILED_READ, f"{send.value!r} of {send.producer} at {_format_offset(send.tp, self._offsets[send.tp][send.value][0])}"
                )
            if send.outcome is not Outcome.OK or is_read or send.acks != -1 or allows_loss or self._may_be_missing(send):
                continue
            read_to = self._sorted.get(send.tp, [NO_OFFSET])[-1]
            if 0 <= send.offset < read_to:
                self._add_anomaly(
                    LOST,
                    f"{send.value!r} of {send.producer}, acknowledged at {_format_offset(send.tp, send.offset)}; readers reached {read_to}",
                )
            elif self._history.is_complete:
                self._add_anomaly(UNSEEN, f"{send.value!r} of {send.producer}, acknowledged at {_format_offset(send.tp, send.offset)}")

    def check_order(self) -> None:
        """Check that an idempotent producer's records appear in the order in which they were sent."""
        for tp, offsets in self._sorted.items():
            if tp in self._history.unclean:
                continue
            values = self._values[tp]
            last: dict[str, tuple[int, int]] = {}
            for offset in offsets:
                send = self._sends.get((tp, values[offset]))
                if send is None or not send.is_idempotent:
                    continue
                # Skip a retried record if its first copy has been deleted from the log. A replica whose log starts after that copy has no
                # state for the producer, so it cannot detect the duplicate.
                if min(self._offsets[tp][send.value]) < min(offset, self._history.starts.get(tp, 0)):
                    continue
                before = last.get(send.producer)
                if before is not None and send.order < before[0]:
                    self._add_anomaly(
                        REORDERED,
                        f"{send.producer}'s value {send.order} at {_format_offset(tp, offset)} comes after {before[0]} at {before[1]}",
                    )
                last[send.producer] = (send.order, offset)

    # --- readers ---------------------------------------------------------------------------------------

    def check_polls(self) -> None:
        """Check that consumers do not skip records or move backwards."""
        position: dict[tuple[str, int, TopicPartition], int] = {}
        for poll in self._history.polls:
            if not poll.is_assigned:
                continue
            key = (poll.consumer, poll.run, poll.tp)
            at = position.get(key)
            known = self._sorted[poll.tp] if poll.records else []
            for offset, _ in poll.records:
                if at is not None and offset <= at:
                    self._add_anomaly(BACKWARD, f"{poll.consumer} read {_format_offset(poll.tp, offset)} after {at}")
                elif at is not None:
                    missed = known[bisect_left(known, at + 1) : bisect_left(known, offset)]
                    if poll.tp in self._history.compacted:
                        missed = [
                            missed_offset
                            for missed_offset in missed
                            if not self._is_compacted_away(self._send_at(poll.tp, missed_offset), missed_offset)
                        ]
                    if missed:
                        self._add_anomaly(
                            SKIP, f"{poll.consumer} read {_format_offset(poll.tp, offset)} after {at} and skipped {missed[0]}"
                        )
                at = offset
            if at is not None:
                position[key] = at

    def _send_at(self, tp: TopicPartition, offset: int) -> Send | None:
        return self._sends.get((tp, self._values[tp][offset]))

    def check_commits(self) -> None:
        """Check that committed offsets can be read back, and that commits from earlier generations are rejected."""
        self._check_generations()
        commits: dict[tuple[str, TopicPartition], list[Commit]] = {}
        for commit in self._history.commits:
            commits.setdefault((commit.group, commit.tp), []).append(commit)
        for read in self._history.commit_reads:
            for commit in commits.get((read.group, read.tp), ()):
                if commit.done_ms < read.asked_ms and commit.generation <= read.generation and read.offset < commit.offset:
                    self._add_anomaly(
                        LOST_COMMIT,
                        f"{read.group} committed {_format_offset(commit.tp, commit.offset)} and found {read.offset} "
                        f"{read.at_ms - commit.done_ms:.0f} ms later",
                    )
                    break

    def check_owners(self) -> None:
        """Check that each partition has only one owner at a time, and that only the owner commits its offsets."""
        owners: dict[tuple[str, TopicPartition], list[Ownership]] = {}
        for current in sorted(self._history.ownerships, key=lambda ownership: ownership.from_ms):
            if current.until_ms == current.from_ms:
                # Skip this interval, because no heartbeat confirmed that the member owned the partition. The partition may already have
                # been revoked by the time the member received the assignment.
                continue
            others = owners.setdefault((current.group, current.tp), [])
            for other in others:
                if other.member != current.member and other.until_ms > current.from_ms:
                    self._add_anomaly(
                        TWO_OWNERS,
                        f"{current.tp[0]}-{current.tp[1]} belonged to {other.member} until {other.until_ms:.0f} ms and to {current.member} "
                        f"from {current.from_ms:.0f} ms on",
                    )
            others.append(current)
        for commit in self._history.commits:
            for current in owners.get((commit.group, commit.tp), ()) if commit.member else ():
                if current.member != commit.member and current.from_ms <= commit.asked_ms and commit.done_ms <= current.until_ms:
                    self._add_anomaly(
                        PAST_COMMIT,
                        f"{commit.group} accepted {_format_offset(commit.tp, commit.offset)} of {commit.member} "
                        f"at {commit.done_ms:.0f} ms; "
                        f"{current.member} owned the partition since {current.from_ms:.0f} ms",
                    )

    def check_transactions(self) -> None:
        """Check that each transaction is atomic, and that none of its records was read while the transaction was still open."""
        transactions: dict[str, list[Send]] = {}
        for send in self._history.sends:
            if send.transaction:
                transactions.setdefault(send.transaction, []).append(send)
        if not transactions:
            return
        for name, sends in transactions.items():
            read = [send.value in self._offsets.get(send.tp, ()) for send in sends]
            if self._history.is_complete and any(read) and not all(read):
                self._add_anomaly(TORN, f"{name}: {sum(read)} of {len(read)} records are visible")
        for poll in self._history.polls:
            for offset, value in poll.records:
                known = self._sends.get((poll.tp, value))
                if known is not None and known.transaction and poll.at_ms < known.commit_asked_ms:
                    self._add_anomaly(OPEN, f"{poll.consumer} read {value!r} at {_format_offset(poll.tp, offset)} at {poll.at_ms:.0f} ms")

    def check_copies(self) -> None:
        """Check that each record in a source partition has exactly one committed copy.

        If a transaction commits its output records but not its consumer offsets, the input is copied twice. If it commits only the offsets,
        the input is skipped.
        """
        copies: dict[tuple[TopicPartition, int], list[Send]] = {}
        for send in self._history.sends:
            if send.source is not None and send.value in self._offsets.get(send.tp, ()):
                copies.setdefault(send.source, []).append(send)
        for (tp, offset), sends in copies.items():
            if len(sends) > 1:
                self._add_anomaly(COPIED_TWICE, f"{_format_offset(tp, offset)} in {' and '.join(send.transaction for send in sends)}")
        if self._history.is_complete:
            for tp in sorted(self._history.copied):
                for offset in self._sorted.get(tp, ()):
                    if (tp, offset) not in copies:
                        self._add_anomaly(NOT_COPIED, _format_offset(tp, offset))

    def _check_generations(self) -> None:
        # Record the earliest time at which each group generation is known to have existed. Offset commits and offset fetches both count as
        # evidence, because a member fetches offsets only after its generation has started.
        proofs = [(commit.group, commit.done_ms, commit.generation) for commit in self._history.commits]
        proofs += [(read.group, read.at_ms, read.generation) for read in self._history.commit_reads]
        known: dict[str, list[tuple[float, int]]] = {}
        for group, at_ms, generation in sorted(proofs, key=lambda proof: proof[1:]):
            newest = known.setdefault(group, [])
            if not newest or generation > newest[-1][1]:
                newest.append((at_ms, generation))
        for commit in self._history.commits:
            past = known[commit.group]
            index = bisect_left(past, (commit.asked_ms, -1)) - 1
            if index >= 0 and past[index][1] > commit.generation:
                since_ms, generation = past[index]
                self._add_anomaly(
                    PAST_COMMIT,
                    f"{commit.group} accepted {_format_offset(commit.tp, commit.offset)} of generation {commit.generation} "
                    f"at {commit.done_ms:.0f} ms; it was in {generation} at {since_ms:.0f} ms",
                )


INCONSISTENT: Final = "inconsistent offset"
LOST: Final = "lost write"
UNSEEN: Final = "unseen"
DUPLICATE: Final = "duplicate"
FAILED_READ: Final = "failed write read"
UNKNOWN_VALUE: Final = "unknown value"
REORDERED: Final = "reordered"
SKIP: Final = "poll skip"
BACKWARD: Final = "backward poll"
LOST_COMMIT: Final = "lost commit"
PAST_COMMIT: Final = "commit of the past"
TWO_OWNERS: Final = "two owners"
TORN: Final = "torn transaction"
OPEN: Final = "open transaction"
COPIED_TWICE: Final = "copied twice"
NOT_COPIED: Final = "not copied"
SEVERITY: Final = (
    LOST,
    TORN,
    OPEN,
    COPIED_TWICE,
    NOT_COPIED,
    INCONSISTENT,
    UNSEEN,
    DUPLICATE,
    FAILED_READ,
    UNKNOWN_VALUE,
    REORDERED,
    SKIP,
    BACKWARD,
    LOST_COMMIT,
    PAST_COMMIT,
    TWO_OWNERS,
)
"""All kinds of anomalies, the most severe first."""


def _format_offset(tp: TopicPartition, offset: int) -> str:
    return f"{tp[0]}-{tp[1]}@{offset}"

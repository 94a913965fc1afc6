"""Planted transaction bugs."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final

from kafkalab.engine.coordinator.held import HeldRecords
from kafkalab.engine.coordinator.transaction import transitions
from kafkalab.engine.coordinator.transaction.markers import MarkerSender
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.log.producers.producer_snapshots import ProducerSnapshots
from kafkalab.simulator.run import RunSettings
from tests.unit.simulator.planted import Change, PlantedBug, _followers_do_not_know_producers

TRANSACTIONS: Final = RunSettings(minutes=0.5, partitions=2, producers=1, members=0, transactors=3)
OFFSETS: Final = replace(TRANSACTIONS, minutes=0.3, partitions=1, transactors=1)
ABORTED_READ: Final = frozenset({"failed write read", "open transaction"})
TORN: Final = frozenset({"torn transaction", "lost write", "unseen"})
STUCK: Final = frozenset({"not in time"})


def _last_stable_offset_ignored() -> Sequence[Change]:
    return [(Log, "last_stable_offset", lambda self, high_watermark: high_watermark)]


def _aborts_not_listed() -> Sequence[Change]:
    return [(Log, "aborted_transactions", lambda self, offset, chunk: [])]


def _partition_not_added() -> Sequence[Change]:
    right = transitions.add_partitions

    def add_partitions(value: Any, partitions: Any, **rest: Any) -> Any:
        # The transaction's first partitions are replaced instead of extended.
        known = transitions.partitions_of(value)
        return right(replace(value, transaction_partitions=None) if known else value, partitions, **rest)

    return [(transitions, "add_partitions", add_partitions)]


def _markers_not_repeated() -> Sequence[Change]:
    return [(MarkerSender, "_retry", lambda self, ending, tp: None)]


def _fenced_commits() -> Sequence[Change]:
    right = transitions.prepare_end

    def prepare_end(value: Any, *, is_commit: bool, is_fenced: bool = False, **rest: Any) -> Any:
        return right(value, is_commit=is_commit or is_fenced, is_fenced=is_fenced, **rest)

    return [(transitions, "prepare_end", prepare_end)]


def _transaction_index_not_rebuilt() -> Sequence[Change]:
    right = ProducerSnapshots.restore

    def restore(self: Any, segments: Any, end_offset: int, **rest: Any) -> Any:
        return right(self, segments, end_offset, **{**rest, "index_from": None})

    return [(ProducerSnapshots, "restore", restore)]


def _epoch_kept() -> Sequence[Change]:
    right = transitions.prepare_end

    def prepare_end(value: Any, **rest: Any) -> Any:
        return replace(right(value, **rest), producer_epoch=value.producer_epoch)

    return [(transitions, "prepare_end", prepare_end)]


def _committed_offsets_dropped() -> Sequence[Change]:
    right = HeldRecords.end

    def end(self: HeldRecords, producer_id: int, *, is_commit: bool) -> Any:
        right(self, producer_id, is_commit=is_commit)
        return []

    return [(HeldRecords, "end", end)]


def _aborted_offsets_committed() -> Sequence[Change]:
    right = HeldRecords.end

    def end(self: HeldRecords, producer_id: int, *, is_commit: bool) -> Any:
        return right(self, producer_id, is_commit=True)

    return [(HeldRecords, "end", end)]


TRANSACTION_BUGS: Final = (
    PlantedBug(
        "LSO ignored", "READ_COMMITTED consumers read up to the high watermark", _last_stable_offset_ignored, 1, ABORTED_READ, TRANSACTIONS
    ),
    PlantedBug("aborts not listed", "fetches do not list aborted transactions", _aborts_not_listed, 1, ABORTED_READ, TRANSACTIONS),
    PlantedBug(
        "partitions replaced",
        "partitions that join a transaction replace those that it had",
        _partition_not_added,
        1,
        TORN | STUCK | ABORTED_READ,
        TRANSACTIONS,
    ),
    PlantedBug(
        "followers do not know transactions",
        "a new leader does not know which transactions were open",
        _followers_do_not_know_producers,
        1,
        TORN | STUCK | ABORTED_READ,
        TRANSACTIONS,
    ),
    PlantedBug("markers not repeated", "a marker is sent only once to each partition", _markers_not_repeated, 8, STUCK, TRANSACTIONS),
    PlantedBug(
        "crashed transactions committed",
        "what a crashed producer has left open is committed instead of aborted",
        _fenced_commits,
        1,
        ABORTED_READ,
        TRANSACTIONS,
    ),
    PlantedBug(
        "transaction index not rebuilt",
        "a restart after a power loss does not look for aborted transactions",
        _transaction_index_not_rebuilt,
        4,
        ABORTED_READ,
        replace(TRANSACTIONS, kinds=("power_loss",)),
    ),
    PlantedBug("epoch kept", "the end of a transaction does not raise the producer's epoch", _epoch_kept, 1, TORN | STUCK, TRANSACTIONS),
    PlantedBug(
        "committed offsets dropped",
        "the group coordinator forgets a transaction's offsets when it is committed",
        _committed_offsets_dropped,
        2,
        frozenset({"copied twice"}),
        OFFSETS,
    ),
    PlantedBug(
        "aborted offsets committed",
        "the group coordinator commits the offsets of aborted transactions, too",
        _aborted_offsets_committed,
        2,
        frozenset({"not copied"}),
        OFFSETS,
    ),
)

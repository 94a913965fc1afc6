"""Planted share group bugs (KIP-932), in partition leaders and in the share coordinator."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.share.client import ShareStateClient
from kafkalab.engine.coordinator.share.shard import ShareShard
from kafkalab.engine.share.partition import SharePartition
from kafkalab.engine.share.window import ACQUIRED, DeliveryWindow
from kafkalab.simulator.run import RunSettings
from tests.unit.simulator.planted import Change, PlantedBug

QUEUE: Final = RunSettings(minutes=0.5, partitions=1, producers=1, members=3, group_protocol="share", kinds=("kill", "elect"))
"""Three members share one partition, whose leader changes."""
_PRUNED_OFTEN: Final = {
    "share.coordinator.snapshot.update.records.per.snapshot": "500",
    "share.coordinator.state.topic.prune.interval.ms": "500",
}


def _confirmed_before_stored() -> Sequence[Change]:
    right = ShareStateClient.write

    def write(self: ShareStateClient, key: Any, state: Any, leader_epoch: int, on_done: Any) -> None:
        self._clock.call_later(1_000, lambda: right(self, key, state, leader_epoch, lambda error: None))
        self._clock.call_later(0, lambda: on_done(Errors.NONE))

    return [(ShareStateClient, "write", write)]


def _snapshots_without_batches() -> Sequence[Change]:
    right = ShareShard._snapshot
    return [(ShareShard, "_snapshot", lambda self, key, state: right(self, key, state._replace(batches=())))]


def _pruned_without_snapshots() -> Sequence[Change]:
    return [(ShareShard, "_renew", lambda self, key, asked: (None, asked))]


def _locks_expire_together() -> Sequence[Change]:
    def expire(self: SharePartition) -> None:
        for run in self.window.runs:
            if run.state is ACQUIRED:
                self._take_back(run, "expired")

    return [(SharePartition, "_expire_locks", expire)]


def _released_counted_as_done() -> Sequence[Change]:
    def first_unfinished(self: DeliveryWindow) -> int:
        return next((run.first for run in self.runs if run.state is ACQUIRED), self.end_offset)

    return [(DeliveryWindow, "first_unfinished", first_unfinished)]


def _counts_not_loaded() -> Sequence[Change]:
    right = DeliveryWindow.__init__

    def load(self: DeliveryWindow, start_offset: int, stored: Any = ()) -> None:
        right(self, start_offset, [replace(batch, delivery_count=0) for batch in stored])

    return [(DeliveryWindow, "__init__", load)]


def _bug(name: str, what: str, changes: Any, seed: int, *found_by: str) -> PlantedBug:
    return PlantedBug(name, what, changes, seed, frozenset(found_by), QUEUE)


SHARE_BUGS: Final = (
    _bug(
        "confirmed before stored",
        "a leader confirms acknowledgements and stores them later",
        _confirmed_before_stored,
        1,
        "delivered again",
    ),
    _bug("snapshots without batches", "a snapshot of a state has only its start offset", _snapshots_without_batches, 1, "delivered again"),
    PlantedBug(
        "pruned without snapshots",
        "the state topic is pruned although some states have no newer snapshot",
        _pruned_without_snapshots,
        1,
        frozenset({"delivered again", "unexpected refusal", "not in time"}),
        replace(QUEUE, kinds=("kill",), config=_PRUNED_OFTEN),
    ),
    _bug("locks expire together", "all locks of a partition end with the oldest", _locks_expire_together, 1, "two holders"),
    _bug("released counted as done", "the start offset passes records that were released", _released_counted_as_done, 1, "never processed"),
    _bug("counts not loaded", "a new leader counts deliveries from zero", _counts_not_loaded, 1, "delivery not counted"),
)

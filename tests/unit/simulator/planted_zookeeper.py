"""Planted ZooKeeper-mode bugs in ZAB, sessions, controller election, metadata pushes and migration."""

import sys
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final
from unittest.mock import patch

from kafkalab.engine.protocol.metadata_records import ProducerIdsRecord
from kafkalab.engine.zookeeper.broker import liveness
from kafkalab.engine.zookeeper.broker.pusher import MetadataPusher
from kafkalab.engine.zookeeper.ensemble.server.server import ZooKeeperServer
from kafkalab.engine.zookeeper.ensemble.server.watches import WatchTable
from kafkalab.engine.zookeeper.ensemble.zab.history import ZabHistory
from kafkalab.engine.zookeeper.ensemble.zab.leader import ZabLeader
from kafkalab.engine.zookeeper.ensemble.zab.member import ZabMember
from kafkalab.engine.zookeeper.ensemble.zab.proposals import encode_proposals
from kafkalab.engine.zookeeper.ensemble.zab.transaction_log import ZabLog
from kafkalab.engine.zookeeper.migration import driver
from kafkalab.engine.zookeeper.migration.driver import MigrationDriver
from kafkalab.engine.zookeeper.znodes import writer
from kafkalab.engine.zookeeper.znodes.multis import FencedMultis
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree
from kafkalab.simulator.run import RunSettings
from tests.unit.simulator.planted import Change, PlantedBug

SMALL: Final = RunSettings(
    minutes=0.3, partitions=3, producers=1, rate=5.0, members=0, zookeeper=3, config={"zookeeper.session.timeout.ms": "2000"}
)
"""A short run with little data and short sessions."""


def _with(*kinds: str, **settings: Any) -> RunSettings:
    return replace(SMALL, kinds=kinds, **settings)


def _acknowledged_before_sync() -> Sequence[Change]:
    def write_group(self: ZabLog) -> None:
        group, self._waiting, self.is_syncing = self._waiting, [], True
        self._file.append(b"", encode_proposals(group))
        self._storage.sync_later((), (), lambda error: self._synced(group[-1].zxid, error))

    return [(ZabLog, "_write_group", write_group)]


def _commit_without_majority() -> Sequence[Change]:
    right = ZabLeader._commit

    def commit(self: ZabLeader) -> None:
        with patch.object(ZabMember, "majority", 1):
            right(self)

    return [(ZabLeader, "_commit", commit)]


def _no_truncation() -> Sequence[Change]:
    return [(ZabHistory, "truncate", lambda self, zxid: None)]


def _touches_not_reported() -> Sequence[Change]:
    return [(ZooKeeperServer, "heartbeat", lambda self: b"")]


def _new_leader_forgets_sessions() -> Sequence[Change]:
    right = ZooKeeperServer.start_serving

    def start_serving(self: ZooKeeperServer, *, is_leader: bool) -> None:
        right(self, is_leader=is_leader)
        self.state.deadlines_ms.clear()

    return [(ZooKeeperServer, "start_serving", start_serving)]


def _missed_events_not_sent() -> Sequence[Change]:
    return [(WatchTable, "_renew", lambda self, key, watcher, missed: self.add(key, watcher))]


def _writes_not_fenced() -> Sequence[Change]:
    return [(writer, "FencedMultis", lambda client, fence, on_failed: FencedMultis(client, (), on_failed))]


def _restart_unnoticed() -> Sequence[Change]:
    right = liveness.plan_takeover
    return [(liveness, "plan_takeover", lambda image, elections, live, tree: right(image, elections, live, CopiedTree()))]


def _push_not_repeated() -> Sequence[Change]:
    right = MetadataPusher._mark

    def mark(self: MetadataPusher, recipient: Any, untold: Any) -> None:
        if sys._getframe(1).f_code.co_name != "answered":
            right(self, recipient, untold)

    return [(MetadataPusher, "_mark", mark)]


def _producer_ids_not_copied() -> Sequence[Change]:
    right = driver.copy_records  # type: ignore[attr-defined]
    return [(driver, "copy_records", lambda *given: [record for record in right(*given) if not isinstance(record, ProducerIdsRecord)])]


def _handed_back_without_sync() -> Sequence[Change]:
    right = MigrationDriver._sync
    return [(MigrationDriver, "_sync", lambda self, held: self._release(held) if self._hands_back else right(self, held))]


def _bug(name: str, what: str, changes: Any, seed: int, found_by: str, settings: RunSettings) -> PlantedBug:
    return PlantedBug(name, what, changes, seed, frozenset(found_by.split(", ")), settings)


ZOOKEEPER_BUGS: Final = (
    _bug(
        "proposals not synced",
        "a server acknowledges proposals that it has written but not synced",
        _acknowledged_before_sync,
        1,
        "zookeeper write lost",
        _with("blackout"),
    ),
    _bug(
        "leader commits alone",
        "the leader commits what only one server has",
        _commit_without_majority,
        1,
        "zookeeper write lost, zookeeper orders differ",
        _with("split_zookeeper"),
    ),
    _bug(
        "TRUNC ignored",
        "a former leader keeps the proposals that were never committed",
        _no_truncation,
        1,
        "zookeeper orders differ",
        _with("split_zookeeper"),
    ),
    _bug(
        "touches not reported",
        "followers do not tell the leader which sessions they have heard from",
        _touches_not_reported,
        1,
        "expired too early",
        _with("jump_clock"),
    ),
    _bug(
        "sessions forgotten",
        "a new leader expires only the sessions whose clients have come back",
        _new_leader_forgets_sessions,
        2,
        "not in time, fenced too late",
        _with("kill", "kill_zookeeper"),
    ),
    _bug(
        "missed events dropped",
        "a client that reconnects gets its watches back, but not the events that it has missed",
        _missed_events_not_sent,
        2,
        "missed watch",
        _with("cut_zookeeper_clients"),
    ),
    _bug(
        "writes not fenced",
        "the controller's writes do not check the version of /controller_epoch",
        _writes_not_fenced,
        1,
        "deposed controller wrote",
        _with("depose"),
    ),
    _bug(
        "restart unnoticed",
        "a new controller trusts a broker that has restarted while there was no controller",
        _restart_unnoticed,
        1,
        "committed records lost, candidate lacks committed records",
        _with("power_loss_controller", "blackout"),
    ),
    _bug(
        "push not repeated",
        "the controller sends LeaderAndIsr and UpdateMetadata only once, even if no response comes",
        _push_not_repeated,
        8,
        "not in time",
        _with("cut_zookeeper", "cut_pair", "create_topic"),
    ),
    _bug(
        "producer ids not copied",
        "the migration does not copy the block of producer ids",
        _producer_ids_not_copied,
        1,
        "stores differ",
        _with("jump_clock", migration="forwards", producers=2),
    ),
    _bug(
        "handed back too early",
        "a rollback releases /controller without writing what ZooKeeper still lacks",
        _handed_back_without_sync,
        18,
        "stores differ",
        _with("cut_zookeeper", "alter_topic", "reassign", migration="back", controllers=1),
    ),
)

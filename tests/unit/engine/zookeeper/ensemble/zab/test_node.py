"""Tests for ensembles of real ZAB cores on virtual time."""

from collections import Counter
from dataclasses import replace

import pytest

from kafkalab.engine.faults.disk import DiskFault, DiskFaultKind
from kafkalab.engine.telemetry.zookeeper import (
    EnsembleKey,
    EnsembleLeaderElected,
    EnsembleLevel,
    EnsembleStateChanged,
    FollowerSynchronized,
)
from kafkalab.engine.zookeeper.ensemble.zab import history, leader
from kafkalab.engine.zookeeper.ensemble.zab.history import ZabHistory
from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabState
from kafkalab.engine.zookeeper.ensemble.zab.packets import PacketKind, QuorumPacket
from kafkalab.engine.zookeeper.ensemble.zab.transaction_log import ZabLog
from tests.support.fakes.zab_ensemble import CONFIG, DATA_DIR, ListServer, ZabEnsemble, run_schedule
from tests.support.thorough import thorough


def write(ensemble: ZabEnsemble, server: ListServer, *values: str) -> None:
    for value in values:
        server.write(value)
    ensemble.run_until(lambda: values[-1] in server.values)


def last_synchronization(ensemble: ZabEnsemble, node_id: int) -> tuple[str, int]:
    event = [event for event in ensemble.sink.of(FollowerSynchronized) if event.node_id == node_id][-1]
    return event.method, event.transactions


@pytest.mark.parametrize("size", [1, 3, 5])
def test_a_new_ensemble_elects_its_highest_id_at_once_and_every_server_can_write(size: int) -> None:
    ensemble = ZabEnsemble(size)
    assert ensemble.settle().node_id == size
    assert ensemble.clock.now_ms() < 50
    for node_id, server in ensemble.servers.items():
        write(ensemble, server, f"from {node_id}")
    ensemble.settle()
    assert ensemble.acknowledged == {(1 << 32) + node_id: f"from {node_id}" for node_id in ensemble.servers}
    assert all(server.applied == ensemble.committed for server in ensemble.servers.values())


def test_the_newest_history_wins_over_the_highest_id() -> None:
    ensemble = ZabEnsemble(3)
    first = ensemble.settle()
    ensemble.kill(2)
    write(ensemble, first, "a")
    ensemble.kill(3)
    ensemble.start(2)
    assert ensemble.settle().node_id == 1
    assert ensemble.servers[2].values == ["a"]
    assert last_synchronization(ensemble, 2) == ("DIFF", 1)


def test_a_killed_leader_is_replaced_within_the_finalize_wait_and_rejoins_without_an_election() -> None:
    ensemble = ZabEnsemble(3)
    ensemble.settle()
    ensemble.kill(3)
    killed_ms = ensemble.clock.now_ms()
    assert ensemble.settle().node_id == 2
    assert ensemble.clock.now_ms() - killed_ms < 150
    ensemble.start(3)
    assert ensemble.settle().zab.synced_followers == (1, 3)
    assert [(event.node_id, event.epoch, event.cause) for event in ensemble.sink.of(EnsembleLeaderElected)] == [
        (3, 1, "the server started"),
        (2, 2, "the connection to leader 3 was closed"),
    ]


def test_a_leader_that_is_isolated_commits_nothing_steps_down_and_is_truncated() -> None:
    ensemble = ZabEnsemble(3)
    old = ensemble.settle()
    write(ensemble, old, "kept")
    ensemble.isolate([3])
    old.write("dropped")
    ensemble.run_until(lambda: ensemble.servers[2].zab.epoch == 2 and not old.zab.is_serving)
    write(ensemble, ensemble.settle(1, 2), "new")
    ensemble.cuts.clear()
    ensemble.settle()
    assert last_synchronization(ensemble, 3) == ("TRUNC", 1)
    ensemble.kill(3, loses_power=True)
    restarted = ensemble.start(3)
    ensemble.settle()
    assert restarted.values == ["kept", "new"]


def test_a_follower_that_is_far_behind_gets_a_snapshot_and_keeps_it() -> None:
    ensemble = ZabEnsemble(3)
    first = ensemble.settle()
    ensemble.kill(1)
    write(ensemble, first, *map(str, range(history.RECENT_MAX + 1)))
    ensemble.start(1)
    ensemble.settle()
    assert last_synchronization(ensemble, 1) == ("SNAP", 0)
    ensemble.kill(1, loses_power=True)
    assert ensemble.start(1).applied == ensemble.committed


def test_a_follower_that_has_applied_more_than_a_leader_without_files_gets_its_snapshot() -> None:
    ensemble = ZabEnsemble(3)
    write(ensemble, ensemble.settle(), "only on server 1")
    ensemble.settle()
    ensemble.isolate([1])
    for node_id in (2, 3):
        ensemble.kill(node_id)
        ensemble.storages[node_id].remove_tree(DATA_DIR)
        ensemble.start(node_id)
    ensemble.committed.clear()
    ensemble.settle(2, 3)
    ensemble.cuts.clear()
    ensemble.settle()
    assert (ensemble.servers[1].values, last_synchronization(ensemble, 1)) == ([], ("SNAP", 0))


def test_a_minority_does_not_serve() -> None:
    ensemble = ZabEnsemble(5)
    first = ensemble.settle()
    for node_id in (1, 2):
        ensemble.kill(node_id)
    write(ensemble, first, "three of five")
    ensemble.kill(3)
    ensemble.clock.advance(3_000)
    assert {server.zab.state for server in ensemble.servers.values()} == {ZabState.LOOKING}


def test_a_write_is_acknowledged_when_a_majority_has_synced_it() -> None:
    ensemble = ZabEnsemble(3)
    first = ensemble.settle()
    ensemble.slow_disks = {1: 300, 2: 100, 3: 1}
    first.write("a")
    ensemble.clock.advance(99)
    assert not ensemble.committed
    ensemble.clock.advance(10)
    assert first.values == ["a"]


def test_a_follower_that_answers_pings_but_falls_behind_by_init_limit_is_dropped() -> None:
    ensemble = ZabEnsemble(3)
    first = ensemble.settle()
    ensemble.slow_disks = {1: 5_000}
    write(ensemble, first, "a")
    ensemble.clock.advance(CONFIG.tick_ms * (CONFIG.init_limit - 1))
    assert first.zab.synced_followers == (1, 2)
    ensemble.clock.advance(CONFIG.tick_ms * 3)
    assert first.zab.synced_followers == (2,)
    ensemble.clock.advance(5_000)
    assert ensemble.settle().zab.epoch == 1


def test_writes_that_arrive_during_a_sync_share_the_next() -> None:
    ensemble = ZabEnsemble(1)
    server = ensemble.settle()
    ensemble.slow_disks = {1: 100}
    for number in range(20):
        server.write(str(number))
        ensemble.clock.advance(1)
    ensemble.clock.advance(181)
    assert len(server.values) == 20


def test_a_sync_waits_for_what_the_leader_has_committed() -> None:
    ensemble = ZabEnsemble(3)
    first, behind = ensemble.settle(), ensemble.servers[1]
    ensemble.cuts.add((3, 1))
    write(ensemble, first, "a")
    seen: list[list[str]] = []
    behind.zab.sync(lambda: seen.append(behind.values))
    ensemble.clock.advance(50)
    ensemble.cuts.clear()
    ensemble.run_until(lambda: seen)
    assert seen == [["a"]]


def test_followers_report_to_the_leader_twice_in_a_tick() -> None:
    ensemble = ZabEnsemble(3)
    first = ensemble.settle()
    ensemble.clock.advance(CONFIG.tick_ms)
    assert sorted(first.heartbeats) == [b"1", b"1", b"2", b"2"]


def test_a_stall_of_all_servers_causes_no_election() -> None:
    ensemble = ZabEnsemble(3)
    ensemble.settle()
    ensemble.clock.stall(60_000)
    ensemble.clock.advance(1_000)
    assert ensemble.settle().zab.epoch == 1


def test_a_server_that_has_promised_a_higher_epoch_can_join() -> None:
    ensemble = ZabEnsemble(3)
    ensemble.settle()
    ensemble.servers[1].zab.history.accept_epoch(7)
    ensemble.lose(1, 3)
    assert ensemble.settle().zab.epoch == 8


def test_a_leader_starts_a_new_epoch_before_its_counter_overflows(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(leader, "COUNTER_MAX", 3)
    ensemble = ZabEnsemble(1)
    server = ensemble.settle()
    write(ensemble, server, "a", "b")
    server.write("too many")
    write(ensemble, ensemble.settle(), "c")
    assert list(ensemble.acknowledged) == [0x1_0000_0001, 0x1_0000_0002, 0x2_0000_0001]


@pytest.mark.parametrize("kind", list(DiskFaultKind))
def test_a_server_whose_disk_fails_ends_and_the_others_continue(kind: DiskFaultKind) -> None:
    ensemble = ZabEnsemble(3)
    first = ensemble.settle()
    ensemble.storages[3].set_faults([DiskFault(kind, str(DATA_DIR), 10)])
    first.write("a")
    write(ensemble, ensemble.settle(1, 2), "b")
    assert first.failure.startswith(f"the transaction log in {DATA_DIR} cannot be used: ")
    restarted = ensemble.start(3)
    ensemble.settle()
    assert restarted.values[-1] == "b"


@pytest.mark.parametrize("frame", [b"", b"\x0c", QuorumPacket(PacketKind.PROPOSAL, data=b"x" * 40).encode(), b"\xff" * 64])
def test_a_damaged_frame_ends_at_most_its_connection(frame: bytes) -> None:
    ensemble = ZabEnsemble(3)
    ensemble.settle()
    ensemble.servers[1].zab.handle_frame(3, frame)
    ensemble.servers[3].zab.handle_frame(2, frame)
    write(ensemble, ensemble.settle(), "a")
    assert ensemble.settle().values == ["a"]


def test_states_and_progress_are_reported() -> None:
    ensemble = ZabEnsemble(3, config=replace(CONFIG, snap_count=1_000))
    write(ensemble, ensemble.settle(), "a")
    ensemble.clock.advance(250)
    assert ensemble.sink.levels[EnsembleKey(1)] == EnsembleLevel("following", 1, 3, 0x1_0000_0001, (1, 2, 3))
    ensemble.isolate([3])
    ensemble.clock.advance(1_000)
    assert [(event.new_state, event.cause) for event in ensemble.sink.of(EnsembleStateChanged) if event.node_id == 3] == [
        ("synchronizing", ""),
        ("leading", ""),
        ("looking", "no response from a majority of servers within syncLimit"),
    ]


@pytest.mark.integration
@pytest.mark.expects_warnings  # a power loss may leave a hole in the log
@pytest.mark.parametrize("seeds", [range(7), thorough(range(7, 100))], ids=str)
def test_random_schedules_lose_nothing_and_keep_one_order(seeds: range) -> None:
    counts = sum(map(run_schedule, seeds), Counter())
    assert all(counts[name] for name in ("DIFF", "TRUNC", "SNAP", "writes")), counts


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("owner", "name", "planted"),
    [
        (ZabHistory, "durable_zxid", ZabHistory.last_zxid),
        (ZabHistory, "enter_epoch", lambda self: setattr(self, "current_epoch", self.accepted_epoch)),
        (ZabLog, "truncate", lambda self, zxid: setattr(self, "durable_zxid", zxid)),
    ],
    ids=["acknowledges before the sync", "does not store its epoch", "truncates only in memory"],
)
@pytest.mark.expects_warnings
def test_random_schedules_find_a_planted_bug(monkeypatch: pytest.MonkeyPatch, owner: type, name: str, planted: object) -> None:
    monkeypatch.setattr(owner, name, planted)
    with pytest.raises(AssertionError):
        for seed in range(100):
            run_schedule(seed)

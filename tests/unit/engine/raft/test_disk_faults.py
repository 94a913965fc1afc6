"""Tests for a member with a failing disk. The member must not send any unpersisted state, and must report the failure and stop. The other
members keep running.
"""

from pathlib import Path
from typing import Any

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import METADATA_PARTITION, METADATA_TOPIC_ID
from kafkalab.engine.faults.disk import DiskFault, DiskFaultKind
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.faulty_storage import FaultyStorage
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.raft import ElectionState, FileQuorumStateStore, RaftConfig, RaftNode
from kafkalab.engine.raft.quorum_state_store import QUORUM_STATE_FILE
from kafkalab.engine.raft.snapshot_store import SnapshotId, SnapshotStore
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from tests.support.clusters.quorum_requests import partition_request
from tests.support.fakes.manual_clock import ManualClock
from tests.unit.engine.raft.simulation import CLUSTER_ID, Store, World

# Disk failures are logged.
pytestmark = pytest.mark.expects_warnings


class Disks:
    """A quorum with a disk for each member."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self.storages: dict[int, FaultyStorage] = {}
        self.world = World(make_log=self._open_log, config=RaftConfig(fetch_snapshot_max_bytes=2_000))
        for node_id in self.world.ids:
            self.world.stores[node_id] = FileQuorumStateStore(self.storages[node_id], self.directory(node_id))

    def directory(self, node_id: int) -> Path:
        return self._root / str(node_id) / str(METADATA_PARTITION)

    def _open_log(self, node_id: int, clock: ManualClock) -> SnapshottedLog:
        storage = self.storages.setdefault(node_id, FaultyStorage())
        replica_log = Log.open(
            self.directory(node_id), METADATA_PARTITION, LogConfig.from_map({}), clock, storage=storage, topic_id=METADATA_TOPIC_ID
        )

        def failed(_log: Log, error: OSError) -> None:
            self.world.nodes[node_id].handle_disk_failed(f"the metadata log cannot be used: {error.strerror}")

        replica_log.on_storage_error = failed
        return SnapshottedLog(replica_log, SnapshotStore(storage, self.directory(node_id)))

    def spoil(self, node_id: int, kind: DiskFaultKind, path: Path | None = None, free_bytes: int = 0) -> None:
        self.storages[node_id].set_faults([DiskFault(kind, str(path or self.directory(node_id)), free_bytes)])

    def remembered(self, node_id: int) -> ElectionState | None:
        return FileQuorumStateStore(FaultyStorage(), self.directory(node_id)).read()


@pytest.fixture
def disks(tmp_path: Path) -> Disks:
    return Disks(tmp_path)


def quorum(disks: Disks) -> tuple[World, RaftNode, RaftNode]:
    """The members, their leader and a follower."""
    world = disks.world
    world.start()
    leader = world.elect()
    world.append(b"first")
    world.run(600)
    return world, leader, next(node for node in world.nodes.values() if not node.is_leader)


def run(world: World, for_ms: float) -> None:
    """Advance the clock. Like a node's event loop, continue after a callback fails with a disk error."""
    end_ms = world.clock.now_ms() + for_ms
    while world.clock.now_ms() < end_ms:
        try:
            world.run(end_ms - world.clock.now_ms())
        except ApiError as error:
            assert error.error is Errors.KAFKA_STORAGE_ERROR


def vote_request(candidate: RaftNode, epoch: int) -> Any:
    body = partition_request(
        CLUSTER_ID,
        {
            "replica_epoch": epoch,
            "replica_id": candidate.node_id,
            "replica_directory_id": None,
            "voter_directory_id": None,
            "last_offset_epoch": candidate.epoch,
            "last_offset": candidate.log_end_offset,
            "pre_vote": False,
        },
        voter_id=-1,
    )
    version = API_SPECS[ApiKey.VOTE].max_version
    return codec.decode_request(ApiKey.VOTE, version, codec.encode_request_body(ApiKey.VOTE, version, body))


@pytest.mark.parametrize("kind", list(DiskFaultKind))
def test_a_vote_that_cannot_be_persisted_is_not_sent(disks: Disks, kind: DiskFaultKind) -> None:
    world, leader, follower = quorum(disks)
    other = next(node for node in world.nodes.values() if node not in (leader, follower))
    before, node_id = disks.remembered(follower.node_id), follower.node_id
    disks.spoil(node_id, kind, disks.directory(node_id) / QUORUM_STATE_FILE)
    with pytest.raises(ApiError) as raised:
        follower.handle_vote(vote_request(other, follower.epoch + 1))
    assert raised.value.error is Errors.KAFKA_STORAGE_ERROR
    assert f"{disks.directory(node_id) / QUORUM_STATE_FILE} cannot be written: " in world.disk_failures[node_id]
    assert follower.epoch == leader.epoch, "without the disk there is no transition"
    # From now on the member sends no requests and rejects incoming ones.
    sent = len(world.sent)
    answers: list[Any] = [follower.handle_vote(vote_request(other, follower.epoch + 1))]
    assert [answer["error_code"] for answer in answers] == [Errors.BROKER_NOT_AVAILABLE]
    run(world, 10_000)
    assert not any(source == node_id for source, _, _ in world.sent[sent:])
    assert node_id not in world.nodes
    # After a restart it can vote for another candidate.
    disks.storages[node_id].set_faults([])
    assert disks.remembered(node_id) == before
    world.restart(node_id)
    world.append(b"second")
    world.run(2_000)
    assert world.recorders[node_id].next_offset == leader.log_end_offset


def test_a_member_that_cannot_persist_its_candidacy_requests_no_votes(disks: Disks) -> None:
    world, leader, _ = quorum(disks)
    epoch = leader.epoch
    world.kill(leader.node_id)
    for node_id in list(world.nodes):
        disks.spoil(node_id, DiskFaultKind.FULL, disks.directory(node_id) / QUORUM_STATE_FILE)
    run(world, 20_000)
    # The failed member won the pre-vote and then had to persist its candidacy. The other member cannot form a majority by itself.
    (failed,) = world.disk_failures
    (left,) = world.nodes.values()
    assert left.epoch == epoch and list(world.leaders) == [epoch], "no other member learns of the new epoch"
    remembered = disks.remembered(failed)
    assert remembered is not None and remembered.epoch == epoch
    for storage in disks.storages.values():
        storage.set_faults([])
    world.restart(failed)
    assert world.elect().epoch == epoch + 1


def test_a_leader_that_cannot_append_stops_and_the_others_elect_another(disks: Disks) -> None:
    world, leader, _ = quorum(disks)
    disks.spoil(leader.node_id, DiskFaultKind.FULL, free_bytes=50)
    outcomes: list[bool] = []
    with pytest.raises(ApiError, match="KAFKA_STORAGE_ERROR"):
        leader.append([b"x" * 1_000], outcomes.append)
    assert not leader.is_serving and outcomes == []
    assert world.disk_failures == {leader.node_id: "the metadata log cannot be used: No space left on device"}
    with pytest.raises(ApiError, match="NOT_CONTROLLER"):
        leader.append([b"y"], outcomes.append)
    run(world, 1_000)
    assert leader.node_id not in world.nodes
    world.run_until(lambda: (now := world.leader()) is not None and now.epoch > leader.epoch)
    world.append(b"second")
    world.run(1_000)
    assert all(world.recorders[node_id].values == [b"first", b"second"] for node_id in world.nodes)


def test_a_follower_that_cannot_append_stops_fetching(disks: Disks) -> None:
    world, leader, follower = quorum(disks)
    disks.spoil(follower.node_id, DiskFaultKind.READ_ONLY)
    world.append(b"second")
    run(world, 100)
    sent = len(world.sent)
    run(world, 5_000)
    assert not any(source == follower.node_id for source, _, _ in world.sent[sent:])
    assert world.disk_failures == {follower.node_id: "the metadata log cannot be used: Read-only file system"}
    assert world.acknowledged == [b"first", b"second"] and leader.is_leader, "the other two are a majority"


@pytest.mark.parametrize("free_bytes", [0, 3_000], ids=["first part", "in its midst"])
def test_a_member_stops_when_it_cannot_write_a_snapshot(disks: Disks, free_bytes: int) -> None:
    world, leader, follower = quorum(disks)
    world.kill(follower.node_id)
    for number in range(40):
        world.append(b"%d" % number)
        world.run(5)
    recorder = world.recorders[leader.node_id]
    snapshot_id = SnapshotId(epoch=leader.epoch, end_offset=recorder.next_offset)
    writer = leader.create_snapshot(snapshot_id, last_contained_ms=world.clock.wall_ms())
    assert writer is not None
    writer.append([b"p" * 200] * 40)
    writer.freeze(lambda error: None)
    assert world.logs[leader.node_id].delete_before(snapshot_id)
    # Only the snapshot file is affected.
    part = disks.directory(follower.node_id) / f"{snapshot_id.file_name}.part"
    disks.spoil(follower.node_id, DiskFaultKind.FULL, part, free_bytes)
    world.start(follower.node_id)
    run(world, 5_000)
    file = disks.directory(follower.node_id) / snapshot_id.file_name
    assert world.disk_failures == {
        follower.node_id: f"the metadata log could not be replaced with the snapshot {file}: No space left on device"
    }
    assert follower.node_id not in world.nodes and leader.is_leader
    # With free space again, it fetches the whole snapshot.
    disks.storages[follower.node_id].set_faults([])
    world.logs[follower.node_id] = disks._open_log(follower.node_id, world.clock)
    world.restart(follower.node_id)
    world.run_until(lambda: world.recorders[follower.node_id].next_offset == leader.log_end_offset)
    assert [end for end, _ in world.recorders[follower.node_id].snapshots] == [snapshot_id.end_offset]


def test_a_member_that_cannot_persist_its_epoch_does_not_start(disks: Disks) -> None:
    world, _, follower = quorum(disks)
    node_id = follower.node_id
    world.kill(node_id)
    # The log has a later epoch than the quorum-state file.
    disks.storages[node_id].remove(disks.directory(node_id) / QUORUM_STATE_FILE)
    disks.spoil(node_id, DiskFaultKind.READ_ONLY, disks.directory(node_id) / QUORUM_STATE_FILE)
    with pytest.raises(ApiError, match="quorum-state cannot be written: Read-only file system"):
        world.start(node_id)


def test_a_leader_whose_disk_takes_longer_than_its_term_is_replaced() -> None:
    world = World()
    stalled_epochs: list[int] = []

    class SlowStore(Store):
        def write(self, state: ElectionState) -> None:
            if state.leader_id in world.voter_ids and not stalled_epochs:
                stalled_epochs.append(state.epoch)
                world.clock.stall(2 * world.config.fetch_timeout_ms)
            super().write(state)

    world.stores = {node_id: SlowStore() for node_id in world.ids}
    world.start()
    world.run(20_000)
    (leader,) = (node for node in world.nodes.values() if node.is_leader)
    assert leader.epoch > stalled_epochs[0]
    world.check_converged()

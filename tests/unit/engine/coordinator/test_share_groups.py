"""Tests for share groups and the share coordinator through their request handlers."""

import uuid
from collections import Counter
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import SHARE_GROUP_STATE_TOPIC, TopicPartition, uuid_to_text
from kafkalab.engine.coordinator.group.consumer.assignors import Subscriber
from kafkalab.engine.coordinator.group.share.assignor import assign_simple, places_of
from kafkalab.engine.coordinator.share.state import combine
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.record_parts import encode_key
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey, ShareUpdateKey, StateBatch
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.levels import GroupKey, GroupOffsetKey
from tests.unit.engine.coordinator.lab import Answer, Lab

STATES = TopicPartition(SHARE_GROUP_STATE_TOPIC, 0)
AVAILABLE, ACKNOWLEDGED = 0, 2


class ShareLab(Lab):
    def __init__(self, **config: str) -> None:
        super().__init__(group_share_assignment_interval_ms="0", **config)
        self.add_topic(SHARE_GROUP_STATE_TOPIC, 1)
        self.restart()
        self.orders = self.image.topic_id("orders")
        self.epochs: dict[str, int] = {}
        self.assigned: dict[str, list[int]] = {}

    def ask(self, api: ApiKey, **body: Any) -> Answer:
        answer = self.call(api, API_SPECS[api].max_version, body)
        self.clock.advance(1)
        return answer

    def heartbeat(self, member: str, **fields: Any) -> Answer:
        epoch = self.epochs.get(member, 0)
        body = {"group_id": "g", "member_id": member, "member_epoch": epoch, "subscribed_topic_names": None if epoch else ["orders"]}
        answer = self.ask(ApiKey.SHARE_GROUP_HEARTBEAT, **body | fields)
        if answer.is_there and not answer.error_code:
            self.epochs[member] = max(answer.member_epoch, 0)
            if answer.assignment is not None:
                self.assigned[member] = [index for topic in answer.assignment.topic_partitions for index in topic.partitions]
        return answer

    def settle(self, *members: str) -> list[list[int]]:
        for member in members * 2:
            assert not self.heartbeat(member).error_code
        return [self.assigned[member] for member in members]

    def state_call(self, api: ApiKey, partition: int = 0, **fields: Any) -> Any:
        topics = [{"topic_id": self.orders, "partitions": [{"partition": partition, **fields}]}]
        return self.ask(api, group_id="g", topics=topics).results[0].partitions[0]

    def write(self, start_offset: int, *batches: tuple[int, int, int, int], state_epoch: int = 2, leader_epoch: int = 0) -> Errors:
        rows = [dict(zip(("first_offset", "last_offset", "delivery_state", "delivery_count"), batch, strict=True)) for batch in batches]
        fields = {"state_epoch": state_epoch, "leader_epoch": leader_epoch, "start_offset": start_offset, "state_batches": rows}
        return Errors(self.state_call(ApiKey.WRITE_SHARE_GROUP_STATE, **fields).error_code)

    def read(self, partition: int = 0, leader_epoch: int = 0) -> Any:
        row = self.state_call(ApiKey.READ_SHARE_GROUP_STATE, partition, leader_epoch=leader_epoch)
        batches = [(batch.first_offset, batch.last_offset, batch.delivery_state, batch.delivery_count) for batch in row.state_batches]
        return Errors(row.error_code) or (row.start_offset, batches)

    def alter(self, offset: int, partition: int = 0) -> Answer:
        topics = [{"topic_name": "orders", "partitions": [{"partition_index": partition, "start_offset": offset}]}]
        return self.ask(ApiKey.ALTER_SHARE_GROUP_OFFSETS, group_id="g", topics=topics)

    def described(self) -> Any:
        return self.ask(ApiKey.SHARE_GROUP_DESCRIBE, group_ids=["g"]).groups[0]


@pytest.fixture
def lab() -> ShareLab:
    made = ShareLab()
    made.settle("a")
    return made


# --- members ---------------------------------------------------------------------------------------


def test_partitions_are_assigned_once_they_have_a_state() -> None:
    lab = ShareLab()
    assert (lab.heartbeat("a").member_epoch, lab.assigned["a"]) == (2, [])
    assert (lab.heartbeat("a").member_epoch, lab.assigned["a"]) == (3, [0, 1, 2, 3])
    assert lab.heartbeat("a").assignment is None
    assert lab.read() == (-1, [])


def test_the_state_topic_is_created_when_it_is_first_needed() -> None:
    lab = ShareLab()
    lab.delete_topic(SHARE_GROUP_STATE_TOPIC)
    assert lab.settle("a") == [[]] and SHARE_GROUP_STATE_TOPIC in lab.created
    lab.clock.advance(40_000)
    lab.add_topic(SHARE_GROUP_STATE_TOPIC, 1)
    assert lab.settle("a") == [[0, 1, 2, 3]]


def test_more_members_than_partitions_share_them(lab: ShareLab) -> None:
    assert sorted(lab.settle(*"abcdefgh")) == [[0], [0], [1], [1], [2], [2], [3], [3]]
    lab.clock.advance(1_000)
    level = lab.sink.levels[GroupKey("g")]
    assert (level.group_type, level.state, len(level.members)) == ("share", "Stable", 8)


def test_a_member_whose_response_was_lost_gets_its_partitions_again(lab: ShareLab) -> None:
    lab.heartbeat("b")
    before = lab.epochs["a"]
    lab.heartbeat("a")
    assert len(lab.heartbeat("a", member_epoch=before).assignment.topic_partitions[0].partitions) == 2
    assert lab.heartbeat("a", member_epoch=1).error_code == Errors.FENCED_MEMBER_EPOCH


def test_the_next_coordinator_continues_and_removes_silent_members(lab: ShareLab) -> None:
    lab.settle("a", "b")
    epoch = lab.described().group_epoch
    lab.restart()
    lab.clock.advance(30_000)
    assert (lab.heartbeat("a").member_epoch, lab.described().group_epoch) == (epoch, epoch)
    lab.clock.advance(20_000)
    assert lab.settle("a") == [[0, 1, 2, 3]]
    assert lab.heartbeat("b").error_code == Errors.UNKNOWN_MEMBER_ID


def test_a_topic_that_is_created_again_starts_again(lab: ShareLab) -> None:
    assert not lab.write(7)
    lab.clock.advance(1_000)
    assert lab.sink.levels[GroupOffsetKey("g", "orders", 0)].offset == 7
    lab.delete_topic("orders")
    assert lab.settle("a") == [[]]
    lab.clock.advance(1_000)
    assert lab.sink.levels.get(GroupOffsetKey("g", "orders", 0)) is None
    lab.add_topic("unused", 1)
    lab.create_topic("orders", 2)
    lab.orders = lab.image.topic_id("orders")
    assert (lab.settle("a"), lab.read()) == ([[0, 1]], (-1, []))


@pytest.mark.parametrize(
    "fields",
    [{"member_id": ""}, {"member_id": "m" * 37}, {"group_id": " "}, {"rack_id": ""}, {"member_epoch": -2}, {"subscribed_topic_names": []}],
)
def test_invalid_heartbeats_are_rejected(fields: dict[str, Any]) -> None:
    assert ShareLab().heartbeat("a", **fields).error_code == Errors.INVALID_REQUEST


def test_an_id_belongs_to_one_type_of_group(lab: ShareLab) -> None:
    assert lab.join("g").error_code == Errors.INCONSISTENT_GROUP_PROTOCOL
    assert lab.commit("g", {("orders", 0): 1}).topics[0].partitions[0].error_code == Errors.GROUP_ID_NOT_FOUND
    lab.commit("classic", {("orders", 0): 1})
    assert lab.heartbeat("b", group_id="classic").error_message == "Group classic is not a share group."


def test_without_the_feature_the_remedy_is_named() -> None:
    lab = ShareLab()
    del lab.image.features["share.version"]
    answer = lab.heartbeat("a")
    assert answer.error_code == Errors.UNSUPPORTED_VERSION and "--feature share.version=1" in answer.error_message


@given(st.lists(st.integers(1, 12), min_size=1, max_size=4), st.integers(1, 9))
def test_every_member_and_every_partition_is_served_and_a_balanced_assignment_stays(sizes: list[int], count: int) -> None:
    topic = uuid.UUID(int=7)
    partitions, ids = {topic: frozenset(range(count))}, frozenset({topic})
    targets: dict[str, Any] = {}
    for size in sizes:
        targets = assign_simple({str(n): Subscriber(ids, targets.get(str(n), {})) for n in range(size)}, partitions)
        loads = [len(places_of(target)) for target in targets.values()]
        assert min(loads) >= 1 and max(loads) - min(loads) <= 1
        assert len(Counter(place for target in targets.values() for place in places_of(target))) == count
    if size <= count or size % count == 0:
        assert assign_simple({name: Subscriber(ids, target) for name, target in targets.items()}, partitions) == targets


# --- offsets ---------------------------------------------------------------------------------------


def test_offsets_are_altered_only_without_members_and_fence_the_old_state(lab: ShareLab) -> None:
    assert not lab.write(5, (6, 8, ACKNOWLEDGED, 1))
    assert lab.alter(2).error_code == Errors.NON_EMPTY_GROUP
    lab.heartbeat("a", member_epoch=-1)
    assert lab.alter(2, partition=9).responses[0].partitions[0].error_code == Errors.UNKNOWN_TOPIC_OR_PARTITION
    assert not lab.alter(2).responses[0].partitions[0].error_code
    assert (lab.write(9), lab.read()) == (Errors.FENCED_STATE_EPOCH, (2, []))


def test_offsets_that_are_set_before_the_first_member_stay() -> None:
    lab = ShareLab()
    lab.alter(3)
    lab.restart()
    assert lab.described().group_state == "Empty"
    assert (lab.settle("a"), lab.read(0), lab.read(1)) == ([[0, 1, 2, 3]], (3, []), (-1, []))


def test_no_member_joins_while_offsets_are_altered() -> None:
    lab = ShareLab()
    lab.log.is_held = True
    altered = lab.alter(3)
    assert lab.heartbeat("a").error_code == Errors.COORDINATOR_LOAD_IN_PROGRESS
    lab.log.is_held = False
    lab.log.commit()
    lab.clock.advance(1)
    assert not altered.error_code and not lab.heartbeat("a").error_code


def test_deleting_offsets_deletes_the_states(lab: ShareLab) -> None:
    lab.heartbeat("a", member_epoch=-1)
    for expected in (Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION):
        answer = lab.ask(ApiKey.DELETE_SHARE_GROUP_OFFSETS, group_id="g", topics=[{"topic_name": "orders"}])
        assert answer.responses[0].error_code == expected
    assert lab.read() == Errors.INVALID_REQUEST
    assert not lab.ask(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, groups=[{"group_id": "g", "topics": None}]).groups[0].topics


def test_a_group_is_deleted_only_with_its_states(lab: ShareLab) -> None:
    def delete() -> int:
        answer = lab.ask(ApiKey.DELETE_GROUPS, groups_names=["g"])
        lab.clock.advance(31_000)
        return answer.results[0].error_code

    assert delete() == Errors.NON_EMPTY_GROUP
    lab.heartbeat("a", member_epoch=-1)
    lab.share_coordinator.runtime.on_resigned(0)
    assert delete() == Errors.NOT_COORDINATOR
    lab.restart()
    assert delete() == Errors.NONE
    lab.restart()
    assert (lab.described().error_code, lab.read()) == (Errors.GROUP_ID_NOT_FOUND, Errors.INVALID_REQUEST)


# --- the share coordinator -------------------------------------------------------------------------


@given(st.lists(st.tuples(st.integers(0, 20), st.integers(-1, 8), st.sampled_from((0, 2, 4)), st.integers(1, 3))), st.integers(-1, 12))
def test_batches_combine_as_single_offsets_would(rows: list[tuple[int, int, int, int]], start: int) -> None:
    def by_offset(batches: Any) -> dict[int, tuple[int, int]]:
        ranked = sorted(batches, key=lambda batch: (batch.delivery_count, batch.delivery_state))
        return {
            at: (batch.delivery_count, batch.delivery_state) for batch in ranked for at in range(batch.first_offset, batch.last_offset + 1)
        }

    batches = [StateBatch(first_offset=at, last_offset=at + more, delivery_state=state, delivery_count=n) for at, more, state, n in rows]
    combined = combine(batches, start)
    expected = {at: state for at, state in by_offset(batches).items() if at >= start}
    assert by_offset(combined) == expected
    assert len(combined) == sum(expected.get(at - 1) != state for at, state in expected.items())


@pytest.mark.parametrize("updates", ["0", "2", "500"])
def test_updates_and_snapshots_give_the_next_coordinator_the_same_state(updates: str) -> None:
    lab = ShareLab(share_coordinator_snapshot_update_records_per_snapshot=updates)
    lab.settle("a")
    for start, batch in ((0, (0, 9, AVAILABLE, 1)), (0, (4, 5, ACKNOWLEDGED, 2)), (2, (6, 6, ACKNOWLEDGED, 2)), (1, (0, 9, AVAILABLE, 1))):
        assert not lab.write(start, batch)
    expected = (2, [(2, 3, AVAILABLE, 1), (4, 6, ACKNOWLEDGED, 2), (7, 9, AVAILABLE, 1)])
    assert lab.read() == expected
    lab.restart()
    assert lab.read() == expected


def test_a_read_fences_earlier_leaders_for_good(lab: ShareLab) -> None:
    lab.read(leader_epoch=3)
    lab.restart()
    assert lab.write(5, leader_epoch=2) == lab.read(leader_epoch=2) == Errors.FENCED_LEADER_EPOCH
    assert not lab.write(5, leader_epoch=3)


def test_a_read_waits_for_the_write_before_it(lab: ShareLab) -> None:
    def send(api: ApiKey, **fields: int) -> Answer:
        return lab.ask(api, group_id="g", topics=[{"topic_id": lab.orders, "partitions": [{"partition": 0, **fields}]}])

    lab.log.is_held = True
    written = send(ApiKey.WRITE_SHARE_GROUP_STATE, state_epoch=2, leader_epoch=0, start_offset=4)
    read = send(ApiKey.READ_SHARE_GROUP_STATE, leader_epoch=1)
    assert not written.is_there and not read.is_there
    lab.log.commit(2)
    assert read.results[0].partitions[0].start_offset == 4


@pytest.mark.parametrize(("is_closed", "errors"), [(False, [Errors.NONE]), (True, [])])
def test_a_stopped_broker_reads_no_share_state(lab: ShareLab, is_closed: bool, errors: list[Errors]) -> None:
    client = lab.services.share_state
    if is_closed:
        client.close()
    answered: list[Errors] = []
    client.read(SharePartitionKey("g", lab.orders, 0), 0, lambda error, state: answered.append(error))
    lab.clock.advance(0)
    assert answered == errors


def test_a_late_copy_of_an_initialization_resets_nothing(lab: ShareLab) -> None:
    lab.write(5)
    assert not lab.state_call(ApiKey.INITIALIZE_SHARE_GROUP_STATE, state_epoch=2, start_offset=-1).error_code
    assert lab.read() == (5, [])


def test_the_log_is_pruned_behind_new_snapshots(lab: ShareLab) -> None:
    for offset in range(50):
        lab.write(offset, (60, 60 + offset, ACKNOWLEDGED, 1))
    lab.clock.advance(300_000)
    assert len(list(lab.log.read_committed_log(STATES))) == 4
    lab.restart()
    assert (lab.read(0), lab.read(3)) == ((49, [(60, 109, ACKNOWLEDGED, 1)]), (-1, []))


@pytest.mark.expects_warnings
def test_a_poisoned_record_stops_one_partition_until_it_is_reset(lab: ShareLab) -> None:
    lab.heartbeat("a", member_epoch=-1)
    lab.log.put(STATES, build_batch([Record(0, 0, encode_key(ShareUpdateKey("g", lab.orders, 0)), b"\0\0rubbish")]))
    lab.restart()
    assert (lab.read(0), lab.write(3), lab.read(1)) == (Errors.UNKNOWN_SERVER_ERROR, Errors.UNKNOWN_SERVER_ERROR, (-1, []))
    lab.alter(8)
    lab.restart()
    assert lab.read(0) == (8, [])


def test_brokers_find_the_share_coordinator(lab: ShareLab) -> None:
    (found,) = lab.ask(ApiKey.FIND_COORDINATOR, key_type=2, coordinator_keys=[f"a:b:{uuid_to_text(lab.orders)}:0"]).coordinators
    assert (found.error_code, found.node_id) == (Errors.NONE, 1)
    assert [lab.read(partition) for partition in (-1, 4)] == [Errors.INVALID_REQUEST, Errors.UNKNOWN_TOPIC_OR_PARTITION]


def test_a_reset_without_a_valid_partition_creates_no_group(lab: ShareLab) -> None:
    topics = [{"topic_name": "missing", "partitions": [{"partition_index": 0, "start_offset": 1}]}]
    answer = lab.call(ApiKey.ALTER_SHARE_GROUP_OFFSETS, 0, {"group_id": "unused", "topics": topics})
    assert answer.responses[0].partitions[0].error_code == Errors.UNKNOWN_TOPIC_OR_PARTITION
    assert lab.call(ApiKey.SHARE_GROUP_DESCRIBE, 1, {"group_ids": ["unused"]}).groups[0].error_code == Errors.GROUP_ID_NOT_FOUND

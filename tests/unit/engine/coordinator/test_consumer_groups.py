"""Tests for consumer protocol groups (KIP-848) through their APIs."""

from typing import Any

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.engine.coordinator.consumers import Consumer, described, partitions, settle, sizes
from tests.unit.engine.coordinator.lab import Lab


def test_the_first_member_gets_all_partitions_at_once() -> None:
    lab = Lab()
    first = Consumer(lab, "one")
    answer = first.join()
    assert (answer.error_code, answer.member_id, answer.member_epoch, answer.heartbeat_interval) == (0, "one", 2, 5_000)
    assert first.owned == partitions(0, 1, 2, 3)
    assert first.beat().assignment is None
    full = first.beat(subscribed_topic_names=["orders"], rebalance_timeout=60_000)
    assert full.assignment is not None, "after errors, consumers send all fields to get the assignment again"
    assert described(lab).group_state == "Stable"


def test_partitions_move_when_their_owner_has_given_them_up() -> None:
    lab = Lab()
    first, two = Consumer(lab, "one"), Consumer(lab, "two")
    first.join()
    lab.clock.advance(1_000)
    two.join()
    assert (two.epoch, two.owned) == (3, set())
    assert described(lab).group_state == "Reconciling"
    first.keeps = partitions(0, 1, 2, 3)
    first.beat()
    assert (first.epoch, len(first.owned)) == (2, 4), "it has been told to give up two, and has not done so"
    two.beat()
    assert two.owned == set()
    first.keeps = set()
    first.beat()
    first.beat()
    assert first.epoch == 3
    two.beat()
    assert (len(first.owned), len(two.owned), first.owned | two.owned) == (2, 2, partitions(0, 1, 2, 3))
    group = described(lab)
    assert (group.group_state, group.group_epoch, group.assignment_epoch, group.assignor_name) == ("Stable", 3, 3, "uniform")


def test_members_come_and_go() -> None:
    lab = Lab()
    members = [Consumer(lab, f"m{i}") for i in range(3)]
    for member in members:
        member.join()
    settle(*members)
    assert sizes(members) == [1, 1, 2]
    before = [set(member.owned) for member in members]
    assert members[2].leave().member_epoch == -1
    settle(*members[:2])
    assert sizes(members[:2]) == [2, 2]
    assert all(old <= member.owned for old, member in zip(before, members, strict=False)), "nothing else moves"
    assert members[2].beat().error_code == Errors.UNKNOWN_MEMBER_ID


def test_a_silent_member_loses_its_partitions() -> None:
    lab = Lab()
    first, two = Consumer(lab, "one"), Consumer(lab, "two")
    first.join()
    two.join()
    settle(first, two)
    for _ in range(9):
        lab.clock.advance(5_000)
        first.beat()
    first.beat()
    assert first.owned == partitions(0, 1, 2, 3)
    assert two.beat().error_code == Errors.UNKNOWN_MEMBER_ID
    assert ("Assigning", "member two: no heartbeat for 45,000 ms") in lab.sink.states()


def test_a_member_that_does_not_give_up_its_partitions_in_time_is_removed() -> None:
    lab = Lab()
    first, two = Consumer(lab, "one", rebalance_timeout=10_000), Consumer(lab, "two")
    first.join()
    lab.clock.advance(1_000)
    two.join()
    first.keeps = partitions(0, 1, 2, 3)
    first.beat()
    lab.clock.advance(9_000)
    assert first.beat().error_code == Errors.NONE
    lab.clock.advance(1_000)
    answer = first.beat()
    assert answer.error_code == Errors.UNKNOWN_MEMBER_ID
    assert answer.error_message == "Member one is not a member of group g."
    two.beat()
    assert two.owned == partitions(0, 1, 2, 3)


def test_epochs_of_the_past_and_the_future_are_fenced() -> None:
    lab = Lab()
    first, two = Consumer(lab, "one"), Consumer(lab, "two")
    first.join()
    assert first.send(9).error_code == Errors.FENCED_MEMBER_EPOCH
    lab.clock.advance(1_000)
    two.join()
    settle(first, two)
    assert first.epoch == 3
    assert first.send(2, owned=first.owned).error_code == Errors.NONE, "the response with the new epoch may have been lost"
    assert first.send(2, owned=partitions(0, 1, 2, 3)).error_code == Errors.FENCED_MEMBER_EPOCH
    assert first.send(2).error_code == Errors.FENCED_MEMBER_EPOCH
    stale = first.send(1, owned=())
    assert stale.error_code == Errors.FENCED_MEMBER_EPOCH
    assert stale.error_message == (
        "The consumer group member has a smaller member epoch (1) than the one known by the group coordinator (3). "
        "The member must abandon all its partitions and rejoin."
    )
    assert first.join().member_epoch == 3


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"member_id": ""}, "MemberId can't be empty."),
        ({"group_id": " "}, "GroupId can't be empty."),
        ({"instance_id": ""}, "InstanceId can't be empty."),
        ({"rack_id": ""}, "RackId can't be empty."),
        ({"rebalance_timeout": -1}, "RebalanceTimeoutMs must be provided in first request."),
        ({"topic_partitions": None}, "TopicPartitions must be empty when (re-)joining."),
        (
            {"subscribed_topic_names": None},
            "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.",
        ),
        ({"member_epoch": -2}, "InstanceId can't be null."),
        ({"member_epoch": -3}, "MemberEpoch is invalid."),
    ],
)
def test_invalid_heartbeats(fields: dict[str, Any], message: str) -> None:
    lab = Lab()
    answer = Consumer(lab, "one").join(**fields)
    assert (answer.error_code, answer.error_message) == (Errors.INVALID_REQUEST, message)
    assert not lab.coordinator.runtime.shards[lab.coordinator.partition_for("g")].consumers.by_id


def test_rejections_of_new_members() -> None:
    lab = Lab(group_consumer_max_size="1")
    refused = Consumer(lab, "one").join(server_assignor="sticky")
    assert refused.error_code == Errors.UNSUPPORTED_ASSIGNOR
    assert refused.error_message == "ServerAssignor sticky is not supported. Supported assignors: uniform, range."
    assert Consumer(lab, "one").join().error_code == Errors.NONE
    full = Consumer(lab, "two").join()
    assert (full.error_code, full.error_message) == (
        Errors.GROUP_MAX_SIZE_REACHED,
        "The consumer group has reached its maximum capacity of 1 members.",
    )
    unknown = Consumer(lab, "one", group="other").send(3)
    assert (unknown.error_code, unknown.error_message) == (Errors.GROUP_ID_NOT_FOUND, "Consumer group other not found.")


def test_in_version_0_the_coordinator_chooses_the_member_id() -> None:
    lab = Lab()
    member = Consumer(lab, "")
    answer = member.join(version=0)
    assert answer.error_code == Errors.NONE
    assert len(answer.member_id) == 22


def test_clusters_without_the_feature_reject_the_protocol() -> None:
    lab = Lab()
    del lab.image.features["group.version"]
    assert Consumer(lab, "one").join().error_code == Errors.UNSUPPORTED_VERSION
    assert described(lab).error_code == Errors.UNSUPPORTED_VERSION
    lab = Lab(group_coordinator_rebalance_protocols="classic")
    assert Consumer(lab, "one").join().error_code == Errors.UNSUPPORTED_VERSION


def test_the_rejection_of_the_protocol_says_how_to_enable_it() -> None:
    lab = Lab()
    del lab.image.features["group.version"]
    assert Consumer(lab, "one").join().error_message.endswith("--bootstrap-server 127.0.0.1:9092 upgrade --feature group.version=1")
    lab = Lab(group_coordinator_rebalance_protocols="classic")
    assert "group.coordinator.rebalance.protocols" in Consumer(lab, "one").join().error_message


def test_the_response_waits_until_the_records_are_committed() -> None:
    lab = Lab()
    lab.log.is_held = True
    first_member, two = Consumer(lab, "one"), Consumer(lab, "two")
    first = first_member.join()
    second = two.join()
    unchanged = first_member.send(2)
    assert not (first.is_there or second.is_there or unchanged.is_there)
    lab.log.commit(1)
    assert first.is_there and not second.is_there
    lab.log.commit()
    assert second.is_there and unchanged.is_there


def test_a_change_that_cannot_be_written_is_undone() -> None:
    lab = Lab()
    lab.log.error = Errors.NOT_ENOUGH_REPLICAS
    first, two = Consumer(lab, "one"), Consumer(lab, "two")
    assert first.join().error_code == Errors.COORDINATOR_NOT_AVAILABLE
    assert described(lab).error_code == Errors.GROUP_ID_NOT_FOUND
    lab.log.error = None
    first.join()
    before = repr(described(lab))
    lab.log.error = Errors.NOT_ENOUGH_REPLICAS
    lab.clock.advance(1_000)
    assert two.join().error_code == Errors.COORDINATOR_NOT_AVAILABLE
    assert repr(described(lab)) == before
    lab.log.error = None
    two.join()
    settle(first, two)
    assert sizes([first, two]) == [2, 2]


def test_consumer_group_state_survives_coordinator_failover() -> None:
    lab = Lab()
    members = [Consumer(lab, f"m{i}", instance=f"i{i}" if i else None) for i in range(3)]
    for member in members:
        member.join()
        lab.clock.advance(600)
    members[0].beat()
    before = described(lab)
    lab.restart()
    assert repr(described(lab)) == repr(before)
    settle(*members)
    assert sizes(members) == [1, 1, 2]
    assert described(lab).group_epoch == before.group_epoch, "a failover alone is no reason for a new assignment"


def test_a_coordinator_whose_clock_is_behind_does_not_wait_for_that_of_its_predecessor() -> None:
    lab = Lab(group_consumer_assignment_interval_ms="1000")
    first, second = Consumer(lab, "first"), Consumer(lab, "second")
    first.join()
    lab.clock.jump(-3_600_000)
    second.join()
    settle(first, second)
    assert sizes([first, second]) == [2, 2]


def test_static_members_keep_their_partitions_while_they_are_away() -> None:
    lab = Lab()
    first, two = Consumer(lab, "one", instance="i1"), Consumer(lab, "two")
    first.join()
    two.join()
    settle(first, two)
    owned = set(first.owned)
    usurper = Consumer(lab, "other", instance="i1")
    taken = usurper.join()
    assert taken.error_code == Errors.UNRELEASED_INSTANCE_ID
    assert first.leave(-2).member_epoch == -2
    epoch = described(lab).group_epoch
    settle(two)
    assert len(two.owned) == 2
    back = Consumer(lab, "back", instance="i1")
    assert back.join().error_code == Errors.NONE
    assert (back.owned, described(lab).group_epoch) == (owned, epoch)
    fenced = first.beat()
    assert (fenced.error_code, fenced.error_message) == (
        Errors.FENCED_INSTANCE_ID,
        "Static member one with instance id i1 was fenced by member back.",
    )
    assert back.leave(-1).error_code == Errors.NONE
    settle(two)
    assert len(two.owned) == 4


def test_new_partitions_and_topics_lead_to_a_new_assignment() -> None:
    lab = Lab()
    member = Consumer(lab, "one", "orders", "later")
    member.join()
    assert member.owned == partitions(0, 1, 2, 3)
    lab.create_topic("later", 2)
    lab.clock.advance(1_000)
    member.beat()
    assert member.owned == partitions(0, 1, 2, 3) | partitions(0, 1, topic="later")
    lab.delete_topic("orders")
    lab.clock.advance(1_000)
    member.owned = partitions(0, 1, topic="later")
    member.beat()
    assert member.owned == partitions(0, 1, topic="later")


def test_a_member_that_unsubscribes_loses_the_topic_at_once() -> None:
    lab = Lab()
    lab.create_topic("more", 2)
    member = Consumer(lab, "one", "orders", "more")
    member.join()
    assert len(member.owned) == 6
    member.beat(subscribed_topic_names=["more"])
    assert member.owned == partitions(0, 1, topic="more")


def test_the_range_assignor_aligns_topics() -> None:
    lab = Lab()
    lab.create_topic("payments", 4)
    members = [Consumer(lab, f"m{i}", "orders", "payments", server_assignor="range") for i in range(2)]
    for member in members:
        member.join()
    settle(*members)
    assert members[0].owned == partitions(0, 1) | partitions(0, 1, topic="payments")
    assert members[1].owned == partitions(2, 3) | partitions(2, 3, topic="payments")
    assert described(lab).assignor_name == "range"


@pytest.mark.parametrize(("assignor", "new_epochs", "expected"), [("uniform", 0, [3, 3]), ("range", 1, [2, 4])])
def test_static_members_that_return_with_another_assignor_are_assigned_again(assignor: str, new_epochs: int, expected: list[int]) -> None:
    lab = Lab()
    lab.create_topic("a", 3)
    lab.create_topic("b", 3)
    members = [Consumer(lab, f"old{i}", "a", "b", instance=f"i{i}", server_assignor="uniform") for i in range(2)]
    for member in members:
        member.join()
    settle(*members)
    epoch = described(lab).group_epoch
    for i in range(2):
        members[i].leave(-2)
        members[i] = Consumer(lab, f"new{i}", "a", "b", instance=f"i{i}", server_assignor=assignor)
        members[i].join()
    settle(*members)
    assert described(lab).group_epoch == epoch + new_epochs
    assert sizes(members) == expected


def test_regular_expressions() -> None:
    lab = Lab()
    lab.create_topic("orders-eu", 2)
    consumer = Consumer(lab, "one", regex="orders.*")
    consumer.join()
    assert consumer.owned == set(), "the topics are looked up after the response"
    lab.clock.advance(1_000)
    consumer.beat()
    assert consumer.owned == partitions(0, 1, 2, 3) | partitions(0, 1, topic="orders-eu")
    lab.create_topic("orders-us", 1)
    lab.clock.advance(10_001)
    consumer.beat()
    lab.clock.advance(1_000)
    consumer.beat()
    assert len(consumer.owned) == 7
    (member,) = described(lab).members
    assert (member.subscribed_topic_regex, member.subscribed_topic_names) == ("orders.*", ())
    assert consumer.beat(subscribed_topic_regex="").error_code == Errors.NONE
    assert consumer.owned == set()


def test_malformed_regular_expressions() -> None:
    lab = Lab()
    answer = Consumer(lab, "one", regex="(orders").join()
    assert answer.error_code == Errors.INVALID_REGULAR_EXPRESSION
    assert answer.error_message.startswith("SubscribedTopicRegex `(orders` is not a valid regular expression: ")
    assert Consumer(lab, "one", regex="(a?){1000}" * 20).join().error_code == Errors.INVALID_REGULAR_EXPRESSION
    assert described(lab).error_code == Errors.GROUP_ID_NOT_FOUND


def test_offsets_belong_to_a_member_epoch() -> None:
    lab = Lab()
    first, two = Consumer(lab, "one"), Consumer(lab, "two")
    first.join()

    def commit(epoch: int, partition: int, *, member: str = "one", version: int = 10) -> Errors:
        answer = lab.commit("g", {("orders", partition): 5}, generation=epoch, member=member, version=version)
        return Errors(answer.topics[0].partitions[0].error_code)

    assert commit(2, 0) is Errors.NONE
    assert commit(3, 0) is Errors.STALE_MEMBER_EPOCH
    assert commit(2, 0, version=8) is Errors.UNSUPPORTED_VERSION
    assert commit(2, 0, member="no") is Errors.UNKNOWN_MEMBER_ID
    assert commit(-1, 0, member="") is Errors.UNKNOWN_MEMBER_ID
    lab.clock.advance(1_000)
    two.join()
    settle(first, two)
    ((_, kept), *_), ((_, lost), *_) = sorted(first.owned), sorted(two.owned)
    assert commit(2, kept) is Errors.NONE, "it has owned this one since epoch 2"
    assert commit(2, lost) is Errors.STALE_MEMBER_EPOCH

    def fetch(member: str | None, epoch: int) -> Errors:
        group = {"group_id": "g", "topics": None, "member_id": member, "member_epoch": epoch}
        return Errors(lab.call(ApiKey.OFFSET_FETCH, 9, {"groups": [group]}).groups[0].error_code)

    assert fetch(None, -1) is Errors.NONE
    assert fetch("one", 3) is Errors.NONE
    assert fetch("one", 2) is Errors.STALE_MEMBER_EPOCH
    assert fetch("no", 3) is Errors.UNKNOWN_MEMBER_ID


def test_the_other_group_apis_know_consumer_groups() -> None:
    lab = Lab()
    lab.stable_group("old", count=1)
    member = Consumer(lab, "one")
    member.join()
    lab.commit("g", {("orders", 0): 1}, generation=member.epoch, member="one")

    def listed(**filters: Any) -> set[tuple[str, str, str, str]]:
        groups = lab.call(ApiKey.LIST_GROUPS, 5, {"states_filter": (), "types_filter": ()} | filters).groups
        return {(group.group_id, group.group_type, group.group_state, group.protocol_type) for group in groups}

    new = ("g", "consumer", "Stable", "consumer")
    assert listed() == {new, ("old", "classic", "Stable", "consumer")}
    assert listed(types_filter=["Consumer"]) == {new}
    assert listed(states_filter=["reconciling"]) == set()
    assert lab.state("g") == "Dead"
    assert described(lab, "old").error_message == "Group old is not a consumer group."

    def delete() -> Errors:
        return Errors(lab.call(ApiKey.DELETE_GROUPS, 2, {"groups_names": ["g"]}).results[0].error_code)

    topics = [{"name": "orders", "partitions": [{"partition_index": 0}]}]
    subscribed = lab.call(ApiKey.OFFSET_DELETE, 0, {"group_id": "g", "topics": topics})
    assert subscribed.topics[0].partitions[0].error_code == Errors.GROUP_SUBSCRIBED_TO_TOPIC
    assert delete() is Errors.NON_EMPTY_GROUP
    member.leave()
    assert described(lab).group_state == "Empty"
    assert delete() is Errors.NONE
    assert delete() is Errors.GROUP_ID_NOT_FOUND
    lab.restart()
    assert {group_id for group_id, *_ in listed()} == {"old"}
    assert lab.committed("g") == {}


def test_empty_groups_change_their_type() -> None:
    lab = Lab()
    (member,), _ = lab.stable_group("g", count=1)
    consumer = Consumer(lab, "one")
    lab.leave("g", (member, None))
    assert consumer.join().error_code == Errors.NONE
    lab.restart()
    assert described(lab).group_state == "Stable"
    assert consumer.leave().error_code == Errors.NONE
    lab.stable_group("g", count=1)
    assert described(lab).error_code == Errors.GROUP_ID_NOT_FOUND
    lab.restart()
    assert lab.state("g") == "Stable"


def test_settings_of_a_group_win_over_those_of_the_broker() -> None:
    lab = Lab()
    lab.configure_group("g", {"consumer.heartbeat.interval.ms": "7000", "consumer.session.timeout.ms": "50000"})
    member = Consumer(lab, "one")
    assert member.join().heartbeat_interval == 7_000
    lab.clock.advance(49_000)
    assert member.beat().error_code == Errors.NONE
    lab.configure_group("g", {"consumer.heartbeat.interval.ms": "900000"})
    assert member.beat().heartbeat_interval == 15_000, "the broker's bounds may have changed since"


@pytest.mark.parametrize(
    ("regex", "error"),
    [
        (r"orders\C", Errors.INVALID_REGULAR_EXPRESSION),
        (r"(?P<kind>orders)|(?P<kind>refunds)", Errors.INVALID_REGULAR_EXPRESSION),
        (r"orders\\C", Errors.NONE),
        (r"\Q\C\E", Errors.NONE),
        (r"(?P<kind>orders)[(?P<kind>]", Errors.NONE),
    ],
)
def test_a_subscription_follows_the_syntax_of_re2j(regex: str, error: Errors) -> None:
    assert Consumer(Lab(), "one", regex=regex).join().error_code == error

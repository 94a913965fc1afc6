"""Tests for streams groups (KIP-1071, KIP-1331) through their request handlers."""

from random import Random
from typing import Any

import pytest

from kafkalab.analysis.why.history import EventHistory
from kafkalab.analysis.why.tracer import Tracer
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.streams import description, topology
from kafkalab.engine.coordinator.group.streams.assignor import TaskRoles
from kafkalab.engine.coordinator.group.streams.describe import task_lists
from kafkalab.engine.coordinator.group.streams.member import StreamsMember
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import ConsumerProtocolRefused
from kafkalab.engine.telemetry.levels import GroupKey
from kafkalab.engine.telemetry.rules import AppliedRule, RuleHit
from kafkalab.engine.telemetry.voice import Voice
from tests.support.clients.stream_thread import StreamThread, statuses, word_count
from tests.unit.engine.coordinator.consumers import Consumer
from tests.unit.engine.coordinator.lab import Lab

INTERNAL = ["g-words-repartition", "g-counts-changelog"]
ALL_TASKS = {(name, index) for name in "01" for index in range(4)}
SOURCE = {"name": "in", "node_type": 1, "source_topics": ["orders"], "successors": ["count"]}
PROCESSOR = {"name": "count", "node_type": 2, "stores": ["counts"]}


def ready_lab(**config: str) -> Lab:
    lab = Lab(**{"group_streams_initial_rebalance_delay_ms": "0"} | config)
    for name in INTERNAL:
        lab.create_topic(name, 4)
    return lab


def thread(lab: Lab, name: str, **more: Any) -> StreamThread:
    return StreamThread(lab.call, name, version=1, **more)


def settle(lab: Lab, *threads: StreamThread) -> None:
    for _ in range(6):
        lab.clock.advance(1_000)
        assert [thread.beat().error_code for thread in threads] == [Errors.NONE] * len(threads)


def joined(lab: Lab, *names: str, **more: Any) -> list[StreamThread]:
    threads = [thread(lab, name, **more) for name in names]
    for member in threads:
        member.join()
    settle(lab, *threads)
    return threads


def level(lab: Lab) -> Any:
    lab.clock.advance(100)
    return lab.sink.levels[GroupKey("g")]


def commit(thread: StreamThread, epoch: int, topic: str, partition: int, api_key: Any = ApiKey.OFFSET_COMMIT) -> Errors:
    body: dict[str, Any] = {"group_id": "g", "member_id": thread.name, "generation_id_or_member_epoch": epoch}
    body |= {"topics": [{"name": topic, "partitions": [{"partition_index": partition, "committed_offset": 7}]}]}
    if api_key is ApiKey.OFFSET_COMMIT:
        answer = thread.ask(api_key, 9, body)
    else:
        answer = thread.ask(api_key, 4, {**body, "transactional_id": "t", "producer_id": 1})
    return Errors(answer.topics[0].partitions[0].error_code)


def part(**fields: Any) -> dict[str, Any]:
    return {"subtopologies": [{"subtopology_id": "0", "source_topics": ["orders"], **fields}]}


def test_an_application_gets_its_tasks_when_its_topics_exist() -> None:
    lab = Lab()
    member = thread(lab, "a", topology=word_count(source="words"))
    delayed = (5, "Assignment delayed due to the configured initial rebalance delay.")
    assert statuses(member.join()) == [delayed, (1, "Source topics words are missing.")]
    assert level(lab).streams.statuses == (("MISSING_SOURCE_TOPICS", "Source topics words are missing."),)
    lab.create_topic("words", 4)
    assert statuses(member.beat())[1] == (3, "Internal topics are missing: g-counts-changelog, g-words-repartition")
    assert (lab.created, member.described().group_state) == (INTERNAL, "NotReady")
    for name in INTERNAL:
        lab.create_topic(name, 4)
    assert statuses(member.beat()) == [delayed]
    lab.clock.advance(3_000)
    assert statuses(member.beat()) == []
    assert member.assigned.active == ALL_TASKS
    assert [state for state, _ in lab.sink.states()] == ["NotReady", "Assigning", "Reconciling", "Stable"]
    assert level(lab).members[0].assignment == tuple((name, number) for name in (INTERNAL[0], "words") for number in range(4))
    assert [(own.tasks, own.changelogs) for own in level(lab).streams.subtopologies] == [(4, ()), (4, (INTERNAL[1],))]
    lab.delete_topic("words")
    settle(lab, member)
    assert (member.described().group_state, any(member.assigned)) == ("NotReady", False)


def test_a_task_moves_only_after_its_owner_has_closed_it_or_is_removed() -> None:
    lab = ready_lab()
    (first,) = joined(lab, "a", rebalance_timeout=20_000)
    first.is_stuck = True
    second = thread(lab, "b")
    second.join()
    settle(lab, first, second)
    assert (len(first.assigned.active), any(second.assigned)) == (4, False)
    lab.clock.advance(20_000)
    settle(lab, second)
    assert second.assigned.active == ALL_TASKS
    assert first.beat().error_code == Errors.UNKNOWN_MEMBER_ID


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(5))
def test_no_task_runs_twice_through_joins_leaves_lost_responses_and_failovers(seed: int) -> None:
    rng, lab = Random(seed), ready_lab(group_streams_num_standby_replicas="1")
    living: dict[str, StreamThread] = {}
    for _ in range(200):
        name, chance = f"{rng.choice('abc')}{rng.randrange(2)}", rng.random()
        member = living.get(name)
        lab.clock.advance(150)
        if member is None:
            living[name] = thread(lab, name, process_id=name[0])
            living[name].join()
        elif chance < 0.08:
            living.pop(name).send(-1)
        elif chance < 0.12:
            lab.restart()
        elif chance < 0.25:
            member.running = member.assigned
            member.send(member.epoch, **task_lists(member.running))
        elif member.beat().error_code:
            member.join()
        active = [task for member in living.values() for task in member.running.active | member.assigned.active]
        held = [(name[0], task) for name, member in living.items() for task in frozenset().union(*member.running, *member.assigned)]
        assert len(active) == len(set(active)) and len(held) == len(set(held))
    for member in living.values():
        member.join()
    settle(lab, *living.values())
    assert {task for member in living.values() for task in member.assigned.active} == ALL_TASKS


def test_a_member_that_missed_its_tasks_is_told_again() -> None:
    lab = ready_lab()
    first, second = joined(lab, "a", "b")
    second.send(-1)
    lab.clock.advance(1_000)
    assert first.send(first.epoch).active_tasks is not None
    first.beat()
    assert first.assigned.active == ALL_TASKS


def test_a_new_coordinator_knows_the_group_and_expires_silent_members() -> None:
    lab = ready_lab(group_streams_num_standby_replicas="1")
    first, second = joined(lab, "a", "b")
    assert first.assigned.standby == {task for task in second.assigned.active if task[0] == "1"} != set()
    before = repr(first.described())
    lab.restart()
    first.beat()
    assert repr(first.described()) == before
    for _ in range(8):
        settle(lab, first)
    assert first.assigned.active == ALL_TASKS


def test_a_static_member_returns_to_its_tasks_without_a_rebalance() -> None:
    lab = ready_lab()
    (first,) = joined(lab, "a", instance_id="i", process_id="p")
    again = thread(lab, "a2", instance_id="i", process_id="p")
    assert again.join().error_code == Errors.UNRELEASED_INSTANCE_ID
    assert first.send(-2).member_epoch == -2
    again.join()
    assert (again.epoch, again.assigned) == (first.epoch, first.assigned)
    assert first.beat().error_code == Errors.FENCED_INSTANCE_ID


@pytest.mark.parametrize(
    ("api_key", "stale"), [(ApiKey.OFFSET_COMMIT, Errors.STALE_MEMBER_EPOCH), (ApiKey.TXN_OFFSET_COMMIT, Errors.ILLEGAL_GENERATION)]
)
def test_an_old_epoch_commits_only_for_tasks_that_the_member_has_kept(api_key: Any, stale: Errors) -> None:
    lab = ready_lab()
    (first,) = joined(lab, "a")
    old, second = first.epoch, thread(lab, "b")
    second.join()
    settle(lab, first, second)
    kept, lost = (min(number for name, number in member.assigned.active if name == "0") for member in (first, second))
    assert [commit(first, old, "orders", number, api_key) for number in (kept, lost)] == [Errors.NONE, stale]
    assert commit(first, first.epoch + 1, "orders", kept, api_key) == stale


def test_a_group_has_one_type_and_keeps_its_offsets_when_that_changes() -> None:
    lab = ready_lab()
    (thread,) = joined(lab, "a")
    assert commit(thread, thread.epoch, "orders", 0) == Errors.NONE
    (listed,) = lab.call(ApiKey.LIST_GROUPS, 5, {"types_filter": ["Streams"]}).groups
    assert (listed.group_id, listed.protocol_type, listed.group_state) == ("g", "streams", "Stable")
    assert lab.join().error_code == Errors.INCONSISTENT_GROUP_PROTOCOL
    assert Consumer(lab, "c").join().error_message == "Group g is not a consumer group."
    thread.send(-1)
    member, _ = lab.join_twice()
    assert thread.join().error_message == "Group g is not a streams group."
    lab.leave("g", (member, None))
    lab.clock.advance(0)
    assert thread.join().error_code == Errors.NONE
    lab.restart()
    assert (thread.beat().error_code, list(lab.committed("g").values())) == (Errors.NONE, [7])


def test_a_changed_topology_is_rejected_until_the_group_is_deleted() -> None:
    lab = ready_lab()
    (thread,) = joined(lab, "a")

    def delete() -> int:
        return int(lab.call(ApiKey.DELETE_GROUPS, 2, {"groups_names": ["g"]}).results[0].error_code)

    assert delete() == Errors.NON_EMPTY_GROUP
    thread.send(-1)
    assert thread.join(topology=part()).error_message == "Topology updates are not supported yet."
    assert delete() == Errors.NONE
    lab.restart()
    assert thread.described().error_code == Errors.GROUP_ID_NOT_FOUND
    assert thread.join(topology=part()).error_code == Errors.NONE


@pytest.mark.parametrize(
    ("sent", "words"),
    [
        (part(source_topics=["__consumer_offsets"]), "is prohibited"),
        (part(source_topics=["a b"]), "not valid topic names"),
        (part(source_topics=[]), "No source topics"),
        (part(state_changelog_topics=[{"name": "log", "partitions": 2}]), "undefined partition count"),
        (part(repartition_source_topics=[{"name": "r"}]), "never used as a sink"),
        (part(repartition_source_topics=[{"name": "r", "partitions": -1}]), "at least 1"),
        (part(source_topics=[], repartition_source_topics=[{"name": "r"}], repartition_sink_topics=["r"]), "loops"),
        (part(copartition_groups=[{"source_topics": [0, 1]}]), "is not in the subtopology"),
        ({"subtopologies": part()["subtopologies"] * 2}, "a unique id"),
        (part(repartition_source_topics=[{"name": "r", "partitions": 2**31 - 1}]), "too large"),
        (part(source_topics=["orders"] * (topology.ENTRIES_MAX + 1)), "too large"),
    ],
)
def test_an_invalid_topology_leaves_no_group(sent: dict[str, Any], words: str) -> None:
    member = thread(Lab(), "a", topology=sent)
    answer = member.join()
    assert answer.error_code == Errors.STREAMS_INVALID_TOPOLOGY and words in answer.error_message
    assert member.described().error_code == Errors.GROUP_ID_NOT_FOUND


def test_joined_topics_need_equal_partitions_and_repartition_topics_follow_them() -> None:
    lab = ready_lab()
    lab.create_topic("payments", 2)
    unequal = thread(
        lab, "a", group="u", topology=part(source_topics=["orders", "payments"], copartition_groups=[{"source_topics": [0, 1]}])
    )
    assert statuses(unequal.join()) == [(2, "Following topics do not have the same number of partitions: [{orders=4, payments=2}]")]
    joining = word_count("j")
    joining["subtopologies"][1] |= {
        "source_topics": ["payments"],
        "copartition_groups": [{"source_topics": [0], "repartition_source_topics": [0]}],
    }
    for name in ("j-words-repartition", "j-counts-changelog"):
        lab.create_topic(name, 2)
    (member,) = joined(lab, "a", group="j", topology=joining)
    assert member.assigned.active == ALL_TASKS - {("1", 2), ("1", 3)}


def test_members_learn_of_endpoints_and_of_a_shutdown() -> None:
    lab = ready_lab()
    first, second = joined(lab, "a", "b", user_endpoint={"host": "h", "port": 80})
    known = first.beat().endpoint_information_epoch
    assert first.beat(endpoint_information_epoch=known).partitions_by_user_endpoint is None
    second.send(-1, shutdown_application=True)
    answer = first.beat(endpoint_information_epoch=known)
    assert [endpoint.user_endpoint.port for endpoint in answer.partitions_by_user_endpoint] == [80]
    assert statuses(answer)[-1][0] == topology.StreamsStatusCode.SHUTDOWN_APPLICATION
    first.send(-1)
    assert topology.StreamsStatusCode.SHUTDOWN_APPLICATION not in dict(statuses(first.join()))


def test_the_description_is_asked_for_kept_and_asked_for_again_after_a_failover() -> None:
    lab = ready_lab()
    (thread,) = joined(lab, "a")

    def push(*nodes: Any, **fields: Any) -> int:
        sent = {"subtopologies": [{"subtopology_id": "0", "nodes": nodes}], "global_stores": [{"source": SOURCE, "processor": PROCESSOR}]}
        body = {"group_id": "g", "member_id": "a", "topology_description": sent} | fields
        return int(lab.call(ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, body).error_code)

    assert thread.beat().topology_description_required
    assert thread.described(include_topology_description=True).topology_description_status == 1
    assert (push(SOURCE, member_id="x"), push(SOURCE, topology_epoch=1)) == (Errors.UNKNOWN_MEMBER_ID, Errors.INVALID_REQUEST)
    assert push({"name": "n", "node_type": 9}) == Errors.INVALID_REQUEST
    assert push(SOURCE | {"successors": ["n"] * description.NAMES_MAX}) == Errors.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED
    assert push(SOURCE, PROCESSOR, {"name": "out", "node_type": 3, "sink_topic": "counted"}) == Errors.NONE
    assert not thread.beat(task_offsets=[{"subtopology_id": "1", "partition": 2, "offset": 9}]).topology_description_required
    facts = level(lab).streams
    assert [(node.role, node.subtopology_id) for node in facts.processors][2:] == [("sink", "0"), ("source", None), ("processor", None)]
    assert facts.members[0].offsets == ((("1", 2), 9),)
    assert description.processors_of(thread.described(include_topology_description=True).topology_description) == facts.processors
    lab.restart()
    assert thread.beat().topology_description_required


def test_only_a_joining_member_is_asked_for_a_description_that_is_already_known() -> None:
    lab = ready_lab()
    joined(lab, "a")
    sent = {"subtopologies": [{"subtopology_id": "0", "nodes": [SOURCE]}], "global_stores": []}
    lab.call(ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, {"group_id": "g", "member_id": "a", "topology_description": sent})
    newcomer = thread(lab, "b")
    assert newcomer.join().topology_description_required
    assert not newcomer.beat().topology_description_required


def test_the_target_assignment_of_a_member_leaves_with_it() -> None:
    lab = ready_lab()
    _, second = joined(lab, "a", "b")
    second.send(-1)
    shard = lab.coordinator.runtime.active_shard(lab.coordinator.partition_for("g"))
    assert set(shard.all_groups.get("g").targets) == {"a"}


def test_only_an_active_task_waits_for_its_active_owner() -> None:
    target = TaskRoles(active=frozenset({("0", 0)}), standby=frozenset({("0", 1)}), warmup=frozenset({("0", 2)}))
    member = StreamsMember(member_id="a").reconciled(target, 5, None, is_blocked=lambda task, is_active: is_active)
    assert member.assigned == target._replace(active=frozenset())


def test_settings_of_the_group_and_of_the_broker() -> None:
    lab = ready_lab(group_streams_max_size="2")
    first, second = joined(lab, "a", "b")
    assert thread(lab, "c").join().error_code == Errors.GROUP_MAX_SIZE_REACHED
    lab.configure_group("g", {"streams.num.standby.replicas": "1", "streams.heartbeat.interval.ms": "6000"})
    settle(lab, first, second)
    assert (first.beat().heartbeat_interval, len(first.assigned.standby | second.assigned.standby)) == (6_000, 4)


def test_a_recovery_lag_beyond_32_bits_reaches_both_versions() -> None:
    lab = ready_lab(group_streams_acceptable_recovery_lag=str(2**40))
    (thread,) = joined(lab, "a")
    assert thread.beat().acceptable_recovery_lag == 2**40
    thread.version = 0
    assert thread.beat().acceptable_recovery_lag_legacy == 2**31 - 1


def test_the_settings_of_kafka_4_4() -> None:
    lab = ready_lab()
    (thread,) = joined(lab, "a", client_tags=[{"key": "zone", "value": "1"}])
    assert (thread.beat().task_offset_interval, thread.beat().acceptable_recovery_lag) == (60_000, 10_000)
    lab.configure_group("g", {"streams.task.offset.interval.ms": "20000", "streams.rack.aware.assignment.tags": "zone, row"})
    ((code, detail),) = statuses(thread.beat())[-1:]
    assert (code, "[row]" in detail, thread.beat().task_offset_interval) == (6, True, 20_000)
    thread.version = 0
    assert statuses(thread.beat()) == []


def test_restarted_instances_get_the_tasks_whose_stores_they_have() -> None:
    lab = ready_lab(group_streams_initial_rebalance_delay_ms="3000")
    threads = {partition: thread(lab, name) for partition, name in zip((2, 0, 3, 1), "abcd", strict=True)}
    for partition, member in threads.items():
        member.join(task_offsets=[{"subtopology_id": "1", "partition": partition, "offset": 7}])
    settle(lab, *threads.values())
    assert all(("1", partition) in thread.assigned.active for partition, thread in threads.items())


def test_why_names_the_rule_that_silenced_a_thread() -> None:
    lab = ready_lab()
    joined(lab, "a")
    hit = {"applied": AppliedRule(1, "drop_request"), "hits": 1, "api": "StreamsGroupHeartbeat", "subject": "g", "held_id": 0}
    dropped = RuleHit(at_ms=lab.clock.wall_ms() + 5_000, node_id=1, client_id=level(lab).members[0].client_id, **hit)
    lab.clock.advance(45_000)
    history = EventHistory()
    for event in (*lab.sink.events, dropped):
        history.add(event)
    tracer = Tracer(history, Voice())
    assert tracer.rebalances("g", dropped.at_ms, lab.clock.wall_ms())
    first, second, *_ = tracer.chain().steps
    assert first.event is dropped and second.headline.endswith("is no longer a member of g")


def test_an_older_directory_says_how_to_enable_the_protocol() -> None:
    lab = Lab()
    del lab.image.features["streams.version"]
    answer = thread(lab, "a").join()
    assert answer.error_code == Errors.UNSUPPORTED_VERSION and "upgrade --feature streams.version=1" in answer.error_message
    assert lab.sink.of(ConsumerProtocolRefused)[0].protocol == "streams"


def test_a_member_that_cannot_be_stored_leaves_no_trace() -> None:
    lab = ready_lab()
    (first,) = joined(lab, "a")
    before = repr(first.described())
    assert thread(lab, "m" * 40_000).join().error_code
    assert repr(first.described()) == before

"""Scenario R19: offset commits acknowledged by a group coordinator survive a coordinator failover."""

from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.simulator.scenarios.client import PartitionClient
from kafkalab.simulator.scenarios.replication import TOPIC, one_topic
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.simulator.scenarios.stage import NO_RESPONSE, ScenarioStage, Setup

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import OffsetCommitRequest, OffsetFetchRequest

GROUP: Final = "readers"


def truncated_commit(stage: ScenarioStage) -> None:
    """R19: acknowledged offset commits survive a coordinator change."""
    one_topic(stage, 1, 2, 3)
    first = coordinator(stage)
    _commit(stage, first, 10)
    offsets = PartitionClient(stage, OFFSETS_TOPIC)
    stage.wait(lambda: offsets.isr == {1, 2, 3}, "all brokers have the group's offsets")
    stage.look_at(OFFSETS_TOPIC, 0)
    stage.tell(translatable("broker {first} is the group coordinator, and the committed offset is 10").format(first=first))
    stage.isolate(first)
    pending = stage.send(first, ApiKey.OFFSET_COMMIT, 8, _commit_body(20), 30.0)
    stage.wait(lambda: offsets.end(first) > max(offsets.end(other) for other in {1, 2, 3} - {first}), "only the coordinator has the record")
    stage.tell(
        translatable("broker {first} is isolated from all other nodes, so it cannot replicate the commit for offset 20").format(first=first)
    )
    second = offsets.wait_leader(*({1, 2, 3} - {first}))
    for offset in (11, 12, 13):
        _commit(stage, second, offset)
    stage.tell(
        translatable(
            "broker {second} becomes the coordinator and commits offsets 11 to 13, so its log is now longer than the log on broker {first}"
        ).format(second=second, first=first)
    )
    stage.heal()
    stage.wait(lambda: pending.is_done, "the former coordinator responds or closes the connection", 35.0)
    answer = None if pending.response is None else Errors(pending.response.topics[0].partitions[0].error_code)
    stage.check(answer is not Errors.NONE, "a commit whose record was truncated is not acknowledged")
    offsets.wait_isr(1, 2, 3)
    told = _committed(stage, second)
    stage.check(told == 13, f"the group's offset is 13, the last acknowledged one, not {told}")
    stage.tell(
        translatable("broker {first} reconnects and truncates its log, and the request to commit offset 20 returns {answer}").format(
            first=first, answer=NO_RESPONSE if answer is None else answer.name
        )
    )
    offsets.check_equal(1, 2, 3)
    stage.stop(second)
    third = offsets.wait_leader(*({1, 2, 3} - {second}))
    told = _committed(stage, third)
    stage.check(told == 13, f"the next coordinator also returns offset 13, not {told}")
    stage.tell(translatable("broker {third} becomes the coordinator, and the committed offset is still 13").format(third=third))


def coordinator(stage: ScenarioStage) -> int:
    """The group's coordinator."""

    def attempt() -> int | None:
        response = stage.ask(1, ApiKey.FIND_COORDINATOR, 4, {"key_type": 0, "coordinator_keys": [GROUP]})
        found = None if response is None else response.coordinators[0]
        return None if found is None or found.error_code else found.node_id

    answer: int = stage.ask_until(attempt, "the group has a coordinator")
    return answer


def _commit_body(offset: int) -> OffsetCommitRequest.Body:
    partition: OffsetCommitRequest.Partition.Body = {
        "partition_index": 0,
        "committed_offset": offset,
        "committed_leader_epoch": -1,
        "committed_metadata": "",
    }
    topics: list[OffsetCommitRequest.Topic.Body] = [{"name": TOPIC, "partitions": [partition]}]
    return {"group_id": GROUP, "generation_id_or_member_epoch": -1, "member_id": "", "group_instance_id": None, "topics": topics}


def _commit(stage: ScenarioStage, node_id: int, offset: int) -> None:
    """Commit an offset, retrying until the commit is acknowledged."""

    def attempt() -> bool | None:
        response = stage.ask(node_id, ApiKey.OFFSET_COMMIT, 8, _commit_body(offset))
        error = None if response is None else Errors(response.topics[0].partitions[0].error_code)
        return True if error is Errors.NONE else None

    stage.ask_until(attempt, f"broker {node_id} acknowledges the commit of {offset}")


def _committed(stage: ScenarioStage, node_id: int) -> int:
    """Fetch the group's committed offset from a coordinator."""
    topics: list[OffsetFetchRequest.GroupTopic.Body] = [{"name": TOPIC, "partition_indexes": [0]}]
    body: OffsetFetchRequest.Body = {"groups": [{"group_id": GROUP, "topics": topics}], "require_stable": True}

    def attempt() -> int | None:
        response = stage.ask(node_id, ApiKey.OFFSET_FETCH, 8, body)
        group = None if response is None else response.groups[0]
        if group is None or group.error_code or group.topics[0].partitions[0].error_code:
            return None
        offset: int = group.topics[0].partitions[0].committed_offset
        return offset

    answer: int = stage.ask_until(attempt, f"broker {node_id} returns the group's offsets")
    return answer


SCENARIOS: Final = (
    Scenario(
        "R19",
        translatable("A group coordinator is isolated during an offset commit, and the commit is later truncated"),
        "KAFKA-20634",
        translatable(
            "The offset commit that was truncated is never acknowledged, even after new records take its place in the log. No "
            "acknowledged commit is lost when the coordinator changes."
        ),
        truncated_commit,
        Setup(config={"min.insync.replicas": 2}),
    ),
)

"""Scenario R24: losing the controller majority, restarting the whole quorum, and catching up from a snapshot."""

from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import iter_headers
from kafkalab.simulator.scenarios.replication import TOPIC, one_topic
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.simulator.scenarios.stage import NO_RESPONSE, ScenarioStage, Setup

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateTopicsRequest

LONELY: Final = "lonely"
AGREED: Final = "agreed"
TOPICS: Final = 25
CLEANED_WITHIN_S: Final = 150.0
"""How long to wait for the controllers to delete old snapshots and log segments. Their cleanup runs once a minute."""
METADATA_FOLDER: Final = f"{METADATA_TOPIC}-0"


def minority_and_snapshots(stage: ScenarioStage) -> None:
    """Scenario R24: the active controller loses its majority, the quorum restarts, and a controller catches up from a snapshot."""
    partition = one_topic(stage, 1, 2, 3)
    partition.write(2)
    old = _wait_for_active_controller(stage)
    ally, *majority = (controller for controller in stage.controller_ids if controller != old)
    for node_id in (old, ally):
        for other in (*majority, *stage.broker_ids):
            stage.isolate(node_id, other)
    pending = stage.send(old, ApiKey.CREATE_TOPICS, 7, _topic_body(LONELY), 30.0)
    stage.look_at()
    stage.tell(
        translatable(
            "controllers {old} and {ally} are isolated from the majority; controller {old}, which is still active, receives a request"
            " to create topic {topic}"
        ).format(old=old, ally=ally, topic=LONELY)
    )
    stage.wait(lambda: stage.active_controller() in majority, "another controller is active")
    new = _wait_for_active_controller(stage)
    stage.create_assigned_topic(AGREED, ((1, 2, 3),))
    stage.tell(translatable("controller {new} becomes the active controller and creates topic {topic}").format(new=new, topic=AGREED))
    stage.heal()
    stage.wait(lambda: pending.is_done, "the old controller responds or closes the connection", 35.0)
    answer = None if pending.response is None else Errors(pending.response.topics[0].error_code)
    stage.check(answer is not Errors.NONE, f"a minority acknowledges no change, but topic {LONELY} was acknowledged")
    stage.wait(lambda: stage.active_controller() is not None, "a controller is active")
    stage.check(stage.topic_id(LONELY) is None, f"topic {LONELY} does not exist")
    stage.check(stage.topic_id(AGREED) is not None, f"topic {AGREED} exists")
    stage.tell(
        translatable("controller {old} reconnects; topic {topic} does not exist (CreateTopics result: {answer})").format(
            old=old, topic=LONELY, answer=NO_RESPONSE if answer is None else answer.name
        )
    )
    for controller in stage.controller_ids:
        stage.kill(controller)
    partition.write(2)
    stage.tell(translatable("all controllers are killed, while the brokers keep running"))
    for controller in stage.controller_ids:
        stage.restart(controller)
    active = _wait_for_active_controller(stage)
    stage.wait(stage.is_settled, "all brokers are unfenced")
    partition.write(2)
    stage.check(stage.topic_id(TOPIC) is not None and stage.topic_id(AGREED) is not None, "all topics exist")
    stage.tell(
        translatable("all controllers restart, controller {active} becomes active, and all topics still exist").format(active=active)
    )
    _lag_until_snapshot_needed(stage)
    partition.check_nothing_lost()


def _lag_until_snapshot_needed(stage: ScenarioStage) -> None:
    """Keep a controller down until it needs a snapshot to catch up. This is the case once its log end offset is below the other
    controllers' log start offsets.
    """
    active = _wait_for_active_controller(stage)
    behind, *others = (controller for controller in stage.controller_ids if controller != active)
    stage.kill(behind)
    end = _log_end(stage, behind)
    for number in range(TOPICS):
        stage.create_assigned_topic(f"topic-{number}", ((1, 2, 3),))
    stage.tell(
        translatable("controller {behind} is killed when its log end offset is {end}, and then {count} topics are created").format(
            behind=behind, end=end, count=TOPICS
        )
    )
    # This condition reads files, so poll it periodically instead of evaluating it after every simulation step.
    stage.ask_until(
        lambda: min(_log_start(stage, node_id) for node_id in (active, *others)) > end or None,
        "the controllers delete the log before their snapshots",
        CLEANED_WITHIN_S,
    )
    stage.tell(
        translatable("the metadata logs of the other controllers now start at offsets {offsets}").format(
            offsets=", ".join(str(_log_start(stage, node_id)) for node_id in (active, *others))
        )
    )
    stage.restart(behind)
    stage.ask_until(
        lambda: (_log_start(stage, behind) > end and _has_snapshot(stage, behind)) or None, f"controller {behind} has fetched a snapshot"
    )
    away, stays = others[:2], others[2]
    for controller_id in away:
        stage.kill(controller_id)
    stage.create_assigned_topic("with-three", ((1, 2, 3),))
    stage.tell(
        translatable(
            "controller {behind} catches up from a snapshot, so the quorum can still create a topic after controllers {first} "
            "and {second} are killed"
        ).format(behind=behind, first=away[0], second=away[1])
    )
    stage.kill(active)
    stage.restart(away[0])
    stage.wait(lambda: stage.active_controller() in (behind, stays, away[0]), "another controller is active")
    stage.create_assigned_topic("after-all", ((1, 2, 3),))
    stage.check(all(stage.topic_id(f"topic-{number}") is not None for number in range(TOPICS)), "all topics exist")
    stage.tell(
        translatable("controller {active} is also killed and controller {new} takes over; all {count} topics still exist").format(
            active=active, new=stage.active_controller(), count=TOPICS
        )
    )
    for controller_id in (active, away[1]):
        stage.restart(controller_id)
    stage.wait(stage.is_settled, "all brokers are unfenced")


def _wait_for_active_controller(stage: ScenarioStage) -> int:
    stage.wait(lambda: stage.active_controller() is not None, "a controller is active")
    active = stage.active_controller()
    assert active is not None
    return active


def _topic_body(name: str) -> CreateTopicsRequest.Body:
    topic: CreateTopicsRequest.Topic.Body = {"name": name, "num_partitions": 1, "replication_factor": 3, "assignments": [], "configs": []}
    return {"topics": [topic], "timeout": 20_000, "validate_only": False}


def _log_start(stage: ScenarioStage, node_id: int) -> int:
    """Read a controller's metadata log start offset from its files. Returns -1 while the log is being replaced by a snapshot."""
    names = [name for name in stage.files(node_id).names(METADATA_FOLDER) if name.endswith(".log")]
    return int(names[0].rpartition("/")[2].removesuffix(".log")) if names else -1


def _has_snapshot(stage: ScenarioStage, node_id: int) -> bool:
    return any(name.endswith(".checkpoint") for name in stage.files(node_id).names(METADATA_FOLDER))


def _log_end(stage: ScenarioStage, node_id: int) -> int:
    files = stage.files(node_id)
    name = [name for name in files.names(METADATA_FOLDER) if name.endswith(".log")][-1]
    base = int(name.rpartition("/")[2].removesuffix(".log"))
    return max((header.next_offset for _, header in iter_headers(files.read(name))), default=base)


SCENARIOS: Final = (
    Scenario(
        "R24",
        translatable("A minority of the controllers is isolated, all controllers restart, and one controller falls far behind"),
        "KIP-595, KIP-630",
        translatable(
            "A minority cannot commit changes, committed metadata survives a crash of all controllers, and a lagging controller catches up "
            "from a snapshot."
        ),
        minority_and_snapshots,
        Setup(
            controllers=5,
            config={
                "metadata.log.max.record.bytes.between.snapshots": 2_000,
                "metadata.max.retention.bytes": 4_000,
                "internal.metadata.log.segment.bytes": 2_048,
                "controller.quorum.fetch.snapshot.max.bytes": 1_000,
                "controller.quorum.fetch.timeout.ms": 1_000,
                "controller.quorum.election.timeout.ms": 500,
                "controller.quorum.request.timeout.ms": 500,
            },
        ),
    ),
)

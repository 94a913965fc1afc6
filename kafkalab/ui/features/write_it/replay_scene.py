"""Decides what the replay of a failed case shows at one moment. Does not use Qt.

The check's marks describe the topics at the end of the case. The recording tells how far each log and each commit had come.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.learn.exercises.results import CaseResult, Failure, MarkedRecord
from kafkalab.learn.exercises.spec import ExerciseSpec
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.log_view.records import epochs_of, log_of, main_replica

ProgramState = Literal["waiting", "running", "killed", "crashed", "exited", "stopped"]
_CRASHES: Final = ("crash-after-commit", "crash-before-commit")


class FailedRun(NamedTuple):
    spec: ExerciseSpec
    case: CaseResult
    fault_ms: float
    """For a case without a fault, the moment of the verdict."""

    @property
    def failure(self) -> Failure:
        assert self.case.failure is not None, "the case has failed"
        return self.case.failure


@dataclass(frozen=True, slots=True, kw_only=True)
class PartitionScene:
    partition: TopicPartition
    records: dict[int, MarkedRecord]
    """By offset, including those that are written later."""
    end: int
    """The log end offset at this moment."""
    focus: int
    """The offset at which the trouble starts."""
    color_index: int = -1
    is_input: bool = False
    committed: int = -1
    missing: tuple[str, ...] = ()
    """The ids of the records that belong before ``focus``, and never arrive."""
    doomed: range = range(0)
    """The offsets that only the current leader has, and that are lost with it."""
    leader_id: int = -1


class ProgramScene(NamedTuple):
    name: str
    state: ProgramState
    instances: int = 0


class ReplayScene(NamedTuple):
    source: PartitionScene | None
    """None if the input is a file."""
    input_count: int
    program: ProgramScene
    outputs: tuple[PartitionScene, ...]


def scene_of(run: FailedRun, cluster: ClusterModel, final: ClusterModel, *, has_struck: bool) -> ReplayScene:
    """Combine the verdict with the displayed moment.

    :param final: the cluster at the end of the recording.
    :param has_struck: whether the fault has happened. Until then, no record counts as missing.
    """
    outputs = []
    for partition, records in _affected_outputs(run):
        scene = _partition_scene(cluster, partition, records)
        missing = tuple(record.label for record in records if record.offset is None)
        if missing and run.failure.kind not in ("wrong", "duplicate"):
            scene = replace(scene, focus=_gap_offset(run.failure, scene, missing[0]), missing=missing if has_struck else ())
        outputs.append(replace(scene, doomed=_doomed(cluster, final, scene)))
    source = _source(run, cluster, has_struck=has_struck) if run.spec.is_service else None
    return ReplayScene(source, run.spec.input.records, _program(run, cluster, final), tuple(outputs))


def _by_partition(records: Iterable[MarkedRecord]) -> dict[TopicPartition, list[MarkedRecord]]:
    grouped = defaultdict(list)
    for record in records:
        grouped[TopicPartition(record.topic, record.partition)].append(record)
    return grouped


def _affected_outputs(run: FailedRun) -> list[tuple[TopicPartition, list[MarkedRecord]]]:
    """Return the partitions with a marked record, starting with the one that the verdict names."""
    failure = run.failure
    grouped = _by_partition(failure.outputs)
    affected = list(_by_partition(record for record in failure.outputs if record.mark != "ok"))
    if not affected or failure.kind == "split":
        affected = [TopicPartition(run.spec.output.topic, number) for number in range(run.spec.output.partitions)]
    return [(partition, grouped.get(partition, [])) for partition in affected]


def _source(run: FailedRun, cluster: ClusterModel, *, has_struck: bool) -> PartitionScene:
    failure = run.failure
    by_label = {record.label: record for record in failure.inputs}
    labels = [*(record.label for record in failure.outputs if record.mark != "ok"), *failure.labels]
    first = next((by_label[label] for label in labels if label in by_label), None)
    partition = TopicPartition(run.spec.input.topic, 0 if first is None else first.partition)
    records = _by_partition(failure.inputs).get(partition, [])
    if not has_struck:
        records = [record._replace(mark="ok") for record in records]
    group = cluster.groups.get(run.spec.input.group)
    place = None if group is None else group.partitions.get(partition)
    return replace(
        _partition_scene(cluster, partition, records),
        is_input=True,
        focus=0 if first is None else first.offset or 0,
        committed=-1 if place is None else place.committed,
    )


def _partition_scene(cluster: ClusterModel, partition: TopicPartition, records: Sequence[MarkedRecord]) -> PartitionScene:
    by_offset = {record.offset: record for record in records if record.offset is not None}
    focus = min((offset for offset, record in by_offset.items() if record.mark != "ok"), default=0)
    scene = PartitionScene(partition=partition, records=by_offset, end=0, focus=focus)
    state = cluster.partition(*partition)
    if state is None or (replica := main_replica(state)) is None:
        return scene
    return replace(scene, end=log_of(replica).stop, color_index=cluster.topics[partition.topic].colour, leader_id=replica.node_id)


def _gap_offset(failure: Failure, scene: PartitionScene, label: str) -> int:
    """Return the offset of the first record whose input came after a missing record's, or else the end of the log."""
    labels = [record.label for record in failure.inputs]
    later = set(labels[labels.index(label) :]) if label in labels else set()
    return min((offset for offset, record in scene.records.items() if record.label in later), default=max(scene.records, default=-1) + 1)


def _doomed(cluster: ClusterModel, final: ClusterModel, scene: PartitionScene) -> range:
    now = cluster.partition(*scene.partition)
    last = final.partition(*scene.partition)
    if now is None or last is None or (heir := main_replica(last)) is None or heir.node_id == scene.leader_id:
        return range(0)
    kept = min((epoch.first for epoch in epochs_of(heir) if epoch.number > now.leader_epoch), default=log_of(heir).stop)
    return range(kept, scene.end)


def _program(run: FailedRun, cluster: ClusterModel, final: ClusterModel) -> ProgramScene:
    applications = list(cluster.applications.values())
    if not applications:
        return ProgramScene("", "waiting")
    application = max(applications, key=lambda each: len(each.connections))
    if application.connections:
        return ProgramScene(application.name, "running", len(application.instances))
    fault = next(case.fault for case in run.spec.cases if case.name == run.case.name)
    runs_again = any(each.name == application.name and each.runs > application.runs for each in final.applications.values())
    if fault in _CRASHES and run.case.fault and (application.runs == 1 or runs_again):
        return ProgramScene(application.name, "killed")
    if run.failure.kind == "exception":
        return ProgramScene(application.name, "crashed")
    has_exited = run.failure.kind == "exited" or not (run.spec.is_service or application.is_running)
    return ProgramScene(application.name, "exited" if has_exited else "stopped")

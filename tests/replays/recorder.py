"""Records the inputs of both judges during a live run: the analysis of the cluster itself, and the polling of an attached cluster."""

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from typing import Final
from unittest.mock import patch

from kafkalab.analysis.findings.examiner import Examiner
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.telemetry import runs
from kafkalab.analysis.telemetry.evidence import CodeLocation, ExceptionPrinted, StackSampled
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.attached.host import AttachedCluster
from kafkalab.cluster.attached.rounds import Round
from kafkalab.cluster.attached.statuses import StatusKeeper
from kafkalab.cluster.watchers.findings import ROUND_S
from kafkalab.engine.capture.packing import unpack
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.applications.owners import is_process_alive
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES
from kafkalab.engine.telemetry.ring import RingUpdate
from tests.conformance.status import bugs
from tests.conformance.status.run import FEEDER, PARTITIONS, Run, Track, Truth
from tests.replays.run_file import Fault, LocalInputs, PolledInputs, RecordedRun, Subject

KEPT_GAUGES: Final = frozenset(
    {
        *("BrokerKey", "ClosedConnectionKey", "ConnectionKey", "GroupKey", "GroupOffsetKey", "HeldKey", "InFlightKey", "LedgerEntriesKey"),
        *("LedgerKey", "LinksKey", "OutlineKey", "PartitionKey", "ReplicaKey", "RulesKey", "RunKey", "TopicKey", "TransactionKey"),
        *("BreakpointWaitKey", "ClientProcessKey"),
    }
)
"""The gauges that the judges read. The others are left out to keep the runs small."""
ROUND_MS_MIN: Final = 0.8 * ROUND_S * 1000
"""The run's own queries cause extra rounds, which are merged into the next."""
LOG_BYTES_MAX: Final = 10_000_000
_REPORTS: Final = {"stuck": "hanging", "stopped": "stopping"}


class Recorder:
    """Create one with :func:`recording`."""

    def __init__(self) -> None:
        self.recorded = RecordedRun([], [], [], [], [], {})
        self.finished: RecordedRun | None = None
        """Set at the end of :func:`following`."""
        self.faults: dict[str, Fault] = {}
        """The faults that a scenario has caused itself, keyed by service. The others follow from a service's mode and output."""
        self.earlier_faults: dict[str, Fault] = {}
        self._polled_levels: dict[LevelKey, Level] = {}
        self._truths: dict[str, list[tuple[float, Truth]]] = {}
        self._names: dict[str, set[str]] = {}
        self._unreported_ms: dict[str, float] = {}

    def take_local_round(self, frame: RecordedFrame, inputs: LocalInputs) -> None:
        frames = self.recorded.local_frames
        if len(frames) > 1 and frames[-1].at_ms - frames[-2].at_ms < ROUND_MS_MIN:
            earlier = frames.pop()
            frame = frame._replace(events=[*earlier.events, *frame.events], levels={**earlier.levels, **frame.levels})
            inputs = _merged(self.recorded.local_inputs.pop(), inputs)
        frames.append(frame)
        self.recorded.local_inputs.append(inputs)

    def take_polled_round(self, polled: Round) -> None:
        levels = _kept(polled.levels)
        changes = dict.fromkeys(self._polled_levels.keys() - levels.keys())
        changes |= {key: level for key, level in levels.items() if self._polled_levels.get(key) != level}
        self._polled_levels = levels
        self.recorded.polled_frames.append(RecordedFrame([], changes, 0, polled.at_ms))
        reads = map(dict, (polled.groups_read, polled.members_read, polled.partitions_read))
        self.recorded.polled_inputs.append(PolledInputs(list(polled.metadata.brokers), *reads))

    def take_sample(self, run: Run, track: Track) -> None:
        service = track.service
        sample = track.samples[-1]
        at_ms = _wall_ms(run, sample.at_s)
        truth = sample.truth._replace(waits_s=tuple(round(wait_s) for wait_s in sample.truth.waits_s))
        self._truths.setdefault(service.name, []).append((at_ms, truth))
        self._names.setdefault(service.name, set()).add(track.summary.name)
        if service.name not in self._unreported_ms or not re.search("|".join(_REPORTS.values()), service.output):
            self._unreported_ms[service.name] = at_ms

    def add_subjects(self, run: Run) -> None:
        for track in run.tracks:
            service = track.service
            fault = self.faults.get(service.name) or self._fault(run, track)
            names = [] if service.habits.is_hidden else sorted(self._names[service.name])
            subject = Subject(service.name, service.library, service.mode, service.group, names, self._truths[service.name], fault)
            self.recorded.subjects.append(subject._replace(earlier_fault=self.earlier_faults.get(service.name)))

    def _fault(self, run: Run, track: Track) -> Fault | None:
        service = track.service
        status = bugs.expected_status(service)
        if status == "ok":
            return None
        if status in _REPORTS and service.mode != "crash":
            assert _REPORTS[status] in service.output, track.report(["did not reach its bug"])
            since_ms = self._unreported_ms[service.name]
        else:
            since_ms = _wall_ms(run, track.joined_s if track.unusual_s is None else track.unusual_s)
        if track.unusual_id is None:
            return Fault(status, since_ms)
        offset, partition = divmod(track.unusual_id, PARTITIONS)
        return Fault(status, since_ms, partition, offset)


@contextmanager
def recording() -> Iterator[Recorder]:
    """Record the analysis of the cluster that is started within the ``with`` block, which must run in this process."""
    recorder = Recorder()
    examine = Examiner.examine
    take_round = StatusKeeper.take_round

    def examining(examiner, update, events, levels, now_ms, ledger=(), schemas=None):
        examine(examiner, update, events, levels, now_ms, ledger, schemas)
        pids = {instance.pid for application in examiner.applications.by_name.values() for instance in application.instances}
        exited_pids = [pid for pid in pids if pid is not None and not is_process_alive(pid)]
        frame = RecordedFrame(list(_without_paths(events)), _kept(levels), 0, now_ms)
        recorder.take_local_round(frame, LocalInputs(_of_services(update), list(ledger), exited_pids))

    def taking_round(keeper, polled):
        recorder.take_polled_round(polled)
        take_round(keeper, polled)

    with patch.object(Examiner, "examine", examining), patch.object(StatusKeeper, "take_round", taking_round):
        yield recorder


@contextmanager
def following(run: Run, recorder: Recorder, *, is_attached: bool = True) -> Iterator[None]:
    """Record the truth about a run's services. The rounds after the ``with`` block, in which the services are killed, are left out.

    :param is_attached: also watch the cluster from outside.
    """
    run.on_sample = lambda track: recorder.take_sample(run, track)
    with ExitStack() as stack:
        if is_attached:
            stack.enter_context(closing(AttachedCluster(run.lab.bootstrap_servers, TelemetryHub(), is_read_only=True)))
        yield
    recorder.add_subjects(run)
    recorded = recorder.recorded
    local_rounds = len(recorded.local_frames) - 1
    logs = _read_logs(run) if is_attached else {}
    recorder.finished = recorded._replace(
        local_frames=recorded.local_frames[:local_rounds], local_inputs=recorded.local_inputs[:local_rounds], logs=logs
    )


def _wall_ms(run: Run, at_s: float) -> float:
    return (run.started_epoch_s + at_s) * 1000


def _kept(levels: Mapping[LevelKey, Level | None]) -> dict[LevelKey, Level | None]:
    kept = {key: level for key, level in levels.items() if type(key).__name__ in KEPT_GAUGES}
    programs = {key: level for key, level in kept.items() if isinstance(level, runs.Run)}
    return kept | {key: replace(run, command=(), directory="", executable="") for key, run in programs.items()}


def _without_paths(events: Iterable[Event]) -> Iterator[Event]:
    """Leave out this machine's paths, and the output, which the analysis does not read."""
    for event in events:
        if isinstance(event, ExceptionPrinted):
            yield replace(event, exception=event.exception._replace(text="", location=_without_directory(event.exception.location)))
        elif isinstance(event, StackSampled):
            yield replace(event, sample=event.sample._replace(text="", location=_without_directory(event.sample.location)))
        elif not isinstance(event, runs.OutputPrinted):
            yield event


def _without_directory(location: CodeLocation | None) -> CodeLocation | None:
    return None if location is None else location._replace(path=location.file_name, source_path="")


def _of_services(update: RingUpdate) -> RingUpdate:
    """Leave out what no judgment of a service depends on: unfinished requests, and those of the feeder and of KafkaLab's own clients."""
    finished = []
    for sequence, queue, chunk in update.finished:
        connection, _ = unpack(chunk)
        if not connection.client_id.startswith((FEEDER, *OWN_CLIENT_PREFIXES)):
            finished.append((sequence, queue, chunk))
    return update._replace(finished=finished, unfinished=())


def _merged(earlier: LocalInputs, later: LocalInputs) -> LocalInputs:
    requests = later.requests._replace(
        finished=[*earlier.requests.finished, *later.requests.finished],
        topic_names={**earlier.requests.topic_names, **later.requests.topic_names},
        matches=[*earlier.requests.matches, *later.requests.matches],
    )
    return later._replace(requests=requests, ledger=[*earlier.ledger, *later.ledger])


def _read_logs(run: Run) -> dict[TopicPartition, bytes]:
    logs = {}
    cluster = run.lab.describe()
    with KafkaClient(run.lab.bootstrap_servers, FEEDER) as client:
        client.metadata(None)
        for track in run.tracks:
            topic = track.service.orders
            for partition in range(PARTITIONS):
                wanted = {"partition": partition, "fetch_offset": 0, "partition_max_bytes": LOG_BYTES_MAX}
                body = {"topics": [{"topic": topic, "partitions": [wanted]}], "replica_id": -1, "max_bytes": LOG_BYTES_MAX}
                response = client.send(cluster.leader(topic, partition), ApiKey.FETCH, body, version_max=12)
                logs[TopicPartition(topic, partition)] = bytes(response.responses[0].partitions[0].records or b"")
    return logs

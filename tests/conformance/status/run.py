"""Feeds services steadily, and records what KafkaLab says about them."""

import json
import re
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from operator import attrgetter
from pathlib import Path
from typing import Final, NamedTuple

from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.snapshot import ClusterSnapshot
from kafkalab.lab.remote_host import RemoteClusterHost
from tests.conformance.status.connector import SINK_CONNECTOR, SinkConnector
from tests.conformance.status.habits import habits_of
from tests.conformance.status.proxy import proxy_for
from tests.conformance.status.service import Program, Service

PARTITIONS: Final = 3
ORDERS_PER_S: Final = 5
TICK_S: Final = 0.1
SAMPLE_S: Final = 0.5
ROUTINE: Final = re.compile(r"processed \d|finished a task")
FEEDER: Final = "feeder"
READY_LIMIT_S: Final = 120.0
NOTE: Final = "Leave the parcel at the door. " * 8
SMALL_MESSAGE_BYTES: Final = 100
"""Less than any invoice, even a compressed one."""


class Truth(NamedTuple):
    """What a service and the cluster report at one moment, apart from KafkaLab's analysis."""

    waits_s: tuple[float, ...] = ()
    """How long each order that the service has not processed has been in the log."""
    uncommitted: int = 0
    """The number of records that its group would read again."""
    is_running: bool = True
    has_exited_instance: bool = False
    is_closing: bool = False
    """Whether it has been told to close its clients and exit."""


class Sample(NamedTuple):
    at_s: float
    status: str
    reason: str
    lag: int | None
    """None if the summary says that it is unknown."""
    findings: tuple[Finding, ...] = ()
    lines: tuple[str, ...] = ()
    is_certain: bool = True
    truth: Truth = Truth()

    @property
    def kinds(self) -> list[str]:
        return sorted({finding.kind for finding in self.findings})

    def __str__(self) -> str:
        certainty = "certain" if self.is_certain else "NOT certain"
        lag = f"lag {self.lag} ({len(self.truth.waits_s)} unprocessed)"
        return f"{self.at_s:6.1f} s  {self.status}, {certainty}, {lag}: {self.reason} {self.kinds or ''}".rstrip()


@dataclass
class Track:
    """What happened to one service. Times are seconds since the start of the run."""

    service: Service
    samples: list[Sample] = field(default_factory=list)
    summary: ApplicationSummary | None = None
    joined_s: float | None = None
    """The feed starts when the service has joined its group, so that a slow start leaves no backlog."""
    is_fed: bool = True
    is_closing: bool = False
    fed: int = 0
    arrivals_s: dict[int, float] = field(default_factory=dict)
    """When each order was acknowledged."""
    committed: int = 0
    """The sum of its group's committed offsets for the orders."""
    commits: int = 0
    """The number of samples in which that sum had risen."""
    unusual_id: int | None = None
    unusual_s: float | None = None

    def changes(self) -> list[Sample]:
        """The samples whose status, certainty or findings differ from the previous one."""
        pairs = zip([None, *self.samples], self.samples, strict=False)
        gist = attrgetter("status", "is_certain", "kinds")
        return [new for old, new in pairs if old is None or gist(old) != gist(new)]

    def report(self, problems: Sequence[str]) -> str:
        ending = "\n".join(line for line in self.service.output.splitlines() if not ROUTINE.search(line))[-1_000:]
        parts = [*problems, *map(str, self.changes()), str(self.summary), f"Its output ends with:\n{ending}"]
        return "\n  ".join([f"{self.service.name}:", *parts])


class Run:
    def __init__(self, lab: Lab | RemoteClusterHost, services: Sequence[Service], producer: Producer) -> None:
        self.lab = lab
        self.tracks = [Track(service) for service in services]
        self.sample_s = SAMPLE_S
        self.others: dict[str, list[Sample]] = {}
        """The samples of each summary that describes neither a service nor the feeder."""
        self.on_sample: Callable[[Track], None] = lambda track: None
        self.on_step: Callable[[str], None] = lambda step: None
        self._producer = producer
        self.started_epoch_s = time.time()
        self._started = time.monotonic()
        self._sampled_s = 0.0

    @property
    def now_s(self) -> float:
        return time.monotonic() - self._started

    def until(self, is_done: Callable[[], bool], limit_s: float) -> bool:
        """Feed and sample until the condition holds. Return False if the time ran out first."""
        deadline_s = self.now_s + limit_s
        while self.now_s < deadline_s:
            time.sleep(TICK_S)
            self._producer.poll(0)
            for track in self.tracks:
                while track.joined_s is not None and track.is_fed and track.fed < (self.now_s - track.joined_s) * ORDERS_PER_S:
                    self.feed_order(track)
            if self.now_s - self._sampled_s >= self.sample_s:
                self._sample()
                if is_done():
                    return True
        return False

    def keep_going(self, seconds: float) -> None:
        self.until(lambda: False, seconds)

    def has_committed(self, track: Track) -> bool:
        return any(offset > 0 for offset in self.lab.describe().groups[track.service.group].committed.values())

    def feed_unusual_order(self, track: Track) -> None:
        self.on_step(f"{track.service.name} gets the unusual order {track.fed}")
        track.unusual_id, track.unusual_s = track.fed, self.now_s
        self.feed(track, "<order/>" if track.service.mode in ("crash", "malformed") else _order(track.fed, unusual=True))

    def feed_order(self, track: Track, *, is_unusual: bool = False) -> None:
        self.feed(track, _order(track.fed, unusual=is_unusual))

    def feed(self, track: Track, value: str | None) -> None:
        number = track.fed

        def note_arrival(error: object, message: object) -> None:
            if error is None:
                track.arrivals_s[number] = self.now_s

        partition = number % PARTITIONS
        self._producer.produce(track.service.orders, value, f"shop-{partition}", partition=partition, on_delivery=note_arrival)
        track.fed += 1

    def _sample(self) -> None:
        self._sampled_s = self.now_s
        summaries = self.lab.applications()
        cluster = self.lab.describe()
        now_s = self.now_s
        for track in self.tracks:
            if track.joined_s is None and _has_started(track.service, cluster):
                track.joined_s = now_s
            _note_commits(track, cluster)
            own = list(filter(track.service.is_described_by, summaries))
            assert len(own) <= 1, f"{track.service.name} is shown as several applications: {[(each.name, each.instances) for each in own]}"
            for summary in own:
                track.summary = summary
                track.samples.append(sample_of(summary, now_s, _truth(track, now_s)))
                self.on_sample(track)
        for summary in summaries:
            is_feeder = not summary.reads and any(FEEDER in instance.client_ids for instance in summary.instances)
            if not is_feeder and not any(track.service.is_described_by(summary) for track in self.tracks):
                truth = Truth(has_exited_instance=any(track.service.has_exited_instance for track in self.tracks))
                self.others.setdefault(summary.name, []).append(sample_of(summary, now_s, truth))


def _has_started(service: Service, cluster: ClusterSnapshot) -> bool:
    if not service.habits.is_member:
        return re.search(r"\bready$", service.output, re.MULTILINE) is not None
    group = cluster.groups.get(service.group)
    return group is not None and group.state == "Stable"


def _note_commits(track: Track, cluster: ClusterSnapshot) -> None:
    group = cluster.groups.get(track.service.group)
    offsets = {} if group is None else group.committed
    committed = sum(offset for (topic, _), offset in offsets.items() if topic == track.service.orders)
    if committed > track.committed:
        track.committed = committed
        track.commits += 1


def sample_of(summary: ApplicationSummary, now_s: float, truth: Truth) -> Sample:
    lag = summary.lag if summary.lag or summary.is_lag_known else None
    return Sample(now_s, summary.status, summary.status_reason, lag, summary.findings, summary.lines, summary.is_certain, truth)


def _truth(track: Track, now_s: float) -> Truth:
    service = track.service
    unprocessed = track.arrivals_s.keys() - service.processed if service.habits.processes_orders else ()
    return Truth(
        waits_s=tuple(now_s - track.arrivals_s[number] for number in unprocessed),
        uncommitted=_uncommitted(track),
        is_running=service.exit_status is None,
        has_exited_instance=service.has_exited_instance,
        is_closing=track.is_closing,
    )


def _uncommitted(track: Track) -> int:
    service = track.service
    if service.habits.rereads_invoices:
        return service.finished_tasks + 1
    if not service.habits.commit_s:
        return 0
    return track.fed - track.committed


def _order(number: int, *, unusual: bool = False) -> str:
    return json.dumps({"id": number, "unusual": unusual, "customer": f"customer-{number % 50}", "note": NOTE})


@contextmanager
def _cluster(brokers: int, *, has_own_process: bool, identify_processes: bool, control: bool = False) -> Iterator[Lab | RemoteClusterHost]:
    config = {"offsets.topic.num.partitions": "1", "min.insync.replicas": str(min(brokers, 2)), "default.replication.factor": str(brokers)}
    # A slow run would reach the first automatic election. kafka-python's end_offsets() then keeps asking the old leader, and fails.
    config["auto.leader.rebalance.enable"] = "false"
    options = {"brokers": brokers, "controllers": 1, "config": config, "identify_processes": identify_processes}
    if not has_own_process:
        with Lab(**options, control=control) as lab:
            yield lab
        return
    with closing(RemoteClusterHost(ClusterOptions(**options, port=0, control=None))) as host:
        host.start()
        host.wait_until_ready(READY_LIMIT_S)
        yield host


@contextmanager
def running(
    cells: Sequence[tuple[str, str]], directory: Path, *, brokers: int, has_own_process: bool = False, uses_runner: bool = False
) -> Iterator[Run]:
    """Start a cluster, and one instance of the service for each pair of library and mode.

    :param has_own_process: run the cluster as the app does. Only then does it notice that it is short of CPU time.
    :param uses_runner: see :class:`Program`.
    """
    has_proxy = any(habits_of(library).is_hidden for library, _ in cells)
    cluster = _cluster(brokers, has_own_process=has_own_process, identify_processes=not has_proxy, control=uses_runner)
    with cluster as lab, ExitStack() as stack:
        proxy = stack.enter_context(proxy_for(lab.bootstrap_servers)) if has_proxy else ""
        services = [
            SinkConnector(lab, mode, directory)
            if library == SINK_CONNECTOR
            else Program(lab, library, mode, directory, proxy=proxy, uses_runner=uses_runner)
            for library, mode in cells
        ]
        for service in services:
            lab.create_topic(service.orders, PARTITIONS)
            limit = {"max.message.bytes": SMALL_MESSAGE_BYTES} if service.mode == "rejected" else {}
            lab.create_topic(service.invoices, PARTITIONS, config=limit)
        settings = {"bootstrap.servers": lab.bootstrap_servers, "client.id": FEEDER, "enable.idempotence": True, "log_level": 0}
        producer = stack.enter_context(Producer(settings))
        for service in services:
            stack.callback(service.kill)
            service.start_instance()
        yield Run(lab, services, producer)

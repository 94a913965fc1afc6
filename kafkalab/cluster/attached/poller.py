"""Polls an external cluster and publishes the same kind of telemetry that KafkaLab's own nodes publish.

Each round reads the data in the :class:`Focus`, publishes it, and spends the rest of the :class:`RequestBudget` on the most urgent
background jobs. Every few rounds, a *sweep* reads all committed offsets and high watermarks together, so that each lag is consistent.
A job's first run is outside the budget, so the first round reads everything.
"""

import logging
import math
import threading
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import Executor, ThreadPoolExecutor
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError, ConnectionFailed, Unreachable
from kafkalab.client.metadata import ClusterMetadata
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.client.tally import RequestTally
from kafkalab.cluster.attached.budget import RequestBudget
from kafkalab.cluster.attached.focus import ALL_OFFSETS, Focus
from kafkalab.cluster.attached.readings import Job, Reading
from kafkalab.cluster.attached.rounds import Round
from kafkalab.cluster.attached.schedule import Schedule
from kafkalab.cluster.attached.state import PolledState
from kafkalab.cluster.attached.workers import Workers
from kafkalab.engine.telemetry.hub import TelemetryHub

_log = logging.getLogger(__name__)

CLIENT_ID: Final = "kafkalab-window-poller"
SWEEP_INTERVAL_S: Final = 9.5
CPU_SHARE: Final = 0.1
"""The fraction of a CPU core that the shown data may use. The sweeps and the background jobs may each use half as much."""
PATIENCE_S: Final = 1.0
"""How long a round waits for a response. A response that arrives later is used in a subsequent round."""
WORKERS: Final = 32
_PRECISION_S: Final = 0.001


class Clocks(NamedTuple):
    """The clocks that the poller reads, in seconds."""

    steady: Callable[[], float] = time.monotonic
    wall: Callable[[], float] = time.time
    thread_cpu: Callable[[], float] = time.thread_time


REAL_CLOCKS: Final = Clocks()


def fetch_metadata(client: KafkaClient, topics: Collection[str] | None = None) -> ClusterMetadata:
    """Fetch the metadata of the given topics or all topics, retrying on another broker if the first broker fails mid-request.

    :raises ClientError: if the metadata cannot be fetched. The message suggests a fix.
    """
    try:
        return client.metadata(topics)
    except Unreachable:
        raise
    except ConnectionFailed:
        _log.debug("requesting metadata again")
    return client.metadata(topics)


class Poller:
    """Polls a cluster from a background thread once :meth:`start` is called. Polling continues while the cluster is unresponsive.

    :param on_round: called on the poller's thread after each round's gauges are published.
    :param wanted_members: called after ``on_round``. It returns the groups whose members should be read soon.
    :param other_gaps: returns the error of each kind of request that the cluster has rejected outside of polling.
    """

    def __init__(
        self,
        bootstrap: str,
        hub: TelemetryHub,
        security: ClientSecurity = PLAINTEXT,
        *,
        on_round: Callable[[Round], None] = lambda _: None,
        wanted_members: Callable[[], Collection[str]] = tuple,
        other_gaps: Callable[[], Mapping[str, str]] = dict,
        clocks: Clocks = REAL_CLOCKS,
        client: KafkaClient | None = None,
        executor: Executor | None = None,
    ) -> None:
        self.client: Final = client or KafkaClient(bootstrap, CLIENT_ID, security=security)
        """Every request that is sent through this client is charged to the budget."""
        self.others: Final = RequestTally(CLIENT_ID)
        """The requests of the app's other clients, which take the place of background jobs."""
        self.is_attended = True
        self._wanted_members = wanted_members
        self._other_gaps = other_gaps
        self._clocks = clocks
        self._state = PolledState(hub, on_round, self.client.pause)
        self._schedule = Schedule()
        self._budget = RequestBudget(clocks.steady())
        self._executor = executor or ThreadPoolExecutor(WORKERS, "kafkalab-poll")
        self._foreground = Workers(self.client, self._executor, clocks.thread_cpu)
        self._background = Workers(self.client, self._executor, clocks.thread_cpu)
        self._thread = threading.Thread(target=self._run, name="kafkalab-poller", daemon=True)
        self._woken = threading.Event()
        self._is_hurried = False
        self._focus = ALL_OFFSETS
        self._read_focus: Focus | None = None
        """The focus of the last round, or None if nobody was watching."""
        self._requests_charged = 0
        self._began_s = -math.inf
        self._shown_due_s = self._sweep_due_s = self._background_due_s = -math.inf

    @property
    def metadata(self) -> ClusterMetadata | None:
        """The latest metadata; None until the cluster has responded."""
        return self._state.metadata

    def start(self) -> None:
        """Start polling."""
        self.others.open()
        self._thread.start()

    def show(self, focus: Focus) -> None:
        """Read this data now and in every round."""
        self._focus = focus
        self._woken.set()

    def set_attended(self, is_attended: bool) -> None:
        """Slow down while nobody is watching, or catch up immediately."""
        self.is_attended = is_attended
        self._woken.set()

    def hurry(self) -> None:
        """Read everything now. Call this after changing the cluster."""
        self._is_hurried = True
        self._woken.set()

    def close(self) -> None:
        """Cancel all requests and stop all threads."""
        self.client.close()
        self.others.close()
        self._woken.set()
        if self._thread.is_alive():
            self._thread.join()
        self._executor.shutdown(cancel_futures=True)

    def _run(self) -> None:
        while True:
            self._woken.clear()
            if self.client.is_cancelled():
                return
            self._woken.wait(self.step())

    def poll(self) -> None:
        """Read everything once.

        :raises ClientError: if no broker responds.
        """
        self._is_hurried = True
        self._run_round()

    def step(self) -> float:
        """Run a round if one is due, and return the number of seconds until the next one."""
        if self._seconds_left() <= 0:
            try:
                self._run_round()
            except ClientError as e:
                self._on_connection_lost(str(e))
            except Exception as e:  # Treat any error as a lost connection, so that stale metrics do not look current.
                _log.exception("polling failed")
                self._on_connection_lost(f"{type(e).__name__}: {e}")
        return max(self._seconds_left(), 0.0)

    def _seconds_left(self) -> float:
        now_s = self._clocks.steady()
        self._settle_budget()
        if self._is_hurried:
            return 0.0
        due_s = self._budget.repaid_s
        if not self.is_attended or self._focus == self._read_focus:
            due_s = max(due_s, self._began_s + self._budget.period_s, self._shown_due_s)
        return due_s - now_s if due_s - now_s > _PRECISION_S else 0.0

    def _settle_budget(self) -> None:
        brokers = {} if self.metadata is None else self.metadata.brokers
        self.others.addresses = {broker.address for broker in brokers.values()}
        self._budget.owe(self.others.take())
        sent = self.client.requests_sent
        self._budget.balance -= sent - self._requests_charged
        self._requests_charged = sent
        self._budget.refill(self._clocks.steady(), brokers=len(brokers), is_attended=self.is_attended)

    def _run_round(self) -> None:
        focus = self._focus
        is_attended = self.is_attended
        self._read_focus = focus if is_attended else None
        self._began_s = self._clocks.steady()
        if self._is_hurried:
            self._is_hurried = False
            self._start_over()
        self._background_due_s = max(self._background_due_s, self._began_s - SWEEP_INTERVAL_S)
        self._background_due_s += self._collect(self._background) / (CPU_SHARE / 2)
        began_cpu_s = self._clocks.thread_cpu()
        is_sweep = self._began_s >= self._sweep_due_s
        is_sweep |= self._read_metadata(None if is_sweep or not is_attended else focus.topics)
        worker_cpu_s = self._collect(self._foreground)
        has_new_jobs = False
        for reading in self._state.readings:
            jobs = self._foreground_jobs(reading, self._read_focus, is_sweep=is_sweep)
            has_new_jobs |= any(map(self._schedule.is_new, jobs))
            self._start(self._foreground, jobs, PATIENCE_S)
            worker_cpu_s += self._collect(self._foreground)
        self._state.publish(focus, self._now_ms(), self._other_gaps())
        self._state.doubt_members(self._wanted_members())
        # First runs include one-time costs, such as compiling the protocol's codecs.
        cpu_s = 0.0 if has_new_jobs else worker_cpu_s + self._clocks.thread_cpu() - began_cpu_s
        if is_sweep:
            self._sweep_due_s = self._began_s + max(SWEEP_INTERVAL_S, cpu_s / (CPU_SHARE / 2))
        if not is_sweep or focus.topics is None:
            self._shown_due_s = self._began_s + cpu_s / CPU_SHARE
        self._start_background()

    def _start_over(self) -> None:
        self._schedule.clear()
        self._sweep_due_s = -math.inf

    def _read_metadata(self, topics: Collection[str] | None) -> bool:
        """Read the metadata of some or all topics. Return whether a broker or a leader has changed, which calls for a sweep."""
        at_ms = self._now_ms()
        metadata = fetch_metadata(self.client, topics)
        known = self.metadata
        if topics is not None and (known is None or metadata.brokers != known.brokers):
            return self._read_metadata(None)
        return self._state.update_metadata(metadata, topics, at_ms)

    def _foreground_jobs(self, reading: Reading, focus: Focus | None, *, is_sweep: bool) -> list[Job]:
        jobs = {} if focus is None else {job.target: job for job in reading.jobs(focus)}
        for job in reading.jobs():
            if self._schedule.is_new(job) or (is_sweep and reading.aspect in ALL_OFFSETS.aspects):
                jobs[job.target] = job
        return [job for job in jobs.values() if self._foreground.is_free(job)]

    def _start_background(self) -> None:
        now_s = self._clocks.steady()
        if now_s < self._background_due_s:
            return
        self._settle_budget()
        affordable = math.floor(self._budget.spare() + _PRECISION_S)
        jobs = [job for reading in self._state.readings for job in reading.jobs() if self._background.is_free(job)]
        self._start(self._background, self._schedule.choose(jobs, now_s, affordable=affordable, starving_max=math.ceil(self._budget.scale)))

    def _start(self, workers: Workers, jobs: Sequence[Job], patience_s: float = 0.0) -> None:
        for job in jobs:
            if self._schedule.is_new(job):
                self._requests_charged += 1
            self._schedule.note_run(job, self._clocks.steady())
        workers.start(jobs, self._now_ms(), patience_s=patience_s)

    def _collect(self, workers: Workers) -> float:
        """Apply the results that have arrived, and return the CPU time that the workers spent on them."""
        cpu_s = 0.0
        for outcome in workers.take_finished():
            self._state.keep(outcome)
            cpu_s += outcome.survey.cpu_s
        return cpu_s

    def _on_connection_lost(self, cause: str) -> None:
        self._start_over()
        if not self.client.is_cancelled():
            self._state.publish_loss(cause, self._now_ms())

    def _now_ms(self) -> float:
        return self._clocks.wall() * 1000

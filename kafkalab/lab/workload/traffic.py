"""The demo workload: a predefined set of built-in clients that run in threads and use their own topic and groups.

Calls that start, stop or reconfigure the workload return without waiting for the cluster. To detect an unresponsive cluster, check the
counters and ``last_error``.
"""

import logging
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final, Literal, get_args

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.client.metadata import parse_bootstrap_servers
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.cluster.data_dir.traffic_state import TrafficStore
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.lab.workload.ownership import (
    TopicIds,
    await_topic,
    claim_group,
    claim_topic,
    create_sample_topic,
    has_user_data,
    recover_topic,
    remove_stale_offsets,
)
from kafkalab.lab.workload.programs.consumer import RunningConsumer
from kafkalab.lab.workload.programs.order_producer import OrderProducer
from kafkalab.lab.workload.programs.presets import PARTITIONS, SAMPLE_ANALYTICS, SAMPLE_CONSUMERS, SAMPLE_PRODUCER, placed
from kafkalab.lab.workload.programs.running import RunningProgram
from kafkalab.lab.workload.programs.spec import ProgramSpec
from kafkalab.lab.workload.programs.thread import ProgramThread
from kafkalab.lab.workload.status import ClientState, DemoClient, WorkloadStatus

_log = logging.getLogger(__name__)

Acks = Literal["0", "1", "all"]
ACKS: Final[tuple[str, ...]] = get_args(Acks)

TOPIC: Final = SAMPLE_PRODUCER.topic
GROUP_ID: Final = SAMPLE_CONSUMERS[0].text("group.id")
ANALYTICS_GROUP_ID: Final = SAMPLE_ANALYTICS.text("group.id")
PRODUCER_CLIENT_ID: Final = SAMPLE_PRODUCER.name
CLIENT_IDS: Final = tuple(spec.name for spec in (SAMPLE_PRODUCER, *SAMPLE_CONSUMERS, SAMPLE_ANALYTICS))
ADMIN_CLIENT_ID: Final = "kafkalab-host-demo"
RATE_PER_S: Final = 200.0
RATE_MAX_PER_S: Final = 50_000.0
RETRY_WAIT_S: Final = 0.25
ADMIN_TIMEOUT_S: Final = 10.0


class _Run:
    """The state of the demo traffic generator from the time it starts until it stops."""

    def __init__(self, supervise: Callable[[_Run], None]) -> None:
        self.stopping = threading.Event()
        self.supervisor = threading.Thread(target=supervise, args=(self,), name="kafkalab-workload", daemon=True)
        self.threads: list[ProgramThread] = []
        self.clients: dict[str, DemoClient] = {}  # by client id
        self.latest: dict[str, ProgramThread] = {}  # each client's most recent thread
        self.error = (0.0, "")  # the supervisor's last error: (time in ms, message)
        self.stop_reason = ""
        self.cleanups: list[Callable[[], None]] = []  # called after the clients have closed

    def stop(self) -> None:
        self.stopping.set()
        for thread in self.threads:
            thread.program.stopping.set()

    def retry[T](self, attempt: Callable[[], T]) -> T:
        """Call ``attempt`` until it succeeds. Raises :class:`Cancelled` if the demo traffic is stopped."""
        while not self.stopping.is_set():
            try:
                result = attempt()
            except ClientError as e:
                self.error = time.time() * 1000, str(e)
                self.stopping.wait(RETRY_WAIT_S)
            else:
                self.error = 0.0, ""
                return result
        raise Cancelled

    def buffered(self) -> int:
        """The number of records that the producer has neither delivered nor given up on. A producer that has ended holds none."""
        thread = self.latest.get(PRODUCER_CLIENT_ID)
        if thread is None or not thread.is_alive():
            return 0
        report = thread.program.counts()
        return max(report.handed_over - report.done - report.failed, 0)

    def last_error(self) -> str:
        """The last error, prefixed with the time at which it occurred. The time is included because the error is still shown after the
        cluster recovers.
        """
        reports = [thread.program.counts() for thread in self.threads]
        at_ms, text = max([self.error, *((report.error_at_ms, report.error) for report in reports)])
        return joined((time.strftime("%H:%M:%S", time.localtime(at_ms / 1000)), text), " · ") if text else ""


class Workload:
    """Starts and stops the demo traffic. All methods can be called from any thread.

    :param topic: the topic to use, which may be an existing topic. If no topic is given, the demo uses only a topic that it created itself.
    :param group_id: the consumer group to use, even if it already exists. By default, the demo creates two groups.
    :param data_dir: the cluster's data directory. It is used to store whether demo traffic is enabled, and which topic and groups were
        created for the demo.
    :param hub: the cluster's telemetry; see :class:`~kafkalab.lab.workload.ownership.TopicIds`.
    """

    def __init__(
        self,
        bootstrap_servers: str,
        *,
        topic: str | None = None,
        partitions: int = PARTITIONS,
        group_id: str | None = None,
        rate_per_s: float = RATE_PER_S,
        acks: str = "all",
        security: ClientSecurity = PLAINTEXT,
        data_dir: Path | None = None,
        hub: TelemetryHub | None = None,
    ) -> None:
        security.librdkafka()  # Validate now, so that unsupported settings do not fail later in a thread.
        self._security = security
        self.bootstrap_servers = bootstrap_servers
        self._topic = topic
        self._partitions = partitions
        self._group_id = group_id
        self._store = TrafficStore(data_dir)
        self._hub = hub
        self._lock = threading.Lock()
        # Serializes topic creation. After a quick restart, the previous run may still be creating the demo topic.
        self._claiming = threading.Lock()
        self._rate_per_s = _checked_rate(rate_per_s)
        self._acks = _checked_acks(acks)
        self._runs: list[_Run] = []
        self._was_closed = False
        self._topic_id = ""
        self._created_topic_id = ""

    @property
    def is_running(self) -> bool:
        """Whether the demo traffic is running."""
        return any(not run.stopping.is_set() for run in self._runs[-1:])

    def start(self) -> None:
        """Start the demo traffic if it is not already running, and remember that the user turned it on."""
        with self._lock:
            self._store.update(enabled=True)
            self._begin()

    def start_if_unused(self) -> None:
        """Start the demo traffic unless the user has turned it off or the cluster contains user data. Blocks until the cluster responds."""
        try:
            with self._client(ADMIN_TIMEOUT_S) as client, closing(TopicIds(client, self._hub)) as topics:
                self._recover_topic(client, topics)
                if has_user_data(client, topics, self._store.state):
                    return
        except ClientError as e:
            _log.info("demo traffic was not started because the groups could not be listed: %s", e)
            return
        with self._lock:
            if self._store.state.enabled is not False and not self._was_closed:
                self._begin()

    def stop(self) -> None:
        """Stop the traffic, and remember that the user turned it off. Returns immediately while the clients close in the background."""
        with self._lock:
            self._store.update(enabled=False)
            self._end()

    def close(self, timeout: float = 10.0) -> bool:
        """Stop the traffic without changing the saved on/off state, and wait for the clients to close. Returns False on timeout."""
        with self._lock:
            self._was_closed = True
        return self._end_and_wait(timeout)

    def set_rate(self, rate_per_s: float) -> None:
        """Set the rate in records per second.

        :raises ValueError: if the rate is not between 0 and 50,000.
        """
        self._rate_per_s = _checked_rate(rate_per_s)

    def set_acks(self, acks: str) -> None:
        """Set the producer's acks config to ``0``, ``1`` or ``all``.

        :raises ValueError: for any other value.
        """
        self._acks = _checked_acks(acks)

    def set_client_state(self, client_id: str, state: ClientState) -> None:
        """Stop, crash or restart one client. The next start of the demo traffic runs all clients again.

        :raises ValueError: if the demo traffic has no such client at the moment.
        """
        with self._lock:
            if not self.is_running or client_id not in (run := self._runs[-1]).clients:
                raise ValueError(f"the demo traffic has no client {client_id!r} at the moment")
            run.clients[client_id] = run.clients[client_id]._replace(state=state)
            if state == "crashed":
                run.latest[client_id].program.crash()
            elif state == "stopped":
                run.latest[client_id].program.stopping.set()

    def status(self) -> WorkloadStatus:
        """The current counters."""
        runs = list(self._runs)
        programs = [thread.program for run in runs for thread in run.threads]
        produced = [program.counts() for program in programs if program.spec.kind == "producer"]
        # Both groups read every record, so use only the first group's total to avoid counting records twice.
        consumers = [program for program in programs if program.spec.kind == "consumer" and program.spec.name != SAMPLE_ANALYTICS.name]
        # Read once: the traffic can stop at any moment, and a status must not have a stop reason while it says that it is running.
        is_running = self.is_running
        return WorkloadStatus(
            running=is_running,
            client_id=PRODUCER_CLIENT_ID,
            rate_per_s=self._rate_per_s,
            acks=self._acks,
            sent=sum(report.handed_over for report in produced),
            acknowledged=sum(report.done for report in produced),
            failed=sum(report.failed for report in produced),
            consumed=sum(program.counts().done for program in consumers),
            last_error=runs[-1].last_error() if runs else "",
            client_ids=CLIENT_IDS,
            stop_reason=runs[-1].stop_reason if runs and not is_running else "",
            topic_id=self._topic_id,
            clients=tuple(runs[-1].clients.values()) if runs and is_running else (),
            buffered=runs[-1].buffered() if runs else 0,
        )

    def _begin(self) -> None:
        if not self.is_running:
            run = _Run(self._supervise)
            run.supervisor.start()
            self._runs.append(run)

    def _end(self) -> None:
        if self._runs:
            self._runs[-1].stop()

    def _end_and_wait(self, timeout_s: float) -> bool:
        with self._lock:
            self._end()
            runs = list(self._runs)
        deadline = time.monotonic() + timeout_s
        for run in runs:
            run.supervisor.join(max(0.0, deadline - time.monotonic()))
        return not any(run.supervisor.is_alive() for run in runs)

    def _billing_consumers(self) -> Sequence[ProgramSpec]:
        return SAMPLE_CONSUMERS

    def _current_rate_per_s(self) -> float:
        return self._rate_per_s

    def _topic_config(self) -> Mapping[str, str]:
        """Return additional configs for a demo topic that has to be created."""
        return {}

    def _recover_topic(self, client: KafkaClient, topics: TopicIds) -> None:
        with self._claiming:
            recover_topic(client, topics.current(), self._store, self._topic_config())

    def _client(self, timeout_s: float) -> KafkaClient:
        return KafkaClient(
            lambda: parse_bootstrap_servers(self.bootstrap_servers),
            ADMIN_CLIENT_ID,
            timeout_s=timeout_s,
            request_timeout_s=ADMIN_TIMEOUT_S,
            security=self._security,
        )

    # --- the supervisor's thread -------------------------------------------------------------------

    def _supervise(self, run: _Run) -> None:
        # Do not cancel this client when the demo traffic stops. It must receive the CreateTopics response, which is the only proof that
        # KafkaLab, not the user, created the topic.
        with self._client(timeout_s=2.0) as client, closing(TopicIds(client, self._hub)) as topics, suppress(Cancelled):
            try:
                self._run_clients(run, client, topics)
            finally:
                run.stop()
                for thread in run.threads:
                    thread.join()
                try:
                    for clean_up in run.cleanups:
                        clean_up()
                except ClientError as e:
                    _log.info("the demo traffic could not remove its offsets for a recreated topic: %s", e)

    def _run_clients(self, run: _Run, client: KafkaClient, topics: TopicIds) -> None:
        topic, topic_id = run.retry(lambda: self._ensure_topic(client, topics))
        self._topic_id = topic_id

        def may_write() -> bool:
            if topics.current().get(topic) == topic_id:
                return True
            self._disable(run, translatable("Demo traffic stopped because its topic {topic} was deleted.").format(topic=topic))
            return False

        def claim(stem: str, field: str) -> str:
            claimed = run.retry(lambda: claim_group(client, self._store, stem, topic, CLIENT_IDS, field))
            run.cleanups.append(partial(remove_stale_offsets, client, topics, claimed, topic, topic_id))
            return claimed

        # Start the producer first, so that it does not have to wait for the group coordinator, which may be down.
        self._start_producer(run, topic, may_write)
        group = self._group_id or claim(GROUP_ID, "group_id")
        for spec in self._billing_consumers():
            self._start_program(run, RunningConsumer(placed(spec, topic, group), self.bootstrap_servers, None))
        if self._group_id is None:
            analytics = claim(ANALYTICS_GROUP_ID, "analytics_group_id")
            self._start_program(run, RunningConsumer(placed(SAMPLE_ANALYTICS, topic, analytics), self.bootstrap_servers, None))
        while not run.stopping.wait(RETRY_WAIT_S):
            if (producer := run.latest[PRODUCER_CLIENT_ID]).program.spec.text("acks") != self._acks:
                producer.program.stopping.set()
                producer.join()
            for client_id, thread in list(run.latest.items()):
                if thread.is_alive() or run.clients[client_id].state != "running":
                    continue
                # Restart the producer whatever ended it. For example, an idempotent producer exits if an unclean election loses
                # acknowledged records.
                if thread is producer:
                    self._start_producer(run, topic, may_write)
                elif thread.program.stopping.is_set():
                    self._start_program(run, RunningConsumer(thread.program.spec, self.bootstrap_servers, None))

    def _ensure_topic(self, client: KafkaClient, topics: TopicIds) -> tuple[str, str]:
        with self._claiming:
            if self._topic is None:
                stored_id = self._store.state.topic_id
                name, topic_id = claim_topic(client, topics, self._store, TOPIC, self._partitions, self._topic_config())
                if topic_id != stored_id:
                    self._created_topic_id = topic_id
            else:
                name = self._topic
                topic_id = topics.current().get(name) or create_sample_topic(client, topics, name, self._partitions)
            await_topic(client, topics, name)
        return name, topic_id

    def _start_producer(self, run: _Run, topic: str, may_write: Callable[[], bool]) -> None:
        acks = self._acks
        values = {**SAMPLE_PRODUCER.values, "acks": acks, "enable.idempotence": "true" if acks == "all" else "false"}
        spec = replace(SAMPLE_PRODUCER, topic=topic, values=values)
        producer = OrderProducer(spec, self.bootstrap_servers, self.status().sent + 1, self._current_rate_per_s, may_write)
        self._start_program(run, producer)

    def _start_program(self, run: _Run, program: RunningProgram) -> None:
        program.secure(self._security)
        spec, thread = program.spec, ProgramThread(program)
        client = DemoClient(spec.name, "")
        if spec.kind == "consumer":
            client = DemoClient(spec.name, spec.text("group.id"), session_timeout_ms=spec.number("session.timeout.ms"))
        with self._lock:
            if run.stopping.is_set():
                raise Cancelled
            if run.clients.setdefault(spec.name, client).state == "running":
                run.latest[spec.name] = thread
                run.threads.append(thread)
                thread.start()

    def _disable(self, run: _Run, reason: str) -> None:
        with self._lock:
            if not run.stopping.is_set():
                run.stop_reason = reason
                self._store.update(enabled=False)
                run.stop()


def _checked_rate(rate_per_s: float) -> float:
    if not 0 <= rate_per_s <= RATE_MAX_PER_S:
        raise ValueError(f"the rate must be between 0 and {RATE_MAX_PER_S:g} records per second, not {rate_per_s}")
    return float(rate_per_s)


def _checked_acks(acks: str) -> str:
    if acks not in ACKS:
        raise ValueError(f"acks must be {', '.join(ACKS[:-1])} or {ACKS[-1]}, not {acks!r}")
    return acks

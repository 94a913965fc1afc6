"""A paced producer of records with keys, and a consumer group, on one topic; each client has its own thread.

No method waits for the cluster: a start, a stop or a change takes effect shortly after. If the cluster does not
respond, this shows in the counters and in ``last_error``.
"""

from __future__ import annotations

import json
import logging
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any, Final, Literal, get_args

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer
from confluent_kafka.admin import AdminClient, ConfigResource, ResourceType  # type: ignore[attr-defined]
from confluent_kafka.cimpl import NewTopic

from kafkalab.engine.client.security import PLAINTEXT, ClientSecurity
from kafkalab.workload.pacing import BACKLOG_MAX_S, BURST_INTERVAL_MAX_S, Pace, until_burst_s
from kafkalab.workload.status import WorkloadStatus

_log = logging.getLogger(__name__)
# librdkafka logs every lost connection, which is routine here and shown better in the window.
_librdkafka_log = logging.getLogger("librdkafka")

Acks = Literal["0", "1", "all"]
ACKS: Final[tuple[str, ...]] = get_args(Acks)

TOPIC: Final = "orders"
PARTITIONS: Final = 3
GROUP_ID: Final = "billing"
PRODUCER_CLIENT_ID: Final = "order-producer"
MEMBERS: Final = 3
RATE_PER_S: Final = 200.0
RATE_MAX_PER_S: Final = 50_000.0
CUSTOMERS: Final = 97
RETRY_WAIT_S: Final = 0.25
ADMIN_TIMEOUT_S: Final = 5.0
FLUSH_TIMEOUT_S: Final = 2.0
RECORDS_PER_POLL_MAX: Final = 1_000
POLL_TIMEOUT_S: Final = 0.25
HEARTBEAT_INTERVAL_MS: Final = 2_500
SESSION_TIMEOUT_MS: Final = 20_000
"""Longer than a killed broker's session plus a heartbeat interval: until then commits wait for the ISR, and heartbeats
wait behind them."""
PADDING: Final = "·" * 8


class _Run:
    """The traffic between one start and its stop."""

    def __init__(self) -> None:
        self.stopping = threading.Event()
        self.threads: list[threading.Thread] = []
        self.sent = 0  # this and the next two are written by the producer's thread
        self.acknowledged = 0
        self.failed = 0
        self.consumed = [0] * MEMBERS  # each is written by its member's thread
        self.last_error = ""

    def note_error(self, reason: str) -> None:
        """The error stays on show after the cluster has recovered, so it begins with its time."""
        self.last_error = f"{time.strftime('%H:%M:%S')} · {reason}"


def _topic_config(admin: AdminClient, broker_id: int) -> dict[str, str]:
    """With three replicas, acks=all should mean two of them. With fewer, that would stop all writes when one broker fails."""
    broker = ConfigResource(ResourceType.BROKER, str(broker_id))
    defaults = admin.describe_configs([broker], request_timeout=ADMIN_TIMEOUT_S)[broker].result(ADMIN_TIMEOUT_S + 1.0)
    is_weak = int(defaults["default.replication.factor"].value) >= 3 and defaults["min.insync.replicas"].value == "1"
    return {"min.insync.replicas": "2"} if is_weak else {}


class Workload:
    """Traffic on topic ``orders``. All methods can be called from any thread."""

    def __init__(
        self,
        bootstrap_servers: str,
        *,
        topic: str = TOPIC,
        partitions: int = PARTITIONS,
        group_id: str = GROUP_ID,
        rate_per_s: float = RATE_PER_S,
        acks: str = "all",
        security: ClientSecurity = PLAINTEXT,
    ) -> None:
        self._security = security.librdkafka()
        self.bootstrap_servers = bootstrap_servers
        self._topic = topic
        self._partitions = partitions
        self._group_id = group_id
        self._lock = threading.Lock()
        self._rate_per_s = _checked_rate(rate_per_s)
        self._acks = _checked_acks(acks)
        self._run: _Run | None = None
        self._runs: list[_Run] = []

    @property
    def is_running(self) -> bool:
        """Whether the traffic is started."""
        return self._run is not None

    def start(self) -> None:
        """Start the traffic; does nothing if it is running."""
        with self._lock:
            if self._run is not None:
                return
            run = self._run = _Run()
            self._runs.append(run)
            jobs: list[tuple[str, Callable[[], None]]] = [("producer", lambda: self._produce(run))]
            jobs += [(f"member-{i + 1}", partial(self._consume, run, i)) for i in range(MEMBERS)]
            for name, job in jobs:
                run.threads.append(threading.Thread(target=job, name=f"kafkalab-workload-{name}", daemon=True))
            for thread in run.threads:
                thread.start()

    def stop(self) -> None:
        """Stop the traffic. Returns at once; the clients close in the background."""
        with self._lock:
            if self._run is not None:
                self._run.stopping.set()
                self._run = None

    def close(self, timeout: float = 10.0) -> bool:
        """Stop and wait until the clients are closed; False if some were not in time."""
        self.stop()
        deadline = time.monotonic() + timeout
        threads = [thread for run in self._runs for thread in run.threads]
        for thread in threads:
            thread.join(max(0.0, deadline - time.monotonic()))
        return not any(thread.is_alive() for thread in threads)

    def set_rate(self, rate_per_s: float) -> None:
        """Set the number of records a second.

        :raises ValueError: when it is not between 0 and 50,000.
        """
        self._rate_per_s = _checked_rate(rate_per_s)

    def set_acks(self, acks: str) -> None:
        """Set how many replicas a write waits for: ``0``, ``1`` or ``all``.

        :raises ValueError: for any other value.
        """
        self._acks = _checked_acks(acks)

    def status(self) -> WorkloadStatus:
        """The current counters."""
        runs = list(self._runs)
        return WorkloadStatus(
            running=self.is_running,
            client_id=PRODUCER_CLIENT_ID,
            rate_per_s=self._rate_per_s,
            acks=self._acks,
            sent=sum(run.sent for run in runs),
            acknowledged=sum(run.acknowledged for run in runs),
            failed=sum(run.failed for run in runs),
            consumed=sum(sum(run.consumed) for run in runs),
            last_error=runs[-1].last_error if runs else "",
            client_ids=(PRODUCER_CLIENT_ID, *map(self._member_name, range(MEMBERS))),
        )

    def _member_name(self, index: int) -> str:
        return f"{self._group_id}-{index + 1}"

    # --- the producer's thread ---------------------------------------------------------------------

    def _produce(self, run: _Run) -> None:
        if not self._make_topic(run):
            return
        acks = self._acks
        producer = self._new_producer(run, acks)
        pace = Pace(self._rate_per_s, time.monotonic(), BURST_INTERVAL_MAX_S + BACKLOG_MAX_S)
        number, has_failed = 0, False
        while not run.stopping.is_set():
            if self._acks != acks or has_failed:
                self._let_go(producer)
                acks = self._acks
                producer = self._new_producer(run, acks)
            now_s = time.monotonic()
            pace.set_rate(self._rate_per_s, now_s)
            for _ in range(pace.take(now_s)):
                number += 1
                if not self._send(run, producer, number):
                    break
            wait_s = until_burst_s(self._rate_per_s, time.time())
            next_s = time.monotonic() + wait_s
            has_failed = self._deliver(run, producer, wait_s)
            run.stopping.wait(next_s - time.monotonic())
        self._let_go(producer)

    def _deliver(self, run: _Run, producer: Producer, timeout_s: float) -> bool:
        """Send the burst and handle delivery reports. True when the producer has failed for good: an idempotent producer does when
        records that were acknowledged are lost in an unclean election.
        """
        try:
            producer.poll(0)
            producer.flush(timeout_s)
        except KafkaException as e:
            run.note_error(_reason(e.args[0]))
            return bool(e.args[0].fatal())
        return False

    def _make_topic(self, run: _Run) -> bool:
        """Create the topic before the consumers need it; False when the traffic is stopped before that."""
        with AdminClient({**self._client_settings(run), "client.id": PRODUCER_CLIENT_ID}, logger=_librdkafka_log) as admin:
            while not run.stopping.is_set():
                try:
                    metadata = admin.list_topics(timeout=ADMIN_TIMEOUT_S)
                    if self._topic not in metadata.topics:
                        config = _topic_config(admin, metadata.controller_id)
                        topic = NewTopic(self._topic, num_partitions=self._partitions, replication_factor=-1, config=config)
                        admin.create_topics([topic], request_timeout=ADMIN_TIMEOUT_S)[self._topic].result(ADMIN_TIMEOUT_S + 1.0)
                except KafkaException as e:
                    error = e.args[0]
                    if error.code() == KafkaError.TOPIC_ALREADY_EXISTS:
                        return True
                    run.note_error(_reason(error))
                except TimeoutError:
                    run.note_error("there was no response to the creation of the topic")
                else:
                    return True
                run.stopping.wait(RETRY_WAIT_S)
            return False

    def _new_producer(self, run: _Run, acks: str) -> Producer:
        settings = {
            **self._client_settings(run),
            "client.id": PRODUCER_CLIENT_ID,
            "acks": acks,
            "enable.idempotence": acks == "all",
            # Each burst is flushed before this ends: librdkafka spins through the last millisecond of lingering.
            "linger.ms": 50,
        }
        return Producer(settings, logger=_librdkafka_log)

    def _send(self, run: _Run, producer: Producer, number: int) -> bool:
        customer = f"customer-{number * 31 % CUSTOMERS:02d}"
        value = json.dumps({"order": number, "customer": customer, "cents": 100 + number * 7919 % 90_000, "note": PADDING})

        def delivered(error: KafkaError | None, _message: Message) -> None:
            if error is None:
                run.acknowledged += 1
            else:
                run.failed += 1
                run.note_error(_reason(error))

        try:
            producer.produce(self._topic, key=customer, value=value, on_delivery=delivered)
        except BufferError:
            # The library's queue is full; continue when some records are delivered.
            return False
        except KafkaException as e:
            run.failed += 1
            run.note_error(_reason(e.args[0]))
            return False
        run.sent += 1
        return True

    def _let_go(self, producer: Producer) -> None:
        with suppress(KafkaException):  # a failed producer raises its error once more
            if producer.flush(FLUSH_TIMEOUT_S):
                producer.purge()
                producer.flush(FLUSH_TIMEOUT_S)
        # Close the connections now, instead of when the object is garbage collected.
        producer.close()

    # --- the members' threads ------------------------------------------------------------------------

    def _consume(self, run: _Run, index: int) -> None:
        settings = {
            **self._client_settings(run),
            "client.id": self._member_name(index),
            "group.id": self._group_id,
            "auto.offset.reset": "earliest",
            "auto.commit.interval.ms": 1_000,
            "session.timeout.ms": SESSION_TIMEOUT_MS,
            "heartbeat.interval.ms": HEARTBEAT_INTERVAL_MS,
            "topic.metadata.refresh.interval.ms": 10_000,
            # The topic may be created shortly after the consumers start.
            "allow.auto.create.topics": False,
        }
        consumer = Consumer(settings, logger=_librdkafka_log)
        try:
            consumer.subscribe([self._topic])
            while not run.stopping.is_set():
                for message in consumer.consume(RECORDS_PER_POLL_MAX, POLL_TIMEOUT_S):
                    error = message.error()
                    if error is None:
                        run.consumed[index] += 1
                    elif error.code() != KafkaError.UNKNOWN_TOPIC_OR_PART:
                        run.note_error(_reason(error))
        except KafkaException as e:
            run.note_error(_reason(e.args[0]))
            _log.warning("member %s of group %s ended: %s", index + 1, self._group_id, e)
        finally:
            consumer.close()

    def _client_settings(self, run: _Run) -> dict[str, Any]:
        def failed(error: KafkaError) -> None:
            run.note_error(_reason(error))

        return {
            "bootstrap.servers": self.bootstrap_servers,
            **self._security,
            "error_cb": failed,
            # At level 6 each client prints the instance id that it got for its metrics.
            "log_level": 5,
            "reconnect.backoff.ms": 50,
            "reconnect.backoff.max.ms": 1_000,
        }


def _checked_rate(rate_per_s: float) -> float:
    if not 0 <= rate_per_s <= RATE_MAX_PER_S:
        raise ValueError(f"the rate must be between 0 and {RATE_MAX_PER_S:g} records a second, not {rate_per_s}")
    return float(rate_per_s)


def _checked_acks(acks: str) -> str:
    if acks not in ACKS:
        raise ValueError(f"acks must be {', '.join(ACKS[:-1])} or {ACKS[-1]}, not {acks!r}")
    return acks


def _reason(error: KafkaError) -> str:
    """With Kafka's name of the error. Negative codes are librdkafka's own, and their names tell a user nothing."""
    return error.str() if error.code() < 0 else f"{error.name()}: {error.str()}"

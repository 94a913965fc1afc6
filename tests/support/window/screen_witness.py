"""Independent clients (witnesses) for verifying the UI against a live cluster: producers, consumers and an admin client.

The clients report a few times per second. They use third-party libraries that can crash when a broker disappears, so they run in a separate
process to avoid bringing down the cluster. A crashed client is restarted.
"""

import json
import subprocess
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, Final, NamedTuple

from confluent_kafka import Consumer, KafkaException, Producer
from kafka import KafkaAdminClient, TopicPartition
from kafka.admin import OffsetSpec
from kafka.errors import KafkaError

Place = tuple[str, int]
"""A topic and a partition."""

WRITE_EVERY_S: Final = 0.05
REPORT_EVERY_S: Final = 0.1
WAITING_MAX: Final = 50
"""The maximum number of pending records per partition. Sending more would not provide any additional information."""
ASK_TIMEOUT_MS: Final = 1_000
GROUP_ID: Final = "billing"
ADMINISTRATOR_ID: Final = "administrator"
CLIENT_SETTINGS: Final = {
    "log_level": 0,
    "reconnect.backoff.ms": 20,
    "reconnect.backoff.max.ms": 200,
    "topic.metadata.refresh.interval.ms": 500,
    "topic.metadata.refresh.fast.interval.ms": 50,
    "socket.connection.setup.timeout.ms": 1_000,
}


# --- what they say -----------------------------------------------------------------------------------------------


class Written(NamedTuple):
    """A producer's progress on one partition."""

    waits_s: float  # Age of the oldest unacknowledged record, or 0 if there is none.
    latest_s: float  # Wall-clock send time of the newest acknowledged record.


class ClusterFacts(NamedTuple):
    """The admin client's view of nodes and partitions."""

    brokers: set[int]
    controller: tuple[int, int]  # the quorum's leader and its epoch
    leaders: dict[Place, int]
    isr: dict[Place, set[int]]
    replicas: dict[Place, tuple[int, ...]]


class GroupFacts(NamedTuple):
    """The admin client's view of the group."""

    state: str
    assigned: dict[str, set[Place]]  # by member id
    committed: dict[Place, int]


class Witnesses:
    """Manages the process that runs the clients: an acks=all producer, an acks=1 producer, and the members of one group. All of them use
    the same client id.

    :param places: the partitions to write to.
    :param topic: the topic that the group reads.
    """

    def __init__(self, bootstrap_servers: str, places: Sequence[Place], topic: str, readers: int) -> None:
        self._plan = json.dumps({"servers": bootstrap_servers, "places": places, "topic": topic, "readers": readers})
        self._lock = threading.Lock()
        self._written: dict[tuple[str, Place], Written] = {}
        self._answers: dict[str, Any] = {}
        self._process: subprocess.Popen[str] | None = None
        self._is_closed = False
        self.started_s = 0.0
        """The wall-clock time at which the current clients started."""
        self._thread = threading.Thread(target=self._listen, name="witnesses")
        self._thread.start()

    def written(self, acks: str, place: Place) -> Written | None:
        """Return the progress of the producer with this acks setting, or None before its first report."""
        with self._lock:
            return self._written.get((acks, place))

    def cluster(self) -> ClusterFacts | None:
        """Return the latest node and partition report, or None if none has arrived since the last call."""
        with self._lock:
            answer = self._answers.pop("cluster", None)
        return answer and ClusterFacts(
            brokers=set(answer["brokers"]),
            controller=tuple(answer["controller"]),
            leaders={(topic, number): leader for topic, number, leader, _, _ in answer["partitions"]},
            isr={(topic, number): set(isr) for topic, number, _, isr, _ in answer["partitions"]},
            replicas={(topic, number): tuple(replicas) for topic, number, _, _, replicas in answer["partitions"]},
        )

    def group(self) -> GroupFacts | None:
        """Return the latest group report, or None if none has arrived since the last call."""
        with self._lock:
            answer = self._answers.pop("group", None)
        return answer and GroupFacts(
            state=answer["state"],
            assigned={member_id: {(topic, number) for topic, number in own} for member_id, own in answer["assigned"].items()},
            committed={(topic, number): offset for topic, number, offset in answer["committed"]},
        )

    def ends(self) -> dict[Place, int] | None:
        """Return the readable end offsets of the written partitions, or None if no report has arrived since the last call."""
        with self._lock:
            answer = self._answers.pop("ends", None)
        return answer and {(topic, number): offset for topic, number, offset in answer}

    def close(self) -> None:
        """Shut down the clients gracefully."""
        self._is_closed = True
        process = self._process
        if process is not None and process.stdin is not None:
            with suppress(OSError):
                process.stdin.close()
        self._thread.join()

    def _listen(self) -> None:
        while not self._is_closed:
            command = [sys.executable, "-m", "tests.support.window.screen_witness", self._plan]
            pipes: Any = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL, "text": True}
            with subprocess.Popen(command, cwd=Path(__file__).parents[3], **pipes) as process:
                self._process, self.started_s = process, time.time()
                assert process.stdout is not None
                for line in process.stdout:
                    self._hear(json.loads(line))

    def _hear(self, report: dict[str, Any]) -> None:
        with self._lock:
            for acks, topic, number, waits_s, latest_s in report.pop("written"):
                self._written[acks, (topic, number)] = Written(waits_s, latest_s)
            self._answers.update(report)


# --- the clients, in their own process ---------------------------------------------------------------------------


class _Writer:
    """Writes continuously to each partition, and tracks how long each record has been pending."""

    def __init__(self, servers: str, places: Iterable[Place], acks: str) -> None:
        self.acks = acks
        self._producer = Producer(
            {
                **CLIENT_SETTINGS,
                "bootstrap.servers": servers,
                "acks": acks,
                "linger.ms": 0,
                "retry.backoff.ms": 20,
                "retry.backoff.max.ms": 100,
                "request.timeout.ms": 500,
                "socket.timeout.ms": 1_000,
                "message.timeout.ms": 0,
            }
        )
        self._waiting: dict[Place, deque[float]] = {place: deque() for place in places}
        self._latest: dict[Place, float] = dict.fromkeys(self._waiting, 0.0)

    def step(self) -> None:
        """Process delivery reports, and write the next records."""
        with suppress(KafkaException):
            self._producer.poll(0)
        for place, waiting in self._waiting.items():
            if len(waiting) < WAITING_MAX:
                written_s = time.time()
                with suppress(BufferError, KafkaException):
                    self._producer.produce(place[0], b"x" * 40, partition=place[1], on_delivery=self._noting(place, written_s))
                    waiting.append(written_s)

    def report(self) -> list[tuple[object, ...]]:
        """Return the progress of each partition."""
        now_s = time.time()
        return [
            (self.acks, *place, now_s - waiting[0] if waiting else 0.0, self._latest[place]) for place, waiting in self._waiting.items()
        ]

    def _noting(self, place: Place, written_s: float) -> Callable[[object, object], None]:
        def told(error: object, _message: object) -> None:
            with suppress(ValueError):
                self._waiting[place].remove(written_s)
            if error is None:
                self._latest[place] = max(self._latest[place], written_s)

        return told


def _read(servers: str, topic: str, done: threading.Event) -> None:
    """Consume as a member of the group."""
    consumer = Consumer(
        {
            **CLIENT_SETTINGS,
            "bootstrap.servers": servers,
            "group.id": GROUP_ID,
            "session.timeout.ms": 6_000,
            "heartbeat.interval.ms": 300,
            "auto.commit.interval.ms": 500,
            "socket.timeout.ms": 2_000,
            "auto.offset.reset": "earliest",
        }
    )
    consumer.subscribe([topic])
    while not done.is_set():
        with suppress(KafkaException):
            consumer.consume(500, 0.1)
    consumer.close()


def _describe_cluster(client: KafkaAdminClient) -> dict[str, Any]:
    (quorum,) = client.describe_metadata_quorum()["topics"][0]["partitions"]
    return {
        "brokers": [broker["broker_id"] for broker in client.describe_cluster()["brokers"] if not broker["is_fenced"]],
        "controller": [quorum["leader_id"], quorum["leader_epoch"]],
        "partitions": [
            [topic["name"], partition["partition_index"], partition["leader_id"], partition["isr_nodes"], partition["replica_nodes"]]
            for topic in client.describe_topics()
            for partition in topic["partitions"]
        ],
    }


def _describe_group(client: KafkaAdminClient) -> dict[str, Any]:
    group = client.describe_groups([GROUP_ID])[GROUP_ID]
    if group["error"]:
        raise KafkaError(group["error"])
    assigned = {
        member["member_id"]: [
            [topic["topic"], number]
            for topic in (member["member_assignment"] or {}).get("assigned_partitions", ())
            for number in topic["partitions"]
        ]
        for member in group["members"]
    }
    committed = client.list_group_offsets([GROUP_ID])[GROUP_ID]
    return {
        "state": group["group_state"],
        "assigned": assigned,
        "committed": [[*place, found.offset] for place, found in committed.items()],
    }


def _list_ends(client: KafkaAdminClient, places: Iterable[Place]) -> list[Any]:
    found = client.list_partition_offsets({TopicPartition(*place): OffsetSpec.LATEST for place in places})
    return [[*place, position.offset] for place, position in found.items()]


def _administer(servers: str, ask: Callable[[KafkaAdminClient], Any], tell: Callable[[Any], None], done: threading.Event) -> None:
    """Repeat one admin query continuously."""
    client: KafkaAdminClient | None = None
    while not done.wait(REPORT_EVERY_S):
        try:
            client = client or KafkaAdminClient(
                bootstrap_servers=servers.split(","),
                client_id=ADMINISTRATOR_ID,
                request_timeout_ms=ASK_TIMEOUT_MS,
                reconnect_backoff_max_ms=200,
                metadata_max_age_ms=500,
            )
            tell(ask(client))
        except KafkaError:
            # kafka-python 3.0.13 never rediscovers the coordinator.
            if client is not None:
                with suppress(KafkaError):
                    client.close()
                client = None


def main(plan: str) -> None:
    """Run the clients until the parent closes stdin, printing one line per report."""
    what = json.loads(plan)
    servers, topic = what["servers"], what["topic"]
    done, lock, answers = threading.Event(), threading.Lock(), dict[str, Any]()

    def telling(name: str) -> Callable[[Any], None]:
        def tell(answer: Any) -> None:
            with lock:
                answers[name] = answer

        return tell

    members = [threading.Thread(target=_read, args=(servers, topic, done)) for _ in range(what["readers"])]
    for thread in members:
        thread.start()
    # One admin thread can continue while the other waits for a coordinator. Neither blocks process exit.
    places = [(topic, number) for topic, number in what["places"]]
    questions = {"cluster": _describe_cluster, "group": _describe_group, "ends": partial(_list_ends, places=places)}
    for name, ask in questions.items():
        threading.Thread(target=_administer, args=(servers, ask, telling(name), done), daemon=True).start()
    threading.Thread(target=lambda: (sys.stdin.read(), done.set()), daemon=True).start()
    writers = [_Writer(servers, places, acks) for acks in ("all", "1")]
    told_s = 0.0
    while not done.wait(WRITE_EVERY_S):
        for writer in writers:
            writer.step()
        if time.monotonic() - told_s >= REPORT_EVERY_S:
            told_s = time.monotonic()
            with lock:
                report, answers = answers, {}
            sys.stdout.write(json.dumps({"written": [line for writer in writers for line in writer.report()], **report}) + "\n")
            sys.stdout.flush()
    for thread in members:
        thread.join()


if __name__ == "__main__":
    main(sys.argv[1])

"""Third-party producers and consumers for the ledger checker. The producers run in separate processes."""

import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

from confluent_kafka import OFFSET_STORED, Consumer, KafkaError, TopicPartition

from tests.conformance.ledger.books import Copy
from tests.support.apache import apache_kafka
from tests.support.clients import numbering

PARTITIONS: Final = 3
PATIENCE_MS: Final = 120_000
KINDS: Final[Mapping[str, Mapping[str, object]]] = {
    "acks1": {"acks": 1, "enable.idempotence": "false"},
    "all": {"acks": "all", "enable.idempotence": "false", "compression.type": "gzip"},
    "idempotent": {"acks": "all", "enable.idempotence": "true"},
    # Both libraries reject idempotence with acks=1, so the fourth producer configuration is instead one that leaves records in doubt.
    "once": {"acks": "all", "enable.idempotence": "false", "retries": 0},
}
_QUICK: Final = {"retry.backoff.ms": 30, "retry.backoff.max.ms": 100, "reconnect.backoff.ms": 20, "reconnect.backoff.max.ms": 100}
_LIBRDKAFKA: Final = {"log_level": 0, "topic.metadata.refresh.fast.interval.ms": 30}


class Producers:
    """One program with a producer of each kind."""

    def __init__(self, library: str, process: subprocess.Popen[str]) -> None:
        self.client_ids = [f"{library}-{kind}" for kind in KINDS]
        self._library = library
        self._process = process

    def open(self, servers: str, topic: str, timeout_ms: int) -> None:
        """Replace the producers with new ones that use this request timeout."""
        if self._library == "java":
            own = {"request.timeout.ms": timeout_ms, "delivery.timeout.ms": 2 * PATIENCE_MS, "enable.metrics.push": "false"}
        else:
            own = {**_LIBRDKAFKA, "socket.timeout.ms": timeout_ms, "request.timeout.ms": timeout_ms}
        self.order("close")
        for client_id, kind in zip(self.client_ids, KINDS.values(), strict=True):
            config = {"bootstrap.servers": servers, "client.id": client_id, **_QUICK, **own, **kind}
            self.order(f"open {topic} {PARTITIONS} " + " ".join(f"{key}={value}" for key, value in config.items()))

    def order(self, line: str) -> None:
        self.tell(line)
        self.answer()

    def tell(self, line: str) -> None:
        print(line, file=self._process.stdin, flush=True)

    def answer(self) -> dict[Copy, str]:
        """Return the records in the response to the last command, each with its error (empty if acknowledged)."""
        assert self._process.stdout is not None
        outcomes = {}
        while (line := self._process.stdout.readline()) != "done\n":
            assert line, f"the producers on {self._library} have ended"
            client_id, number, partition, offset, *error = line.split()
            outcomes[Copy(client_id, int(number), int(partition), int(offset) if offset.isdigit() else -1)] = "".join(error)
        return outcomes


@contextmanager
def producers_on(library: str) -> Iterator[Producers]:
    if library == "java":
        command = apache_kafka.java_client(str(Path(__file__).parents[1] / "java" / "Numbering.java"))
    else:
        command = [sys.executable, "-P", numbering.__file__]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield Producers(library, process)
        finally:
            process.kill()


def read_to_end(servers: str, topic: str, group: str, *, from_start: bool = False, commit: Mapping[int, int] | None = None) -> list[Copy]:
    """Read each partition to the end with a new consumer, commit the given offsets, and return the records."""
    config = {"bootstrap.servers": servers, "client.id": group, "group.id": group, **_QUICK, **_LIBRDKAFKA}
    config |= {"enable.auto.commit": False, "auto.offset.reset": "earliest", "enable.partition.eof": True}
    config |= {"fetch.wait.max.ms": 10, "fetch.error.backoff.ms": 10}
    received: list[Copy] = []
    with closing(Consumer(config)) as consumer:
        consumer.assign([TopicPartition(topic, index, 0 if from_start else OFFSET_STORED) for index in range(PARTITIONS)])
        unfinished = set(range(PARTITIONS))
        while unfinished:
            message = consumer.poll(PATIENCE_MS / 1000)
            assert message is not None, f"{group} has not reached the end of the partitions {unfinished}"
            if (error := message.error()) is None:
                client_id, number = message.value().decode().split()
                received.append(Copy(client_id, int(number), message.partition(), message.offset()))
            elif error.code() == KafkaError._PARTITION_EOF:
                unfinished.discard(message.partition())
        if commit:
            consumer.commit(offsets=[TopicPartition(topic, *place) for place in commit.items()], asynchronous=False)
    return received

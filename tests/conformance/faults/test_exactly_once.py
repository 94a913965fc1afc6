"""Tests for exactly-once delivery: two clients copy a topic in transactions while nodes and clients are killed at random.

``KAFKALAB_KILLS`` sets the number of kills, and ``KAFKALAB_KILLS_SEED`` determines their order.
"""

# ruff: noqa: T201
import os
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from itertools import islice
from pathlib import Path
from random import Random
from typing import Final

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from tests.conformance.conftest import SHORT_SESSIONS
from tests.conformance.faults.test_transactions_failover import GROUP_KEY, coordinator
from tests.support.clients import copying_client
from tests.support.clients.consuming import read_to_end
from tests.support.clients.program import Program
from tests.support.waiting import wait_for

KILLS: Final = int(os.environ.get("KAFKALAB_KILLS", "5"))
SEED: Final = int(os.environ.get("KAFKALAB_KILLS_SEED", "1"))
VICTIMS: Final = ("broker", "transaction coordinator", "group coordinator", "controller", "client")
PROTOCOLS: Final = ("classic", "consumer")
"""The group has one member per protocol, so killing clients also changes the group type."""
PARTITIONS: Final = 4
NUMBERS_PER_RECORD: Final = 10
BACKLOG_RECORDS: Final = 20
WAIT_S: Final = 180.0


def revive(copiers: Sequence[Program]) -> None:
    """Restart the copiers that exited because librdkafka hung."""
    for copier in copiers:
        if not copier.is_running:
            copier.start()


class Input:
    """Keeps the copiers busy by ensuring that every input partition has records beyond the committed offset."""

    def __init__(self, lab: Lab, copiers: Sequence[Program]) -> None:
        settings = {"enable.idempotence": True, "log_level": 0, "reconnect.backoff.max.ms": 200}
        self._producer = Producer({"bootstrap.servers": lab.bootstrap_servers, **settings})
        self._copiers = copiers
        self._records = [0] * PARTITIONS
        self.numbers = 0

    def _copied(self) -> list[int]:
        """How far each partition is copied, according to the copiers."""
        ends = [0] * PARTITIONS
        for copier in self._copiers:
            for line in copier.said[-20_000:].splitlines():
                match line.split():
                    case ["committed", partition, offset]:
                        ends[int(partition)] = max(ends[int(partition)], int(offset) + 1)
        return ends

    def _top_up(self) -> list[int]:
        revive(self._copiers)
        copied = self._copied()
        for partition, end in enumerate(copied):
            while self._records[partition] < end + BACKLOG_RECORDS:
                first, self.numbers = self.numbers, self.numbers + NUMBERS_PER_RECORD
                self._producer.produce("input", " ".join(map(str, range(first, self.numbers))), partition=partition)
                self._records[partition] += 1
        self._producer.poll(0)
        return copied

    def wait_for_progress(self, when: str) -> None:
        before = self._top_up()
        wait_for(lambda: all(now > then for now, then in zip(self._top_up(), before, strict=True)), f"all partitions move {when}", WAIT_S)

    def close(self) -> None:
        assert self._producer.flush(WAIT_S) == 0


def victims(rng: Random) -> Iterator[str]:
    """Yield every kind of victim equally often."""
    while True:
        yield from rng.sample(VICTIMS, len(VICTIMS))


def node_of(lab: Lab, victim: str, rng: Random) -> int:
    match victim:
        case "transaction coordinator":
            return coordinator(lab, rng.choice(PROTOCOLS))
        case "group coordinator":
            return coordinator(lab, "copiers", GROUP_KEY)
        case "controller":
            return wait_for(lambda: active if (active := lab.describe().controller) >= 0 else None, "an active controller")
    return rng.choice(lab.broker_ids)


def output(lab: Lab) -> Counter[int]:
    return Counter(-int(value) for partition in range(PARTITIONS) for value in read_to_end(lab.bootstrap_servers, "output", partition))


@pytest.mark.thorough
@pytest.mark.expects_warnings
@pytest.mark.timeout(400 + 60 * KILLS)
def test_each_number_is_copied_once_over_random_kills(tmp_path: Path) -> None:
    rng = Random(SEED)
    with Lab(config=SHORT_SESSIONS) as lab, ExitStack() as stack:
        for topic in ("input", "output"):
            lab.create_topic(topic, partitions=PARTITIONS, replication_factor=3)
        command = [sys.executable, "-P", copying_client.__file__, lab.bootstrap_servers]
        copiers = [stack.enter_context(Program([*command, name, name], tmp_path / f"{name}.log")) for name in PROTOCOLS]
        source = Input(lab, copiers)
        source.wait_for_progress("at first")
        for count, victim in enumerate(islice(victims(rng), KILLS), 1):
            print(f"kill {count}: {victim}", flush=True)
            if victim == "client":
                rng.choice(copiers).restart()
            else:
                node_id = node_of(lab, victim, rng)
                lab.kill(node_id)
                if rng.random() < 0.5:
                    source.wait_for_progress(f"without node {node_id}")
                lab.restart(node_id)
                lab.wait_until_healthy(WAIT_S)
            source.wait_for_progress(f"after kill {count}")
        source.close()

        def is_complete() -> bool:
            revive(copiers)
            return len(output(lab)) >= source.numbers

        wait_for(is_complete, "no number is lost", WAIT_S)
        assert output(lab) == dict.fromkeys(range(source.numbers), 1)
        print(f"{KILLS} kills, {source.numbers} numbers, each copied once")

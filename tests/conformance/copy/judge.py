"""Copies data to Apache Kafka and back. During each copy, the copy command is killed, as is one broker in each cluster. The results are
read with librdkafka.

    python -m tests.conformance.copy.judge --seed 1 --records 100000
"""

import argparse
import random
import subprocess
import sys
import tempfile
from bisect import bisect_left
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import alter_topics, describe_topic, has_own_values
from kafkalab.client.errors import ClientError
from kafkalab.client.groups import Committed, commit_offsets, committed_offsets
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from tests.conformance.conftest import PATIENT_FAILOVER
from tests.support.apache.apache_kafka import CLUSTER_ID, VERSION
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.clients.copy_samples import contents, read_topic, write_samples
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S, wait_for

TOPIC, GROUP = "orders", "billing"
PARTITIONS = [TopicPartition(TOPIC, number) for number in range(6)]
SMALL_BATCHES = {"max.message.bytes": "8000"}
"""Small batches make the copy take many steps, so that kills happen partway through."""
CONFIG = {
    "broker.session.timeout.ms": PATIENT_FAILOVER["broker.session.timeout.ms"],
    "broker.heartbeat.interval.ms": "500",
    "offsets.topic.num.partitions": "3",
    "transaction.state.log.num.partitions": "3",
    "log.cleaner.dedupe.buffer.size": "4000000",
}
COPY_TIMEOUT_S = 300


def say(line: str) -> None:
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


def copy_under_kills(source: str, target: str, total: int, kills: dict[str, Callable[[], object]], rng: random.Random) -> None:
    command = [sys.executable, "-m", "kafkalab", "copy", "--from", source, "--to", target, "--records", "--groups", "--yes"]
    victims = [*kills, "the command", "the command"]
    rng.shuffle(victims)
    marks = sorted(rng.uniform(0.02, 0.6) * total for _ in victims)
    ends: dict[TopicPartition, int] = {}

    def arrived() -> int:
        assert process.poll() is None, "the copy has ended before a kill"
        with suppress(ClientError):
            ends.update(
                {where: result.offset for where, result in list_offsets(watcher, dict.fromkeys(PARTITIONS, LATEST), partial=True).items()}
            )
        return sum(ends.values())

    process = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    try:
        with KafkaClient(target, "judge") as watcher:
            for victim, mark in zip(victims, marks, strict=True):
                # Wait for new records before each kill, so that the kill interrupts a copy in progress.
                mark = max(mark, sum(ends.values()))
                wait_for(lambda mark=mark: arrived() > mark, f"{mark:.0f} records", COPY_TIMEOUT_S)
                kills.get(victim, process.kill)()
                count = sum(ends.values())
                assert count < total, "all had arrived before a kill"
                say(f"  killed {victim} after {count:,} records")
                if victim not in kills:
                    process.wait()
                    with suppress(ClientError):
                        ends.update(
                            {where: result.offset for where, result in list_offsets(watcher, dict.fromkeys(PARTITIONS, LATEST)).items()}
                        )
                    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        said = process.communicate(timeout=COPY_TIMEOUT_S)[0]
        assert process.returncode == 0 and f"records verified: {total:,}\n" in said, said
    finally:
        process.kill()
        process.communicate()


def is_led_as_preferred(client: KafkaClient) -> bool:
    with suppress(ClientError):
        partitions = client.topic(TOPIC, fresh=True).partitions
        if all(len(partition.isr) == 3 and partition.leader == partition.replicas[0] for partition in partitions):
            return True
        client.send(None, ApiKey.ELECT_LEADERS, {"election_type": 0, "topic_partitions": None, "timeout": 3000})
    return False


def judge(seed: int, records: int, folder: Path) -> int:
    """Return the number of records that matched after copying in each direction."""
    rng, voters = random.Random(seed), {100: ("127.0.0.1", free_port())}
    brokers = [ApacheNode(number, "broker", voters, CONFIG) for number in (1, 2, 3)]
    theirs = ",".join(f"127.0.0.1:{node.port}" for node in brokers)
    with ExitStack() as stack:
        controller = ApacheNode(100, "controller", voters, CONFIG, voters[100][1])
        steady = stack.enter_context(ApacheProcess(folder, CLUSTER_ID, [controller, *brokers[:2]]))
        mortal = stack.enter_context(ApacheProcess(folder, CLUSTER_ID, brokers[2:]))
        lab = stack.enter_context(Lab(3, 1, config=CONFIG, capture_mb=0))
        ours, victim = lab.bootstrap_servers, rng.choice(lab.broker_ids)
        here, there = (stack.enter_context(KafkaClient(address, "judge", timeout_s=WAIT_S)) for address in (ours, theirs))
        lab.create_topic(TOPIC, len(PARTITIONS), 3, config={"min.insync.replicas": "2"})
        write_samples(ours, TOPIC, len(PARTITIONS), records, seed, transactions=True)
        alter_topics(here, {TOPIC: SMALL_BATCHES})
        wait_for(lambda: all(has_own_values(here, TOPIC, SMALL_BATCHES, node_id=broker_id) for broker_id in lab.broker_ids), "the setting")
        sent = read_topic(ours, TOPIC)
        total, offsets = sum(map(len, sent)), {where: rng.randrange(sent[where.partition][-1].offset + 2) for where in PARTITIONS}
        commit_offsets(here, GROUP, {where: Committed(offset) for where, offset in offsets.items()})
        expected = {
            where: Committed(bisect_left([record.offset for record in sent[where.partition]], offsets[where])) for where in PARTITIONS
        }
        kills = {"a broker of Kafka": mortal.kill, "a broker of KafkaLab": lambda: lab.kill(victim)}
        steady.wait_ready()
        mortal.wait_ready()
        for source, target, client in ((ours, theirs, there), (theirs, ours, here)):
            if target == ours:
                mortal.start()
                lab.restart(victim)
                lab.wait_until_healthy(timeout=WAIT_S)
                lab.delete_topic(TOPIC)
                mortal.wait_ready()
                wait_for(lambda: is_led_as_preferred(there), "Kafka's restarted broker leads again")
            say("To KafkaLab" if target == ours else f"To Apache Kafka {VERSION}")
            copy_under_kills(source, target, total, kills, rng)
            assert contents(read_topic(target, TOPIC, isolation="read_uncommitted")) == contents(sent), "the records differ"
            assert committed_offsets(client, GROUP) == expected
            assert describe_topic(client, TOPIC)["min.insync.replicas"].own_value == "2"
            say(f"  {total:,} records and {len(expected)} offsets are equal; {records - total:,} aborted ones were left out")
        steady.kill()
    return total


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--records", type=int, default=100_000)
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        judge(given.seed, given.records, Path(temporary))

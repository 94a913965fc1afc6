"""Helpers that create files, groups and transactions for testing the cluster administration tools."""

import json
import shlex
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Any

from kafkalab import Lab
from kafkalab.client.client import TRANSACTION_KEY, KafkaClient
from kafkalab.client.coordinators import ask_coordinator
from kafkalab.client.group_descriptions import describe_group
from kafkalab.client.metadata import PartitionMetadata, by_topic
from kafkalab.client.partition_requests import checked
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.apache.apache_tools import Said
from tests.support.clients.administration import CONFIG, client_of, consumer, until
from tests.support.clients.our_tools import json_lines, run_tool

OPERATED = {
    **CONFIG,
    "transaction.state.log.num.partitions": 1,
    "auto.leader.rebalance.enable": False,
    # Lets a test write a transaction that is unknown to any coordinator.
    "transaction.partition.verification.enable": False,
}


def file_with(folder: Path, text: str, encoding: str = "utf-8") -> str:
    """Write the text to a new file, and return its path quoted for use in a command line."""
    path = folder / f"input-{len(list(folder.iterdir()))}"
    path.write_bytes(text.encode(encoding))
    return shlex.quote(str(path))


def entry(topic: str, partition: int = 0, **fields: object) -> dict[str, object]:
    return {"topic": topic, "partition": partition, **fields}


def partitions_file(folder: Path, *entries: object) -> str:
    return file_with(folder, json.dumps({"version": 1, "partitions": entries}))


def run_at(address: str, line: str) -> Said:
    """Run a KafkaLab CLI tool. ``line`` starts with the tool's name."""
    name, *words = shlex.split(line)
    return run_tool(name, "--bootstrap-server", address, *words)


def results_at(address: str, line: str) -> list[Any]:
    return json_lines(run_at(address, f"{line} --json"))


@contextmanager
def stable_group(lab: Lab, group: str, topic: str, *protocols: str) -> Iterator[None]:
    """Create a group with one member per protocol. Every member has partitions assigned."""
    with ExitStack() as stack:
        members = [
            stack.enter_context(closing(consumer(lab, group, topic, f"client-{n}", protocol))) for n, protocol in enumerate(protocols)
        ]

        def is_stable() -> bool:
            for member in members:
                member.poll(0.01)
            return all(reader.assignment() for reader in members) and describe_group(client, group).state == "Stable"

        client = stack.enter_context(client_of(lab))
        until(is_stable, client)
        yield


def write_in_transaction(client: KafkaClient, partition: TopicPartition, name: str, *, hangs: bool = False) -> None:
    """Open a transaction with a 90-minute-old record. For a hanging transaction, the partition is not registered with the coordinator."""
    body = {"transactional_id": name, "transaction_timeout": 900_000}
    producer = ask_coordinator(client, name, ApiKey.INIT_PRODUCER_ID, body, key_type=TRANSACTION_KEY)
    record = Record(0, int(time.time() * 1000) - 90 * 60_000, None, b"value")
    batch = build_batch(
        [record], producer_id=producer.producer_id, producer_epoch=producer.producer_epoch, base_sequence=0, transactional=True
    )
    topics = by_topic([(partition, {"index": partition.partition, "records": batch})], partitions="partition_data")
    request = {"transactional_id": name, "acks": -1, "timeout": 50_000, "topic_data": topics}

    def attempt() -> None:
        # From version 12 on, the leader adds the partition to the transaction (KIP-890).
        response = client.send(client.leader(partition), ApiKey.PRODUCE, request, version_max=11 if hangs else 12)
        checked(response.responses[0].partition_responses[0])

    client.retry(attempt)


def await_metadata(
    lab: Lab, topic: str, condition: Callable[[PartitionMetadata], object] = lambda partition: partition.leader >= 0
) -> None:
    """Wait until the condition holds for every partition of a topic on all running brokers."""
    for node in lab.describe().nodes:
        if node.is_running and node.node_id in lab.broker_ids:
            with KafkaClient(node.address, "test", request_timeout_s=60) as client:
                until(lambda: (found := client.metadata([topic]).topics[topic].partitions) and all(map(condition, found)), client)


def place(lab: Lab, topic: str, *replicas: int) -> None:
    """Put a topic with one partition on these brokers."""
    lab.reassign(topic, 0, replicas)
    await_metadata(lab, topic, lambda partition: partition.replicas == replicas and len(partition.isr) == len(replicas))

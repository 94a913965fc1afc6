"""Compares share group throughput with Apache Kafka (requires a JDK and Maven).

    python -m tests.benchmarks.share_groups [--runs 5] [--scale 1] [--brokers 1] [--no-kafka]

Both clusters stay up, and runs alternate between them. In each run a new group reads a four-partition topic with librdkafka's share
consumers, which accept every record. All delivery settings are Kafka's defaults. Time is measured from the first record to the last.
"""

import argparse
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Final

from confluent_kafka import Producer, ShareConsumer
from confluent_kafka.admin import AdminClient

from tests.benchmarks.bench import Ours, load, machine
from tests.benchmarks.table import Side, Table
from tests.support.apache import apache_kafka
from tests.support.clients.share_member import configure_group

TOPIC: Final = "jobs"
PARTITIONS: Final = 4
RECORDS: Final = 400_000
RECORD_BYTES: Final = 100
WARM_UP_RUNS: Final = 3
"""Allows for JIT compilation in the JVMs."""
WAIT_S: Final = 120.0
SETTINGS: Final = {
    "offsets.topic.num.partitions": "1",
    "share.coordinator.state.topic.num.partitions": "3",
    # Frequent heartbeats give all members their partitions at about the same time.
    "group.share.min.heartbeat.interval.ms": "100",
    "group.share.heartbeat.interval.ms": "200",
    "group.share.assignment.interval.ms": "0",
}


def fill(bootstrap: str, records: int, replicas: int) -> None:
    """Produce with the Java producer's default batch size. librdkafka's default batches would exceed a partition's 2,000 record locks."""
    load("create", bootstrap, TOPIC, str(PARTITIONS), str(replicas))
    producer = Producer({"bootstrap.servers": bootstrap, "batch.size": 16_384, "linger.ms": 100, "queue.buffering.max.messages": 0})
    value = bytes(RECORD_BYTES)
    for number in range(records):
        producer.produce(TOPIC, value, partition=number % PARTITIONS)
    assert producer.flush(WAIT_S) == 0


def records_per_second(bootstrap: str, group: str, consumers: int, records: int) -> float:
    configure_group(AdminClient({"bootstrap.servers": bootstrap}), group, {"share.auto.offset.reset": "earliest"})
    counts, times, deadline = [0] * consumers, [], time.monotonic() + WAIT_S

    def consume(number: int) -> None:
        with ShareConsumer({"bootstrap.servers": bootstrap, "group.id": group, "log_level": 3}) as consumer:
            consumer.subscribe([TOPIC])
            while sum(counts) < records and time.monotonic() < deadline:
                # Near the end of the run, a closing consumer releases its last records to the remaining consumers.
                if (messages := consumer.poll(0.1)) and sum(counts) < records:
                    counts[number] += len(messages)
                    times.append(time.monotonic())

    with ThreadPoolExecutor(consumers) as pool:
        list(pool.map(consume, range(consumers)))
    assert sum(counts) == records, f"{sum(counts)} deliveries of {records} records"
    return records / (max(times) - min(times))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--scale", type=float, default=1.0, help="multiplier for the number of records")
    parser.add_argument("--brokers", type=int, choices=(1, 3), default=1)
    parser.add_argument("--no-kafka", action="store_true", help="skip the comparison with Apache Kafka")
    options = parser.parse_args()
    records, table = int(RECORDS * options.scale), Table()
    replicas = {"replication.factor": options.brokers, "min.isr": min(2, options.brokers)}
    config = SETTINGS | {f"share.coordinator.state.topic.{name}": str(value) for name, value in replicas.items()}
    with ExitStack() as stack:
        sides: dict[Side, str] = {"ours": stack.enter_context(Ours(brokers=options.brokers, config=config)).bootstrap}
        if not options.no_kafka and apache_kafka.missing() is None:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="kafkalab-bench-")))
            sides["Kafka"] = stack.enter_context(apache_kafka.ApacheKafka(folder, options.brokers, config)).bootstrap_servers
            load("first", sides["Kafka"], "first", str(options.brokers))
        for bootstrap in sides.values():
            fill(bootstrap, records, options.brokers)
        for run in range(-min(WARM_UP_RUNS, options.runs), options.runs):
            for consumers in (1, 8):
                for side, bootstrap in sides.items():
                    rate = records_per_second(bootstrap, f"workers-{consumers}-{run}", consumers, records)
                    if run >= 0:
                        table.add(f"share consumption, {consumers} consumer{'s' * (consumers > 1)}", "records/s", rate, side)
    print(f"{machine()}; medians of {options.runs} runs.\n\n{table.pair_markdown('KafkaLab', 'Apache Kafka')}")


if __name__ == "__main__":
    main()

"""Measures a trace over 1 KB records in 100 topics, a third of them Avro.

python -m tests.benchmarks.tracing [--millions 1] [--codec lz4] [VALUE ...]

The nodes run in their own processes, and the search runs as it does in the app's reader process. Each topic needs 10 MB of temporary disk
space per million records.
"""

import argparse
import json
import random
import threading
import time

import psutil

from kafkalab import Lab
from kafkalab.analysis.trace.results import RECORDS_DEFAULT, Trace, TraceSubject
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import check
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.compression import Codec
from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress, open_format
from kafkalab.records.formats.registry import registry_at
from kafkalab.records.tracing.live import LiveTrace
from kafkalab.records.tracing.search import TraceSource

TOPICS = 100
PARTITIONS = 3
BATCH_RECORDS = 16
"""As many as fit in a batch of the Java producer's default size."""
DISTINCT_BATCHES = 100
FIELDS = {"order_id": "string", "customer": "string", "number": "long", "total_cents": "long", "note": "string"}
SCHEMA = {"type": "record", "name": "Order", "fields": [{"name": name, "type": kind} for name, kind in FIELDS.items()]}
RECENT = {"order_id": "ORD-10212", "customer": "alice", "number": 10212}
"""The order in the last batch of every tenth topic."""
OLD = {"order_id": "ORD-10001"}
"""The order in the first batch of every tenth topic."""
VALUES = ("ORD-10212", "ORD-10001", "10212", "alice", "standard")
"""The last value is in every record."""


def order(chance: random.Random) -> dict[str, object]:
    number = chance.randrange(100_000, 1_000_000)
    words = (chance.randbytes(chance.randint(2, 5)).hex() for _ in range(112))
    note = " ".join(("standard", *words))
    return {"order_id": f"ORD-{number}", "customer": f"c-{number % 977}", "number": number, "total_cents": 2 * number, "note": note}


def fill(lab: Lab, registry: RegistryAddress, records: int, codec: int) -> None:
    chance = random.Random(1)
    schema_id = registry_at(registry).request("POST", "/subjects/orders-value/versions", {"schema": json.dumps(SCHEMA)})["id"]
    formats = open_format(FormatChoice(FormatKind.REGISTRY, registry=registry, schema_id=schema_id)), open_format(FormatChoice())

    def batch(kind: int, special: dict[str, object]) -> bytes:
        orders = [order(chance) | special, *(order(chance) for _ in range(BATCH_RECORDS - 1))]
        now_ms, encode = round(time.time() * 1000), formats[kind].encode
        return build_batch([Record(0, now_ms, str(each["order_id"]).encode(), encode(json.dumps(each))) for each in orders], codec=codec)

    ordinary = [[batch(kind, {}) for _ in range(DISTINCT_BATCHES)] for kind in (0, 1)]
    rounds = -(-records // (TOPICS * PARTITIONS * BATCH_RECORDS))
    with KafkaClient(lab.bootstrap_servers, "orders", request_timeout_s=60) as client:
        for number in range(TOPICS):
            topic, kind = f"topic-{number:02}", min(1, number % 3)
            lab.create_topic(topic, PARTITIONS, replication_factor=1)
            leader = client.retry(lambda: client.leader(TopicPartition(topic, 0)))  # noqa: B023
            for step in range(rounds):
                batches = dict(enumerate(chance.sample(ordinary[kind], PARTITIONS)))
                if number % 10 == 9 and step in (0, rounds - 1):
                    batches[0] = batch(kind, RECENT if step else OLD)
                response = client.send(leader, ApiKey.PRODUCE, produce_body(topic, batches, 60_000), version_max=12)
                for partition in response.responses[0].partition_responses:
                    check(partition.error_code)


def nodes_cpu_s() -> float:
    return sum(sum(child.cpu_times()[:2]) for child in psutil.Process().children(recursive=True))


def measure(lab: Lab, source: TraceSource, value: str) -> None:
    process, done = psutil.Process(), threading.Event()
    states: list[tuple[float, float, Trace]] = []

    def note(trace: Trace) -> None:
        states.append((time.monotonic() - began_s, time.thread_time() + nodes_cpu_s() - nodes_s, trace))
        if not trace.is_searching:
            own_s.append(time.thread_time())
            done.set()

    own_s: list[float] = []
    began_s, nodes_s, peak = time.monotonic(), nodes_cpu_s(), (resident := process.memory_info().rss)
    LiveTrace(source, TraceSubject(value), RECORDS_DEFAULT, note, is_live=False).thread.start()
    while not done.wait(0.05):
        peak = max(peak, process.memory_info().rss)
    first_s, first_cpu_s, _ = next((state for state in states if state[2].records), states[-1])
    all_s, all_cpu_s, trace = states[-1]
    assert not trace.problems, trace.problems
    before_s = time.process_time()
    assert all(record.writer for record in lab.trace_activity(trace).records)
    print(
        f"{value}: {len(trace.records)}{'+' if trace.is_truncated else ''} records in {trace.searched:,}; "
        f"first after {first_s:.2f} s ({first_cpu_s:.2f} s CPU), all after {all_s:.1f} s ({all_cpu_s:.1f} s CPU, search {own_s[0]:.1f} s); "
        f"memory +{(peak - resident) / 1e6:.0f} MB; writers and readers {(time.process_time() - before_s) * 1000:.0f} ms CPU",
        flush=True,
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("values", nargs="*", default=VALUES)
    parser.add_argument("--millions", type=float, default=1)
    parser.add_argument("--codec", choices=[codec.name.lower() for codec in Codec], default="none")
    arguments = parser.parse_args()
    with Lab(brokers=1, controllers=1, combined=True, isolation="process", schema_registry=True, capture_mb=0) as lab:
        registry = RegistryAddress(lab.schema_registry_url)
        fill(lab, registry, round(arguments.millions * 1e6), Codec[arguments.codec.upper()])
        lab.capture()
        for value in arguments.values:
            measure(lab, TraceSource(lab.bootstrap_servers, registry=registry), value)


if __name__ == "__main__":
    main()

"""Compares traces with the logs of the services in a pipeline, which loses a broker while it runs."""

import json
import random
import shutil
import sys
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from kafkalab import Lab
from tests.support.clients.program import Program
from tests.support.waiting import WAIT_S, wait_for

ORDERS = 400
CLOCK_TOLERANCE_MS = 250
CONSUMERS = {"payments": ("orders", "payments"), "shipping": ("payments", "shipments"), "audit": ("orders", "")}


def log_of(program: Program) -> list[dict[str, Any]]:
    return [json.loads(line) for line in program.said.splitlines() if line.startswith("{")]


@pytest.mark.thorough
def test_the_traces_of_random_orders_equal_the_logs_of_the_services(tmp_path: Path) -> None:
    config = {"offsets.topic.num.partitions": 3, "group.initial.rebalance.delay.ms": 0}
    with Lab(controllers=1, capture_mb=0.2, config=config) as lab, ExitStack() as stack:

        def start(name: str, source: str, target: str) -> Program:
            script = shutil.copy(Path(__file__).with_name("service.py"), tmp_path / f"{name}.py")
            command = [sys.executable, str(script), lab.bootstrap_servers, name, source, target]
            return stack.enter_context(Program(command, tmp_path / f"{name}.log"))

        for topic in ("orders", "payments", "shipments", "orders-dlt"):
            lab.create_topic(topic, 3)
        services = {name: start(name, *topics) for name, topics in CONSUMERS.items()}
        for group in CONSUMERS:
            lab.wait_for_group(group, 1, timeout=2 * WAIT_S)
        shop = services["shop"] = start("shop", str(ORDERS), "orders")
        wait_for(lambda: len(log_of(services["shipping"])) > ORDERS // 4, "the first shipments")
        lab.kill(lab.wait_for_leader("orders"))
        shop.finish()
        for group in CONSUMERS:
            lab.wait_for_no_lag(group, timeout=4 * WAIT_S)
        logs = [entry | {"service": name} for name, program in services.items() for entry in log_of(program)]
        assert min(row.at_ms for row in lab.requests("Produce")) > log_of(shop)[0]["at_ms"], "the capture has wrapped"
        traces = {order: lab.trace(str(order)) for order in random.Random(1).sample(range(1, ORDERS + 1), 100)}

    for order, trace in traces.items():
        written = {tuple(entry["position"]): entry for entry in logs if (entry["order"], entry["action"]) == (order, "wrote")}
        assert not trace.problems
        assert {record.position: record.writer for record in trace.records} == {
            position: f"{entry['service']}.py" for position, entry in written.items()
        }
        path = ["orders", "orders-dlt"] if order % 10 == 3 else ["orders", "payments", "shipments"]
        assert list(dict.fromkeys(record.topic for record in trace.records)) == path, "\n".join(map(str, trace.records))
        for record in trace.records:
            reads = [entry for entry in logs if (entry["action"], tuple(entry["position"])) == ("read", record.position)]
            assert {(reader.application, reader.group) for reader in record.readers} == {
                (f"{entry['service']}.py", entry["service"]) for entry in reads
            }
            for reader in record.readers:
                assert reader.state == ("dead-lettered" if (reader.group, order % 10) == ("payments", 3) else "committed")
                read_ms = [entry["at_ms"] for entry in reads if entry["service"] == reader.group]
                assert reader.fetch_count >= len(read_ms)
                assert reader.fetched_ms is None or record.timestamp_ms <= reader.fetched_ms <= read_ms[0] + CLOCK_TOLERANCE_MS
                assert reader.committed_ms is None or reader.committed_ms >= read_ms[0] - CLOCK_TOLERANCE_MS
    readers = [reader for trace in traces.values() for record in trace.records for reader in record.readers]
    assert sum(reader.fetched_ms is not None and reader.committed_ms is not None for reader in readers) > len(readers) / 2

"""Tests for a cluster limited to 256 open files, the default in macOS shells."""

import subprocess
import sys
from pathlib import Path

import pytest

PARTITIONS = 80
SCRIPT = """
import resource, sys
resource.setrlimit(resource.RLIMIT_NOFILE, (256, 256))
from confluent_kafka import Producer
from kafkalab import Lab

partitions = int(sys.argv[1])
with Lab(brokers=3, data_dir=sys.argv[2]) as lab:
    lab.create_topic("t", partitions=partitions)
    failed = []

    def told(error, _message):
        if error is not None:
            failed.append(error)

    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "log_level": 0, "message.timeout.ms": 60_000})
    for number in range(partitions * 3):
        producer.produce("t", b"x" * 100, partition=number % partitions, on_delivery=told)
    left = producer.flush(60)
    crashed = [node.node_id for node in lab.describe().nodes if node.state == "crashed"]
    print(f"left: {left}, failed: {len(failed)}, crashed nodes: {crashed}")
"""


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such limit")
def test_more_logs_than_descriptors(tmp_path: Path) -> None:
    ended = subprocess.run([sys.executable, "-c", SCRIPT, str(PARTITIONS), str(tmp_path)], capture_output=True, text=True, check=False)
    assert ended.stdout == "left: 0, failed: 0, crashed nodes: []\n", ended.stderr
    assert "Too many open files" not in ended.stderr

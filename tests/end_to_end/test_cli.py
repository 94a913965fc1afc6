"""The ``kafkalab`` command runs an application against a cluster of its own, and reports on it."""

import subprocess
import sys

APPLICATION = """
import os, sys
from confluent_kafka import Producer

with Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}) as producer:
    for number in range(17):
        producer.produce("orders", str(number))
sys.exit(7)
"""


def test_exec_counts_the_records_and_returns_the_exit_status(tmp_path):
    (tmp_path / "shop.py").write_text(APPLICATION, encoding="utf-8")
    command = [sys.executable, "-m", "kafkalab", "exec", "--topic", "orders", "--", sys.executable, "shop.py"]
    ended = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
    assert ended.returncode == 7, ended.stderr
    assert "orders: 17 acknowledged" in ended.stderr

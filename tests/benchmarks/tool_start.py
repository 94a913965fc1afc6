"""Measures the total run time of CLI tools against a running cluster: ``python -m tests.benchmarks.tool_start [--kafka]``.

With ``--kafka``, Apache Kafka's tools run the same command lines against the same cluster.
"""

import os
import statistics
import subprocess
import sys
import time

from kafkalab import Lab
from kafkalab.cli.tools.launchers import own_command
from tests.support.apache.apache_kafka import java
from tests.support.apache.apache_tools import MAIN_CLASSES

LINES = (
    "topics --list",
    "topics --describe --topic orders",
    "topics --create --if-not-exists --topic orders",
    "configs --describe --all --topic orders",
    "consumer-groups --list",
    "get-offsets --topic orders",
)


def measure(command: list[str], runs: int) -> str:
    """Return the median elapsed time and the mean CPU time (not available on Windows)."""
    times, before = [], sum(os.times()[2:4])
    for _ in range(runs):
        began = time.perf_counter()
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        times.append(time.perf_counter() - began)
    return f"{statistics.median(times):.3f} s ({(sum(os.times()[2:4]) - before) / runs:.3f} s of CPU time)"


def main() -> None:
    with Lab(brokers=1, controllers=1) as lab:
        lab.create_topic("orders", partitions=3)
        print(f"{'Python alone':48}{measure([sys.executable, '-c', ''], 9)}")
        for line in LINES:
            name, *words = *line.split(), "--bootstrap-server", lab.bootstrap_servers
            theirs = f"   Kafka's: {measure(java(MAIN_CLASSES[name], *words), 3)}" if "--kafka" in sys.argv else ""
            print(f"{line:48}{measure([*own_command(), name, *words], 9)}{theirs}")


if __name__ == "__main__":
    main()

"""Measures how soon ten instances of a Streams application settle on 200 tasks, compared with Apache Kafka. Requires a JDK and Maven.

    python -m tests.benchmarks.streams [--runs 3] [--instances 10] [--tasks 200] [--heartbeat-ms 500]

Each cluster has one node. Runs alternate between the clusters after one warm-up run each, and all instances share a JVM. The first result
includes creating the internal topics, and Kafka's initial delay of 3 s.
"""

import argparse
import subprocess
import tempfile
from contextlib import ExitStack
from pathlib import Path

from tests.benchmarks.bench import START, machine
from tests.benchmarks.table import Side, Table
from tests.support.apache import apache_kafka

SIDES: tuple[Side, Side] = ("ours", "Kafka")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--instances", type=int, default=10)
    parser.add_argument("--tasks", type=int, default=200)
    parser.add_argument("--heartbeat-ms", default="500", help="heartbeat interval; Kafka's default of 5000 would dominate the result")
    options = parser.parse_args()
    settings = {f"group.streams.{bound}heartbeat.interval.ms": options.heartbeat_ms for bound in ("", "min.")}
    # Prevent sessions left over from earlier runs from expiring during a later run.
    settings |= {f"group.streams.{bound}session.timeout.ms": "600000" for bound in ("", "max.")}
    names = (f"{options.instances} instances start and settle on {options.tasks} tasks", "they settle after one has left")
    table = Table()
    with ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="kafkalab-bench-"))
        clusters = {side: stack.enter_context(START[side](1, settings))[0] for side in SIDES}
        source, jars = Path(__file__).with_name("StreamsSettle.java"), apache_kafka.classpath(profile="streams-tests")
        command = apache_kafka.java_client(str(source), str(options.instances), str(options.tasks), folder, jars=jars)
        client = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        stack.callback(client.kill)
        assert client.stdout is not None
        for run in range(options.runs + 1):
            for side in SIDES:
                print(clusters[side].bootstrap, f"words-{run}", file=client.stdin, flush=True)
                for name, seconds in zip(names, client.stdout.readline().split(), strict=True):
                    if run:
                        table.add(name, "s", float(seconds), side)
    print(f"{machine()}; medians of {options.runs} runs; a heartbeat every {options.heartbeat_ms} ms.\n")
    print(table.pair_markdown("KafkaLab", f"Apache Kafka {apache_kafka.VERSION}"))


if __name__ == "__main__":
    main()

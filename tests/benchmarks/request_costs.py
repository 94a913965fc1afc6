"""Measures CPU time and context switches per request on a cluster of 3 + 3 nodes, along with the client's throughput.

    python request_costs.py [--only WORD ...] [--runs N] [--scale X] [COMMAND ...]

Each command starts a cluster, for example "/path/to/.venv/bin/python -m kafkalab serve --isolation process". Runs alternate between the
clusters, so that noise affects them equally. Results are medians. Linux only, because the counters come from /proc.
"""

import argparse
import io
import json
import re
import shlex
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, redirect_stdout
from pathlib import Path
from typing import NamedTuple

import psutil

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from tests.benchmarks import load


class Load(NamedTuple):
    """A workload. ``run`` takes the bootstrap servers and a number of units; its output includes the metric named by ``figure``."""

    name: str
    units: int
    unit: str
    figure: str
    run: Callable[[str, int], None]
    prepare: Callable[[str, int], None] = lambda at, n: None
    """Called once before the runs, with the same arguments."""


TOPICS = {"plain": ("1", "1"), "large": ("1", "1"), "replicated": ("3", "3"), "stored": ("1", "1")}
"""Partitions and replication factor."""
LOADS = (
    Load("single-rf1", 3_000, "request", "requests_per_second", lambda at, n: load.single(at, "plain", str(n), "1")),
    Load("pipelined-rf1", 6_000, "request", "requests_per_second", lambda at, n: load.pipelined(at, "plain", str(n), "1")),
    Load("single-rf3", 800, "request", "requests_per_second", lambda at, n: load.single(at, "replicated", str(n), "all")),
    Load("1kb-rf1", 100, "MB", "mb_per_second", lambda at, n: load.batch(at, "large", str(n * 1_000), "1000", "1")),
    Load("1kb-rf3", 60, "MB", "mb_per_second", lambda at, n: load.batch(at, "replicated", str(n * 1_000), "1000", "all")),
    Load("100b-rf1", 40, "MB", "mb_per_second", lambda at, n: load.batch(at, "plain", str(n * 10_000), "100", "1")),
    Load(
        "consume-1kb",
        200,
        "MB",
        "mb_per_second",
        lambda at, n: load.consume(at, "stored", str(n * 1_000)),
        lambda at, n: load.batch(at, "stored", str(n * 1_000), "1000", "1"),
    ),
    Load("commits", 3_000, "commit", "p99_ms", lambda at, n: load.commits(at, "plain", str(n / 1_000), "1000", "100")),
)


@contextmanager
def serving(command: str) -> Iterator[tuple[int, str]]:
    """Start a cluster and create the benchmark topics. Yields the cluster's process id and bootstrap servers."""
    words = [*shlex.split(command), "--port", "0", "--brokers", "3", "--controllers", "3"]
    # Run in another directory, so that "python -m" does not import the package from the current one.
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, cwd=tempfile.gettempdir()) as process:
        try:
            assert process.stdout is not None
            bootstrap = next(found[1] for line in process.stdout if (found := re.match(r"READY bootstrap=(\S+)", line)))
            with redirect_stdout(io.StringIO()):
                for topic, shape in TOPICS.items():
                    load.create(bootstrap, topic, *shape)
            yield process.pid, bootstrap
        finally:
            process.terminate()
            process.communicate()


def used(pid: int) -> tuple[float, int]:
    """Return the CPU time in microseconds and the number of context switches, summed over all threads in a process and its children."""
    pids = [pid, *(child.pid for child in psutil.Process(pid).children(recursive=True))]
    rows = [
        path.read_text(encoding="utf-8").split() for process_id in pids for path in Path(f"/proc/{process_id}/task").glob("*/schedstat")
    ]
    return sum(int(row[0]) for row in rows) / 1_000, sum(int(row[2]) for row in rows)


def measure(load: Load, units: int, pid: int, bootstrap: str) -> tuple[float, float, float]:
    """Return the microseconds and context switches per unit, and the client's metric."""
    time_before, switches_before = used(pid)
    with redirect_stdout(io.StringIO()) as printed:
        load.run(bootstrap, units)
    time_after, switches_after = used(pid)
    result = json.loads(printed.getvalue())
    assert not result["failed"], result
    return (time_after - time_before) / units, (switches_after - switches_before) / units, result[load.figure]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commands", nargs="*", default=[shlex.join([sys.executable, "-m", "kafkalab", "serve"])])
    parser.add_argument("--only", action="append", help="the loads with this word in their names")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--scale", type=float, default=1.0)
    options = parser.parse_args()
    with ExitStack() as stack:
        clusters = [stack.enter_context(serving(command)) for command in options.commands]
        for workload in LOADS:
            if options.only and not any(word in workload.name for word in options.only):
                continue
            units = int(workload.units * options.scale)
            with redirect_stdout(io.StringIO()):
                for _, bootstrap in clusters:
                    workload.prepare(bootstrap, units)
            runs = [[measure(workload, units, *cluster) for cluster in clusters] for _ in range(options.runs)]
            for number, results in enumerate(zip(*runs, strict=True), 1):
                micros, switches, figure = map(statistics.median, zip(*results, strict=True))
                costs = f"{micros:7.0f} µs and {switches:5.1f} switches a {workload.unit:8}"
                print(f"{workload.name:14} cluster {number}: {costs}{figure:9.1f} {workload.figure}", flush=True)


if __name__ == "__main__":
    main()

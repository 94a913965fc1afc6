"""Measures the app's memory beside a test suite that runs for a day, on a virtual clock. It takes more than an hour.

python -m tests.benchmarks.virtual_day [HOURS]

There is one test for every two seconds, and each creates and deletes a topic, a group and a client. As in the app, the cluster and the
window's model run in separate processes. The total is the resident memory of the real app after its start, plus what these two processes
have gained.

The exit status is 1 if the total exceeds 500 MB after 24 hours, or grows by more than 1 MB an hour after that.
"""

import argparse
import math
import multiprocessing
import sys
import tempfile
import time
from multiprocessing.connection import Connection
from pathlib import Path
from typing import TYPE_CHECKING

import psutil

from kafkalab.common.processes.collector import collect_rarely

if TYPE_CHECKING:
    from kafkalab.ui.app import DesktopApp

DAY_HOURS = 24
TOTAL_MB_MAX = 500
GROWTH_MB_PER_HOUR_MAX = 1
TESTS_AT_ONCE = 15
"""Tests that run side by side share the requests between the nodes, which take most of the time."""
SETTLE_S = 10.0
IN_MEMORY = Path("/dev/shm")


def resident_mb(process: psutil.Process) -> float:
    return process.memory_info().rss / 1e6


def run_real_app(pipe: Connection) -> None:
    """Send the resident memory of the app's processes after its start."""
    from tests.benchmarks.window_figures import Steps, run_program, until_ready

    def course(program: DesktopApp) -> Steps:
        yield from until_ready(program)
        yield SETTLE_S
        pipe.send(sum(map(resident_mb, [psutil.Process(), *psutil.Process().children(recursive=True)])))
        program.window.leave()

    run_program(course)


def run_model(pipe: Connection) -> None:
    """Apply batches of telemetry, as a resting window does. Answer None once all earlier batches are applied."""
    from kafkalab.ui.model.cluster import ClusterModel
    from kafkalab.ui.model.rewind.history import ModelHistory

    collect_rarely()
    history = ModelHistory(ClusterModel())
    history.is_resting = True
    while True:
        batch = pipe.recv()
        if batch is None:
            pipe.send(None)
        else:
            history.apply(*batch)
            # A window packs its checkpoints in the many frames that it has between two of these batches.
            history.checkpoints[-1].pack(math.inf)


def start(target) -> tuple[multiprocessing.Process, Connection]:
    ours, theirs = multiprocessing.Pipe()
    process = multiprocessing.get_context("spawn").Process(target=target, args=[theirs])
    process.start()
    theirs.close()
    return process, ours


def measure(hours: int, app_mb: float, model: psutil.Process, pipe: Connection) -> list[float]:
    """Return the total at the start and after each hour."""
    from tests.support.memory.virtual_suite import TESTS_PER_HOUR, virtual_suite

    def sample() -> tuple[float, float]:
        pipe.send(None)
        pipe.recv()
        return resident_mb(psutil.Process()), resident_mb(model)

    parent = IN_MEMORY if IN_MEMORY.is_dir() else None
    with tempfile.TemporaryDirectory(prefix="kafkalab-day-", dir=parent) as directory, virtual_suite(Path(directory)) as suite:
        reader = suite.hub.open_reader()
        suite.on_round = lambda wall_ms: pipe.send((*reader.drain(), wall_ms))
        suite.idle(SETTLE_S * 1000)
        collect_rarely()
        first_cluster_mb, first_model_mb = sample()
        began_s = time.perf_counter()
        totals = [app_mb]
        for hour in range(1, hours + 1):
            for _ in range(TESTS_PER_HOUR // TESTS_AT_ONCE):
                suite.run_tests(TESTS_AT_ONCE)
            cluster_mb, model_mb = sample()
            cluster_mb -= first_cluster_mb
            model_mb -= first_model_mb
            totals.append(app_mb + cluster_mb + model_mb)
            minutes = (time.perf_counter() - began_s) / 60
            print(
                f"hour {hour:2}: {totals[-1]:5.1f} MB   cluster {cluster_mb:+6.1f}   model {model_mb:+6.1f}   ({minutes:.0f} min)",
                flush=True,
            )
    return totals


def measure_start() -> float:
    app, pipe = start(run_real_app)
    app_mb = pipe.recv()
    app.join()
    return app_mb


def main(hours: int) -> bool:
    """Return whether the goals are met."""
    # In a new checkout, the first start compiles the bytecode, and keeps some of the compiler's memory.
    first_mb = measure_start()
    app_mb = measure_start()
    print(f"the real app after its start: {app_mb:.1f} MB (first start: {first_mb:.1f} MB)", flush=True)
    model, pipe = start(run_model)
    try:
        totals = measure(hours, app_mb, psutil.Process(model.pid), pipe)
    finally:
        model.kill()
    if hours <= DAY_HOURS:
        return totals[-1] <= TOTAL_MB_MAX
    growth = (totals[-1] - totals[DAY_HOURS]) / (hours - DAY_HOURS)
    print(f"after a day: {totals[DAY_HOURS]:.0f} MB, and then {growth:+.1f} MB an hour")
    return totals[DAY_HOURS] <= TOTAL_MB_MAX and growth <= GROWTH_MB_PER_HOUR_MAX


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("hours", nargs="?", type=int, default=28, help="the virtual duration")
    sys.exit(not main(parser.parse_args().hours))

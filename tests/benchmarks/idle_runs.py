"""Measures the CPU and memory that KafkaLab adds for six idle programs. To measure another checkout, put it on ``PYTHONPATH``.

The programs only sleep, and are left out. The cluster runs in this process, and its share is the rise above its idle CPU usage.
"""

import os
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, closing
from typing import Final, NamedTuple

import psutil

from kafkalab import Lab
from kafkalab.runner.background import BackgroundRuns

PROGRAMS: Final = 6
WARM_UP_S: Final = 40
MEASURED_S: Final = 30
COMMAND: Final = [sys.executable, "-c", "import time; time.sleep(600)"]


class Usage(NamedTuple):
    cluster_percent: float
    runners_percent: float
    processes: int
    resident_mb: float


def cpu_s(*processes: psutil.Process) -> float:
    return sum(process.cpu_times().user + process.cpu_times().system for process in processes)


def measure() -> Usage:
    cluster = psutil.Process()
    runners = [process for process in cluster.children(recursive=True) if process.cmdline() != COMMAND]
    cluster_s = cpu_s(cluster)
    runners_s = cpu_s(*runners)
    time.sleep(MEASURED_S)
    return Usage(
        cluster_percent=100 * (cpu_s(cluster) - cluster_s) / MEASURED_S,
        runners_percent=100 * (cpu_s(*runners) - runners_s) / MEASURED_S,
        processes=len(runners),
        resident_mb=sum(process.memory_info().rss for process in runners) / 1e6,
    )


def start_from_app(lab: Lab, directory: str, stack: ExitStack) -> None:
    runs = stack.enter_context(closing(BackgroundRuns(lab.control_url, lab.control_token)))
    for _ in range(PROGRAMS):
        runs.start(COMMAND, directory, {}, has_python_hook=True)


def start_from_shell(lab: Lab, directory: str, stack: ExitStack) -> None:
    environment = {**os.environ, "KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token}
    command = [sys.executable, "-m", "kafkalab", "run", "--quiet", "--", *COMMAND]
    for _ in range(PROGRAMS):
        process = stack.enter_context(
            subprocess.Popen(command, cwd=directory, env=environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        )
        stack.callback(process.terminate)


def main() -> None:
    with Lab(brokers=1, controllers=1, combined=True, control=True) as lab, tempfile.TemporaryDirectory() as directory:
        lab.capture()
        time.sleep(WARM_UP_S / 4)
        idle = measure()
        for name, start in {"Run…": start_from_app, "kafkalab run": start_from_shell}.items():
            with ExitStack() as stack:
                start(lab, directory, stack)
                time.sleep(WARM_UP_S)
                assert sum(run.is_running for run in lab.runs()) == PROGRAMS
                usage = measure()
            print(
                f"{name:14}runners {usage.runners_percent:.1f}% of a core, cluster {usage.cluster_percent - idle.cluster_percent:+.1f}%, "
                f"{usage.processes} processes, {usage.resident_mb:.0f} MB"
            )


if __name__ == "__main__":
    main()

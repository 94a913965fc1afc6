"""Measures the app's CPU usage (as a share of one core) and memory when idle, with demo traffic, a project or a test suite.

python -m tests.benchmarks.quiet [SECONDS] [--traffic demo|project|suite] [--memory MINUTES]

With demo traffic, the app shows its first screen, the Flow diagram of the demo topic. To include the cost of presenting its frames, run it
on a display, such as Xvfb, with QT_QPA_PLATFORM=xcb.

To measure another checkout, run this file from that checkout's root directory, in its environment:

PYTHONPATH=. python PATH/TO/quiet.py --traffic project

The engine's share includes the demo clients, which run in its process. The project's clients are not counted. Resident memory
counts the libraries that both processes use twice.
"""

import argparse
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import psutil

from tests.benchmarks.window_figures import Steps, run_program, until, until_ready

if TYPE_CHECKING:
    from kafkalab.ui.app import DesktopApp

WATCH_S = 12.0
SETTLE_S = 5.0
JOIN_S = 15.0
"""The time allowed for all consumers to join their groups."""


def watch(program: DesktopApp, children: list[psutil.Process], name: str, seconds: float) -> Iterator[float]:
    window = psutil.Process()

    def counters() -> tuple[float, ...]:
        records = sum(
            partition.high_watermark
            for topic in program.cluster.topics.values()
            if not topic.internal
            for partition in topic.partitions.values()
        )
        return time.monotonic(), time.process_time(), sum(sum(child.cpu_times()[:2]) for child in children), records

    frames: list[float] = []
    counting = program.window.context.painted.connect(frames.append)
    before = counters()
    yield seconds
    span_s, window_s, engine_s, records = (now - then for now, then in zip(counters(), before, strict=True))
    program.window.context.disconnect(counting)
    print(
        f"{name:18} total {100 * (window_s + engine_s) / span_s:4.1f} %"
        f"   window {100 * window_s / span_s:4.1f} % {window.memory_info().rss / 1e6:4.0f} MB"
        f"   engine {100 * engine_s / span_s:4.1f} % {sum(child.memory_info().rss for child in children) / 1e6:4.0f} MB"
        f"   {records / span_s:4.0f} records/s {len(frames) / span_s:3.0f} frames/s",
        flush=True,
    )


@contextmanager
def traffic(program: DesktopApp, kind: str) -> Iterator[None]:
    if kind == "demo":
        program.gateway.start_workload()
        yield
        return
    script = Path(__file__).with_name(f"{kind}_traffic.py")
    with subprocess.Popen([sys.executable, script, program.gateway.bootstrap_servers()]) as clients:
        try:
            yield
            assert clients.poll() is None, "the clients ran until the end"
        finally:
            clients.terminate()


@contextmanager
def other_window() -> Iterator[None]:
    """Make a small window the active one, as when the user types in a terminal next to the app."""
    from PySide6.QtWidgets import QWidget

    window = QWidget()
    window.setGeometry(0, 0, 10, 10)
    window.show()
    window.activateWindow()
    try:
        yield
    finally:
        window.close()


def course(options: argparse.Namespace, program: DesktopApp) -> Steps:
    yield from until_ready(program)
    yield SETTLE_S
    # The charts keep moving for fifteen seconds after the startup check has written its record.
    yield from until(lambda: not any(program.cluster.produce_history.values))
    # List the child processes now, so that the process running the project's clients is not included.
    measure = partial(watch, program, psutil.Process().children(recursive=True))
    yield from measure("idle", options.seconds)
    with traffic(program, options.traffic):
        yield from until(lambda: program.cluster.fetch_rate)
        program.window.activateWindow()
        yield JOIN_S
        assert program.window.isActiveWindow(), "the app animates less while its window is not active"
        yield from measure(f"{options.traffic}, visible", options.seconds)
        with other_window():
            yield from until(lambda: not program.window.isActiveWindow())
            yield from measure(f"{options.traffic}, inactive", options.seconds)
        program.window.showMinimized()
        yield SETTLE_S
        yield from measure(f"{options.traffic}, minimized", options.seconds)
        program.window.showNormal()
        for minute in range(1, options.memory + 1):
            yield from measure(f"minute {minute}", 60)
    program.window.leave()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("seconds", nargs="?", type=float, default=WATCH_S, help="the duration of each measurement")
    parser.add_argument("--traffic", choices=("demo", "project", "suite"), default="demo", help="the clients to run")
    parser.add_argument("--memory", type=int, default=0, metavar="MINUTES", help="keep running, and print a sample every minute")
    run_program(partial(course, parser.parse_args()))

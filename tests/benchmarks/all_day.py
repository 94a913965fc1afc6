"""Measures what it costs to leave the app open, for all its processes together. It takes about four minutes.

python tests/benchmarks/all_day.py [CHECKOUT] [--seconds SECONDS]

- start: the CPU time from launch until the first record moves in the Flow view.
- memory: the resident memory on the first screen, which counts shared libraries once per process.
- demo: the CPU usage with demo traffic while another window has the focus, before and after the demo pauses.
- project: the same with the 40 topics of ``project_traffic.py``. Its clients are not counted.
- idle: the same project while its consumers wait and nothing is written.

The delays before the app rests and before the demo pauses are shortened. To compare two checkouts, alternate between them.
"""

import argparse
import compileall
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import psutil

if TYPE_CHECKING:
    from PySide6.QtWidgets import QWidget

    from kafkalab.ui.app import DesktopApp

WATCH_S = 20.0
SETTLE_S = 8.0
JOIN_S = 25.0
"""The time allowed for the other consumers to join their groups after the first."""
POLL_S = 0.05
TIMEOUT_S = 120.0

Steps = Iterator[float]
"""A measurement in the Qt thread. It yields the number of seconds to sleep."""


def report(name: str, total: str, parts: list[float]) -> None:
    shares = " + ".join(f"{part:.1f}" for part in parts)
    print(f"{name:22}{total.format(sum(parts)):>10}   ({shares})   load average {psutil.getloadavg()[0]:.1f}", flush=True)


def own_processes() -> list[psutil.Process]:
    """Return the window's process, followed by its children."""
    return [psutil.Process(), *psutil.Process().children(recursive=True)]


def cpu_times_s(processes: list[psutil.Process]) -> list[float]:
    return [times.user + times.system for times in map(psutil.Process.cpu_times, processes)]


def watch(name: str, processes: list[psutil.Process], seconds: float) -> Steps:
    yield SETTLE_S
    began_s = time.monotonic()
    before = cpu_times_s(processes)
    yield seconds
    span_s = time.monotonic() - began_s
    report(name, "{:.1f} %", [100 * (now - then) / span_s for now, then in zip(cpu_times_s(processes), before, strict=True)])


def until(condition: Callable[[], object]) -> Steps:
    deadline_s = time.monotonic() + TIMEOUT_S
    while not condition():
        assert time.monotonic() < deadline_s, "timed out"
        yield POLL_S


def shorten(delay: str) -> None:
    """Shorten one of the delays that decide when the app rests. Earlier releases do not have them."""
    with suppress(ImportError):
        from kafkalab.ui.bridge import attention

        setattr(attention, delay, 1.0)


def take_focus() -> QWidget:
    """Make a small window the active one, as when the user types in a terminal next to the app."""
    from PySide6.QtWidgets import QWidget

    window = QWidget()
    window.setGeometry(0, 0, 10, 10)
    window.show()
    window.activateWindow()
    shorten("UNATTENDED_AFTER_S")
    return window


def demo(program: DesktopApp, seconds: float) -> Steps:
    from kafkalab.ui.shell.services.flow import flow_page

    yield from until(lambda: program.cluster.produce_rate)
    view = flow_page(program.window.context).topic_page.view  # type: ignore[attr-defined]
    yield from until(lambda: view.moving)
    report("start", "{:.1f} s", cpu_times_s(own_processes()))
    yield seconds
    report("memory", "{:.0f} MB", [process.memory_info().rss / 1e6 for process in own_processes()])
    other = take_focus()
    yield from watch("demo, at first", own_processes(), seconds)
    shorten("ABANDONED_AFTER_S")
    yield SETTLE_S
    yield from watch("demo, after minutes", own_processes(), seconds)
    other.close()


def project(program: DesktopApp, seconds: float, *, is_idle: bool = False) -> Steps:
    yield from until(lambda: not program.gateway.under_way and program.gateway.bootstrap_servers())
    processes = own_processes()
    script = Path(__file__).with_name("project_traffic.py")
    flags = ["--idle"] if is_idle else []
    with subprocess.Popen([sys.executable, script, program.gateway.bootstrap_servers(), *flags]) as clients:
        try:
            yield from until(lambda: any(group.members for group in program.cluster.groups.values()))
            yield JOIN_S
            assert is_idle or program.cluster.fetch_rate, "the project is running"
            other = take_focus()
            yield from watch("idle project" if is_idle else "project", processes, seconds)
            other.close()
        finally:
            clients.terminate()


COURSES: dict[str, Callable[[DesktopApp, float], Steps]] = {"demo": demo, "project": project, "idle": partial(project, is_idle=True)}


def run_app(traffic: str, seconds: float) -> None:
    """Start as ``kafkalab app`` does. Importing the tests' helpers would add to the start and to the memory."""
    from kafkalab.cli.imports import long_lived_imports
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.lab.remote_host import start_host_process

    process = start_host_process()
    with long_lived_imports():
        from PySide6.QtCore import QTimer

        from kafkalab.ui.app import run

    def advance(program: DesktopApp, steps: Steps) -> None:
        sleep_s = None
        try:
            sleep_s = next(steps, None)
        finally:
            if sleep_s is None:
                program.window.leave()
            else:
                QTimer.singleShot(round(sleep_s * 1000), partial(advance, program, steps))

    def begin(program: DesktopApp) -> None:
        program.window.resize(1440, 900)
        advance(program, COURSES[traffic](program, seconds))

    with tempfile.TemporaryDirectory(prefix="kafkalab-figures-") as folder:
        settings = Path(folder, "window.ini")
        if traffic != "demo":
            settings.write_text("[General]\ntraffic=false\n", encoding="utf-8")
        run(ClusterOptions(data_dir=Path(folder, "data"), port=0), settings_file=settings, on_shown=begin, process=process)


def measure(checkout: Path, seconds: float) -> None:
    compileall.compile_dir(checkout / "kafkalab", quiet=1)
    # kio imports Hypothesis if it is available. Hide Hypothesis so that the environment matches a user's installation.
    paths = [checkout.resolve(), Path(__file__).resolve().parents[1] / "support" / "not_for_children"]
    environment = {"QT_QPA_PLATFORM": "offscreen", **os.environ, "PYTHONPATH": os.pathsep.join(map(str, paths))}
    for traffic in COURSES:
        subprocess.run([sys.executable, "-P", __file__, "--only", traffic, "--seconds", str(seconds)], env=environment, check=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkout", nargs="?", type=Path, default=Path(__file__).parents[2], help="the source directory to measure")
    parser.add_argument("--seconds", type=float, default=WATCH_S, help="the duration of each measurement")
    parser.add_argument("--only", choices=COURSES, help="measure one kind of traffic, with the kafkalab on PYTHONPATH")
    options = parser.parse_args()
    if options.only is None:
        measure(options.checkout, options.seconds)
    else:
        run_app(options.only, options.seconds)

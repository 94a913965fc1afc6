"""Counts the frames that the Flow view paints per second. Run it on a display, because the offscreen platform does not present frames.

QT_QPA_PLATFORM=xcb python -m tests.benchmarks.flow_frame_rate demo      the real app, while records of the demo traffic are moving
QT_QPA_PLATFORM=xcb python -m tests.benchmarks.flow_frame_rate project   400 topics and 100 applications, from synthetic telemetry
"""

import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import count, pairwise
from pathlib import Path
from statistics import quantiles
from typing import TYPE_CHECKING

from tests.benchmarks.window_figures import BEAT_MS, Steps, run_program, until, until_ready
from tests.support.window.pictures import flow_of

if TYPE_CHECKING:
    from kafkalab.ui.app import DesktopApp
    from kafkalab.ui.features.flow.canvas import Canvas

WATCH_S = 15.0
FRAMES_PER_SAMPLE = 15
"""The number of frames between two changes of the synthetic rates."""


@contextmanager
def counting(name: str, view: Canvas, is_animating: Callable[[], bool] = lambda: True) -> Iterator[None]:
    """Print the frame rate. Pauses in which nothing moves are left out."""
    frames: list[tuple[float, bool]] = []
    connection = view.painted.connect(lambda _: frames.append((time.perf_counter(), is_animating())))
    yield
    view.disconnect(connection)
    gaps_ms = [(end - start) * 1000 for (start, was_animating), (end, _) in pairwise(frames) if was_animating]
    print(f"{name:28} {1000 * len(gaps_ms) / sum(gaps_ms):3.0f} frames/s, p99 interval {quantiles(gaps_ms, n=100)[-1]:4.1f} ms", flush=True)


def watch_demo(program: DesktopApp) -> Steps:
    yield from until_ready(program)
    program.gateway.start_workload()
    view = flow_of(program.window).topic_page.view
    yield from until(lambda: program.cluster.fetch_rate and view.moving)
    with counting("demo traffic", view, lambda: bool(view.moving)):
        yield WATCH_S
    program.window.leave()


def watch_project() -> None:
    from PySide6.QtCore import QEventLoop, QRectF, Qt, QTimer
    from PySide6.QtWidgets import QApplication

    from kafkalab.common.processes.collector import collecting_rarely
    from tests.support.window.flow_samples import add_large_project
    from tests.support.window.rewinding import hand_fed_window
    from tests.ui.window.fakes import NotingHost

    QApplication([])
    with collecting_rarely(), tempfile.TemporaryDirectory() as directory, hand_fed_window(NotingHost(), Path(directory)) as window:
        add_large_project(window.cluster)
        flow_of(window).show_topic("")
        view, frame_numbers = flow_of(window).project_page.view, count()

        def zoom() -> None:
            frame = next(frame_numbers)
            view.zoom(0.1 if frame // 30 % 2 else -0.1, QRectF(view.rect()).center())
            if frame % FRAMES_PER_SAMPLE == 0:
                for application in window.cluster.applications.values():
                    for traffic in (*application.writes.values(), *application.reads.values()):
                        traffic.rate += 1
                view.refresh()
            view.invalidate()

        loop, timer = QEventLoop(), QTimer(timerType=Qt.TimerType.PreciseTimer)
        timer.timeout.connect(zoom)
        timer.start(BEAT_MS)
        QTimer.singleShot(int(WATCH_S * 1000), loop.quit)
        with counting("400 topics, zooming", view):
            loop.exec()
        timer.stop()


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["demo"]:
            run_program(watch_demo)
        case ["project"]:
            watch_project()
        case _:
            sys.exit(__doc__)

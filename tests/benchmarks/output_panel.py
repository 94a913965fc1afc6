"""Measures how long the combined output occupies the window while ten services print 1,000 lines a second in all.

The whole window gets telemetry on a virtual clock, so no line is left out as it would be by a runner. Each run's buffer is full from the
start. A step is the CPU time of the window's thread for a quarter of a second of output: the model, all visible views and their painting.
"""

import os
import statistics
import tempfile
import time
from collections.abc import Callable
from itertools import count
from pathlib import Path
from typing import Final

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")

from PySide6.QtWidgets import QApplication

from kafkalab.analysis.telemetry.evidence import ExceptionPrinted
from kafkalab.common.processes.collector import collecting_rarely
from kafkalab.engine.telemetry.events import Event
from kafkalab.ui.features.clients.output_panel import OutputPanel
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.parts.stage import CLIENTS
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.run_samples import KEY_ERROR, TRACEBACK, printed, run
from tests.support.window.telemetry_samples import SampleCluster
from tests.ui.window.test_main_window import NotingHost

SERVICES: Final = 10
STEP_MS: Final = 250
LINES_PER_STEP: Final = 25
STEPS: Final = 80
FORMATS: Final = (
    "2026-03-01T09:14:02.123Z  INFO 4711 --- [billing] [ntainer#0-0-C-1] com.example.shop.billing.Billing         : Billed order A-{0}",
    "09:14:02.123 [main] INFO  com.example.shop.Mailer - Mailed a receipt for orders-0@{0}",
    "2026-03-01 09:14:02,123 - shipping - INFO - shipped A-{0}",
    '{{"time":"2026-03-01T09:14:02.123Z","level":"info","logger":"checkout","msg":"order placed","order":"A-{0}"}}',
    "order A-{0} is ready",
)


class Flood:
    def __init__(self, window: MainWindow) -> None:
        self._window = window
        self._cluster = SampleCluster()
        self._numbers = count()
        feed(window, self._cluster, 1_000)
        for service in range(SERVICES):
            window.apply(window.history.apply([], run(id=f"run-{service}", name=f"service-{service}"), 0, self._cluster.now_ms))

    def step(self) -> None:
        self._cluster.advance(STEP_MS)
        now_ms = self._cluster.now_ms
        events: list[Event] = []
        for service in range(SERVICES):
            texts = [FORMATS[service % len(FORMATS)].format(next(self._numbers)) for _ in range(LINES_PER_STEP)]
            if service == 0:
                texts[-len(TRACEBACK) :] = TRACEBACK
                events.append(ExceptionPrinted(at_ms=now_ms, node_id=-1, run_id="run-0", exception=KEY_ERROR))
            events.append(printed(now_ms, *texts, run_id=f"run-{service}"))
        change = self._window.history.apply(events, {}, 0, now_ms)
        self._window.apply(change)
        self._window.context.changed.emit(change)


def cpu_ms(*work: Callable[[], object]) -> float:
    began_s = time.thread_time()
    for part in work:
        part()
    return (time.thread_time() - began_s) * 1_000


def report(name: str, flood: Flood) -> None:
    steps = [cpu_ms(flood.step, QApplication.processEvents) for _ in range(STEPS)]
    share = statistics.mean(steps) / STEP_MS
    print(f"{name:22} median {statistics.median(steps):5.1f} ms, longest {max(steps):5.1f} ms, {share:4.0%} of a core")


def report_action(name: str, action: Callable[[], object]) -> None:
    """The panel spreads long work over turns of the event loop."""
    turns = [cpu_ms(action), *(cpu_ms(QApplication.processEvents) for _ in range(2 * SERVICES))]
    print(f"{name:22} in all {sum(turns):5.1f} ms, longest {max(turns):5.1f} ms")


def main() -> None:
    app = QApplication([])
    with collecting_rarely(), tempfile.TemporaryDirectory() as directory, hand_fed_window(NotingHost(), Path(directory)) as window:
        context = window.context
        panel = OutputPanel(context)
        context.add_tab(CLIENTS, "measured", "Output", lambda: panel, order=99)
        context.show_page(CLIENTS, "connections")
        flood = Flood(window)
        report("hidden", flood)
        report_action("opening", lambda: context.show_page(CLIENTS, "measured"))
        report("following", flood)
        panel.wrap.click()
        report("wrapped", flood)
        panel.wrap.click()
        report_action("starting a search", lambda: panel.search.field.setText("KeyError"))
        report("searching", flood)
        panel.search.field.clear()
        panel.view.verticalScrollBar().setValue(0)
        report("scrolled up", flood)
        report_action("rewinding", lambda: context.player.show_event(window.history.end_ms - 5_000))
    app.quit()


if __name__ == "__main__":
    main()

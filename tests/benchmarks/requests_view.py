"""Measures how fast the request list opens, filters and scrolls with 200,000 rows, and how long it blocks the Qt event loop.

python -m tests.benchmarks.requests_view
"""

import statistics
import tempfile
import time
from collections.abc import Callable
from functools import partial
from itertools import pairwise
from pathlib import Path

from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QApplication

from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.request_feed import RequestFeed
from kafkalab.ui.shell.services.requests import REQUESTS
from tests.benchmarks.capture import FILTERS, ROWS, send
from tests.support.clients.wire import Wire, produce
from tests.support.window.whole_program import Steps, User, use_program


def timed(name: str, act: Callable[[], object], user: User) -> Steps:
    """Perform an action and measure the time until the resulting rows are painted."""
    context, ticks = user.session.window.context, [time.perf_counter()]
    timer = QTimer(interval=1, timerType=Qt.TimerType.PreciseTimer)
    timer.timeout.connect(lambda: ticks.append(time.perf_counter()))
    timer.start()
    before_s = time.process_time()
    act()
    feed, view, ends = context.findChild(RequestFeed), context.content(REQUESTS), []
    feed.advanced.connect(
        lambda: (view.table.repaint(), ends.extend([time.perf_counter(), time.process_time()])), Qt.ConnectionType.SingleShotConnection
    )
    yield lambda: ends
    timer.stop()
    stall_ms = max(later - earlier for earlier, later in pairwise([*ticks, time.perf_counter()])) * 1000
    took = f"{(ends[0] - ticks[0]) * 1000:.0f} ms, {(ends[1] - before_s) * 1000:.0f} ms of CPU time"
    print(f"{name}: {len(view.model.rows)} rows in {took}; longest gap between events {stall_ms:.0f} ms")


def measure(user: User) -> Steps:
    window = user.session.window
    window.resize(1440, 900)
    yield user.sees("Default")
    yield from user.do(call("create_topic", "payments", 1))
    window.gateway.stop_workload()
    window.gateway.host.capture(200, nodes=False)
    with Wire(window.gateway.bootstrap_servers(), "pay-api") as wire:
        for _ in range(ROWS // 5_000):
            send(wire, produce("payments", bytes(100), acks=1), 50, 100)
            yield lambda: True
    yield from timed("opening", partial(window.context.show_page, REQUESTS), user)
    view = window.context.content(REQUESTS)
    for text in (*FILTERS, ""):
        yield from timed(text or "no filter", partial(view.show_only, text, None), user)
    for form, name in enumerate(("list", "lanes")):
        view.bar.forms.button(form).click()
        QApplication.processEvents()
        frames = []
        for top in range(0, ROWS, ROWS // 200):
            before_s = time.thread_time()
            view.table.verticalScrollBar().setValue(top)
            view.table.viewport().repaint()
            frames.append((time.thread_time() - before_s) * 1000)
        print(f"{name}: a page of new rows takes {statistics.median(frames):.1f} ms of CPU time, at most {max(frames):.1f} ms")


if __name__ == "__main__":
    QApplication([])
    with tempfile.TemporaryDirectory() as home:
        use_program(ClusterOptions(brokers=1, controllers=1, port=0), Path(home), measure)

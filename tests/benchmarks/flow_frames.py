"""Measures the CPU time that the Flow view uses per frame in the Qt thread. The budget is 16.7 ms for a demo topic and 33 ms for a large
project.

python -m tests.benchmarks.flow_frames
"""

import os
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from statistics import median, quantiles

from PySide6.QtWidgets import QApplication

from kafkalab.common.processes.collector import collecting_rarely
from kafkalab.ui.features.flow.marks import Mark
from kafkalab.ui.main_window import MainWindow
from tests.support.window.flow_samples import add_large_project
from tests.support.window.pictures import flow_of
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

FRAMES = 40


def measure(name: str, draw: Callable[[], object], prepare: Callable[[], object] = lambda: None) -> None:
    costs_ms = []
    for _ in range(FRAMES):
        prepare()
        QApplication.processEvents()
        started_s = time.thread_time()
        draw()
        QApplication.sendPostedEvents()
        costs_ms.append((time.thread_time() - started_s) * 1000)
    print(f"{name:44} median {median(costs_ms):5.2f} ms, p95 {quantiles(costs_ms, n=20)[-1]:5.2f} ms")


def measure_topic(window: MainWindow) -> None:
    cluster = SampleCluster(topics=[TopicSpec("orders", 3)], records_per_second=12, members=4)
    feed(window, cluster, 1_000)
    flow_of(window).show_topic("orders")
    view = flow_of(window).topic_page.view

    def start_marks() -> None:
        view.marks = [Mark(route, time.time() * 1000 - 250, "bob", "accent") for route in view.drawing.arrows]

    def append_records() -> None:
        for partition in window.cluster.topics["orders"].partitions.values():
            for replica in partition.replicas.values():
                replica.log_end_offset = replica.high_watermark = replica.log_end_offset + 1

    measure("topic: a moving record on every arrow", view.animate, start_marks)
    view.marks = []
    measure("topic: a new record in every partition", view.refresh, append_records)
    measure("topic: full repaint", view.invalidate)


def measure_project(window: MainWindow) -> None:
    add_large_project(window.cluster)
    flow_of(window).show_topic("")
    view = flow_of(window).project_page.view

    def change_rates() -> None:
        for application in window.cluster.applications.values():
            for traffic in (*application.writes.values(), *application.reads.values()):
                traffic.rate += 1

    def forget_layout() -> None:
        view._shape = None

    measure("400 topics, 100 applications: new rates", view.refresh, change_rates)
    measure("400 topics, 100 applications: scroll or zoom", view.invalidate)
    measure("400 topics, 100 applications: new layout", view.refresh, forget_layout)


def main() -> None:
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    QApplication([])
    # The app uses the same garbage collector settings.
    with collecting_rarely(), tempfile.TemporaryDirectory() as directory, hand_fed_window(NotingHost(), Path(directory)) as window:
        measure_topic(window)
        measure_project(window)


if __name__ == "__main__":
    main()

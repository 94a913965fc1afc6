"""Measures the view of a window store whose changelog has a million records: 1,000 windows for each of 1,000 keys.

A pause is the CPU time of the window's thread between two turns of its event loop.
"""

import os
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final

from confluent_kafka import Producer
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.common.processes.collector import collecting_rarely
from kafkalab.ui.model.core.links import Link
from tests.support.changelogs import WindowedCount, long, window_store_key
from tests.support.clients.raw_client import RawClient
from tests.support.window.live_window import LiveWindow, open_window
from tests.support.window.topologies import QUICK_GROUPS, topology_tab

KEYS: Final = 1_000
WINDOWS: Final = 1_000


def fill(app: WindowedCount, windows: range) -> None:
    with Producer({"bootstrap.servers": app.lab.bootstrap_servers, "log_level": 0}) as producer:
        for window in windows:
            for key in range(KEYS):
                producer.produce(app.counts, long(window), window_store_key(b"key-%04d" % key, 60 * window))
            producer.flush()


def measure(name: str, live: LiveWindow, is_done: Callable[[], object]) -> None:
    began_s = time.perf_counter()
    turn_s = time.thread_time()
    longest_s = 0.0

    def check() -> object:
        nonlocal turn_s, longest_s
        QApplication.processEvents()
        longest_s = max(longest_s, time.thread_time() - turn_s)
        turn_s = time.thread_time()
        return is_done()

    live.wait(check)
    print(f"{name:10} {time.perf_counter() - began_s:.1f} s, longest pause {longest_s * 1_000:.0f} ms")


def main() -> None:
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    QApplication([])
    with collecting_rarely(), tempfile.TemporaryDirectory() as folder, Lab(brokers=1, controllers=1, port=0, config=QUICK_GROUPS) as lab:
        app = WindowedCount(lab, "app")
        fill(app, range(WINDOWS))
        with open_window(lab, Path(folder)) as live, RawClient(lab.bootstrap_servers) as client:
            thread = app.stream_thread(client)
            live.wait(lambda: not thread.join().error_code)
            live.wait(lambda: "app" in live.context.cluster.streams.by_id)
            live.context.show_link(Link.group("app"))
            panel = topology_tab(live.context).store
            measure("opening", live, lambda: panel.partition.entries)
            fill(app, range(WINDOWS, WINDOWS + 1))
            measure("following", live, lambda: panel.partition.entries[-1].value == str(WINDOWS))
            panel.search.setText("key-0007")
            measure("searching", live, lambda: panel.partition.total == WINDOWS)


if __name__ == "__main__":
    main()

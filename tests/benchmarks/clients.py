"""Measures the CPU time to open the Clients view with 500 clients.

python -m tests.benchmarks.clients
"""

import tempfile
import time
import timeit
from contextlib import ExitStack
from pathlib import Path

from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.ui.shell.parts.stage import CLIENTS
from tests.support.window.live_window import open_window

PROGRAMS = 500


def produce(partition: int) -> dict[str, object]:
    part = {"index": partition, "records": build_batch([Record(0, 1, None, b"x" * 100)])}
    return {"acks": 1, "timeout": 30_000, "topic_data": [{"name": "orders", "partition_data": [part]}]}


def measure_view(lab: Lab) -> None:
    app = QApplication([])
    with ExitStack() as stack:
        live = stack.enter_context(open_window(lab, Path(stack.enter_context(tempfile.TemporaryDirectory()))))
        for number in range(PROGRAMS):
            # Half of the clients get an error, because partition 1 does not exist.
            stack.enter_context(KafkaClient(lab.bootstrap_servers, f"program-{number}")).send(1, ApiKey.PRODUCE, produce(number % 2))
        live.wait(lambda: sum(client.kind == "producer" for client in live.context.cluster.clients.values()) >= PROGRAMS)
        for tab in ("all", "connections"):
            before_s = time.thread_time()
            live.context.show_page(CLIENTS, tab)
            app.processEvents()
            print(f"Clients with the tab {tab} opens in {(time.thread_time() - before_s) * 1000:.0f} ms")

            def refresh(tab: str = tab) -> None:
                live.context.cluster.now_ms += 1
                live.context.content(CLIENTS, tab).refresh()

            print(f"  and refreshes in {timeit.timeit(refresh, timer=time.thread_time, number=20) * 50:.1f} ms")


if __name__ == "__main__":
    with Lab(brokers=1, controllers=1, port=0) as running:
        running.create_topic("orders", 1)
        measure_view(running)

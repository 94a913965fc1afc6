"""What the trail of requests costs a broker, and how fast the Clients view opens with 500 programs. All in processor time.

python -m tests.benchmarks.clients
"""

from __future__ import annotations

import tempfile
import time
import timeit
from contextlib import ExitStack
from pathlib import Path

from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.engine.broker.context import ConnectionInfo, RequestContext
from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.ui.shell.stage import CLIENTS
from tests.support.clients.raw_client import RawClient
from tests.support.window.live_window import open_window

PROGRAMS = 500
REQUESTS = 20_000
PIPELINED = 50
"""Requests are cheapest when many arrive together, so the trail's share is then the largest."""
BOOKKEEPING = """
self._request_bytes = 200
self._request_began_ms = self.last_active_ms
ctx.request = None
ctx.request = ctx
size = error_code = 0
if stats.last_error or ctx.api_key > 1:
    pass
stats.trail.fresh.append((ctx.api_key, ctx.version, self._request_began_ms, self.last_active_ms, self._request_bytes, size, error_code))
"""
"""The statements of connection and router for each request. They are timed alone, because 1 % is below the noise of a whole request."""


class Holder:
    """Stands in for the connection."""

    def __init__(self) -> None:
        self.last_active_ms = 1.0


def produce(partition: int) -> dict[str, object]:
    part = {"index": partition, "records": build_batch([Record(0, 1, None, b"x" * 100)])}
    return {"acks": 1, "timeout": 30_000, "topic_data": [{"name": "orders", "partition_data": [part]}]}


def measure_trail(lab: Lab) -> None:
    info = ConnectionInfo(1, "PLAINTEXT", "127.0.0.1", 1)
    names = {"self": Holder(), "stats": info.stats, "ctx": RequestContext(None, info, ApiKey.PRODUCE, 9, 1, "")}
    trail_s = min(timeit.repeat(BOOKKEEPING, timer=time.thread_time, number=200_000, globals=names)) / 200_000
    body = produce(0)
    with RawClient(lab.bootstrap_servers) as client:
        before_s = time.process_time() - time.thread_time()
        for _ in range(REQUESTS // PIPELINED):
            client.ask_at_once(*[(ApiKey.PRODUCE, 9, body)] * PIPELINED)
        request_s = (time.process_time() - time.thread_time() - before_s) / REQUESTS
    print(f"one-record Produce {request_s * 1e6:.1f} µs, of which the trail {trail_s * 1e6:.2f} µs ({trail_s / request_s:.1%})")


def measure_view(lab: Lab) -> None:
    app = QApplication([])
    with ExitStack() as stack:
        live = stack.enter_context(open_window(lab, Path(stack.enter_context(tempfile.TemporaryDirectory()))))
        for number in range(PROGRAMS):
            # Every second program is refused: there is no partition 1.
            stack.enter_context(KafkaClient(lab.bootstrap_servers, f"program-{number}")).send(1, ApiKey.PRODUCE, produce(number % 2))
        live.wait(lambda: sum(one.kind == "producer" for one in live.context.cluster.clients.values()) >= PROGRAMS)
        for tab in ("all", "errors", "connections"):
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
        measure_trail(running)
        measure_view(running)

"""Measures how long the Topics and Groups views take to open and refresh against a real cluster with 1,000 topics and 200 groups.

Run ``python -m tests.benchmarks.administration``. The time to open a view for the first time includes importing its modules.
"""

import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median

from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.client.groups import Committed, set_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.ui.shell.parts.stage import CLIENTS, GROUP, TOPIC
from kafkalab.ui.shell.parts.stage import TOPICS as TOPIC_LIST
from kafkalab.ui.shell.parts.stage_view import StageView
from tests.support.clients.administration import CONFIG, client_of
from tests.support.window.live_window import LiveWindow, open_window

TOPICS, PARTITIONS, GROUP_COUNT = 1000, 3, 200


def fill(lab: Lab) -> None:
    topics = [{"name": f"topic-{number}", "num_partitions": PARTITIONS, "replication_factor": 1} for number in range(TOPICS)]
    with client_of(lab) as client:
        client.send(None, ApiKey.CREATE_TOPICS, {"topics": topics})
        lab.wait_until_healthy(timeout=120)
        for number in range(GROUP_COUNT):
            set_offsets(client, f"group-{number}", {TopicPartition(f"topic-{number}", index): Committed(0) for index in range(PARTITIONS)})


def timed(*steps: Callable[[], object]) -> tuple[float, float]:
    """Return the elapsed time and this thread's CPU time, in milliseconds."""
    wall, processor = time.perf_counter(), time.thread_time()
    for step in steps:
        step()
    return (time.perf_counter() - wall) * 1000, (time.thread_time() - processor) * 1000


def measure(live: LiveWindow) -> None:
    context = live.context
    live.wait(lambda: len(context.cluster.topics) > TOPICS and len(context.cluster.groups) == GROUP_COUNT)
    for view, tab in (
        (TOPIC_LIST, "all"),
        (TOPIC, "settings"),
        (TOPIC, "partitions"),
        (CLIENTS, "groups"),
        (GROUP, "summary"),
        (GROUP, "rebalances"),
    ):
        wall_ms, processor_ms = timed(partial(context.show_page, view, tab), context.stage.grab)
        page = context.content(view, tab)
        assert isinstance(page, StageView)
        refresh_ms = median(timed(page.refresh)[1] for _ in range(21))
        print(f"{view + ' ' + tab:20} opens in {wall_ms:4.0f} ms ({processor_ms:.0f} ms of CPU time), refreshes in {refresh_ms:.1f} ms")


def main() -> None:
    application = QApplication([])
    with Lab(1, 1, isolation="process", config=CONFIG) as lab, tempfile.TemporaryDirectory() as folder:
        fill(lab)
        with open_window(lab, Path(folder)) as live:
            measure(live)
    application.shutdown()


if __name__ == "__main__":
    main()

"""UI benchmarks, measured on the real app with a real cluster.

python -m tests.benchmarks.window_figures scale        1,000 topics, 3,000 partitions of 3 replicas, 500 producers
python -m tests.benchmarks.window_figures start        from process start to the first painted frame
python -m tests.benchmarks.window_figures throughput   a producer's MB/s with the app, and with ``kafkalab serve``
python -m tests.benchmarks.window_figures picture      the log view with 10⁹ offsets and 1,000 segments, from synthetic telemetry

A view's frames are the ticks of a 60 Hz timer that the Qt thread handles while it keeps that view up to date. On a busy machine only the
CPU times are meaningful.
"""

import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from kafkalab.ui.app import DesktopApp
    from kafkalab.ui.main_window import MainWindow

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
# kio imports Hypothesis if it is available. Hide Hypothesis so that the environment matches a user's installation.
os.environ["PYTHONPATH"] = str(Path(__file__).parents[1] / "support" / "not_for_children")
sys.path.insert(0, os.environ["PYTHONPATH"])

TOPICS, CLIENTS, GROUPS = 1_000, 500, 50
ROUND_S = 2.0
"""Each client writes one record per round."""
WATCH_S = 1.5
SETTLE_S = 4.0
"""The app keeps importing modules for this long after startup."""
BEAT_MS = 16
RUNS = 11

Steps = Iterator[float | None]
"""A measurement in the Qt thread. It yields None to wait for the next timer tick, or a number of seconds to sleep."""


@contextmanager
def child(*arguments: str) -> Iterator[str]:
    """Run this module in a subprocess, and yield its first line of output."""
    with subprocess.Popen([sys.executable, "-m", __spec__.name, *arguments], stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        try:
            yield process.stdout.readline().strip()
        finally:
            process.terminate()


def run_program(course: Callable[[DesktopApp], Steps]) -> None:
    """Start as ``kafkalab app`` does, with the sample traffic off."""
    from kafkalab.cli.imports import long_lived_imports
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.lab.remote_host import start_host_process

    process = start_host_process()
    with long_lived_imports():
        from PySide6.QtCore import Qt, QTimer

        from kafkalab.ui.app import run

    def begin(program: DesktopApp) -> None:
        def beat() -> None:
            try:
                interval_ms = int(sleep_s * 1000) if (sleep_s := next(steps)) else BEAT_MS
                if interval_ms != timer.interval():
                    timer.setInterval(interval_ms)
            except StopIteration:
                timer.stop()
            except Exception:
                program.window.leave()
                raise

        program.window.resize(1440, 900)
        steps, timer = course(program), QTimer(program.window)
        timer.setTimerType(Qt.TimerType.PreciseTimer)
        timer.timeout.connect(beat)
        timer.start(BEAT_MS)
        beat()

    with tempfile.TemporaryDirectory(prefix="kafkalab-figures-") as folder:
        settings = Path(folder) / "window.ini"
        settings.write_text("[General]\ntraffic=false\n", encoding="utf-8")
        run(ClusterOptions(data_dir=Path(folder) / "data", port=0), settings_file=settings, on_shown=begin, process=process)


def until(condition: Callable[[], object], timeout_s: float = 300) -> Steps:
    deadline = time.monotonic() + timeout_s
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        yield


def until_ready(program: DesktopApp) -> Steps:
    yield from until(lambda: not program.gateway.under_way and program.gateway.bootstrap_servers())


# --- scale -----------------------------------------------------------------------------------------


def crowd(bootstrap: str) -> None:
    """Create the topics and groups, and have each client write to its own topic."""
    from confluent_kafka import ConsumerGroupTopicPartitions
    from confluent_kafka import TopicPartition as Committed
    from confluent_kafka.admin import AdminClient, NewTopic

    from kafkalab.client.client import KafkaClient
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.protocol.apis import ApiKey
    from kafkalab.engine.record.batch import Record, build_batch

    print(flush=True)
    admin, names = AdminClient({"bootstrap.servers": bootstrap, "log_level": 0}), [f"topic-{number}" for number in range(TOPICS)]
    for first in range(0, TOPICS, 50):
        for created in admin.create_topics([NewTopic(name, 3, 3) for name in names[first : first + 50]]).values():
            # A broker retries the request if a busy controller responds late.
            assert (error := created.exception()) is None or "TOPIC_ALREADY_EXISTS" in str(error), error
    for number in range(GROUPS):
        offsets = ConsumerGroupTopicPartitions(f"group-{number}", [Committed(names[number], 0, 0)])
        admin.alter_consumer_group_offsets([offsets])[offsets.group_id].result()
    clients = [KafkaClient(bootstrap, f"service-{number}", timeout_s=120, request_timeout_s=60) for number in range(CLIENTS)]
    while True:
        for client, name in zip(clients, names, strict=False):
            batch = build_batch([Record(0, int(time.time() * 1000), b"key", b'{"amount": 1}')])
            data = [{"name": name, "partition_data": [{"index": 0, "records": batch}]}]
            body = {"transactional_id": None, "acks": 0, "timeout": 30_000, "topic_data": data}
            client.send(client.leader(TopicPartition(name, 0)), ApiKey.PRODUCE, body)
            time.sleep(ROUND_S / CLIENTS)


def visit_views(window: MainWindow) -> Steps:
    """Open each tab for the first time and watch it."""
    print(f"{'':28}{'opens, ms':>10}{'CPU, ms':>10}{'frames/s':>10}{'longest, ms':>13}{'of a core, %':>14}")
    tabs = [(key, tab) for key, of_page in window.stage.tabs.items() for tab in of_page]
    for key, tab in [*tabs[1:], tabs[0]]:
        began, used = time.perf_counter(), time.thread_time()
        window.stage.show_page(key, tab)
        window.stage.repaint()
        opened = f"{(time.perf_counter() - began) * 1000:10.0f}{(time.thread_time() - used) * 1000:10.0f}"
        beats, used = [time.perf_counter()], time.thread_time()
        while beats[-1] - beats[0] < WATCH_S:
            yield
            beats.append(time.perf_counter())
        seconds, longest = beats[-1] - beats[0], max(later - beat for beat, later in pairwise(beats))
        share = 100 * (time.thread_time() - used) / seconds
        print(f"{key + ' / ' + tab:28}{opened}{(len(beats) - 1) / seconds:10.0f}{longest * 1000:13.0f}{share:14.0f}", flush=True)


def scale(program: DesktopApp) -> Steps:
    yield from until_ready(program)
    cluster = program.cluster
    with child("crowd", program.gateway.bootstrap_servers()):
        yield from until(lambda: sum(client.kind == "producer" for client in cluster.clients.values()) >= CLIENTS)
        print(f"{len(cluster.topics)} topics, {cluster.partition_count} partitions, {cluster.client_count} clients: {cluster.health.text}")
        yield from visit_views(program.window)
    program.host.kill_all()
    program.window.leave()


# --- start and throughput --------------------------------------------------------------------------


def tell_paint(program: DesktopApp) -> Steps:
    from tests.support.window.pictures import map_of

    frames: list[float] = []
    # Use the cluster map, which reports frames from startup. The Flow view has no diagram until a topic exists.
    program.window.context.show_page("Cluster", "main")
    map_of(program.window).painted.connect(frames.append)
    yield from until(lambda: frames)
    print(time.process_time(), flush=True)


def tell_address(program: DesktopApp) -> Steps:
    yield from until_ready(program)
    settled = time.monotonic() + SETTLE_S
    yield from until(lambda: time.monotonic() > settled)
    print(program.gateway.bootstrap_servers(), flush=True)


def start() -> None:
    for _ in range(RUNS):
        began = time.perf_counter()
        with child("tell-paint") as used_s:
            print(f"painted after {time.perf_counter() - began:.2f} s, {float(used_s):.2f} s of CPU time")


def throughput() -> None:
    """Measure throughput. Machine speed can change within a minute, so both clusters stay up and short runs alternate between them."""
    from tests.benchmarks.bench import Ours, load

    def rate(bootstrap: str, topic: str) -> float:
        load("create", bootstrap, topic, "3", "3", "file.delete.delay.ms=0")
        result = load("batch", bootstrap, topic, "200000", "1000", "all")
        load("delete", bootstrap, topic)
        return float(result["mb_per_second"])

    shares = []
    with Ours(brokers=3, config={}) as served, child("tell-address") as shown:
        for run in range(RUNS):
            rates = {address: rate(address, f"bench-{run}") for address in (served.bootstrap, shown)[:: -1 if run % 2 else 1]}
            shares.append(100 * rates[shown] / rates[served.bootstrap])
            print(f"serve {rates[served.bootstrap]:.0f} MB/s, with the app {rates[shown]:.0f} MB/s")
    print(f"median: {statistics.median(shares):.0f} %")


# --- the Log picture -------------------------------------------------------------------------------


def picture() -> None:
    """Benchmark the log view. Each frame loads a longer log from the model, zooms one step between the whole log and a single record, and
    repaints everything.
    """
    from fractions import Fraction

    from PySide6.QtWidgets import QApplication, QWidget

    from kafkalab.analysis.log_cells import Cells
    from kafkalab.engine.telemetry.outlines import TransactionRange
    from kafkalab.ui.model.cluster import ClusterModel
    from kafkalab.ui.model.log_view.viewport import Fit
    from kafkalab.ui.widgets.boxes import vbox
    from kafkalab.ui.widgets.log_picture.overview import Overview
    from kafkalab.ui.widgets.log_picture.view import LogPicture
    from tests.support.window import log_samples

    app, model, end = QApplication([]), ClusterModel(), 10**9
    log_samples.quiet(model)
    segments = tuple(segment._replace(empty_offsets=1_000 * at) for at, segment in enumerate(log_samples.even_segments(end, 1_000)))
    aborted = tuple(TransactionRange(first, first + 5, 1, True) for first in range(end - 6_400, end, 100))
    holes = tuple((first, first + 2) for first in range(end - 2_560, end, 10))
    page, view = QWidget(), LogPicture(model, lambda: log_samples.scene_of(model))
    vbox(view, Overview(view), on=page)
    page.resize(1_200, 340)
    page.show()
    cells = Cells(tuple(log_samples.cell(at, key=b"order-%d" % at) for at in range(end - 128, end + 128)), end - 128, end + 128)
    view.set_cells({(log_samples.ORDERS, broker): cells for broker in log_samples.BROKERS})
    frames, factor = [], Fraction(2, 3)
    for grown in range(1_000):
        change = log_samples.tell_log(model, end + grown // 10, segments=segments, transactions=aborted, holes=holes)
        began = time.thread_time()
        view.apply_change(change)
        if grown == 0:
            view.follow(Fit.WHOLE)
        factor = Fraction(3, 2) if view.viewport.span == 1 else Fraction(2, 3) if view.viewport.span > end else factor
        view.zoom(factor)
        app.processEvents()
        frames.append((time.thread_time() - began) * 1000)
    print(f"CPU time per frame: median {statistics.median(frames):.1f} ms, p99 {statistics.quantiles(frames, n=100)[-1]:.1f} ms")


if __name__ == "__main__":
    parts: dict[str, Callable[..., None]] = {
        "scale": lambda: run_program(scale),
        "start": start,
        "throughput": throughput,
        "picture": picture,
        "crowd": crowd,
        "tell-paint": lambda: run_program(tell_paint),
        "tell-address": lambda: run_program(tell_address),
    }
    if sys.argv[1:2] == [] or sys.argv[1] not in parts:
        sys.exit(__doc__)
    parts[sys.argv[1]](*sys.argv[2:])

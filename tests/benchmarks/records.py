"""Measures record search, loading of the first page, and scrolling in the real UI: ``python -m tests.benchmarks.records [--load]``.

With ``--formats``, it measures the CPU time of reading JSON, Avro and Protobuf through each interface instead.
"""

import argparse
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from pathlib import Path
from typing import Any

import psutil
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.features.records.view import RecordsView
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.services.records import show_records
from tests.benchmarks import record_samples
from tests.benchmarks.record_costs import TIMEOUT_S, Costs, filter_of
from tests.support.clients.sample_records import produce
from tests.support.window.live_window import LiveWindow, open_window

TOPICS = {"100B": (1_000_000, 100, "none"), "100B-lz4": (500_000, 100, "lz4"), "1kB": (200_000, 1000, "none")}
FILTERS = ("order-0001234", "key = order-0001234", r"/order-0+12\d4$/", "value.customer = c001234", "value.amount > 9998")
UNSIEVED_FILTERS = ("offset = 1234", "timestamp < -2h", "size > 5000", 'not "EUR"', "value.currency != EUR")
INTERFACES = ("peer", "lab", "ctl", "files", "window")
FRAMES = 300
FRAME_S = 1 / 60
ROWS_PER_FRAME = 6


def sample(count: int, size_bytes: int) -> Iterator[dict[str, Any]]:
    rng = random.Random(1)
    for number in range(count):
        value = (
            f'{{"customer":"c{number:06}","amount":{rng.randrange(10_000)},"currency":"EUR","note":"{rng.randbytes(size_bytes // 2).hex()}'
        )
        yield {"key": f"order-{number:07}", "value": value[: size_bytes - 15] + '"}'}


def is_filled(view: RecordsView) -> bool:
    rows = view.table.visible_rows()
    return bool(rows) and all(map(view.records.line, rows))


def search(live: LiveWindow, view: RecordsView, reader: psutil.Process, text: str) -> None:
    view.bar.search.setText(text)
    began, used_s = time.perf_counter(), sum(reader.cpu_times()[:2])
    view.bar.changed.emit()
    live.wait(lambda: not view.records.is_busy)
    spent_s, used_s, status = time.perf_counter() - began, sum(reader.cpu_times()[:2]) - used_s, view.records.status
    assert status.passed == status.total > 0, status
    rates = f"{status.total / spent_s / 1e6:5.2f} M records/s {status.size_bytes / spent_s / 1e6:5.0f} MB/s"
    print(f"  {text:26} {rates}  {status.rows:3} matches, {used_s:.2f} s of the reader's CPU time")


def first_page(live: LiveWindow, view: RecordsView) -> None:
    view.bar.search.clear()
    times_ms = []
    for _ in range(5):
        view.records.open(None)
        began = time.perf_counter()
        view.bar.changed.emit()
        live.wait(lambda: is_filled(view))
        view.table.viewport().repaint()
        times_ms.append((time.perf_counter() - began) * 1000)
    print(f"  first page: median {statistics.median(times_ms):.0f} ms, slowest {max(times_ms):.0f} ms")


def scroll(live: LiveWindow, view: RecordsView, reader: psutil.Process) -> None:
    """With all rows selected, scroll steadily and then jump to rows that have not been displayed yet."""
    memory = psutil.Process().memory_info().rss
    view.rest.click()
    live.wait(lambda: not view.records.status.has_more, 180)
    view.table.selectAll()
    bar, rng, steady, jumps, processor = view.table.verticalScrollBar(), random.Random(2), [], [], []
    bar.setValue(bar.maximum() // 2)
    live.wait(lambda: is_filled(view))
    unfilled = 0
    for _ in range(FRAMES):
        began = time.perf_counter()
        bar.setValue(bar.value() + ROWS_PER_FRAME)
        QApplication.processEvents()
        steady.append(time.perf_counter() - began)
        unfilled += not is_filled(view)
        time.sleep(max(0.0, FRAME_S - steady[-1]))
    for _ in range(FRAMES):
        began, used = time.perf_counter(), time.thread_time()
        bar.setValue(rng.randrange(bar.maximum()))
        while not is_filled(view):
            time.sleep(0.0002)
            QApplication.processEvents()
        view.table.viewport().repaint()
        jumps.append(time.perf_counter() - began)
        processor.append(time.thread_time() - used)
    print(f"{view.records.rowCount():,} rows, listed in {view.records.status.elapsed_ms / 1000:.1f} s")
    for name, times in (
        (f"a frame of steady scrolling ({unfilled} of {FRAMES} lacked rows)", steady),
        ("from a jump until its rows are painted", jumps),
        ("of that, the window's CPU time", processor),
    ):
        print(f"  {name}: median {statistics.median(times) * 1000:.1f} ms, p99 {statistics.quantiles(times, n=100)[98] * 1000:.1f} ms")
    growth = psutil.Process().memory_info().rss - memory
    print(f"  the window grew by {growth / 1e6:.0f} MB; the reader has {reader.memory_info().rss / 1e6:.0f} MB")


@contextmanager
def full_load(lab: Lab) -> Iterator[None]:
    lab.create_topic("load", 3, config={"retention.bytes": 50_000_000, "segment.bytes": 25_000_000, "file.delete.delay.ms": 0})
    arguments = ("full", lab.bootstrap_servers, "load", "120", "100")
    with subprocess.Popen([sys.executable, str(Path(__file__).with_name("load.py")), *arguments]) as producer:
        try:
            yield
        finally:
            producer.kill()


def measure_formats(count: int, topics: list[str], interfaces: list[str]) -> None:
    samples = [sample for sample in record_samples.SAMPLES if sample.topic in topics]
    with (
        Lab(brokers=1, controllers=1, port=0, isolation="process", schema_registry=True, control=True) as lab,
        tempfile.TemporaryDirectory() as folder,
    ):
        costs = Costs(lab, count, Path(folder))
        runs = {"peer": costs.peer, "lab": costs.lab, "ctl": costs.ctl, "files": costs.files}
        for sample in samples:
            record_samples.write(lab, sample, count)
            print(f"{sample.topic}, {count:,} records")
            for name, run in runs.items():
                if name in interfaces:
                    run(sample)
        if "window" in interfaces:
            print("The window's filter, with its painting and its reader process")
            with open_window(lab, Path(folder)) as live:
                live.wait(lambda: set(topics) <= live.context.cluster.topics.keys())
                for sample in samples:
                    search_in_window(live, sample, costs)


def search_in_window(live: LiveWindow, sample: record_samples.Sample, costs: Costs) -> None:
    show_records(live.context, sample.topic)
    view = live.context.content(TOPIC, "records")
    live.wait(lambda: is_filled(view) and not view.records.is_busy)
    view.bar.search.setText(filter_of(sample))
    with costs.measured(sample.topic):
        view.bar.changed.emit()
        live.wait(lambda: not view.records.is_busy, TIMEOUT_S)
    assert view.records.status.rows > 0, view.records.status


def main() -> None:
    topics = [sample.topic for sample in record_samples.SAMPLES]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--load", action="store_true", help="while a producer writes as fast as it can")
    parser.add_argument("--formats", action="store_true", help="compare formats and interfaces")
    parser.add_argument("--size", type=int, default=20_000, help="with --formats: the records in each topic, such as 20000 or 2000000")
    parser.add_argument("--topics", nargs="+", choices=topics, default=topics, help="with --formats: the kinds of records")
    parser.add_argument("--interfaces", nargs="+", choices=INTERFACES, default=INTERFACES, help="with --formats: what to measure")
    options = parser.parse_args()
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    _app = QApplication([])
    if options.formats:
        measure_formats(options.size, options.topics, options.interfaces)
    else:
        measure_window(full_load if options.load else nullcontext)


def measure_window(load: Callable[[Lab], AbstractContextManager[object]]) -> None:
    with Lab(brokers=1, controllers=1, port=0, isolation="process") as lab, tempfile.TemporaryDirectory() as folder:
        for topic, (count, size_bytes, codec) in TOPICS.items():
            lab.create_topic(topic, 3)
            produce(lab, topic, sample(count, size_bytes), {"compression.type": codec})
        with open_window(lab, Path(folder)) as live, load(lab):
            live.wait(lambda: TOPICS.keys() <= live.context.cluster.topics.keys())
            live.context.show_page(TOPIC, "records")
            view = live.context.content(TOPIC, "records")
            live.wait(lambda: is_filled(view))
            reader = psutil.Process(RecordReader.of(live.context).process.pid)
            for topic in reversed(TOPICS):
                print(f"{topic}, {TOPICS[topic][0]:,} records")
                show_records(live.context, topic)
                for text in (*FILTERS, *UNSIEVED_FILTERS) if topic == "100B" else FILTERS:
                    search(live, view, reader, text)
                first_page(live, view)
            scroll(live, view, reader)


if __name__ == "__main__":
    main()

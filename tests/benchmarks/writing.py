"""Measures how fast the app generates, exports and imports records, and how long repaints take during those operations.

``python -m tests.benchmarks.writing [RECORDS]``
"""

import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.records.sources import topic_source
from kafkalab.ui.features.writing.export_dialog import ExportDialog
from kafkalab.ui.features.writing.generate_dialog import GenerateDialog
from kafkalab.ui.features.writing.import_dialog import ImportDialog
from kafkalab.ui.features.writing.records_dialog import RecordsDialog
from kafkalab.ui.shell.services.records import show_records
from tests.support.window.live_window import LiveWindow, open_window

REPAINT_EVERY_S = 0.1


def measure(live: LiveWindow, title: str, count: int, is_done: Callable[[], bool]) -> None:
    def repaint() -> bool:
        nonlocal painted_s
        if time.perf_counter() - painted_s >= REPAINT_EVERY_S:
            before_s = time.perf_counter()
            # Repaint from the event loop, where each call into Python competes with the worker for the GIL.
            live.window.update()
            QApplication.processEvents()
            painted_s = time.perf_counter()
            repaints_ms.append(1000 * (painted_s - before_s))
        return is_done()

    repaints_ms: list[float] = []
    began_s, used_s, painted_s = time.perf_counter(), time.process_time(), 0.0
    live.wait(repaint, 600)
    took_s, used_s = time.perf_counter() - began_s, time.process_time() - used_s
    print(
        f"{title:14} {count / took_s:8,.0f} records/s, {count / used_s:8,.0f} per processor second;"
        f" whole window repainted in {statistics.median(repaints_ms):.0f} ms, at most {max(repaints_ms):.0f} ms"
    )


def run(live: LiveWindow, title: str, count: int, dialog: RecordsDialog) -> None:
    dialog.submit()
    measure(live, title, count, lambda: not dialog.is_running)
    assert dialog.status.property("role") == "ok", dialog.status.text()


def main(count: int) -> None:
    QApplication([])
    with (
        tempfile.TemporaryDirectory() as folder,
        Lab(brokers=1, controllers=1, port=0, isolation="process") as lab,
        open_window(lab, Path(folder)) as live,
    ):
        for topic in ("source", "copy"):
            lab.create_topic(topic, 3, 1)
        live.wait(lambda: "copy" in live.context.cluster.topics)
        show_records(live.context, "source")
        until_s = time.perf_counter() + 1
        measure(live, "idle", 0, lambda: time.perf_counter() > until_s)
        generate = GenerateDialog(live.context, "source", None)
        generate.count.setValue(count)
        generate.rate.setValue(0)
        run(live, "generate", count, generate)
        for path in (Path(folder, "records.jsonl"), Path(folder, "records.csv")):
            export = ExportDialog(live.context, [topic_source(lab.bootstrap_servers, "source")], {})
            export.file.edit.setText(str(path))
            run(live, f"export {path.suffix}", count, export)
            importing = ImportDialog(live.context, "copy", path)
            importing.present()
            measure(live, f"check {path.suffix}", count, importing.submit_button.isEnabled)
            run(live, f"import {path.suffix}", count, importing)


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 100_000)

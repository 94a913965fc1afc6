"""Drives the app by mouse from a fresh start to a running connector, including the download, and then makes a task fail.

    python -m tests.conformance.connect.first_connector FOLDER

The script counts clicks, saves screenshots in FOLDER, and searches the UI, its settings and a saved recording for the password.
"""

# ruff: noqa: T201
import os
import sys
import tempfile
import time
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QAbstractButton, QApplication, QWidget

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.java.jars import pinned_jars
from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.connect.watch import ConnectWatch
from kafkalab.ui.features.recordings.save_dialog import save
from kafkalab.ui.model.core.links import CONNECT, Link
from kafkalab.ui.shell.parts.stage import CLUSTER, FLOW
from tests.conformance.connect.flows import PASSWORD
from tests.conformance.connect.recorded import bytes_in
from tests.support.apache.connect_jars import mirror_for, provide_jars
from tests.support.window import whole_program
from tests.support.window.clicks import click, click_in_sidebar
from tests.support.window.shown_texts import written_texts
from tests.support.window.whole_program import Steps, User, use_program

BUTTONS = {"start": "Start a Connect worker", "download": "Download", "new": "New connector", "create": "Create"}
SETTLE_S = 1.5
"""Time for a page to query the cluster and finish its animations."""


def take(widget: QWidget, path: Path) -> Steps:
    due = time.monotonic() + SETTLE_S
    yield lambda: time.monotonic() > due
    widget.grab().save(str(path))


def button(user: User, text: str) -> QAbstractButton | None:
    buttons = (QApplication.activeModalWidget() or user.session.window).findChildren(QAbstractButton)
    return next(
        (candidate for candidate in buttons if candidate.text().startswith(text) and candidate.isVisible() and candidate.isEnabled()), None
    )


def script(folder: Path, home: Path, user: User) -> Steps:
    window = user.session.window
    context, watch = window.context, window.context.findChild(ConnectWatch)
    window.resize(1366, 768)
    context.appearance.choose_theme("light")
    window.strip.status.hide()
    yield user.sees("Default")
    click_in_sidebar(window, Link.place(CONNECT))
    for name, text in BUTTONS.items():
        yield partial(button, user, text)
        yield from take(QApplication.activeModalWidget() or window, folder / f"before-{name}.png")
        click(button(user, text))
    yield lambda: watch.connector and watch.connector.offsets and watch.connector.tasks[0].state == "RUNNING"
    print(f"a connector runs and has committed its offset after {1 + len(BUTTONS)} clicks", flush=True)
    yield from take(window, folder / "running.png")

    sink = {"connector.class": "FileStreamSink", "topics": "connect-test", "db.password": PASSWORD}
    for name, file in (("file-sink", "test.sink.txt"), ("archive", "missing/archive.txt")):
        assert not (yield from user.do(call("create_connector", name, {**sink, "file": file})))
    yield lambda: (connector := watch.state.connectors.get("archive")) and connector.failures
    context.show_link(Link.connector("archive"))
    pages = {"failed": (CONNECT, "connectors"), "workers": (CONNECT, "workers"), "history": (CONNECT, "history")}
    for name, page in {**pages, "flow": (FLOW, "flow"), "map": (CLUSTER, "main"), "log": (CLUSTER, "java")}.items():
        context.show_page(*page)
        yield from take(window, folder / f"{name}.png")
        assert not any(PASSWORD in text for text in written_texts(window)), name
    assert not (yield from user.do(call("kill_java", "connect-1")))
    context.appearance.choose_theme("dark")
    context.show_page(CONNECT, "connectors")
    yield lambda: not watch.state.workers
    yield from take(window, folder / "killed.png")
    save(context, home / "saved.kafkalab", contents=True)
    yield (home / "saved.kafkalab").exists


def main(folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    provide_jars(JavaKind.CONNECT)
    whole_program.WAIT_S = 240.0
    with tempfile.TemporaryDirectory() as name, mirror_for(home := Path(name)) as asked:
        for variable in [env_name for env_name in os.environ if env_name.startswith(("XDG_", "KAFKALAB_"))]:
            del os.environ[variable]
        os.environ.update(QT_QPA_PLATFORM="offscreen", LANGUAGE="en", HOME=name, no_proxy="*")
        QApplication([])
        use_program(ClusterOptions(port=0), home, partial(script, folder, home))
        assert asked == [f"/{jar.path}" for jar in pinned_jars(JavaKind.CONNECT)]
        recorded = bytes_in(home / "saved.kafkalab")
        assert b"connector-archive" in recorded and PASSWORD.encode() not in recorded + (home / "window.ini").read_bytes()
        print(f"{len(asked)} jars were fetched; the password is on no page, and not in the recording or the window's settings")


if __name__ == "__main__":
    main(Path(sys.argv[1]))

"""Tests for starting a second instance on a data directory that is in use."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings, Qt, QTimer
from PySide6.QtWidgets import QApplication, QFileDialog, QLabel, QPushButton
from pytestqt.qtbot import QtBot

from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.log.disk.dir_lock import DirLock
from kafkalab.ui.app import with_free_folder
from kafkalab.ui.bridge.one_window import WindowSocket, has_window, raise_window, socket_name
from kafkalab.ui.features.clusters.folder_in_use import FolderInUseDialog

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A data directory that is in use by a cluster."""
    made = tmp_path / "cluster"
    made.mkdir()
    lock = DirLock(made)
    yield made
    lock.release()


@pytest.fixture
def window_of(qtbot: QtBot, folder: Path) -> Iterator[WindowSocket]:
    """The socket of the app instance that is using the directory."""
    socket = WindowSocket()
    socket.listen(folder)
    yield socket
    socket.close()


def _free_folder(options: ClusterOptions, tmp_path: Path, *answers: str) -> tuple[ClusterOptions | None, list[list[str]]]:
    """Click these buttons in successive dialogs. Return the app's resulting action and the dialog texts."""
    said: list[list[str]] = []
    wanted = list(answers)

    def press() -> None:
        dialog = QApplication.activeModalWidget()
        if not isinstance(dialog, FolderInUseDialog):
            return
        said.append([label.text() for label in dialog.findChildren(QLabel)])
        words = wanted.pop(0)
        if not words:
            dialog.reject()
            return
        next(button for button in dialog.findChildren(QPushButton) if button.text() == words).click()

    presser = QTimer()
    presser.setInterval(10)
    presser.timeout.connect(press)
    presser.start()
    app = QApplication.instance()
    assert isinstance(app, QApplication)
    found = with_free_folder(app, options, QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))
    presser.stop()
    assert not wanted
    return found, said


@pytest.mark.integration
def test_a_second_launch_notifies_only_the_app_using_the_same_directory(
    qtbot: QtBot, tmp_path: Path, folder: Path, window_of: WindowSocket
) -> None:
    assert has_window(folder) and has_window(folder.parent / "." / "cluster")
    assert not has_window(tmp_path) and not raise_window(tmp_path)
    with qtbot.waitSignal(window_of.raise_asked):
        assert raise_window(folder)
    window_of.close()
    assert not has_window(folder)


@pytest.mark.integration
def test_the_socket_of_a_killed_window_is_replaced(qtbot: QtBot, folder: Path) -> None:
    lost, found = WindowSocket(), WindowSocket()
    lost.listen(folder)
    found.listen(folder)
    with qtbot.waitSignal(found.raise_asked):
        assert raise_window(folder)
    found.close()
    lost.close()
    assert len(socket_name(folder)) < 40, "macOS takes 104 letters, its temporary folder included"


def test_a_free_directory_is_used_without_a_question(qtbot: QtBot, tmp_path: Path) -> None:
    options = ClusterOptions(data_dir=tmp_path / "new")
    assert _free_folder(options, tmp_path) == (options, [])
    assert not (tmp_path / "new").exists()


@pytest.mark.integration
def test_a_second_launch_raises_the_running_app(qtbot: QtBot, tmp_path: Path, folder: Path, window_of: WindowSocket) -> None:
    with qtbot.waitSignal(window_of.raise_asked):
        found, said = _free_folder(ClusterOptions(data_dir=folder), tmp_path, "Switch to that window")
    assert found is None
    assert said[0][0] == "This cluster is open in another window" and str(folder) in said[0]


def test_another_directory_is_taken(qtbot: QtBot, tmp_path: Path, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    chosen = ["", str(tmp_path / "second")]
    monkeypatch.setattr(QFileDialog, "getExistingDirectory", lambda *_: chosen.pop(0))
    found, said = _free_folder(ClusterOptions(data_dir=folder, port=0), tmp_path, "Choose another directory…", "Choose another directory…")
    assert found == ClusterOptions(data_dir=tmp_path / "second", port=0), "the first time none was chosen"
    assert "is using this cluster's files" in said[0][0]


def test_closing_the_question_starts_nothing(qtbot: QtBot, tmp_path: Path, folder: Path) -> None:
    assert _free_folder(ClusterOptions(data_dir=folder), tmp_path, "Try again", "")[0] is None


def test_enter_chooses_the_default_button(qtbot: QtBot, folder: Path) -> None:
    dialog = FolderInUseDialog(folder, 4711, has_window=True, can_show=True)
    qtbot.addWidget(dialog)
    dialog.show()
    qtbot.keyClick(dialog, Qt.Key.Key_Return)
    assert dialog.choice == "show"

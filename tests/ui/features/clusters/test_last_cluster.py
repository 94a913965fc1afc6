"""Tests for choosing the cluster that the app starts with."""

from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QApplication
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.layout import FILE_NAME
from kafkalab.cluster.saved.entry import SavedCluster
from kafkalab.cluster.saved.library import Library
from kafkalab.engine.log.disk.dir_lock import DirLock
from kafkalab.ui.app.last_cluster import LastCluster, find_last_cluster, note_last_cluster
from kafkalab.ui.bridge.one_window import WindowSocket
from kafkalab.ui.bridge.settings import WindowSettings


@pytest.fixture
def settings(qapp: QApplication, tmp_path: Path) -> WindowSettings:
    return WindowSettings(QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))


@pytest.fixture
def library(tmp_path: Path) -> Library:
    return Library(tmp_path / "saved-clusters", tmp_path / "data" / "cluster")


@pytest.fixture
def shop(settings: WindowSettings, library: Library) -> SavedCluster:
    entry = library.create("Shop", ClusterOptions(port=0), "")
    entry.folder.mkdir(parents=True)
    note_last_cluster(settings, entry)
    return entry


def test_the_first_start_has_no_last_cluster(settings: WindowSettings, library: Library) -> None:
    assert find_last_cluster(settings, library) == LastCluster()


def test_the_last_cluster_is_found(settings: WindowSettings, library: Library, shop: SavedCluster) -> None:
    assert find_last_cluster(settings, library) == LastCluster(shop)


def test_the_default_cluster_does_not_keep_the_options_of_its_last_start(settings: WindowSettings, library: Library) -> None:
    default = library.of_options(ClusterOptions(port=0))
    library.note_opened(default)
    note_last_cluster(settings, default)
    assert find_last_cluster(settings, library) == LastCluster()


def test_a_deleted_cluster_is_passed_over_silently(settings: WindowSettings, library: Library, shop: SavedCluster) -> None:
    library.delete(shop, with_files=False)
    assert find_last_cluster(settings, library) == LastCluster()


def test_a_cluster_whose_data_is_gone_is_not_created_again(settings: WindowSettings, library: Library, shop: SavedCluster) -> None:
    library.note_opened(shop)
    last = find_last_cluster(settings, library)
    assert last.entry is None
    assert str(shop.folder) in last.complaint


def test_a_damaged_cluster_is_passed_over(settings: WindowSettings, library: Library, shop: SavedCluster) -> None:
    (shop.folder / FILE_NAME).write_text("{", encoding="utf-8")
    last = find_last_cluster(settings, library)
    assert last.entry is None
    assert FILE_NAME in last.complaint


@pytest.mark.integration
def test_a_cluster_in_use_is_chosen_only_if_its_window_can_be_offered(
    settings: WindowSettings, library: Library, shop: SavedCluster
) -> None:
    lock = DirLock(shop.folder)
    without_window = find_last_cluster(settings, library)
    socket = WindowSocket()
    socket.listen(shop.folder)
    with_window = find_last_cluster(settings, library)
    socket.close()
    lock.release()
    assert without_window.entry is None
    assert "Shop" in without_window.complaint
    assert with_window == LastCluster(shop)


def test_a_cluster_that_was_attached_read_only_is_reopened_read_only(settings: WindowSettings, library: Library) -> None:
    entry = replace(library.attach("Staging", "localhost:1", is_read_only=False), is_read_only=True)
    note_last_cluster(settings, entry)
    assert find_last_cluster(settings, library) == LastCluster(entry)


@pytest.mark.parametrize(
    ("arguments", "environment", "reopens_last"),
    [
        ([], {}, True),
        (["app", "--log-level", "info"], {}, True),
        (["app", "--brokers", "3"], {}, False),
        (["app", "--port", "0"], {}, False),
        (["app", "--data-dir", "data"], {}, False),
        (["app", "--attach", "localhost:1"], {}, False),
        ([], {"KAFKALAB_DATA_DIR": "data"}, False),
    ],
)
def test_any_cluster_option_wins_over_the_last_cluster(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, arguments: list[str], environment: dict[str, str], reopens_last: bool
) -> None:
    asked = {}
    monkeypatch.setattr("platformdirs.user_data_dir", lambda *_, **__: str(tmp_path))
    monkeypatch.setattr("kafkalab.cli.main.set_up_log", lambda _: None)
    monkeypatch.setattr("kafkalab.cli.app_start.long_lived_imports", nullcontext)
    monkeypatch.setattr("kafkalab.cli.log_file.redirect_lost_stderr", lambda _: None)
    monkeypatch.setattr("kafkalab.lab.remote_host.start_host_process", lambda: None)
    monkeypatch.setattr("kafkalab.ui.app.run", lambda _, **named: asked.update(named) or 0)
    assert CliRunner().invoke(commands, arguments, env=environment).exit_code == 0
    assert asked["reopens_last"] is reopens_last

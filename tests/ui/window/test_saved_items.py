"""Tests that saved items survive a window reset, an upgrade, a second window and an unusable file."""

import json
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QLineEdit

from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress
from kafkalab.ui.bridge.saved_items import FILE_NAME, SavedItems
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.features.records.saved_filters import SavedFilters
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.frame.docks import TIMELINE
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.widgets.format_store import FormatStore
from tests.ui.window.test_main_window import MakeWindow, gateway, host, make_window, model

__all__ = ["gateway", "host", "make_window", "model"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

OLD_SETTINGS = Path(__file__).with_name("window-of-1897e5f.ini")
"""A settings file written by an older version of the app. The file name identifies the commit."""


def settings_in(folder: Path) -> WindowSettings:
    return WindowSettings(QSettings(str(folder / "window.ini"), QSettings.Format.IniFormat))


def assert_has_old_items(window: MainWindow) -> None:
    context = window.context
    filters = {"big orders": "value.amount > 100", "주문 / a, b": 'key ~ "^eu-\\d"; x=1'}
    assert SavedFilters(context, QLineEdit()).saved() == filters
    templates = {"orders/value": '{"id": {{seq}},\n "note": "가, b"}', "orders/key": "", "Orders/key": "@{{uuid}}"}
    assert context.saved.under("templates/") == templates
    assert formats_of(context).registry == RegistryAddress("http://registry.invalid:8081", "app")
    assert formats_of(context).choice("orders", "value") == FormatChoice(FormatKind.PROTOBUF, "C:\\schemas\\order.proto", "shop.Order")
    attached = FormatStore(None, context.saved, context.jobs, "a.invalid:9092,b.invalid:9092")
    assert attached.choice("pay.v1", "key") == FormatChoice(FormatKind.AVRO, "key.avsc")
    assert [window.registry[name].shortcut().toString() for name in ("help.about", "go.palette")] == ["Ctrl+K", ""]
    window.docks[TIMELINE].show()
    assert window.layouts.names == ["수업 / A"] and window.docks[TIMELINE].isVisible()
    window.layouts.switch_to("수업 / A")
    assert window.docks[TIMELINE].isHidden()


@pytest.mark.integration
@pytest.mark.parametrize("is_moved_first", [False, True])
def test_a_reset_keeps_all_that_was_written_in_an_earlier_version(make_window: MakeWindow, tmp_path: Path, is_moved_first: bool) -> None:
    shutil.copy(OLD_SETTINGS, tmp_path / "window.ini")
    if is_moved_first:
        assert make_window().context.appearance.choice == "light"
    settings_in(tmp_path).reset()
    assert settings_in(tmp_path).text("theme", "none") == "none"
    assert_has_old_items(make_window())
    assert "orders" not in (tmp_path / "window.ini").read_text("utf-8")
    assert json.loads((tmp_path / FILE_NAME).read_bytes())["version"] == 1


def test_a_deleted_item_does_not_return_and_a_later_one_of_the_old_version_is_added(tmp_path: Path) -> None:
    shutil.copy(OLD_SETTINGS, tmp_path / "window.ini")
    settings_in(tmp_path).open_saved_items().put("filters/big orders", None)
    settings_in(tmp_path).put("records/filters", '{"late": "key = 1"}')
    assert list(settings_in(tmp_path).open_saved_items().under("filters/")) == ["주문 / a, b", "late"]


def test_old_values_that_were_edited_by_hand_are_kept(tmp_path: Path) -> None:
    (tmp_path / "window.ini").write_text("[records]\nfilters={broken\n[templates]\nt\\value=[1, 2]\n", encoding="utf-8")
    assert settings_in(tmp_path).open_saved_items().under("") == {"records/filters": "{broken", "templates/t/value": "[1, 2]"}


@pytest.mark.integration
@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (b'{"version": 2, "items": {}}', "a newer version of KafkaLab"),
        (b'{"version": 1,\n"items": {"filters/a": "b', "line 2 is invalid"),
        (b'{"version": 1, "items": []}', "corrupt"),
        (b"\xff\x80 no text", "corrupt"),
    ],
)
def test_a_file_that_cannot_be_used_is_never_replaced(make_window: MakeWindow, tmp_path: Path, content: bytes, reason: str) -> None:
    shutil.copy(OLD_SETTINGS, tmp_path / "window.ini")
    (path := tmp_path / FILE_NAME).write_bytes(content)
    settings_in(tmp_path).reset()
    window = make_window()
    assert reason in window.stage.banner.text() and str(path) in window.stage.banner.text()
    assert_has_old_items(window)
    window.stage.banner.dismiss()
    window.context.saved.put("filters/big orders", "changed")
    window.save_settings()
    assert reason in window.stage.banner.text() and path.read_bytes() == content
    assert settings_in(tmp_path).open_saved_items().text("filters/big orders", "") == "changed"

    path.unlink()
    window.leave()
    assert settings_in(tmp_path).open_saved_items().text("filters/big orders", "") == "changed"


@pytest.mark.parametrize("content", [b"", b'{"version": 1, "items": {"filters/a": ', b'{"version": 2, "items": {}}'])
def test_items_saved_beside_an_unusable_file_survive_and_are_merged_after_its_repair(tmp_path: Path, content: bytes) -> None:
    path = tmp_path / FILE_NAME
    SavedItems(path).change({"filters/old": "1", "filters/deleted": "2"})
    intact = path.read_bytes()
    path.write_bytes(content)
    SavedItems(path).change({"filters/new": "3", "filters/deleted": None})
    SavedItems(path).put("filters/newer", "4")
    assert SavedItems(path).under("filters/") == {"new": "3", "newer": "4"}
    assert path.read_bytes() == content

    path.write_bytes(intact)
    assert SavedItems(path).under("filters/") == {"old": "1", "new": "3", "newer": "4"}
    SavedItems(path).put("filters/new", "5")
    assert json.loads(path.read_bytes())["items"] == {"filters/old": "1", "filters/new": "5", "filters/newer": "4"}
    assert list(tmp_path.iterdir()) == [path]


def test_a_save_says_where_the_item_went(tmp_path: Path) -> None:
    items = SavedItems(tmp_path / FILE_NAME)
    messages: list[str] = []
    items.failed.connect(messages.append)
    items.path.write_bytes(b"damaged")
    items.put("filters/a", "1")
    (message,) = messages
    assert "saved-items.pending.json" in message


def test_a_damaged_second_file_is_not_replaced_either(tmp_path: Path) -> None:
    items = SavedItems(tmp_path / FILE_NAME)
    pending = tmp_path / "saved-items.pending.json"
    pending.write_bytes(b"damaged")
    items.path.write_bytes(b"damaged")
    items.put("filters/a", "1")
    assert "will be lost" in items.problem()
    items.path.unlink()
    items.put("filters/b", "2")
    assert SavedItems(items.path).under("filters/") == {"a": "1", "b": "2"}
    assert pending.read_bytes() == b"damaged"


@pytest.mark.integration
def test_windows_that_save_at_once_lose_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.ui.bridge.saved_items.LOCK_TIMEOUT_MS", 60_000)
    watcher = SavedItems(tmp_path / FILE_NAME)
    watcher.put("filters/first", "한\ud800")

    def save(name: str) -> None:
        items = SavedItems(tmp_path / FILE_NAME)
        for number in range(20):
            items.put(f"filters/{name}{number}", name)

    with ThreadPoolExecutor() as pool:
        list(pool.map(save, "ab"))
    assert watcher.under("filters/") == {"first": "한\ud800", **{f"{name}{number}": name for name in "ab" for number in range(20)}}


@pytest.mark.integration
def test_a_replaced_layout_returns_by_undo(make_window: MakeWindow) -> None:
    window = make_window()
    window.docks[TIMELINE].show()
    window.layouts.save_as("mine")
    window.docks[TIMELINE].hide()
    window.layouts.save_as("mine")
    window.context.undo.undo()
    window.layouts.switch_to("mine")
    assert window.docks[TIMELINE].isVisible()

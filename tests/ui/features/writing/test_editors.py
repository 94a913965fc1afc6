"""Tests for the key, value and header editors and the format chooser."""

import pytest
from PySide6.QtCore import QMimeData
from PySide6.QtTest import QTest

from kafkalab.analysis.schema_ids import SchemaHeader
from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress
from kafkalab.records.writing.drafts import Draft
from kafkalab.ui.bridge.jobs import Jobs
from kafkalab.ui.bridge.saved_items import SavedItems
from kafkalab.ui.features.writing.content_editor import ContentEditor
from kafkalab.ui.features.writing.headers_editor import HeadersEditor
from kafkalab.ui.widgets.format_chooser import ASK_FILE, FormatChooser
from kafkalab.ui.widgets.format_store import FormatStore
from kafkalab.ui.widgets.schema_dialogs import SchemaFileDialog
from tests.support.fakes.schema_registry import registry as registry

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

WAIT_MS = 60_000


@pytest.fixture
def settings(tmp_path):
    return SavedItems(tmp_path / "saved-items.json")


@pytest.fixture
def store(qtbot, settings):
    jobs = Jobs()
    yield FormatStore(None, settings, jobs, "own")
    jobs.close()
    qtbot.waitUntil(lambda: not jobs.running, timeout=WAIT_MS)


@pytest.fixture
def editor(qtbot, store):
    made = ContentEditor(store, "value", is_template=False)
    qtbot.addWidget(made)
    return made


def bytes_of(qtbot, editor):
    qtbot.waitUntil(lambda: not editor.text.isReadOnly(), timeout=WAIT_MS)
    return next(Draft(None, editor.content()).records()).value


@pytest.mark.parametrize(
    ("content", "typed"),
    [
        (b"", "x"),
        (b"a\r\nb\r\n", "x"),
        ("a\u00a0\u2028\t😀\n".encode(), "x"),
        (b"a\r\nb\n", "78"),
        (b"\xff", "78"),
        (b"\xef\xbb\xbfa", "78"),
    ],
)
def test_an_edit_changes_no_other_byte(qtbot, editor, content, typed):
    editor.load(content, FormatChoice())
    assert bytes_of(qtbot, editor) == content
    QTest.keyClicks(editor.text, typed)
    assert bytes_of(qtbot, editor) == b"x" + content


@pytest.mark.parametrize(("kind", "text", "content"), [(FormatKind.HEX, "34 32", b"42"), (FormatKind.INT16, "42", b"\0\x2a")])
def test_hex_shows_the_same_bytes_and_other_formats_convert(qtbot, editor, kind, text, content):
    editor.load(b"42", FormatChoice())
    assert bytes_of(qtbot, editor) == b"42"
    editor.format.choose(FormatChoice(kind))
    assert (bytes_of(qtbot, editor), editor.text.toPlainText()) == (content, text)


def test_a_record_with_its_schema_id_in_a_header_is_edited_without_a_prefix(qtbot, editor, registry):
    editor.load(b"\x0e", registry.choice(), SchemaHeader(registry.add("t-value", '"int"'), b""))
    assert (bytes_of(qtbot, editor), editor.text.toPlainText()) == (b"\x0e", "7")
    QTest.keyClicks(editor.text, "1")
    assert bytes_of(qtbot, editor) == b"\x22"


def test_a_string_that_is_not_utf8_is_edited_as_bytes(qtbot, editor, registry):
    content = b"\x04\xe9a"
    editor.load(content, registry.choice(), SchemaHeader(registry.add("t-value", '"string"'), b""))
    assert bytes_of(qtbot, editor) == content
    assert editor.text.toPlainText() == "04 e9 61"


def test_an_edit_keeps_unknown_protobuf_fields(qtbot, editor, tmp_path):
    (tmp_path / "m.proto").write_text('syntax = "proto3"; message M { string name = 1; }', encoding="utf-8")
    editor.load(b"\x0a\x03old\x10\x07", FormatChoice(FormatKind.PROTOBUF, str(tmp_path / "m.proto")))
    bytes_of(qtbot, editor)
    editor.text.setPlainText(editor.text.toPlainText().replace("old", "new"))
    assert bytes_of(qtbot, editor) == b"\x0a\x03new\x10\x07"


def test_a_huge_paste_is_rejected(editor):
    pasted = QMimeData()
    for text in ("small", "x" * 2_000_000):
        pasted.setText(text)
        editor.text.insertFromMimeData(pasted)
    assert editor.text.toPlainText() == "small" and "import" in editor.problem.text()


def test_headers_that_are_not_shown_are_kept(qtbot):
    headers = (("large", bytes(50_000)), ("gone", b"1"), *[("", b"")] * 60)
    editor = HeadersEditor()
    qtbot.addWidget(editor)
    editor.load(headers)
    editor.rows[0].name.setText("renamed")
    editor.rows[1].remove_button.click()
    editor.add_button.click()
    assert editor.headers() == (("renamed", bytes(50_000)), *headers[2:])


def test_a_schema_is_chosen_and_remembered_for_its_topic_but_no_password(qtbot, store, settings, tmp_path):
    path = tmp_path / "a.proto"
    path.write_text("message A {}\nmessage {", encoding="utf-8")
    chooser, other = FormatChooser(store, "value"), FormatChooser(store, "value")
    for each in (chooser, other):
        qtbot.addWidget(each)
        each.set_topic("orders")
    chooser.activated.emit(chooser.findData(ASK_FILE))
    dialog = chooser.findChild(SchemaFileDialog)
    dialog.file.edit.setText(str(path))
    qtbot.waitUntil(lambda: "a.proto, line 2" in dialog.status.text(), timeout=WAIT_MS)
    assert not dialog.submit_button.isEnabled()
    path.write_text("message A {}\nmessage B { optional int32 n = 1; }", encoding="utf-8")
    dialog.file.edit.setText(f'"{path}"')
    qtbot.waitUntil(dialog.submit_button.isEnabled, timeout=WAIT_MS)
    QTest.keyClicks(dialog.message, "B")
    qtbot.waitUntil(lambda: '"n": 0' in dialog.example.toPlainText(), timeout=WAIT_MS)
    dialog.submit_button.click()
    store.set_registry(RegistryAddress("http://registry.invalid", "app", "secret"))

    later = FormatStore(None, settings, store.jobs, "own")
    assert other.choice() == later.choice("orders", "value") == FormatChoice(FormatKind.PROTOBUF, str(path), "B")
    assert later.choice("payments", "value") == FormatChoice(
        registry=RegistryAddress("http://registry.invalid", "app"), subject="payments-value"
    )
    assert FormatStore(None, settings, store.jobs, "attached").choice("orders", "value") == FormatChoice()
    assert "secret" not in (tmp_path / "saved-items.json").read_text(encoding="utf-8")

"""Tests for how the view of a program's output takes new lines."""

import pytest

from kafkalab.ui.features.clients.output_columns import OutputColumns
from kafkalab.ui.features.clients.output_view import OutputView
from kafkalab.ui.model.listings.output import OutputRow
from kafkalab.ui.model.listings.output_entries import Message, OutputEntry
from kafkalab.ui.model.listings.service_output import ShownRow

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def row(number: int, text: str) -> ShownRow:
    printed = OutputRow(number, text, "stdout")
    message = Message(number, printed)
    return ShownRow(("run", number), text, OutputEntry("run", message), message, printed)


def rows(start: int, end: int) -> list[ShownRow]:
    return [row(number, f"line {number}") for number in range(start, end)]


@pytest.fixture(params=["unwrapped", "wrapped"])
def view(qtbot, request) -> OutputView:
    view = OutputView(OutputColumns(shows_services=False, can_show=lambda _: True))
    qtbot.addWidget(view)
    view.resize(600, 200)
    view.show()
    view.set_wrapped(request.param == "wrapped")
    view.replace_rows(rows(0, 100))
    return view


@pytest.mark.parametrize("later", [rows(0, 110), rows(30, 130), rows(500, 600)])
def test_it_follows_the_end(view, later):
    assert view.continue_rows(later)
    assert view.toPlainText().splitlines() == [row.text for row in later]
    assert view.is_at_end


def test_it_keeps_its_place_and_its_selection_when_scrolled_up(view):
    view.select(50, 0, 7)
    first = view.firstVisibleBlock().text()
    assert view.continue_rows(rows(30, 130))
    assert view.firstVisibleBlock().text() == first
    assert view.textCursor().selectedText() == "line 50"


def test_a_flood_does_not_remove_the_lines_that_are_being_read(view):
    view.verticalScrollBar().setValue(20)
    assert not view.continue_rows(rows(500, 600))
    assert view.firstVisibleBlock().text() == "line 20"


def test_a_selection_at_the_end_does_not_grow(view):
    view.select(99, 0, 7)
    view.continue_rows(rows(0, 110))
    assert view.textCursor().selectedText() == "line 99"


def test_a_row_is_one_line_of_plain_text(view):
    view.replace_rows([row(0, "<b>😀\u2029a\r\x1b[2J")])
    assert view.toPlainText() == r"<b>😀\u2029a\r\x1b[2J"
    view.select(0, 4, 10)
    assert view.textCursor().selectedText() == r"\u2029"


def test_a_late_line_of_another_service_moves_neither_the_place_nor_the_selection(view):
    view.select(50, 0, 7)
    first = view.firstVisibleBlock().text()
    view.continue_rows([*rows(0, 10), row(1_000, "late"), *rows(10, 100)])
    assert view.firstVisibleBlock().text() == first
    assert view.textCursor().selectedText() == "line 50"


def test_a_row_that_has_changed_is_written_again(view):
    later = [*rows(5, 98), row(98, "line 98  × 2"), *rows(99, 101)]
    view.continue_rows(later)
    assert view.toPlainText().splitlines() == [row.text for row in later]


def test_it_follows_the_end_of_long_lines(view, qapp):
    for end in (110, 120, 130):
        view.continue_rows([row(number, f"line {number} " * 40) for number in range(end - 100, end)])
        qapp.processEvents()
        assert view.is_at_end
    assert list(view.visible_rows())[-1][0].key == ("run", 129)

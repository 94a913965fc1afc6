"""Tests for the combined output of all services, in the whole window."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest

from kafkalab.analysis.telemetry.applications import ApplicationKey
from kafkalab.analysis.telemetry.evidence import ExceptionSummary, RecordPosition
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX
from kafkalab.ui.features.clients import output_panel
from kafkalab.ui.features.clients.output_panel import OutputPanel
from kafkalab.ui.shell.parts.stage import CLIENTS
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.run_samples import KEY_ERROR, TRACEBACK, exception_printed, printed, run, summary
from tests.support.window.telemetry_samples import SampleCluster
from tests.ui.window.test_main_window import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

HOTELS = "run-2"
BOOKED = "09:14:02.123 [main] INFO  c.e.Flights - <b>booked</b>"


class Shown:
    """A panel that shows one line of ``flights`` and one of ``hotels``."""

    def __init__(self, window) -> None:
        self.context = window.context
        self._cluster = SampleCluster()
        self.panel = OutputPanel(self.context)
        self.view = self.panel.view
        self.context.add_tab(CLIENTS, "combined", "Combined", lambda: self.panel, order=99)
        self.context.show_page(CLIENTS, "combined")
        feed(window, self._cluster, 1_000)
        self.send(lambda at_ms: printed(at_ms, BOOKED), gauges=run() | run(id=HOTELS, name="hotels", pid=71, pids=(71,)))
        self.print("WARNING:rooms:full", run_id=HOTELS)

    def send(self, *make_events, gauges: dict | None = None) -> float:
        window = self.context.window
        self._cluster.advance(1)
        now_ms = self._cluster.now_ms
        change = window.history.apply([make(now_ms) for make in make_events], gauges or {}, 0, now_ms)
        window.apply(change)
        self.context.changed.emit(change)
        feed(window, self._cluster, 1_000)
        return now_ms

    def print(self, *texts: str, **fields) -> float:
        return self.send(lambda at_ms: printed(at_ms, *texts, **fields))

    def crash(self) -> float:
        return self.send(exception_printed, lambda at_ms: printed(at_ms, *TRACEBACK))

    @property
    def lines(self) -> list[str]:
        return self.view.toPlainText().splitlines()

    def click_last_row(self, x: int) -> None:
        """Click at a distance from the view's right edge."""
        *_, (_, _, area) = self.view.visible_rows()
        window = self.context.window
        place = self.view.right.mapTo(window, QPoint(self.view.right.width() - x, round(area.center().y())))
        QTest.mouseClick(window.windowHandle(), Qt.MouseButton.LeftButton, pos=place)


@pytest.fixture
def shown(qapp, tmp_path):
    with hand_fed_window(NotingHost(), tmp_path) as window:
        shown = Shown(window)
        qapp.processEvents()
        yield shown


@pytest.fixture
def opened(monkeypatch) -> list[tuple]:
    """The records that the panel has asked to show."""
    records: list[tuple] = []
    monkeypatch.setattr(output_panel, "show_records", lambda _, *record: records.append(record))
    return records


def test_it_shows_the_messages_of_all_services_or_the_original_lines(shown):
    assert shown.lines == ["<b>booked</b>", "full"]
    assert not obstacles(shown.context.window)
    click(shown.panel.as_printed)
    assert shown.lines == [BOOKED, "WARNING:rooms:full"]


def test_the_services_can_be_chosen_from_outside_and_in_the_panel(shown):
    shown.panel.set_services({"hotels"})
    assert shown.lines == ["full"]
    assert shown.panel.services.currentText() == "hotels"
    QTest.keyClick(shown.panel.services, Qt.Key.Key_Up)
    assert shown.lines == ["<b>booked</b>"]
    shown.panel.set_services({"flights", "hotels"})
    assert len(shown.lines) == 2
    shown.panel.set_services(())
    assert shown.panel.services.currentIndex() == 0


def test_a_run_takes_the_label_of_its_application(shown):
    shown.send(gauges={ApplicationKey("booking"): summary(name="booking", label="Booking")})
    shown.panel.set_services({"booking"})
    assert shown.lines == ["<b>booked</b>"]
    assert shown.panel.services.currentText() == "Booking"


def test_copying_gives_the_printed_lines_that_pass_the_filters(shown):
    click(shown.panel.copy)
    assert QGuiApplication.clipboard().text() == f"flights | {BOOKED}\nhotels | WARNING:rooms:full\n"
    shown.panel.levels.setCurrentIndex(2)
    click(shown.panel.copy)
    assert QGuiApplication.clipboard().text() == "WARNING:rooms:full\n"


def test_a_click_unfolds_a_stack_trace_and_space_folds_it(shown):
    shown.crash()
    shown.click_last_row(300)
    assert shown.lines[-1].strip() == TRACEBACK[-1]
    QTest.keyClick(shown.view, Qt.Key.Key_Space)
    assert len(shown.lines) == 3


def test_a_moment_is_shown_unfolded_in_spite_of_a_search(shown):
    at_ms = shown.crash()
    shown.panel.search.field.setText("booked")
    shown.panel.show_moment(at_ms)
    assert shown.view.textCursor().block().text() == f"▾ {TRACEBACK[0]}"


@pytest.mark.parametrize("is_wrapped", [False, True])
def test_a_line_links_to_the_record_that_it_names(shown, opened, is_wrapped):
    topic = shown.context.cluster.user_topics[0].name
    shown.panel.wrap.setChecked(is_wrapped)
    shown.print(f"INFO processed {topic}-0@42")
    shown.click_last_row(20)
    assert opened == [(topic, 0, 42)]


def test_a_crash_links_to_the_record_that_the_evidence_singles_out(shown, opened):
    record = RecordPosition(shown.context.cluster.user_topics[0].name, 0, 42)
    first_ms = shown.crash()
    shown.print("trying again")
    last_ms = shown.crash()
    cause = ExceptionSummary(KEY_ERROR, 2, first_ms, last_ms, record=record, may_be_cause=True)
    shown.send(gauges={ApplicationKey("flights"): summary(exceptions=(cause,), status="exited", ended_ms=last_ms)})
    assert [shown.view.columns.record_of(row) for row in shown.view.rows if row.message.is_exception] == [None, record]
    shown.click_last_row(20)
    assert opened == [record]


def test_an_unknown_partition_gets_no_link(shown, opened):
    shown.print("INFO processed elsewhere-0@42")
    shown.click_last_row(20)
    assert opened == []


def test_ending_a_search_shows_the_match_in_its_context(shown):
    shown.print(*(f"line {number}" for number in range(300)))
    shown.panel.search.field.setText("line 150")
    assert shown.lines == ["line 150"]
    QTest.keyClick(shown.panel.search.field, Qt.Key.Key_Escape)
    assert {"line 149", "line 151"} <= {row.text for row, _, _ in shown.view.visible_rows()}


def test_a_flood_waits_until_the_reader_follows_again(shown, qtbot):
    shown.print(*(f"old {number}" for number in range(300)))
    shown.view.verticalScrollBar().setValue(100)
    shown.print(*(f"new {number}" for number in range(OUTPUT_LINES_MAX)))
    qtbot.waitUntil(shown.panel.follow.isVisible)
    assert shown.lines[-1] == "old 299"
    click(shown.panel.follow)
    qtbot.waitUntil(lambda: shown.lines[-1] == f"new {OUTPUT_LINES_MAX - 1}")
    assert shown.view.is_at_end


def test_much_output_is_read_in_several_turns(shown, qtbot):
    many = [f"line {number}" for number in range(OUTPUT_LINES_MAX)]
    shown.context.show_page(CLIENTS, "all")
    shown.print(*many)
    shown.print(*many, "last", run_id=HOTELS)
    shown.context.show_page(CLIENTS, "combined")
    qtbot.waitUntil(lambda: shown.lines[-1] == "last")


def test_it_rewinds(shown):
    at_ms = shown.print("earlier")
    shown.print("later")
    shown.context.player.show_event(at_ms)
    assert shown.lines[-1] == "earlier"


def test_a_selection_does_not_move_to_other_text_in_the_original_line(shown):
    shown.view.select(0, 3, 9)
    click(shown.panel.as_printed)
    assert not shown.view.textCursor().hasSelection()


def test_the_heading_counts_a_running_container_that_does_not_connect(shown):
    def running_count() -> int:
        return int(shown.context.stage.head.facts.whole_text().split()[0])

    before = running_count()
    shown.send(gauges=run(id="run-3", name="db", container="shop-db-1", pid=None, pids=()))
    assert running_count() == before + 1
    shown.send(gauges=run(id="run-3", name="db", container="shop-db-1", pid=None, pids=(), state="stopped"))
    assert running_count() == before

"""Tests for the time axis and the rows of a trace."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from kafkalab.analysis.dead_letters import DeadLetter, Origin
from kafkalab.analysis.trace.results import Trace, TracedException, TracedField, TracedReader, TracedRecord, TraceSubject
from kafkalab.ui.features.trace import picture as picture_module
from kafkalab.ui.features.trace import preview as preview_module
from kafkalab.ui.features.trace.axis import Axis
from kafkalab.ui.features.trace.picture import TracePicture
from kafkalab.ui.features.trace.rows import dead_letter_banner, path_of, rows_of
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

LONG_NUMBER = "9" * 40
ORIGIN = Origin("orders", 0, 5)
ORDER = TracedRecord(*ORIGIN, key="k", value="bad", writer="shop")
ERROR = DeadLetter("Spring Kafka", "ValueError", "no total", ORIGIN, ORIGIN, "billing", False, frozenset())
LETTER = ORDER._replace(topic="orders.DLT", offset=0, writer="billing", dead_letter=ERROR)


def rows(*records, hides_status=False):
    return rows_of(ClusterModel(), Trace(TraceSubject("x"), records), has_activity=True, hides_status=hides_status)


@pytest.mark.parametrize(
    ("span_ms", "labels"),
    [
        (0, ["0 ms", "1 ms"]),
        (54, ["0 ms", "20 ms", "40 ms"]),
        (5_100, ["0 s", "2 s", "4 s"]),
        (3 * 86_400_000, ["0 d", "1 d", "2 d", "3 d"]),
    ],
)
def test_the_axis_has_round_ticks(span_ms, labels):
    records = [TracedRecord("a", 0, 0, 1_000), TracedRecord("a", 0, 1, 1_000 + span_ms), TracedRecord("a", 0, 2, timestamp_ms=-1)]
    assert [label for _, label in Axis.of(records, 0, 300).ticks()] == labels


def test_a_late_commit_does_not_stretch_the_axis():
    record = TracedRecord("a", 0, 0, 1_000, readers=(TracedReader("app", "g", "committed", fetched_ms=1_010, committed_ms=6_000),))
    assert Axis.of([record], 0, 300).span_ms == 10


def test_lost_and_aborted_records_are_marked(snapshot):
    record = TracedRecord("a", 0, 0)
    shown = rows(record, record._replace(is_lost=True), record._replace(transaction="aborted"), record._replace(transaction="undecided"))
    assert [row.tone for row in shown] == [Tone.ACCENT, Tone.ERROR, Tone.ERROR, Tone.WARN]
    assert [(row.mark, row.no_readers) for row in shown] == snapshot


def test_a_mystery_lesson_does_not_reveal_that_a_reader_is_stuck():
    record = TracedRecord("a", 0, 0, readers=(TracedReader("app", "g", "not-fetched", status="stuck"),))
    told, hidden = (rows(record, hides_status=is_hidden)[0].readers[0] for is_hidden in (False, True))
    assert (told.tone, "stuck" in told.words, hidden.tone, "stuck" in hidden.words) == (Tone.ERROR, True, Tone.MUTED, False)


def test_the_path_ends_before_a_reader_that_has_not_fetched():
    readers = TracedReader("fast", "f", "committed"), TracedReader("slow", "s", "not-fetched")
    path = path_of(ClusterModel(), Trace(TraceSubject("x"), (TracedRecord("a", 0, 0, readers=readers),)))
    assert {end for _, end in path.steps} == {Link.application("fast"), Link.group("f")}


def test_the_selection_stays_on_its_record_and_in_view(qtbot):
    picture, records = TracePicture(ClusterModel()), [TracedRecord("a", 0, offset, offset) for offset in range(100)]
    qtbot.addWidget(picture)
    picture.resize(600, 300)
    picture.show_rows(rows(*records[1:]))
    QTest.keyClick(picture, Qt.Key.Key_End)
    picture.grab()
    assert picture.chosen.record.offset == 99 and picture.down.value() == picture.down.maximum() > 0 and len(picture.regions) < 10
    first = list(picture.regions)[1]
    QTest.mouseClick(picture, Qt.MouseButton.LeftButton, pos=first.rect.center().toPoint())
    chosen = picture.chosen
    assert chosen.with_columns(()).description == first.name
    picture.show_rows(rows(*records))
    assert picture.chosen == chosen
    with qtbot.waitSignal(picture.record_chosen):
        picture.show_rows(rows(records[0]))
    assert picture.chosen is None


def test_a_copied_dead_letter_is_not_announced_as_a_failure():
    copy = LETTER._replace(offset=1, writer="KafkaLab")
    assert dead_letter_banner("k", rows(ORDER, LETTER, copy)) == dead_letter_banner("k", rows(ORDER, LETTER))
    assert dead_letter_banner("k", rows(ORDER, copy)) is not None


@pytest.mark.parametrize(("topic", "is_marked"), [("orders-dlq", True), ("orders-retry", False), ("refunds", False)])
def test_a_record_without_error_headers_is_a_dead_letter_if_its_topic_says_so(topic, is_marked):
    shown = rows(ORDER, ORDER._replace(topic=topic))
    assert (shown[1].tone is Tone.ERROR) is is_marked
    assert (dead_letter_banner("k", shown) is not None) is is_marked


@pytest.mark.parametrize(("is_proven", "tone"), [(True, Tone.ERROR), (False, Tone.WARN)])
def test_only_a_proven_exception_makes_a_reader_red(is_proven, tone):
    exception = TracedException("KeyError", is_record_proven=is_proven)
    record = ORDER._replace(readers=(TracedReader("app", "g", "fetched", status="exited", exception=exception),))
    assert rows(record)[0].readers[0].tone is tone


def test_a_reader_with_a_warning_is_not_green():
    record = ORDER._replace(readers=(TracedReader("app", "g", "committed", warning="Stopped writing"),))
    told, hidden = (rows(record, hides_status=is_hidden)[0].readers[0] for is_hidden in (False, True))
    assert (told.tone, "Stopped writing" in told.words, hidden.tone, "Stopped" in hidden.words) == (Tone.WARN, True, Tone.OK, False)


def test_tools_and_readers_without_a_group_do_not_stretch_the_axis():
    late = TracedReader("tail", "", "fetched", 99_000), TracedReader("kcat", "peek", "fetched", 99_000)
    (row,) = rows(ORDER._replace(timestamp_ms=1_000, readers=(TracedReader("app", "g", "fetched", 1_010), *late)))
    assert Axis.of([row.timed], 0, 300).span_ms == 10 and len(row.readers) == 3


def test_a_tool_is_not_on_the_path():
    record = ORDER._replace(readers=(TracedReader("kcat", "", "fetched"),))
    assert not path_of(ClusterModel(), Trace(TraceSubject("x"), (record,))).steps


@pytest.mark.parametrize(
    ("changes", "is_named", "tone"),
    [
        ({}, True, Tone.WARN),
        ({"value": "corrected", "writer": "KafkaLab"}, True, Tone.WARN),
        ({"value": "canceled"}, True, Tone.ERROR),
        ({"key": "other"}, False, Tone.ERROR),
        ({"transaction": "aborted"}, False, Tone.ERROR),
    ],
)
def test_the_banner_names_a_later_copy_instead_of_offering_to_resend(changes, is_named, tone):
    banner = dead_letter_banner("k", rows(ORDER, LETTER, ORDER._replace(offset=9, **changes)))
    assert ("orders-0 @ 9" in banner.headline, banner.tone, bool(banner.actions)) == (is_named, tone, tone is Tone.ERROR)


def test_the_picture_has_a_legend_and_marks_what_lies_beyond_the_axis(qtbot, monkeypatch):
    texts, marks, picture = [], [], TracePicture(ClusterModel())
    monkeypatch.setattr(picture_module, "draw_text", lambda painter, rect, text, *style: texts.append(text))
    monkeypatch.setattr(picture, "_draw_beyond", lambda *place: marks.append(place))
    qtbot.addWidget(picture)
    picture.resize(1200, 300)
    prompt, late = TracedReader("a", "a", "committed", 1_010, 6_000, 1), TracedReader("b", "b", "committed", 1_010, 74_000, 1)
    picture.show_rows(rows(ORDER._replace(written_ms=1_000, readers=(prompt, late, TracedReader("kcat", "", "fetched", 99_000)))))
    picture.grab()
    assert {"written", "fetched", "committed"} <= set(texts) and len({y for _, _, y, _ in marks}) == 2


@pytest.mark.parametrize("doubt", ["uncertain_originals", "replaced_originals"])
def test_a_dead_letter_says_that_its_original_is_in_doubt(doubt):
    plain, doubted = rows(LETTER, LETTER._replace(**{doubt: (ORIGIN,)}))
    assert str(ORIGIN) not in plain.mark
    assert str(ORIGIN) in doubted.mark


def test_a_tombstone_and_binary_data_are_named(snapshot):
    binary = ORDER._replace(fields=(TracedField("value", (), "PAID", binary_bytes=2_400),))
    assert [row.content for row in rows(ORDER._replace(value=None), binary)] == snapshot


@pytest.mark.parametrize(("width", "expected"), [(1200, ["DECLINED", LONG_NUMBER]), (480, ["DECLINED", "…"])])
def test_a_number_in_a_preview_is_drawn_whole_or_not_at_all(qtbot, monkeypatch, width, expected):
    texts = []
    monkeypatch.setattr(preview_module, "draw_text", lambda painter, rect, text, *style, **options: texts.append(text))
    picture = TracePicture(ClusterModel())
    qtbot.addWidget(picture)
    picture.resize(width, 300)
    fields = TracedField("value", ("total",), LONG_NUMBER), TracedField("value", ("state",), "DECLINED")
    picture.show_rows(rows(ORDER._replace(key=None, fields=fields)))
    picture.grab()
    assert texts == expected

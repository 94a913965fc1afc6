"""Tests that elided labels remain distinguishable."""

import pytest
from PySide6.QtCore import QRectF
from PySide6.QtGui import QFontMetrics, QImage, QPainter
from pytestqt.qtbot import QtBot

from kafkalab.ui.theme.eliding import fit_annotated_name, fit_facts, fit_name, fit_sentence, fit_sentences
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.widgets.painting import draw_name

TOPIC = "shop.checkout.order-events.v2"


@pytest.fixture
def metrics(qtbot: QtBot) -> QFontMetrics:
    return QFontMetrics(ui_font())


def test_the_remark_is_dropped_before_the_name_is_elided(metrics: QFontMetrics) -> None:
    text, remark = "invoices stable · 2", " stable · 2"
    whole = metrics.horizontalAdvance(text)
    shown = [fit_annotated_name(text, remark, metrics, width) for width in (whole, whole - 1, 40)]
    assert shown == [text, "invoices", fit_name("invoices", metrics, 40)]


def test_shortened_partition_names_keep_their_number(metrics: QFontMetrics) -> None:
    names = [f"{TOPIC}-{number}" for number in (0, 1, 12, 123)]
    for width in (40, 60, 100, 150, 400):
        shown = [fit_name(name, metrics, width) for name in names]
        assert len(set(shown)) == len(names), shown
        assert all(text.endswith(name.rpartition("-")[2]) for text, name in zip(shown, names, strict=True))
        assert all(metrics.horizontalAdvance(text) <= width for text in shown)
    assert fit_name(TOPIC, metrics, 400) == TOPIC
    assert fit_name(TOPIC, metrics, 100).startswith("shop") and fit_name(TOPIC, metrics, 100).endswith(".v2")


def test_facts_are_dropped_rather_than_cut(metrics: QFontMetrics) -> None:
    text = "3 partitions × 3 replicas · min.insync.replicas 1 · 38.7 MB"
    widths = [metrics.horizontalAdvance(words) for words in (text, f"{text[:48]} …", f"{text[:25]} …")]
    assert fit_facts(text, metrics, widths[0]) == text
    assert fit_facts(text, metrics, widths[0] - 1) == "3 partitions × 3 replicas · min.insync.replicas 1 …"
    assert fit_facts(text, metrics, widths[2]) == "3 partitions × 3 replicas …"
    assert fit_facts(text, metrics, 60) == fit_name("3 partitions × 3 replicas", metrics, 60)
    assert fit_sentence("Nothing is connected", metrics, 60).startswith("Noth")


def test_a_painted_name_stays_within_its_rectangle(qtbot: QtBot) -> None:
    image = QImage(200, 20, QImage.Format.Format_RGB32)
    image.fill(0)
    with QPainter(image) as painter:
        draw_name(painter, QRectF(0, 0, 80, 20), f"{TOPIC}-12", ui_font(), "#ffffff")
    touched = {x for x in range(200) for y in range(20) if image.pixelColor(x, y).red() > 40}
    assert touched and max(touched) <= 81
    assert max(touched) > 60, "the name is as long as the room allows"


def test_sentences_that_do_not_fit_are_dropped_whole(metrics: QFontMetrics) -> None:
    text = "1.5 s ago. The cluster is running. Click Live."
    widths = [metrics.horizontalAdvance(shown) + 2 for shown in (text, "1.5 s ago. The cluster is running. Cl", "1.5 s ago. The")]
    assert [fit_sentences(text, metrics, width) for width in widths] == [text, "1.5 s ago. The cluster is running.", "1.5 s ago."]

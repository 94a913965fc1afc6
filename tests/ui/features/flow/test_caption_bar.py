"""Tests how the caption's text is wrapped."""

import pytest
from pytestqt.qtbot import QtBot

from kafkalab.ui.features.flow import caption_bar
from kafkalab.ui.widgets.painting import text_width


def test_a_long_caption_is_whole_beside_a_panel(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    drawn = []
    monkeypatch.setattr(caption_bar, "draw_text", lambda _painter, rect, line, font, *_: drawn.append((rect, line, font)))
    sentence = caption_bar._Sentence()
    qtbot.addWidget(sentence)
    sentence.resize(438, caption_bar.BOX_HEIGHT - 2)
    sentence.text = " ".join(["Broker 2 accepted the records with acks=1, but was then killed."] * 3)
    sentence.grab()
    assert " ".join(line for _, line, _ in drawn) == sentence.text
    assert max(text_width(line, font) for _, line, font in drawn) <= sentence.width()
    assert max(rect.bottom() for rect, _, _ in drawn) <= sentence.height()

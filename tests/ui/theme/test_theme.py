"""Tests for readable colors and fixed-width numbers."""

import pytest
from PySide6.QtGui import QColor

from kafkalab.ui.language import trn
from kafkalab.ui.theme import formats
from kafkalab.ui.theme.tokens import (
    BROKER_COLOURS,
    CONTRAST_DARK,
    CONTRAST_LIGHT,
    DARK,
    DARK_INK,
    LIGHT,
    TOPIC_COLOURS,
    Theme,
    contrast,
    ink_on,
    topic_colour,
)

TEXT_MIN = 4.5
SHAPE_MIN = 3.0


GROUNDS = [(ground, ink) for ground in ("bg", "panel", "raised") for ink in ("text", "muted", "accent", "ok", "warn", "error", "progress")]


@pytest.mark.parametrize("theme", [DARK, LIGHT], ids=lambda theme: theme.name)
@pytest.mark.parametrize(("ground", "ink"), [*GROUNDS, ("selection", "text"), ("selection", "muted")])
def test_text_has_sufficient_contrast(theme: Theme, ground: str, ink: str) -> None:
    assert contrast(getattr(theme, ink), getattr(theme, ground)) >= TEXT_MIN


@pytest.mark.parametrize("theme", [CONTRAST_DARK, CONTRAST_LIGHT], ids=lambda theme: theme.name)
def test_high_contrast_meets_wcag_aaa(theme: Theme) -> None:
    for ground, ink in GROUNDS:
        assert min(contrast(theme.tone(ink), theme.tone(ground)), contrast(theme.tone(ink), theme.selection)) >= 7, ink
        assert contrast(theme.line, theme.tone(ground)) >= SHAPE_MIN


@pytest.mark.parametrize("fill", TOPIC_COLOURS)
def test_chips_have_sufficient_contrast(fill: str) -> None:
    assert contrast(ink_on(fill), fill) >= TEXT_MIN


@pytest.mark.parametrize("fill", TOPIC_COLOURS)
def test_no_topic_has_nearly_the_hue_of_lost_records(fill: str) -> None:
    for theme in (DARK, LIGHT):
        assert 60 < (QColor(fill).hue() - QColor(theme.error).hue()) % 360 < 300


def test_a_line_does_not_break_between_a_number_and_its_unit() -> None:
    bound = formats.with_nonbreaking_units("50 % in 6 d 23 h, or at 1.07 GB. 3 segments")
    assert bound.replace("\u00a0", "_") == "50_% in 6_d 23_h, or at 1.07_GB. 3 segments"


@pytest.mark.parametrize("fill", BROKER_COLOURS)
def test_bands_have_sufficient_contrast(fill: str) -> None:
    assert contrast(DARK_INK, fill) >= TEXT_MIN


def test_outlines_of_removed_items_have_sufficient_contrast() -> None:
    for theme in (DARK, LIGHT):
        assert contrast(theme.off, theme.bg) >= SHAPE_MIN


def test_topics_beyond_seven_repeat_and_internal_ones_are_muted() -> None:
    assert topic_colour(7, DARK) == topic_colour(0, DARK)
    assert topic_colour(-1, DARK) == DARK.muted


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (formats.format_count(0), "0"),
        (formats.format_count(999), "999"),
        (formats.format_count(1_284_530), "1,284,530"),
        (formats.format_count(-1_000), "-1,000"),
        (formats.format_offset(-1), "–"),
        (formats.format_bytes(0), "0 B"),
        (formats.format_bytes(999), "999 B"),
        (formats.format_bytes(1_000), "1.00 kB"),
        (formats.format_bytes(128_400_000), "128 MB"),
        (formats.format_bytes(999_600), "1.00 MB"),
        (formats.format_byte_rate(41_200_000), "41.2 MB/s"),
        (formats.format_rate(1_204), "1,204/s"),
        (formats.format_rate(45_100, "records"), "45.1 k records/s"),
        (formats.format_ms(1_539.4), "1,539 ms"),
        (formats.format_seconds(1_539), "1.539 s"),
        (formats.format_lag_time(30), "0.03 s"),
        (formats.format_span(4_100), "4 s"),
        (formats.format_span(185_000), "3 min 05 s"),
        (formats.format_span(2 * 3_600_000 + 600_000), "2 h 10 min"),
        (formats.format_span(76 * 3_600_000), "3 d 4 h"),
        (formats.format_ago(4_100), "4 s ago"),
        (trn("{n} partition", "{n} partitions", 1), "1 partition"),
        (trn("{n} partition", "{n} partitions", 1_000), "1,000 partitions"),
        (trn("{n} replica is", "{n} replicas are", 2), "2 replicas are"),
        (formats.join_names(["a", "b"]), "a, b"),
        (formats.join_names([str(at) for at in range(9)]), "0, 1, 2, 3 and 5 more"),
        (formats.and_list([1]), "1"),
        (formats.and_list([1, 2]), "1 and 2"),
        (formats.and_list([1, 2, 3]), "1, 2 and 3"),
    ],
)
def test_formats(text: str, expected: str) -> None:
    assert text == expected


def test_clocks_have_milliseconds_and_one_width() -> None:
    early, late = formats.format_clock(1_772_366_340_005.2), formats.format_clock(1_772_366_345_640.9)
    assert early.endswith(".005") and late.endswith(".640")
    assert len(early) == len(late) == 12
    assert formats.format_clock_second(1_772_366_340_005.2) == early[:8]

"""Tests for the HTML of an exported web page."""

from base64 import b64encode
from hashlib import sha256

import pytest

from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.figures.painting import measure_text
from kafkalab.ui.widgets.figures.shapes import BODY
from tests.support.window.web_pages import MARKUP, ParsedPage, sample_page


def test_each_frame_has_its_position_and_all_have_the_size_of_the_largest(snapshot: object) -> None:
    page = ParsedPage(sample_page())
    assert [tag.text for tag in page.all("b") + page.all("span")] == snapshot
    assert [tag.attributes["viewbox"] for tag in page.all("svg") if tag.frame >= 0] == ["0 0 1000 300"] * 3


def test_the_policy_allows_only_the_pages_own_style_and_script() -> None:
    page = ParsedPage(sample_page())
    (policy,) = (tag.attributes["content"] for tag in page.all("meta") if "http-equiv" in tag.attributes)
    expected = dict.fromkeys(("default-src", "base-uri", "form-action"), "'none'")
    for name in ("style", "script"):
        (tag,) = page.all(name)
        expected[f"{name}-src"] = f"'sha256-{b64encode(sha256(tag.text.encode()).digest()).decode()}'"
    assert dict(directive.split(" ", 1) for directive in policy.split("; ")) == expected


def test_equal_shapes_are_defined_once() -> None:
    page = ParsedPage(sample_page())
    assert len(page.all("path")) == 2
    assert {tag.attributes["href"] for tag in page.all("use")} == {f"#{tag.attributes['id']}" for tag in page.all("path")}
    assert len({tag.attributes["y"] for tag in page.all("use") if tag.attributes["href"] == "#p0"}) == 4


def test_a_text_keeps_its_width_in_any_font() -> None:
    text = ParsedPage(sample_page("orders 111")).all("text")[0]
    assert float(text.attributes["textlength"]) == pytest.approx(measure_text("orders 111", BODY), abs=0.1)


@pytest.mark.parametrize("text", [MARKUP, "a\x00\x1b\nb\u202ec", "\ud800", "--> ]]> {0} %s"])
def test_text_from_outside_stays_text(text: str) -> None:
    page = ParsedPage(sample_page(text).encode().decode())
    assert [tag.name for tag in page.tags] == [tag.name for tag in ParsedPage(sample_page()).tags]
    assert {page.all(name)[0].text for name in ("title", "h1", "li", "text")} == {visible(text)}
    assert page.captions[0] == visible(text)


def test_right_to_left_text_cannot_reorder_its_neighbors() -> None:
    page = ParsedPage(sample_page("1 שלום 2"))
    assert page.captions[0] == "1 \u200eשלום\u200e 2"
    assert "שלום" in page.diagram_text(0)


def test_a_character_that_xml_forbids_is_replaced() -> None:
    assert "\ufffd" in ParsedPage(sample_page("a\uffffb")).diagram_text(0)

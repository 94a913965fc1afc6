"""Tests that operate an exported web page in Chromium. They are skipped if it is not installed."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.browser import Browser, needs_chromium, open_browser
from tests.support.window.web_pages import MARKUP, sample_page

pytestmark = [pytest.mark.integration, needs_chromium]
FRAME_MS = 2_500
POSITIONS = "[...document.querySelectorAll('.when b')].filter(b => b.checkVisibility({visibilityProperty: true})).map(b => b.textContent)"


@pytest.fixture
def browser() -> Iterator[Browser]:
    with open_browser() as browser:
        yield browser


@pytest.fixture
def path(browser: Browser) -> Path:
    path = browser.folder / "page.html"
    path.write_bytes(sample_page(MARKUP).encode())
    return path


def visible_frames(browser: Browser) -> list[int]:
    return [int(position.split()[0]) for position in browser.evaluate(POSITIONS)]


def box_of(browser: Browser, selector: str) -> dict[str, float]:
    return browser.evaluate(f"document.querySelector('{selector}').getBoundingClientRect().toJSON()")


def test_buttons_and_arrow_keys_step_through_the_frames(browser: Browser, path: Path) -> None:
    browser.open(path)
    place = box_of(browser, ".current svg")
    for button, frame in (("#previous", 1), ("#next", 2), ("#next", 3), ("#next", 3), ("#previous", 2)):
        browser.click(button)
        assert visible_frames(browser) == [frame]
        assert box_of(browser, ".current svg") == place
    for key, frame in (("ArrowLeft", 1), ("ArrowRight", 2)):
        browser.press(key)
        assert visible_frames(browser) == [frame]
    assert browser.problems == []
    assert browser.requested_urls == [path.as_uri()]
    assert browser.evaluate("document.title") == MARKUP


def test_play_can_be_paused_and_stops_at_the_last_frame(browser: Browser, path: Path) -> None:
    browser.open(path)
    browser.pass_time(1)
    for frame in (2, 2, 3, 2):
        browser.evaluate("document.getElementById('play').click()")
        browser.pass_time(FRAME_MS * 1.5)
        assert visible_frames(browser) == [frame]


def test_without_javascript_all_frames_appear_and_no_buttons(browser: Browser, path: Path) -> None:
    browser.open(path, has_scripts=False)
    assert visible_frames(browser) == [1, 2, 3]
    assert box_of(browser, "#play")["width"] == 0


def test_on_a_phone_only_the_diagram_scrolls_sideways(browser: Browser, path: Path) -> None:
    browser.open(path, width=390, height=844)
    assert browser.evaluate("document.documentElement.scrollWidth") == 390
    assert box_of(browser, ".current svg")["width"] == 850


def test_text_stays_in_its_box_in_a_much_wider_font(browser: Browser, path: Path) -> None:
    browser.open(path)
    browser.evaluate("document.querySelector('text').style.font = 'bold 12px monospace'")
    assert box_of(browser, "text")["right"] == pytest.approx(box_of(browser, "use")["right"], abs=2)

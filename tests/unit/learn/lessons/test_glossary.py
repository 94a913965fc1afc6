"""Tests for parsing the glossary pages."""

import re
from pathlib import Path

import pytest

from kafkalab.learn.lessons.catalogue import course
from kafkalab.learn.lessons.glossary import glossary, glossary_page

MANUAL = Path(__file__).parents[4] / "resources" / "manual"


@pytest.mark.parametrize("language", ["en", "ko"])
def test_each_heading_is_a_term_in_two_sentences(language: str) -> None:
    terms = glossary(language).values()
    headings = re.findall(r"^### (.+?)(?: \(.+\))?$", (MANUAL / glossary_page(language)).read_text("utf-8").replace("`", ""), re.MULTILINE)
    assert [term.name for term in terms] == headings
    assert [term.id for term in terms if len(re.findall(r"\.(?: |$)", term.text)) != 2] == []


def test_a_translation_has_its_own_words() -> None:
    english, korean = glossary()["isr"], glossary("ko")["high-watermark"]
    assert english.words == ("ISR", "in sync", "in-sync replicas") and "`" not in english.text
    assert (korean.name, korean.lesson) == ("하이 워터마크", "replicas")
    assert glossary("de") == glossary()


def test_no_word_belongs_to_two_terms() -> None:
    for language in ("en", "ko"):
        words = [word.lower() for term in glossary(language).values() for word in term.words]
        assert [word for word in words if words.count(word) > 1] == []


def test_each_term_leads_to_a_lesson_or_a_page() -> None:
    lessons = {entry.id for entry in course()}
    assert [term.id for term in glossary().values() if term.lesson not in lessons and not (MANUAL / term.page).is_file()] == []
    assert [(term.lesson, term.page) for term in glossary("ko").values()] == [(term.lesson, term.page) for term in glossary().values()]


def test_the_lesson_of_a_term_mentions_it() -> None:
    texts = {entry.id: entry.path.read_text("utf-8").lower() for entry in course()}
    for term in glossary().values():
        mentions = "|".join(re.escape(word.lower()) for word in (f"term:{term.id})", *term.words))
        assert not term.lesson or re.search(rf"\b({mentions})", texts[term.lesson]), term.id


def test_the_first_lesson_introduces_each_term_where_it_first_uses_it() -> None:
    prose = re.sub(r"```.*?```|`.*?`|^(#|Unexpected:)[^\n]*", "", course()[0].path.read_text("utf-8"), flags=re.DOTALL | re.MULTILINE)
    uses = {term.id: re.search(rf"\b{re.escape(term.name)}s?\b(\]\(term:)?", prose, re.IGNORECASE) for term in glossary().values()}
    assert uses["broker"] and [name for name, use in uses.items() if use and not use[1]] == []

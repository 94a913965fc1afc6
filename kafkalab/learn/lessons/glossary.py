"""Reads the definitions of Kafka terms from the manual pages ``glossary.md`` and ``glossary.<language>.md``. The terms are defined nowhere
else.

Each entry has a level 3 heading and a paragraph, followed by a line that lists synonyms and the related lesson. The term's id is derived
from the English heading. In a translation, the English heading follows the translated heading in brackets.
"""

import re
from collections.abc import Iterator, Mapping
from functools import cache
from typing import Final, NamedTuple

from kafkalab.common.resources import resources_dir

ENGLISH: Final = "en"


class GlossaryTerm(NamedTuple):
    """A glossary entry in one language, as plain text."""

    id: str
    name: str
    text: str
    words: tuple[str, ...]
    """The term's name and synonyms."""
    lesson: str
    page: str
    """The manual page to link to if no lesson covers the term."""


def glossary_page(language: str) -> str:
    """Return the name of the manual's glossary page for a language."""
    return "glossary.md" if language == ENGLISH else f"glossary.{language}.md"


@cache
def glossary(language: str = ENGLISH) -> Mapping[str, GlossaryTerm]:
    """Return the glossary terms, keyed by id. Falls back to English if there is no translation, and is empty if the manual is not
    installed.
    """
    folder = resources_dir()
    path = None if folder is None else folder / "manual" / glossary_page(language)
    found = {term.id: term for term in _terms(path.read_text(encoding="utf-8-sig"))} if path is not None and path.is_file() else {}
    if language == ENGLISH:
        return found
    return {key: found.get(key, term) for key, term in glossary().items()}


def _terms(page: str) -> Iterator[GlossaryTerm]:
    for heading, text, notes in re.findall(r"^### (.+)\n\n((?:.+\n)+)(?:\n([^#\n].*))?", page.replace("`", ""), re.MULTILINE):
        name, _, english = heading.partition(" (")
        others = re.match(r"[^:]+: ([^·]+) · ", notes)
        lesson, manual = re.search(r"\(\.\./lessons/([\w-]+)", notes), re.search(r"\(([\w-]+\.md)\)", notes)
        yield GlossaryTerm(
            id="-".join(re.findall("[a-z]+", (english or name).lower())),
            name=name,
            text=" ".join(text.split()),
            words=(name, *(others[1].split(", ") if others else ())),
            lesson=lesson[1] if lesson else "",
            page=manual[1] if manual else "",
        )

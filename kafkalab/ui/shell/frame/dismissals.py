"""Remembers which banners the user has dismissed. A banner stays hidden on its page until its problem ends or changes rank."""

from collections.abc import Hashable
from dataclasses import replace
from typing import NamedTuple

from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Diagnosis, combine_diagnoses


class _Banner(NamedTuple):
    """Identifies a banner, although the counts and durations in its headline keep changing."""

    subject: Link | None
    key: Hashable
    tone: Tone
    marked: frozenset[Link] = frozenset()


def _parts(found: Diagnosis | None) -> list[Diagnosis]:
    return [] if found is None else [found, *found.others]


def _identify(subject: Link | None, found: Diagnosis) -> _Banner:
    if found.entry is None:
        return _Banner(subject, found.headline if found.key is None else found.key, found.tone)
    return _Banner(subject, found.entry.key, found.tone, found.entry.marked)


class Dismissals:
    """The dismissed banners of one window."""

    def __init__(self, context: WindowContext) -> None:
        self._context = context
        self._entries: set[_Banner] = set()
        self._notes: dict[_Banner, str] = {}
        """The tab on which each note was dismissed. Only there can its end be seen."""

    def add(self, found: Diagnosis) -> None:
        """Dismiss a banner on the current page. An entry about past events is removed from the ranked list too."""
        stage = self._context.stage
        banner = _identify(stage.page.subject, found)
        if found.entry is None:
            self._notes[banner] = stage.tab.key
        elif found.entry.events:
            self._context.findings.dismiss(found.entry)
        else:
            self._entries.add(banner)

    def remaining(self, found: Diagnosis | None) -> Diagnosis | None:
        """Remove the dismissed banners from those of the current page, and forget those whose problem has ended."""
        if not self._entries and not self._notes:
            return found
        subject = self._context.stage.page.subject
        here = (subject, self._context.stage.tab.key)
        current = {_identify(subject, part) for part in _parts(found)}
        keys = {entry.key for entry in self._context.findings.entries}
        self._entries = {banner for banner in self._entries if banner.key in keys or banner in current}
        self._notes = {banner: tab for banner, tab in self._notes.items() if (banner.subject, tab) != here or banner in current}
        dismissed = {*self._entries, *self._notes}
        return combine_diagnoses(*(replace(part, others=()) for part in _parts(found) if _identify(subject, part) not in dismissed))

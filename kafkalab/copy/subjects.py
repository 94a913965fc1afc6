"""Matches registry subjects to topics, and words the notes about the subjects that a copy leaves behind."""

from collections.abc import Collection, Iterable
from typing import Final

from kafkalab.engine.common.texts import joined, translatable

NAMES_SHOWN_MAX: Final = 40


def subjects_of(topics: Collection[str], subjects: Iterable[str]) -> list[str]:
    """Return the subjects named ``<topic>-key``, ``<topic>-value`` or ``<topic>-<record name>``."""
    return sorted(subject for subject in subjects if subject.rpartition("-")[0] in topics)


def left_behind(subjects: Iterable[str], reason: object) -> str:
    """Explain why some subjects, or some of their versions, are not copied."""
    names = sorted(subjects)
    shown = joined([*names[:NAMES_SHOWN_MAX], "…" if len(names) > NAMES_SHOWN_MAX else ""])
    return translatable("Subjects left behind ({count:,}): {subjects}. {reason}").format(count=len(names), subjects=shown, reason=reason)

"""Finds the registry subjects of topics, and words the notes about the subjects that a copy leaves behind."""

from collections.abc import Collection, Iterable
from typing import Final, NamedTuple

from kafkalab.analysis.schema_ids import PARTS, subject_of
from kafkalab.common.texts import joined, translatable
from kafkalab.copy.registries import CopyRegistry
from kafkalab.copy.sides import CopyError

NAMES_SHOWN_MAX: Final = 40
CUT_LIST_LENGTH: Final = 1_000
"""The most subjects that Apicurio lists by default."""
LIST_IS_CUT: Final = translatable(
    "The source registry does not list all of its subjects. A subject named after a topic and a record type may be left behind, unless "
    "a copied record uses it."
)


class FoundSubjects(NamedTuple):
    names: set[str]
    """The subjects that the registry lists, and the topics' other subjects."""
    is_complete: bool
    """False if a subject named ``<topic>-<record name>`` may be missing."""


def find_subjects(registry: CopyRegistry, topics: Collection[str]) -> FoundSubjects:
    """List the subjects. The list may be cut, so ask for those of each topic too."""
    listed = registry.subjects()
    names = set(listed)
    can_search = True
    for topic in sorted(topics):
        try:
            if can_search:
                found = registry.subjects(f"{topic}-")
                can_search = all(subject.startswith(f"{topic}-") for subject in found)
                names |= found
            usual = {subject_of(topic, part) for part in PARTS}
            names |= {subject for subject in usual - names if registry.active_numbers(subject)}
        except CopyError:
            # A user may be denied the subjects that the list leaves out, whether or not they exist.
            if len(listed) == CUT_LIST_LENGTH:
                raise
    is_cut = len(listed) == CUT_LIST_LENGTH or names != listed
    return FoundSubjects(names, can_search or not is_cut)


def subjects_of(topics: Collection[str], subjects: Iterable[str]) -> list[str]:
    """Return the subjects named ``<topic>-key``, ``<topic>-value`` or ``<topic>-<record name>``."""
    return sorted(subject for subject in subjects if subject.rpartition("-")[0] in topics)


def left_behind(subjects: Iterable[str], reason: object) -> str:
    """Explain why some subjects, or some of their versions, are not copied."""
    names = sorted(subjects)
    shown = joined([*names[:NAMES_SHOWN_MAX], "…" if len(names) > NAMES_SHOWN_MAX else ""])
    return translatable("Subjects left behind ({count:,}): {subjects}. {reason}").format(count=len(names), subjects=shown, reason=reason)

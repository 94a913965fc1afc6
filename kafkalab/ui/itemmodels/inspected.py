"""Data classes for the content that the inspector displays. Does not depend on Qt."""

from dataclasses import dataclass, field
from typing import Final

from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.diagnoses.outlook import WriteOutlook

ROWS_LISTED_MAX: Final = 24
"""The maximum number of rows in an inspector list. Longer lists are truncated."""


@dataclass(frozen=True, slots=True)
class Fact:
    """One row: a label and a value, with an optional link."""

    label: str
    value: str
    tone: Tone = Tone.TEXT
    link: Link | None = None
    tip: str = ""
    prose: bool = False  # free text rather than a metric
    action: NoticeAction | None = None  # a small button next to the value


@dataclass(slots=True)
class Inspection:
    """The inspector content for one entity."""

    title: str
    badge: str = ""
    badge_tone: Tone = Tone.TEXT
    facts: list[Fact] = field(default_factory=list)
    outlook: WriteOutlook | None = None
    more_title: str = ""
    more: list[Fact] = field(default_factory=list)
    metrics_title: str = ""
    metrics: list[Fact] = field(default_factory=list)
    actions: list[tuple[str, str]] = field(default_factory=list)  # (action id, short label or "")

"""Findings: what is wrong with a client or a group, as the diagnoses of :mod:`kafkalab.engine.findings` report it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalab.engine.common.texts import one_line

Severity = Literal["warning", "hint"]
RequestId = tuple[int, float, int, int]
"""The ``id`` of a captured row."""


class Deed(NamedTuple):
    """A command of the cluster that removes the cause of a finding."""

    title: str
    command: str
    arguments: tuple[tuple[str, str], ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """One thing that is wrong, or was. The title, the text and the advice keep their templates for translation."""

    kind: str
    client_id: str
    text: str
    """What the brokers saw, with the numbers."""
    advice: str
    title: str
    severity: Severity
    setting: str
    """The setting to change, as the client's library spells it; empty if none helps."""
    library: str
    """Empty if it is not known."""
    group: str
    topic: str
    subject: str
    """Tells apart the findings of one kind and client."""
    first_ms: float
    last_ms: float
    is_over: bool
    request_ids: tuple[RequestId, ...]
    deed: Deed | None

    @property
    def id(self) -> tuple[str, str, str]:
        """Stays the same while the finding is updated."""
        return self.kind, self.client_id, self.subject

    @property
    def is_warning(self) -> bool:
        return self.severity == "warning"

    def __str__(self) -> str:
        return one_line(f"{self.severity} [{self.kind}]: {self.text} {self.advice}")


@dataclass(frozen=True, slots=True, kw_only=True)
class FindingsLevel:
    """All findings, the most urgent first, reported by the cluster host. The level exists only while there are any."""

    findings: tuple[Finding, ...]

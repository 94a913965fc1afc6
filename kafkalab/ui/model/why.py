"""Defines what the user can ask about with a *Why?* button. Each question is a plain value, so a button can store it and the explanation
can be recomputed later.
"""

from __future__ import annotations

from math import inf
from typing import NamedTuple

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.ledger import LedgerEntry, LedgerStep
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.ledger import Scope


class Moment(NamedTuple):
    """A query for the reason why a node, partition, group or the quorum was in a particular state at a given time."""

    link: Link
    at_ms: float = inf


class ErrorOf(NamedTuple):
    """Asks why a client received an error. The question refers to the error's most recent occurrence."""

    application: str
    client_id: str
    error: str
    api: str
    subject: str

    @classmethod
    def given(cls, application: str, client_id: str, given: GivenError) -> ErrorOf:
        """Build the *Why?* question for an error that a client received."""
        return cls(application, client_id, given.error, given.api, given.subject)


class CountOf(NamedTuple):
    """Asks what caused the most recent increase in a ledger count, such as the number of lost or duplicated records."""

    kind: str
    scope: Scope


class EntryOf(NamedTuple):
    """A query for the cause of a ledger entry, such as a range of lost records. The entry may still grow after the query is created."""

    kind: str
    topic: str
    partition: int
    group: str
    start_offset: int
    step: LedgerStep

    @classmethod
    def entry(cls, entry: LedgerEntry) -> EntryOf:
        """Build the *Why?* question for a ledger entry."""
        return cls(entry.kind, entry.topic, entry.partition, entry.group, entry.start_offset, entry.step)


Question = Link | Moment | ErrorOf | CountOf | EntryOf | ev.Event
"""Anything that the *Why?* feature can explain. For a plain ``Link``, the question is why the linked entity is in its current state."""

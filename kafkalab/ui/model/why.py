"""Defines what the user can ask about with a *Why?* button. Each question is a plain value, so a button can store it and the explanation
can be recomputed later.
"""

from math import inf
from typing import NamedTuple

from kafkalab.analysis.telemetry.ledger import LedgerEntry, LedgerStep
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.ledger import Scope


class Moment(NamedTuple):
    """A query that asks why a node, a partition, a group or the quorum was in a particular state at a given time."""

    link: Link
    at_ms: float = inf


class ErrorOf(NamedTuple):
    """A query that asks why a client received an error. It refers to the error's most recent occurrence."""

    application: str
    client_id: str
    error: str
    api: str
    subject: str

    @classmethod
    def given(cls, application: str, client_id: str, given: GivenError) -> ErrorOf:
        """Build a query that asks why a client received this error."""
        return cls(application, client_id, given.error, given.api, given.subject)


class CountOf(NamedTuple):
    """A *Why?* query for the latest increase in one of the ledger's counts, such as the number of lost or duplicated records."""

    kind: str
    scope: Scope


class EntryOf(NamedTuple):
    """A *Why?* query for a ledger entry, such as a range of lost records. More records may be added to the entry after the query is
    created.
    """

    kind: str
    topic: str
    partition: int
    group: str
    start_offset: int
    step: LedgerStep

    @classmethod
    def entry(cls, entry: LedgerEntry) -> EntryOf:
        """Build the query that asks the *Why?* feature to explain a ledger entry."""
        return cls(entry.kind, entry.topic, entry.partition, entry.group, entry.start_offset, entry.step)


Question = Link | Moment | ErrorOf | CountOf | EntryOf | ev.Event
"""Anything that the *Why?* feature can explain. For a plain ``Link``, the question is why the linked entity is in its current state."""

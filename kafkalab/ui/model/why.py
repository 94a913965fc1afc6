"""The questions that *Why?* answers. Each is a plain value, so that a button can carry it and its answer can follow the cluster."""

from __future__ import annotations

from math import inf
from typing import NamedTuple

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.ledger import LedgerEntry, LedgerStep
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.model.ledger import Scope
from kafkalab.ui.model.links import Link


class Moment(NamedTuple):
    """Why a node, partition, group or the quorum was in its state at a time."""

    link: Link
    at_ms: float = inf


class ErrorOf(NamedTuple):
    """Why a client was given an error, the last time that it was."""

    client_id: str
    error: str
    api: str
    subject: str

    @classmethod
    def given(cls, client_id: str, given: GivenError) -> ErrorOf:
        """The question for an error."""
        return cls(client_id, given.error, given.api, given.subject)


class CountOf(NamedTuple):
    """Why the newest records of a count of the ledger are in it."""

    kind: str
    scope: Scope


class EntryOf(NamedTuple):
    """Why the records of an entry of the ledger are in their count. The entry may grow meanwhile."""

    kind: str
    topic: str
    partition: int
    group: str
    start_offset: int
    step: LedgerStep

    @classmethod
    def entry(cls, entry: LedgerEntry) -> EntryOf:
        """The question for an entry."""
        return cls(entry.kind, entry.topic, entry.partition, entry.group, entry.start_offset, entry.step)


Question = Link | Moment | ErrorOf | CountOf | EntryOf | ev.Event
"""A link asks about the present state of its thing."""

"""Converts the timestamps in the examiner's inputs to steady time, and those in its results back to wall-clock time."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, Final

from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary, LedgerUpdate
from kafkalab.analysis.telemetry.drops import DroppedRecord, Drops
from kafkalab.analysis.telemetry.evidence import ExceptionSummary
from kafkalab.analysis.telemetry.findings import Finding, SkippedRecords
from kafkalab.analysis.telemetry.ledger import LedgerEntriesLevel, LedgerEntry, LedgerStep
from kafkalab.analysis.telemetry.runs import OutputLine, OutputPrinted, Run
from kafkalab.engine.telemetry import ledger_reports as reports
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.client_reports import StreamsReport
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.refusals import Refusal
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.engine.telemetry.rules import HeldRequest
from kafkalab.engine.telemetry.share import InFlightLevel, Setback

TIMESTAMP_FIELDS: Final[Mapping[type, tuple[str, ...]]] = {
    # Inputs
    OutputPrinted: ("at_ms", "lines"),
    OutputLine: ("at_ms",),
    Run: ("started_ms", "ended_ms"),
    HeldRequest: ("since_ms",),
    InFlightLevel: ("setbacks", "given_up"),
    Setback: ("at_ms",),
    lv.GroupOffsetLevel: ("commit_ms",),
    lv.TransactionLevel: ("started_ms", "changed_ms"),
    lv.ClosedConnectionLevel: ("last",),
    lv.ConnectionLevel: ("errors",),
    GivenError: ("first_ms", "last_ms"),
    lv.RefusalsLevel: ("refusals",),
    Refusal: ("first_ms", "last_ms"),
    LedgerEntriesLevel: ("entries",),
    LedgerEntry: ("step", "other", "last_ms", "failed_ms"),
    LedgerStep: ("at_ms",),
    LedgerUpdate: ("reports",),
    reports.NodeReport: ("written", "attempts", "given", "group_offsets", "rejections", "started", "given_internal"),
    reports.WrittenRuns: ("last_ms", "opened_ms"),
    reports.Attempt: ("at_ms", "answered_ms", "quiet_end_ms"),
    reports.Given: ("at_ms", "last_ms"),
    reports.GroupOffset: ("at_ms",),
    reports.Rejection: ("at_ms",),
    # Results
    ApplicationSummary: ("started_ms", "ended_ms", "instances", "exceptions", "drops", "streams_reports"),
    InstanceSummary: ("started_ms", "ended_ms"),
    ExceptionSummary: ("first_ms", "last_ms"),
    Drops: ("records", "last_ms"),
    DroppedRecord: ("logged_ms",),
    StreamsReport: ("counted_ms",),
    Finding: ("first_ms", "last_ms", "skipped", "exception"),
    SkippedRecords: ("last_ms",),
}
"""The fields that hold a timestamp, or values of another type in this table. Every event also has ``at_ms``."""
_EVENT_FIELDS: Final = ("at_ms",)
_WRITTEN_RUN_SIZE: Final = 3


def with_times[T](value: T, convert: Callable[[float], float]) -> T:
    """Return a value with each of its timestamps converted. Timestamps of 0 and less mean that the time is unknown, and stay."""
    converted: T = _converted(value, convert)
    return converted


def _converted(value: Any, convert: Callable[[float], float]) -> Any:
    kind = type(value)
    if kind in (int, float):
        return kind(convert(value)) if value > 0 else value
    if kind in (tuple, list):
        return kind(_converted(each, convert) for each in value)
    names = TIMESTAMP_FIELDS.get(kind, _EVENT_FIELDS if isinstance(value, Event) else ())
    if not names:
        return value
    changes = {name: _converted(getattr(value, name), convert) for name in names}
    if kind is reports.WrittenRuns:
        # Each run is its start offset, its end offset and its time.
        runs = changes["runs"] = list(value.runs)
        times = slice(_WRITTEN_RUN_SIZE - 1, None, _WRITTEN_RUN_SIZE)
        runs[times] = _converted(runs[times], convert)
    return value._replace(**changes) if hasattr(value, "_replace") else replace(value, **changes)

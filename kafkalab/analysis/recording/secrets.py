"""Masks the secrets in a recording's frames. Captured requests and their records are not changed."""

from typing import Final

from kafkalab.analysis.masking import masked
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, StackSampled
from kafkalab.analysis.telemetry.findings import FindingsKey
from kafkalab.analysis.telemetry.java import JavaProgramKey, JavaStateChanged
from kafkalab.analysis.telemetry.recorded import FailureNoted
from kafkalab.analysis.telemetry.runs import OutputPrinted, RunKey
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.engine.telemetry.keys import Level, LevelKey

_EVENTS: Final = (OutputPrinted, ExceptionPrinted, StackSampled, FailureNoted, JavaStateChanged)
_KEYS: Final = (ApplicationKey, FindingsKey, RunKey, JavaProgramKey)
QUOTING_PROGRAMS: Final = frozenset(kind.__name__ for kind in (*_EVENTS, *_KEYS))
"""The classes of events and keys whose text can come from a program."""


def frame_without_secrets(frame: RecordedFrame, secrets: KnownSecrets) -> RecordedFrame:
    events = [masked(event, secrets) if isinstance(event, _EVENTS) else event for event in frame.events]
    levels = {key: masked(level, secrets) if _may_quote(key, level) else level for key, level in frame.levels.items()}
    return frame._replace(events=events, levels=levels)


def _may_quote(key: LevelKey, level: Level | None) -> bool:
    if isinstance(level, ApplicationSummary):
        return bool(level.exceptions or level.stack or level.findings)
    return isinstance(key, _KEYS)

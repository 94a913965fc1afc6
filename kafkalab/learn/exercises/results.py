"""The result of checking a learner's program. Its sentences are translatable, and may quote the program's untrusted output."""

from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, NamedTuple

from kafkalab.analysis.telemetry.evidence import CodeLocation
from kafkalab.common.known_secrets import KnownSecrets

CaseState = Literal["pending", "running", "passed", "failed", "skipped"]
Mark = Literal["ok", "missing", "wrong", "duplicate", "out-of-order", "split"]
FailureKind = Literal[
    "not-started",
    "compile-error",
    "exception",
    "exited",
    "not-connected",
    "not-finished",
    "missing",
    "wrong",
    "duplicate",
    "out-of-order",
    "split",
    "one-partition",
    "not-committed",
    "not-shared",
]


class MarkedRecord(NamedTuple):
    """A record in a topic at the end of a case. An input record is ``missing`` if it has no output."""

    topic: str
    partition: int
    offset: int | None
    """None for an output record that is missing. Its partition is then where it was sent, that of its key's other records, or 0."""
    label: str
    mark: Mark


class Cause(NamedTuple):
    code: str
    """A name for programs, such as ``commit-before-write``."""
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    kind: FailureKind
    problem: str
    """What is wrong, in one sentence."""
    cause: Cause
    labels: tuple[str, ...] = ()
    """The ids of the affected records."""
    location: CodeLocation | None = None
    lesson: str = ""
    inputs: tuple[MarkedRecord, ...] = ()
    """Empty if the input was a file."""
    outputs: tuple[MarkedRecord, ...] = ()
    recording: Path | None = None
    """It opens at the moment of the fault. None if the program never connected, or the file could not be written."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CaseResult:
    name: str
    title: str
    state: CaseState = "pending"
    duration_s: float = 0.0
    fault: str = ""
    """What the check did to the program, in one sentence."""
    failure: Failure | None = None
    note: str = ""
    """A fact about a passed case that its verdict would hide, in one sentence."""
    output: str = ""
    """The end of what the program printed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckResult:
    """A check that is running or has ended."""

    exercise: str
    command: tuple[str, ...]
    seed: int
    cases: tuple[CaseResult, ...]
    error: str = ""
    """Why the check has no verdict, for example because it was canceled or Java is missing."""
    secrets: KnownSecrets = field(default_factory=KnownSecrets, repr=False, compare=False)
    """The secrets that the program was given. Reports mask them."""

    @property
    def passed_count(self) -> int:
        return sum(case.state == "passed" for case in self.cases)

    @property
    def has_passed(self) -> bool:
        return self.passed_count == len(self.cases)

    @property
    def duration_s(self) -> float:
        return sum(case.duration_s for case in self.cases)

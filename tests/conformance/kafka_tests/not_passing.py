"""Reads the table of Kafka's tests that do not pass on KafkaLab, and compares a run with it."""

import re
import tomllib
from collections.abc import Sequence
from enum import StrEnum
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Final, NamedTuple

from tests.conformance.kafka_tests.outcomes import Outcome, Status

TABLE: Final = Path(__file__).with_name("not-passing.toml")


class Reason(StrEnum):
    JAVA_OBJECTS = "java-objects"
    LIMITS = "limits"
    FAILS_ON_KAFKA = "fails-on-kafka"
    ON_PURPOSE = "on-purpose"


class Entry(NamedTuple):
    reason: Reason
    why: str
    pattern: str
    error: str | None
    """A regular expression for the error with which the tests fail. Without one, they run only on request."""


def read_table(path: Path = TABLE) -> list[Entry]:
    entries = []
    for reason, groups in tomllib.loads(path.read_text(encoding="utf-8")).items():
        for group in groups:
            entries += [Entry(Reason(reason), group["why"], pattern, group.get("error")) for pattern in group["tests"]]
    return entries


def matches(test: str, pattern: str) -> bool:
    """Whether a test matches ``CLASS`` or ``CLASS#METHOD``. The package is optional, and ``*`` stands for any text."""
    if "#" not in pattern:
        pattern += "#*"
    return fnmatchcase(test, pattern) or fnmatchcase(test, f"*.{pattern}")


def entry_of(test: str, table: Sequence[Entry]) -> Entry | None:
    return next((entry for entry in table if matches(test, entry.pattern)), None)


def problem_of(outcome: Outcome, entry: Entry | None) -> str | None:
    """Return how an outcome contradicts the table, or None."""
    if outcome.status is Status.FAILED and entry is None:
        return f"fails, and is not listed: {outcome.message}"
    if outcome.status is Status.PASSED and entry is not None:
        return f"passes, but is listed as {entry.reason}"
    if outcome.status is Status.FAILED and entry.error is not None:
        for line in outcome.message.splitlines():
            if not re.search(entry.error, line):
                return f"fails with another error than the listed one: {line}"
    return None

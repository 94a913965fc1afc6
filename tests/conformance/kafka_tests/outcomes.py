"""Keeps the outcomes of a run in a file, so that an interrupted run can resume."""

import json
import threading
from enum import StrEnum
from pathlib import Path
from typing import NamedTuple


class Status(StrEnum):
    PASSED = "passed"
    FAILED = "failed"
    """At least one of the test's variants failed."""
    DISABLED = "disabled"
    """Kafka's authors disabled the test, or its assumptions do not hold."""
    NO_CLUSTER = "no cluster"
    """A unit test in a class that also has tests with a cluster."""


class Outcome(NamedTuple):
    test: str
    status: Status
    message: str = ""
    """The errors of the variants that failed, one per line."""
    seconds: float = 0.0


class Outcomes:
    """The latest outcome of each test, in a JSON Lines file."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._lock = threading.Lock()
        self.by_test: dict[str, Outcome] = {}
        text = path.read_text(encoding="utf-8") if path.exists() else ""
        # An interrupted run may have left half a line at the end.
        for line in text.split("\n")[:-1]:
            fields = json.loads(line)
            self.by_test[fields["test"]] = Outcome(**fields | {"status": Status(fields["status"])})

    def keep_only(self, tests: set[str]) -> None:
        self.by_test = {test: self.by_test[test] for test in sorted(tests & self.by_test.keys())}
        self._path.write_text("".join(map(_line, self.by_test.values())), encoding="utf-8")

    def add(self, outcome: Outcome) -> None:
        with self._lock, self._path.open("a", encoding="utf-8") as file:
            file.write(_line(outcome))
            self.by_test[outcome.test] = outcome


def _line(outcome: Outcome) -> str:
    return json.dumps(outcome._asdict()) + "\n"

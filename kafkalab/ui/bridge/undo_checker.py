"""Finds out whether things are still as a step left them."""

from collections.abc import Callable
from typing import Any, Final

from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.bridge.expectations.expectation import Expectation, Surprises, compare
from kafkalab.ui.bridge.expectations.subjects import Observed, Subject
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.language import tr, tr_message

AWAITED_MAX: Final = 1000


class Checker:
    """Compares expectations with the model and the brokers."""

    def __init__(self, gateway: CommandGateway, jobs: Jobs) -> None:
        self._gateway = gateway
        self._jobs = jobs
        self._awaited: dict[Observed, Any] = {}
        """The values that the app has set, and the model has not shown yet."""

    def note_applied(self, expectation: Expectation) -> None:
        """Note that the app has just set the values in ``expectation.after``."""
        for subject, value in expectation.after.items():
            if isinstance(subject, Observed) and subject.lags:
                self._awaited.pop(subject, None)
                self._awaited[subject] = value
        self.observe()

    def observe(self) -> None:
        """Look at the model, which has changed."""
        if self._awaited:
            unseen = [(subject, value) for subject, value in self._awaited.items() if subject.read() != value]
            self._awaited = dict(unseen[-AWAITED_MAX:])

    def check(self, expectation: Expectation, report: Callable[[Surprises | None], object]) -> None:
        """Report what differs from ``expectation.after``, or None if the user cancels. Reports at once unless the brokers must be asked."""
        found: dict[Subject, Any] = {}
        for subject, expected in expectation.after.items():
            if isinstance(subject, Observed):
                value = subject.read()
                is_stale = subject in self._awaited and value == expectation.before[subject]
                found[subject] = expected if is_stale else value
        if len(found) == len(expectation.after):
            report(compare(expectation, found, {}))
            return
        access = self._gateway.access()
        outcome: list[Surprises] = []

        def fetch(job: Job) -> Surprises:
            from kafkalab.ui.bridge.expectations.fetching import fetch_present

            present = fetch_present(access, expectation, job.cancelled)
            return compare(expectation, found | present.values, present.topic_ids)

        self._jobs.start(
            fetch,
            text=tr("Checking for later changes…"),
            only_reads=True,
            on_result=outcome.append,
            on_error=lambda error: outcome.append(Surprises(failure=tr_message(str(error)) or type(error).__name__)),
            on_end=lambda: report(outcome[0] if outcome else None),
        )

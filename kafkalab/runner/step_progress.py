"""Follows ``--step-until-failure`` in the terminal: prints its progress, and what it has found."""

import threading
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from kafkalab.analysis.stepping.wording import failure_sentences, progress_text
from kafkalab.analysis.telemetry.stepping import Lull, StepFailure, Steps
from kafkalab.cluster.errors import HostError
from kafkalab.common.known_secrets import own_secrets
from kafkalab.lab.control.steps_text import failure_text, lull_text

POLL_S: Final = 1.0
PROGRESS_S: Final = 5.0


class StepProgress:
    """Call :meth:`close` when the program has ended.

    :param on_failure: called from another thread, for each failure that is found before that.
    :param was_asked_to_end: whether the user has ended the program, so that its exit is no failure.
    """

    def __init__(
        self,
        read_steps: Callable[[], Steps],
        say: Callable[[str], None],
        on_failure: Callable[[], None],
        was_asked_to_end: Callable[[], bool] = lambda: False,
    ) -> None:
        self.failure: StepFailure | None = None
        self._read_steps = read_steps
        self._say = say
        self._on_failure = on_failure
        self._was_asked_to_end = was_asked_to_end
        self._lulls: tuple[Lull, ...] = ()
        self._closing = threading.Event()
        self._thread = threading.Thread(target=self._follow, name="kafkalab-step-progress", daemon=True)
        self._thread.start()

    def close(self) -> None:
        self._closing.set()
        self._thread.join()
        with suppress(HostError):
            self._look()

    @property
    def results_without_error(self) -> list[str]:
        """What it has found that an application's summary lacks: a hang, an exit with status 0, or a lull before the failure.

        An error can be printed only when a later record arrives, so the lull may name the record that the failure does not.
        """
        texts = [lull.text for lull in self._lulls if lull.is_lasting or self.failure is not None]
        if self.failure is not None and self.failure.fact.exit_status == 0:
            texts.append(failure_sentences(self.failure))
        return texts

    def _follow(self) -> None:
        handled = None
        said_count = None
        said_s = time.monotonic()
        # The program's own run says so if the cluster has stopped.
        with suppress(HostError):
            while not self._closing.wait(POLL_S):
                known = _identity(self.failure)
                steps = self._look()
                if self.failure is not None:
                    # One more poll shows whether the program lives on.
                    if _identity(self.failure) == known and known != handled:
                        handled = known
                        self._on_failure()
                    said_s = time.monotonic()
                elif steps.is_stepping_until_failure and steps.stepped_count != said_count and time.monotonic() >= said_s + PROGRESS_S:
                    self._say(progress_text(steps))
                    said_count = steps.stepped_count
                    said_s = time.monotonic()

    def _look(self) -> Steps:
        steps = self._read_steps()
        if self._was_asked_to_end() and (steps.failure is None or steps.failure.kind == "exit"):
            return steps
        for lull in steps.lulls:
            if lull not in self._lulls:
                self._say_lines(lull_text(lull))
        self._lulls = steps.lulls
        is_new = _identity(steps.failure) != _identity(self.failure)
        self.failure = steps.failure
        if steps.failure is not None and is_new:
            self._say_lines(failure_text(steps.failure))
        return steps

    def _say_lines(self, text: str) -> None:
        """Each line gets the prefix, so that none is taken for the program's output."""
        for line in own_secrets().mask(text).splitlines():
            self._say(line)


def _identity(failure: StepFailure | None) -> float | None:
    """Step numbers begin again in a slower pass, but times do not."""
    return None if failure is None else failure.fact.at_ms

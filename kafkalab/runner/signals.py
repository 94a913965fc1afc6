"""Passes the signals that a ``kafkalab`` command receives on to its program."""

from __future__ import annotations

import signal
from typing import Final

from kafkalab.lab.processes.signals import end_signals
from kafkalab.runner.runner import Runner

SIGNALS_BEFORE_KILL: Final = 3
NOTIFICATIONS: Final = frozenset(int(getattr(signal, name)) for name in ("SIGQUIT", "SIGUSR1", "SIGUSR2") if hasattr(signal, name))
"""The signals that a program may answer without ending. They do not count towards a kill."""


def forwarded_signals() -> list[int]:
    """Return the signals to handle. A notification that is ignored stays so, because the program inherits that."""
    return [*end_signals(), *(number for number in NOTIFICATIONS if signal.getsignal(number) is not signal.SIG_IGN)]


def pass_on(runner: Runner, number: int, count: int) -> None:
    """Forward a signal. If the program has ignored several, kill it instead.

    :param count: how many signals have been received, including this one.
    """
    if count < SIGNALS_BEFORE_KILL:
        runner.forward(number)
    else:
        runner.kill()

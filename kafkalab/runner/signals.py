"""Passes the signals that a ``kafkalab`` command receives on to its program."""

import signal
import sys
import time
from typing import Final

from kafkalab.common.processes.process_tree import is_foreground_job
from kafkalab.common.processes.signals import end_signals
from kafkalab.runner.runner import Runner

SIGNALS_BEFORE_KILL: Final = 3
REPEATED_KEY_S: Final = 2.0
"""After a longer pause, Ctrl+C starts a new count. A debugger or a REPL survives any number of them."""
NOTIFICATIONS: Final = frozenset(int(getattr(signal, name)) for name in ("SIGQUIT", "SIGUSR1", "SIGUSR2") if hasattr(signal, name))
"""The signals that a program may answer without ending. They do not count towards a kill."""


def forwarded_signals() -> list[int]:
    """Return the signals to handle. A notification that is ignored stays so, because the program inherits that."""
    return [*end_signals(), *(number for number in NOTIFICATIONS if signal.getsignal(number) is not signal.SIG_IGN)]


class EndRequests:
    """The signals that have asked one start of a program to end."""

    def __init__(self) -> None:
        self.first: int | None = None
        self._is_last_typed = False
        self._last_s = 0.0
        self._ignored = 0

    def add(self, number: int, runner: Runner | None) -> None:
        """Note a signal, and forward it to the runner's program. If the program has ignored several, kill it instead."""
        self.first = self.first or number
        self._is_last_typed = number == signal.SIGINT and is_foreground_job()
        pause_s = time.monotonic() - self._last_s
        self._last_s += pause_s
        if runner is None:
            return
        if self._is_last_typed and (pause_s > REPEATED_KEY_S or runner.reads_keys):
            self._ignored = 0
        self._ignored += 1
        if self._ignored < SIGNALS_BEFORE_KILL:
            runner.forward(number)
        else:
            runner.kill("signals")

    def repeat_interrupt(self, status: int) -> None:
        """End this process with SIGINT if Ctrl+C has ended the program. After any other exit, a shell would continue its loop or script."""
        if sys.platform != "win32" and self._is_last_typed and status == 128 + signal.SIGINT:
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            signal.raise_signal(signal.SIGINT)

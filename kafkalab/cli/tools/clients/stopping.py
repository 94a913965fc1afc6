"""Graceful shutdown on Ctrl+C and SIGTERM, equivalent to the shutdown hooks of Kafka's tools."""

import signal
import threading
import time
from typing import Any, Final, Self

REPEAT_AFTER_S: Final = 0.3
"""Signals received within this interval count as a single signal. This is needed because the `timeout` command sends its signal twice: once
to the process and once to its process group.
"""


class Stop:
    """A context manager that catches the first signal and records it, so that the tool can shut down gracefully. A second signal raises
    :class:`KeyboardInterrupt`.
    """

    def __init__(self) -> None:
        self.status = 0
        """The exit status: 128 plus the signal number, or 0 if no signal has been received."""
        self.interrupts = False
        """Whether the first signal also raises an exception. Set during blocking calls that cannot poll :attr:`status`."""
        self._first_at = 0.0
        self._old_handlers: dict[int, Any] = {}

    def __enter__(self) -> Self:
        if threading.current_thread() is threading.main_thread():
            numbers = [getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK") if hasattr(signal, name)]
            # Do not install handlers for signals that are already ignored, for example under nohup or in a background shell job.
            self._old_handlers = {
                signum: signal.signal(signum, self._note) for signum in numbers if signal.getsignal(signum) is not signal.SIG_IGN
            }
        return self

    def __exit__(self, *exc: object) -> None:
        for number, handler in self._old_handlers.items():
            signal.signal(number, handler)

    def _note(self, number: int, frame: object) -> None:
        now = time.monotonic()
        if not self.status:
            self.status, self._first_at = 128 + number, now
            if self.interrupts:
                raise KeyboardInterrupt
        elif now - self._first_at > REPEAT_AFTER_S:
            raise KeyboardInterrupt

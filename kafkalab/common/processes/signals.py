"""Receives signals on a dedicated thread."""

import signal
import socket
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import Final


def end_signals() -> list[int]:
    """The termination signals on this platform."""
    found = [int(getattr(signal, name)) for name in ("SIGTERM", "SIGINT", "SIGBREAK") if hasattr(signal, name)]
    # SIGHUP is sent when the terminal closes. Include it unless it is already being ignored, as it is under nohup.
    hang_up = getattr(signal, "SIGHUP", None)
    if hang_up is not None and signal.getsignal(hang_up) is not signal.SIG_IGN:
        found.append(int(hang_up))
    return found


_CLOSED: Final = b""


@contextmanager
def handle_signals(numbers: Iterable[int], heard: Callable[[int], None]) -> Iterator[None]:
    """Call ``heard`` with the signal number whenever one of the given signals arrives during the ``with`` block. Must be used on the main
    thread.

    Python runs signal handlers on the main thread, between instructions. If a signal arrives just before that thread blocks on a lock or
    queue, the handler is delayed until the wait ends. However, the interpreter writes the signal number to the wakeup file
    (:func:`signal.set_wakeup_fd`) immediately. A dedicated thread reads that file to avoid the delay.
    """
    wanted = frozenset(numbers)
    ours, theirs = socket.socketpair()
    theirs.setblocking(False)

    def listen() -> None:
        while (received := ours.recv(64)) != _CLOSED:
            for number in received:
                if number in wanted:
                    heard(number)

    listener = threading.Thread(target=listen, name="kafkalab-signals", daemon=True)
    listener.start()
    old_file = signal.set_wakeup_fd(theirs.fileno(), warn_on_full_buffer=False)
    # Install no-op handlers, because the default action for these signals is to terminate the process.
    old_handlers = {number: signal.signal(number, lambda _number, _frame: None) for number in wanted}
    try:
        yield
    finally:
        for number, handler in old_handlers.items():
            signal.signal(number, handler)
        signal.set_wakeup_fd(old_file)
        theirs.close()
        listener.join()
        ours.close()

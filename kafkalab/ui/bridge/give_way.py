"""Makes a CPU-bound thread yield while the UI paints.

Qt calls into Python hundreds of times per frame. If another thread is busy, each call may have to wait up to 5 ms (Python's thread switch
interval) for the GIL.
"""

import threading
import time
from collections.abc import Generator, Iterable
from typing import Final

from kafkalab.ui.bridge.relay import application_relay

TURN_S: Final = 0.008
WAIT_MAX_S: Final = 0.1


class GiveWay:
    """Keeps a busy worker thread from starving the UI.

    Create this object in the Qt thread, and call it frequently from the worker thread. If the worker has used up its time slice, the call
    blocks until the Qt event loop has run once.
    """

    def __init__(self) -> None:
        self._relay = application_relay()
        self._turn_end_s = 0.0

    def begin_turn(self) -> None:
        """Start a new time slice, so that a short job does not have to wake the Qt thread."""
        self._turn_end_s = time.perf_counter() + TURN_S

    def __call__(self) -> None:
        if time.perf_counter() >= self._turn_end_s:
            answered = threading.Event()
            self._relay.post(answered.set)
            answered.wait(WAIT_MAX_S)
            self.begin_turn()

    def between[Item](self, items: Iterable[Item]) -> Generator[Item]:
        try:
            for item in items:
                yield item
                self()
        finally:
            if isinstance(items, Generator):
                items.close()

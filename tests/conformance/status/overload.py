"""Makes a process short of CPU time without using any."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

import psutil

SUSPENDED_S: Final = 0.6
RUNNING_S: Final = 0.4


@contextmanager
def overloaded(pid: int) -> Iterator[None]:
    """Suspend the process for a part of each second."""
    process = psutil.Process(pid)
    is_over = threading.Event()

    def starve() -> None:
        while not is_over.wait(RUNNING_S):
            process.suspend()
            is_over.wait(SUSPENDED_S)
            process.resume()

    thread = threading.Thread(target=starve, name="overload")
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()

"""Polling helpers for conditions in other threads, processes or third-party nodes."""

import time
from collections.abc import Callable
from typing import Final

from confluent_kafka import KafkaException

WAIT_S: Final = 60.0
LOOK_S: Final = 0.02


def wait_for[Answer](ask: Callable[[], Answer | None], what: str, timeout: float = WAIT_S) -> Answer:
    """Poll until the result is neither None nor False. Also retry if a node is not ready or closes the connection."""
    deadline = time.monotonic() + timeout
    problem = ""
    while True:
        try:
            answer = ask()
        except (KafkaException, OSError) as error:
            answer = None
            problem = repr(error)
        if answer is not None and answer is not False:
            return answer
        assert time.monotonic() < deadline, f"not within {timeout:g} s: {what} {problem}"
        time.sleep(LOOK_S)

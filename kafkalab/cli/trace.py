"""``kafkalab serve --trace``: prints a line for each completed request."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.wording import line_of
from kafkalab.lab.cluster import ClusterHost

INTERVAL_S: Final = 0.1
LINES_PER_INTERVAL_MAX: Final = 1_000
"""The maximum number of requests printed per interval. Additional requests are only counted. The limit is needed because a broker can
handle requests faster than they can be printed.
"""


@contextmanager
def tracing(host: ClusterHost, write: Callable[[str], None]) -> Iterator[None]:
    """A context manager that prints the cluster's captured requests from a background thread."""
    history = RequestHistory(keeps_rows=False)
    is_over = threading.Event()

    def follow() -> None:
        is_last = False
        while not is_last:
            is_last = is_over.wait(INTERVAL_S)
            rows = history.update(host.read_requests(history.cursor)).finished
            lines = [line_of(row) for row in rows[:LINES_PER_INTERVAL_MAX]]
            if len(rows) > len(lines):
                lines.append(f"... and {len(rows) - len(lines)} more, too many to print")
            if lines:
                write("\n".join(lines))

    thread = threading.Thread(target=follow, name="kafkalab-trace", daemon=True)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        # Use a timeout, because the thread blocks if stdout is a pipe that nobody reads.
        thread.join(20 * INTERVAL_S)

"""Recognizes a stack trace from a thread pool, a task, a promise or a timer. Commits and fetches do not bound what these work on."""

import re
from typing import Final

from kafkalab.analysis.telemetry.evidence import PrintedException

UNAWAITED_TASK: Final = "future: <"
"""How asyncio begins the line above the trace of a task that the program never awaited. That trace has no frame of asyncio."""
_WORKERS: Final = {
    "python": re.compile(rf"concurrent[/\\]futures|multiprocessing[/\\]|threading\.py|asyncio[/\\]|^{UNAWAITED_TASK}"),
    "java": re.compile(r"java\.util\.concurrent\.|java\.util\.TimerThread|java\.lang\.(?:Virtual)?Thread\.run"),
    # Nothing in a trace shows that its promise was not awaited, except that the library's frames are missing.
    "node": re.compile(r"\n\s++at "),
    "go": re.compile(r"\ncreated by "),
    "dotnet": re.compile(r"System\.Threading\."),
}
_CALLED_BY_CONSUMER: Final = re.compile(
    r"org\.springframework\.kafka\.listener\.|org\.apache\.kafka\.(?:streams|connect|clients\.consumer)\."
    r"|node_modules[/\\]\S*kafka|/sarama[@.]"
)


def is_deferred(exception: PrintedException) -> bool:
    """Whether the failing code may have run long after its record was fetched and committed."""
    workers = _WORKERS.get(exception.language or "")
    return workers is not None and workers.search(exception.text) is not None and _CALLED_BY_CONSUMER.search(exception.text) is None


def hides_callers(exception: PrintedException) -> bool:
    """Whether a stack trace cannot show a worker. Python's starts at the function that has caught the exception."""
    return exception.language == "python" and exception.is_caught and "in <module>" not in exception.text

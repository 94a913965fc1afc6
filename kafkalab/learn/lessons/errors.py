"""Errors in lesson files."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from pathlib import Path

from kafkalab.common.texts import joined, translatable


class LessonError(Exception):
    """A lesson file is invalid. The message is ``FILE:LINE: reason``; line 0 means the whole file."""

    def __init__(self, path: Path, line: int, reason: str) -> None:
        super().__init__(joined((f"{path}:{line}" if line else str(path), reason), ": "))
        self.path = path
        self.line = line
        self.reason = reason


@contextmanager
def at_line(path: Path, line: int) -> Iterator[None]:
    """Convert a :class:`ValueError` raised in the block to a :class:`LessonError` with this file and line number."""
    try:
        yield
    except ValueError as e:
        raise LessonError(path, line, str(e)) from None


def unknown_word(word: str, valid: Collection[str]) -> ValueError:
    """Build the error for an unrecognized keyword or name in a lesson file."""
    # Imported lazily, so that the app can list lessons before it has loaded the Kafka protocol modules.
    from kafkalab.engine.protocol.names import nearest

    text = translatable("'{word}' is not valid here. Did you mean '{nearest}'?")
    return ValueError(text.format(word=word[:80], nearest=nearest(word[:80], valid)))

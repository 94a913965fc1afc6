"""Mistakes in the file of a lesson."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from pathlib import Path

from kafkalab.engine.common.texts import joined, translatable


class LessonError(Exception):
    """A file is refused. The message is ``FILE:LINE: reason``; line 0 stands for the whole file."""

    def __init__(self, path: Path, line: int, reason: str) -> None:
        super().__init__(joined((f"{path}:{line}" if line else str(path), reason), ": "))
        self.path = path
        self.line = line
        self.reason = reason


@contextmanager
def at_line(path: Path, line: int) -> Iterator[None]:
    """Blame a line for the :class:`ValueError` of the block."""
    try:
        yield
    except ValueError as e:
        raise LessonError(path, line, str(e)) from None


def unknown_word(word: str, valid: Collection[str]) -> ValueError:
    """The error for a word that is none of the valid ones."""
    # The window lists the lessons before it has loaded the protocol.
    from kafkalab.engine.protocol.names import nearest

    text = translatable("'{word}' is not known here. The nearest valid word is '{nearest}'.")
    return ValueError(text.format(word=word[:80], nearest=nearest(word[:80], valid)))

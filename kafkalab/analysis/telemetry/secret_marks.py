"""Marks where a program has printed a secret.

Only a runner knows its program's variables, but another process may save the output. The runner therefore sends positions, and the writer
reads the values from the marked text. A value that was never printed stays in the runner.
"""

from typing import Final

from kafkalab.analysis.telemetry.evidence import MarkedField, PrintedException, SecretMark, StackSample
from kafkalab.analysis.telemetry.runs import OutputLine
from kafkalab.common.known_secrets import KnownSecrets

MARKS_MAX: Final = 100

Printed = OutputLine | PrintedException | StackSample


def marked[P: (OutputLine, PrintedException, StackSample)](printed: P, secrets: KnownSecrets) -> P:
    """Add a mark for the first occurrence of each secret."""
    marks: dict[str, SecretMark] = {}
    for field, text in _texts_of(printed).items():
        for start, end in secrets.find(text):
            marks.setdefault(text[start:end], SecretMark(field, start, end))
    if not marks:
        return printed
    return printed._replace(secret_marks=tuple(dict.fromkeys((*printed.secret_marks, *marks.values())))[:MARKS_MAX])


def marked_values(printed: Printed) -> list[str]:
    texts = _texts_of(printed)
    return [texts.get(mark.field, "")[mark.start : mark.end] for mark in printed.secret_marks[:MARKS_MAX]]


def _texts_of(printed: Printed) -> dict[MarkedField, str]:
    texts: dict[MarkedField, str] = {}
    if isinstance(printed, PrintedException):
        texts["message"] = printed.message
        texts["wrapper"] = printed.wrapper
    if not isinstance(printed, OutputLine) and printed.location is not None:
        texts["source"] = "\n".join(printed.location.source)
    # The stack trace comes last, because a finding's copy of an exception has none.
    texts["text"] = printed.text
    return texts

"""From a choice to its format."""

from __future__ import annotations

from kafkalab.records.formats.base import Decoded, Format, FormatChoice, FormatError
from kafkalab.records.formats.plain import PLAIN_FORMATS, TEXT, guess


class AutoFormat(Format):
    """Reads each record as what it looks like, and writes text."""

    def decode(self, content: bytes) -> Decoded:
        return guess(content)

    def encode(self, text: str) -> bytes:
        return TEXT.encode(text)


def open_format(choice: FormatChoice) -> Format:
    """Neither blocks nor fails: a schema is loaded when it is first needed."""
    return PLAIN_FORMATS.get(choice.kind) or AutoFormat(choice)


def decode_or_guess(chosen: Format, content: bytes) -> Decoded:
    """Never fails: bytes that do not fit are shown as what they look like, with the reason in ``problem``."""
    try:
        return chosen.decode(content)
    except FormatError as error:
        return guess(content)._replace(problem=str(error))

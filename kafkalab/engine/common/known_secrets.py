"""Collects the secret values that a program was given, and finds them wherever they are printed."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import Final
from urllib.parse import quote, quote_plus, unquote

from kafkalab.engine.common.passwords import Span, mask_spans, merged, printed_passwords
from kafkalab.engine.common.secret_names import is_password_option, is_secret_variable

LENGTH_MIN: Final = 6
"""A shorter value, such as ``true`` or ``admin``, would match unrelated text."""
PIECE_LENGTH_MAX: Final = 200
PIECES_MAX: Final = 2_000
"""With ``PIECE_LENGTH_MAX``, this bounds the work for each character of a text. The oldest pieces are dropped."""


class KnownSecrets:
    """A set of secret values, which its ``repr`` does not show. Each change is one dictionary operation, so threads can share it."""

    def __init__(self, values: Iterable[str] = ()) -> None:
        self._pieces: dict[str, None] = {}
        for value in values:
            self.add(value)

    def add(self, value: str) -> None:
        """Add a value, and the forms that it has when it is escaped or printed line by line."""
        if len(value) >= LENGTH_MIN:
            for form in _printed_forms(value):
                self._pieces.update(dict.fromkeys(_pieces_of(form)))
        if len(self._pieces) > PIECES_MAX:
            for piece in list(self._pieces)[:-PIECES_MAX]:
                self._pieces.pop(piece, None)

    def add_variables(self, variables: Mapping[str, str]) -> None:
        """Add the values of variables with names such as ``DB_PASSWORD``, and the passwords inside all values."""
        for name, value in dict(variables).items():
            if is_secret_variable(name):
                self.add(value)
            self._add_embedded(value)

    def add_arguments(self, command: Sequence[str]) -> None:
        for previous, word in pairwise(("", *command)):
            option, _, value = word.partition("=")
            if is_password_option(option):
                self.add(value)
            elif is_password_option(previous) and not word.startswith("-"):
                self.add(word)
            self._add_embedded(word)

    def find(self, text: str) -> list[Span]:
        """Find the known values. The start of a value counts if the text was cut there."""
        return merged(_occurrences(tuple(self._pieces), text))

    def mask_values(self, text: str) -> str:
        """Mask only the known values. Other secrets stay whole, so that a later step can still find them."""
        return mask_spans(text, self.find(text))

    def mask(self, text: str) -> str:
        """Mask the known values, and the passwords that their surroundings give away."""
        return mask_spans(text, [*self.find(text), *_remembered_passwords(text)])

    def _add_embedded(self, text: str) -> None:
        for start, end in printed_passwords(text):
            self.add(text[start:end])
            self.add(unquote(text[start:end]))


# An application's summary repeats its stack traces in every frame of a recording.
_remembered_passwords: Final = lru_cache(maxsize=256)(printed_passwords)


def _printed_forms(value: str) -> set[str]:
    return {
        *(line.strip() for line in value.splitlines()),
        " ".join(value.split()),
        repr(value)[1:-1],
        json.dumps(value)[1:-1],
        value.replace("'", "'\"'\"'"),
        quote(value, safe="", errors="replace"),
        quote_plus(value, errors="replace"),
    }


def _pieces_of(form: str) -> list[str]:
    if len(form.strip()) < LENGTH_MIN:
        return []
    starts = range(0, len(form) - PIECE_LENGTH_MAX, PIECE_LENGTH_MAX)
    return [*(form[start : start + PIECE_LENGTH_MAX] for start in starts), form[-PIECE_LENGTH_MAX:]]


def _occurrences(pieces: Iterable[str], text: str) -> Iterator[Span]:
    for piece in pieces:
        head = piece[:LENGTH_MIN]
        start = text.find(head)
        while start >= 0:
            candidate = text[start : start + len(piece)]
            if candidate != piece:
                candidate = candidate.partition("…")[0]
            if candidate and piece.startswith(candidate):
                yield Span(start, start + len(candidate))
            start = text.find(head, start + 1)

"""The mask for all text that people share: reports, recordings, saved output, logs and hints. Record data never passes through it.

It hides the secret values that a program was given, and the passwords that their surroundings give away. Captured requests are
redacted by their fields instead, in engine/capture/secrets.py.
"""

import json
import os
import re
import sys
from base64 import b64encode
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Final
from urllib.parse import quote, quote_plus, unquote

from kafkalab.common.passwords import Span, find_in_arguments, find_passwords, mask_spans, merged
from kafkalab.common.secret_names import is_secret_variable

LENGTH_MIN: Final = 6
"""A shorter value, such as ``true`` or ``admin``, would match unrelated text."""
PIECE_LENGTH_MAX: Final = 200
PIECES_MAX: Final = 2_000
"""With ``PIECE_LENGTH_MAX``, this bounds the work for each character of a text. The oldest pieces are dropped."""
_SEPARATOR: Final = re.compile(r"[\s,;&]")


class KnownSecrets:
    """A set of secret values, which its ``repr`` does not show. Each change is one dictionary operation, so threads can share it."""

    def __init__(self, values: Iterable[str] = (), *, length_min: int = LENGTH_MIN) -> None:
        self._length_min = length_min
        self._pieces: dict[str, None] = {}
        for value in values:
            self.add(value)

    def add(self, value: str) -> None:
        """Add a value, and the forms that it has when it is escaped, encoded or printed line by line."""
        if len(value) >= self._length_min:
            for form in _printed_forms(value):
                if len(form.strip()) >= self._length_min:
                    self._pieces.update(dict.fromkeys(_pieces_of(form)))
        if len(self._pieces) > PIECES_MAX:
            for piece in list(self._pieces)[:-PIECES_MAX]:
                self._pieces.pop(piece, None)

    def add_variables(self, variables: Mapping[str, str]) -> None:
        """Add the values of variables with names such as ``DB_PASSWORD``, and the passwords inside all values."""
        for name, value in dict(variables).items():
            if is_secret_variable(name):
                self.add(value)
            self.add_embedded(value)

    def add_arguments(self, command: Sequence[str]) -> None:
        for word, spans in zip(command, find_in_arguments(command), strict=True):
            for start, end in spans:
                self.add(word[start:end])
            self.add_embedded(word)

    def add_embedded(self, text: str) -> None:
        """Add the passwords in a URL, a connection string or the like."""
        for start, end in find_passwords(text):
            # A value without quotes may end at its first separator.
            for value in {text[start:end], _SEPARATOR.split(text[start:end], 1)[0]}:
                self.add(value)
                self.add(unquote(value))

    def find(self, text: str) -> list[Span]:
        """Find the known values. The start of a value counts if the text was cut there."""
        return merged(_occurrences(tuple(self._pieces), text))

    def mask_values(self, text: str) -> str:
        """Mask only the known values. Other secrets stay whole, so that a later step can still find them."""
        return mask_spans(text, self.find(text))

    def mask(self, text: str) -> str:
        """Mask the known values, and the passwords that their surroundings give away."""
        return mask_spans(text, [*self.find(text), *_remembered_passwords(text)])

    def mask_command(self, command: Sequence[str]) -> list[str]:
        """Like :meth:`mask`, for words whose boundaries are known."""
        return [
            mask_spans(word, [*spans, *self.find(word), *find_passwords(word)])
            for word, spans in zip(command, find_in_arguments(command), strict=True)
        ]


def own_secrets() -> KnownSecrets:
    """Return the secrets in this process's environment and arguments."""
    secrets = KnownSecrets()
    secrets.add_variables(os.environ)
    secrets.add_arguments(sys.argv[1:])
    return secrets


# An application's summary repeats its stack traces in every frame of a recording.
_remembered_passwords: Final = lru_cache(maxsize=256)(find_passwords)


def _printed_forms(value: str) -> set[str]:
    return {
        *(line.strip() for line in value.splitlines()),
        " ".join(value.split()),
        repr(value)[1:-1],
        json.dumps(value)[1:-1],
        value.replace("'", "'\"'\"'"),
        quote(value, safe="", errors="replace"),
        quote_plus(value, errors="replace"),
        *_base64_forms(value.encode(errors="replace")),
    }


def _base64_forms(data: bytes) -> Iterator[str]:
    """Yield the characters that depend on the data alone, for each of the three positions that it can have in a longer text."""
    for shift in range(3):
        form = b64encode(bytes(shift) + data).decode()[(shift * 4 + 2) // 3 : (shift + len(data)) * 4 // 3]
        if len(form) >= LENGTH_MIN:
            yield form


def _pieces_of(form: str) -> list[str]:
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

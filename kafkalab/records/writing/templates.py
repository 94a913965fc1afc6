"""Text templates with placeholders for generated values, such as ``{"id": {{seq}}, "size": "{{choice S M L}}"}``. A template cannot run
code.
"""

import math
import random
import re
import shlex
import string
import time
import uuid
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from fractions import Fraction
from typing import Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.records.formats import FormatError

TEXT_LENGTH_MAX: Final = 50_000_000
"""The limit on the total generated text in one record."""
ARGUMENTS_LENGTH_MAX: Final = 100_000
DIGITS_MAX: Final = 100
"""A generator is rejected if a number has more digits, or its arguments are longer than ``ARGUMENTS_LENGTH_MAX``."""
_PLACEHOLDER: Final = re.compile(r"\{\{\s*([^\W\d]\w*)([^{}]*)(\}\})?")
_LETTERS: Final = (string.ascii_lowercase * 10)[:256].encode()
_UNSEEDED: Final = random.Random()


@dataclass(slots=True)
class Turn:
    """The per-record context that is passed to a template's value generators."""

    index: int = 0
    key: str = ""
    generated_length: int = 0
    rng: random.Random = _UNSEEDED


Generate = Callable[[Turn], object]


def _parse_fraction(text: str) -> Fraction:
    if len(text) > DIGITS_MAX or abs(Decimal(text).adjusted()) > DIGITS_MAX:
        raise ValueError
    return Fraction(Decimal(text))


def _parse_int(text: str) -> int:
    if len(text) > DIGITS_MAX:
        raise ValueError
    return int(text)


def _sequence(start: str = "1", step: str = "1") -> Generate:
    first, stride = _parse_int(start), _parse_int(step)
    return lambda turn: first + turn.index * stride


def _integer(low: str, high: str) -> Generate:
    bounds = _parse_int(low), _parse_int(high)
    if bounds[0] > bounds[1]:
        raise ValueError
    return lambda turn: turn.rng.randint(*bounds)


def _decimal(low: str, high: str, places: str = "2") -> Generate:
    digits = _parse_int(places)
    if not 0 <= digits <= DIGITS_MAX:
        raise ValueError
    least, most = sorted((_parse_fraction(low) * 10**digits, _parse_fraction(high) * 10**digits))
    bounds = math.ceil(least), math.floor(most)
    if bounds[0] > bounds[1]:
        raise ValueError
    return lambda turn: format(Decimal(f"{turn.rng.randint(*bounds)}e-{digits}"), "f")


def _choice(first: str, *others: str) -> Generate:
    words = (first, *others)
    return lambda turn: turn.rng.choice(words)


def _cycle(first: str, *others: str) -> Generate:
    words = (first, *others)
    return lambda turn: words[turn.index % len(words)]


def _text(length: str) -> Generate:
    count = _parse_int(length)
    if not 0 <= count <= TEXT_LENGTH_MAX:
        raise ValueError
    return lambda turn: turn.rng.randbytes(count).translate(_LETTERS).decode()


def _now() -> Generate:
    return lambda turn: datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


class Generator(NamedTuple):
    example: str
    meaning: str
    make: Callable[..., Generate]


GENERATORS: Final = {
    "seq": Generator("{{seq 1}}", translatable("A counter that starts at the given number"), _sequence),
    "int": Generator("{{int 1 100}}", translatable("A random integer"), _integer),
    "decimal": Generator("{{decimal 0 100 2}}", translatable("A random decimal number"), _decimal),
    "choice": Generator("{{choice red green blue}}", translatable("A random word from the list"), _choice),
    "cycle": Generator("{{cycle red green blue}}", translatable("Cycles through the listed words"), _cycle),
    "text": Generator("{{text 100}}", translatable("Random letters"), _text),
    "uuid": Generator("{{uuid}}", translatable("A random UUID"), lambda: lambda turn: uuid.UUID(bytes=turn.rng.randbytes(16), version=4)),
    "now": Generator("{{now}}", translatable("The current time in ISO 8601 format"), _now),
    "now_ms": Generator("{{now_ms}}", translatable("Milliseconds since 1970"), lambda: lambda turn: time.time_ns() // 1_000_000),
    "key": Generator("{{key}}", translatable("The record's key"), lambda: lambda turn: turn.key),
}


class Template:
    def __init__(self, text: str) -> None:
        """Parse a template.

        :raises FormatError: if a generator is unknown or its arguments are invalid.
        """
        self._parts: list[tuple[str, Generate]] = []
        at = 0
        for found in _PLACEHOLDER.finditer(text):
            self._parts.append((text[at : found.start()], _compile(found[1], found[2], is_closed=bool(found[3]))))
            at = found.end()
        self._tail = text[at:]

    def render(self, turn: Turn) -> str:
        """Generate the text for one record.

        :raises FormatError: if the record grows too large.
        """
        pieces: list[str] = []
        for before, generate in self._parts:
            generated = str(generate(turn))
            turn.generated_length += len(generated)
            if turn.generated_length > TEXT_LENGTH_MAX:
                message = translatable("Generators can produce at most {count} characters per record.")
                raise FormatError(message.format(count=f"{TEXT_LENGTH_MAX:,}"))
            pieces += before, generated
        return "".join(pieces) + self._tail


def _compile(name: str, arguments: str, *, is_closed: bool) -> Generate:
    generator = GENERATORS.get(name.lower())
    if generator is None:
        raise FormatError(
            translatable("Unknown generator {name}. Available generators: {names}").format(name=name[:40], names=", ".join(GENERATORS))
        )
    if len(arguments) > ARGUMENTS_LENGTH_MAX:
        message = translatable("The arguments to the {name} generator must not exceed {count} characters.")
        raise FormatError(message.format(name=name, count=f"{ARGUMENTS_LENGTH_MAX:,}"))
    words = shlex.shlex(arguments.strip().removeprefix("(").removesuffix(")"), posix=True)
    words.whitespace, words.whitespace_split, words.commenters = " \t\n,", True, ""
    try:
        generate = generator.make(*words)
        if is_closed:
            return generate
    except TypeError, ValueError, ArithmeticError:
        pass  # Ignore Python's error message, because a usage example is more helpful.
    raise FormatError(
        translatable("Invalid arguments for the {name} generator. Example: {example}.").format(name=name, example=generator.example)
    )

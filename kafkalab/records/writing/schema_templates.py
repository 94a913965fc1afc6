"""Writes a template that has a generator for each field of a schema.

It starts from the schema's example. A generator replaces a value only if the schema accepts its extremes, so a field with a narrow range or
a pattern keeps its constant.
"""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import islice
from typing import Any, Final, NamedTuple

from kafkalab.records.exact_json import read_json, write_json
from kafkalab.records.formats import Format, FormatError
from kafkalab.records.formats.opening import SchemaFormat
from kafkalab.records.table.columns import names_an_id, words_of

FIELDS_MAX: Final = 300
SYMBOLS_MAX: Final = 30
_UUID: Final = "0a1b2c3d-0000-4000-8000-123456789abc"
_TIME_WORDS: Final = frozenset({"at", "time", "timestamp", "ts"})
_DECIMAL: Final = re.compile(r"0\.(0+)")
_SYMBOL: Final = re.compile(r"[\w.-]+")


class _Generator(NamedTuple):
    template: str
    """The JSON text of the value."""
    extremes: Sequence[Any]


class _Leaf(NamedTuple):
    holder: Any
    place: str | int
    name: str


def template_for(chosen: Format) -> str:
    """Return a template for a format's records. A format without a schema has only its example.

    :raises FormatError: if the schema cannot be loaded.
    """
    if not isinstance(chosen, SchemaFormat):
        return chosen.example()
    schema, _ = chosen.writing_schema()
    message = chosen.choice.message
    root = [read_json(schema.example_text(message))]
    enums = list(schema.enums())

    def accepts(leaf: _Leaf, values: Sequence[Any]) -> bool:
        original = leaf.holder[leaf.place]
        try:
            for value in values:
                leaf.holder[leaf.place] = value
                schema.write(write_json(root[0]), message, is_framed=False)
        except FormatError:
            return False
        finally:
            leaf.holder[leaf.place] = original
        return True

    found = []
    for leaf in islice(_leaves(root, "value"), FIELDS_MAX):
        candidates = _generators(leaf.name, leaf.holder[leaf.place], enums)
        if generator := next((each for each in candidates if accepts(leaf, each.extremes)), None):
            found.append((leaf, generator))
    # A template is not JSON, so each generator is put in after the JSON has been written.
    for number, (leaf, _) in enumerate(found):
        leaf.holder[leaf.place] = f"{_UUID}:{number}"
    return re.sub(rf'"{_UUID}:(\d+)"', lambda mark: found[int(mark[1])][1].template, write_json(root[0], indent=2))


def _leaves(holder: dict[str, Any] | list[Any], name: str) -> Iterator[_Leaf]:
    for place, data in holder.items() if isinstance(holder, dict) else enumerate(holder):
        own_name = place if isinstance(place, str) else name
        if isinstance(data, dict | list):
            yield from _leaves(data, own_name)
        else:
            yield _Leaf(holder, place, own_name)


def _generators(name: str, example: Any, enums: Sequence[Sequence[str]]) -> Iterator[_Generator]:
    """Yield the generators that may suit a field, best first."""
    path = "value." + re.sub(r"\W", "_", name or "_")
    words = words_of(path) or ["value"]
    if isinstance(example, bool):
        yield _Generator("{{choice true false}}", (True, False))
    elif isinstance(example, int):
        yield from _integers(words, is_id=names_an_id(path))
    elif isinstance(example, Decimal):
        yield _Generator("{{decimal 1 500}}", (Decimal("1.01"), Decimal("500.00")))
        yield _Generator("{{decimal 0 1}}", (Decimal("0.00"), Decimal("0.01"), Decimal("1.00")))
    elif example == "0":
        for template, extremes in _integers(words, is_id=names_an_id(path)):
            yield _Generator(f'"{template}"', list(map(str, extremes)))
    elif isinstance(example, str):
        for template, extremes in _texts(words, example, enums, is_id=names_an_id(path)):
            yield _Generator(f'"{template}"', extremes)


def _integers(words: Sequence[str], *, is_id: bool) -> Iterator[_Generator]:
    if words[-1] in _TIME_WORDS or words[-2:] == ["ts", "ms"]:
        yield _Generator("{{now_ms}}", (1_800_000_000_001,))
    if is_id:
        yield _Generator("{{seq}}", (1, 2_000_000_000))
    for high in (100, 5):
        yield _Generator("{{int 1 " + str(high) + "}}", (1, 2, high))


def _texts(words: Sequence[str], example: str, enums: Sequence[Sequence[str]], *, is_id: bool) -> Iterator[_Generator]:
    for symbols in enums:
        if example in symbols and (plain := list(filter(_SYMBOL.fullmatch, symbols))[:SYMBOLS_MAX]):
            yield _Generator("{{choice " + " ".join(plain) + "}}", plain)
    if places := _DECIMAL.fullmatch(example):
        for high in (500, 9):
            yield _Generator("{{" + f"decimal 1 {high} {len(places[1])}" + "}}", (f"{high}.{places[1]}",))
    elif example.startswith("00000000-"):
        yield _Generator("{{uuid}}", (_UUID,))
    elif example.startswith("1970-01-01T") and example.endswith("Z"):
        yield _Generator("{{now}}", ("2030-01-02T03:04:05.678Z",))
    elif example.startswith("1970-01-01"):
        rest = example.removeprefix("1970-01-01")
        yield _Generator("2026-01-{{int 10 28}}" + rest, (f"2026-01-28{rest}",))
    elif example.startswith("00:00:00"):
        yield _Generator("{{int 10 23}}" + example[2:], (f"23{example[2:]}",))
    elif words[-1] == "email" or example.endswith("@example.com"):
        yield _Generator("user{{int 1 1000}}@example.com", ("user1@example.com", "user1000@example.com"))
    elif not example:
        if words[-1] == "currency":
            yield _Generator("{{choice EUR USD GBP}}", ("EUR", "USD", "GBP"))
        if is_id:
            yield _Generator(words[0] + "-{{int 1 1000}}", (f"{words[0]}-1", f"{words[0]}-1000"))
        yield _Generator("{{text 8}}", ("abcdwxyz",))

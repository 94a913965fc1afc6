"""Compiles a filter into a test of records and, where its conditions allow, a sieve for their bytes."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable
from typing import Any, Final, NamedTuple

import re2

from kafkalab.engine.common.patterns import PROGRAM_SIZE_MAX
from kafkalab.engine.common.texts import translatable
from kafkalab.records.decoding import Decoder
from kafkalab.records.record import TopicRecord
from kafkalab.records.search import sieves
from kafkalab.records.search.fields import MEMBERS_ONLY, NUMBERS, TRANSACTION_WORDS, Fields, elements, text_of
from kafkalab.records.search.sieves import Sieve
from kafkalab.records.search.syntax import Comparison, FilterError, Junction, parse
from kafkalab.records.times import TimeError, parse_time

_ORDERS: Final = {"=": operator.eq, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
_NUMBER: Final = re.compile(r"-?(?:0|[1-9][0-9]{0,99})(\.[0-9]+)?")
_ESCAPE: Final = re.compile(rb"(?:\\u[0-9a-fA-F]{4})+")
_PLAIN_PATH: Final = re.compile(r"(\w*)(?:\.[\w-]+|\[(?:-?\d+|\*)?\])*")
"""A path that only selects. A function may compute a text that is not in the record."""


class Filter(NamedTuple):
    test: Callable[[TopicRecord], bool]
    sieve: Sieve | None = None
    marks: tuple[tuple[str, Any], ...] = ()
    """What to emphasise in a match: key, value, headers or "" for all three, and an RE2 expression for bytes."""


def compile_filter(text: str, decoder: Decoder, now_ms: int) -> Filter | None:
    """None for an empty text. The filter is for one thread.

    :raises FilterError: for a mistake in the text.
    """
    return _compile(parse(text), Fields(decoder), now_ms) if text.strip() else None


def _compile(node: Comparison | Junction, fields: Fields, now_ms: int) -> Filter:
    if isinstance(node, Junction):
        return _junction(node.kind, [_compile(part, fields, now_ms) for part in node.parts])
    path = _PLAIN_PATH.fullmatch(node.field)
    root = path[1] if path else "computed"
    if node.operator in _ORDERS or (node.operator == ":" and node.field in NUMBERS):
        made = _ordered(node, fields, now_ms)
    else:
        made = _matches(node.field, node.text, fields) if node.operator == "~" else _contains(node.field, node.text, fields)
    can_sieve = fields.is_verbatim.get(root, False) if root else all(fields.is_verbatim.values())
    return Filter(made.test, made.sieve if can_sieve else None, tuple((root, mark) for _, mark in made.marks))


def _junction(kind: str, parts: list[Filter]) -> Filter:
    tests = [part.test for part in parts]
    found = [part.sieve for part in parts if part.sieve is not None]
    marks = tuple(mark for part in parts for mark in part.marks)
    if kind == "all_of":
        return Filter(lambda record: all(test(record) for test in tests), sieves.rarest(found) if found else None, marks)
    if kind == "any_of":
        return Filter(lambda record: any(test(record) for test in tests), sieves.either(found) if len(found) == len(parts) else None, marks)
    return Filter(lambda record: not tests[0](record))


def _contains(field: str, text: str, fields: Fields) -> Filter:
    if any(not letter.isascii() and letter.lower() != letter.upper() for letter in text):
        return _matches(field, "(?i)" + _escaped(text), fields)
    contents = fields.contents(field)
    needles, binary = {spelling.lower() for spelling in sieves.spellings(text)}, _binary_forms(text)

    def test(record: TopicRecord) -> bool:
        for content in contents(record):
            if content is not None:
                lowered = content.lower()
                for needle in needles:
                    if needle in lowered:
                        return True
                if content in binary:
                    return True
        return False

    if _is_whole(field):
        sieve = sieves.any_text(needles | binary)
    else:
        # Digits may be part of a number that is stored in another spelling, or in binary.
        sieve = _word_sieve(re.sub(r"\b[0-9a-fA-F]+\b", " ", text))
    return Filter(test, sieve, _marking("(?i)" + _escaped(text[:200])))


def _matches(field: str, expression: str, fields: Fields) -> Filter:
    pattern, contents = _regular_expression(expression), fields.contents(field)
    sees_escapes = not expression.isascii() or "\\p" in expression

    def test(record: TopicRecord) -> bool:
        return any(
            content is not None and (pattern.search(content) or (sees_escapes and pattern.search(unescaped(content))))
            for content in contents(record)
        )

    # In a batch a field has other bytes on both sides, so anchors would not hold there.
    loose = re.sub(r"^(\(\?i\))?\^(?![*+?{])|(?<!\\)\$$", r"\1", expression)
    sieve = None
    if _is_whole(field) and not re.search(r"\\\[\^|(?<!\[)\^|\$|\\[AbBzQ]", loose):
        sieve = sieves.matching(_regular_expression(loose))
        if sees_escapes:
            sieve = sieves.either([sieve, sieves.ESCAPES])
    return Filter(test, sieve, (("", pattern),))


def _ordered(node: Comparison, fields: Fields, now_ms: int) -> Filter:
    get, holds, text = fields.getter(node.field), _ORDERS.get(node.operator, operator.eq), node.text
    if node.field in NUMBERS:
        limit = _limit(node, now_ms)
        return Filter(lambda record: holds(get(record), limit))
    if text == "null" and not node.is_quoted:
        return Filter(lambda record: get(record) is None)
    if node.field == "transaction" and text not in TRANSACTION_WORDS.values():
        raise FilterError(translatable("A record's transaction is committed, aborted, undecided, control or null."))
    if node.operator == "=" and _is_whole(node.field):
        contents, forms = fields.contents(node.field), {text.encode(errors="replace"), *_binary_forms(text)}
        sieve = sieves.either([sieves.exactly(form) for form in forms])
        return Filter(lambda record: not forms.isdisjoint(contents(record)), sieve, _marking(_escaped(text[:200])))

    number = None if node.is_quoted else _number(text)

    def test(record: TopicRecord) -> bool:
        for one in elements(get(record)):
            if number is None:
                if one is not None and holds(text_of(one), text):
                    return True
            elif (found := _number(one)) is not None and holds(found, number):
                return True
        return False

    root, _, name = node.field.rpartition(".")
    is_member = bool(root) and not root.startswith("headers") and MEMBERS_ONLY.fullmatch(name) is not None
    marks = _marking(rf'"{_escaped(name)}": ?("[^"]*"|[^,\]}}]*)' if is_member else _escaped(text[:200]))
    if number is not None:
        return Filter(test, sieves.json_number(name, holds, number) if is_member and name.isascii() else None, marks)
    return Filter(test, _word_sieve(text) if node.operator == "=" and not re.fullmatch(r"[-+.0-9e]+", text) else None, marks)


def _limit(node: Comparison, now_ms: int) -> float:
    try:
        limit = parse_time(node.text, now_ms) if node.field == "timestamp" else _number(re.sub("[,_]", "", node.text))
    except TimeError as error:
        raise FilterError(str(error)) from None
    if limit is None:
        raise FilterError(translatable("Compare {field} with a number, not with “{text}”.").format(field=node.field, text=node.text))
    return limit


def _number(data: Any) -> float | None:
    """Numbers in quotes count too, because that is how headers, decimals and Protobuf's 64-bit integers appear."""
    if isinstance(data, str):
        match = _NUMBER.fullmatch(data)
        return None if match is None else float(data) if match[1] else int(data)
    return data if isinstance(data, int | float) and not isinstance(data, bool) else None


def _is_whole(field: str) -> bool:
    return field in ("", "key", "value", "headers")


def _word_sieve(text: str) -> Sieve:
    """For a text inside JSON: its longest word, because writers differ in spacing and in how they escape punctuation."""
    word = max(re.findall(r"[0-9A-Za-z_-]+|[^\x00-\x7f]+", text), key=len, default="")
    return sieves.any_text(sieves.spellings(word) | _binary_forms(text))


def _binary_forms(text: str) -> set[bytes]:
    """The bytes that the automatic format shows as this text: integers and hex."""
    forms = {bytes.fromhex(text)} if re.fullmatch(r"[0-9a-f]{2}(?: [0-9a-f]{2})+|[0189a-f][a-f]|[0a-f][0-9]", text) else set()
    if re.fullmatch(r"0|-?[1-9][0-9]{0,18}", text):
        number = int(text)
        forms |= {number.to_bytes(size, signed=True) for size in (4, 8) if number.bit_length() < 8 * size}
    return forms


def unescaped(content: bytes) -> bytes:
    """JSON's \\uXXXX escapes as UTF-8."""
    return _ESCAPE.sub(lambda run: bytes.fromhex(run[0].decode().replace("\\u", "")).decode("utf-16-be", "replace").encode(), content)


def _escaped(text: str) -> str:
    return re.sub(r"[\\.+*?()|\[\]{}^$]", r"\\\g<0>", text)


def _marking(expression: str) -> tuple[tuple[str, Any], ...]:
    return (("", _regular_expression(expression)),)


def _regular_expression(expression: str) -> Any:
    """RE2 needs time in proportion to the text, whatever the expression."""
    options = re2.Options()
    options.log_errors = False
    options.never_capture = True
    try:
        pattern = re2.compile(expression.encode(errors="replace"), options)
    except re2.error as error:
        message = translatable("Not a regular expression: {reason}. The syntax is RE2's, without look-around and back-references.")
        raise FilterError(message.format(reason=error.args[0].decode(errors="replace"))) from None
    if pattern.programsize > PROGRAM_SIZE_MAX:
        raise FilterError(translatable("This regular expression would take too long. Use fewer or smaller repetitions."))
    return pattern

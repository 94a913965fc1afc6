"""Compiles a search filter to a predicate that tests one record.

Where possible, two quick checks are also built to rule out records before they are parsed. A *sieve* scans the raw bytes. A *screen* tests
whole batches at a time.
"""

import operator
import re
from collections.abc import Callable
from decimal import Decimal
from typing import Any, Final, NamedTuple

import re2

from kafkalab.common.amounts import read_number, read_size
from kafkalab.common.texts import translatable
from kafkalab.engine.common.patterns import PROGRAM_SIZE_MAX
from kafkalab.records.decoding import Decoder
from kafkalab.records.exact_json import JsonError, read_json, write_json
from kafkalab.records.formats import guess
from kafkalab.records.formats.compressed import MAGICS
from kafkalab.records.formats.frames import CONTAINER_MAGIC
from kafkalab.records.formats.recognising import recognise
from kafkalab.records.record import ListedRecord
from kafkalab.records.search import screens, sieves
from kafkalab.records.search.comparing import Literal, Order, is_ordered, is_same, plain_text
from kafkalab.records.search.fields import MEMBERS_ONLY, NUMBERS, TRANSACTION_WORDS, Fields, texts_of
from kafkalab.records.search.screens import Screen
from kafkalab.records.search.sieves import Sieve
from kafkalab.records.search.steps import MISSING
from kafkalab.records.search.syntax import Comparison, FilterError, Junction, comparisons, parse
from kafkalab.records.times import TimeError, parse_time

_ORDERS: Final = {"=": operator.eq, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
_ESCAPE: Final = re.compile(rb"\\\\|((?:\\u[0-9a-fA-F]{4})+)")
_MAY_MATCH_ESCAPED: Final = re.compile(r"""[^ -~]|[.<>&='"`]|\[[:^]|\[[^]]*\+|\\[DPSWpx+]""")
"""Detects a search regex that could match a character that some JSON serializers write as a Unicode escape."""
_PLAIN_PATH: Final = re.compile(r"(\w*)(?:\.[\w-]+|\[(?:-?\d+|\*)?\])*")
"""Matches a JMESPath expression that only selects a field. Function calls are excluded, because they can produce text that is not in the
record.
"""
_COMPRESSED: Final = sieves.rare_bytes(MAGICS)


class Filter(NamedTuple):
    test: Callable[[ListedRecord], bool]
    sieve: Sieve | None = None
    marks: tuple[tuple[str, Any], ...] = ()
    """The patterns to highlight in a matching record, as (field, RE2 bytes pattern) pairs. The field is key, value, headers, or "" for all
    three.
    """
    screen: Screen | None = None


def compile_filter(text: str, decoder: Decoder, now_ms: int) -> Filter | None:
    """Compile a filter, or return None for empty text. The filter is not thread-safe.

    :raises FilterError: when the text is invalid.
    """
    return compile_node(parse(text), decoder, now_ms) if text.strip() else None


def compile_node(node: Comparison | Junction, decoder: Decoder, now_ms: int) -> Filter:
    """Compile a parsed filter.

    :raises FilterError: when a comparison is invalid.
    """
    return compile_for(Fields(decoder), node, now_ms)


def compile_for(fields: Fields, node: Comparison | Junction, now_ms: int, *, as_screen: bool = False) -> Filter:
    """Like :func:`compile_node`. Filters with the same ``fields`` decode a record only once.

    :param as_screen: put all quick checks into the screen, so that a caller can let more records pass.
    """
    made = _compile(node, fields, now_ms)
    if made.sieve is None:
        return made
    sides = [name for name in fields.sides if any(comparison.reads(name) for comparison in comparisons(node))]
    if as_screen or any(fields.sides[name].may_be_framed for name in sides):
        return made._replace(sieve=None, screen=screens.unless_encoded(screens.of_sieve(made.sieve), sides, made.screen))
    sieve = sieves.either([made.sieve, _COMPRESSED]) if sides else made.sieve
    # Skip the batch-level check (``screen``) if the filter has only one condition. In that case, the raw byte scan (``sieve``) has so few
    # false positives that the check would not save any work.
    return made._replace(sieve=sieve, screen=None if isinstance(node, Comparison) else made.screen)


def _compile(node: Comparison | Junction, fields: Fields, now_ms: int) -> Filter:
    if isinstance(node, Junction):
        return _junction(node.kind, [_compile(part, fields, now_ms) for part in node.parts])
    if node.other and (made := _of_two_fields(node, fields)) is not None:
        return made
    path = _PLAIN_PATH.fullmatch(node.field)
    root = path[1] if path else "computed"
    if node.operator in _ORDERS or (node.operator == ":" and node.field in NUMBERS):
        made = _ordered(node, fields, now_ms)
    else:
        made = _matches(node.field, node.text, fields) if node.operator == "~" else _contains(node.field, node.text, fields)
    can_sieve = fields.is_verbatim.get(root, False) if root else all(fields.is_verbatim.values())
    screen = made.screen
    if screen is not None and _is_whole(node.field):
        screen = screens.unless_encoded(screen, [root] if root else list(fields.sides)) if can_sieve else None
    sieve = made.sieve if can_sieve else None
    if sieve is not None and root in ("key", "value") and node.field != root:
        sieve = _with_binary_formats(sieve, re.findall(r"\.([\w-]+)", node.field))
    return Filter(made.test, sieve, tuple((root, mark) for _, mark in made.marks), screen)


def _of_two_fields(node: Comparison, fields: Fields) -> Filter | None:
    """Compile a comparison of two fields. Return None if the right side only looks like a field, as the word ``value[x]`` does."""
    read_left = fields.reader(node.field)
    try:
        read_right = fields.reader(node.other)
    except FilterError:
        if re.search(r"[\s(]", node.other):
            raise
        return None
    fits = _equality(node) if node.operator == "=" else _order(node)
    left, right = fields.member(node.field), fields.member(node.other)
    screen = screens.of_members(left, right, fits) if left and right else None
    return Filter(lambda record: fits(read_left(record), read_right(record)), screen=screen)


def _equality(node: Comparison) -> Order:
    # In a filter such as ``value.type = key``, a null key does not make null a match.
    absent = (MISSING, None) if node.other.isalpha() else (MISSING,)

    def fits(left: Any, right: Any) -> bool:
        if is_same(left, node.text) if isinstance(left, list) else left == node.text:
            return True
        if left is MISSING or right in absent:
            return node.equates_missing and left in (MISSING, None) and right in (MISSING, None)
        return is_same(left, right)

    return fits


def _order(node: Comparison) -> Order:
    holds = _ORDERS[node.operator]
    if node.other in NUMBERS:
        # Text cannot be compared with a number, so in ``value.name < size``, the right side is a word.
        return lambda left, right: is_ordered(left, holds, right if plain_text(left) is None else node.text)
    return lambda left, right: is_ordered(left, holds, right)


def _with_binary_formats(sieve: Sieve, names: list[str]) -> Sieve | None:
    """Extend a byte-level search for a JSON field name so that it also matches MessagePack and Avro container data. A filter can refer to
    fields in those formats too.
    """
    # Do not search the raw bytes for a numeric field name. In schemaless Protobuf, the name could be a field number, which is not encoded
    # as text.
    if not names or names[-1].lstrip("-").isdigit():
        return None
    name = names[-1].encode(errors="replace")
    in_message_pack = bytes((len(name) + (0xA0 if len(name) < 32 else 0),)) + name if len(name) < 256 else name
    return sieves.either([sieve, sieves.exactly(in_message_pack), sieves.exactly(CONTAINER_MAGIC)])


def _junction(kind: str, parts: list[Filter]) -> Filter:
    tests = [part.test for part in parts]
    found = [part.sieve for part in parts if part.sieve is not None]
    marks = tuple(mark for part in parts for mark in part.marks)
    part_screens = [part.screen for part in parts]
    if kind == "all_of":
        sieve = sieves.rarest(found) if found else None
        return Filter(lambda record: all(test(record) for test in tests), sieve, marks, screens.all_of(part_screens))
    if kind == "any_of":
        sieve = sieves.either(found) if len(found) == len(parts) else None
        return Filter(lambda record: any(test(record) for test in tests), sieve, marks, screens.any_of(part_screens))
    return Filter(lambda record: not tests[0](record), screen=screens.negated(part_screens[0]))


def _on_contents(field: str, fits: Callable[[bytes | None], bool], fields: Fields, *, is_hex: bool = False) -> Filter:
    contents = fields.contents(field, with_compressed=is_hex)
    screen = screens.of_contents(field, fits)
    if member := fields.member(field):
        screen = screens.of_member(*member, lambda data: any(map(fits, texts_of(data))))
    return Filter(lambda record: any(map(fits, contents(record))), screen=screen)


def _on_data(field: str, fits: Callable[[Any], bool], fields: Fields) -> Filter:
    get = fields.getter(field)
    screen = None
    if member := fields.member(field):
        screen = screens.of_member(*member, fits)
    elif field == "transaction":
        screen = screens.of_batch(lambda batch: fits(TRANSACTION_WORDS.get(batch.transaction_status)))
    return Filter(lambda record: fits(get(record)), screen=screen)


def _contains(field: str, text: str, fields: Fields) -> Filter:
    if any(not letter.isascii() and letter.lower() != letter.upper() for letter in text):
        return _matches(field, "(?i)" + _escaped(text), fields)
    needles, binary = {spelling.lower() for spelling in sieves.spellings(text)}, _binary_forms(text)
    # Do not interpret a two-character search term as hex. It is more likely to be a number or a word.
    piece = _hex_bytes(text.lower()) if len(text) > 2 else b""

    def fits(content: bytes | None) -> bool:
        if content is None:
            return False
        lowered = content.lower()
        for needle in needles:
            if lowered.find(needle) >= 0:
                return True
        return content in binary or (bool(piece) and piece in content and text.lower() in guess(content).text)

    if _is_whole(field):
        sieve = sieves.any_text(needles | binary | ({piece} - {b""}))
    else:
        # Leave numbers out when searching the raw bytes, because the record may store them in a different notation or in binary.
        sieve = _word_prefilter(re.sub(r"\b[0-9a-fA-F]+\b", " ", text))
    made = _on_contents(field, fits, fields, is_hex=bool(piece))
    screen = made.screen
    if screen is not None and _is_whole(field):
        screen = screens.of_text(field or "value", text.encode(errors="replace"), screen)
    return made._replace(sieve=sieve, screen=screen, marks=_highlight_patterns("(?i)" + _escaped(text[:200])))


def _matches(field: str, expression: str, fields: Fields) -> Filter:
    pattern, sees_escapes = _regular_expression(expression), _MAY_MATCH_ESCAPED.search(expression) is not None

    def fits(content: bytes | None) -> bool:
        return content is not None and bool(
            pattern.search(content) or (sees_escapes and b"\\u" in content and pattern.search(unescaped(content)))
        )

    # Remove the regex anchors before scanning a whole batch. They would not match, because the field is surrounded by other bytes in the
    # batch.
    loose = re.sub(r"^(\(\?i\))?\^(?![*+?{])|(?<!\\)\$$", r"\1", expression)
    sieve = None
    if _is_whole(field) and not re.search(r"\\\[\^|(?<!\[)\^|\$|\\[AbBzQ]", loose):
        sieve = sieves.matching(_regular_expression(loose))
        if sees_escapes:
            sieve = sieves.either([sieve, sieves.ESCAPES])
    return _on_contents(field, fits, fields)._replace(sieve=sieve, marks=(("", pattern),))


def _ordered(node: Comparison, fields: Fields, now_ms: int) -> Filter:
    holds, text = _ORDERS.get(node.operator, operator.eq), node.text
    if node.field in NUMBERS:
        get, limit = NUMBERS[node.field], _limit(node, now_ms)
        return Filter(lambda record: holds(get(record), limit), screen=screens.of_number(node.field, holds, limit))
    if text == "null" and not node.is_quoted:
        made = _on_data(node.field, lambda data: data is None, fields)
        return made._replace(screen=screens.of_null(node.field)) if node.field in ("key", "value") else made
    if node.field == "transaction" and text not in TRANSACTION_WORDS.values():
        raise FilterError(translatable("The transaction status must be committed, aborted, undecided, control or null."))
    if node.operator == "=" and _is_whole(node.field):
        forms = {text.encode(errors="replace"), *_binary_forms(text)}
        sieve = sieves.either([sieves.exactly(form) for form in forms])
        made = _on_contents(node.field, forms.__contains__, fields, is_hex=bool(_hex_bytes(text)))._replace(sieve=sieve)
        if _may_show_binary(text):
            made = _on_contents(node.field, lambda content: content in forms or _decodes_to(content, text), fields)
        return made._replace(marks=_highlight_patterns(_escaped(text[:200])))

    literal = Literal(node, holds, now_ms)
    fits_one = literal.fits

    def fits(data: Any) -> bool:
        return any(map(fits_one, data)) if isinstance(data, list) else fits_one(data)

    root, _, name = node.field.rpartition(".")
    is_member = bool(root) and not root.startswith("headers") and MEMBERS_ONLY.fullmatch(name) is not None
    marks = _highlight_patterns(rf'"{_escaped(name)}": ?("[^"]*"|[^,\]}}]*)' if is_member else _escaped(text[:200]))
    made = _on_data(node.field, fits, fields)._replace(marks=marks)
    if literal.number is not None:
        return made._replace(sieve=sieves.json_number(name, holds, literal.number) if is_member and name.isascii() else None)
    return made._replace(sieve=_word_prefilter(text) if node.operator == "=" and literal.is_text else None)


def _may_show_binary(text: str) -> bool:
    """Whether this text could appear in a binary value after it is decoded. Applies to the auto-detected formats: MessagePack, Protobuf and
    Avro containers.
    """
    try:
        return text.startswith(("{", "[")) and write_json(read_json(text)) == text
    except JsonError:
        return False


def _decodes_to(content: bytes | None, text: str) -> bool:
    return content is not None and not content.startswith((b"{", b"[")) and recognise(content).text == text


def _limit(node: Comparison, now_ms: int) -> int | Decimal:
    read = read_size if node.field == "size" else read_number
    try:
        limit = parse_time(node.text, now_ms) if node.field == "timestamp" else read(node.text)
    except TimeError as error:
        raise FilterError(str(error)) from None
    if limit is None:
        raise FilterError(
            translatable("{field} must be compared with a number, but “{text}” is not a number.").format(field=node.field, text=node.text)
        )
    return limit


def _is_whole(field: str) -> bool:
    return field in ("", "key", "value", "headers")


def _word_prefilter(text: str) -> Sieve:
    """Build a prefilter that searches raw JSON bytes for some text. It looks only for the longest word in the text, because JSON writers
    differ in their spacing and in how they escape punctuation.
    """
    word = max(re.findall(r"[0-9A-Za-z_-]+|[^\x00-\x7f]+", text), key=len, default="")
    return sieves.any_text(sieves.spellings(word) | _binary_forms(text))


def _hex_bytes(text: str) -> bytes:
    """Parse text written in the hex display format. Returns empty bytes for any other text."""
    return bytes.fromhex(text) if re.fullmatch(r"(?:[0-9a-f]{2}(?: |\Z))+", text) else b""


def _binary_forms(text: str) -> set[bytes]:
    """Interpret ``text`` as an integer or as hex, and return the byte strings that it could represent."""
    forms = {form} if (form := _hex_bytes(text)) and guess(form).text == text else set()
    if re.fullmatch(r"0|-?[1-9][0-9]{0,18}", text):
        number = int(text)
        forms |= {number.to_bytes(size, signed=True) for size in (4, 8) if number.bit_length() < 8 * size}
    return forms


def unescaped(content: bytes) -> bytes:
    """Replace JSON \\uXXXX escape sequences with the corresponding UTF-8 bytes."""

    def unescape(run: re.Match[bytes]) -> bytes:
        return bytes.fromhex(run[1].decode().replace("\\u", "")).decode("utf-16-be", "replace").encode() if run[1] else run[0]

    return _ESCAPE.sub(unescape, content)


def _escaped(text: str) -> str:
    return re.sub(r"[\\.+*?()|\[\]{}^$]", r"\\\g<0>", text)


def _highlight_patterns(expression: str) -> tuple[tuple[str, Any], ...]:
    return (("", _regular_expression(expression)),)


def _regular_expression(expression: str) -> Any:
    """Compile with RE2, which matches in linear time for any expression."""
    options = re2.Options()
    options.log_errors = False
    options.never_capture = True
    try:
        pattern = re2.compile(expression.encode(errors="replace"), options)
    except re2.error as error:
        message = translatable("Invalid regular expression: {reason}. Use RE2 syntax, which has no lookaround or backreferences.")
        raise FilterError(message.format(reason=error.args[0].decode(errors="replace"))) from None
    if pattern.programsize > PROGRAM_SIZE_MAX:
        raise FilterError(translatable("The regular expression is too complex. Use fewer quantifiers or smaller repeat counts."))
    return pattern

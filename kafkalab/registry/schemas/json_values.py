"""Compares the JSON Schema keywords that contain no subschemas, and describes the problems that a comparison finds."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal
from typing import Any, NamedTuple

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats.json_checks import identity_of
from kafkalab.records.formats.schema import brief_json
from kafkalab.registry.schemas.json_graph import ALL_TYPES, SIZE_LIMITS, Node, type_of


class Problem(NamedTuple):
    path: str
    """The location of the incompatibility, relative to the subschemas being compared."""
    kind: str
    template: str
    values: dict[str, object]


def merged(nodes: tuple[Node, ...]) -> Node:
    """Combine several nodes into one, for reading the keywords that contain no subschemas. If the same keyword appears in more than one
    node, the result may be less strict than the original constraints.
    """
    if len(nodes) == 1:
        return nodes[0]
    keywords = {keyword: value for node in nodes for keyword, value in node.keywords.items()}
    keywords["type"] = ALL_TYPES.intersection(*(node.types for node in nodes))
    keywords["required"] = frozenset(name for node in nodes for name in node.keywords.get("required", ()))
    return Node(keywords)


def compare_values(reader: Node, writer: Node) -> Iterator[Problem]:
    read, written, types = reader.keywords, writer.keywords, writer.types
    for keyword, value in read.get("opaque", {}).items():
        if written.get("opaque", {}).get(keyword) != value:
            text = translatable("'{keyword}' cannot be compared, and may be stricter in {reader} than in {writer}.")
            yield Problem("", "KEYWORD_NOT_COMPARED", text, {"keyword": keyword})
    if "enum" in read:
        yield from _compare_enum(read["enum"], writer)
    for kind, suffix in SIZE_LIMITS.items():
        if kind in types:
            yield from _sizes(read, written, suffix)
    if types & {"integer", "number"}:
        yield from _compare_numbers(read, written)
    if "string" in types and "pattern" in read and read["pattern"] != written.get("pattern"):
        yield narrowed_problem("pattern", read, written)
    if "array" in types and read.get("uniqueItems") and not written.get("uniqueItems"):
        yield narrowed_problem("uniqueItems", read, written)
    if "object" in types:
        yield from _compare_required(read, written)


def _compare_required(read: dict[str, Any], written: dict[str, Any]) -> Iterator[Problem]:
    for name in sorted(read.get("required", set()) - written.get("required", set())):
        declared = read.get("properties", {}).get(name, Node())
        if not any(node.has_default for node in (declared, *declared.parts)):
            text = translatable("The property is optional in {writer}, but in {reader} it is required and has no default.")
            yield Problem(f".{name}", "REQUIRED_ATTRIBUTE_ADDED", text, {})


def _compare_enum(allowed: list[Any], writer: Node) -> Iterator[Problem]:
    if "enum" not in writer.keywords and not writer.types <= {"null", "boolean"}:
        yield narrowed_problem("enum", {"enum": allowed}, {})
        return
    keys = set(map(identity_of, allowed))
    values = [value for value in writer.keywords.get("enum", (None, False, True)) if type_of(value) in writer.types]
    if missing := [value for value in values if identity_of(value) not in keys]:
        text = translatable("These values are allowed in {writer}, but not in {reader}: {values}.")
        yield Problem("", "ENUM_NARROWED", text, {"values": brief_json(missing, 150)})


def _sizes(read: dict[str, Any], written: dict[str, Any], suffix: str) -> Iterator[Problem]:
    minimum, maximum = f"min{suffix}", f"max{suffix}"
    if read.get(minimum, 0) > written.get(minimum, 0):
        yield narrowed_problem(minimum, read, written)
    if maximum in read and (maximum not in written or read[maximum] < written[maximum]):
        yield narrowed_problem(maximum, read, written)


def _compare_numbers(read: dict[str, Any], written: dict[str, Any]) -> Iterator[Problem]:
    for inclusive, exclusive, looser in (("minimum", "exclusiveMinimum", min), ("maximum", "exclusiveMaximum", max)):
        for keyword in (inclusive, exclusive):
            if keyword not in read:
                continue
            bounds = [written[exclusive]] if exclusive in written else []
            if inclusive in written and (keyword == inclusive or written[inclusive] != read[keyword]):
                bounds.append(written[inclusive])
            if not any(looser(bound, read[keyword]) == read[keyword] for bound in bounds):
                yield narrowed_problem(keyword, read, written)
    if "multipleOf" in read and not ("multipleOf" in written and _divides(read["multipleOf"], written["multipleOf"])):
        yield narrowed_problem("multipleOf", read, written)


def _divides(divisor: int | Decimal, number: int | Decimal) -> bool:
    try:
        return divisor == number or Decimal(number) % divisor == 0
    except ArithmeticError:
        return False


def narrowed_problem(keyword: str, read: dict[str, Any], written: dict[str, Any]) -> Problem:
    text = translatable("{keyword} is {read} in {reader} and {written} in {writer}.")
    if keyword not in written:
        text = translatable("{keyword} is {read} in {reader} and is not set in {writer}.")
    values: dict[str, object] = {
        "keyword": keyword,
        "read": brief_json(read.get(keyword), 80),
        "written": brief_json(written.get(keyword), 80),
    }
    return Problem("", _kind(keyword), text, values)


def stricter_problem(keyword: str) -> Problem:
    return Problem("", _kind(keyword), translatable("'{keyword}' is stricter in {reader} than in {writer}."), {"keyword": keyword})


def _kind(keyword: str) -> str:
    return "".join(f"_{letter}" if letter.isupper() else letter for letter in keyword).upper() + "_NARROWED"


def label(types: Iterable[str]) -> str:
    names = set(types)
    return "any" if names == ALL_TYPES else " | ".join(sorted(names - {"integer"} if "number" in names else names)) or "none"

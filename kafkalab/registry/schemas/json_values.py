"""Compares the JSON Schema keywords that contain no subschemas, and describes the problems that a comparison finds.

Where Confluent Schema Registry has an error type for a change, the problem's kind is that type.
"""

from collections.abc import Iterable, Iterator
from decimal import Decimal
from typing import Any, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.records.formats.json_checks import identity_of
from kafkalab.records.formats.schema import brief_json
from kafkalab.registry.schemas.json_graph import ALL_TYPES, ANYTHING, SIZE_LIMITS, Node, Rule, type_of
from kafkalab.registry.schemas.json_members import Member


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
        if not _has_default(read, name):
            text = translatable("The property is optional in {writer}, but in {reader} it is required and has no default.")
            is_new = name in read.get("properties", ()) and name not in written.get("properties", ())
            kind = f"REQUIRED_PROPERTY_ADDED_TO_{_content_model(written)}_CONTENT_MODEL" if is_new else "REQUIRED_ATTRIBUTE_ADDED"
            yield Problem(f".{name}", kind, text, {})


def _has_default(keywords: dict[str, Any], name: str) -> bool:
    declared = keywords.get("properties", {}).get(name, ANYTHING)
    return any(node.has_default for node in (declared, *declared.parts))


def _content_model(keywords: dict[str, Any]) -> str:
    others = keywords.get("additionalProperties", keywords.get("unevaluatedProperties", ANYTHING))
    return "OPEN" if others is ANYTHING and not keywords.get("patternProperties") else "UNOPEN"


def _compare_enum(allowed: list[Any], writer: Node) -> Iterator[Problem]:
    if "enum" not in writer.keywords and not writer.types <= {"null", "boolean"}:
        text = translatable("Only these values are allowed in {reader}, but {writer} has no enum or const: {values}.")
        yield Problem("", "ENUM_ARRAY_ADDED", text, {"values": brief_json(allowed, 150)})
        return
    keys = set(map(identity_of, allowed))
    values = [value for value in writer.keywords.get("enum", (None, False, True)) if type_of(value) in writer.types]
    if missing := [value for value in values if identity_of(value) not in keys]:
        text = translatable("These values are allowed in {writer}, but not in {reader}: {values}.")
        kind = "ENUM_ARRAY_NARROWED" if keys <= set(map(identity_of, values)) else "ENUM_ARRAY_CHANGED"
        yield Problem("", kind, text, {"values": brief_json(missing, 150)})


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
    return Problem("", _kind(keyword, _change(keyword, read, written)), text, values)


def _change(keyword: str, read: dict[str, Any], written: dict[str, Any]) -> str:
    if keyword not in written or keyword == "uniqueItems":
        return "ADDED"
    if keyword == "multipleOf":
        return "EXPANDED" if _divides(written[keyword], read[keyword]) else "CHANGED"
    if keyword == "pattern":
        return "CHANGED"
    return "INCREASED" if "min" in keyword.lower() else "DECREASED"


def stricter_problem(keyword: str, kind: str = "", path: str = "") -> Problem:
    text = translatable("'{keyword}' is stricter in {reader} than in {writer}.")
    return Problem(path, kind or _kind(keyword, "NARROWED"), text, {"keyword": keyword})


def rule_problem(rule: Rule, written: list[Rule]) -> Problem:
    """Describe a rule that the writer's schema does not follow. ``written`` holds the writer's rules with the same path."""
    if not rule.path:
        return stricter_problem(rule.keyword)
    earlier = [other for other in written if (other.names is None) == (rule.names is None)]
    if rule.names is None:
        kind = "DEPENDENCY_SCHEMA_NARROWED" if earlier else "DEPENDENCY_SCHEMA_ADDED"
    elif earlier:
        kind = "DEPENDENCY_ARRAY_EXTENDED" if set(earlier[0].names or ()) <= set(rule.names) else "DEPENDENCY_ARRAY_CHANGED"
    else:
        kind = "DEPENDENCY_ARRAY_ADDED"
    return stricter_problem(rule.keyword, kind, rule.path)


def unlisted_problem(keyword: str, change: str) -> Problem:
    """Describe a stricter keyword for the properties or items that a schema does not list."""
    if keyword != "additionalItems":
        return stricter_problem(keyword, _kind(keyword, change))
    # The keyword's name depends on the draft, so the message does not name it.
    return Problem("", _kind(keyword, change), translatable("Additional items are more restricted in {reader} than in {writer}."), {})


def closed_problem(member: Member, keyword: str) -> Problem:
    """Describe a member that the reader's schema forbids with the keyword."""
    if not member.is_listed:
        return unlisted_problem(keyword, "REMOVED")
    text = translatable("The property is defined in {writer}, but {reader} does not allow it.")
    if member.index is not None:
        text = translatable("The item is allowed in {writer}, but not in {reader}.")
    return Problem(member.path, f"{member.noun}_REMOVED_FROM_CLOSED_CONTENT_MODEL", text, {})


def open_problem(member: Member, reader: Node) -> Problem:
    """Describe a member that the reader's schema adds where the writer's schema allows any value."""
    if member.name is None:
        text = translatable("The item is restricted in {reader}, but can have any value in {writer}.")
        return Problem(member.path, "ITEM_ADDED_TO_OPEN_CONTENT_MODEL", text, {})
    if member.name not in reader.keywords.get("required", ()):
        added = "OPTIONAL_PROPERTY"
    else:
        added = "REQUIRED_PROPERTY_WITH_DEFAULT" if _has_default(reader.keywords, member.name) else "REQUIRED_PROPERTY"
    text = translatable("The property is restricted in {reader}, but can have any value in {writer} (additionalProperties is not false).")
    return Problem(member.path, f"{added}_ADDED_TO_OPEN_CONTENT_MODEL", text, {})


def uncovered_problem(member: Member, *, is_added: bool) -> Problem:
    """Describe a member that only one schema lists, and that conflicts with the other schema's constraints for unlisted members."""
    if is_added:
        change, text = "ADDED", translatable("Only {reader} defines it, and rejects values that {writer} allows for it.")
    else:
        change, text = "REMOVED", translatable("Only {writer} defines it, and allows values that {reader} rejects for it.")
    return Problem(member.path, f"{member.noun}_{change}_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL", text, {})


def _kind(keyword: str, change: str) -> str:
    return "".join(f"_{letter}" if letter.isupper() else letter for letter in keyword).upper() + f"_{change}"


def label(types: Iterable[str]) -> str:
    names = set(types)
    return "any" if names == ALL_TYPES else " | ".join(sorted(names - {"integer"} if "number" in names else names)) or "none"

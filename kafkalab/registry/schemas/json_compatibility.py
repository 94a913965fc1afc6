"""Checks JSON Schema compatibility: the reader's schema must accept every value that the writer's schema accepts.

Schemas are compared keyword by keyword, so an added constraint counts as new even if other keywords already implied it. The check is
lenient in three ways. A property may become required if it has a default. ``oneOf`` is treated like ``anyOf``. Finally, ``format``, ``if``
and the ``unevaluated`` keywords are not compared.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal
from itertools import islice
from typing import Any, Final, NamedTuple

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.json_checks import identity_of
from kafkalab.records.formats.json_patterns import matches
from kafkalab.records.formats.schema import brief_json
from kafkalab.registry.schemas.comparison import INCOMPATIBILITIES_MAX, TYPE_MISMATCH, Comparison, TooComplex
from kafkalab.registry.schemas.json_graph import ALL_TYPES, ANYTHING, NOTHING, SIZE_LIMITS, Node, type_of

_PATTERN_TIMEOUT_S: Final = 0.5
_PATTERN_STEPS: Final = 10
_ITEMS_PER_STEP: Final = 10


class _Problem(NamedTuple):
    path: str
    """The location of the incompatibility, relative to the subschemas being compared."""
    kind: str
    template: str
    values: dict[str, object]


def compare(reader: Node, writer: Node, comparison: Comparison) -> None:
    for problem in _Checker(comparison).problems(reader, writer):
        comparison.report(problem.path.removeprefix("."), problem.kind, problem.template, **problem.values)


class _Checker:
    def __init__(self, comparison: Comparison) -> None:
        self._step = comparison.step
        self._known: dict[tuple[Node, tuple[Node, ...]], list[_Problem]] = {}
        self._next_branch: dict[int, int] = {}
        """The branch to try first in each union, keyed by ``id()``. This speeds up the search, because branches are usually in the same
        order in both schema versions.
        """

    def problems(self, reader: Node, writer: Node, path: str = "") -> list[_Problem]:
        return self._problems(reader, self._constraints([writer]), path)

    def _problems(self, reader: Node, written: tuple[Node, ...], path: str = "") -> list[_Problem]:
        found = (problem for constraint in self._constraints([reader]) for problem in self._compare_cached(constraint, written))
        return [problem._replace(path=path + problem.path) for problem in islice(found, INCOMPATIBILITIES_MAX)]

    def _constraints(self, nodes: list[Node]) -> tuple[Node, ...]:
        """Flatten ``$ref`` and ``allOf`` into a sequence of nodes. A value must satisfy the keywords of every node."""
        seen: dict[Node, None] = {}
        for node in nodes:
            if node not in seen:
                seen[node] = None
                nodes += node.parts
        self._step(len(nodes))
        return tuple(node for node in seen if node.keywords)

    def _compare_cached(self, reader: Node, written: tuple[Node, ...]) -> list[_Problem]:
        self._step()
        key = reader, written
        if key not in self._known:
            # With a recursive schema, the comparison can reach the same pair of subschemas again. In that case, assume that they are
            # compatible.
            self._known[key] = []
            self._known[key] = list(islice(self._compare(reader, written), INCOMPATIBILITIES_MAX))
        return self._known[key]

    def _compare(self, reader: Node, written: tuple[Node, ...]) -> Iterator[_Problem]:
        """Compare one constraint in the reader's schema with all the constraints in the writer's schema."""
        if len(written) > 1 and any(not self._compare_cached(reader, (node,)) for node in written):
            return
        if choice := next((node for node in written if "anyOf" in node.keywords), None):
            others = [node for node in written if node is not choice]
            for branch in choice.keywords["anyOf"]:
                yield from self._compare_cached(reader, tuple(dict.fromkeys((*others, *self._constraints([branch])))))
            return
        sizes = (
            len(value) for node in (reader, *written) for value in node.keywords.values() if isinstance(value, list | dict | frozenset)
        )
        self._step(sum(sizes) // _ITEMS_PER_STEP)
        writer = _merged(written)
        if not writer.types:
            return
        if "anyOf" in reader.keywords:
            yield from self._compare_alternatives(reader.keywords["anyOf"], written)
        else:
            yield from self._compare_keywords(reader, writer)

    def _compare_alternatives(self, branches: list[Node], written: tuple[Node, ...]) -> Iterator[_Problem]:
        failures = []
        first = self._next_branch.get(id(branches), 0)
        for index in range(first, first + len(branches)):
            if not (problems := self._problems(branches[index % len(branches)], written)):
                self._next_branch[id(branches)] = index + 1
                return
            failures.append(problems)
        writer = _merged(written)
        same_type = [problems for problems in failures if problems[0].path or problems[0].kind != "TYPE_CHANGED"]
        if same_type and len(cases := _cases(writer)) > 1:
            for case in cases:
                yield from self._compare_alternatives(branches, (case,))
        elif same_type:
            yield from min(same_type, key=len)
        else:
            text = translatable("The union in {reader} does not include the type {written}, which is used in {writer}.")
            yield _Problem("", "SUM_TYPE_NARROWED", text, {"written": _label(writer.types)})

    def _compare_keywords(self, reader: Node, writer: Node) -> Iterator[_Problem]:
        read, written, types = reader.keywords, writer.keywords, writer.types
        if not types <= reader.types:
            kind = "TYPE_NARROWED" if types & reader.types else "TYPE_CHANGED"
            yield _Problem("", kind, TYPE_MISMATCH, {"read": _label(reader.types), "written": _label(types)})
            return
        if "enum" in read:
            yield from _compare_enum(read["enum"], writer)
        if "not" in read and self.problems(written.get("not", NOTHING), read["not"]):
            yield _stricter_problem("not")
        for kind, suffix in SIZE_LIMITS.items():
            if kind in types:
                yield from _sizes(read, written, suffix)
        if types & {"integer", "number"}:
            yield from _compare_numbers(read, written)
        if "string" in types and "pattern" in read and read["pattern"] != written.get("pattern"):
            yield _narrowed_problem("pattern", read, written)
        if "array" in types:
            yield from self._compare_arrays(read, written)
        if "object" in types:
            yield from self._properties(read, written)
            yield from self._compare_objects(read, written)

    def _compare_arrays(self, read: dict[str, Any], written: dict[str, Any]) -> Iterator[_Problem]:
        if read.get("uniqueItems") and not written.get("uniqueItems"):
            yield _narrowed_problem("uniqueItems", read, written)
        if "contains" in read and ("contains" not in written or self.problems(read["contains"], written["contains"])):
            yield _stricter_problem("contains")
        count = max(len(read.get("prefixItems", ())), len(written.get("prefixItems", ())))
        for index in range(count + 1):
            if index < written.get("maxItems", index + 1):
                yield from self.problems(_item(read, index), _item(written, index), f"[{index}]" if index < count else "[]")

    def _properties(self, read: dict[str, Any], written: dict[str, Any]) -> Iterator[_Problem]:
        for name in read.get("properties", {}) | written.get("properties", {}):
            reader, writer = self._property(read, name), self._property(written, name)
            problems = self.problems(reader, writer, f".{name}")
            if problems and reader is NOTHING:
                text = translatable("The property is defined in {writer}, but {reader} does not allow it.")
                yield _Problem(f".{name}", "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL", text, {})
            elif problems and writer is ANYTHING:
                text = translatable(
                    "The property is restricted in {reader}, but can have any value in {writer} (additionalProperties is not false)."
                )
                yield _Problem(f".{name}", "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL", text, {})
            else:
                yield from problems

    def _property(self, keywords: dict[str, Any], name: str) -> Node:
        """Return the schema that applies to a property, whether or not the property is declared."""
        parts = [keywords["properties"][name]] if name in keywords.get("properties", ()) else []
        for pattern, node in keywords.get("patternProperties", {}).items():
            self._step(_PATTERN_STEPS)
            try:
                parts += [node] if matches(pattern, name, _PATTERN_TIMEOUT_S) else []
            except FormatError:
                continue  # Regular expression dialects differ, so ignore a pattern that cannot be compiled here.
            except (TimeoutError, ModuleNotFoundError):
                raise TooComplex from None
        return Node(parts=parts) if parts else keywords.get("additionalProperties", ANYTHING)

    def _compare_objects(self, read: dict[str, Any], written: dict[str, Any]) -> Iterator[_Problem]:
        for name in sorted(read.get("required", set()) - written.get("required", set())):
            declared = read.get("properties", {}).get(name, ANYTHING)
            if not any(node.has_default for node in (declared, *declared.parts)):
                text = translatable("The property is optional in {writer}, but in {reader} it is required and has no default.")
                yield _Problem(f".{name}", "REQUIRED_ATTRIBUTE_ADDED", text, {})
        read_rest, written_rest = read.get("additionalProperties", ANYTHING), written.get("additionalProperties", ANYTHING)
        problems = self.problems(read_rest, written_rest, ".*")
        yield from [_stricter_problem("additionalProperties")] if problems and read_rest is NOTHING else problems
        read_patterns, written_patterns = read.get("patternProperties", {}), written.get("patternProperties", {})
        for pattern in read_patterns | written_patterns:
            yield from self.problems(read_patterns.get(pattern, read_rest), written_patterns.get(pattern, written_rest), f"./{pattern}/")
        if "propertyNames" in read and self.problems(read["propertyNames"], written.get("propertyNames", Node({"type": {"string"}}))):
            yield _stricter_problem("propertyNames")
        for name, dependent in read.get("dependentSchemas", {}).items():
            if self.problems(dependent, written.get("dependentSchemas", {}).get(name, ANYTHING)):
                yield _stricter_problem("dependencies")._replace(path=f".{name}")


def _merged(nodes: tuple[Node, ...]) -> Node:
    """Combine the constraints of several schema nodes into one node. If the same keyword appears in more than one node, the result may be
    less strict than the original constraints.
    """
    if len(nodes) <= 1 and not any(node.parts for node in nodes):
        return nodes[0] if nodes else ANYTHING
    keywords = {keyword: value for node in nodes for keyword, value in node.keywords.items()}
    keywords["type"] = ALL_TYPES.intersection(*(node.types for node in nodes))
    keywords["required"] = frozenset(name for node in nodes for name in node.keywords.get("required", ()))
    keywords["properties"] = {name: inner for node in nodes for name, inner in node.keywords.get("properties", {}).items()}
    # The meaning of "items" depends on its sibling "prefixItems", so take both keywords from the same subschema.
    if with_items := [node for node in nodes if "items" in node.keywords]:
        keywords["prefixItems"] = with_items[-1].keywords.get("prefixItems", [])
    return Node(keywords)


def _cases(writer: Node) -> list[Node]:
    """Split a schema into one case per enum value or per type, because each case may match a different branch of a union."""
    if "enum" in writer.keywords:
        return [Node(writer.keywords | {"enum": [value], "type": writer.types & {type_of(value)}}) for value in writer.keywords["enum"]]
    return [Node(writer.keywords | {"type": frozenset([kind])}) for kind in sorted(writer.types)]


def _item(keywords: dict[str, Any], index: int) -> Node:
    prefix = keywords.get("prefixItems", ())
    item: Node = prefix[index] if index < len(prefix) else keywords.get("items", ANYTHING)
    return item


def _compare_enum(allowed: list[Any], writer: Node) -> Iterator[_Problem]:
    if "enum" not in writer.keywords and not writer.types <= {"null", "boolean"}:
        yield _narrowed_problem("enum", {"enum": allowed}, {})
        return
    keys = set(map(identity_of, allowed))
    values = [value for value in writer.keywords.get("enum", (None, False, True)) if type_of(value) in writer.types]
    if missing := [value for value in values if identity_of(value) not in keys]:
        text = translatable("These values are allowed in {writer}, but not in {reader}: {values}.")
        yield _Problem("", "ENUM_NARROWED", text, {"values": brief_json(missing, 150)})


def _sizes(read: dict[str, Any], written: dict[str, Any], suffix: str) -> Iterator[_Problem]:
    minimum, maximum = f"min{suffix}", f"max{suffix}"
    if read.get(minimum, 0) > written.get(minimum, 0):
        yield _narrowed_problem(minimum, read, written)
    if maximum in read and (maximum not in written or read[maximum] < written[maximum]):
        yield _narrowed_problem(maximum, read, written)


def _compare_numbers(read: dict[str, Any], written: dict[str, Any]) -> Iterator[_Problem]:
    for inclusive, exclusive, looser in (("minimum", "exclusiveMinimum", min), ("maximum", "exclusiveMaximum", max)):
        for keyword in (inclusive, exclusive):
            if keyword not in read:
                continue
            bounds = [written[exclusive]] if exclusive in written else []
            if inclusive in written and (keyword == inclusive or written[inclusive] != read[keyword]):
                bounds.append(written[inclusive])
            if not any(looser(bound, read[keyword]) == read[keyword] for bound in bounds):
                yield _narrowed_problem(keyword, read, written)
    if "multipleOf" in read and not ("multipleOf" in written and _divides(read["multipleOf"], written["multipleOf"])):
        yield _narrowed_problem("multipleOf", read, written)


def _divides(divisor: int | Decimal, number: int | Decimal) -> bool:
    try:
        return divisor == number or Decimal(number) % divisor == 0
    except ArithmeticError:
        return False


def _narrowed_problem(keyword: str, read: dict[str, Any], written: dict[str, Any]) -> _Problem:
    text = translatable("{keyword} is {read} in {reader} and {written} in {writer}.")
    if keyword not in written:
        text = translatable("{keyword} is {read} in {reader} and is not set in {writer}.")
    values: dict[str, object] = {
        "keyword": keyword,
        "read": brief_json(read.get(keyword), 80),
        "written": brief_json(written.get(keyword), 80),
    }
    return _Problem("", _kind(keyword), text, values)


def _stricter_problem(keyword: str) -> _Problem:
    return _Problem("", _kind(keyword), translatable("'{keyword}' is stricter in {reader} than in {writer}."), {"keyword": keyword})


def _kind(keyword: str) -> str:
    return "".join(f"_{letter}" if letter.isupper() else letter for letter in keyword).upper() + "_NARROWED"


def _label(types: Iterable[str]) -> str:
    names = set(types)
    return "any" if names == ALL_TYPES else " | ".join(sorted(names - {"integer"} if "number" in names else names)) or "none"

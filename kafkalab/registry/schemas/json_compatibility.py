"""Checks JSON Schema compatibility: the reader's schema must accept every value that the writer's schema accepts.

Schemas are compared keyword by keyword, so an added constraint counts as new even if other keywords already implied it. A change that
cannot be shown to be safe is incompatible, with the exceptions that Confluent Schema Registry makes: a property may become required if it
has a default, the branches of a ``oneOf`` may overlap, and ``format`` is an annotation. The lenient policy also allows adding properties
to an open object, removing properties from a closed object, and closing an object.
"""

from collections.abc import Iterator
from itertools import islice
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.registry.schemas.comparison import INCOMPATIBILITIES_MAX, TYPE_MISMATCH, Comparison
from kafkalab.registry.schemas.json_equality import equality_classes
from kafkalab.registry.schemas.json_graph import ANYTHING, NOTHING, Node, Rule, type_of
from kafkalab.registry.schemas.json_members import UNEVALUATED, Member, Members, either
from kafkalab.registry.schemas.json_values import (
    Problem,
    closed_problem,
    compare_values,
    label,
    merged,
    narrowed_problem,
    open_problem,
    rule_problem,
    stricter_problem,
    uncovered_problem,
    unlisted_problem,
)

_ITEMS_PER_STEP: Final = 10
_STRING: Final = Node({"type": frozenset(["string"])})

_Written = tuple[Node, ...]
"""The constraints in the writer's schema. A written value satisfies all of them."""


def compare(reader: Node, writer: Node, comparison: Comparison) -> None:
    checker = _Checker(comparison, equality_classes((reader, writer), comparison.step), lenient=comparison.lenient)
    for problem in checker.problems(reader, writer):
        comparison.report(problem.path.removeprefix("."), problem.kind, problem.template, **problem.values)


class _Checker:
    def __init__(self, comparison: Comparison, classes: dict[Node, int], *, lenient: bool) -> None:
        self._step = comparison.step
        self._classes = classes
        self._members = Members(comparison.step)
        self._lenient = lenient
        self._strict: _Checker = _Checker(comparison, classes, lenient=False) if lenient else self
        self._enclosed = _enclosed(list(classes))
        self._known: dict[tuple[Node, _Written], list[Problem]] = {}
        self._revisited: set[tuple[Node, _Written]] = set()
        self._compatible: list[tuple[Node, _Written]] = []
        self._next_candidate: dict[int, int] = {}

    def problems(self, reader: Node, *writers: Node, path: str = "") -> list[Problem]:
        return self._problems(reader, self._constraints(list(writers)), path)

    def _problems(self, reader: Node, written: _Written, path: str = "") -> list[Problem]:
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

    def _compare_cached(self, reader: Node, written: _Written) -> list[Problem]:
        self._step()
        if reader in self._classes and self._classes[reader] in map(self._classes.get, written):
            return []
        key = reader, written
        if key in self._known:
            self._revisited.add(key)
            return self._known[key]
        # With a recursive schema, the comparison can reach the same pair of subschemas again. In that case, assume that they are
        # compatible. If they are not, forget the results that may rest on the assumption.
        self._known[key], start = [], len(self._compatible)
        self._known[key] = problems = list(islice(self._compare(reader, written), INCOMPATIBILITIES_MAX))
        if not problems:
            self._compatible.append(key)
        elif key in self._revisited:
            while len(self._compatible) > start:
                del self._known[self._compatible.pop()]
        return problems

    def _compare(self, reader: Node, written: _Written) -> Iterator[Problem]:
        """Compare one constraint in the reader's schema with all the constraints in the writer's schema."""
        # One constraint alone may look like an open object, so this shortcut is never lenient.
        if len(written) > 1 and any(not self._strict._compare_cached(reader, (node,)) for node in written):
            return
        if choice := next((node for node in written if "anyOf" in node.keywords and not _becomes_exclusive(reader, node)), None):
            others = [node for node in written if node is not choice]
            for branch in choice.keywords["anyOf"]:
                yield from self._compare_cached(reader, tuple(dict.fromkeys((*others, *self._constraints([branch])))))
            return
        sizes = (
            len(value) for node in (reader, *written) for value in node.keywords.values() if isinstance(value, list | dict | frozenset)
        )
        self._step(sum(sizes) // _ITEMS_PER_STEP)
        writer = merged(written)
        if not writer.types:
            return
        if "anyOf" in reader.keywords:
            yield from self._compare_alternatives(reader.keywords["anyOf"], written)
        else:
            yield from self._compare_keywords(reader, written, writer)

    def _compare_alternatives(self, branches: list[Node], written: _Written) -> Iterator[Problem]:
        failures = []
        for branch in self._likeliest_first(branches):
            if not (problems := self._problems(branch, written)):
                return
            failures.append(problems)
        writer = merged(written)
        same_type = [problems for problems in failures if problems[0].path or problems[0].kind != "TYPE_CHANGED"]
        if "anyOf" in writer.keywords:
            text = translatable("A value may match several branches of anyOf in {writer}, but only one branch of oneOf in {reader}.")
            yield Problem("", "COMBINED_TYPE_CHANGED", text, {})
        elif same_type and len(cases := _cases(writer)) > 1:
            for case in cases:
                yield from self._compare_alternatives(branches, (*written, case))
        elif same_type:
            yield from min(same_type, key=len)
        else:
            text = translatable("The union in {reader} does not include the type {written}, which is used in {writer}.")
            yield Problem("", "SUM_TYPE_NARROWED", text, {"written": label(writer.types)})

    def _compare_keywords(self, reader: Node, written: _Written, writer: Node) -> Iterator[Problem]:
        read, types = reader.keywords, writer.types
        if not types <= reader.types:
            kind = "TYPE_NARROWED" if types & reader.types else "TYPE_CHANGED"
            yield Problem("", kind, TYPE_MISMATCH, {"read": label(reader.types), "written": label(types)})
            return
        if "object" in types:
            for member in self._members.of("object", reader, written):
                yield from self._member_problems(reader, written, member)
            if "propertyNames" in read and self.problems(read["propertyNames"], _STRING, *_subschemas(written, "propertyNames")):
                yield stricter_problem("propertyNames")
        yield from compare_values(reader, writer)
        if "array" in types:
            yield from self._compare_contains(reader, written)
            for index, member in enumerate(self._members.of("array", reader, written)):
                if index < writer.keywords.get("maxItems", index + 1):
                    yield from self._member_problems(reader, written, member)
        if "not" in read and all(self.problems(excluded, read["not"]) for excluded in _subschemas(written, "not") or [NOTHING]):
            yield stricter_problem("not", "NOT_TYPE_EXTENDED")
        for rule in read.get("rules", ()):
            if types & rule.guard.types and not self._follows(rule, written):
                yield rule_problem(rule, _rules_like(rule, written))

    def _follows(self, rule: Rule, written: _Written) -> bool:
        """Whether the writer's schema has rules that apply whenever the reader's rule does, and that are at least as strict."""
        if not self._constraints([rule.then]):
            return True
        applying = [other.then for other in _rules_like(rule, written) if not self._strict.problems(other.guard, rule.guard)]
        return bool(applying) and not self.problems(rule.then, *written, *applying, Node({"type": rule.guard.types}))

    def _compare_contains(self, reader: Node, written: _Written) -> Iterator[Problem]:
        """Compare the number of matching items. A looser ``contains`` matches more items, which can exceed ``maxContains``."""
        if "contains" not in (read := reader.keywords):
            return
        keywords = next((node.keywords for node in written if "contains" in node.keywords), {})
        counted = keywords.get("contains")
        if minimum := read.get("minContains", 1):
            if counted is None or self.problems(read["contains"], counted):
                yield stricter_problem("contains")
            elif minimum > keywords.get("minContains", 1):
                yield narrowed_problem("minContains", {"minContains": minimum}, keywords)
        if "maxContains" in read:
            if counted is None or "maxContains" not in keywords or read["maxContains"] < keywords["maxContains"]:
                yield narrowed_problem("maxContains", read, keywords)
            elif self._strict.problems(counted, read["contains"]):
                yield stricter_problem("maxContains")

    def _member_problems(self, reader: Node, written: _Written, member: Member) -> Iterator[Problem]:
        """Compare a property or item, and explain a failure in terms of open and closed content models."""
        if not (problems := self._compare_member(reader, written, member)):
            return
        own, is_item = self._members.own(reader, member), member.index is not None
        is_closed = (own or reader.keywords.get(member.unevaluated)) is NOTHING
        was_open = self._written_value(reader, written, member) is ANYTHING
        if self._lenient and not is_item and (is_closed or was_open):
            return
        keyword = member.unevaluated if not own else "additionalItems" if is_item else "additionalProperties"
        is_listed, was_listed = member.is_listed_in(reader), any(map(member.is_listed_in, written))
        is_every_item = own is not None and is_item and "prefixItems" not in reader.keywords
        if member.pattern is not None or is_every_item:
            yield from problems
        elif is_closed:
            yield closed_problem(member, keyword)
        elif was_open and is_listed:
            yield open_problem(member, reader)
        elif was_open and not member.is_listed:
            yield unlisted_problem(keyword, "NARROWED")
        else:
            yield from problems
            if is_listed != was_listed:
                yield uncovered_problem(member, is_added=is_listed)

    def _written_value(self, reader: Node, written: _Written, member: Member) -> Node:
        # Like Confluent, treat a part of a composed schema as open, even if the schema around it has an "unevaluated" keyword.
        is_open_part = reader in self._enclosed and member.unevaluated not in reader.keywords
        return self._members.allowed(written, member, with_unevaluated=not is_open_part)

    def _compare_member(self, reader: Node, written: _Written, member: Member) -> list[Problem]:
        if own := self._members.own(reader, member):
            return self.problems(own, self._written_value(reader, written, member), path=member.path)
        if member.unevaluated not in reader.keywords or self._members.is_evaluated(reader, member):
            return []
        value = self._written_value(reader, written, member)
        for node in written:
            # Both schemas may allow the member only under certain conditions, so try each of the writer's conditions separately.
            if member.unevaluated in node.keywords:
                outcomes = self._members.outcomes(node, member)
                if not any(self._compare_unevaluated(reader, (*guards, *written), member, inner, value) for guards, inner in outcomes):
                    return []
        return self._compare_unevaluated(reader, written, member, value)

    def _compare_unevaluated(self, reader: Node, written: _Written, member: Member, value: Node, *more: Node) -> list[Problem]:
        """Check that a member either satisfies the reader's ``unevaluated`` keyword, or is exempt from it."""
        options = [reader.keywords[member.unevaluated]]
        if not self.problems(options[0], value):
            return []
        evaluators = self._members.evaluators(reader)
        self._step(len(evaluators) // _ITEMS_PER_STEP)
        for guards, node in self._likeliest_first(evaluators):
            is_exempt = self._members.own(node, member) or (node is not reader and member.unevaluated in node.keywords)
            has_contains = member.index is not None and "contains" in node.keywords
            if (is_exempt or has_contains) and not self.problems(Node(parts=list(guards)), *written):
                if is_exempt:
                    return []
                options.append(node.keywords["contains"])
        return self.problems(either(options), value, *more, path=member.path)

    def _likeliest_first[Candidate](self, candidates: list[Candidate]) -> Iterator[Candidate]:
        """Start after the candidate at which the last search stopped, because both schema versions usually have the same order."""
        first = self._next_candidate.get(id(candidates), 0)
        for index in range(first, first + len(candidates)):
            self._next_candidate[id(candidates)] = (index + 1) % len(candidates)
            yield candidates[index % len(candidates)]


def _enclosed(nodes: list[Node]) -> set[Node]:
    """Return the parts and union branches of all the nodes that have an ``unevaluated`` keyword."""
    found: set[Node] = set()
    waiting = [node for node in nodes if not node.keywords.keys().isdisjoint(UNEVALUATED.values())]
    for node in waiting:
        inner = {*node.parts, *node.keywords.get("anyOf", ())} - found
        found |= inner
        waiting += inner
    return found


def _subschemas(written: _Written, keyword: str) -> list[Node]:
    return [node.keywords[keyword] for node in written if keyword in node.keywords]


def _rules_like(rule: Rule, written: _Written) -> list[Rule]:
    return [other for node in written for other in node.keywords.get("rules", ()) if other.path == rule.path]


def _becomes_exclusive(reader: Node, union: Node) -> bool:
    """Whether the writer's ``anyOf`` meets a ``oneOf``. Its branches may overlap, so they cannot be compared one by one."""
    return bool(reader.keywords.get("exclusive")) and not union.keywords.get("exclusive") and len(union.keywords["anyOf"]) > 1


def _cases(writer: Node) -> list[Node]:
    """Split a schema into one case per enum value or per type, because each case may match a different branch of a union."""
    if "enum" in writer.keywords:
        return [Node({"enum": [value], "type": writer.types & {type_of(value)}}) for value in writer.keywords["enum"]]
    return [Node({"type": frozenset([kind])}) for kind in sorted(writer.types)]

"""Finds the subschemas that apply to a property of an object or to an item of an array."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.json_patterns import matches
from kafkalab.registry.schemas.comparison import TooComplex
from kafkalab.registry.schemas.json_graph import ANYTHING, NOTHING, Node

_PATTERN_TIMEOUT_S: Final = 0.5
_PATTERN_STEPS: Final = 10
_NODES_PER_STEP: Final = 10
_LITERAL_PREFIX: Final = re.compile(r"\^([\w-]*)(?![?*{])")
_OTHER_ITEMS: Final = "[]"
UNEVALUATED: Final = {"object": "unevaluatedProperties", "array": "unevaluatedItems"}
_FOR_UNLISTED_MEMBERS: Final = ("items", "additionalProperties", "patternProperties", *UNEVALUATED.values())


@dataclass(frozen=True, slots=True)
class Member:
    """An item, a named property, or the unnamed properties that match a pattern. Without any of these, all remaining properties."""

    path: str
    index: int | None = None
    name: str | None = None
    pattern: str | None = None

    @property
    def unevaluated(self) -> str:
        """The keyword that applies to the member if no other keyword does."""
        return UNEVALUATED["object" if self.index is None else "array"]

    @property
    def noun(self) -> str:
        return "PROPERTY" if self.index is None else "ITEM"

    @property
    def is_listed(self) -> bool:
        """Whether this is one property or item, and not a group of them."""
        return self.name is not None or (self.index is not None and self.path != _OTHER_ITEMS)

    def is_listed_in(self, node: Node) -> bool:
        if self.index is None:
            return self.name in node.keywords.get("properties", ())
        return self.index < len(node.keywords.get("prefixItems", ()))


class Guarded(NamedTuple):
    """A subschema that applies only if the object or array satisfies all the guards."""

    guards: tuple[Node, ...]
    node: Node


class Members:
    def __init__(self, step: Callable[[int], None]) -> None:
        self._step = step
        self._evaluators: dict[Node, list[Guarded]] = {}

    def of(self, kind: str, reader: Node, writers: Iterable[Node]) -> list[Member]:
        """Return the members of an object or array that must be compared separately."""
        nodes = [reader] if reader.keywords.keys().isdisjoint(_FOR_UNLISTED_MEMBERS) else [reader, *writers]
        related = [inner.keywords for node in nodes for inner in self._related(node, UNEVALUATED[kind])]
        if kind == "array":
            count = max(len(keywords.get("prefixItems", ())) for keywords in related)
            return [Member(f"[{index}]" if index < count else _OTHER_ITEMS, index=index) for index in range(count + 1)]
        names = dict.fromkeys(name for keywords in related for name in keywords.get("properties", ()))
        patterns = dict.fromkeys(pattern for keywords in related for pattern in keywords.get("patternProperties", ()))
        self._step(len(related) * (len(names) + len(patterns)) // _NODES_PER_STEP)
        return [
            *(Member(f".{name}", name=name) for name in names),
            Member(".*"),
            *(Member(f"./{pattern}/", pattern=pattern) for pattern in patterns),
        ]

    def _related(self, node: Node, unevaluated: str) -> list[Node]:
        return [evaluator.node for evaluator in self.evaluators(node)] if unevaluated in node.keywords else [node]

    def evaluators(self, node: Node) -> list[Guarded]:
        """Return the node and the subschemas that apply to the same value. Their members are exempt from its ``unevaluated`` keywords."""
        if node not in self._evaluators:
            found: dict[Guarded, None] = {}
            waiting = [Guarded((), node)]
            for guards, inner in waiting:
                if (guards, inner) not in found:
                    found[Guarded(guards, inner)] = None
                    conditional = [(branch, branch) for branch in inner.keywords.get("anyOf", ())]
                    conditional += [(rule.guard, part) for rule in inner.keywords.get("rules", ()) for part in (rule.guard, rule.then)]
                    self._step(1 + len(guards) + len(inner.parts) + len(conditional))
                    waiting += [Guarded(guards, part) for part in inner.parts]
                    waiting += [Guarded(tuple(dict.fromkeys((*guards, guard))), part) for guard, part in conditional]
            self._evaluators[node] = list(found)
        return self._evaluators[node]

    def own(self, node: Node, member: Member) -> Node | None:
        """Return the subschema that the node's own keywords apply to a member, apart from the ``unevaluated`` keywords."""
        keywords = node.keywords
        if member.index is not None:
            prefix = keywords.get("prefixItems", ())
            item: Node | None = prefix[member.index] if member.index < len(prefix) else keywords.get("items")
            return item
        patterns = keywords.get("patternProperties", {})
        parts = [patterns[member.pattern]] if member.pattern in patterns else []
        if member.name is not None:
            parts = [keywords["properties"][member.name]] if member.name in keywords.get("properties", ()) else []
            parts += [inner for pattern, inner in patterns.items() if self._matches(pattern, member.name)]
        return Node(parts=parts) if parts else keywords.get("additionalProperties")

    def is_evaluated(self, node: Node, member: Member) -> bool:
        """Whether a member is exempt from the node's ``unevaluated`` keyword in every valid value."""
        return any(not guards and self.own(inner, member) for guards, inner in self.evaluators(node))

    def outcomes(self, node: Node, member: Member) -> list[Guarded]:
        """Return the ways in which a member can be valid under a node that has an ``unevaluated`` keyword."""
        found = []
        for guards, inner in self.evaluators(node):
            options = [self.own(inner, member) or inner.keywords.get(member.unevaluated), *self._overlapping(inner, member)]
            options += [inner.keywords.get("contains")] if member.index is not None else []
            found += [Guarded(guards, option) for option in options if option is not None]
        return found

    def allowed(self, nodes: Iterable[Node], member: Member, *, with_unevaluated: bool = True) -> Node:
        """Return a schema that accepts every value that a member can have under all the nodes."""
        parts = []
        for node in nodes:
            parts.append(either([self.own(node, member) or ANYTHING, *self._overlapping(node, member)]))
            if with_unevaluated and member.unevaluated in node.keywords and not self.is_evaluated(node, member):
                parts.append(either([outcome.node for outcome in self.outcomes(node, member)]))
        parts = [part for part in parts if part is not ANYTHING]
        return Node(parts=parts) if parts else ANYTHING

    def _overlapping(self, node: Node, member: Member) -> list[Node]:
        """Return the subschemas of other patterns that may match the same property names as the member's pattern."""
        patterns = node.keywords.get("patternProperties", {})
        if member.pattern is None or member.pattern in patterns:
            return []
        self._step(len(patterns))
        return [inner for pattern, inner in patterns.items() if _may_overlap(pattern, member.pattern)]

    def _matches(self, pattern: str, name: str) -> bool:
        self._step(_PATTERN_STEPS)
        try:
            return matches(pattern, name, _PATTERN_TIMEOUT_S)
        except FormatError, TimeoutError, ModuleNotFoundError:
            raise TooComplex from None


def either(options: list[Node]) -> Node:
    options = [option for option in options if option is not NOTHING] or [NOTHING]
    if ANYTHING in options:
        return ANYTHING
    return options[0] if len(options) == 1 else Node({"anyOf": options})


def _may_overlap(*patterns: str) -> bool:
    """Whether one name may match both patterns. It cannot if the patterns require different prefixes."""
    first, second = (found[1] if "|" not in pattern and (found := _LITERAL_PREFIX.match(pattern)) else "" for pattern in patterns)
    return first.startswith(second) or second.startswith(first)

"""Sorts names and groups them into a tree by shared prefix."""

import re
from collections.abc import Collection, Iterator
from typing import Final, NamedTuple

from kafkalab.ui.itemmodels.tables import natural
from kafkalab.ui.theme.eliding import shared_length

SEPARATORS: Final = "._-"
UNFOLDED_MAX: Final = 8
"""Lists with at most this many names are not grouped by prefix, because a short list is easier to read flat."""
LONG_PREFIX: Final = 12
"""Names that share a prefix of at least this length are grouped even in a short list. Repeating such a long prefix would leave little room
for the rest of each name.
"""
LOOSE_FAMILY_MAX: Final = 24
"""New names join their listed relatives until this many share a prefix. Later ones get a branch, or a test suite would flood the list."""
_DOTTED_PART: Final = re.compile(r"[^.]+\.(?=.)")
_WORD: Final = re.compile(r"[._-]*[^._-]+[._-](?=.)")


class Branch(NamedTuple):
    """A group of names that share a prefix."""

    prefix: str
    size: int
    children: list[Branch | str]

    def names(self) -> Iterator[str]:
        """Yield the names at any depth."""
        for child in self.children:
            yield from [child] if isinstance(child, str) else child.names()

    def is_heading_in(self, parent: Branch) -> bool:
        """Whether the branch starts expanded, because more than half of the names share its prefix or the list is short."""
        return 2 * self.size > parent.size or parent.size <= UNFOLDED_MAX


def fold_names(names: Collection[str], start: int = 0) -> list[Branch | str]:
    """Sort the names, and group names that share a prefix into a :class:`Branch`. The first ``start`` characters must be the same in all
    names.
    """
    by_next_part: dict[str, list[str]] = {}
    for name in names:
        found = _DOTTED_PART.match(name, start) or _WORD.match(name, start)
        by_next_part.setdefault(found[0] if found else "", []).append(name)
    folded: list[Branch | str] = []
    for part, alike in by_next_part.items():
        # Two names are enough to form a group if their prefix ends in a dot, because dots usually mark a hierarchy. Other prefixes need
        # three names, because two names may share a word by chance.
        is_dotted = part.endswith(".")
        prefix = _shared_prefix(alike, "." if is_dotted else SEPARATORS)
        saves_space = len(names) > UNFOLDED_MAX or (start == 0 and len(prefix) >= LONG_PREFIX)
        if part and saves_space and len(alike) >= (2 if is_dotted else 3):
            folded.append(Branch(prefix, len(alike), fold_names(alike, len(prefix))))
        else:
            folded += alike
    return _in_order(folded)


class Folding:
    """Folds a list that changes, and leaves each name where it is. Only new names start a branch."""

    def __init__(self) -> None:
        self._folded: list[Branch | str] = []

    def fold(self, names: Collection[str]) -> list[Branch | str]:
        self._folded = _refolded(self._folded, names, 0)
        return self._folded

    def withdraw(self, names: Collection[str]) -> None:
        """Undo the branches of names that turn out to belong in another list. The next fold arranges their relatives afresh."""
        self._folded = [entry for entry in self._folded if isinstance(entry, str) or not any(name in names for name in entry.names())]


def _refolded(before: list[Branch | str], names: Collection[str], start: int) -> list[Branch | str]:
    loose = {entry for entry in before if isinstance(entry, str)}
    branches = {entry.prefix: entry for entry in before if isinstance(entry, Branch)}
    lengths = sorted(set(map(len, branches)), reverse=True)
    by_prefix: dict[str, list[str]] = {}
    for name in names:
        prefixes = (name[:length] for length in lengths if length < len(name) and name[:length] in branches)
        by_prefix.setdefault("" if name in loose else next(prefixes, ""), []).append(name)
    folded: list[Branch | str] = []
    for entry in fold_names(by_prefix.pop("", []), start):
        if isinstance(entry, Branch) and not loose.isdisjoint(entry.names()):
            folded += _around_listed(entry, loose)
        else:
            folded.append(entry)
    for prefix, inside in by_prefix.items():
        folded.append(Branch(prefix, len(inside), _refolded(branches[prefix].children, inside, len(prefix))))
    return _in_order(folded)


def _around_listed(family: Branch, listed: Collection[str]) -> list[Branch | str]:
    """Arrange a family without moving its names that are already listed."""
    new = [name for name in family.names() if name not in listed]
    if not new or family.size <= LOOSE_FAMILY_MAX:
        return list(family.names())
    branch = Branch(family.prefix, len(new), fold_names(new, len(family.prefix)))
    return [branch, *(name for name in family.names() if name in listed)]


def _in_order(entries: list[Branch | str]) -> list[Branch | str]:
    return sorted(entries, key=lambda entry: natural(entry if isinstance(entry, str) else entry.prefix))


def _shared_prefix(names: list[str], separators: str) -> str:
    """Return the longest common prefix that ends with a separator and is shorter than every name."""
    stems = [name[:-1] for name in names]
    shared = names[0][: shared_length(min(stems), max(stems))]
    return shared[: max(map(shared.rfind, separators)) + 1]

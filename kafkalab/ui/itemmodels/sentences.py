"""Finds palette entries for a sentence such as "empty the orders topic", which matches no entry word for word."""

from collections.abc import Iterator, Sequence, Set
from typing import Final, NamedTuple

from kafkalab.ui.itemmodels.everyday_words import is_everyday, meanings, singular
from kafkalab.ui.itemmodels.fuzzy import score_gist
from kafkalab.ui.itemmodels.palette_entry import PaletteEntry

ITEMS_MAX: Final = 3
COMMANDS_MAX: Final = 5
_ITEM_WORDS: Final = frozenset(meanings("topic application group consumer"))
_SEARCH_WORDS: Final = frozenset(meanings("find record topic key value containing"))


class Guesses(NamedTuple):
    """What a sentence may ask for, best first."""

    for_items: Sequence[PaletteEntry] = ()  # commands for the items that it names
    others: Sequence[PaletteEntry] = ()  # the items themselves, and commands in general
    searches: int = 0  # how many of ``for_items`` search a topic's records; they come first


def read_sentence(query: str, entries: Sequence[PaletteEntry]) -> Guesses:
    """Find the entries for a sentence. Faults are left out, because they must be asked for exactly."""
    words = [word.strip("?!.,\"'“”").removesuffix("'s") for word in query.split()]
    if len(words) < 2:
        return Guesses()
    named = _named_items(words, entries)
    searches: list[PaletteEntry] = []
    found: list[PaletteEntry] = []
    for item, name in named:
        rest = [word for word in words if word != name]
        commands = () if item.commands is None else item.commands()
        searches += _searches(rest, [item])
        found += _best(set(meanings(" ".join(rest))), commands, _ITEM_WORDS)
    others = [item for item, _ in named] or _searches(words, [entry for entry in entries if entry.commands is None])
    return Guesses([*searches, *found], [*others, *_best(set(meanings(query)), entries)], len(searches))


def _named_items(words: Sequence[str], entries: Sequence[PaletteEntry]) -> list[tuple[PaletteEntry, str]]:
    """Return the items whose names are closest to one of the words, each with that word."""
    items = [entry for entry in entries if entry.commands is not None]
    fits = [(_name_fit(word.casefold(), item.title.casefold()), item, word) for word in words if meanings(word) for item in items]
    best = max((fit for fit, *_ in fits), default=0)
    named: dict[tuple[str, bool], tuple[PaletteEntry, str]] = {}
    for fit, item, word in fits:
        if fit == best > 0:
            # An application and its group often have the same name. They share a page, so one of them is enough.
            named.setdefault((item.title, item.search is None), (item, word))
    return list(named.values())[:ITEMS_MAX]


def _name_fit(word: str, name: str) -> int:
    """Score a word as a name (0 to 3). Unless it is an everyday word, the singular or one part of a dotted name is enough."""
    if word == name:
        return 2 if is_everyday(word) else 3
    return int(singular(word) in map(singular, (name, *name.split("."))) and not is_everyday(word))


def _searches(words: Sequence[str], entries: Sequence[PaletteEntry]) -> Iterator[PaletteEntry]:
    text = " ".join(word for word in words if not _SEARCH_WORDS.issuperset(meanings(word)))
    if text and meanings(" ".join(words))[:1] == ("find",):
        yield from (entry.search(text) for entry in entries if entry.search is not None)


def _best(asked: Set[str], commands: Sequence[PaletteEntry], implied: Set[str] = frozenset()) -> list[PaletteEntry]:
    fits = [(fit, entry) for entry in commands if not entry.is_fault and (fit := score_gist(asked, entry.phrases, implied))]
    return [entry for _, entry in sorted(fits, key=lambda pair: pair[0], reverse=True)[:COMMANDS_MAX]]

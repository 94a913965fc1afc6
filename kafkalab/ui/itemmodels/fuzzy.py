"""Ranks command palette entries.

Each query word must appear in the entry, and scores higher if it starts a word. For example, ``orders`` ranks that topic above its
partitions. A leading ``^`` or trailing ``$`` anchors a query word. A command is also found by the everyday words for it.
"""

from collections.abc import Sequence, Set
from typing import Final

from kafkalab.ui.itemmodels.everyday_words import meanings

NO_MATCH: Final = -1
_LETTER_SCORE: Final = 7
_WORD_START_BONUS: Final = 8
_PREFIX_BONUS: Final = 20
_WHOLE_BONUS: Final = 40


def score(query: str, text: str) -> int:
    """Score how well ``query`` matches ``text`` (higher is better). Returns :data:`NO_MATCH` if any query word is not found."""
    lowered = text.casefold()
    total = 0
    for word in query.casefold().split():
        fit = _score_word(word, lowered)
        if fit == NO_MATCH:
            return NO_MATCH
        total += fit
    # If two matches score equally, the shorter name ranks first.
    return max(0, total * 100 - len(lowered)) if total else 0


def _score_word(word: str, text: str) -> int:
    at_start, at_end = word.startswith("^"), word.endswith("$")
    word = word.removeprefix("^").removesuffix("$")
    if (at_start and not text.startswith(word)) or (at_end and not text.endswith(word)):
        return NO_MATCH
    if not word:
        return 0
    found = text.find(word)
    if found < 0:
        return NO_MATCH
    bonus = _WORD_START_BONUS * _starts_word(text, found) + _PREFIX_BONUS * (found == 0) + _WHOLE_BONUS * (text == word)
    return len(word) * _LETTER_SCORE + bonus


def score_meaning(query: str, phrases: Sequence[str]) -> int:
    """Score how well ``query`` matches the phrases that describe a command, on the same scale as :func:`score`.

    A query that means the same as a whole phrase ranks just below a name that starts with the query. Other matches rank below all names.
    """
    asked = set(meanings(query))
    known = [set(meanings(phrase)) for phrase in phrases]
    if not asked:
        return NO_MATCH
    if asked in known:
        return score(query, f"{query} ") - 100
    if lengths := [len(words) for words in known if asked <= words]:
        return 100 - min(lengths)
    # The last word may be unfinished.
    *finished, last = meanings(query)
    words = set[str]().union(*known)
    return 0 if words.issuperset(finished) and any(word.startswith(last) for word in words) else NO_MATCH


def score_gist(asked: Set[str], phrases: Sequence[str], implied: Set[str] = frozenset()) -> tuple[int, ...] | None:
    """Score a sentence that has more words than a command's phrases (higher is better). Returns None unless the sentence has all words of
    a phrase, or shares two words with it.

    :param asked: the meanings of the sentence's words.
    :param implied: words that count as said, such as "topic" if the sentence names a topic.
    """
    known = [set(meanings(phrase)) - implied for phrase in phrases]
    fits = [(len(words & asked), -len(words - asked)) for words in known if words and (words <= asked or len(words & asked) > 1)]
    return (*max(fits), len(asked & set[str]().union(*known))) if fits else None


def _starts_word(text: str, position: int) -> bool:
    return position == 0 or not text[position - 1].isalnum()

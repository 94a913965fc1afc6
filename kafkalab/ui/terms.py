"""Finds glossary terms in the app's own labels, and tracks their positions in the text.

``tr`` detects the terms before the label's placeholders are filled in. This ensures that user data, such as a topic named "leader", is
never treated as a glossary term.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from typing import Final, NamedTuple

from kafkalab.common.texts import Translatable
from kafkalab.learn.lessons.glossary import ENGLISH, glossary

LABEL_WORDS_MAX: Final = 6
"""Glossary terms are underlined only in text with at most this many words. In longer text, the underlines would be distracting."""
_PLACEHOLDER: Final = r"\{[^}]*\}"
_WORD: Final = re.compile(rf"{_PLACEHOLDER}|\w+(?:[.'-]\w+)*")
_NAMED: Final = frozenset({"broker", "controller", "topic", "partition", "group", "client", "producer", "transaction"})
"""Glossary terms that are ignored when followed by a number or a placeholder, because they are then part of a name such as ``broker 2``."""
_EVERYDAY: Final = frozenset(
    {
        "Header row",
        "No header",
        "Log in with {protocol}",
        "lost its leader",
        "{loss:g} % lost",
        "{span} behind",
        "{setting} reset to default",
        "a power loss",
        "On disk: survives a power loss",
        "truncated data",
        "the records are truncated",
        "Duplicate instance id",
    }
)
"""UI labels that contain a glossary term, but use it in its everyday sense rather than its Kafka sense."""
_IMPLIED: Final = {
    "Blocking": "last-stable-offset",
    "blocked by": "last-stable-offset",
    "Lock expires in": "acquisition-lock",
    "committed {offset}": "commit",
}
"""Maps labels to glossary term ids, for labels that refer to a term without containing the term's name."""
BASIC_TERMS: Final = _NAMED | {
    "cluster",
    "consumer",
    "member",
    "record",
    "key",
    "value",
    "header",
    "timestamp",
    "offset",
    "log",
    "replica",
    "leader",
    "follower",
    "metadata",
    "offline",
    "retry",
}
"""Terms that are too common to underline. Hovering over them still shows their definitions."""


class TermSpan(NamedTuple):
    """The position of a term in a text."""

    id: str
    start: int
    end: int

    def moved(self, distance: int) -> TermSpan:
        return TermSpan(self.id, self.start + distance, self.end + distance)


class TermedText(str):
    """A string annotated with the positions of glossary terms. :meth:`format`, ``+`` and :func:`join_terms` preserve the annotations;
    ``str(text)`` and f-strings drop them.
    """

    __slots__ = ("kind", "spans")

    spans: tuple[TermSpan, ...]
    kind: type[str]
    """The ``str`` class or subclass whose ``format`` method is used to fill in the placeholders."""

    def format(self, /, *args: object, **values: object) -> str:
        kind = self.kind
        spans = [span.moved(len(kind(self[: span.start]).format(*args, **values)) - span.start) for span in self.spans]
        return _with_term_spans(kind(self).format(*args, **values), spans)

    def __add__(self, other: str) -> str:
        return join_terms((self, other), "")

    def __radd__(self, other: str) -> str:
        return join_terms((other, self), "")


def _with_term_spans(text: str, spans: Iterable[TermSpan]) -> str:
    if not (kept := tuple(spans)):
        return text
    made = TermedText(text)
    made.spans = kept
    made.kind = text.kind if isinstance(text, TermedText) else str if isinstance(text, Translatable) else type(text)
    return made


def spans_of(text: object) -> tuple[TermSpan, ...]:
    """Return the glossary term positions in a string, or an empty tuple if it is not a :class:`TermedText`."""
    return text.spans if isinstance(text, TermedText) else ()


def unmarked(text: str) -> str:
    """Return a string or template with its glossary annotations removed."""
    return text.kind(text) if isinstance(text, TermedText) else text


def join_terms(parts: Iterable[str], separator: str) -> str:
    """Like ``separator.join``, but preserves glossary annotations and skips empty parts."""
    texts, at = [part for part in parts if part], 0
    spans: list[TermSpan] = []
    for part in texts:
        spans += [span.moved(at) for span in spans_of(part)]
        at += len(part) + len(separator)
    return _with_term_spans(separator.join(texts), spans)


def as_term(text: str, term_id: str) -> str:
    """Mark an entire string as one glossary term, overriding automatic matching. An empty id prevents the string from matching any term."""
    return _with_term_spans(str(text), [TermSpan(term_id, 0, len(text))] if term_id in glossary() else ())


def with_terms(english: str, translated: str = "", language: str = ENGLISH) -> str:
    """Mark the glossary terms in a UI label. For a translated label, the English original determines which terms to mark."""
    text = translated or english
    spans = list(_find(english))
    if text == english or not spans:
        return _with_term_spans(text, spans)
    if spans[0].end - spans[0].start == len(english):
        return _with_term_spans(text, [TermSpan(spans[0].id, 0, len(text))])
    return _with_term_spans(text, _find_again([span.id for span in spans], text, language))


def _phrase(words: str) -> str:
    return words.lower().removesuffix("s")


@cache
def _ids() -> Mapping[str, str]:
    return {_phrase(words): term.id for term in glossary().values() for words in term.words}


def _find(english: str) -> Iterator[TermSpan]:
    """Find terms from left to right, preferring the longest match."""
    if english in _IMPLIED:
        yield TermSpan(_IMPLIED[english], 0, len(english))
        return
    words = list(_WORD.finditer(english))
    if len(words) > LABEL_WORDS_MAX or english in _EVERYDAY or english.endswith((".", "…", "?")):
        return
    first = 0
    while first < len(words):
        for end in range(len(words), first, -1):
            if term_id := _ids().get(_phrase(english[words[first].start() : words[end - 1].end()])):
                if term_id not in _NAMED or not re.match(r" [{\d]", english[words[end - 1].end() :]):
                    yield TermSpan(term_id, words[first].start(), words[end - 1].end())
                first = end - 1
                break
        first += 1


def _find_again(ids: list[str], translated: str, language: str) -> Iterator[TermSpan]:
    """Locate the given terms in a translation."""

    def blank(found: re.Match[str]) -> str:
        return "\0" * len(found[0])

    left = re.sub(rf"{_PLACEHOLDER}|\(&.\)", blank, translated)
    for term_id in ids:
        words = sorted((*glossary(language)[term_id].words, *glossary()[term_id].words), key=len, reverse=True)
        found = next(
            filter(None, (re.search(re.escape(word), left, re.IGNORECASE) for word in words if word.lower() in left.lower())), None
        )
        if found is not None:
            yield TermSpan(term_id, *found.span())
            left = left[: found.start()] + blank(found) + left[found.end() :]

"""Chooses what to show of each record in a trace. The choice rests on how the records differ and on the form of a value, never on names."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from enum import IntEnum
from functools import lru_cache
from typing import Final, NamedTuple

from kafkalab.analysis.trace.results import TracedField

SHOWN_MAX: Final = 12
WHOLE_CHARACTERS: Final = 32
"""A longer text loses the start that it shares with the same field in the other records."""
SHARED_START_MIN: Final = 12

_TIME: Final = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d\S*(?: [A-Z]{3})?|(?:1[5-9]|2[01])\d{8}(?:\d{3}){0,3}(?:\.\d+)?")
"""A date with a time, or a Unix time from 2017 to 2039 in seconds or a finer unit."""
_TOKEN: Final = re.compile(r"[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}|(?<![^\W_])(?=[^\W_]{16})(?:[A-Za-z]*+\d++){4}")
"""A UUID, or a long run in which digits and letters alternate."""
_NUMBER: Final = re.compile(r"-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?")
_VERSION: Final = re.compile(r"[vV]\d+")
_BEFORE_LAST_WORD: Final = re.compile(r".*\W(?=[^\W\d])", re.DOTALL)
_EMPTY: Final = ("null", '""', "[]")
_CONSTANTS: Final = ("true", "false", "{}", *_EMPTY)


class PreviewField(NamedTuple):
    """A field as a preview shows it."""

    name: str
    """Empty for a value that has no fields."""
    text: str
    is_distinctive: bool = False
    """Whether it sets the record apart from the others."""
    binary_bytes: int | None = None

    @property
    def is_number(self) -> bool:
        """Whether cutting the text would make it another number."""
        return _NUMBER.fullmatch(self.text) is not None


class _Form(IntEnum):
    WORD = 0
    """An event type, a status or a boolean."""
    SENTENCE = 1
    NUMBER = 2
    ID = 3
    EMPTY = 4
    OPAQUE = 5
    """A timestamp or a random ID. It differs between records without saying anything about them."""


class _Rank(IntEnum):
    WHOLE_VALUE = 0
    VARYING_WORD = 1
    ERROR = 2
    RARE_WORD = 3
    """Like the next rank, this includes the reason that only a failed step gives."""
    VARYING_OR_SENTENCE = 4
    RARE = 5
    COMMON = 6
    FILLER = 7
    """Shown only if the record has nothing else."""


@lru_cache(maxsize=2)
def previews_of(traced_value: str, records: tuple[tuple[TracedField, ...], ...]) -> tuple[tuple[PreviewField, ...], ...]:
    """Return the fields to show for each record, the most distinctive first. The page asks again at each refresh, hence the cache."""
    envelopes = _envelopes(records)
    named = [_by_name(fields, envelopes) for fields in records]
    comparison = _Comparison(traced_value, named)
    return tuple(comparison.preview(fields) for fields in named)


def _envelopes(records: Sequence[Sequence[TracedField]]) -> set[str]:
    """Return the names of the objects that most records have. A rarer name may itself be the event type."""
    counts = Counter(name for fields in records for name in {parent for field in fields for parent in field.path[:-1]})
    return {name for name, count in counts.items() if 2 * count > len(records) and not name.endswith("]")}


def _by_name(fields: Sequence[TracedField], envelopes: set[str]) -> dict[str, TracedField]:
    """Name a record's fields without their envelopes, unless two would get the same name."""
    distinct = _without_repeats(fields)
    short_names = [_name(field, envelopes) for field in distinct]
    counts = Counter(short_names)
    named: dict[str, TracedField] = {}
    for name, field in zip(short_names, distinct, strict=True):
        if counts[name] > 1:
            name = f"headers.{_name(field, set())}" if field.part == "header" else _name(field, set())
        named.setdefault(name, field)
    return named


def _without_repeats(fields: Sequence[TracedField]) -> list[TracedField]:
    """Leave out a key, header or schema name that only repeats a text in the value."""
    texts = {field.text for field in fields if field.part == "value" and field.text not in _CONSTANTS and not _NUMBER.fullmatch(field.text)}
    return [field for field in fields if field.part == "value" or not field.text or field.text not in texts]


def _name(field: TracedField, envelopes: set[str]) -> str:
    parents = [parent for parent in field.path[:-1] if parent not in envelopes]
    root = [field.part] if field.part in ("key", "schema", "error") else []
    return ".".join([*root, *parents, *field.path[-1:]])


def _form_of(field: TracedField) -> _Form:
    text = field.text
    if field.binary_bytes is not None:
        return _Form.OPAQUE
    if text in _EMPTY:
        return _Form.EMPTY
    if _TIME.fullmatch(text.strip('"')):
        return _Form.OPAQUE
    if _NUMBER.fullmatch(text.strip('"')):
        return _Form.NUMBER
    if text.count(" ") > 1:
        return _Form.SENTENCE
    if _TOKEN.search(text) and " " not in text:
        return _Form.OPAQUE
    return _Form.ID if any(map(str.isdigit, _VERSION.sub("", text))) else _Form.WORD


class _Comparison:
    """The texts that each field has in the records of a trace."""

    def __init__(self, traced_value: str, records: Sequence[dict[str, TracedField]]) -> None:
        self._traced_texts = {traced_value, f'"{traced_value}"'}
        self._record_count = len(records)
        self._texts: defaultdict[str, Counter[str]] = defaultdict(Counter)
        for fields in records:
            for name, field in fields.items():
                self._texts[name][field.text] += 1
        self._shared_starts = {name: _shared_start(texts) for name, texts in self._texts.items()}

    def preview(self, fields: dict[str, TracedField]) -> tuple[PreviewField, ...]:
        ranks = {name: self._rank(name, field) for name, field in fields.items()}
        names = [name for name in fields if ranks[name] is not _Rank.FILLER] or list(fields)
        names.sort(key=lambda name: (ranks[name], _form_of(fields[name]), -len(self._texts[name])))
        return tuple(self._shown(name, fields[name], ranks[name]) for name in names[:SHOWN_MAX])

    def _rank(self, name: str, field: TracedField) -> _Rank:
        if not name:
            return _Rank.WHOLE_VALUE
        if field.part == "error":
            return _Rank.ERROR
        form = _form_of(field)
        if form >= _Form.EMPTY or field.text in self._traced_texts:
            return _Rank.FILLER
        texts = self._texts[name]
        if len(texts) > 1:
            return _Rank.VARYING_WORD if form is _Form.WORD else _Rank.VARYING_OR_SENTENCE
        if 2 * texts.total() > self._record_count:
            return _Rank.COMMON
        return {_Form.WORD: _Rank.RARE_WORD, _Form.SENTENCE: _Rank.VARYING_OR_SENTENCE}.get(form, _Rank.RARE)

    def _shown(self, name: str, field: TracedField, rank: _Rank) -> PreviewField:
        text = field.text
        if (start := self._shared_starts[name]) and len(text) > WHOLE_CHARACTERS:
            text = "…" + text.removeprefix(start)
        return PreviewField(name, text, _Rank.WHOLE_VALUE < rank <= _Rank.VARYING_OR_SENTENCE, field.binary_bytes)


def _shared_start(texts: Collection[str]) -> str:
    """Return the whole words with which differing texts start, such as the package of class names. Empty if it is short."""
    first = min(texts)
    last = max(texts)
    if first == last:
        return ""
    length = next((index for index, character in enumerate(first) if character != last[index]), len(first))
    start = _BEFORE_LAST_WORD.match(last[: length + 1])
    return start[0] if start is not None and len(start[0]) >= SHARED_START_MIN else ""

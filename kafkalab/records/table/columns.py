"""Names and orders a table's columns."""

import re
from collections.abc import Sequence
from typing import Final

from kafkalab.records.search.syntax import QUOTED

TIME: Final = "timestamp"
PARTITION: Final = "partition"
OFFSET: Final = "offset"
KEY: Final = "key"
VALUE: Final = "value"
HEADERS: Final = "headers"
SIZE: Final = "size"
PLAIN_COLUMNS: Final = (TIME, PARTITION, OFFSET, KEY, VALUE, HEADERS, SIZE)
"""The columns of a topic whose records have no fields."""
COLUMNS_MAX: Final = 32

_NAME: Final = re.compile(rf"(?:{QUOTED}|\[[^\]]*\]|[^.])+")
_WORD: Final = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
_ID_WORDS: Final = frozenset({"id", "uuid", "guid", "key", "number", "no", "code", "zip"})


def side_of(path: str) -> str:
    """Return "key", "value" or "headers" for a path into one of them, and otherwise an empty string."""
    root = re.split(r"[.\[]", path, maxsplit=1)[0]
    return root if root in (KEY, VALUE, HEADERS) else ""


def words_of(path: str) -> list[str]:
    """Return the words of a path's last name in lower case, such as ``created`` and ``at`` for ``value.order.createdAt``."""
    return [word.lower() for word in _WORD.findall(_NAME.findall(path)[-1])]


def names_an_id(path: str) -> bool:
    """Whether a field's numbers identify something, so that their size means nothing."""
    words = words_of(path)
    return side_of(path) == KEY or (bool(words) and words[-1] in _ID_WORDS)


def short_names(paths: Sequence[str]) -> list[str]:
    """Return the shortest ending of each path that no other path has. A field of the key always keeps its whole path."""
    names = [_NAME.findall(path) for path in paths]

    def shortest(path: str, own: list[str]) -> str:
        if side_of(path) not in (VALUE, HEADERS):
            return path
        for length in range(1, len(own)):
            ending = own[-length:]
            if sum(other[-length:] == ending for other in names) == 1:
                return ".".join(ending)
        return path

    return list(map(shortest, paths, names, strict=True))


def with_column(paths: Sequence[str], path: str) -> tuple[str, ...]:
    """Add a column where it is expected: a plain one in its usual place, and a field before the headers and the size at the end."""
    if path in paths:
        return tuple(paths)
    if path in (TIME, PARTITION, OFFSET, KEY):
        earlier = PLAIN_COLUMNS[: PLAIN_COLUMNS.index(path)]
        place = max((index + 1 for index, other in enumerate(paths) if other in earlier), default=0)
    else:
        later = () if path == SIZE else (HEADERS, SIZE)
        place = max((index + 1 for index, other in enumerate(paths) if other not in later), default=0)
    return (*paths[:place], path, *paths[place:])

"""Walks the objects that some roots keep alive, and attributes each to the attribute that holds it."""

import gc
from collections import Counter, deque
from collections.abc import Container, Iterable, Iterator
from types import CodeType, FunctionType, ModuleType

_TABLES = (dict, list, set, deque)


def walk(roots: Iterable[object], skipped: Container[str] = ()) -> Iterator[tuple[str, object]]:
    """Yield each reachable object once, with its holder: the nearest dict, list, set or deque on its path, as ``Class.attribute``.

    :param skipped: the holders and classes that are not entered.
    """
    waiting = deque(("root", root) for root in roots)
    seen = {id(root) for _, root in waiting}
    while waiting:
        holder, value = waiting.popleft()
        yield holder, value
        for name, child in _children(value):
            if id(child) in seen or isinstance(child, type | ModuleType | CodeType) or type(child).__name__ in skipped:
                continue
            seen.add(id(child))
            attribute = f"{type(value).__name__}.{name}"
            if attribute not in skipped:
                is_table = name and isinstance(child, _TABLES)
                waiting.append((attribute if is_table else holder, child))


def _children(value: object) -> Iterator[tuple[str, object]]:
    if isinstance(value, FunctionType):
        # A function's globals would lead to everything in the process.
        yield from (("", cell) for cell in value.__closure__ or ())
        return
    if type(value).__module__.startswith("kafkalab") and not isinstance(value, tuple):
        yield from _attributes(value)
    yield from (("", child) for child in gc.get_referents(value))
    if isinstance(value, dict):
        # The garbage collector skips keys that are strings.
        yield from (("", key) for key in value)


def _attributes(value: object) -> Iterator[tuple[str, object]]:
    yield from getattr(value, "__dict__", {}).items()
    for base in type(value).__mro__:
        for name in vars(base).get("__slots__", ()):
            yield name, getattr(value, name, None)


def count_objects(roots: Iterable[object], skipped: Container[str] = ()) -> Counter[str]:
    """Return the number of objects under each holder.

    Numbers count only as the entries of a table. Python shares small integers, so a counter that rises would look like a new object.
    """
    counts: Counter[str] = Counter()
    for holder, value in walk(roots, skipped):
        if isinstance(value, _TABLES):
            counts[holder] += 1 + len(value)
        elif not isinstance(value, int | float):
            counts[holder] += 1
    return counts

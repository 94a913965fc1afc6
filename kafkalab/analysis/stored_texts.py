"""Rebuilds a translatable string that was stored in a file together with its template."""

import re
from collections.abc import Mapping
from contextlib import suppress
from string import Formatter
from typing import Final

from kafkalab.common.texts import translatable

_SHORT_FORMAT: Final = re.compile(r"[<>^]?[-+]?\d{0,2}[,_]?(\.\d{1,2})?[a-z%]?")
_FORMATTER: Final = Formatter()


def rebuilt_text(text: str, template: str, meaning: str, values: Mapping[str, object] | None) -> str:
    """Return the translatable string, or the plain ``text`` if the template is not safe to format."""
    marked = translatable(template, meaning)
    with suppress(ValueError, OverflowError):
        if values is None:
            return marked
        if _is_safe_template(template, values, len(text)):
            return marked.format(**values)
    return str(text)


def _is_safe_template(template: str, values: Mapping[str, object], length: int) -> bool:
    """Whether a template accesses no attributes, and its output is not much longer than the stored text."""
    for _, name, spec, conversion in _FORMATTER.parse(template):
        if name is None:
            continue
        if not (name in values and name.isidentifier() and (not spec or _SHORT_FORMAT.fullmatch(spec))):
            return False
        length -= len(format(_FORMATTER.convert_field(values[name], conversion), spec or ""))
        if length < 0:
            return False
    return True

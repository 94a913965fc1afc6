"""Detects curly quotes and other typographic characters inserted by word processors. A command that contains these characters looks
correct, but is parsed differently.
"""

import re
from collections.abc import Callable
from typing import Final

from kafkalab.common.texts import translatable

_TYPED: Final = {
    **dict.fromkeys("\u2018\u2019\u201a", "'"),
    **dict.fromkeys("\u201c\u201d\u201e", '"'),
    **dict.fromkeys("\u2010\u2011\u2013\u2014\u2212", "-"),
    "≥": ">=",
    "≤": "<=",
    "≠": "!=",
}
_QUOTED: Final = re.compile("'[^']*'|\"[^\"]*\"")
_OPENING_QUOTE: Final = re.compile("[\\s=]([\u2018\u201a\u201c\u201e])")


def check_quotes(order: str) -> None:
    """Check a command for curly quotes.

    :raises ValueError: if an argument starts with a curly quote. The parser would treat that quote as part of the argument.
    """
    if found := _OPENING_QUOTE.search(_QUOTED.sub("_", order)):
        raise _typographic_error(found[1])


def read_typed[T](text: str, read: Callable[[str], T]) -> T:
    """Parse a line by calling ``read``, and check for typographic characters if that fails.

    :raises ValueError: if parsing fails. If the cause is a typographic character such as a curly quote, the message points it out.
    """
    try:
        return read(text)
    except ValueError as e:
        try:
            read(text.translate(str.maketrans(_TYPED)))
        except ValueError:
            raise e from None
        raise _typographic_error(next(character for character in text if character in _TYPED)) from None


def _typographic_error(character: str) -> ValueError:
    text = translatable("Replace the typographic character {character} with {typed}.")
    return ValueError(text.format(typed=_TYPED[character], character=character))

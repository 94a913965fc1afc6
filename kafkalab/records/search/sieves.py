"""Quick scans, called *sieves*, that find possible search matches in a batch's raw bytes. Records without a possible match are never
parsed.

A sieve may report false positives, but it must report at least one position inside every matching record.
"""

import json
import re
import sys
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from typing import Any, Final

import re2

from kafkalab.records.search.comparing import Order

NOWHERE: Final = sys.maxsize

Finder = Callable[[int], int]
"""A function that searches forward from a given byte position, inclusive. It returns the position of the first possible match, or NOWHERE.
The start position must not decrease from one call to the next.
"""
Sieve = Callable[[bytes], Finder]


def spellings(text: str) -> set[bytes]:
    """Return the byte sequences that may represent the text in a record: plain UTF-8, and the escaped forms that common JSON writers
    produce.
    """
    found = {text}
    in_utf8 = json.dumps(text, ensure_ascii=False)[1:-1]
    # The third variant matches Jackson, which escapes only the characters beyond U+FFFF, such as emoji.
    for escaped in (json.dumps(text)[1:-1], in_utf8, re.sub("[\U00010000-\U0010ffff]", lambda match: json.dumps(match[0])[1:-1], in_utf8)):
        # PHP escapes slashes; Go, Gson and .NET escape characters that have a meaning in HTML.
        found |= {escaped, escaped.replace("/", "\\/")}
        found |= {
            re.sub(signs, lambda sign: f"\\u{ord(sign[0][-1]):04x}", escaped) for signs in ("[<>&]", "[<>&=']", r"""[<>&'+`]|\\["]""")
        }
    if not text.isascii():
        found.add(json.dumps(json.dumps(text)[1:-1])[1:-1])  # As JSON inside a string.
    return {spelling.encode(errors="replace") for spelling in found}


def any_text(needles: Iterable[bytes]) -> Sieve:
    """Build a pre-filter that searches raw bytes for any of the given byte strings, ignoring ASCII case."""
    return either(
        [
            exactly(needle) if needle == needle.upper() else _case_insensitive_sieve(needle)
            for needle in {needle.lower() for needle in needles}
        ]
    )


def _case_insensitive_sieve(needle: bytes) -> Sieve:
    options = re2.Options()
    options.encoding = re2.Options.Encoding.LATIN1
    options.literal = True
    options.case_sensitive = False
    return matching(re2.compile(needle, options))


def any_of(needles: Iterable[bytes]) -> Sieve:
    """Build a prefilter that searches for several byte strings in a single pass."""
    options = re2.Options()
    options.encoding = re2.Options.Encoding.LATIN1
    return matching(re2.compile(b"|".join(b"".join(b"\\x%02x" % byte for byte in needle) for needle in sorted(needles)), options))


def exactly(needle: bytes) -> Sieve:
    def sieve(data: bytes) -> Finder:
        def find(at: int) -> int:
            found = data.find(needle, at)
            return NOWHERE if found < 0 else found

        return find

    return sieve


ESCAPES: Final = exactly(b"\\u")


def rare_bytes(needles: Iterable[bytes]) -> Sieve:
    """Like :func:`any_of`, but several times faster for a few needles, because RE2 finds a single literal with ``memchr``."""
    return either([any_of([needle]) for needle in needles])


def matching(pattern: Any) -> Sieve:
    """Build a prefilter that searches the raw bytes for a compiled RE2 pattern. The pattern must not contain anchors."""

    def sieve(data: bytes) -> Finder:
        start = end = 0

        def find(at: int) -> int:
            nonlocal start, end
            # A regex match may span several records, and the regex engine does not report other matches within that span. Treat every
            # record in the span as a possible match.
            if at >= end:
                match = pattern.search(data, at)
                start, end = match.span() if match else (NOWHERE, NOWHERE)
            return max(at, start)

        return find

    return sieve


def json_number(name: str, holds: Order, limit: int | Decimal) -> Sieve:
    """Build a prefilter for a numeric comparison on a JSON field. It searches the raw bytes for the field name, and skips any match whose
    value is a plain number that fails the comparison.
    """
    # The regular expression can rule out most numbers from their leading digits alone. This avoids comparing those numbers in Python.
    failing = ["(?!)"]
    if 0 <= limit < 10**9:
        digits = str(int(limit))
        places = [(digits[:at], int(digit), len(digits) - at - 1) for at, digit in enumerate(digits)]
        if not holds(limit - 1, limit):
            failing += [rf"{head}[0-{digit - 1}]\d{{{rest}}}" for head, digit, rest in places if digit > 0]
            failing.append(rf"\d{{0,{len(digits) - 1}}}(?<=\d)")
        if not holds(limit + 1, limit):
            failing += [rf"{head}[{digit + 1}-9]\d{{{rest}}}" for head, digit, rest in places if digit < 9]
            failing.append(rf"\d{{{len(digits) + 1},}}")
    ruled_out = rf": ?(?:{'|'.join(failing)})(?:[,}}\s]|\.\d{{1,6}}[,}}\s])"
    # In JSON inside a string, a backslash follows the name.
    name = re.escape(name)
    pattern = re.compile(rf'{name}(?:\\|(?<="{name})"(?!{ruled_out})(?:: ?(-?\d+(?:\.\d+)?)[,}}\s])?)'.encode())

    def sieve(data: bytes) -> Finder:
        def find(at: int) -> int:
            for match in pattern.finditer(data, at):
                number = match[1]
                if number is None or holds(Decimal(number.decode()), limit):
                    return match.start()
            return NOWHERE

        return find

    return sieve


def either(sieves: Sequence[Sieve]) -> Sieve:
    """Combine byte-level prefilters with OR. A position is a possible match if any prefilter reports it."""
    if len(sieves) == 1:
        return sieves[0]

    def sieve(data: bytes) -> Finder:
        finders = [candidate(data) for candidate in sieves]
        places = [-1] * len(finders)

        def find(at: int) -> int:
            for index, place in enumerate(places):
                if place < at:
                    places[index] = finders[index](at)
            return min(places)

        return find

    return sieve


def rarest(sieves: Sequence[Sieve]) -> Sieve:
    """Combine several byte-level prefilters with AND. A matching record passes all of them, so running just one is enough. Choose the
    prefilter whose first match is furthest into the data, because it is probably the most selective.
    """
    if len(sieves) == 1:
        return sieves[0]

    def sieve(data: bytes) -> Finder:
        firsts = []
        for candidate in sieves:
            finder = candidate(data)
            firsts.append((finder(0), finder))
            if firsts[-1][0] == NOWHERE:
                break
        first, best = max(firsts, key=lambda pair: pair[0])
        return lambda at: first if at <= first else best(at)

    return sieve

"""Sieves find the places in a batch's bytes where a record may match, so that the other records are never built.

A sieve may point at records that do not match, but must point into each record that does.
"""

from __future__ import annotations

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
"""The next promising position at or after the given one, or NOWHERE. The given positions must not decrease."""
Sieve = Callable[[bytes], Finder]


def spellings(text: str) -> set[bytes]:
    """A text in UTF-8, and as the common JSON writers escape it."""
    found = {text}
    in_utf8 = json.dumps(text, ensure_ascii=False)[1:-1]
    # Jackson escapes only the characters beyond U+FFFF, such as emoji.
    for escaped in (json.dumps(text)[1:-1], in_utf8, re.sub("[\U00010000-\U0010ffff]", lambda one: json.dumps(one[0])[1:-1], in_utf8)):
        # PHP escapes slashes; Go, Gson and .NET escape characters that have a meaning in HTML.
        found |= {escaped, escaped.replace("/", "\\/")}
        found |= {
            re.sub(signs, lambda sign: f"\\u{ord(sign[0][-1]):04x}", escaped) for signs in ("[<>&]", "[<>&=']", r"""[<>&'+`]|\\["]""")
        }
    return {one.encode(errors="replace") for one in found}


def any_text(needles: Iterable[bytes]) -> Sieve:
    """Finds any of the needles, whatever the case of their ASCII letters."""
    return either([exactly(needle) if needle == needle.upper() else _in_any_case(needle) for needle in {one.lower() for one in needles}])


def _in_any_case(needle: bytes) -> Sieve:
    options = re2.Options()
    options.encoding = re2.Options.Encoding.LATIN1
    options.literal = True
    options.case_sensitive = False
    return matching(re2.compile(needle, options))


def exactly(needle: bytes) -> Sieve:
    def sieve(data: bytes) -> Finder:
        def find(at: int) -> int:
            found = data.find(needle, at)
            return NOWHERE if found < 0 else found

        return find

    return sieve


ESCAPES: Final = exactly(b"\\u")


def matching(pattern: Any) -> Sieve:
    """Finds the matches of a compiled RE2 expression that has no anchors."""

    def sieve(data: bytes) -> Finder:
        start = end = 0

        def find(at: int) -> int:
            nonlocal start, end
            # A match may run through several records and hide matches inside them, so all of these are promising.
            if at >= end:
                match = pattern.search(data, at)
                start, end = match.span() if match else (NOWHERE, NOWHERE)
            return max(at, start)

        return find

    return sieve


def json_number(name: str, holds: Order, limit: int | Decimal) -> Sieve:
    """Finds JSON members of this name, but for those whose value is plainly a number for which the comparison fails."""
    # Most numbers are ruled out by their leading digits, without a step in Python.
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
    pattern = re.compile(rf'"{re.escape(name)}"(?!{ruled_out})(?:: ?(-?\d+(?:\.\d+)?)[,}}\s])?'.encode())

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
    """Finds what any of the sieves finds."""
    if len(sieves) == 1:
        return sieves[0]

    def sieve(data: bytes) -> Finder:
        finders = [one(data) for one in sieves]
        places = [-1] * len(finders)

        def find(at: int) -> int:
            for index, place in enumerate(places):
                if place < at:
                    places[index] = finders[index](at)
            return min(places)

        return find

    return sieve


def rarest(sieves: Sequence[Sieve]) -> Sieve:
    """For conditions that must all hold: uses the sieve whose first find comes last, which is likely to find least."""
    if len(sieves) == 1:
        return sieves[0]

    def sieve(data: bytes) -> Finder:
        firsts = []
        for one in sieves:
            finder = one(data)
            firsts.append((finder(0), finder))
            if firsts[-1][0] == NOWHERE:
                break
        first, best = max(firsts, key=lambda pair: pair[0])
        return lambda at: first if at <= first else best(at)

    return sieve

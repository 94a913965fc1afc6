"""Fuzzing helpers: seeded mutations of valid input, and a memory limit for the code that parses the input."""

import random
import re
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Final

import psutil

from tests.support.thorough import thorough

RUNS: Final = [(1, 1), thorough(2, 20), thorough(3, 20)]
"""Each run is a (seed, multiplier) pair. The multiplier scales the number of inputs that a test generates."""
MEMORY_CAP_BYTES: Final = 600_000_000
_WORDS: Final = (
    *"()[]{}\"'`\\/*?!=<>:;,.|&%$#@-~\n\t\0",
    *("", "-1", "0", "nan", "inf", "1e999", "1e999999999", "1e-999999999", "999999999", "9" * 30, "9" * 400, "9" * 5_000, "0..999999999"),
    *("²", "٣", "İ", "한", "😀", "\udcff", "\ufeff", "\u2028", "not ", "{0}", "{x.y}", "{999999999}", "%s"),
)
_INTEGERS: Final = (0, 1, -1, -2, 1 << 20, 2**31 - 1, -(2**31))


@contextmanager
def memory_cap() -> Iterator[None]:
    """Allocations beyond the cap raise MemoryError. Only Linux enforces this limit; elsewhere the block runs without it."""
    if sys.platform != "linux":
        yield
        return
    import resource

    soft, hard = resource.getrlimit(resource.RLIMIT_AS)
    cap = psutil.Process().memory_info().vms + MEMORY_CAP_BYTES
    resource.setrlimit(resource.RLIMIT_AS, (cap if soft == resource.RLIM_INFINITY else min(cap, soft), hard))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_AS, (soft, hard))


def mutated_text(rng: random.Random, text: str) -> str:
    """Return a copy of the text in which one or two tokens are replaced, inserted, repeated or deeply nested."""
    tokens = re.findall(r"\d+|\w+|\W", text) or [""]
    numbers = [at for at, token in enumerate(tokens) if token.isdigit()]
    for _ in range(rng.randint(1, 2)):
        at = rng.choice(numbers) if numbers and rng.random() < 0.3 else rng.randrange(len(tokens))
        word, count = rng.choice(_WORDS), rng.choice((2, 300, 1_500))
        repeated = "".join(tokens[at : at + rng.randint(1, 4)])[:20] * count
        nested = "(" * count + tokens[at] + ")" * count
        tokens[at] = rng.choice((word, word, word, word + tokens[at], word[:4] * count, rng.choice(tokens), repeated, nested))
    return "".join(tokens)


def mutated_bytes(rng: random.Random, data: bytes) -> bytes:
    """Return a mutated copy of the data. The mutation overwrites a byte or an integer, repeats a section, or truncates the data."""
    at = rng.randrange(len(data) + 1)
    head, tail = data[:at], data[at:]
    integer = rng.choice(_INTEGERS).to_bytes(4, signed=True)
    return head + rng.choice((rng.randbytes(1) + tail[1:], integer + tail[4:], tail[: rng.randint(1, 12)] * 1_500 + tail, b""))


def fuzz[T](read: Callable[[T], object], inputs: Sequence[T], rejection: type[Exception]) -> None:
    """Check that each input is either parsed or rejected with a message, without exceeding the memory limit. Both outcomes must occur at
    least once.
    """
    rejected = 0
    with memory_cap():
        for sample in inputs:
            try:
                read(sample)
            except rejection as error:
                assert str(error)
                rejected += 1
            except Exception as error:
                error.add_note(f"Input: {sample!a:.500}")
                raise
    assert 0 < rejected < len(inputs)

"""Fuzzes the splitting of a program's bytes into lines."""

import random

import pytest

from kafkalab.runner.buffer import BufferedOutput, Chunk
from kafkalab.runner.lines import LineSplitter
from tests.support.fuzzing import RUNS, mutated_bytes

VALID = "\x1b[31m주문\x1b[0m\r\n10%\r100%\n\x1b]8;;file:///a\x1b\\link\n(Pdb) ".encode()


@pytest.mark.parametrize(("seed", "multiplier"), RUNS)
def test_any_bytes_become_plain_lines(seed: int, multiplier: int) -> None:
    rng = random.Random(seed)
    splitter = LineSplitter("stdout", "cp949")
    for _ in range(3_000 * multiplier):
        lines = splitter.split(BufferedOutput(rng.choice([0, 0, 0, 9]), [Chunk(0.0, mutated_bytes(rng, VALID))]))
        if rng.random() < 0.2:
            lines += splitter.flush()
        assert not set(b"\x00\x1b\r\n").intersection("".join(line.text for line in lines).encode())

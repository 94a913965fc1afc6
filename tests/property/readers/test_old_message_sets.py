"""Tests that malformed message sets and batches are either converted or rejected with a Kafka error, and that memory usage stays
bounded.
"""

import random

import pytest

from kafkalab.analysis.requests.old_messages import as_batches
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import HEADER_BYTES, build_batch, iter_records, read_header, rebuild
from kafkalab.engine.record.compression import Codec, compress
from kafkalab.engine.record.message_sets import ConversionBudget, down_convert, up_convert
from tests.support.clients.old_requests import message_set, numbered, wrapper
from tests.support.fuzzing import RUNS, fuzz, memory_cap, mutated_bytes


@pytest.mark.parametrize(("seed", "factor"), RUNS)
def test_message_sets(seed: int, factor: int) -> None:
    rng, inputs = random.Random(seed), []
    for _ in range(500 * factor):
        magic, codec = rng.randrange(2), rng.randrange(1, Codec.ZSTD)
        plain = message_set(b"a", None, b"c" * 30, magic=magic)
        # The wrappers have valid checksums, so these mutations reach the decompressor and the inner messages.
        blocks = mutated_bytes(rng, compress(codec, plain)), compress(codec, mutated_bytes(rng, plain))
        inputs += [mutated_bytes(rng, plain), *(wrapper(codec, block, magic) for block in blocks)]
    fuzz(lambda data: list(iter_records(up_convert(data, ConversionBudget()))), inputs, ApiError)
    for data in inputs:
        assert all(list(iter_records(batch)) for batch in as_batches(data, is_produced=False)[0])


@pytest.mark.parametrize(("seed", "factor"), RUNS)
def test_batches(seed: int, factor: int) -> None:
    rng, inputs = random.Random(seed), []
    batch = build_batch(numbered(b"a", None, b"c" * 30))
    for codec in rng.choices(list(Codec), k=500 * factor):
        block = compress(codec, mutated_bytes(rng, batch[HEADER_BYTES:]))
        inputs.append(rebuild(read_header(batch), block, attributes=codec, max_timestamp=0))
    fuzz(lambda data: down_convert(data, 0, read_header(data), rng.randrange(2), 0, ConversionBudget()), inputs, ApiError)


def test_a_decompression_bomb_is_rejected() -> None:
    bomb = wrapper(Codec.GZIP, compress(Codec.GZIP, bytes(1 << 20)) * 1_000)
    with memory_cap(), pytest.raises(ApiError, match="larger than"):
        up_convert(bomb, ConversionBudget())

"""Tests for ``max.decompressed.message.bytes``, the per-record limit in compressed batches."""

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.partition.validator import prepare_client_batch
from kafkalab.engine.record.batch import Record, build_batch, read_header
from kafkalab.engine.record.compression import Codec

CONFIG = LogConfig.from_map({"max.decompressed.message.bytes": "100"})


def prepare(codec: Codec, *sizes: int) -> bytes:
    data = build_batch([Record(offset, 1, None, bytes(size)) for offset, size in enumerate(sizes)], codec=codec)
    return prepare_client_batch(data, read_header(data), CONFIG, now_ms=1)[0]


def test_only_a_large_record_of_a_compressed_batch_is_rejected() -> None:
    assert prepare(Codec.GZIP, 93, 93) and prepare(Codec.NONE, 200)
    with pytest.raises(ApiError, match="Invalid record size: 101 exceeds") as refused:
        prepare(Codec.GZIP, 1, 94)
    assert refused.value.error is Errors.INVALID_RECORD

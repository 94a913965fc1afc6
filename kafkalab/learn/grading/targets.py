"""Chooses where a fault hits on three brokers, so that one write of a batch fails or waits while the others succeed.

The best target is in the middle of its input partition. Later records then overtake it, and it has neither the first nor the last result of
a poll.
"""

import zlib
from collections import defaultdict
from collections.abc import Callable, Sequence
from itertools import product
from typing import Final

from kafkalab.client.partitioner import partition_of
from kafkalab.learn.exercises.inputs import InputRecord
from kafkalab.learn.exercises.spec import ExerciseSpec
from kafkalab.learn.grading.observation import Observation
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.finite_feed import Stage, numbers_in

_KEYS: Final[Sequence[Callable[[InputRecord], bytes]]] = (lambda record: record.key, lambda record: record.label.encode())
_HASHES: Final[Sequence[Callable[[bytes, int], int]]] = (partition_of, lambda key, count: zlib.crc32(key) % count)
"""The default partitioners of Java and librdkafka. Most other libraries copy one of them."""


def batch_of(spec: ExerciseSpec, inputs: Sequence[InputRecord], stage: Stage = Stage.DURING_FAULT) -> list[list[InputRecord]]:
    """Return the records that a fault can affect, with one list for each input partition. A file is one list."""
    if not spec.is_service:
        return [list(inputs)]
    partitions = defaultdict(list)
    for number in numbers_in(Feed("", records=len(inputs)), stage):
        partitions[partition_of(inputs[number].key, spec.input.partitions)].append(inputs[number])
    return list(partitions.values())


def record_to_spoil(spec: ExerciseSpec, inputs: Sequence[InputRecord]) -> InputRecord:
    """Choose the malformed record. Valid records follow it in the same batch."""
    if not spec.has_three_brokers:
        return inputs[numbers_in(Feed("", records=len(inputs)), Stage.DURING_FAULT).start]
    records = max(batch_of(spec, inputs), key=len)
    return records[1] if len(records) > 2 else records[0]


def expected_partitions(seen: Observation, baseline: Observation | None) -> dict[int, int]:
    """Return the output partition of each valid input record, by number. It is empty unless the run without a fault shows the rule."""
    if baseline is None or not seen.spec.has_three_brokers:
        return {}
    count = seen.spec.output.partitions
    examples = [(written.source, written.record) for written in baseline.comparison.written if written.source is not None]
    for key_of, partitioner in product(_KEYS, _HASHES):
        if all(record.key == key_of(source) and record.partition == partitioner(key_of(source), count) for source, record in examples):
            return {record.number: partitioner(key_of(record), count) for record in seen.inputs if not record.is_malformed}
    return {}


def ranked_partitions(batch: Sequence[Sequence[InputRecord]], expected: dict[int, int]) -> list[int]:
    """Return the output partitions that a batch is written to, with the best target first."""
    ends = [expected.get(record.number) for records in batch for record in (records[0], records[-1])]
    overtaken = {expected.get(record.number) for records in batch for record in records[:-1]}
    used = {expected[record.number] for records in batch for record in records if record.number in expected}
    return sorted(used, key=lambda partition: (partition not in overtaken, ends.count(partition), partition))

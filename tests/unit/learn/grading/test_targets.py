"""Where a fault hits in the built-in exercises, for the default partitioners."""

import json
import zlib

import pytest
from msgspec.structs import replace

from kafkalab.client.partitioner import partition_of
from kafkalab.learn.exercises.exercise import BUILT_IN, find_exercise
from kafkalab.learn.exercises.inputs import generate_input
from kafkalab.learn.grading.comparison import Comparison
from kafkalab.learn.grading.observation import Observation
from kafkalab.learn.grading.targets import batch_of, expected_partitions, ranked_partitions, record_to_spoil
from kafkalab.records.record import ListedRecord

PARTITIONERS = {"java": partition_of, "librdkafka": lambda key, count: zlib.crc32(key) % count}


def baseline_of(spec, partitioner):
    inputs = generate_input(spec, "1")
    seen = Observation(spec=spec, case=spec.cases[0], inputs=inputs, comparison=Comparison(spec.output, inputs))
    for record in inputs:
        partition = partitioner(record.key, spec.output.partitions)
        seen.comparison.add(ListedRecord(spec.output.topic, partition, record.number, 0, record.key, json.dumps(record.expected).encode()))
    return seen


@pytest.mark.parametrize("library", PARTITIONERS)
@pytest.mark.parametrize("name", BUILT_IN)
def test_the_target_has_neither_the_first_nor_the_last_record_of_a_poll(name, library):
    seen = baseline_of(find_exercise(name).spec, PARTITIONERS[library])
    expected = expected_partitions(seen, seen)
    batch = batch_of(seen.spec, seen.inputs)
    target = ranked_partitions(batch, expected)[0]
    assert target not in {expected[record.number] for records in batch for record in (records[0], records[-1])}


def test_an_unknown_partitioner_gives_no_target():
    seen = baseline_of(find_exercise("bill-every-order").spec, lambda key, count: 0)
    assert expected_partitions(seen, seen) == {}


def test_an_exercise_with_one_broker_has_no_target_and_spoils_the_first_record_of_its_batch():
    seen = baseline_of(replace(find_exercise("survive-a-bad-record").spec, brokers=1), partition_of)
    assert expected_partitions(seen, seen) == {}
    assert record_to_spoil(seen.spec, seen.inputs).number == 9


def test_valid_records_surround_the_malformed_one_in_its_partition():
    spec = find_exercise("survive-a-bad-record").spec
    inputs = generate_input(spec, "1")
    assert any(record_to_spoil(spec, inputs) in records[1:-1] for records in batch_of(spec, inputs))

"""Tests for recognizing the hash function that has placed a topic's keys."""

import pytest

from kafkalab.analysis.findings.partitioners import HASHES, hash_that_explains, likely_hashes
from kafkalab.analysis.telemetry.applications import ApplicationSummary, TopicWrites
from kafkalab.records.files.fit import TopicFit
from kafkalab.records.writing.conventions import Conventions, KeyPlacement, TopicSchema
from kafkalab.records.writing.producer import NewRecord

KEYS = [f"ORD-{number}".encode() for number in range(10_000, 10_040)]


def placed(name, keys, count):
    return {key: HASHES[name](key, count) for key in keys}


@pytest.mark.parametrize("name", HASHES)
@pytest.mark.parametrize("count", [2, 6, 50])
def test_each_hash_function_is_recognized_even_if_another_is_likely(name, count):
    assert hash_that_explains(placed(name, KEYS, count), count, likely=list(HASHES)[::-1]) == name


def test_a_few_strays_are_outvoted():
    assert hash_that_explains(placed("CRC32", KEYS, 6) | placed("murmur2", KEYS[:8], 6), 6) == "CRC32"


def test_keys_from_before_partitions_were_added_count():
    assert hash_that_explains(placed("CRC32", KEYS[:36], 3) | placed("CRC32", KEYS[36:], 7), 7) == "CRC32"


@pytest.mark.parametrize("partitions", [{}, dict.fromkeys(KEYS, 0), {key: number % 6 for number, key in enumerate(KEYS)}])
def test_explicit_partitions_match_no_hash_function(partitions):
    assert hash_that_explains(partitions, 6) is None


def test_the_producers_library_breaks_a_tie():
    key = next(key for key in KEYS if HASHES["CRC32"](key, 2) == HASHES["murmur2"](key, 2))
    summaries = [
        ApplicationSummary(name="shop", library="confluent-kafka-python 2.6.0", writes=(TopicWrites("orders", 9),)),
        ApplicationSummary(name="rare", library="sarama 1.4", writes=(TopicWrites("orders", 1),)),
        ApplicationSummary(name="other", library="KafkaJS", writes=(TopicWrites("mail", 99),)),
    ]
    assert likely_hashes(summaries, "orders") == ["CRC32", "FNV-1a"]
    assert hash_that_explains(placed("CRC32", [key], 2), 2) == "murmur2"
    assert hash_that_explains(placed("CRC32", [key], 2), 2, likely_hashes(summaries, "orders")) == "CRC32"


def warnings(conventions, partitions, source="dead", value=b"text"):
    fit = TopicFit(conventions, {"dead": 1, "twin": 6})
    for key, partition in partitions.items():
        fit.take(NewRecord(key, value, partition=partition))
    return fit.warnings({source})


def test_an_import_warns_only_about_what_does_not_fit(snapshot):
    empty, keyed = Conventions("orders", 6), Conventions("orders", 6, KeyPlacement("CRC32", is_observed=True))
    with_schema = Conventions("orders", 6, value_schema=TopicSchema(None))
    in_first, unplaced = dict.fromkeys(KEYS[:7], 0), dict.fromkeys(KEYS)
    assert warnings(keyed, placed("CRC32", KEYS, 6)) == warnings(keyed, unplaced) == warnings(empty, in_first, "twin") == []
    assert warnings(with_schema, unplaced, value=b"\0\0\0\0\1data") == warnings(with_schema, unplaced, value=None) == []
    found = [warnings(keyed, in_first), warnings(empty, in_first), warnings(empty, in_first, "elsewhere"), warnings(with_schema, unplaced)]
    assert [list(map(str.__str__, texts)) for texts in found] == snapshot

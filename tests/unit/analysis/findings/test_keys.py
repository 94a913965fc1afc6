"""Tests for the findings about how producers place keys in partitions."""

from collections.abc import Sequence
from types import SimpleNamespace

import pytest
from syrupy.assertion import SnapshotAssertion

from kafkalab.analysis.findings.diagnoses.keys import DIAGNOSES
from kafkalab.analysis.findings.partitioners import HASHES
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel
from kafkalab.engine.telemetry.streams import StreamsFacts, SubtopologyFacts
from tests.support.clients.wire import produce
from tests.unit.analysis.requests.rows import row_of

KEYS = [b"customer-%d" % number for number in range(30)]
NUMBERS = [b"%d" % number for number in range(30)]
LEGACY = "KafkaJS LegacyPartitioner"


class Cluster:
    def __init__(self, **partition_counts: int) -> None:
        self._mirror = ClusterMirror()
        self._mirror.topics.update({topic: SimpleNamespace(partitions=count) for topic, count in partition_counts.items()})
        self._diagnoses = [kind(self._mirror) for kind in DIAGNOSES]
        self._turn = 0

    def write(self, client_id: str, topic: str, partitioner: str, keys: Sequence[bytes] = KEYS, value: bytes | None = None) -> None:
        count = self._mirror.topics[topic].partitions
        for key in keys:
            self._turn += 1
            partition = self._turn % count if partitioner == "round robin" else HASHES[partitioner](key, count)
            request = produce(topic, b"", partition=partition)
            request[2]["topic_data"][0]["partition_data"][0]["records"] = build_batch([Record(0, 0, key, value or b"%d" % self._turn)])
            seen = Seen(row_of(request, client_id=client_id))
            self._mirror.libraries.learn(seen)
            for diagnosis in self._diagnoses:
                diagnosis.on_request(seen)

    def read(self, assignor: str = "range", **more: object) -> None:
        assignment = tuple((topic, 0) for topic in self._mirror.topics)
        member = GroupMemberLevel(member_id="m", instance_id=None, client_id="matcher", client_host="", assignment=assignment)
        usual = {"coordinator_id": 1, "state": "Stable", "generation": 1, "protocol_type": "consumer", "leader_id": "m"}
        self._mirror.groups["matching"] = GroupLevel(**usual, protocol=assignor, members=(member,), **more)

    def findings(self) -> list[Finding]:
        for diagnosis in self._diagnoses:
            diagnosis.review()
            diagnosis.expire_stale()
        return [finding for diagnosis in self._diagnoses for finding in diagnosis.findings.values()]


def test_the_legacy_hash_matches_kafkajs() -> None:
    keys = [b"a", b"ab", b"abc", b"abcd", b"customer-17", b"\xff\xfe\xfd\xfc\xfb"]
    assert [HASHES[LEGACY](key, 1_000) for key in keys] == [815, 235, 907, 264, 65, 309]


@pytest.mark.parametrize("partitioner", HASHES)
@pytest.mark.parametrize("client_id", ["shop", "mobile"], ids=["one client", "two clients"])
def test_two_hash_functions_in_one_topic(partitioner: str, client_id: str) -> None:
    cluster = Cluster(orders=6)
    cluster.write("shop", "orders", "murmur2")
    cluster.write(client_id, "orders", partitioner)
    found = [(finding.kind, finding.client_id, partitioner in finding.text) for finding in cluster.findings()]
    assert found == ([] if partitioner == "murmur2" else [("key-in-two-partitions", client_id, True)])


@pytest.mark.parametrize("partitions", [2, 3, 6])
@pytest.mark.parametrize(("value", "expected"), [(None, [("keys-ignored", "hint")]), (b"same", [])], ids=["round robin", "broadcast"])
def test_any_library_can_ignore_keys(partitions: int, value: bytes | None, expected: list[tuple[str, str]]) -> None:
    cluster = Cluster(orders=partitions)
    cluster.write("rdkafka", "orders", "round robin", KEYS[:25] * 3, value)
    assert [(finding.kind, finding.severity) for finding in cluster.findings()] == expected


@pytest.mark.parametrize(("partitioner", "partitions"), [("CRC32", 6), ("round robin", 6), ("murmur2", 4), ("murmur2", 1)])
def test_a_group_reads_topics_that_place_keys_differently(partitioner: str, partitions: int, snapshot: SnapshotAssertion) -> None:
    cluster = Cluster(orders=6, payments=partitions)
    cluster.write("shop", "orders", "murmur2")
    cluster.write("bank", "payments", partitioner)
    assert not cluster.findings()
    cluster.read()
    (finding,) = cluster.findings()
    assert (finding.kind, finding.group, finding.is_warning) == ("keys-not-copartitioned", "matching", False)
    assert (finding.client_id, finding.text) == snapshot


@pytest.mark.parametrize(
    ("topic", "partitioner", "keys", "assignor"),
    [
        ("payments", "murmur2", KEYS, "range"),
        ("payments", "CRC32", [b"card-%d" % number for number in range(30)], "range"),
        ("payments", "CRC32", NUMBERS, "range"),
        ("payments", "CRC32", KEYS[:4], "range"),
        ("payments", "CRC32", KEYS, "cooperative-sticky"),
        ("orders_retry", "CRC32", KEYS, "range"),
    ],
    ids=["same hash", "other keys", "both count from zero", "few shared keys", "not assigned by number", "retry topic"],
)
def test_topics_that_need_no_copartitioning_or_have_it(topic: str, partitioner: str, keys: list[bytes], assignor: str) -> None:
    cluster = Cluster(orders=6, **{topic: 6})
    cluster.read(assignor)
    cluster.write("shop", "orders", "murmur2", KEYS + NUMBERS)
    cluster.write("bank", topic, partitioner, keys)
    assert not cluster.findings()


def test_a_program_that_uses_both_hashes_is_named_once() -> None:
    cluster = Cluster(orders=6, payments=6)
    cluster.read("range")
    cluster.write("feeder", "orders", "murmur2", KEYS)
    cluster.write("feeder", "payments", "CRC32", KEYS)
    (finding,) = cluster.findings()
    assert finding.text.count("feeder") == 1


@pytest.mark.parametrize(("joined", "severities"), [((("orders", "payments"),), ["warning"]), ((), [])])
def test_a_streams_group_declares_its_joins(joined: tuple[tuple[str, ...], ...], severities: list[str]) -> None:
    cluster = Cluster(orders=6, payments=6)
    cluster.read("sticky", group_type="streams", streams=StreamsFacts(subtopologies=(SubtopologyFacts("0", copartitioned=joined),)))
    cluster.write("shop", "orders", "murmur2", NUMBERS)
    cluster.write("bank", "payments", "CRC32", NUMBERS)
    assert [finding.severity for finding in cluster.findings()] == severities


@pytest.mark.parametrize(("is_broadcast", "severities"), [(False, ["warning"]), (True, [])])
def test_one_key_is_enough_in_a_declared_join(is_broadcast: bool, severities: list[str]) -> None:
    cluster = Cluster(orders=3, customers=3)
    part = SubtopologyFacts("0", copartitioned=(("orders", "customers"),))
    cluster.read("sticky", group_type="streams", streams=StreamsFacts(subtopologies=(part,)))
    cluster.write("kafkajs", "orders", "murmur2", [b"1"])
    if is_broadcast:
        cluster.write("rdkafka", "customers", "round robin", [b"1"] * 3, b"row")
    cluster.write("rdkafka", "customers", "CRC32", [b"1"], b"row")
    assert [finding.severity for finding in cluster.findings()] == severities


@pytest.mark.parametrize(
    ("store", "sources", "keys", "severities"),
    [
        ("customers-STATE-STORE-0000000001", [("orders", "customers")], NUMBERS, ["hint"]),
        ("counts", [("orders", "customers")], NUMBERS, []),
        ("counts", [("orders", "customers")], KEYS, ["hint"]),
        ("counts", [("orders",), ("customers",)], KEYS, []),
    ],
)
def test_a_classic_streams_group_gets_at_most_a_hint(
    store: str, sources: list[tuple[str, ...]], keys: list[bytes], severities: list[str]
) -> None:
    cluster = Cluster(orders=6, customers=6, **{f"matching-{store}-changelog": 6})
    parts = tuple(SubtopologyFacts(str(number), topics) for number, topics in enumerate(sources))
    cluster.read("stream", streams=StreamsFacts(subtopologies=parts))
    cluster.write("shop", "orders", "murmur2", keys)
    cluster.write("crm", "customers", "CRC32", keys)
    assert [finding.severity for finding in cluster.findings()] == severities


@pytest.mark.parametrize(("partitioner", "is_resolved"), [("murmur2", True), ("CRC32", False)])
def test_the_warning_ends_when_the_keys_are_written_to_matching_partitions(partitioner: str, is_resolved: bool) -> None:
    cluster = Cluster(orders=6, payments=6)
    part = SubtopologyFacts("0", copartitioned=(("orders", "payments"),))
    cluster.read("sticky", group_type="streams", streams=StreamsFacts(subtopologies=(part,)))
    cluster.write("shop", "orders", "murmur2", NUMBERS)
    cluster.write("bank", "payments", "CRC32", NUMBERS)
    cluster.findings()
    cluster.write("bank", "payments", partitioner, NUMBERS)
    assert [finding.is_resolved for finding in cluster.findings() if finding.kind == "keys-not-copartitioned"] == [is_resolved]

"""Compares the keys of real Streams applications, whose inputs have the same keys in different partitions."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.engine.telemetry.levels import GroupKey
from tests.support.apache import apache_kafka
from tests.support.clients.program import Program
from tests.support.waiting import wait_for
from tests.support.window.topologies import CLIENT_VERSION, QUICK_GROUPS

pytestmark = [pytest.mark.oracle, pytest.mark.needs_java, pytest.mark.expects_warnings, pytest.mark.timeout(600)]

JOINS = {
    "streams.table": [("declared", "stream", "table")],
    "streams.named": [("declared", "stream", "table")],
    "streams.tables": [("declared", "table", "table")],
    "streams.windows": [("declared", "stream", "stream")],
    "streams.pairs": [("declared", "stream", "stream")],
    "streams.rekeyed": [("declared", "stream", "table")],
    "streams.counts": [("declared", "stream", "unknown")],
    "streams.merge": [],
    "streams.global": [],
    "streams.foreign": [],
    "classic.table": [("stores", "stream", "table")],
    "classic.named": [("assumed", "unknown", "table")],
    "classic.tables": [("stores", "table", "table")],
    "classic.windows": [("stores", "stream", "stream")],
    "classic.pairs": [("stores", "stream", "stream")],
    "classic.rekeyed": [("stores", "stream", "table")],
    "classic.counts": [("assumed", "unknown", "unknown")],
    "classic.merge": [("assumed", "unknown", "unknown")],
    "classic.global": [],
    "classic.foreign": [],
}


@pytest.fixture(scope="module")
def joining_lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    folder = tmp_path_factory.mktemp("joins")
    source = Path(__file__).parents[1] / "java" / "StreamsJoins.java"
    with Lab(brokers=1, controllers=1, port=0, config=QUICK_GROUPS) as lab:
        for topic, partitioner in (("right", "crc32"), ("left", "murmur2")):
            lab.create_topic(topic, partitions=3)
            for key in (b"1", b"2", b"3", b"5", b"8", b"9"):
                lab.produce(topic, key, key=key, partitioner=partitioner)
        jars = apache_kafka.classpath(CLIENT_VERSION, "streams-tests")
        command = apache_kafka.java_client(str(source), lab.bootstrap_servers, str(folder), *JOINS, jars=jars)
        command.insert(1, f"-Djava.io.tmpdir={folder}")
        with Program(command, folder / "joins.log"):
            for name in JOINS:
                lab.wait_for_group(name, timeout=180)
                lab.wait_for_no_lag(name, timeout=180)
            yield lab


@pytest.mark.parametrize("name", JOINS)
def test_only_joins_by_record_key_get_a_cause(joining_lab: Lab, name: str) -> None:
    if name.startswith("streams."):
        wait_for(lambda: joining_lab.hub.view().get(GroupKey(name)).streams.processors or None, "the topology description")
    comparisons = joining_lab.compare_keys(name).comparisons
    assert [(found.basis, found.left.role, found.right.role) for found in comparisons] == JOINS[name]
    cause = None if name == "classic.merge" else "other-partition"
    assert all(found.cause == cause for found in comparisons)
    if comparisons and name not in ("classic.merge", "classic.pairs", "streams.pairs"):
        assert name not in joining_lab.describe().topics, "an inner join has written a result"

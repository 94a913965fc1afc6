"""Tests for rolling, cleaning and reading individual replicas of a running cluster, wherever its nodes run."""

import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from kafkalab import HostError, Lab
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.commands.cluster import parse_order
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record
from kafkalab.engine.telemetry.levels import ReplicaKey
from kafkalab.lab.remote_host import RemoteClusterHost
from tests.support.clients.administration import write

pytestmark = pytest.mark.integration

Host = Lab | RemoteClusterHost
CONFIG = {"log.cleaner.backoff.ms": "3600000", "log.initial.task.delay.ms": "3600000", "log.retention.check.interval.ms": "3600000"}


@pytest.fixture(scope="module", params=["thread", *(pytest.param(mode, marks=pytest.mark.thorough) for mode in ("process", "remote"))])
def host(request: pytest.FixtureRequest) -> Iterator[Host]:
    if request.param == "remote":
        with closing(RemoteClusterHost(ClusterOptions(brokers=2, controllers=1, port=0, config=CONFIG))) as remote:
            remote.start()
            remote.wait_until_ready(120)
            yield remote
    else:
        with Lab(2, 1, isolation=request.param, config=CONFIG) as lab:
            yield lab


def fill(host: Host, topic: str, keys: str, config: dict[str, object], age_ms: int = 0) -> None:
    """Create a topic that is replicated on both brokers, and write one committed record for each letter in ``keys``."""
    host.create_topic(topic, 1, 2, config)
    now_ms = int(time.time() * 1000) - age_ms
    with KafkaClient(host.bootstrap_servers, "test", timeout_s=60, request_timeout_s=60) as client:
        write(client, TopicPartition(topic, 0), [Record(0, now_ms, key.encode(), b"v") for key in keys])
    reader, deadline = host.hub.open_reader(), time.monotonic() + 120
    with closing(reader):
        while {getattr(host.hub.levels().get(ReplicaKey(broker_id, topic, 0)), "high_watermark", 0) for broker_id in (1, 2)} != {len(keys)}:
            assert time.monotonic() < deadline
            reader.drain()
            reader.wait_changed(0.1)


def offsets(host: Host, node_id: int, topic: str) -> list[int]:
    return [cell.offset for cell in host.read_records(node_id, topic, 0, 0, 100).cells]


def test_roll_and_clean_one_replica_and_then_all(host: Host) -> None:
    fill(host, "prices", "abab", {"cleanup.policy": "compact", "min.cleanable.dirty.ratio": 1})
    assert [cell.replaced_by for cell in host.read_records(2, "prices", 0, 0, 100).cells] == [2, 3, -1, -1]
    with pytest.raises(HostError, match=r"prices-0 on broker \d: All records are in the active segment"):
        host.clean_log("prices")
    parse_order("roll-log prices 0").execute(host)
    with pytest.raises(HostError, match="The active segment is empty"):
        host.roll_log("prices")
    assert parse_order("clean-log prices node=2").execute(host) == 2
    assert (offsets(host, 1, "prices"), offsets(host, 2, "prices")) == ([0, 1, 2, 3], [2, 3])
    assert (host.clean_log("prices"), host.clean_log("prices"), offsets(host, 1, "prices")) == (2, 0, [2, 3])
    piece = host.read_batch(1, "prices", 0, 2)
    assert piece.place is not None and Path(piece.place.path).read_bytes() == piece.data
    with pytest.raises(HostError, match="Offset 4 is out of range"):
        host.read_batch(1, "prices", 0, 4)


def test_without_compaction_only_what_has_expired_is_deleted(host: Host) -> None:
    fill(host, "events", "aa", {"retention.ms": 3 * 3_600_000}, age_ms=2 * 3_600_000)
    host.roll_log("events")
    with pytest.raises(HostError, match="not compacted"):
        host.clean_log("events")
    host.alter_topic("events", {"retention.ms": 3_600_000})
    assert (host.clean_log("events"), offsets(host, 1, "events"), offsets(host, 2, "events")) == (0, [], [])


@pytest.mark.parametrize(
    ("name", "arguments", "said"),
    [
        ("roll_log", ("absent",), "Topic 'absent' does not exist"),
        ("clean_log", (["a"],), "topic must be of type str"),
        ("roll_log", ("a", "0"), "partition must be of type int"),
        ("read_records", (1, "absent", 0, 0, 9), "not hosted on this node"),
        ("read_records", (101, "absent", 0, 0, 9), "not hosted on this node"),
        ("read_records", (7, "absent", 0, 0, 9), "Node 7 does not exist"),
        ("read_records", (1, "absent", 0, 0.5, 9), "first_offset must be of type int"),
    ],
)
def test_bad_arguments_are_rejected_and_stop_no_node(host: Host, name: str, arguments: tuple[Any, ...], said: str) -> None:
    with pytest.raises(HostError, match=said):
        getattr(host, name)(*arguments)
    assert {node.state for node in host.describe().nodes} == {"running"}


def test_a_broker_that_does_not_run_is_left_out_or_named(host: Host) -> None:
    fill(host, "stock", "aa", {"cleanup.policy": "compact"})
    with pytest.raises(HostError, match=r"no partition 1\. Use a partition from 0 to 0"):
        host.roll_log("stock", 1)
    with pytest.raises(HostError, match="Node 101 has no replica of stock"):
        host.roll_log("stock", node=101)
    host.pause(2)
    try:
        with pytest.raises(HostError, match="stock-0 on broker 2: The broker is not running \\(state: paused\\)"):
            host.read_records(2, "stock", 0, 0, 9)
        host.roll_log("stock")
        assert host.clean_log("stock") == 1
    finally:
        host.resume(2)
    assert (offsets(host, 1, "stock"), offsets(host, 2, "stock")) == ([1], [0, 1])

"""Tests that Apache Kafka's log directories are either opened correctly or rejected with an explanation."""

import shutil
from collections.abc import Sequence
from pathlib import Path

import pytest
from confluent_kafka import Consumer, TopicPartition

from kafkalab import Lab
from kafkalab.cluster.data_dir.kafka_folder import find_kafka_node, keeping_records
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.ids import uuid_from_text
from kafkalab.engine.log.segments.segment import LOG_SUFFIX
from kafkalab.engine.protocol.metadata_records import RegisterBrokerRecord, encode_record
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.control import ControlType
from kafkalab.engine.record.quorum_records import VoterRecord, control_batch, encode_voters
from tests.support.archives import unpack
from tests.support.clients.consuming import take
from tests.support.golden import ARCHIVES
from tests.support.waiting import wait_for

CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qk"
DIRECTORY_IDS = ("1ImdGscXT_WEYK-5I2xz8Q", "2ImdGscXT_WEYK-5I2xz8Q")
QUICK = {"broker.session.timeout.ms": 1_500, "broker.heartbeat.interval.ms": 300}
# Make retention find expired data immediately.
IMPATIENT = {**QUICK, "log.initial.task.delay.ms": 0, "log.retention.check.interval.ms": 100, "offsets.retention.check.interval.ms": 100}
WAIT_S = 30.0


def read(lab: Lab, topic: str, count: int) -> list[tuple[int, bytes | None]]:
    consumer = Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": "reader", "log_level": 0})
    consumer.assign([TopicPartition(topic, 0, 0)])
    messages = take(consumer, count)
    consumer.close()
    return [(message.offset(), message.value()) for message in messages]


def committed(lab: Lab, group: str, topic: str) -> int:
    consumer = Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": group, "log_level": 0})
    try:
        (place,) = wait_for(lambda: consumer.committed([TopicPartition(topic, 0)], timeout=WAIT_S), "what was committed")
        return int(place.offset)
    finally:
        consumer.close()


@pytest.mark.expects_warnings  # The killed broker's session must expire first.
@pytest.mark.parametrize("end", ["clean", "killed"])
@pytest.mark.real_timeouts
def test_apache_kafka_data_is_readable_across_restarts(end: str, tmp_path: Path) -> None:
    unpack(ARCHIVES[end], tmp_path)
    (folder,) = tmp_path.iterdir()
    seen = []
    for _ in range(2):
        with Lab(data_dir=folder, config=IMPATIENT) as lab:
            assert [(node.node_id, node.is_running) for node in lab.describe().nodes] == [(1, True)]
            assert {"codec-zstd", "rolled", "txn", "compacted"} <= lab.describe().topics.keys()
            assert read(lab, "rolled", 1)[0][0] == 0, "and its first segment"
            assert committed(lab, "group-classic", "rolled") == 100
            seen.append(read(lab, "codec-zstd", 300))
    assert seen[0] == seen[1] and [offset for offset, _ in seen[0]] == list(range(300))
    remembered = find_kafka_node(folder)
    assert remembered is not None and remembered.cluster_id == CLUSTER_ID


@pytest.mark.integration
def test_a_combined_node_directory_opens_as_a_cluster(tmp_path: Path) -> None:
    with Lab(brokers=1, controllers=1, combined=True, data_dir=tmp_path / "lab") as lab:
        lab.create_topic("orders", 1)
    folder = Path(shutil.copytree(tmp_path / "lab" / "node-1", tmp_path / "kafka-logs"))
    with Lab(data_dir=folder) as lab:
        assert "orders" in lab.describe().topics
        with pytest.raises(HostError, match="belongs to a single Apache Kafka node"):
            lab.add_controller()
    assert not [path for path in folder.iterdir() if path.is_dir() and path.name.partition("-")[0] in ("broker", "controller", "node")]


# --- what cannot be started --------------------------------------------------------------------------------


def write_node(folder: Path, *, voters: Sequence[int], brokers: Sequence[int], node_id: int = 1, log_dirs: int = 1) -> None:
    """Write a log directory with just enough metadata to identify it."""
    metadata = folder / "__cluster_metadata-0"
    metadata.mkdir(parents=True)
    write_identity(folder, f"version=1\nnode.id={node_id}\ncluster.id={CLUSTER_ID}\ndirectory.id={DIRECTORY_IDS[0]}\n")
    directories = tuple(uuid_from_text(text) for text in DIRECTORY_IDS)
    quorum = encode_voters([VoterRecord(voter, directories[0], (("CONTROLLER", "localhost", 9093),), 0, 1) for voter in voters])
    registrations = [
        RegisterBrokerRecord(broker_id=broker, incarnation_id=directories[0], broker_epoch=1, log_dirs=directories[:log_dirs])
        for broker in brokers
    ]
    records = [Record(offset, 0, None, encode_record(record)) for offset, record in enumerate(registrations, 1)]
    batches = [control_batch([(ControlType.KRAFT_VOTERS, quorum)], base_offset=0, epoch=1, timestamp_ms=0)]
    batches += [build_batch(records, base_offset=1, leader_epoch=1)] if records else []
    (metadata / f"{0:020}{LOG_SUFFIX}").write_bytes(b"".join(batches))


def write_identity(folder: Path, text: str) -> None:
    (folder / "meta.properties").write_text(f"#\n#Mon Dec 01 10:00:00 UTC 2025\n{text}", encoding="utf-8")


def write_partition(folder: Path) -> None:
    (folder / "orders-0").mkdir(parents=True)
    (folder / "orders-0" / f"{0:020}{LOG_SUFFIX}").write_bytes(build_batch([Record(0, 0, None, b"x")]))


@pytest.mark.parametrize(
    ("shape", "said"),
    [
        (
            {"voters": [1, 2, 3], "brokers": [1]},
            "belongs to node 1 of an Apache Kafka cluster, which cannot start without controllers 2, 3",
        ),
        ({"voters": [7], "brokers": [1]}, "belongs to broker 1 of an Apache Kafka cluster, which cannot start without controller 7"),
        ({"voters": [1], "brokers": [2, 3]}, "belongs to controller 1 of an Apache Kafka cluster; the records are on brokers 2, 3"),
        (
            {"voters": [1], "brokers": [1], "log_dirs": 2},
            "is incomplete: Apache Kafka node 1 needs 2 log directories, and this is only one of them",
        ),
    ],
)
def test_a_partial_cluster_directory_is_rejected_with_a_description(shape: dict[str, list[int]], said: str, tmp_path: Path) -> None:
    folder = tmp_path / "kafka-logs"
    write_node(folder, **shape)  # type: ignore[arg-type]
    write_partition(folder)
    with pytest.raises(HostError) as refused:
        find_kafka_node(folder)
    look = f"kafkalab dump-log --files {folder / 'orders-0'} --print-data-log"
    assert str(refused.value) == f"The data directory {folder} {said}. Choose another directory, or inspect this one with: {look}"


def test_a_zookeeper_mode_kafka_directory_cannot_be_started(tmp_path: Path) -> None:
    write_partition(tmp_path)
    write_identity(tmp_path, "version=0\nbroker.id=4\ncluster.id=x\n")
    with pytest.raises(HostError, match=r"belongs to broker 4 of a ZooKeeper-based Apache Kafka cluster.* dump-log --files"):
        find_kafka_node(tmp_path)
    (tmp_path / "meta.properties").unlink()
    with pytest.raises(HostError, match=r"contains Apache Kafka logs, but no meta\.properties file with a cluster id"):
        find_kafka_node(tmp_path)


def test_one_of_several_log_directories_is_rejected_and_one_that_was_only_formatted_is_taken(tmp_path: Path) -> None:
    write_identity(tmp_path, f"version=1\nnode.id=5\ncluster.id={CLUSTER_ID}\n")
    found = find_kafka_node(tmp_path)
    assert found is not None and [node.node_id for node in found.nodes] == [5]
    write_partition(tmp_path)
    with pytest.raises(HostError, match="Apache Kafka node 5 stores it in another log directory"):
        find_kafka_node(tmp_path)


def test_a_kafkalab_cluster_next_to_a_kafka_node_directory_still_opens(tmp_path: Path) -> None:
    write_node(tmp_path, voters=[1], brokers=[1])
    nodes = '{"1": {"roles": ["broker", "controller"], "broker_port": 1, "controller_port": 2}}'
    (tmp_path / "cluster.json").write_text(
        f'{{"version": 1, "cluster_id": "{CLUSTER_ID}", "host": "127.0.0.1", "nodes": {nodes}}}', encoding="utf-8"
    )
    assert find_kafka_node(tmp_path) is None


def test_a_new_directory_holds_nothing(tmp_path: Path) -> None:
    assert find_kafka_node(tmp_path) is None
    assert find_kafka_node(tmp_path / "not there") is None


def test_records_are_kept_unless_settings_say_otherwise() -> None:
    for_ever = {"log.retention.ms": "-1", "offsets.retention.minutes": "2147483647"}
    assert keeping_records({}) == for_ever
    assert keeping_records({"log.retention.hours": "1"}) == {"offsets.retention.minutes": "2147483647", "log.retention.hours": "1"}

"""Regenerates ``tests/data/golden`` with Apache Kafka: ``python -m tests.support.apache.make_golden``. Needs a JDK and Maven."""

import json
import re
import shutil
import subprocess
import tarfile
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

import msgspec
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from tests.support.apache.apache_kafka import START_TIMEOUT_S, VERSION, java, java_client
from tests.support.apache.apache_tools import Tools
from tests.support.golden import ARCHIVES, BOOTSTRAP_CHECKPOINT, GOLDEN, MANIFEST, Manifest
from tests.support.ports import free_port
from tests.support.waiting import wait_for

CLUSTER_ID: Final = "MkU3OEVBNTcwNTJENDM2Qk"
TIMEOUT_S: Final = 60
FIRST_TIMESTAMP_MS: Final = 1_700_000_000_000
CODECS: Final = ("none", "gzip", "snappy", "lz4", "zstd")
TOPICS: Final = {
    **{f"codec-{codec}": {} for codec in CODECS},
    "rolled": {"segment.bytes": str(1 << 20), "index.interval.bytes": "1024"},
    "append-time": {"message.timestamp.type": "LogAppendTime"},
    "compacted": {"cleanup.policy": "compact", "segment.ms": "1000", "min.cleanable.dirty.ratio": "0", "file.delete.delay.ms": "600000"},
    "txn": {},
}


def server_properties(broker: str, controller: str) -> dict[str, str]:
    listeners = f"PLAINTEXT://{broker},CONTROLLER://{controller}"
    return {
        "node.id": "1",
        "broker.id": "1",
        "process.roles": "broker,controller",
        "listeners": listeners,
        "advertised.listeners": listeners,
        "controller.listener.names": "CONTROLLER",
        "controller.quorum.bootstrap.servers": controller,
        "inter.broker.listener.name": "PLAINTEXT",
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
        "group.initial.rebalance.delay.ms": "0",
        "log.index.size.max.bytes": "65536",
        "min.insync.replicas": "1",
        "offsets.topic.num.partitions": "2",
        "offsets.topic.replication.factor": "1",
        "transaction.state.log.min.isr": "1",
        "transaction.state.log.num.partitions": "2",
        "transaction.state.log.replication.factor": "1",
    }


def format_storage(log_dir: Path, config: dict[str, str], version: str) -> Path:
    """Format a log directory, and return the node's properties file."""
    properties = log_dir.with_suffix(".properties")
    properties.write_text(
        "".join(f"{name}={value}\n" for name, value in {**config, "log.dirs": log_dir.as_posix()}.items()), encoding="utf-8"
    )
    arguments = ("format", "--standalone", "--cluster-id", CLUSTER_ID, "--config", str(properties))
    subprocess.run(java("kafka.tools.StorageTool", *arguments, version=version), check=True, stdout=subprocess.DEVNULL)
    return properties


@contextmanager
def running_node(properties: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Start a node, and kill it when the block exits if it is still running."""
    command = [word.replace("LogLevel=error", "LogLevel=info") for word in java_client("kafka.Kafka", str(properties))]
    log = properties.with_suffix(".log")
    with log.open("w", encoding="utf-8") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            wait_for(lambda: process.poll() is not None or b"Kafka Server started" in log.read_bytes(), "Kafka to start", START_TIMEOUT_S)
            assert process.poll() is None, log.read_text(errors="replace", encoding="utf-8")
            yield process
        finally:
            process.kill()


def create_topics(address: str) -> None:
    admin = AdminClient({"bootstrap.servers": address})
    # Without unlimited retention, a node that opens the fixtures a week later would delete the records.
    topics = [NewTopic(name, 2 if name == "txn" else 1, config={"retention.ms": "-1", **config}) for name, config in TOPICS.items()]
    for created in admin.create_topics(topics).values():
        created.result(TIMEOUT_S)


def flush(producer: Producer) -> None:
    undelivered = producer.flush(TIMEOUT_S)
    assert undelivered == 0, f"{undelivered} records were not delivered"


def write_records(address: str) -> None:
    config = {"bootstrap.servers": address, "enable.idempotence": True, "batch.num.messages": 50, "batch.size": 16_384}
    producer = Producer(config)
    for round_number in range(8):
        # The timestamps are more than segment.ms apart, so each round starts a segment.
        for key in range(50):
            value = None if round_number == 6 and key % 10 == 0 else f"round-{round_number}"
            producer.produce("compacted", value, f"key-{key}", timestamp=FIRST_TIMESTAMP_MS + 2000 * round_number)
        flush(producer)
    for number in range(4000):
        # Fill four segments of the minimum size that Kafka allows. The padding compresses well in the archive.
        producer.produce("rolled", str(number).ljust(900, "."), timestamp=FIRST_TIMESTAMP_MS + number)
    for number in range(20):
        producer.produce("append-time", f"value-{number}")
    flush(producer)
    for codec in CODECS:
        producer = Producer({**config, "compression.type": codec})
        for number in range(300):
            key = None if number % 7 == 0 else f"key-{number}"
            value = None if number % 11 == 0 else f"value-{number}-" * 8
            headers = [("h", b"x"), ("n", None)] if number % 3 == 0 else []
            producer.produce(f"codec-{codec}", value, key, timestamp=FIRST_TIMESTAMP_MS + 1000 * number, headers=headers)
        flush(producer)


def write_transactions(address: str) -> None:
    """Write seven transactions. The producer aborts transactions 0 and 3. The coordinator aborts transaction 6 when it fences the
    producer.
    """
    config = {"bootstrap.servers": address, "transactional.id": "golden-txn"}
    producer = Producer(config)
    producer.init_transactions(TIMEOUT_S)
    for transaction in range(7):
        producer.begin_transaction()
        for number in range(10):
            producer.produce("txn", f"value-{transaction}-{number}", partition=number % 2)
        flush(producer)
        if transaction in (0, 3):
            producer.abort_transaction(TIMEOUT_S)
        elif transaction != 6:
            producer.commit_transaction(TIMEOUT_S)
    Producer(config).init_transactions(TIMEOUT_S)


def commit_offsets(address: str) -> None:
    for protocol in ("classic", "consumer"):
        config = {"group.id": f"group-{protocol}", "group.protocol": protocol, "auto.offset.reset": "earliest", "enable.auto.commit": False}
        with closing(Consumer({"bootstrap.servers": address, **config})) as consumer:
            consumer.subscribe(["rolled"])
            consumer.consume(100, TIMEOUT_S)
            consumer.commit(offsets=[TopicPartition("rolled", 0, 100)], asynchronous=False)


def write_config_descriptions(tools: Tools, address: str) -> None:
    """Save the output of ``kafka-configs --describe --all`` for the broker and for a topic with no overrides. File paths are omitted from
    the broker's output.
    """
    tools.succeed("topics", "--bootstrap-server", address, "--create", "--topic", "defaults")
    describe = ("configs", "--bootstrap-server", address, "--describe", "--all")
    for entity, name in (("broker", "1"), ("topic", "defaults")):
        _heading, *lines = map(str.strip, tools.succeed(*describe, f"--{entity}", name).splitlines())
        kept = sorted(line for line in lines if not line.startswith(("log.dir=", "log.dirs=")))
        (GOLDEN / f"configs-{entity}.txt").write_text("\n".join(kept) + "\n", encoding="utf-8")


def read_end_offsets(tools: Tools, address: str) -> dict[str, int]:
    rows = [line.split(":") for line in tools.succeed("get-offsets", "--bootstrap-server", address).splitlines()]
    return {f"{topic}-{partition}": int(offset) for topic, partition, offset in rows}


def read_metadata_end_offset(tools: Tools, log_dir: Path) -> int:
    dump = tools.succeed("dump-log", "--files", str(max(log_dir.glob("__cluster_metadata-0/*.log"))))
    return int(re.findall(r"lastOffset: (\d+)", dump)[-1]) + 1


def wait_for_checkpoint(file: Path, entry: str) -> None:
    wait_for(lambda: entry in file.read_text(encoding="utf-8").splitlines(), f"'{entry}' in {file.name}", TIMEOUT_S)


def without_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


def archive(log_dir: Path, kind: str) -> None:
    with tarfile.open(ARCHIVES[kind], "w:gz") as tar:
        tar.add(log_dir, kind, filter=without_owner)


def generate(directory: Path, tools: Tools) -> None:
    address = f"127.0.0.1:{free_port()}"
    config = server_properties(address, f"127.0.0.1:{free_port()}")
    log_dir = directory / "logs"
    properties = format_storage(log_dir, config, VERSION)

    with running_node(properties):
        create_topics(address)
        write_records(address)
        write_transactions(address)
        commit_offsets(address)
        write_config_descriptions(tools, address)
        wait_for_checkpoint(log_dir / "cleaner-offset-checkpoint", "compacted 0 350")
        wait_for_checkpoint(log_dir / "replication-offset-checkpoint", "rolled 0 4000")
        end_offsets = read_end_offsets(tools, address)
    archive(log_dir, "killed")
    metadata_end_offsets = {"killed": read_metadata_end_offset(tools, log_dir)}

    with running_node(properties) as process:
        process.terminate()
        process.wait(TIMEOUT_S)
    archive(log_dir, "clean")
    metadata_end_offsets["clean"] = read_metadata_end_offset(tools, log_dir)

    epoch = json.loads((log_dir / ".kafka_cleanshutdown").read_bytes())["brokerEpoch"]
    manifest = Manifest(VERSION, config, end_offsets, metadata_end_offsets, epoch)
    MANIFEST.write_bytes(msgspec.json.format(msgspec.json.encode(manifest)) + b"\n")

    format_storage(directory / "previous", config, "4.3.1")
    shutil.copyfile(directory / "previous" / BOOTSTRAP_CHECKPOINT.name, BOOTSTRAP_CHECKPOINT)


def main() -> None:
    GOLDEN.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as directory, Tools() as tools:
        generate(Path(directory), tools)


if __name__ == "__main__":
    main()

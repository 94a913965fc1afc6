"""Tests that compare the producer, consumer and file-reading tools with Apache Kafka's, using the same arguments."""

import json
import struct
from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.engine.log.reader import PartitionReader
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.testing.pool import discard, start_lab
from tests.support.apache.apache_tools import Said, Tools, run_alone
from tests.support.clients.our_tools import compare, run_tool
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.needs_java

SERIALIZATION = "org.apache.kafka.common.serialization"
FORMATTERS = "--formatter org.apache.kafka.tools.consumer"
FROM_START = "--offset-reset-strategy earliest --acknowledgement-mode sync"
FIRST = "--partition 0 --from-beginning --max-messages"
ALL_COLUMNS = " ".join(
    f"--property print.{name}=true" for name in ("timestamp", "partition", "offset", "delivery", "epoch", "headers", "key")
)
MEASURED = r"[\d.]+(?= records/sec| MB/sec| ms)|(?<=\t)[\d.]+|(?<== )\d+|\d\d:\d\d:\d\d:\d{3}|\d+\.\d{4}(, \d+, \d+,)?"


@pytest.fixture(scope="module")
def kafka() -> Iterator[Tools]:
    with Tools() as tools:
        yield tools


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    lab = start_lab({"brokers": 1, "controllers": 1, "topics": "texts numbers load"})
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": "samples"})
    producer.init_transactions(WAIT_S)
    producer.begin_transaction()
    producer.produce("texts", "주문", "k", headers=[("a", b"1"), ("b", None)])
    producer.produce("texts", None)
    producer.produce("texts", "", "")
    for number in (0.1, -1e10, float("nan")):
        producer.produce("numbers", struct.pack(">d", number), struct.pack(">f", number))
    producer.commit_transaction(WAIT_S)
    run_tool(
        "console-consumer",
        "--bootstrap-server",
        lab.bootstrap_servers,
        "--topic=texts",
        "--group=g",
        "--from-beginning",
        "--max-messages=1",
    )
    yield lab
    discard(lab)


@pytest.mark.parametrize(
    "arguments",
    [
        "--topic texts --from-beginning --max-messages 3",
        "--include te.+ --from-beginning --max-messages 2 --consumer-property group.protocol=consumer --isolation-level read_committed",
        f"--topic texts {FIRST} 3 {ALL_COLUMNS}",
        f"--topic texts {FIRST} 3 {ALL_COLUMNS} --property null.literal=- --property key.separator=| --property print.value=false",
        "--topic texts --partition 0 --offset 1 --max-messages 2 --formatter-property line.separator=;",
        "--topic texts --partition 0 --timeout-ms 100",
        *(
            f"--topic numbers {FIRST} 3 --property print.key=true "
            f"--key-deserializer {SERIALIZATION}.{key}Deserializer --value-deserializer {SERIALIZATION}.{value}Deserializer"
            for key, value in (("Float", "Double"), ("Integer", "Long"), ("Bytes", "Bytes"))
        ),
        f"--topic numbers {FIRST} 3 --value-deserializer {SERIALIZATION}.ShortDeserializer",
        f"--topic numbers {FIRST} 3 --value-deserializer {SERIALIZATION}.ShortDeserializer --skip-message-on-error",
        f"--topic texts {FIRST} 3 {FORMATTERS}.NoOpMessageFormatter",
        f"--topic __consumer_offsets {FIRST} 3 {FORMATTERS}.OffsetsMessageFormatter",
        f"--topic __consumer_offsets {FIRST} 3 {FORMATTERS}.GroupMetadataMessageFormatter",
        f"--topic __transaction_state {FIRST} 4 {FORMATTERS}.TransactionLogMessageFormatter",
        "",
        "--topic texts --offset 1",
        "--topic texts --partition 0 --offset first",
        "--topic texts --partition 0 --group g",
        "--topic texts --group g --command-property group.id=h",
        "--topic texts --from-beginning --command-property auto.offset.reset=latest",
        "--topic texts --isolation-level committed",
        "--topic texts --formatter com.example.Formatter",
        "--topic texts --consumer-property a=b --command-property a=b",
    ],
)
def test_console_consumer(kafka: Tools, lab: Lab, arguments: str) -> None:
    compare(kafka, "console-consumer", f"--bootstrap-server {lab.bootstrap_servers} {arguments}")


LINES = [
    ("--property parse.key=true --property key.separator=:", "".join(f"{'키k' * size}:{size}:v\n" for size in range(20))),
    ("--reader-property parse.key=true --compression-codec --producer-property acks=1", "a\t1\r\nb\t\rc\t3"),
    ("--property parse.key=true --property parse.headers=true --property null.marker=-", "h:1,i:-,\tk\t-\n-\tl\tv\n"),
    ("--property parse.key=true --property parse.headers=true --property ignore.error=true --max-partition-memory-bytes 9", "h\tk\tv\n"),
    ("--property parse.key=true", "a\t1\nno key\nb\t2\n"),
    ("--property parse.headers=true", "h\tv\n"),
    ("--property null.marker=,", ""),
    ("--request-required-acks 2", ""),
    ("--property a=b --reader-property a=b", ""),
]


@pytest.mark.parametrize("case", range(len(LINES)))
def test_console_producer_writes_the_same_records_to_the_same_partitions(kafka: Tools, lab: Lab, case: int) -> None:
    (arguments, lines), brokers = LINES[case], f"--bootstrap-server={lab.bootstrap_servers}"
    topics = [lab.create_topic(f"{side}{case}", 7).name for side in ("AaAa", "BBBB")]
    # Without --sync, Kafka's tool would not send until its JVM exits.
    compare(kafka, "console-producer", f"{brokers} --topic @@{case} --sync --timeout 0 {arguments}", stdin=lines)

    def stored(topic: str) -> list[object]:
        return [[record[2:] for record in PartitionReader(lab.data_dir / "broker-1" / f"{topic}-{n}").records()] for n in range(7)]

    assert stored(topics[0]) == stored(topics[1])


PRODUCE = "producer-perf-test --topic load --num-records 20 --throughput -1"


@pytest.mark.parametrize(
    "line",
    [
        f"{PRODUCE} --record-size 10 --producer-props bootstrap.servers=$B acks=1 --reporting-interval 100000",
        f"{PRODUCE} --payload-monotonic --bootstrap-server $B --warmup-records 5 --transactional-id @@ --reporting-interval 100000",
        f"{PRODUCE} --payload-file $F --payload-delimiter , --bootstrap-server $B --reporting-interval 100000",
        f"{PRODUCE} --payload-file $F.missing --bootstrap-server $B",
        f"{PRODUCE} --bootstrap-server $B",
        f"{PRODUCE} --record-size 0 --bootstrap-server $B",
        f"{PRODUCE} --record-size 1",
        f"{PRODUCE} --record-size 1 --bootstrap-server $B --key-distribution range --record-key-range 3 --reporting-interval 100000",
        f"{PRODUCE} --record-size 1 --bootstrap-server $B --key-distribution random",
        f"{PRODUCE} --record-size 1 --bootstrap-server $B --record-key-range 3",
        f"{PRODUCE} --record-size 1 --bootstrap-server $B --warmup-records 20",
        "consumer-perf-test --bootstrap-server $B --topic texts --messages 3 --timeout 60000",
        "consumer-perf-test --bootstrap-server $B --include tex.s --num-records 3 --timeout 60000 --hide-header --date-format MMM_yy_XXX",
        "consumer-perf-test --bootstrap-server $B --topic texts --num-records 3 --from-latest --timeout 100 --show-detailed-stats",
        "consumer-perf-test --bootstrap-server $B --topic texts",
        "e2e-latency $B latency@@ 5 all 10",
        "e2e-latency --bootstrap-server $B --topic h@@ --num-records 2 --producer-acks 1 --record-size 0 --num-headers 2",
        "e2e-latency $B latency 5 0 10",
        "e2e-latency $B latency",
    ],
)
def test_measuring_tools(kafka: Tools, lab: Lab, tmp_path: Path, line: str) -> None:
    (payloads := tmp_path / "payloads").write_text(",a,,b,", encoding="utf-8")
    compare(kafka, *line.replace("$B", lab.bootstrap_servers).replace("$F", str(payloads)).split(" ", 1), mask=MEASURED)


@pytest.mark.parametrize(
    "line",
    [
        "verifiable-producer --topic verified-@@ --max-messages 3 --repeating-keys 2 --value-prefix 7",
        "verifiable-consumer --topic texts --group-id verified-@@ --max-messages 3 --verbose",
        # Omit renew, because Kafka's tool prints its events in arbitrary order.
        f"verifiable-share-consumer --topic plain --group-id shared-@@ --max-messages 3 --verbose {FROM_START} --ack-pattern accept,reject",
    ],
)
def test_verifiable_tools(lab: Lab, line: str) -> None:
    """Kafka's tools print their last events at JVM exit, and print an event's fields in arbitrary order."""
    line += f" --bootstrap-server {lab.bootstrap_servers}"
    if "producer" in line:
        lab.create_topic("verified-a"), lab.create_topic("verified-b")
    elif "share" in line:
        # Avoid writing a transaction marker, because Kafka's tool would count the marker as an acknowledged record.
        run_tool("console-producer", "--bootstrap-server", lab.bootstrap_servers, "--topic", "plain", stdin="a\nb\nc\n")

    def in_order(fields: dict) -> dict:
        """Acknowledged offsets are a set in Kafka's tool."""
        return {**fields, "offsets": sorted(fields["offsets"])} if "offsets" in fields else fields

    def events(said: Said) -> list[object]:
        lines = said.out.replace("verified-b", "verified-a").splitlines()
        return [said.code, *({**json.loads(line, object_hook=in_order), "timestamp": 0, "avg_throughput": 0} for line in lines)]

    assert events(run_tool(*line.replace("@@", "b").split())) == events(run_alone(*line.replace("@@", "a").split()))


@pytest.mark.parametrize(
    "line",
    [
        f"console-share-consumer --group @@ --max-messages 3 --timeout-ms 60000 {ALL_COLUMNS}",
        "console-share-consumer --reject --release",
        "console-share-consumer --group a --consumer-property group.id=b",
        "share-consumer-perf-test --group perf@@ --messages 3 --timeout 60000 --show-consumer-stats",
    ],
)
def test_share_tools(kafka: Tools, lab: Lab, line: str) -> None:
    for group in ("AaAa", "BBBB", "perfAaAa", "perfBBBB"):
        setting = ("--add-config", "share.auto.offset.reset=earliest")
        assert run_tool("configs", "--bootstrap-server", lab.bootstrap_servers, "--alter", "--group", group, *setting).code == 0
    compare(kafka, *f"{line} --topic texts --bootstrap-server {lab.bootstrap_servers}".split(" ", 1), mask=rf"{MEASURED}|(?m:\d+$)")


def test_storage(kafka: Tools, tmp_path: Path) -> None:
    for side in ("AaAa", "BBBB"):
        (tmp_path / f"{side}.properties").write_text(
            "process.roles=broker,controller\nnode.id=1\ncontroller.listener.names=CONTROLLER\n"
            "listeners=PLAINTEXT://127.0.0.1:1,CONTROLLER://127.0.0.1:2\ncontroller.quorum.bootstrap.servers=127.0.0.1:2\n"
            f"log.dirs={tmp_path / side}\n",
            encoding="utf-8",
        )
    config = f"-c {tmp_path}/@@.properties"
    form = f"format {config} -t MkU3OEVBNTcwNTJENDM2Qg"
    formatting = (f"info {config}", form, f"{form} -s -r 4.1", f"info {config}", f"{form} -s", f"{form} -s -g", f"format {config}")
    for arguments in (*formatting, "random-uuid", "version-mapping -r 3.9", "feature-dependencies -f eligible.leader.replicas.version=1"):
        compare(kafka, "storage", arguments, mask=r"(^|directory.id=)[\w-]{22}(?=[,\n])")


def test_dump_log(kafka: Tools, lab: Lab, tmp_path: Path) -> None:
    partition = b"\2t" + bytes(range(16)) + struct.pack(">ib", 3, 0)
    segment = partition + bytes(range(16, 32)) + b"\0"
    values = (
        b"\1\0\0" + segment + struct.pack(">qqiqqbiqbi", 5, 9, 1, 70, 80, 2, 4, 5, 0, 100) + b"\0\0\1\0\1\1",
        b"\1\1\0" + segment + struct.pack(">iq", 1, 90) + b"\3ab\1\0",
        b"\1\2\0" + partition + struct.pack(">iq", 1, 95) + b"\2\0",
    )
    remote, numbers = tmp_path / f"{0:020}.log", lab.data_dir / "broker-1" / "numbers-0" / f"{0:020}.log"
    remote.write_bytes(build_batch([Record(offset, 1, None, value, ()) for offset, value in enumerate(values)]) + b"torn")
    api = "org.apache.kafka.tools.api"
    for arguments in (
        f"--files {remote} --remote-log-metadata-decoder",
        f"--files {numbers} --key-decoder-class {api}.IntegerDecoder --value-decoder-class {api}.LongDecoder --max-message-size 9999",
        f"--files {numbers},{remote} --deep-iteration",
        "--deep-iteration",
    ):
        compare(kafka, "dump-log", arguments)

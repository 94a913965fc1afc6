"""Tests that the group, transaction, partition and quorum tools match Kafka's output on the same cluster."""

import json
import re
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.engine.common.ids import TopicPartition
from tests.support.apache.apache_tools import Said, Tools
from tests.support.clients.administration import client_of, hourly_topic
from tests.support.clients.operations import (
    OPERATED,
    await_metadata,
    entry,
    file_with,
    partitions_file,
    place,
    results_at,
    run_at,
    stable_group,
    write_in_transaction,
)
from tests.support.clients.our_tools import compare

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
]
LONG = "a-name-that-is-longer-than-its-column"
TRACE = r"(?m)(^(Caused by: )?(org|java|com)\..*\n)+\n\Z|(?<!\n\n)\Z"
"""kafka-reassign-partitions.sh prints stack traces on standard output."""
Same = Callable[..., Said]


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(brokers=3, controllers=1, log_dirs=2, config=OPERATED) as running:
        for name, partitions in {"orders": 13, LONG: 2}.items():
            hourly_topic(running, name, partitions)
            await_metadata(running, name)
        for group in ("idle", LONG, 'two "words"'):
            running.set_offsets(group, {**{f"orders-{n}": n for n in range(12)}, f"{LONG}-1": 7})
        yield running


@pytest.fixture(scope="module")
def kafka() -> Iterator[Tools]:
    with Tools() as tools:
        yield tools


@pytest.fixture
def same(kafka: Tools, lab: Lab) -> Same:
    return lambda name, line, **options: compare(kafka, name, f"--bootstrap-server {lab.bootstrap_servers} {line}", **options)


RESET = "--reset-offsets --group idle --dry-run"
HARMLESS = {
    "consumer-groups": f"""
        --list | --list --state | --list --type | --list --state empty,Stable --type CLASSIC | --list --state Stable
        --describe --all-groups | --describe --group idle --verbose | --describe --group idle --members | --describe --group absent
        --describe --all-groups --state | --describe --group idle --state --verbose | --delete --group absent
        {RESET} --all-topics --to-earliest | {RESET} --topic orders --to-latest | {RESET} --topic orders:3,1 --to-offset 99
        {RESET} --all-topics --shift-by -5 | {RESET} --topic orders --shift-by 1 | {RESET} --topic orders --to-current --export
        {RESET} --topic orders --by-duration PT2H | {RESET} --all-topics --to-datetime 2020-01-01T09:00:00.000+09:00
        {RESET} --topic orders --to-datetime 2999-01-01T00:00:00.000 | {RESET} --topic orders --by-duration 2h
        {RESET} --topic absent --to-latest | {RESET} --topic absent:0 --to-latest | {RESET} --topic orders:13 --to-latest
        {RESET} --topic orders:x --to-latest | {RESET} --topic orders: --to-latest | {RESET} --to-latest | {RESET} --execute
        {RESET} --all-topics --to-latest --to-earliest | --reset-offsets --all-groups --all-topics --to-current --export
        --reset-offsets --all-groups --all-topics --to-latest | --reset-offsets --group absent --all-topics --to-latest
        --delete-offsets --group absent --topic orders | --delete-offsets --group idle --topic absent
        --delete-offsets --group idle --topic orders:99 | --validate-regex a.* | --validate-regex [a | --validate-regex *
        --group idle | --list --group idle | --list --members | --describe --group idle --topic orders
        --describe --group idle --state Stable | --describe --group idle --state --members | --delete --group idle --topic orders""",
    "groups": """
        --list | --list --consumer | --list --share | --list --streams | --list --group-type Classic | --list --protocol connect
        --list --group-type other | --list --share --consumer | --consumer""",
    "share-groups": """
        --list | --list --state | --describe --group idle | --delete --group idle | --delete | --describe | --group idle
        --reset-offsets --group idle | --reset-offsets --group idle --dry-run | --reset-offsets --group idle --dry-run --all-topics
        --reset-offsets --group idle --dry-run --all-topics --to-latest | --delete-offsets --group idle --topic orders""",
    "streams-groups": """
        --list | --list --state | --describe --group idle | --delete --group idle | --delete | --group idle | --list --execute
        --delete-offsets --group idle | --list --delete-all-internal-topics | --delete --group idle --delete-internal-topic a""",
    "get-offsets": """
        --time -1 | --exclude-internal-topics --time earliest | --topic ord.* --partitions 1,10 | --topic orders --time max-timestamp
        --topic orders --time -4 | --topic orders --time latest-tiered | --topic orders --time -6 | --topic orders --time 1700000000000
        --topic orders --time 99999999999999 | --topic-partitions orders:2-4,a.*:1,:11-,orders:-1 | --topic absent | --time soon
        --partitions x | --topic a --topic-partitions b | --topic [""",
    "log-dirs": """
        --describe | --describe --broker-list 3,2 --topic-list orders | --describe --topic-list absent | --describe --broker-list 9
        --describe --broker-list x | --topic-list orders""",
    "leader-election": """
        --election-type preferred --all-topic-partitions | --election-type UNCLEAN --topic orders --partition 1
        --election-type preferred --topic absent --partition 0 | --election-type preferred --topic orders --partition 99
        --all-topic-partitions | --election-type preferred | --election-type preferred --topic orders
        --election-type preferred --all-topic-partitions --partition 0 | --election-type other --all-topic-partitions""",
    "reassign-partitions": "--list | --execute | --generate | --list --verify | --list --throttle 1",
    "metadata-quorum": """
        describe | describe --status --replication | describe --status --human-readable | add-controller | remove-controller -i 1
        remove-controller -i 7 -d AAAAAAAAAAAAAAAAAAABBA --dry-run | remove-controller -i 7 -d AAAAAAAAAAAAAAAAAAABBA
        remove-controller -i 7 -d AAAAAAAAAAAAAAAAAAABBA --dry-run --unregister
        remove-controller -i 7 -d AAAAAAAAAAAAAAAAAAABBA --unregister""",
    "transactions": """
        describe | find-hanging | find-hanging --broker-id 1 --partition 0 | abort --topic orders --partition 0
        abort --topic orders --partition 0 --producer-id 1 | abort --topic orders --partition 0 --start-offset 3""",
}


@pytest.mark.parametrize(
    ("name", "line"),
    [(name, output_line.strip()) for name, text in HARMLESS.items() for output_line in re.split(r"[|\n]", text) if output_line],
)
def test_read_only_commands_match_apache_kafka(same: Same, name: str, line: str) -> None:
    same(name, line)


def test_the_api_versions_of_each_broker(same: Same) -> None:
    """Kafka's tool shuffles the brokers before putting them into a HashMap, so two brokers in the same bucket can be printed in either
    order.
    """
    same("broker-api-versions", "--", any_order=True)


@pytest.mark.parametrize("protocols", [("range", "range"), ("consumer", "consumer"), ("consumer", "range")], ids="-".join)
def test_groups_with_members(same: Same, lab: Lab, protocols: tuple[str, ...]) -> None:
    lab.set_offsets(group := "-".join(protocols), {"orders-1": 5, f"{LONG}-0": 9})
    with stable_group(lab, group, "orders", *protocols):
        for view in ("--offsets", "--members", "--state"):
            same("consumer-groups", f"--describe --group {group} {view}")
            same("consumer-groups", f"--describe --group {group} {view} --verbose")
        for action in ("--delete", "--delete-offsets --topic orders", "--reset-offsets --all-topics --to-latest --execute"):
            same("consumer-groups", f"--group {group} {action}")
        same("groups", "--list")


def test_changes_of_groups(same: Same, tmp_path: Path) -> None:
    for line in (
        "--reset-offsets --topic orders --to-offset 7 --execute",
        "--reset-offsets --execute --from-file " + file_with(tmp_path, "orders,1,20\norders,2,999\n\n"),
        "--reset-offsets --execute --from-file " + file_with(tmp_path, "other,orders,1,20"),
        "--delete-offsets --topic orders:3,10",
        "--describe",
        "--delete --group absent",
        "--reset-offsets --topic orders:0 --to-latest --execute",
        "--delete",
    ):
        same("consumer-groups", f"--group @@ {line}")


@pytest.mark.leaves_sessions
def test_transactions(same: Same, lab: Lab) -> None:
    with client_of(lab) as client:
        for name in ("AaAa", "BBBB", "payments"):
            lab.create_topic(name, 1, 3)
            write_in_transaction(client, TopicPartition(name, 0), f"hangs-{name}", hangs=True)
            write_in_transaction(client, TopicPartition(name, 0), name)
    for line in (
        "list",
        "list --duration-filter 99999999",
        "list --transactional-id-pattern pay.*",
        "describe --transactional-id hangs-AaAa",
    ):
        same("transactions", line)
    same("transactions", "describe --transactional-id payments", mask=r"\d+ +(?=\tpayments-0)")
    same("transactions", "describe --transactional-id absent", same_complaint=False)
    same("transactions", "abort --topic @@ --partition 0 --start-offset 0")
    same("transactions", "describe-producers --topic payments --partition 0")
    same("transactions", "describe-producers --topic payments --partition 0 --broker-id 2")
    for scope in ("--broker-id 1", "--topic payments", "--topic payments --partition 0 --max-transaction-timeout 999"):
        same("transactions", f"find-hanging {scope}", mask=r"9\d +\t\n")
    same("transactions", "forceTerminateTransaction --transactionalId @@")
    same("transactions", "list")


def test_deleting_records(same: Same, lab: Lab, tmp_path: Path) -> None:
    hourly_topic(lab, "trimmed", 3)
    lab.create_topic("compacted", 1, 1, {"cleanup.policy": "compact"})
    entries = [*(entry("trimmed", n, offset=offset) for n, offset in enumerate((5, -1, 99))), entry("compacted", offset=0)]
    # The order of Kafka's output lines varies between JVM runs.
    same("delete-records", f"--offset-json-file {partitions_file(tmp_path, *entries)}", any_order=True)
    for text in ("{", "{}", '{"version":2}', json.dumps({"partitions": entries * 2}), json.dumps({"partitions": [entry("a")]})):
        same("delete-records", f"--offset-json-file {file_with(tmp_path, text)}")


def test_elections(same: Same, lab: Lab, tmp_path: Path) -> None:
    lab.create_topic("elected", 1, 3)

    def prefer_a_follower() -> None:
        with client_of(lab) as client:
            first, *others = client.partition(TopicPartition("elected", 0)).replicas
        place(lab, "elected", *others, first)

    await_metadata(lab, "elected")
    listed = partitions_file(tmp_path, entry("elected"), *(entry("orders", n) for n in range(13)))
    old_option = f"--admin.config {file_with(tmp_path, 'client.id=old')}"
    same("leader-election", f"--election-type preferred --path-to-json-file {listed} {old_option}", prepare=prefer_a_follower)
    same("leader-election", f"--election-type preferred --path-to-json-file {partitions_file(tmp_path, entry('a'), entry('a'))}")


def test_plans(same: Same, lab: Lab, tmp_path: Path) -> None:
    reassign = partial(same, "reassign-partitions", mask=TRACE)
    for topic, brokers in (("orders", "2"), ("orders", "1,1"), ("absent", "1"), ("__consumer_offsets", "1,2")):
        topics = file_with(tmp_path, json.dumps({"topics": [{"topic": topic}]}))
        reassign(f"--generate --topics-to-move-json-file {topics} --broker-list {brokers}")
    for entries in (
        *([entry("orders", replicas=replicas)] for replicas in ([], [1, 1], [9], [1, 2])),
        *([entry("orders", replicas=[1])] * count for count in (0, 2)),
        [entry("orders", 99, replicas=[1])],
        [entry("absent", replicas=[1])],
        [entry("orders", replicas=[1], log_dirs=[])],
    ):
        reassign(f"--execute --disallow-replication-factor-change --reassignment-json-file {partitions_file(tmp_path, *entries)}")


def test_moves(same: Same, kafka: Tools, lab: Lab, tmp_path: Path) -> None:
    reassign = partial(same, "reassign-partitions")
    hourly_topic(lab, "moved", 1)
    place(lab, "moved", 1)
    plan = "--reassignment-json-file " + partitions_file(tmp_path, entry("moved", replicas=[2]))
    reassign(f"--verify {plan}")
    reassign(
        f"--execute {plan} --throttle 9999999 --replica-alter-log-dirs-throttle 9999999",
        prepare=lambda: place(lab, "moved", 3),
        mask=r'(?<=dirs":).*',
    )
    place(lab, "moved", 2)
    reassign(f"--verify {plan} --preserve-throttles")
    reassign(f"--cancel {plan}")
    for directory in results_at(lab.bootstrap_servers, "log-dirs --describe --broker-list 2 --topic-list moved"):
        dirs = "--reassignment-json-file " + partitions_file(tmp_path, entry("moved", replicas=[2], log_dirs=[directory["log_dir"]]))
        reassign(f"--verify {dirs}")
        if directory["partitions"]:
            reassign(f"--execute {dirs}")
    lab.isolate(1, 2)
    try:
        plan = "--reassignment-json-file " + partitions_file(tmp_path, entry("moved", replicas=[1]))
        start = partial(run_at, lab.bootstrap_servers, f"reassign-partitions --execute {plan}")
        for line in ("--list", f"--verify {plan}", f"--execute {plan}", f"--cancel {plan}"):
            reassign(line, prepare=start)
        for line in ("--list", f"--cancel --preserve-throttles {plan}"):
            compare(kafka, "reassign-partitions", f"--bootstrap-controller {lab.describe().node(101).address} {line}", prepare=start)
    finally:
        lab.heal()


def test_quorum(same: Same, kafka: Tools, lab: Lab, tmp_path: Path) -> None:
    moving = r"(?<=\t)\d+( ms ago)? *(?=\t)|(?<=HighWatermark: {10})\d+"
    for view in ("--status", "--replication", "--re --hu"):
        same("metadata-quorum", f"describe {view}", mask=moving)
        compare(kafka, "metadata-quorum", f"--bootstrap-controller {lab.describe().node(101).address} describe {view}", mask=moving)
    (tmp_path / "meta.properties").write_text(
        f"version=1\nnode.id=101\ncluster.id={lab.cluster_id}\ndirectory.id=AAAAAAAAAAAAAAAAAAABBA", encoding="utf-8"
    )
    lines = ["node.id=101", "process.roles=controller", f"log.dirs={tmp_path}", "controller.listener.names=controller"]
    lines.append(f"listeners=CONTROLLER://{lab.describe().node(101).address}")
    for count in range(len(lines) + 1):
        settings = file_with(tmp_path, "\n".join(lines[:count]))
        same("metadata-quorum", f"--command-config {settings} add-controller --dry-run")
    same("metadata-quorum", f"--command-config {settings} add-controller")

"""Tests for the effects and error explanations of the group, transaction, partition and quorum tools."""

from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from kafkalab import Lab
from kafkalab.client.configs import own_values
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.client.reassignments import THROTTLED_RATES, THROTTLED_REPLICAS
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from tests.support.apache.apache_tools import Said
from tests.support.clients.administration import client_of, hourly_topic, offsets_of, until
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
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

Run = Callable[[str], Said]
Results = Callable[[str], list[Any]]


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(brokers=2, controllers=1, log_dirs=2, config={**OPERATED, "min.insync.replicas": 1}) as running:
        hourly_topic(running, "orders")
        await_metadata(running, "orders")
        running.set_offsets("billing", {"orders-0": 20})
        yield running


@pytest.fixture
def run(lab: Lab) -> Run:
    return partial(run_at, lab.bootstrap_servers)


@pytest.fixture
def results(lab: Lab) -> Results:
    return partial(results_at, lab.bootstrap_servers)


def test_lag_is_printed_in_kafkas_columns(run: Run) -> None:
    assert run("consumer-groups --describe --group billing").out.splitlines() == [
        "",
        (
            "GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             "
            "CONSUMER-ID     HOST            CLIENT-ID"
        ),
        "billing         orders          0          20              50              30              -               -               -",
    ]


@pytest.mark.parametrize(
    ("target", "offset"),
    list(
        {
            "to-earliest": 0,
            "to-latest": 50,
            "to-current": 20,
            "to-offset 99": 50,
            "shift-by -3": 17,
            "by-duration pt1h60m": 30,
            "to-datetime 2020-01-01": 0,
            "to-datetime 2999-01-01T00:00:00.000+09": 50,
        }.items()
    ),
)
def test_a_reset_changes_offsets_only_when_executed(run: Run, lab: Lab, target: str, offset: int) -> None:
    lab.set_offsets("reset", {"orders-0": 20})
    line = f"consumer-groups --reset-offsets --group reset --all-topics --{target}"
    assert run(f"{line} --export").out == f"orders,0,{offset}\n\n"
    assert offsets_of(lab, "reset") == {"orders-0": 20}
    run(f"{line} --execute")
    assert offsets_of(lab, "reset") == {"orders-0": offset}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be"])
def test_an_export_of_several_groups_restores_them(run: Run, lab: Lab, tmp_path: Path, encoding: str) -> None:
    lab.set_offsets("결제, 1", {"orders-0": 3})
    lab.set_offsets("second", {"orders-1": 4})
    reset = "consumer-groups --reset-offsets --group '결제, 1' --group second"
    backup = file_with(tmp_path, run(f"{reset} --all-topics --to-current --export").out.replace("\n", "\r\n"), encoding)
    run(f"{reset} --all-topics --to-latest --execute")
    run(f"{reset} --from-file {backup} --execute")
    assert [offsets_of(lab, "결제, 1"), offsets_of(lab, "second")] == [{"orders-0": 3}, {"orders-1": 4}]


def test_a_reset_says_that_it_creates_a_missing_group(run: Run, lab: Lab) -> None:
    line = "consumer-groups --reset-offsets --group newcomer --topic orders:0 --to-offset 7 --execute"
    assert "Group 'newcomer' does not exist yet. Resetting its offsets with --execute creates it." in run(line).err
    assert offsets_of(lab, "newcomer") == {"orders-0": 7}
    assert "does not exist" not in run(line).err


def test_no_group_is_reset_if_the_plan_for_one_fails(run: Run, lab: Lab) -> None:
    lab.set_offsets("a", {"orders-0": 3})
    assert run("consumer-groups --reset-offsets --group a --group b --topic orders:0 --shift-by 1 --execute").code == 1
    assert offsets_of(lab, "a") == {"orders-0": 3}


@pytest.mark.parametrize("protocol", ["range", "consumer"])
def test_a_group_with_members_is_described_and_left_alone(run: Run, results: Results, lab: Lab, protocol: str) -> None:
    group = f"consumer-groups --group {protocol}"
    with stable_group(lab, protocol, "orders", protocol):
        (member,) = results(f"{group} --describe --members")
        assert (member["client_id"], member["current_assignment"]) == ("client-0", [entry("orders", 0), entry("orders", 1)])
        assert results(f"{group} --describe --state")[0]["members"] == 1
        assert {"group": protocol, "state": "Stable"} in results("consumer-groups --list --state stable")
        for action in ("--delete", "--delete-offsets --topic orders", "--reset-offsets --topic orders --to-latest --execute"):
            assert "Stop the group's members" in run(f"{group} {action}").err
            assert run(f"{group} {action} --json").code == 1


def test_deleting_offsets_and_groups(run: Run, results: Results, lab: Lab) -> None:
    lab.set_offsets("old", {"orders-0": 1, "orders-1": 2})
    run("consumer-groups --delete --group old --dry-run")
    run("share-groups --delete --group old")
    run("consumer-groups --delete-offsets --group old --topic orders:0")
    assert offsets_of(lab, "old") == {"orders-1": 2}
    assert results("consumer-groups --delete --group old") == [{"group": "old", "error": None}]
    assert {group["group"] for group in results("groups --list --consumer")} & {"old", "billing"} == {"billing"}


@pytest.mark.parametrize(
    ("line", "status", "cause"),
    [
        ("consumer-groups --describe --group biling", 0, "Did you mean billing?"),
        ("consumer-groups --reset-offsets --group billing --topic order --to-latest", 0, "Did you mean orders?"),
        ("consumer-groups --reset-offsets --group billing --topic orders:2 --to-latest", 0, "numbered from 0 to 1"),
        ("consumer-groups --reset-offsets --group billing --all-topics --by-duration P1M", 0, "PT30M"),
        ("consumer-groups --reset-offsets --group billing --all-topics --to-datetime 1701010100000", 0, "+09:00"),
        ("streams-groups --describe --group billing", 1, "kafka-consumer-groups.sh"),
        ("get-offsets --topic orders --time 1700000000", 0, "Did you mean 1700000000000?"),
        ("get-offsets --topic orders --partitions 5", 1, "numbered from 0 to 1"),
        ("log-dirs --describe --broker-list localhost:9092", 1, "takes the ids of brokers"),
        ("leader-election --election-type unclean --all-topic-partitions", 0, "Nothing to elect"),
        ("transactions abort --topic orders --partition 0 --start-offset 1", 1, "No transaction is open"),
        ("metadata-quorum remove-controller -i 101 -d AAAAAAAAAAAAAAAAAAABBA", 1, "kraft.version 1"),
    ],
)
def test_causes_go_to_stderr(run: Run, line: str, status: int, cause: str) -> None:
    said = run(line)
    assert said.code == status
    assert cause in said.err


def test_the_apis_of_a_broker_are_listed_with_their_versions(results: Results) -> None:
    apis = {api["name"]: api["max_version"] for api in results("broker-api-versions")[0]["apis"]}
    assert apis["ShareGroupHeartbeat"] == 1
    assert apis["Fetch"] == API_SPECS[ApiKey.FETCH].max_version


def test_records_are_deleted_where_the_offset_fits(run: Run, lab: Lab, tmp_path: Path) -> None:
    hourly_topic(lab, "trimmed", 3)
    await_metadata(lab, "trimmed")
    offsets = partitions_file(tmp_path, *(entry("trimmed", n, offset=offset) for n, offset in enumerate((5, 99, -1))))
    assert "trimmed-1 must be from 0 to 50" in run(f"delete-records --offset-json-file {offsets}").err
    assert run("get-offsets --topic-partitions trim.*:-2,trimmed:2 --time -2").out == "trimmed:0:5\ntrimmed:1:0\ntrimmed:2:50\n"


def test_transactions_are_found_and_ended(run: Run, results: Results, lab: Lab) -> None:
    lab.create_topic("payments", 1, 1)
    await_metadata(lab, "payments")
    with client_of(lab) as client:
        write_in_transaction(client, partition := TopicPartition("payments", 0), "hanging", hangs=True)
        write_in_transaction(client, partition, "slow")
        assert results("transactions describe --transactional-id slow")[0]["topic_partitions"] == ["payments-0"]
        assert [transaction["transaction_state"] for transaction in results("transactions list --transactional-id-pattern s.*")] == [
            "Ongoing"
        ]
        (advice,) = run("transactions find-hanging --topic payments").err.splitlines()
        assert run(f"transactions {advice.removeprefix('Hint: To abort it: ')}").code == 0
        assert list_offsets(client, {partition: LATEST}, read_committed=True)[partition].offset == 1
    assert run("transactions forceTerminateTransaction --transactionalId slow").code == 0
    producers = results("transactions describe-producers --topic payments --partition 0")
    assert [producer["current_transaction_start_offset"] for producer in producers] == [None, None]


def test_a_generated_plan_is_throttled_cancelled_and_completed(run: Run, results: Results, lab: Lab, tmp_path: Path) -> None:
    hourly_topic(lab, "moved", 1)
    place(lab, "moved", 1)
    topics = file_with(tmp_path, '{"topics":[{"topic":"moved"}]}')
    generate = f"reassign-partitions --generate --broker-list 2 --topics-to-move-json-file {topics} --json"
    reassign = f"reassign-partitions --reassignment-json-file {file_with(tmp_path, plan := run(generate).out, 'utf-16')}"
    with client_of(lab) as client:
        lab.isolate(1, 2)
        try:
            assert results(f"{reassign} --execute --throttle 9999999")[0]["partitions"][0]["replicas"] == [1]
            until(
                lambda: own_values(client, "moved", THROTTLED_REPLICAS) == dict(zip(THROTTLED_REPLICAS, ("0:1", "0:2"), strict=True)),
                client,
            )
            until(lambda: own_values(client, 2, THROTTLED_RATES), client)
            assert "moved-0: replicas: 2,1. adding: 2. removing: 1." in run("reassign-partitions --list").out
            assert "Use --additional" in run(f"{reassign} --execute").out
            assert run(generate).out == plan
            assert results(f"{reassign} --cancel --preserve-throttles") == [entry("moved", cancelled=True)]
        finally:
            lab.heal()
        run(f"{reassign} --execute")
        until(lambda: results(f"{reassign} --verify")[0]["status"] == "completed", client)
        until(lambda: not own_values(client, "moved", THROTTLED_REPLICAS) and not own_values(client, 2, THROTTLED_RATES), client)


def test_a_replica_moves_to_another_directory(run: Run, results: Results, lab: Lab, tmp_path: Path) -> None:
    hourly_topic(lab, "shelved", 1)
    place(lab, "shelved", 1)
    (target,) = (
        log_dir["log_dir"] for log_dir in results("log-dirs --describe --broker-list 1 --topic-list shelved") if not log_dir["partitions"]
    )
    wrong, right = (partitions_file(tmp_path, entry("shelved", replicas=[1], log_dirs=[log_dir])) for log_dir in (f"{target}x", target))
    assert target in run(f"reassign-partitions --execute --reassignment-json-file {wrong}").err
    assert run(f"reassign-partitions --execute --reassignment-json-file {right}").code == 0
    wait_for(lambda: "completed successfully" in run(f"reassign-partitions --verify --reassignment-json-file {right}").out, "the move")


def test_the_preferred_replica_is_elected(results: Results, lab: Lab) -> None:
    lab.create_topic("elected", 1, 2)
    leader = lab.describe().leader("elected", 0)
    place(lab, "elected", 3 - leader, leader)
    for is_needed in (True, False):
        assert results("leader-election --election-type preferred --topic elected --partition 0")[0]["elected"] is is_needed


def test_quorum(results: Results, lab: Lab) -> None:
    (status,) = results("metadata-quorum describe --status")
    assert (status["cluster_id"], status["leader_id"], status["max_follower_lag"]) == (lab.cluster_id, 101, 0)
    assert results("metadata-quorum describe --replication")[0]["status"] == "Leader"


@pytest.mark.thorough
def test_a_voter_is_removed_and_added_again(tmp_path: Path) -> None:
    with Lab(brokers=1, controllers=1) as lab:
        lab.add_controller()
        run = partial(results_at, lab.bootstrap_servers)
        (status,) = run("metadata-quorum describe --status")
        voter = next(candidate for candidate in status["current_voters"] if candidate["id"] != status["leader_id"])
        run(f"metadata-quorum remove-controller -i {voter['id']} --controller-directory-id={voter['directory_id']}")
        assert voter not in run("metadata-quorum describe --status")[0]["current_voters"]
        (tmp_path / "meta.properties").write_text(f"directory.id={voter['directory_id']}", encoding="utf-8")
        settings = f"node.id={voter['id']}\nlisteners={voter['endpoints'][0]}\nlog.dirs={tmp_path.as_posix()}\n"
        config = file_with(tmp_path, settings + "process.roles=controller\ncontroller.listener.names=CONTROLLER")
        wait_for(lambda: run(f"metadata-quorum --command-config {config} add-controller") == [{**voter, "dry_run": False}], "the addition")
        assert voter in run("metadata-quorum describe --status")[0]["current_voters"]

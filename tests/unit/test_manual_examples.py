"""Tests that the manual's Python and lesson examples do what their pages say. ``test_guides.py`` runs the console blocks."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Producer
from generators.guides import example_cluster

from kafkalab import Lab
from kafkalab.analysis.recording.file import open_recording
from kafkalab.copy import CopyOptions, CopySide, plan_copy, run_copy
from kafkalab.learn.lessons.reader import read_lesson
from tests.support.lessons import lesson_file

MANUAL = Path(__file__).parents[2] / "resources" / "manual"


def example(page: str, containing: str) -> str:
    """Return the page's only code block that contains a text."""
    blocks = re.findall(r"^```\w+\n(.*?)^```$", (MANUAL / page).read_text(encoding="utf-8"), re.DOTALL | re.MULTILINE)
    (block,) = (block for block in blocks if containing in block)
    return block


def run_my_program(bootstrap_servers: str) -> None:
    """Stand in for the reader's own program, which several examples call."""
    with Producer({"bootstrap.servers": bootstrap_servers, "client.id": "shop", "socket.timeout.ms": 2000, "log_level": 0}) as producer:
        producer.produce("orders", "2 coffees")
        producer.produce("payments", "4 euros")


def run(code: str, **names: Any) -> dict[str, Any]:
    """Run an example, and return its variables."""
    variables = {"run_my_program": run_my_program, **names}
    exec(code, variables)
    return variables


@pytest.fixture(autouse=True)
def in_own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1) as lab:
        lab.create_topic("orders", partitions=1)
        yield lab


@pytest.mark.integration
def test_a_client_connects(lab: Lab) -> None:
    run(example("connect-a-client.md", "Producer").replace("localhost:9092", lab.bootstrap_servers))
    assert lab.ledger("orders").acknowledged == 1


@pytest.mark.integration
@pytest.mark.parametrize("page", ["authorization.md", "secure-a-cluster.md"])
def test_a_user_writes_to_a_secure_cluster(page: str, capsys: pytest.CaptureFixture[str]) -> None:
    run(example(page, "Lab(secure=True)"))
    assert capsys.readouterr().out == "1\n"


@pytest.mark.real_timeouts
def test_the_ledger_counts_a_duplicate(capsys: pytest.CaptureFixture[str]) -> None:
    run(example("ledger.md", "break_client"))
    assert capsys.readouterr().out == "1 0\n1 [(0, 1)]\n"


@pytest.mark.integration
def test_requests_are_listed_and_exported(capsys: pytest.CaptureFixture[str]) -> None:
    run(example("requests.md", "export_requests"))
    assert capsys.readouterr().out.startswith("shop ")
    assert b"4 euros" in Path("requests.pcapng").read_bytes()


@pytest.mark.integration
def test_requests_are_filtered(lab: Lab) -> None:
    lab.add_rule("Produce", topic="orders", error="NOT_ENOUGH_REPLICAS", times=1)
    run_my_program(lab.bootstrap_servers)
    found = run(example("requests.md", "failed_writes"), lab=lab)
    assert "NOT_ENOUGH_REPLICAS" in [row.error for row in found["failed_writes"]]
    assert {row.api for row in found["carrying_a_value"]} == {"Produce"}


@pytest.mark.real_timeouts
def test_a_rule_is_used_in_a_test(lab: Lab) -> None:
    run(example("rules.md", "def test_"))["test_a_response_is_lost"](lab)
    assert lab.ledger("orders").duplicated > 0


@pytest.mark.integration
def test_a_rule_ends_with_its_block(lab: Lab) -> None:
    run(example("rules.md", "probability=0.2"), lab=lab)
    assert len(lab.rules()) == 1


@pytest.mark.integration
def test_a_failure_is_noted_in_a_recording() -> None:
    run(example("recordings.md", "note_failure"), Lab=Lab)
    about = open_recording(Path("run.kafkalab")).about
    assert about.failure_ms is not None
    assert not about.has_contents


@pytest.mark.integration
def test_a_record_is_traced(capsys: pytest.CaptureFixture[str]) -> None:
    with example_cluster() as lab:
        run(example("trace-a-record.md", "lab.trace("), lab=lab)
    lines = [line.split() for line in capsys.readouterr().out.splitlines()]
    assert lines[0][:2] == ["orders", "42"]
    assert lines[1:] == [["billing", "not-fetched"]]


@pytest.mark.integration
def test_a_copy_reports_the_lines_that_are_shown() -> None:
    with Lab(brokers=3, controllers=1, config={"offsets.topic.num.partitions": 1}) as source, Lab(brokers=1, controllers=1) as target:
        source.create_topic("orders", partitions=1, replication_factor=3, config={"retention.ms": "3600000"})
        for number in range(3):
            source.produce("orders", f"order {number}")
        source.set_offsets("billing", {"orders-0": 2})
        plan = plan_copy(CopySide.of(source), CopySide.of(target), CopyOptions(records=True, groups=["billing"]))
        printed = [*plan.lines(), *run_copy(plan).lines()]
    assert set(example("copy-between-clusters.md", "The copy is complete").splitlines()) <= set(printed)


@pytest.mark.thorough
@pytest.mark.expects_warnings
@pytest.mark.parametrize(("containing", "is_zookeeper_mode"), [("lab.isolate(", True), ("roll_back_migration", False)])
def test_zookeeper_is_disturbed_and_migrated(containing: str, is_zookeeper_mode: bool) -> None:
    code = example("zookeeper-mode.md", containing) + "    connect_string = lab.zookeeper_connect\n"
    assert bool(run(code)["connect_string"]) is is_zookeeper_mode


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.expects_warnings
def test_a_connect_worker_is_killed_and_restarted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KAFKALAB_JARS", str(tmp_path / "jars"))
    found = run(example("kafka-connect.md", "start_connect") + "    restarted = lab.java_programs[worker.name]\n")
    assert found["restarted"].pid != found["worker"].pid


@pytest.mark.parametrize(
    ("page", "containing", "key"),
    [("writing-lessons.md", "try remove-members", ""), ("built-in-clients.md", "crash-program billing", "do: ")],
)
def test_lesson_commands_are_accepted(page: str, containing: str, key: str, tmp_path: Path) -> None:
    commands = "".join(key + line for line in example(page, containing).splitlines(keepends=True))

    text = f"# Title\n\n## Step\n\nText\n\n~~~\n{commands}until: log-end orders > 0\n~~~\n"
    (step,) = read_lesson(lesson_file(tmp_path, text)).steps
    assert len(step.do) == 3


def test_lesson_conditions_are_accepted(tmp_path: Path) -> None:
    lines = example("writing-lessons.md", "expect: new committed").splitlines()
    steps = [f"## Step\n\nText\n\n~~~\ndo: heal\nuntil:{line.partition(':')[2]}\n~~~\n" for line in lines]
    assert len(read_lesson(lesson_file(tmp_path, "\n".join(["# Title\n", *steps]))).steps) == 3

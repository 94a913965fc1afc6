"""Tests that the audit fails an application that does not wait for the followers, and passes one that does."""

import sys
from pathlib import Path

import pytest

from tests.support.audits import audited

pytestmark = pytest.mark.timeout(600)

HERE = Path(__file__).parent
FAULT = "unreplicated-write"
JOB = ("--topic", "invoices:3", "--watch", "100")
SERVICE = ("--topic", "invoices:3", "--topic", "orders:3", "--feed", "orders", "--records", "36", "--watch", "6")
WRITES_THREE_TOPICS = """
import os
from confluent_kafka import Producer
for topic, acks in (("invoices", "all"), ("local", 1), ("metrics", 1)):
    producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "acks": acks})
    producer.produce(topic, b"first")
    producer.flush()
"""


def application(library: str, acks: str, work: str) -> tuple[str, ...]:
    return ("--", sys.executable, str(HERE / "acks.py"), library, acks, work)


def variants(acks: str) -> list[object]:
    """Combine each library with a short job, a longer job and a service. Only the first combination runs outside the thorough suite."""
    first, *others = [(library, acks, work) for library in ("confluent-kafka", "kafka-python", "aiokafka") for work in ("1", "60", "copy")]
    return [first, *(pytest.param(*other, marks=pytest.mark.thorough) for other in others)]


@pytest.mark.parametrize(("library", "acks", "work"), [*variants("0"), *variants("1")])
def test_a_producer_that_does_not_wait_for_followers_loses_records(tmp_path: Path, library: str, acks: str, work: str) -> None:
    options = SERVICE if work == "copy" else JOB
    text, cases = audited(tmp_path, 1, *options, "--fault", FAULT, *application(library, acks, work))
    assert cases[FAULT]["comparisons"][-1]["missing"] > 0, text
    assert f"acks={acks}" in cases[FAULT]["cause"], text
    assert "status ok" not in text.partition("FAILED")[2]


@pytest.mark.parametrize(("library", "acks", "work"), variants("all"))
def test_a_producer_with_acks_all_recovers(tmp_path: Path, library: str, acks: str, work: str) -> None:
    options = SERVICE if work == "copy" else JOB
    text, cases = audited(tmp_path, 0, *options, "--fault", FAULT, *application(library, acks, work))
    assert cases[FAULT]["verdict"] == "recovered", text
    assert cases[FAULT]["ledger"]["lost"] == 0


@pytest.mark.thorough
def test_a_transactional_service_stays_exactly_once(tmp_path: Path) -> None:
    text, cases = audited(
        tmp_path, 0, *SERVICE, "--expect", "exactly-once", "--fault", FAULT, "--", sys.executable, str(HERE / "careful.py")
    )
    assert cases[FAULT]["verdict"] == "recovered", text


@pytest.mark.thorough
def test_the_default_faults_catch_acks_1(tmp_path: Path) -> None:
    text, cases = audited(tmp_path, 1, *JOB, "--jobs", "3", *application("confluent-kafka", "1", "1"))
    assert [name for name, case in cases.items() if case["verdict"] == "failed"] == [FAULT], text
    assert sum(line.startswith("not applicable") for line in text.splitlines()) == 1
    assert cases["failed-commit"]["text"] not in text


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("outputs", "status", "verdict"),
    [((), 1, "failed"), (("--output", "invoices"), 0, "recovered"), (("--output", "local"), 3, "not applicable")],
)
def test_the_fault_targets_a_compared_topic_that_can_lose_records(
    tmp_path: Path, outputs: tuple[str, ...], status: int, verdict: str
) -> None:
    # The topic metrics is created by its first write.
    options = (*JOB, "--topic", "local:1:1", *outputs, "--fault", FAULT)
    text, cases = audited(tmp_path, status, *options, "--", sys.executable, "-c", WRITES_THREE_TOPICS)
    assert cases[FAULT]["verdict"] == verdict, text

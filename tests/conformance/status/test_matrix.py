"""Tests the status of real services, each in its own process. One test covers a whole run, and reports every wrong cell."""

from pathlib import Path

import pytest

from tests.conformance.status import bugs, failover
from tests.conformance.status.run import running

pytestmark = pytest.mark.timeout(1800)

ORACLE = [pytest.mark.oracle]
JAVA = [pytest.mark.oracle, pytest.mark.needs_java]


@pytest.mark.parametrize(
    ("libraries", "hold_s"),
    [
        pytest.param(["confluent-kafka", "kafka-python"], 6, marks=pytest.mark.real_timeouts, id="python"),
        pytest.param(["confluent-kafka", "kafka-python"], 45, marks=ORACLE, id="python-longer"),
        pytest.param(["kafkajs"], 45, marks=ORACLE, id="node"),
        pytest.param(["kafka-go", "franz-go"], 45, marks=ORACLE, id="go"),
        pytest.param(["spring-boot"], 45, marks=JAVA, id="java"),
        pytest.param(["share-consumer"], 35, marks=ORACLE, id="share"),
        pytest.param(["sink-connector"], 15, marks=JAVA, id="connect"),
    ],
)
def test_each_bug_has_its_status(libraries: list[str], hold_s: float, tmp_path: Path) -> None:
    with running(bugs.cells(libraries), tmp_path, brokers=1) as run:
        bugs.start_bugs(run)
        bugs.await_statuses(run, hold_s)
        wrong = bugs.wrong_cells(run)
    assert not wrong, "\n\n".join(wrong)


@pytest.mark.expects_warnings
@pytest.mark.parametrize(
    "libraries",
    [
        pytest.param(["confluent-kafka", "kafka-python", "faststream"], marks=ORACLE, id="python"),
        pytest.param(["kafkajs"], marks=ORACLE, id="node"),
        pytest.param(["kafka-go", "franz-go"], marks=ORACLE, id="go"),
        pytest.param(["spring-boot", "quarkus", "kafka-streams"], marks=JAVA, id="java"),
        pytest.param(["share-consumer"], marks=ORACLE, id="share"),
        pytest.param(["sink-connector"], marks=JAVA, id="connect"),
    ],
)
def test_correct_services_look_correct_through_a_kill_and_a_rebalance(libraries: list[str], tmp_path: Path) -> None:
    with running([(library, "correct") for library in libraries], tmp_path, brokers=3) as run:
        failover.go_through_faults(run)
        failover.await_ok(run)
        wrong = failover.wrong_services(run)
    assert not wrong, "\n\n".join(wrong)

"""Tests that a rebalance or a killed coordinator causes no findings for applications with default settings."""

import copy
import shutil
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.analysis.findings.libraries import AIOKAFKA, JAVA, KAFKA_GO, KAFKA_PYTHON, KAFKAJS, LIBRDKAFKA, SARAMA, Libraries
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.telemetry.findings import Finding
from tests.conformance.conftest import PATIENT_FAILOVER
from tests.support.apache import apache_kafka
from tests.support.clients import healthy
from tests.support.clients.copy_samples import contents, read_topic
from tests.support.clients.program import Program
from tests.support.thorough import thorough
from tests.support.waiting import wait_for

PARTITIONS = 3
WAIT_S = 120
SOURCES = Path(__file__).with_name("applications")
GO_MODULES = {KAFKA_GO: "github.com/segmentio/kafka-go@v0.4.51", SARAMA: "github.com/IBM/sarama@v1.63.0"}


def run_tool(directory: Path, tool: str, *arguments: str) -> None:
    if (executable := shutil.which(tool)) is None:
        pytest.skip(f"needs {tool} on the PATH")
    result = subprocess.run([executable, *arguments], cwd=directory, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr


def build(library: str, directory: Path) -> list[str]:
    """Build the test application for a client library, and return the command that starts the application."""
    if library == JAVA:
        return apache_kafka.java_client(str(Path(__file__).parents[1] / "java" / "Healthy.java"))
    if library == KAFKAJS:
        shutil.copytree(SOURCES / "kafkajs", directory)
        run_tool(directory, "npm", "install", "--prefix", ".", "--no-audit", "--ignore-scripts", "kafkajs@2.2.4")
        return ["node", str(directory / "main.js")]
    if library in GO_MODULES:
        shutil.copytree(SOURCES / library, directory)
        executable = str(directory / f"healthy-{library}.exe")
        run_tool(directory, "go", "mod", "init", "healthy")
        run_tool(directory, "go", "get", GO_MODULES[library])
        run_tool(directory, "go", "build", "-o", executable)
        return [executable]
    return [sys.executable, "-P", healthy.__file__, library]


def recognized_libraries(lab: Lab, topic: str) -> set[tuple[str, ...]]:
    """For each client that uses a topic, return the libraries that the client might be using. Client ids are masked, because default ids
    contain the library's name.
    """
    libraries, clients = Libraries(), set()
    for row in map(copy.copy, lab.requests()):
        row.origin = row.origin._replace(connection=row.connection._replace(client_id=row.client_id.encode().hex()))
        libraries.learn(seen := Seen(row))
        if row.api in ("Produce", "Fetch") and topic in row.topics:
            clients.add(seen.client)
    return set(map(libraries.candidates, clients))


def is_real_duplicate(lab: Lab, finding: Finding) -> bool:
    """Whether a finding reports a retry that did write a record twice. Most libraries are not idempotent by default, so a kill causes that
    if it falls between a write and its response.
    """
    if finding.kind != "retries-without-idempotence":
        return False
    records = [content[:3] for partition in contents(read_topic(lab.bootstrap_servers, finding.topic)) for content in partition]
    return len(set(records)) < len(records)


def assert_no_findings(lab: Lab) -> None:
    """Assert that there are no findings other than the hint about the cluster's default min.insync.replicas. Hints can be transient, so
    this check is repeated throughout the test.
    """
    findings = [str(each) for each in lab.findings() if each.kind != "acks-all-one-replica" and not is_real_duplicate(lab, each)]
    assert not findings, "\n".join(findings)


def await_progress(lab: Lab, groups: list[str], members: int) -> None:
    """Wait until each group is stable and has committed records written after this call."""
    ends = {name: sum(partition.high_watermark for partition in lab.describe().topics[name].partitions) for name in groups}

    def has_progressed(name: str) -> bool:
        assert_no_findings(lab)
        group = lab.describe().groups.get(name)
        return group is not None and (group.state, len(group.members)) == ("Stable", members) and sum(group.committed.values()) > ends[name]

    for name in groups:
        wait_for(lambda name=name: has_progressed(name), f"progress of {name} with {members} members", WAIT_S)


@pytest.mark.real_timeouts
@pytest.mark.expects_warnings
@pytest.mark.timeout(600)
@pytest.mark.parametrize(
    "libraries",
    [
        thorough([LIBRDKAFKA, KAFKA_PYTHON, AIOKAFKA], id="python"),
        thorough([KAFKAJS], id="node"),
        thorough([KAFKA_GO, SARAMA], id="go"),
        pytest.param([JAVA], marks=[pytest.mark.oracle, pytest.mark.needs_java], id="java"),
    ],
)
def test_no_finding_through_a_rebalance_and_a_kill(libraries: list[str], tmp_path: Path) -> None:
    commands = {name: build(name, tmp_path / name) for name in libraries}
    config = {**PATIENT_FAILOVER, "offsets.topic.num.partitions": 1}
    with Lab(controllers=1, config=config) as lab, ExitStack() as stack:
        programs = []
        for name in libraries:
            lab.create_topic(name, partitions=PARTITIONS, replication_factor=3)
            # Most libraries start a new group at the latest offset, so the application's first records would otherwise be skipped.
            lab.set_offsets(name, {f"{name}-{partition}": 0 for partition in range(PARTITIONS)})
        for members in (1, 2):
            for name in libraries:
                command = [*commands[name], lab.bootstrap_servers, name, str(tmp_path / "stop")]
                programs.append(stack.enter_context(Program(command, tmp_path / f"{name}-{members}.log")))
            await_progress(lab, libraries, members)
        for name in libraries:
            assert recognized_libraries(lab, name) == {(name,)}
        coordinator = lab.describe().leader("__consumer_offsets", 0)
        lab.kill(coordinator)
        wait_for(lambda: lab.describe().leader("__consumer_offsets", 0) not in (coordinator, -1, None), "a new coordinator")
        await_progress(lab, libraries, 2)
        lab.restart(coordinator)
        lab.wait_until_healthy(WAIT_S)
        await_progress(lab, libraries, 2)
        (tmp_path / "stop").touch()
        for program in programs:
            program.finish()
        assert_no_findings(lab)

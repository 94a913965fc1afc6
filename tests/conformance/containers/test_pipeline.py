"""One pipeline of six services with default client ids looks the same on the host, on a bridge and behind a proxy."""

import itertools
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Final, Literal, NamedTuple

import pytest
import yaml

from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.telemetry.identity import JAVA_NAME_OPTION
from kafkalab.lab.cluster import ClusterHost
from tests.support.apache.apache_kafka import classpath, java_client
from tests.support.namespaces.isolation import isolated
from tests.support.namespaces.network import LAYOUTS, Layout, ProjectNetwork, running
from tests.support.waiting import WAIT_S, wait_for

pytestmark = [pytest.mark.thorough, pytest.mark.needs_java, pytest.mark.timeout(900)]

SOURCES: Final = Path(__file__).with_name("services")
ORDER_INTERVAL_S: Final = 0.25


class Step(NamedTuple):
    source: str
    target: str
    is_java: bool = False


STEPS: Final = {
    "checkout": Step("-", "orders"),
    "billing": Step("orders", "payments", is_java=True),
    "shipping": Step("payments", "shipments"),
    "notifier": Step("shipments", "-"),
    "audit": Step("payments", "reports", is_java=True),
    "analytics": Step("orders", "-"),
}
STATUSES: Final = {**dict.fromkeys(STEPS, "ok"), "analytics": "stuck", "audit": "exited"}


class Picture(NamedTuple):
    sent: set[str]
    delivered: set[str]
    reads: dict[str, list[str]]
    writes: dict[str, list[str]]
    trace: dict[str, tuple[str, list[str]]]
    hit_by_rule: set[str]
    statuses: dict[str, str]


def broker(number: int) -> dict[str, object]:
    environment = {
        "KAFKA_NODE_ID": number,
        "KAFKA_PROCESS_ROLES": "broker,controller",
        "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093",
        "KAFKA_LISTENERS": "INSIDE://:9092,OUTSIDE://:9094,CONTROLLER://:9093",
        "KAFKA_ADVERTISED_LISTENERS": f"INSIDE://kafka-{number}:9092,OUTSIDE://localhost:{number}9094",
        "KAFKA_CREATE_TOPICS": "orders:3:3,payments:3:3,shipments:3:3,reports:3:3",
    }
    return {"image": "apache/kafka", "ports": [f"{number}9094:9094"], "environment": environment}


def command_of(name: str, bootstrap: str, directory: Path, jars: str) -> list[str]:
    step = STEPS[name]
    arguments = [bootstrap, f"{name}-group", step.source, step.target]
    if step.is_java:
        java, *rest = java_client("Step", *arguments, jars=jars)
        # Only a process on the host can be named by this option.
        return [java, JAVA_NAME_OPTION + name, *rest]
    return [sys.executable, str(shutil.copy(SOURCES / "step.py", directory / f"{name}.py")), *arguments]


def run_pipeline(place: Layout | Literal["host"], directory: Path, jars: str) -> Picture:
    network = ProjectNetwork("engine" if place == "host" else place, directory)
    services = {f"kafka-{number}": broker(number) for number in (1, 2, 3)} | {name: {"build": "."} for name in STEPS}
    (directory / "compose.yaml").write_text(yaml.safe_dump({"services": services}), encoding="utf-8")
    cluster = read_compose([directory], ClusterOptions(control=None), environment={}, relay=network.relay_request)
    relays = {relay: network.start_relay(relay) for relay in cluster.relays}
    with running(cluster.options) as host:
        wait_for(lambda: all(network.is_healthy(container, relay) for relay, container in relays.items()), "healthy relays")
        processes = {}
        for name in STEPS:
            prefix = [] if place == "host" else network.add(name).prefix
            command = command_of(name, "localhost:19094" if place == "host" else "kafka-1:9092", directory, jars)
            with (directory / f"{name}.out").open("wb") as output:
                processes[name] = subprocess.Popen([*prefix, *command], stdin=subprocess.PIPE, stdout=output, bufsize=0)
        return observe(host, processes, directory / "notifier.out")


def observe(host: ClusterHost, processes: dict[str, subprocess.Popen[bytes]], notified: Path) -> Picture:
    sent: set[str] = set()
    numbers = itertools.count(1_000)

    def order(value: str = "") -> bool:
        value = value or f"order-{next(numbers)}"
        processes["checkout"].stdin.write(f"{value}\n".encode())
        sent.add(value)
        time.sleep(ORDER_INTERVAL_S)
        return True

    def delivered() -> set[str]:
        return set(notified.read_text(encoding="utf-8").split())

    def statuses() -> dict[str, str]:
        return {summary.name: summary.status for summary in host.applications()}

    def trace() -> dict[str, tuple[str, list[str]]]:
        records = host.trace("order-1000").records
        return {each.topic: (each.writer, sorted(reader.application for reader in each.readers if reader.fetch_count)) for each in records}

    wait_for(lambda: order() and sum(len(readers) for _, readers in trace().values()) == 5 and len(trace()) == 4, "a trace", 3 * WAIT_S)
    first_trace = trace()

    host.add_rule("Produce", app="shipping", error="NOT_ENOUGH_REPLICAS", times=3)
    wait_for(lambda: order() and len(host.requests(where="error:NOT_ENOUGH_REPLICAS")) == 3, "the rule's errors")
    hit_by_rule = {row.application for row in host.requests(where="error:NOT_ENOUGH_REPLICAS")}

    host.kill(2)
    before_kill = len(sent)
    wait_for(lambda: order() and len(delivered()) > before_kill + 20, "deliveries without a broker", 3 * WAIT_S)
    host.restart(2)
    wait_for(lambda: sent <= delivered(), "all deliveries", 3 * WAIT_S)
    wait_for(lambda: order() and set(statuses().values()) == {"ok"}, "the recovery", 3 * WAIT_S)

    order("hang-analytics-group")
    processes["audit"].kill()
    deadline = time.monotonic() + 3 * WAIT_S
    while (last_statuses := statuses()) != STATUSES and time.monotonic() < deadline:
        order()
    wait_for(lambda: sent <= delivered(), "all deliveries")
    summaries = host.applications()
    reads = {each.name: [topic.topic for topic in each.reads] for each in summaries}
    writes = {each.name: [topic.topic for topic in each.writes] for each in summaries}
    return Picture(sent, delivered(), reads, writes, first_trace, hit_by_rule, last_statuses)


@pytest.fixture(scope="module")
def jars(tmp_path_factory: pytest.TempPathFactory) -> str:
    classes = tmp_path_factory.mktemp("classes")
    subprocess.run(["javac", "-proc:none", "-cp", classpath(), "-d", str(classes), str(SOURCES / "Step.java")], check=True)
    return f"{classes}{os.pathsep}{classpath()}"


@pytest.fixture(scope="module", params=["host", *LAYOUTS])
def picture(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, jars: str) -> Picture:
    return isolated(run_pipeline, request.param, tmp_path_factory.mktemp("pipeline"), jars)


def test_hung_and_killed_services_have_their_own_statuses(picture: Picture) -> None:
    assert picture.statuses == STATUSES


def test_each_service_reads_its_source(picture: Picture) -> None:
    assert picture.reads == {name: [step.source] * (step.source != "-") for name, step in STEPS.items()}


def test_each_service_writes_its_target(picture: Picture) -> None:
    assert picture.writes == {name: [step.target] * (step.target != "-") for name, step in STEPS.items()}


def test_trace_names_the_services(picture: Picture) -> None:
    assert picture.trace == {
        "orders": ("checkout", ["analytics", "billing"]),
        "payments": ("billing", ["audit", "shipping"]),
        "shipments": ("shipping", ["notifier"]),
        "reports": ("audit", []),
    }


def test_rule_hits_only_its_service(picture: Picture) -> None:
    assert picture.hit_by_rule == {"shipping"}


def test_no_record_is_lost_through_a_broker_kill(picture: Picture) -> None:
    assert picture.delivered == picture.sent

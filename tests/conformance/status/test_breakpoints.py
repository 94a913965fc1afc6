"""Freezes real services in their handlers for two minutes, while the cluster waits at breakpoints."""

import json
import math
import re
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from unittest.mock import patch

import psutil
import pytest

from kafkalab import Lab
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.engine.telemetry.events import TransactionTimedOut
from kafkalab.engine.telemetry.levels import TransactionKey
from tests.conformance.status.service import Program
from tests.support.clients.consumer_process import members, wait_for_owner
from tests.support.ports import free_port
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.thorough, pytest.mark.needs_java, pytest.mark.timeout(900)]

FREEZE_S = 120
TIMEOUT_S = 180
BACKLOG = 20
LIBRARIES = ("spring-boot", "kafkajs", "franz-go")
PROTOCOLS = ("classic", "consumer")
SLACK_S = 15
"""How much later than its twin a program may finish. A member that blocked the rebalance would cost it at least 30 seconds."""
CONFIG = {"offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}


class Subject(Program):
    """A service with one instance and its own topics."""

    def __init__(self, lab: Lab, library: str, mode: str, parent: Path, name: str = "", **variables: str) -> None:
        super().__init__(lab, library, mode, parent, name=name)
        self.fed = 0
        lab.create_topic(self.orders, partitions=1)
        lab.create_topic(self.invoices, partitions=1)
        with patch.dict("os.environ", variables):
            self.start_instance()
        self.process = psutil.Process(self.instances[0].pid)

    @property
    def duplicates(self) -> int:
        return len(re.findall(r"processed \d+", self.output)) - len(self.processed)

    @property
    def is_done(self) -> bool:
        return len(self.processed) == self.fed

    @property
    def summary(self) -> ApplicationSummary:
        return next(filter(self.is_described_by, self._lab.applications()))

    def feed(self, count: int) -> None:
        for _ in range(count):
            self._lab.produce(self.orders, json.dumps({"id": self.fed, "unusual": False, "customer": "c", "note": ""}))
            self.fed += 1

    def warm_up(self) -> None:
        self.feed(1)
        wait_for(lambda: self.is_done, f"{self.name} has started", TIMEOUT_S)

    def suspend_in_handler(self) -> None:
        """With a backlog, a service in the mode ``slow`` spends nearly all of its time in its handler."""
        self.feed(BACKLOG)
        wait_for(lambda: len(self.processed) > 2, f"{self.name} is at work", TIMEOUT_S)
        self.process.suspend()


@contextmanager
def breakpoint_in_transaction(lab: Lab, streams: Subject, port: int, log: Path) -> Iterator[None]:
    """Keep the Streams service at a breakpoint in its handler, with a transaction open."""

    def send(command: str) -> None:
        debugger.stdin.write(command + "\n")
        debugger.stdin.flush()

    def hits() -> int:
        return log.read_text(encoding="utf-8").count("Breakpoint hit")

    def has_transaction() -> bool:
        lab.flush_telemetry()
        return any(level.state == "Ongoing" for level in lab.hub.view().of(TransactionKey).values())

    def feed_until_open() -> bool:
        streams.feed(1)
        return has_transaction()

    command = [shutil.which("jdb"), "-J-XX:TieredStopAtLevel=1", "-attach", f"127.0.0.1:{port}"]
    with log.open("w", encoding="utf-8") as output, subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, text=True) as debugger:
        try:
            wait_for(lambda: "Initializing jdb" in log.read_text(encoding="utf-8"), "jdb has attached", TIMEOUT_S)
            while True:
                before = hits()
                wait_for(feed_until_open, "a transaction is open", TIMEOUT_S)
                send("stop in orders.Counting.customer")
                wait_for(lambda: streams.feed(1) or hits() > before, "the breakpoint is hit", TIMEOUT_S)  # noqa: B023
                send("clear orders.Counting.customer")
                if has_transaction():
                    break
                send("cont")
            yield
            send("cont")
            send("exit")
            debugger.wait(TIMEOUT_S)
        finally:
            debugger.kill()


def finishing_times(subjects: list[Subject]) -> dict[Subject, float]:
    """Wait until each service has processed all of its orders, and return when it did."""
    finished_s: dict[Subject, float] = {}

    def are_done() -> bool:
        for subject in subjects:
            if subject.is_done:
                finished_s.setdefault(subject, time.monotonic())
        return len(finished_s) == len(subjects)

    wait_for(are_done, "all orders are processed", TIMEOUT_S)
    return finished_s


def test_services_continue_after_two_minutes(tmp_path: Path) -> None:
    with ExitStack() as stack:
        lab = stack.enter_context(Lab(1, 1, combined=True, config=CONFIG))
        like_kafka = stack.enter_context(Lab(1, 1, combined=True, config=CONFIG))
        lab.wait_at_breakpoints()

        def start(cluster: Lab, library: str, mode: str, name: str = "", **variables: str) -> Subject:
            subject = Subject(cluster, library, mode, tmp_path, name, **variables)
            stack.callback(subject.kill)
            return subject

        port = free_port()
        agent = f"-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:{port}"
        streams = start(lab, "kafka-streams", "exactly-once", JAVA_TOOL_OPTIONS=agent)
        services = [start(lab, library, "slow") for library in LIBRARIES]
        twins = {
            start(lab, "confluent-kafka", "slow", f"held-{protocol}", GROUP_PROTOCOL=protocol): start(
                like_kafka, "confluent-kafka", "slow", f"evicted-{protocol}", GROUP_PROTOCOL=protocol
            )
            for protocol in PROTOCOLS
        }
        suspended = [*services, *twins, *twins.values()]
        everyone = [streams, *suspended]
        for subject in everyone:
            subject.warm_up()
        member_ids = {subject.group: wait_for_owner(lab, subject.group) for subject in (streams, *services)}

        with breakpoint_in_transaction(lab, streams, port, tmp_path / "jdb.log"):
            for subject in suspended:
                subject.suspend_in_handler()
            time.sleep(FREEZE_S)
            assert {subject.name: subject.exit_status for subject in everyone if subject.has_exited_instance} == {}
            assert streams.summary.process_state == "debugged"
            assert {subject.summary.status for subject in suspended} == {"waiting"}
            assert [subject.name for subject in everyone if not subject.summary.is_held] == [twin.name for twin in twins.values()]
            processed_before = {subject: len(subject.processed) for subject in twins}
            for subject in suspended:
                subject.process.resume()
        for subject in everyone:
            subject.feed(3)
        finished_s = finishing_times(everyone)

        assert {subject.name: subject.duplicates for subject in (streams, *services) if subject.duplicates} == {}
        assert not list(lab._events.find(TransactionTimedOut, 0, math.inf, lambda event: True))
        assert {group: members(lab, group)[0].member_id for group in member_ids} == member_ids
        for held, evicted in twins.items():
            assert finished_s[held] <= finished_s[evicted] + SLACK_S
            # An eviction repeats what was not committed, which depends on when the last automatic commit was.
            assert held.duplicates <= processed_before[held] + 1
        assert [finding.text for cluster in (lab, like_kafka) for finding in cluster.findings() if finding.is_warning] == []

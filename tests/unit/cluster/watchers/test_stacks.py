"""Sampling stalled processes."""

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psutil
import pytest

from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary
from kafkalab.analysis.telemetry.evidence import StackSampled
from kafkalab.cluster.watchers.stacks import StackWatch
from kafkalab.cluster.watchers.stacks_jvm import find_jvm
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

BILLING = """public class Billing {
    static void charge() throws Exception {
        System.out.println("ready");
        new java.util.concurrent.CompletableFuture<String>().get();
    }

    public static void main(String[] arguments) throws Exception {
        charge();
    }
}
"""


@contextmanager
def started(command: list[str], directory: Path) -> Iterator[subprocess.Popen[bytes]]:
    with subprocess.Popen(command, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        try:
            assert process.stdout is not None
            process.stdout.readline()
            yield process
        finally:
            process.kill()


def java(directory: Path, *options: str) -> list[str]:
    (directory / "Billing.java").write_text(BILLING, encoding="utf-8")
    return ["java", "-XX:TieredStopAtLevel=1", *options, "Billing.java"]


def stuck(pid: int) -> list[ApplicationSummary]:
    instance = InstanceSummary(str(pid), started_ms=time.time() * 1000, known_by="process")
    return [ApplicationSummary(name="billing", status="stuck", instances=(instance,))]


@pytest.mark.needs_java
def test_samples_a_jvm_without_printing_to_its_output(tmp_path: Path) -> None:
    hub = TelemetryHub()
    events: list[Event] = []
    hub.on_event = events.append
    with started(java(tmp_path), tmp_path) as process, closing(StackWatch(hub, lambda pid: False)) as watch:
        event = wait_for(lambda: watch.review(stuck(process.pid), ()) or next(iter(events), None), "a sample")
        process.kill()
        output, _ = process.communicate()

    assert isinstance(event, StackSampled)
    assert str(event.sample.location) == "Billing.java:4"
    assert event.sample.location.statement.endswith(".get();")
    assert event.sample.waiting_in == "CompletableFuture.get"
    assert output == b""


@pytest.mark.needs_java
def test_does_not_attach_to_a_jvm_that_would_print_the_dump(tmp_path: Path) -> None:
    with started(java(tmp_path, "-XX:+DisableAttachMechanism"), tmp_path) as process:
        assert find_jvm(psutil.Process(process.pid)) is None


def test_another_process_is_left_to_the_runner(tmp_path: Path) -> None:
    requested: list[int] = []
    with started([sys.executable, "-c", "print(flush=True); input()"], tmp_path) as process:
        with closing(StackWatch(TelemetryHub(), requested.append)) as watch:
            watch.review(stuck(process.pid), ())

        assert requested == [process.pid]
        assert find_jvm(psutil.Process(process.pid)) is None


def test_never_samples_its_own_process() -> None:
    requested: list[int] = []
    with closing(StackWatch(TelemetryHub(), requested.append)) as watch:
        watch.review(stuck(os.getpid()), ())

    assert requested == []


def test_can_be_turned_off(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KAFKALAB_STACKS", "off")
    requested: list[int] = []
    with started([sys.executable, "-c", "print(flush=True); input()"], tmp_path) as process:
        with closing(StackWatch(TelemetryHub(), requested.append)) as watch:
            watch.review(stuck(process.pid), ())

        assert requested == []

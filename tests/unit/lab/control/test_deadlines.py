"""Tests that clients of the control API give up on a silent cluster, but not on a slow operation."""

import re
import socket
import threading
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab import HostError
from kafkalab.cli.main import commands
from kafkalab.lab.control import client, mirror, stream
from kafkalab.lab.control.client import ControlClient, ControlError
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE, Registration, lab_at
from kafkalab.lab.control.mirror import LabMirror
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

RESOURCES = Path(__file__).parents[4] / "resources"


@pytest.fixture
def suspended(lab, tmp_path, monkeypatch):
    """A registered cluster that behaves like a suspended process: the OS accepts connections, but nothing reads from them."""
    entry = lab_at(lab.bootstrap_servers)
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path))
    monkeypatch.setattr(client, "PROBE_TIMEOUT_S", 0.05)
    with socket.create_server(("127.0.0.1", 0)) as server:
        entry = replace(entry, url=f"http://127.0.0.1:{server.getsockname()[1]}", pid=4242)
        with closing(Registration(entry)):
            yield entry


@pytest.mark.parametrize(
    ("line", "interval_s"), [("describe", 0.05), ("env", 0.05), ("--wait 0.1 describe", 3600), ("wait-until-healthy timeout=0.1", 3600)]
)
def test_ctl_gives_up_on_a_suspended_cluster(suspended, monkeypatch, line, interval_s):
    monkeypatch.setattr(client, "PROBE_INTERVAL_S", interval_s)
    result = CliRunner().invoke(commands, f"ctl {line}")
    assert result.exit_code == 1 and "4242" in result.stderr


@pytest.mark.parametrize(("operation", "may_have_written"), [("produce", True), ("find_records", False)])
def test_a_write_without_a_response_may_have_happened(suspended, operation, may_have_written):
    with pytest.raises(ControlError) as failure:
        ControlClient.of(suspended).post(operation, {"topic": "orders", "timeout": 0})
    assert failure.value.may_have_written is may_have_written


def test_a_command_of_the_app_gives_up_on_a_suspended_cluster(suspended, monkeypatch, snapshot):
    monkeypatch.setattr(client, "PROBE_INTERVAL_S", 0.05)
    with pytest.raises(HostError) as failure:
        LabMirror(suspended).kill(1)
    assert str(failure.value).replace(suspended.url, "URL") == snapshot


def test_an_operation_can_outlast_many_probes(lab, monkeypatch):
    monkeypatch.setattr(client, "PROBE_INTERVAL_S", 0.01)
    is_silent, probes = ControlClient._is_silent, []

    def probe(self):
        probes.append(is_silent(self))
        if len(probes) == 5:
            lab.create_topic("late", 1)
        return probes[-1]

    monkeypatch.setattr(ControlClient, "_is_silent", probe)
    assert ControlClient(lab.control_url, lab.control_token).post("wait_for_leader", {"topic": "late"}) == 1
    assert len(probes) >= 5 and not any(probes)


def test_an_operation_that_never_ends_has_a_limit_too(lab, monkeypatch):
    monkeypatch.setattr(client, "RESPONSE_TIMEOUT_S", 0.05)
    with pytest.raises(ControlError) as failure:
        ControlClient(lab.control_url, lab.control_token).post("wait_for_leader", {"topic": "never"})
    lab.create_topic("never", 1)  # Ends the wait on the server.
    assert failure.value.status == 0


def test_the_app_reports_a_silent_stream_and_catches_up_afterwards(lab, monkeypatch):
    monkeypatch.setattr(mirror, "SILENCE_TIMEOUT_S", 0.1)
    running, next_frame, reasons = threading.Event(), stream._next_frame, []
    running.set()
    # Block the server's event loop, as a debugger does.
    monkeypatch.setattr(stream, "_next_frame", lambda reader: running.wait(WAIT_S) and next_frame(reader))
    with closing(LabMirror(lab_at(lab.bootstrap_servers))) as app:
        app.start()
        running.clear()
        app.on_silent = reasons.append
        try:
            wait_for(lambda: reasons or None, "the notice")
        finally:
            running.set()
        rule = lab.add_rule("Produce", drop="response")
        wait_for(lambda: any(getattr(level, "rules", None) for level in app.hub.levels().values()), "the new rule")
        lab.remove_rule(rule.id)


def test_every_example_client_sets_a_timeout():
    examples = [path for path in (RESOURCES / "examples").rglob("*") if path.suffix in (".go", ".java", ".mjs", ".py")]
    sources = {path.name: path.read_text(encoding="utf-8") for path in [*examples, *RESOURCES.glob("snippets/*")]}
    clients = {name: text for name, text in sources.items() if "KAFKALAB_URL" in text}
    deadline = re.compile(r"Client\{Timeout: |\.timeout\(|HTTPConnection\(.*timeout=|--max-time")
    assert clients and [name for name, text in clients.items() if not deadline.search(text)] == []

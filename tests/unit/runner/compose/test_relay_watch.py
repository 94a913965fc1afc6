"""Tests what becomes of the nodes while Docker's events are replayed.

The events are those of Docker Engine 26.1.5 and Compose 2.26.1, for the relays kafka1 and kafka2, and for billing, which ignores SIGTERM.
"""

import json
from pathlib import Path
from unittest.mock import Mock

import pytest

from kafkalab.cluster.containers.compose.project import Project, Service
from kafkalab.cluster.containers.compose.relays import Relay
from kafkalab.cluster.containers.docker.docker_cli import Container, engine_ms
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.up import UpPlan
from kafkalab.runner.compose.events import Events
from kafkalab.runner.compose.relay_watch import RelayWatch

RECORDED = Path(__file__).with_name("recorded")
NODES = {"kafka1": 1, "kafka2": 2}
STEP_S = 0.5
LONG_S = 120


class Replay:
    """An engine that is listed after each event, and at intervals."""

    def __init__(self, monkeypatch, nodes=NODES):
        self.actions = {}
        self.states = set()
        """Every state that was reported for a relay."""
        self.containers = {}
        self._nodes = nodes
        self._now_s = 0.0
        self._events = Events(lambda: None)
        monkeypatch.setattr("kafkalab.runner.compose.relay_watch.NodeMirror", self._mirror)
        run = Mock(take=lambda states, *_: self.states.update(states.values()))
        monkeypatch.setattr("kafkalab.runner.compose.relay_watch.RelayRun", Mock(return_value=run))
        services = [Service(name, "") for name in (*nodes, "billing", "db")]
        project = Project([], [*services, Service("tools", "", profiles=["tools"])], set(), [])
        relays = tuple(Relay(name, (), False, (), node_id) for name, node_id in nodes.items())
        self.watch = RelayWatch(UpPlan(ProjectOptions(), project, relays, ""), ProjectOptions(), self._events, Mock(), Mock())

    def _mirror(self, node_id, *_):
        return Mock(add=lambda actions: self.actions.setdefault(node_id, []).extend(actions))

    def add(self, service, container_id=None, **fields):
        container = Container(container_id or service, service, True, service in self._nodes, (), started_at="2020-01-01T00:00:00Z")
        self.containers[container.id] = container._replace(**fields)

    def wait(self, seconds):
        for _ in range(max(1, round(seconds / STEP_S))):
            self.watch.take(list(self.containers.values()), self._now_s)
            self._now_s += min(seconds, STEP_S)

    def play(self, *names, services=(*NODES, "billing"), lists_between=True):
        lines = [line for name in names for line in (RECORDED / f"events-{name}.out").read_bytes().splitlines(keepends=True)]
        events = list(map(json.loads, lines))
        for service in services:
            self.add(service, next((each["id"] for each in events if each["service"] == service and each["action"] != "create"), None))
        self.wait(LONG_S)
        before_ms = engine_ms(events[0]["time"])
        for line, event in zip(lines, events, strict=True):
            if lists_between:
                self.wait(max(0.0, engine_ms(event["time"]) - before_ms) / 1000)
            before_ms = engine_ms(event["time"])
            self._events.append(line)
            self._apply(event)
        self.wait(LONG_S)

    def change(self, container_id, **fields):
        self.containers[container_id] = self.containers[container_id]._replace(**fields)

    def _apply(self, event):
        match event["action"]:
            case "create":
                self.add(event["service"], event["id"], is_running=False, started_at="", exit_status=0)
            case "start":
                self.change(event["id"], is_running=True, started_at=event["time"], exit_status=None)
            case "die":
                self.change(event["id"], is_running=False, exit_status=int(event["attributes"]["exitCode"]))
            case "pause" | "unpause":
                self.change(event["id"], is_paused=event["action"] == "pause")
            case "destroy":
                del self.containers[event["id"]]


@pytest.fixture
def replay(monkeypatch):
    return Replay(monkeypatch)


@pytest.fixture
def running(replay):
    for service in (*NODES, "billing"):
        replay.add(service)
    replay.wait(LONG_S)
    return replay


@pytest.mark.parametrize(
    ("commands", "actions"),
    [
        (["stop"], ["stop"]),
        (["stop", "start"], ["stop", "start"]),
        (["kill"], ["kill"]),
        (["remove"], ["kill"]),
        (["pause"], ["pause"]),
        (["pause", "unpause"], ["pause", "resume"]),
        (["restart"], ["stop", "start"]),
    ],
)
def test_a_command_reaches_only_its_node(replay, commands, actions):
    replay.play(*commands)
    assert replay.actions == {2: actions}
    assert "lost" not in replay.states
    assert replay.watch.is_settled
    assert not replay.watch.is_down


def test_a_restart_between_two_listings_is_noticed(replay):
    replay.play("restart", lists_between=False)
    assert replay.actions == {2: ["stop", "start"]}


def test_a_kill_between_two_listings_stays_a_kill(replay):
    replay.play("kill", "restart", lists_between=False)
    assert replay.actions[2] == ["kill", "start"]


def test_a_replacement_only_starts_a_node_that_is_down(replay):
    replay.play("recreate")
    assert replay.actions == {1: ["start"], 2: ["start"]}
    assert "lost" not in replay.states


def test_down_is_no_fault_however_long_it_takes(replay):
    replay.play("down")
    assert replay.actions == {}
    assert "lost" not in replay.states
    assert replay.watch.is_down


def test_down_without_a_timeout_is_no_kill(monkeypatch):
    replay = Replay(monkeypatch, {"kafka1": 1})
    replay.play("down-at-once", services=["kafka1"])
    assert replay.actions == {}
    assert replay.watch.is_down


def test_a_stop_that_ends_in_a_kill_is_a_stop(monkeypatch):
    # As a relay, billing is like one that was still starting.
    replay = Replay(monkeypatch, {"billing": 3})
    replay.add("db")
    replay.play("down")
    assert replay.actions == {3: ["stop"]}


def test_down_leaves_profiles_and_other_files(running):
    running.containers.clear()
    running.add("tools")
    running.add("mailer")
    running.wait(LONG_S)
    assert running.watch.is_down


def test_a_project_that_has_not_started_is_not_down(replay):
    replay.wait(LONG_S)
    assert not replay.watch.is_down


def test_the_nodes_start_with_the_next_up_after_down(running):
    running.containers.clear()
    running.wait(LONG_S)
    running.add("kafka1", "new")
    running.wait(STEP_S)
    assert running.actions == {1: ["start"]}
    assert not running.watch.is_down


def test_removing_only_the_relays_stops_their_nodes(running):
    del running.containers["kafka1"], running.containers["kafka2"]
    running.wait(LONG_S)
    assert running.actions == {1: ["stop"], 2: ["stop"]}
    assert not running.watch.is_down


def test_a_replacement_that_never_starts_stops_the_node(running):
    del running.containers["kafka1"]
    running.add("kafka1", "new", is_running=False, started_at="")
    running.wait(LONG_S)
    assert running.actions == {1: ["stop"]}


@pytest.mark.parametrize(
    "fields",
    [{"is_running": False, "exit_status": 1}, {"is_running": False, "exit_status": 137, "has_oom_kill": True}, {"is_relay": False}],
    ids=["crash", "out-of-memory", "original-image"],
)
def test_a_lost_relay_is_not_its_nodes_fault(running, fields):
    running.change("kafka1", **fields)
    running.wait(LONG_S)
    assert running.actions == {}
    assert "lost" in running.states


@pytest.mark.parametrize(("stopped", "is_lost"), [(["kafka2"], True), (["kafka1", "kafka2", "billing"], False)])
def test_a_relay_without_a_node_is_lost_while_a_container_may_need_it(monkeypatch, stopped, is_lost):
    replay = Replay(monkeypatch, {"kafka1": 1, "kafka2": None})
    for service in (*NODES, "billing"):
        replay.add(service)
    replay.wait(STEP_S)
    for service in stopped:
        replay.change(service, is_running=False, exit_status=0)
    replay.wait(LONG_S)
    assert ("lost" in replay.states) == is_lost

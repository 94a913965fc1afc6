"""Tests which containers have a run when there are more of them than slots."""

import threading
from contextlib import closing
from unittest.mock import Mock

import pytest

from kafkalab.cluster.containers.compose.project import Project
from kafkalab.cluster.containers.docker.docker_cli import Container
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.up import UpPlan
from kafkalab.cluster.runs.book import RunBook
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.runner.compose.watch import CONTAINERS_MAX, ProjectWatch
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration


class FullProject:
    def __init__(self, monkeypatch):
        self.containers = {}
        for number in range(CONTAINERS_MAX):
            self.start(f"worker-{number}")
        self.book = RunBook(TelemetryHub(), threading.Event())
        monkeypatch.setattr("kafkalab.runner.compose.watch.list_containers", lambda _: list(self.containers.values()))
        for name in ("watch.Cleanup", "watch.DockerCommand", "container_run.DockerCommand"):
            monkeypatch.setattr(f"kafkalab.runner.compose.{name}", Mock())
        plan = UpPlan(ProjectOptions(), Project([], [], set(), []), (), "")
        self.watch = ProjectWatch(plan, plan.options, {}, [], lambda _, report: self.book.report(report))
        self.watch.refresh()

    def start(self, name, started_at="2026-05-01T10:00:00Z"):
        self.containers[name] = Container(name, name, True, False, (), name, started_at)

    def end(self, name, exit_status):
        self.containers[name] = self.containers[name]._replace(is_running=False, exit_status=exit_status)

    def followed(self):
        return {run.container for run in self.book.runs() if run.can_restart}

    def wait_until_followed(self, name):
        self.watch.refresh()
        wait_for(lambda: name in self.followed(), f"a run for {name}")


@pytest.fixture
def project(monkeypatch):
    project = FullProject(monkeypatch)
    with closing(project.watch):
        wait_for(lambda: len(project.followed()) == CONTAINERS_MAX, "the runs")
        yield project


@pytest.mark.expects_warnings
def test_a_container_without_a_slot_is_named_once_and_gets_the_next(project, caplog):
    project.start("extra")
    project.watch.refresh()
    project.watch.refresh()
    assert [message.rpartition(" ")[2] for message in caplog.messages] == ["extra"]
    project.end("worker-3", 0)
    project.wait_until_followed("extra")


def test_slots_are_reused_beyond_the_clusters_limit(project):
    name = "worker-0"
    for number in range(CONTAINERS_MAX):
        del project.containers[name]
        name = f"job-{number}"
        project.start(name)
        project.wait_until_followed(name)
    assert project.followed() == set(project.containers)


def test_a_removed_container_makes_room_first_and_a_crash_last(project):
    project.end("worker-1", 1)
    project.end("worker-2", 0)
    project.watch.refresh()
    del project.containers["worker-3"]
    project.start("first")
    project.wait_until_followed("first")
    assert project.followed() == set(project.containers)
    project.start("second")
    project.wait_until_followed("second")
    project.watch.refresh()
    assert set(project.containers) - project.followed() == {"worker-2"}
    project.start("worker-2", "2026-05-01T11:00:00Z")
    project.wait_until_followed("worker-2")

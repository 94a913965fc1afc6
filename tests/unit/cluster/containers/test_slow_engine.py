"""Tests the questions to a Docker engine that answers late."""

import subprocess

import pytest

from kafkalab.cluster.containers.docker import docker_cli
from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, data_outside_volumes, query

KAFKA = Container("3af895c360eb", "kafka", is_running=False, is_relay=False, volume_paths=())


def answer_after(monkeypatch, seconds, output=""):
    def run(words, *, timeout, **_):
        if timeout < seconds:
            raise subprocess.TimeoutExpired(words, timeout)
        return subprocess.CompletedProcess(words, 0, output, "")

    monkeypatch.setattr(docker_cli.subprocess, "run", run)


def test_a_containers_data_is_found_when_its_files_take_minutes_to_compare(monkeypatch):
    answer_after(monkeypatch, 180, "C /tmp\nA /tmp/logs/meta.properties\n")
    assert data_outside_volumes(KAFKA) == ["/tmp/logs"]


def test_a_comparison_that_never_ends_does_not_count_as_no_data(monkeypatch):
    answer_after(monkeypatch, float("inf"))
    with pytest.raises(DockerError):
        data_outside_volumes(KAFKA)


def test_a_timeout_names_the_command_as_it_is_typed(monkeypatch):
    answer_after(monkeypatch, 180)
    with pytest.raises(DockerError, match="docker network inspect bridge"):
        query("network", "inspect", "bridge")

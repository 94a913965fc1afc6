"""Tests what is reported and logged while relays go and come back."""

from contextlib import closing
from unittest.mock import Mock

import pytest

from kafkalab.cluster.containers.docker.docker_cli import Container
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.runner.compose.relay_run import QUIET_S, RelayRun

pytestmark = pytest.mark.integration

RELAYS = [Container(name, name, is_running=True, is_relay=True, volume_paths=()) for name in ("broker", "zk")]
ORIGINALS = [each._replace(is_relay=False) for each in RELAYS]


@pytest.fixture
def relays(monkeypatch):
    monkeypatch.setattr("kafkalab.runner.compose.docker_run.Reporter", Mock())
    with closing(RelayRun(ProjectOptions(), ["broker", "zk"], Mock(), Mock())) as run:
        yield run


def go_through(relays, *states):
    for step, containers in enumerate([RELAYS, *states]):
        relays.take({each.service: "running" if each in containers else "lost" for each in RELAYS}, containers, step * QUIET_S)
        relays.log_lasting_loss(step * QUIET_S)


@pytest.mark.parametrize(("relay_state", "run_state"), [("changing", "stopping"), ("stopped", "stopped")])
def test_what_the_user_has_done_is_no_failure(relays, relay_state, run_state):
    relays.take({"broker": relay_state, "zk": "running"}, RELAYS[1:], 0.0)
    assert relays.run.state == run_state
    assert not relays.run.failure


def test_a_loss_is_not_logged_at_once(relays, caplog):
    go_through(relays, [])
    assert caplog.messages == []


@pytest.mark.expects_warnings
def test_the_steps_of_a_restore_are_no_new_loss(relays, caplog):
    go_through(relays, ORIGINALS, ORIGINALS, ORIGINALS[1:], [], RELAYS[:1])
    assert len(caplog.messages) == 1
    assert "replaced the relay of broker, zk" in relays.run.failure


@pytest.mark.expects_warnings
def test_the_next_loss_is_described_anew(relays, caplog):
    go_through(relays, ORIGINALS, ORIGINALS, RELAYS, RELAYS[:1], RELAYS[:1])
    assert "of zk has stopped" in caplog.messages[1]

"""Fixtures for sample cluster models and the window services that panels need."""

from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.widgets.actions import Action, ActionRegistry
from tests.support.window import telemetry_samples as samples


@pytest.fixture
def model() -> ClusterModel:
    """An empty model."""
    return ClusterModel()


@pytest.fixture
def healthy(model: ClusterModel) -> samples.SampleCluster:
    """A healthy cluster, five seconds old, in ``model``."""
    return samples.running(model)


@pytest.fixture
def broken(model: ClusterModel) -> samples.SampleCluster:
    """Load ``model`` with the state in the design mockups: broker 2 was killed four seconds ago."""
    return samples.picture(model)


@pytest.fixture
def selection(qtbot: QtBot) -> Selection:
    """An empty selection."""
    return Selection()


@pytest.fixture
def registry(qtbot: QtBot) -> Iterator[ActionRegistry]:
    """A registry with all actions that panels look up."""
    owner = QWidget()
    qtbot.addWidget(owner)
    made = ActionRegistry(owner)
    for name in ("node.kill", "node.stop", "node.pause", "node.restart", "topic.create", "topic.delete", "topic.show"):
        made.add(Action(name, name, lambda: None))
    for name in ("link.isolate", "link.heal", "link.heal_all", "link.cut", "partition.elect", "partition.reassign"):
        made.add(Action(name, name, lambda: None))
    for name in ("group.show", "clients.show", "transactions.show", "traffic.start", "traffic.reset", "traffic.toggle"):
        made.add(Action(name, name, lambda: None))
    yield made
    owner.close()

"""Tests for the removal of diagnostic state about things that have gone."""

from types import SimpleNamespace

import pytest

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.departures import Departures
from kafkalab.analysis.findings.recent import FINDINGS_PER_KIND_MAX, Recent

CONNECTION = (1, 10.0, 7)
KEYS = ["orders", (Client("billing", "b-1"), "payments", 0), (CONNECTION, "payments"), "payments"]


@pytest.fixture
def owner():
    owner = SimpleNamespace(state=Recent(), findings=Recent(FINDINGS_PER_KIND_MAX))
    owner.state.update(dict.fromkeys(KEYS))
    owner.findings.update(dict.fromkeys(KEYS))
    return owner


@pytest.fixture
def departures(owner):
    departures = Departures()
    departures.add("orders", "billing", CONNECTION)
    departures.sweep([owner], (), 0)
    return departures


def test_entries_stay_for_one_interval(owner, departures):
    assert list(owner.state) == KEYS


def test_entries_go_if_any_part_of_their_key_has_gone(owner, departures):
    departures.sweep([owner], (), 0)
    assert list(owner.state) == ["payments"]


def test_findings_stay(owner, departures):
    departures.sweep([owner], (), 0)
    assert list(owner.findings) == KEYS


def test_a_name_that_came_back_and_went_again_stays(owner, departures):
    departures.add("orders")
    departures.sweep([owner], (), 0)
    assert list(owner.state) == ["orders", "payments"]


def test_a_name_stays_only_while_it_is_in_use(owner, departures):
    departures.sweep([owner], ["orders"], 0)
    assert "orders" in owner.state
    departures.sweep([owner], (), 0)
    assert "orders" not in owner.state

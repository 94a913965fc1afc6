"""Tests for the recent events on an application's page."""

import pytest

from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, InstanceSummary
from kafkalab.engine.telemetry.rules import AppliedRule, RuleHit
from kafkalab.ui.features.clients.happenings import happenings
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone


@pytest.mark.parametrize("is_seen_from_start", [True, False])
def test_only_a_start_that_was_seen_is_called_one(is_seen_from_start, snapshot):
    instance = InstanceSummary("70", 500, is_seen_from_start=is_seen_from_start)
    model = ClusterModel()
    model.apply([], {ApplicationKey("billing.py"): ApplicationSummary(name="billing.py", instances=(instance,))}, 0, 1_000)
    (event,) = happenings(model, model.applications["billing.py"], None)
    assert (event.headline, event.marker) == snapshot


@pytest.mark.parametrize(("exit_status", "marker"), [(None, "disconnected"), (1, "exited")])
def test_a_container_has_exited_only_if_its_status_is_known(exit_status, marker):
    instance = InstanceSummary("shop-billing-1", 500, ended_ms=900, exit_status=exit_status)
    model = ClusterModel()
    model.apply([], {ApplicationKey("billing"): ApplicationSummary(name="billing", status="exited", instances=(instance,))}, 0, 1_000)
    assert happenings(model, model.applications["billing"], None)[-1].marker == marker


@pytest.mark.parametrize(("name", "tones"), [("shop", [Tone.WARN]), ("shop [readers]", [Tone.WARN]), ("billing", [])])
def test_an_injected_error_is_listed_for_the_application_that_it_hit(name, tones):
    applied = AppliedRule(1, "error", "NOT_LEADER_OR_FOLLOWER")
    hit = RuleHit(at_ms=900, node_id=1, applied=applied, hits=1, api="Fetch", client_id="one", subject="", held_id=0, application="shop")
    instance = InstanceSummary("70", 500)
    model = ClusterModel()
    model.apply([hit], {ApplicationKey(name): ApplicationSummary(name=name, groups=("readers",), instances=(instance,))}, 0, 1_000)
    assert [row.tone for row in happenings(model, model.applications[name], None) if row.event is hit] == tones

"""Tests for predicting whether a write can currently succeed."""

import pytest

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.diagnoses.outlook import write_outlook
from tests.support.window import telemetry_samples as samples


@pytest.mark.integration
def test_the_outlook_follows_the_isr() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    partition = model.partition("orders", 1)
    assert partition is not None
    outlook = write_outlook(partition, 2)
    assert [answer.succeeds for answer in outlook.answers] == [True, True, True]
    assert outlook.answers[2].text == "yes: 3 in sync ≥ 2"

    cluster.kill(2)
    cluster.feed(model)
    outlook = write_outlook(partition, 2)
    assert [answer.succeeds for answer in outlook.answers] == [False, False, False]
    follower_died = model.partition("orders", 0)
    assert follower_died is not None
    waiting = write_outlook(follower_died, 2).answers[2]
    assert not waiting.succeeds and waiting.text == "waiting for 2"

    cluster.run(model, samples.SESSION_TIMEOUT_MS + 500)
    outlook = write_outlook(partition, 2)
    assert outlook.answers[2].text == "yes: 2 in sync ≥ 2"
    assert outlook.note == "If one more replica is lost, acks=all fails with NOT_ENOUGH_REPLICAS (19)."
    assert write_outlook(partition, 3).answers[2].text == "no: 2 in sync, 3 required"

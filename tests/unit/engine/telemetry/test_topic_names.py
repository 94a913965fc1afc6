"""Tests for the topic names that are kept to decode captured requests."""

import pytest

from kafkalab.analysis.requests.history import RequestHistory
from tests.support.memory.virtual_suite import SHARED_TOPIC, virtual_suite

pytestmark = pytest.mark.integration


def test_short_lived_topics_do_not_push_out_the_name_of_an_existing_topic(tmp_path, monkeypatch):
    monkeypatch.setattr("kafkalab.engine.telemetry.ring.TOPIC_NAMES_KEPT_MAX", 5)
    monkeypatch.setattr("kafkalab.engine.server.node_capture.NAMES_REPEATED_AFTER", 2)
    history = RequestHistory()
    with virtual_suite(tmp_path, {"offsets.topic.num.partitions": 1}) as suite:
        for _ in range(8):
            suite.run_tests()
            history.update(suite.hub.requests.read(history.cursor))
    names = history.rows[0].origin.topic_names
    assert len(names) == 5
    assert SHARED_TOPIC in names.values()

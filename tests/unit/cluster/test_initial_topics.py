"""Tests for the topics that a cluster starts with."""

import pytest

from kafkalab.cluster.errors import RequestRejected
from kafkalab.cluster.local import initial_topics
from kafkalab.cluster.new_topics import NewTopic
from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.cluster import LocalCluster

pytestmark = pytest.mark.integration


def test_they_are_created_together_and_only_a_rejected_one_alone(monkeypatch):
    alone = []
    create_topic = LocalCluster.create_topic
    monkeypatch.setattr(LocalCluster, "create_topic", lambda self, name, *rest: alone.append(name) or create_topic(self, name, *rest))
    monkeypatch.setattr(initial_topics, "TOPICS_PER_REQUEST", 2)
    topics = (NewTopic("a", 2), NewTopic("too-wide", 1, 5), NewTopic("b"), NewTopic("c", config={"cleanup.policy": "compact"}))
    cluster = LocalCluster(ClusterOptions(brokers=1, controllers=1, combined=True, port=0, topics=topics))
    try:
        cluster.start()
        with pytest.raises(RequestRejected, match="too-wide"):
            cluster.wait_until_ready()
        assert {name: len(topic.partitions) for name, topic in cluster.describe().topics.items()} == {"a": 2, "b": 1, "c": 1}
    finally:
        cluster.close()
    assert alone == ["too-wide"]

"""Prepares a cluster for a Kafka Streams demo."""

from collections.abc import Mapping
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError
from kafkalab.client.features import API_VERSIONS_BODY, features_of
from kafkalab.client.topics import create_topic
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

TOPICS: Final = {"streams-plaintext-input": {}, "streams-wordcount-output": {"cleanup.policy": "compact"}}
PARTITIONS: Final = 3


def prepare_cluster(client: KafkaClient, replicas: int, topics: Mapping[str, Mapping[str, str]] = TOPICS) -> str:
    """Create any missing demo topics, and return the group protocol to use: ``streams`` if the cluster supports it, otherwise
    ``classic``.
    """
    for topic, config in topics.items():
        try:
            create_topic(client, topic, PARTITIONS, replicas, config)
        except BrokerError as e:
            if e.error is not Errors.TOPIC_ALREADY_EXISTS:
                raise
    features = features_of(client.retry(lambda: client.send(None, ApiKey.API_VERSIONS, API_VERSIONS_BODY)))
    return "streams" if any(feature.name == "streams.version" and feature.level for feature in features) else "classic"

"""Creates and checks the ``_schemas`` topic."""

from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.client.errors import NO_SUCH_TOPIC, BrokerError, ClientError
from kafkalab.client.metadata import TopicMetadata
from kafkalab.client.topics import create_topic, retry_on_new
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors

TOPIC: Final = "_schemas"
_POLICY: Final = "cleanup.policy"
_CONFIG: Final = {_POLICY: "compact", "flush.messages": "1", "unclean.leader.election.enable": "false"}
"""These configs prevent an acknowledged schema from being lost to retention, power loss or an unclean election, regardless of the broker
defaults.
"""


def create_if_missing(client: KafkaClient, replicas: int) -> TopicMetadata:
    """Create the topic unless it exists, and return its current metadata.

    :raises ClientError: if the brokers are unavailable, or if the topic already exists and is configured in a way that could lose or
        reorder schemas.
    """
    try:
        topic = client.retry(lambda: client.topic(TOPIC, fresh=True), final=NO_SUCH_TOPIC)
    except BrokerError as e:
        if e.error not in NO_SUCH_TOPIC:
            raise
        topic = _create(client, replicas)
    policy = topic_values(client, [TOPIC], [_POLICY]).get(TOPIC, {}).get(_POLICY, "")
    if len(topic.partitions) > 1 or "delete" in policy:
        text = translatable("The topic {topic} must have one partition and cleanup.policy=compact. Change its config, or delete it.")
        raise ClientError(text.format(topic=TOPIC))
    return topic


def _create(client: KafkaClient, replicas: int) -> TopicMetadata:
    try:
        create_topic(client, TOPIC, 1, replicas, _CONFIG)
    except BrokerError as e:
        if e.error is not Errors.TOPIC_ALREADY_EXISTS:
            raise
    return retry_on_new(client, lambda: client.topic(TOPIC, fresh=True))

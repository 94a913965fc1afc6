"""Creates the topics that a cluster starts with, many in one request."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import batched
from typing import TYPE_CHECKING, Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.topics import creation_request
from kafkalab.cluster.arguments import setting_text
from kafkalab.cluster.new_topics import NewTopic
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateTopicsRequest

TOPICS_PER_REQUEST: Final = 50


def create_together(client: KafkaClient, topics: Sequence[NewTopic]) -> set[str]:
    """Return the names of the topics that were created. The caller creates the others one by one, which retries or explains a failure."""
    created: set[str] = set()
    for group in batched(topics, TOPICS_PER_REQUEST, strict=False):
        requested: list[CreateTopicsRequest.Topic.Body] = []
        for topic in group:
            configs = {key: setting_text(value) for key, value in (topic.config or {}).items()}
            requested += creation_request(client, topic.name, topic.partitions, topic.replication_factor, configs)["topics"]
        with suppress(ClientError):
            response = client.send(client.controller(), ApiKey.CREATE_TOPICS, {"topics": requested, "timeout": client.broker_timeout_ms})
            created.update(topic.name for topic in response.topics if not topic.error_code)
    return created

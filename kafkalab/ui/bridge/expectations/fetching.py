"""Reads from the brokers what a step expects. It blocks, and is imported only when needed, because it loads the Kafka client."""

import threading
from collections.abc import Mapping
from functools import cache, partial
from typing import Any, Final, NamedTuple

from kafkalab.client.acls import describe_acls
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import describe_broker_defaults, describe_topic, is_same_value
from kafkalab.client.groups import positions
from kafkalab.client.metadata import TopicMetadata
from kafkalab.client.reassignments import list_reassignments
from kafkalab.client.security import ClusterAccess
from kafkalab.engine.common.acls import AclFilter
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition, uuid_to_text
from kafkalab.ui.bridge.expectations.expectation import Expectation
from kafkalab.ui.bridge.expectations.subjects import AclEntry, Config, Fetched, Observed, Offset, Subject, topic_of

CLIENT_ID: Final = "kafkalab-window-admin"
TIMEOUT_S: Final = 10.0


class Present(NamedTuple):
    values: dict[Subject, Any]
    topic_ids: dict[str, str]
    """The ids of the expected topics that still exist."""


def fetch_present(access: ClusterAccess, expectation: Expectation, cancel: threading.Event) -> Present:
    """Read the subjects that only the brokers know.

    :raises ClientError: if one of them cannot be read.
    """
    subjects = [subject for subject in expectation.after if not isinstance(subject, Observed)]
    names = set(filter(None, map(topic_of, subjects)))
    with KafkaClient(access.bootstrap_servers, CLIENT_ID, timeout_s=TIMEOUT_S, cancel=cancel, security=access.security) as client:
        listed = client.retry(lambda: client.metadata(names)).topics if names else {}
        topics = {name: topic for name, topic in listed.items() if topic.error is not Errors.UNKNOWN_TOPIC_OR_PARTITION}
        reader = _Reader(client, topics, expectation)
        values: dict[Subject, Any] = {subject: reader.read(subject) for subject in subjects}
    ids = {name: uuid_to_text(topic.topic_id) for name, topic in topics.items() if topic.topic_id}
    return Present(values, {name: ids.get(name, known) for name, known in expectation.topic_ids.items() if name in topics})


class _Reader:
    """Sends each request once, however many subjects need its response."""

    def __init__(self, client: KafkaClient, topics: Mapping[str, TopicMetadata], expectation: Expectation) -> None:
        self._client = client
        self._topics = topics
        self._expectation = expectation
        self._positions = cache(partial(positions, client))
        self._settings = cache(lambda topic: describe_broker_defaults(client) if topic is None else describe_topic(client, topic))
        self._reassignments = cache(partial(list_reassignments, client))

    def read(self, subject: Fetched) -> object:
        if (topic := topic_of(subject)) is not None and topic not in self._topics:
            return None
        if isinstance(subject, Offset):
            committed = self._positions(subject.group).get(subject.partition)
            return None if committed is None else committed.offset
        if isinstance(subject, Config):
            return self._config(subject)
        if isinstance(subject, AclEntry):
            return bool(describe_acls(self._client, AclFilter(*subject.acl)))
        return self._replicas(subject.partition)

    def _config(self, subject: Config) -> str | None:
        setting = self._settings(subject.topic).get(subject.config)
        value: str | None = None if setting is None else setting.own_value
        # Brokers reformat values, so use the step's own spelling of an equal value.
        spellings = (self._expectation.after[subject], self._expectation.before[subject])
        return next((text for text in spellings if None not in (text, value) and is_same_value(value, text)), value)

    def _replicas(self, partition: TopicPartition) -> tuple[int, ...] | None:
        if (move := self._reassignments().get(partition)) is not None:
            return tuple(broker for broker in move.replicas if broker not in move.removing_replicas)
        return next((state.replicas for state in self._topics[partition.topic].partitions if state.partition == partition.partition), None)

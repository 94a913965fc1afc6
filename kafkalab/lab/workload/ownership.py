"""Prevents the demo producer and consumers from using the user's topics and groups.

A topic's name does not prove that the demo created it, because the user may pick the same name, or delete and recreate the topic. Ownership
is therefore tracked by topic id. Groups have no such unique id, so a group is reused only if no other client appears to use it.
"""

import time
from collections.abc import Collection, Mapping
from contextlib import suppress

from kafkalab.client.built_in_names import ADDED_CLIENT_ID, MANUAL_CLIENT_ID
from kafkalab.client.client import UNKNOWN_TOPIC_GRACE_S, KafkaClient
from kafkalab.client.configs import broker_value, has_own_values
from kafkalab.client.coordinators import ask_coordinator
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.group_descriptions import list_groups
from kafkalab.client.groups import delete_offsets, fetch_offsets, members_of
from kafkalab.client.offsets import log_ranges, partitions_of
from kafkalab.client.partition_requests import checked
from kafkalab.client.topics import creation_request, retry_on_new
from kafkalab.cluster.data_dir.traffic_state import TrafficState, TrafficStore
from kafkalab.cluster.local.readiness import READY_TOPIC
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import TopicKey, TopicLevel
from kafkalab.lab.workload.programs.presets import free_name
from kafkalab.registry.topic import TOPIC as SCHEMAS_TOPIC


class TopicIds:
    """Looks up the ids of non-internal topics. Not thread-safe.

    :param hub: the cluster's telemetry hub. The hub reports a topic deletion as soon as the deletion is committed, regardless of any
        injected faults. Without a hub, each lookup sends a Metadata request.
    """

    def __init__(self, client: KafkaClient, hub: TelemetryHub | None) -> None:
        self._client = client
        self._reader = None if hub is None else hub.open_reader(events_kept_max=1)
        self._ids: dict[str, str] = {}
        self._first_seen_s: dict[str, float] = {}

    def current(self) -> Mapping[str, str]:
        """Return the latest known topic ids, keyed by topic name."""
        if self._reader is None:
            with suppress(ClientError):
                topics = [topic for topic in self._client.metadata().topics.values() if not topic.is_internal]
                self._take({topic.name: uuid_to_text(topic.topic_id) if topic.topic_id else topic.name for topic in topics})
            return self._ids
        _, levels, _ = self._reader.drain()
        for key, level in levels.items():
            if not isinstance(key, TopicKey):
                continue
            if level is None:
                self._ids.pop(key.topic, None)
            elif isinstance(level, TopicLevel) and not level.internal:
                self._ids[key.topic] = level.topic_id
        return self._ids

    def _take(self, listed: Mapping[str, str]) -> None:
        """Keep a new topic that a response lacks, because another broker may have answered, and may not have heard of it yet."""
        now_s = time.monotonic()
        new = {name: self._ids[name] for name, seen_s in self._first_seen_s.items() if now_s - seen_s < UNKNOWN_TOPIC_GRACE_S}
        self._ids = {**new, **listed}
        self._first_seen_s = {name: self._first_seen_s.get(name, now_s) for name in self._ids}

    def close(self) -> None:
        """Unsubscribe from the telemetry hub."""
        if self._reader is not None:
            self._reader.close()


def has_user_data(client: KafkaClient, topics: TopicIds, state: TrafficState) -> bool:
    """Whether the cluster has any topics or groups that were not created for the demo traffic or by KafkaLab itself."""
    if any(topic_id != state.topic_id for name, topic_id in topics.current().items() if name not in (READY_TOPIC, SCHEMAS_TOPIC)):
        return True
    return any(group.group_id not in (state.group_id, state.analytics_group_id) for group in list_groups(client))


def claim_topic(
    client: KafkaClient, topics: TopicIds, store: TrafficStore, stem: str, partitions: int, config: Mapping[str, str] | None = None
) -> tuple[str, str]:
    """Return the name and id of the demo topic. If there is no demo topic yet, create it with an unused name and ``config``."""
    existing = topics.current()
    recover_topic(client, existing, store, config or {})
    for name, topic_id in existing.items():
        if topic_id == store.state.topic_id:
            return name, topic_id
    name = free_name(stem, existing.__contains__)
    store.update(requested_topic=name)
    topic_id = create_sample_topic(client, topics, name, partitions, config)
    _note_created(store, topic_id, config or {})
    return name, topic_id


def recover_topic(client: KafkaClient, topic_ids: Mapping[str, str], store: TrafficStore, config: Mapping[str, str]) -> None:
    """Save the id of a demo topic whose creation was interrupted by a kill or a lost response.

    The user may have created a topic with that name instead. The topic therefore counts as the demo's only if it has the demo's unusual
    ``config`` and has never held a record.
    """
    name = store.state.requested_topic
    if name not in topic_ids:
        return
    logs = retry_on_new(client, lambda: log_ranges(client, partitions_of(client, name)))
    is_unused = all(log.stop == 0 for log in logs.values())
    if config and is_unused and client.retry(lambda: has_own_values(client, name, config)):
        _note_created(store, topic_ids[name], config)
    else:
        store.update(requested_topic="")


def _note_created(store: TrafficStore, topic_id: str, config: Mapping[str, str]) -> None:
    store.update(topic_id=topic_id, expiring_topic_id=topic_id if "retention.ms" in config else "", requested_topic="")


def create_sample_topic(client: KafkaClient, topics: TopicIds, name: str, partitions: int, config: Mapping[str, str] | None = None) -> str:
    """Create a topic and return its id. The request is not retried, because a topic that already exists may be the
    user's.
    """
    body = creation_request(client, name, partitions, -1, {**_topic_config(client), **(config or {})})
    created = checked(client.send(client.controller(), ApiKey.CREATE_TOPICS, body).topics[0])
    # Before Kafka 2.8, the CreateTopics response does not include the topic id.
    return uuid_to_text(created.topic_id) if created.topic_id else await_topic(client, topics, name)


def await_topic(client: KafkaClient, topics: TopicIds, name: str) -> str:
    """Wait until a newly created topic becomes visible, and return its id."""

    def attempt() -> str:
        if (topic_id := topics.current().get(name)) is None:
            raise BrokerError(Errors.LEADER_NOT_AVAILABLE, name)
        return topic_id

    return client.retry(attempt)


def claim_group(
    client: KafkaClient, store: TrafficStore, stem: str, topic: str, client_ids: Collection[str], field: str = "group_id"
) -> str:
    """Choose the group id for the demo traffic. Reuse the previous group, unless other consumers have joined it or it has offsets for other
    topics. In that case, pick an unused group id.

    :param field: the field of :class:`TrafficState` that stores the group id.
    """
    previous: str = getattr(store.state, field)

    def is_taken(group: str) -> bool:
        listed = {listing.group_id: listing for listing in ask_coordinator(client, group, ApiKey.LIST_GROUPS, {}).groups}
        if group not in listed:
            return False
        if group != previous or listed[group].group_type.lower() not in ("", "classic"):
            return True
        if any(partition.topic != topic for partition in fetch_offsets(client, group)):
            return True
        return not all(_is_own_client(member.client_id, client_ids) for member in members_of(client, group))

    if previous and not is_taken(previous):
        return previous
    chosen = free_name(stem, is_taken)
    store.update(**{field: chosen})
    return chosen


def _is_own_client(client_id: str, demo_client_ids: Collection[str]) -> bool:
    """Whether a client is the demo's, or was added to it in the app. Such a member can outlast both the demo traffic and the app."""
    return client_id in demo_client_ids or client_id.startswith(MANUAL_CLIENT_ID) or ADDED_CLIENT_ID.fullmatch(client_id) is not None


def remove_stale_offsets(client: KafkaClient, topics: TopicIds, group: str, topic: str, topic_id: str) -> None:
    """Delete the demo group's offsets if the user has recreated the demo topic. Offset commits identify topics by name, so the last commits
    for the old topic may have been applied to the new topic.
    """
    if topics.current().get(topic) in (None, topic_id):
        return
    if stale := [partition for partition in fetch_offsets(client, group) if partition.topic == topic]:
        delete_offsets(client, group, stale)


def _topic_config(client: KafkaClient) -> dict[str, str]:
    """Return the config overrides for the demo topic.

    If the topic has three or more replicas, min.insync.replicas is raised from 1 to 2. With fewer replicas it stays at 1, because a value
    of 2 would let a single broker failure block all writes.
    """
    broker = client.metadata(()).controller_id
    replicas = int(broker_value(client, broker, "default.replication.factor"))
    is_weak = replicas >= 3 and broker_value(client, broker, "min.insync.replicas") == "1"
    return {"min.insync.replicas": "2"} if is_weak else {}

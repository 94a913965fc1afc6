"""Names the frameworks that KafkaLab recognizes, and recognizes the client ids and topic names that Kafka Streams and Connect generate."""

import re
from collections import defaultdict
from collections.abc import Container, Iterable
from typing import Final

SPRING: Final = "Spring"
STREAMS: Final = "Kafka Streams"
CONNECT: Final = "Kafka Connect"
QUARKUS: Final = "Quarkus"
FASTSTREAM: Final = "FastStream"
NESTJS: Final = "NestJS"

UUID_PATTERN: Final = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"

# --- Kafka Streams -------------------------------------------------------------------------------

CHANGELOG: Final = "-changelog"
GLOBAL_CONSUMER: Final = "-global-consumer"
"""The client id suffix of the consumer that populates global state stores."""
RESTORE_CONSUMER: Final = "-restore-consumer"
"""The client id suffix of the consumer that restores state stores from their changelogs."""

_GOKA_PROCESSOR: Final = "goka-processor-"
_GOKA_TABLE: Final = "-table"
_REPARTITION: Final = "-repartition"
_FOREIGN_KEY_JOIN: Final = re.compile(
    r"-(subscription-(registration|response)|KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\d+)-topic$"
)
_SUBSCRIPTIONS: Final = re.compile(
    r"-(subscription-store-changelog|KTABLE-FK-JOIN-SUBSCRIPTION-STATE-STORE-\d+-changelog"
    r"|subscription-registration-topic|KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-\d+-topic)$"
)
_TABLE_STORE: Final = re.compile(r"(?!KSTREAM-|KTABLE-|COGROUPKSTREAM-)(.+)-STATE-STORE-\d{10}")
_JOIN_STORE: Final = re.compile(r"(KSTREAM-(JOIN|OUTER)(THIS|OTHER|SHARED)-\d{10}|.+-(this|other|shared)-join)-store")
_THREAD: Final = re.compile(rf"-(?:StreamThread|StateUpdater)-\d|{GLOBAL_CONSUMER}$")
_MAIN_CONSUMER: Final = re.compile(r"-StreamThread-\d+-consumer$")
_DEFAULT_INSTANCE: Final = re.compile(rf"(.+)-{UUID_PATTERN}")


def is_streams_topic(topic: str, application_ids: Iterable[str] | None = None) -> bool:
    """Whether a topic is a changelog or repartition topic of one of these Streams applications, or of any if none are given."""
    if not (topic.endswith((CHANGELOG, _REPARTITION)) or is_foreign_key_topic(topic)):
        return False
    return application_ids is None or any(topic.startswith(f"{name}-") for name in application_ids)


def streams_owner(topic: str, group_ids: Container[str]) -> str:
    """Return the group whose changelog or repartition topic this is, or an empty string. The longest matching id wins."""
    prefix = topic.rpartition("-")[0] if is_streams_topic(topic) else ""
    while prefix := prefix.rpartition("-")[0]:
        if prefix in group_ids:
            break
    return prefix


def is_foreign_key_topic(topic: str) -> bool:
    """Whether a topic carries the subscriptions or responses of a foreign-key join."""
    return _FOREIGN_KEY_JOIN.search(topic) is not None


def has_subscriptions(topic: str) -> bool:
    """Whether a topic is named like the one that registers the subscriptions of a foreign-key join, or like their changelog."""
    return _SUBSCRIPTIONS.search(topic) is not None


def is_changelog(topic: str) -> bool:
    return topic.endswith(CHANGELOG)


def is_restorer(client_id: str) -> bool:
    """Whether a client is one with which Kafka Streams fills its state stores."""
    return client_id.endswith((RESTORE_CONSUMER, GLOBAL_CONSUMER))


def is_state_backup(topic: str) -> bool:
    """Whether a stream processor reads a topic only to restore its state. Faust names it like Kafka Streams, and Quix Streams does not."""
    return is_changelog(topic) or topic.startswith("changelog__")


def restores_from(client_id: str, topic: str) -> bool:
    """Whether a client reads a topic only to restore its state.

    A Goka processor's default client id names its group, and Goka refuses that group's table as an input.
    """
    is_group_table = topic.endswith(_GOKA_TABLE) and client_id == _GOKA_PROCESSOR + topic.removesuffix(_GOKA_TABLE)
    return is_group_table or is_state_backup(topic)


def is_repartition_topic(topic: str, application_id: str | None = None) -> bool:
    """Whether a Streams application, or any if none is given, uses this topic to pass records between its subtopologies."""
    return is_streams_topic(topic, None if application_id is None else [application_id]) and not is_changelog(topic)


def operation_of(topic: str, application_id: str) -> str:
    """Return the name of the store or operation that an internal topic belongs to."""
    return topic.removeprefix(f"{application_id}-").removesuffix(CHANGELOG).removesuffix(_REPARTITION)


def store_of(topic: str, application_id: str) -> str:
    """Return the store that is restored from a topic. One that uses its source topic, as a global store does, goes by the topic's name."""
    return operation_of(topic, application_id) if is_changelog(topic) else topic


def table_topic_of(store: str) -> str:
    """Return the source topic in the generated name of a table's store, or an empty string for any other store."""
    return match[1] if (match := _TABLE_STORE.fullmatch(store)) else ""


def is_join_store(store: str) -> bool:
    """Whether a store belongs to a stream-stream join."""
    return _JOIN_STORE.fullmatch(store) is not None


def instance_of(client_id: str) -> str:
    """Return the ``client.id`` of the Kafka Streams instance that owns a consumer or producer, or an empty string for other clients."""
    return client_id[: found.start()] if (found := _THREAD.search(client_id)) else ""


def is_main_consumer(client_id: str) -> bool:
    """Whether a client is the consumer with which a stream thread reads its input."""
    return _MAIN_CONSUMER.search(client_id) is not None


def thread_of(client_id: str) -> str:
    """The client id prefix shared by a stream thread's main and restore consumers."""
    return client_id.removesuffix(RESTORE_CONSUMER).removesuffix("-consumer").replace("-StateUpdater-", "-StreamThread-")


def application_id_of(client_id: str) -> str:
    """Return the ``application.id`` in a default Kafka Streams client id, or an empty string for other client ids."""
    instance = instance_of(client_id) or (client_id.removesuffix("-admin") if client_id.endswith("-admin") else "")
    return match[1] if (match := _DEFAULT_INSTANCE.fullmatch(instance)) else ""


# --- Kafka Connect -------------------------------------------------------------------------------

SOURCE_PREFIX: Final = "connector-producer-"
SINK_PREFIX: Final = "connector-consumer-"
WORKER_PROTOCOL: Final = "connect"
"""The protocol type of a group of Connect workers."""

_TASK: Final = re.compile(r"connector-(?:producer|consumer|adminclient|dlq-producer|dlq-adminclient)-(.+)-\d+", re.DOTALL)
_OF_WORKER: Final = ("-configs", "-statuses", "-offsets", "-shared-admin", "-leader")
_STORES: Final = ("config", "offset", "status")
_STORE_TOPIC: Final = re.compile(rf"(?P<prefix>.+)[-_.](?P<store>{'|'.join(_STORES)})(?:e?s)?")
_DEFAULT_STORE_TOPICS: Final = frozenset({"connect-configs", "connect-offsets", "connect-status"})


def connector_of(client_id: str, prefix: str = "") -> str:
    """Return the name of the connector whose task uses this client id, or an empty string.

    :param prefix: :data:`SOURCE_PREFIX` or :data:`SINK_PREFIX`, to accept only that kind of client.
    """
    return match[1] if client_id.startswith(prefix) and (match := _TASK.fullmatch(client_id)) else ""


def sink_group(connector: str) -> str:
    """Return the default consumer group of a sink connector."""
    return f"connect-{connector}"


def workers_group(client_id: str, group_ids: Iterable[str]) -> str:
    """Extract a Connect worker's group id from a client id. Since Kafka 3.4, workers include it in the ids of the clients that access their
    internal topics. For any other client id, return an empty string.
    """
    owners = (group_id for group_id in group_ids if client_id.startswith(f"{group_id}-"))
    return max(owners, key=len, default="") if client_id.endswith(_OF_WORKER) else ""


def connect_topics(names: Iterable[str]) -> set[str]:
    """Return the topics in which Connect workers store their state.

    The names are configurable, so apart from the defaults, this looks for a config, an offset and a status topic with a common prefix.
    """
    names = set(names)
    by_prefix: dict[str, dict[str, str]] = defaultdict(dict)
    for name in names:
        if match := _STORE_TOPIC.fullmatch(name):
            by_prefix[match["prefix"]][match["store"]] = name
    complete = (stores.values() for stores in by_prefix.values() if len(stores) == len(_STORES))
    return (names & _DEFAULT_STORE_TOPICS).union(*complete)


def is_connect_store_name(topic: str) -> bool:
    """Whether a topic is named like one in which Connect stores its state. This is meaningful only for a topic that a worker reads."""
    return _STORE_TOPIC.fullmatch(topic) is not None

"""The ZooKeeper paths that Kafka 3.9 uses."""

import re
from typing import Final

from kafkalab.engine.common.acls import OPERATIONS, PatternType, ResourceType

CLUSTER_ID: Final = "/cluster/id"
CONTROLLER: Final = "/controller"
CONTROLLER_EPOCH: Final = "/controller_epoch"
MIGRATION: Final = "/migration"
FEATURE: Final = "/feature"
BROKER_IDS: Final = "/brokers/ids"
CONSUMERS: Final = "/consumers"
TOPICS: Final = "/brokers/topics"
PRODUCER_ID_BLOCK: Final = "/latest_producer_id_block"
LOG_DIR_EVENTS: Final = "/log_dir_event_notification"
ADMIN: Final = "/admin"
DELETE_TOPICS: Final = "/admin/delete_topics"
REASSIGN_PARTITIONS: Final = "/admin/reassign_partitions"
PREFERRED_REPLICA_ELECTION: Final = "/admin/preferred_replica_election"
CONFIG: Final = "/config"
TOKENS: Final = "/delegation_token/tokens"
ACL_ROOTS: Final = {PatternType.LITERAL: "/kafka-acl", PatternType.PREFIXED: "/kafka-acl-extended/prefixed"}

CONFIG_CHANGES: Final = "/config/changes"
LITERAL_ACL_CHANGES: Final = "/kafka-acl-changes"
EXTENDED_ACL_CHANGES: Final = "/kafka-acl-extended-changes"
TOKEN_CHANGES: Final = "/delegation_token/token_changes"
CHANGE_FOLDERS: Final = {
    CONFIG_CHANGES: "config_change_",
    LITERAL_ACL_CHANGES: "acl_changes_",
    EXTENDED_ACL_CHANGES: "acl_changes_",
    TOKEN_CHANGES: "token_change_",
}
"""The name prefix for each type of change notification znode, keyed by parent path. ZooKeeper appends a sequence number to the prefix."""


def broker(broker_id: int) -> str:
    return f"{BROKER_IDS}/{broker_id}"


def topic(name: str) -> str:
    return f"{TOPICS}/{name}"


def partition_state(name: str, partition_id: int) -> str:
    return f"{TOPICS}/{name}/partitions/{partition_id}/state"


def topic_config(name: str) -> str:
    return f"{CONFIG}/topics/{name}"


def deletion_marker(name: str) -> str:
    return f"{DELETE_TOPICS}/{name}"


def acl_folder(pattern_type: PatternType, resource_type: ResourceType) -> str:
    return f"{ACL_ROOTS[pattern_type]}/{resource_type.word}"


def parent_of(path: str) -> str:
    """Return the parent path, or an empty string for a top-level znode."""
    return path.rpartition("/")[0]


BASE_PATHS: Final = (
    CONSUMERS,
    BROKER_IDS,
    TOPICS,
    CONFIG_CHANGES,
    DELETE_TOPICS,
    "/brokers/seqid",
    "/isr_change_notification",
    PRODUCER_ID_BLOCK,
    LOG_DIR_EVENTS,
    *(f"{CONFIG}/{kind}" for kind in ("topics", "clients", "users", "brokers", "ips")),
)
"""The paths that every broker creates at startup."""
ACL_FOLDERS: Final = {acl_folder(pattern, kind): (pattern, kind) for pattern in ACL_ROOTS for kind in OPERATIONS}
ACL_PATHS: Final = (*ACL_FOLDERS, LITERAL_ACL_CHANGES, EXTENDED_ACL_CHANGES)
"""The paths that a broker creates if an authorizer is configured."""
TOKEN_PATHS: Final = (TOKENS, TOKEN_CHANGES)
"""The paths that a broker creates if delegation tokens are enabled."""

SETTINGS_ROOTS: Final = (CONFIG, "/kafka-acl", "/kafka-acl-extended", "/delegation_token")
"""The subtrees that every broker reads directly from ZooKeeper. They hold configs, quotas, credentials and ACLs."""
METADATA_ROOTS: Final = (
    *SETTINGS_ROOTS,
    LITERAL_ACL_CHANGES,
    EXTENDED_ACL_CHANGES,
    BROKER_IDS,
    TOPICS,
    ADMIN,
    PRODUCER_ID_BLOCK,
    FEATURE,
    MIGRATION,
)
"""The roots of all subtrees that the znode reader and writer need."""

_SINGLE_ZNODES: Final = (
    CLUSTER_ID,
    CONTROLLER,
    CONTROLLER_EPOCH,
    MIGRATION,
    FEATURE,
    PRODUCER_ID_BLOCK,
    REASSIGN_PARTITIONS,
    PREFERRED_REPLICA_ELECTION,
)
_PARENTS: Final = frozenset({*BASE_PATHS, *ACL_PATHS, *TOKEN_PATHS})
_NESTED_ZNODES: Final = re.compile(rf"{TOPICS}/[^/]+/partitions/\d+/state|{CONFIG}/users/[^/]+/clients/[^/]+")


def is_kafka_metadata(path: str) -> bool:
    """Whether Kafka stores data at this path.

    Checking the prefix is not enough, because other applications also use ``/config`` and ``/admin``.
    """
    return path in _SINGLE_ZNODES or parent_of(path) in _PARENTS or _NESTED_ZNODES.fullmatch(path) is not None

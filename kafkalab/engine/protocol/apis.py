"""The table of APIs that KafkaLab serves: keys, roles, versions, and the listeners that accept them.

The table is used to build ApiVersions responses. The router also uses it to validate requests, and the codec uses it to determine which
versions are flexible (https://kafka.apache.org/protocol#protocol_api_keys).
"""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum, auto
from types import MappingProxyType
from typing import Final

from kafkalab.engine.protocol.messages import ApiKey as ApiKey


class ApiRole(Enum):
    """An API's category, based on its purpose. Request capture, fault injection, auditing and the UI all select APIs by category, so they
    support a new API as soon as it is assigned one.
    """

    WRITE = auto()
    READ = auto()
    COMMIT = auto()
    """Stores a group's offsets."""
    ACKNOWLEDGE = auto()
    """Acknowledges individual records in a share group."""
    HEARTBEAT = auto()
    """Keeps a member's session alive. Except in the classic protocol, members also use heartbeats to join and leave the group."""
    MEMBERSHIP = auto()
    """APIs for joining, syncing with or leaving a classic group."""
    TRANSACTION = auto()
    """Obtains a producer id or manages a transaction."""
    LOOKUP = auto()
    """Looks up brokers or offsets."""
    HANDSHAKE = auto()
    REPORT = auto()
    """Sends information about the client itself, such as metrics."""
    ADMIN = auto()
    CLUSTER = auto()
    """Sent only between nodes."""


@dataclass(frozen=True, slots=True)
class ApiSpec:
    """Describes an API, including its supported versions and its first flexible version (KIP-482)."""

    key: ApiKey
    name: str
    """The API name as Kafka spells it, e.g. ``ListOffsets``."""
    min_version: int
    max_version: int
    flexible_from: int
    on_broker: bool
    on_controller: bool
    forwarded: bool
    """Whether brokers forward the request to the active controller (KIP-590)."""
    forwarded_as_is: bool
    """Whether brokers forward the request without decoding it. If False, the broker's own handler runs first."""
    advertised_min_version: int
    role: ApiRole

    @property
    def oldest_version(self) -> int:
        """The oldest version that the codec and the handler support.

        The result is lower than ``min_version`` if Kafka 4.0 removed old versions of the API (KIP-896). Brokers serve the removed versions
        only when they emulate an earlier release. Version 0 of the share group APIs is not supported, because it was never stable.
        """
        return 0 if self.on_broker and self.key < ApiKey.SHARE_GROUP_HEARTBEAT else self.min_version


_B, _C, _BC = (True, False), (False, True), (True, True)
_Z: Final = (False, False)
"""Marks an API that is served only by brokers in ZooKeeper mode. See :func:`served_on_zookeeper`."""
_NEVER: Final = 0x7FFF
"""A sentinel above all real versions, used for APIs that have no flexible version."""

# API key -> (role, lowest version, highest version, first flexible version, listener types, whether requests are forwarded)
_TABLE: Final[Mapping[ApiKey, tuple[ApiRole, int, int, int, tuple[bool, bool], bool]]] = {
    ApiKey.PRODUCE: (ApiRole.WRITE, 3, 13, 9, _B, False),
    ApiKey.FETCH: (ApiRole.READ, 4, 18, 12, _BC, False),
    ApiKey.LIST_OFFSETS: (ApiRole.LOOKUP, 1, 11, 6, _B, False),
    ApiKey.METADATA: (ApiRole.LOOKUP, 0, 13, 9, _B, False),
    ApiKey.LEADER_AND_ISR: (ApiRole.CLUSTER, 7, 7, 4, _Z, False),
    ApiKey.STOP_REPLICA: (ApiRole.CLUSTER, 4, 4, 2, _Z, False),
    ApiKey.UPDATE_METADATA: (ApiRole.CLUSTER, 8, 8, 6, _Z, False),
    ApiKey.CONTROLLED_SHUTDOWN: (ApiRole.CLUSTER, 3, 3, 3, _Z, False),
    ApiKey.OFFSET_COMMIT: (ApiRole.COMMIT, 2, 10, 8, _B, False),
    ApiKey.OFFSET_FETCH: (ApiRole.LOOKUP, 1, 10, 6, _B, False),
    ApiKey.FIND_COORDINATOR: (ApiRole.LOOKUP, 0, 6, 3, _B, False),
    ApiKey.JOIN_GROUP: (ApiRole.MEMBERSHIP, 0, 9, 6, _B, False),
    ApiKey.HEARTBEAT: (ApiRole.HEARTBEAT, 0, 4, 4, _B, False),
    ApiKey.LEAVE_GROUP: (ApiRole.MEMBERSHIP, 0, 5, 4, _B, False),
    ApiKey.SYNC_GROUP: (ApiRole.MEMBERSHIP, 0, 5, 4, _B, False),
    ApiKey.DESCRIBE_GROUPS: (ApiRole.ADMIN, 0, 6, 5, _B, False),
    ApiKey.LIST_GROUPS: (ApiRole.ADMIN, 0, 5, 3, _B, False),
    ApiKey.SASL_HANDSHAKE: (ApiRole.HANDSHAKE, 0, 1, _NEVER, _BC, False),
    ApiKey.API_VERSIONS: (ApiRole.HANDSHAKE, 0, 5, 3, _BC, False),
    ApiKey.CREATE_TOPICS: (ApiRole.ADMIN, 2, 7, 5, _BC, True),
    ApiKey.DELETE_TOPICS: (ApiRole.ADMIN, 1, 6, 4, _BC, True),
    ApiKey.DELETE_RECORDS: (ApiRole.ADMIN, 0, 2, 2, _B, False),
    # Version 6 is omitted. Kafka 4.4 marks that version as unstable and does not advertise it.
    ApiKey.INIT_PRODUCER_ID: (ApiRole.TRANSACTION, 0, 5, 2, _B, False),
    ApiKey.OFFSET_FOR_LEADER_EPOCH: (ApiRole.LOOKUP, 2, 4, 4, _B, False),
    ApiKey.ADD_PARTITIONS_TO_TXN: (ApiRole.TRANSACTION, 0, 5, 3, _B, False),
    ApiKey.ADD_OFFSETS_TO_TXN: (ApiRole.TRANSACTION, 0, 4, 3, _B, False),
    ApiKey.END_TXN: (ApiRole.TRANSACTION, 0, 5, 3, _B, False),
    ApiKey.WRITE_TXN_MARKERS: (ApiRole.CLUSTER, 1, 2, 1, _B, False),
    ApiKey.TXN_OFFSET_COMMIT: (ApiRole.COMMIT, 0, 6, 3, _B, False),
    ApiKey.DESCRIBE_ACLS: (ApiRole.ADMIN, 1, 3, 2, _BC, False),
    ApiKey.CREATE_ACLS: (ApiRole.ADMIN, 1, 3, 2, _BC, True),
    ApiKey.DELETE_ACLS: (ApiRole.ADMIN, 1, 3, 2, _BC, True),
    ApiKey.DESCRIBE_CONFIGS: (ApiRole.ADMIN, 1, 4, 4, _BC, False),
    ApiKey.ALTER_CONFIGS: (ApiRole.ADMIN, 0, 2, 2, _BC, True),
    ApiKey.ALTER_REPLICA_LOG_DIRS: (ApiRole.ADMIN, 1, 2, 2, _B, False),
    ApiKey.DESCRIBE_LOG_DIRS: (ApiRole.ADMIN, 1, 5, 2, _B, False),
    ApiKey.SASL_AUTHENTICATE: (ApiRole.HANDSHAKE, 0, 2, 2, _BC, False),
    ApiKey.CREATE_PARTITIONS: (ApiRole.ADMIN, 0, 3, 2, _BC, True),
    ApiKey.CREATE_DELEGATION_TOKEN: (ApiRole.ADMIN, 1, 3, 2, _BC, True),
    ApiKey.RENEW_DELEGATION_TOKEN: (ApiRole.ADMIN, 1, 2, 2, _BC, True),
    ApiKey.EXPIRE_DELEGATION_TOKEN: (ApiRole.ADMIN, 1, 2, 2, _BC, True),
    ApiKey.DESCRIBE_DELEGATION_TOKEN: (ApiRole.ADMIN, 1, 3, 2, _BC, False),
    ApiKey.DELETE_GROUPS: (ApiRole.ADMIN, 0, 3, 2, _B, False),
    ApiKey.ELECT_LEADERS: (ApiRole.ADMIN, 0, 2, 2, _BC, True),
    ApiKey.INCREMENTAL_ALTER_CONFIGS: (ApiRole.ADMIN, 0, 1, 1, _BC, True),
    ApiKey.ALTER_PARTITION_REASSIGNMENTS: (ApiRole.ADMIN, 0, 1, 0, _BC, True),
    ApiKey.LIST_PARTITION_REASSIGNMENTS: (ApiRole.ADMIN, 0, 0, 0, _BC, True),
    ApiKey.OFFSET_DELETE: (ApiRole.ADMIN, 0, 0, _NEVER, _B, False),
    ApiKey.DESCRIBE_CLIENT_QUOTAS: (ApiRole.ADMIN, 0, 1, 1, _B, False),
    ApiKey.ALTER_CLIENT_QUOTAS: (ApiRole.ADMIN, 0, 1, 1, _BC, True),
    ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS: (ApiRole.ADMIN, 0, 0, 0, _BC, False),
    ApiKey.ALTER_USER_SCRAM_CREDENTIALS: (ApiRole.ADMIN, 0, 0, 0, _BC, True),
    ApiKey.VOTE: (ApiRole.CLUSTER, 0, 2, 0, _C, False),
    ApiKey.BEGIN_QUORUM_EPOCH: (ApiRole.CLUSTER, 0, 1, 1, _C, False),
    ApiKey.END_QUORUM_EPOCH: (ApiRole.CLUSTER, 0, 1, 1, _C, False),
    ApiKey.DESCRIBE_QUORUM: (ApiRole.ADMIN, 0, 2, 0, _BC, True),
    ApiKey.ALTER_PARTITION: (ApiRole.CLUSTER, 2, 3, 0, _C, False),
    ApiKey.UPDATE_FEATURES: (ApiRole.ADMIN, 0, 2, 0, _BC, True),
    ApiKey.ENVELOPE: (ApiRole.CLUSTER, 0, 0, 0, _C, False),
    ApiKey.FETCH_SNAPSHOT: (ApiRole.CLUSTER, 0, 1, 0, _C, False),
    ApiKey.DESCRIBE_CLUSTER: (ApiRole.ADMIN, 0, 2, 0, _BC, False),
    ApiKey.DESCRIBE_PRODUCERS: (ApiRole.ADMIN, 0, 0, 0, _B, False),
    ApiKey.BROKER_REGISTRATION: (ApiRole.CLUSTER, 0, 4, 0, _C, False),
    ApiKey.BROKER_HEARTBEAT: (ApiRole.CLUSTER, 0, 2, 0, _C, False),
    ApiKey.UNREGISTER_BROKER: (ApiRole.ADMIN, 0, 0, 0, _BC, True),
    ApiKey.DESCRIBE_TRANSACTIONS: (ApiRole.ADMIN, 0, 0, 0, _B, False),
    ApiKey.LIST_TRANSACTIONS: (ApiRole.ADMIN, 0, 2, 0, _B, False),
    ApiKey.ALLOCATE_PRODUCER_IDS: (ApiRole.CLUSTER, 0, 0, 0, _C, False),
    ApiKey.CONSUMER_GROUP_HEARTBEAT: (ApiRole.HEARTBEAT, 0, 1, 0, _B, False),
    ApiKey.CONSUMER_GROUP_DESCRIBE: (ApiRole.ADMIN, 0, 1, 0, _B, False),
    ApiKey.CONTROLLER_REGISTRATION: (ApiRole.CLUSTER, 0, 0, 0, _C, False),
    # Apache Kafka advertises the two telemetry APIs only if a client metrics plugin is configured.
    ApiKey.GET_TELEMETRY_SUBSCRIPTIONS: (ApiRole.REPORT, 0, 0, 0, _B, False),
    ApiKey.PUSH_TELEMETRY: (ApiRole.REPORT, 0, 0, 0, _B, False),
    ApiKey.ASSIGN_REPLICAS_TO_DIRS: (ApiRole.CLUSTER, 0, 0, 0, _C, False),
    ApiKey.LIST_CONFIG_RESOURCES: (ApiRole.ADMIN, 0, 1, 0, _B, False),
    ApiKey.DESCRIBE_TOPIC_PARTITIONS: (ApiRole.ADMIN, 0, 0, 0, _B, False),
    ApiKey.SHARE_GROUP_HEARTBEAT: (ApiRole.HEARTBEAT, 1, 1, 0, _B, False),
    ApiKey.SHARE_GROUP_DESCRIBE: (ApiRole.ADMIN, 1, 1, 0, _B, False),
    ApiKey.SHARE_FETCH: (ApiRole.READ, 1, 2, 0, _B, False),
    ApiKey.SHARE_ACKNOWLEDGE: (ApiRole.ACKNOWLEDGE, 1, 2, 0, _B, False),
    ApiKey.ADD_RAFT_VOTER: (ApiRole.ADMIN, 0, 1, 0, _BC, True),
    ApiKey.REMOVE_RAFT_VOTER: (ApiRole.ADMIN, 0, 0, 0, _BC, True),
    ApiKey.UPDATE_RAFT_VOTER: (ApiRole.CLUSTER, 0, 0, 0, _C, False),
    ApiKey.INITIALIZE_SHARE_GROUP_STATE: (ApiRole.CLUSTER, 0, 0, 0, _B, False),
    ApiKey.READ_SHARE_GROUP_STATE: (ApiRole.CLUSTER, 0, 0, 0, _B, False),
    ApiKey.WRITE_SHARE_GROUP_STATE: (ApiRole.CLUSTER, 0, 1, 0, _B, False),
    ApiKey.DELETE_SHARE_GROUP_STATE: (ApiRole.CLUSTER, 0, 0, 0, _B, False),
    ApiKey.READ_SHARE_GROUP_STATE_SUMMARY: (ApiRole.CLUSTER, 0, 1, 0, _B, False),
    ApiKey.STREAMS_GROUP_HEARTBEAT: (ApiRole.HEARTBEAT, 0, 1, 0, _B, False),
    ApiKey.STREAMS_GROUP_DESCRIBE: (ApiRole.ADMIN, 0, 1, 0, _B, False),
    ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS: (ApiRole.ADMIN, 0, 1, 0, _B, False),
    ApiKey.ALTER_SHARE_GROUP_OFFSETS: (ApiRole.ADMIN, 0, 0, 0, _B, False),
    ApiKey.DELETE_SHARE_GROUP_OFFSETS: (ApiRole.ADMIN, 0, 0, 0, _B, False),
    ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE: (ApiRole.REPORT, 0, 0, 0, _B, False),
    ApiKey.UNREGISTER_CONTROLLER: (ApiRole.ADMIN, 0, 0, 0, _BC, True),
}

# These APIs are not forwarded to the controller automatically. The broker's handler runs first and decides which part of the request, if
# any, to forward.
_HANDLED_BEFORE_FORWARDING: Final = frozenset(
    {
        ApiKey.ALTER_CONFIGS,
        ApiKey.INCREMENTAL_ALTER_CONFIGS,
        ApiKey.CREATE_DELEGATION_TOKEN,
        ApiKey.RENEW_DELEGATION_TOKEN,
        ApiKey.EXPIRE_DELEGATION_TOKEN,
    }
)

PUSHED: Final = (ApiKey.LEADER_AND_ISR, ApiKey.STOP_REPLICA, ApiKey.UPDATE_METADATA)
"""The requests that the controller sends to brokers in ZooKeeper mode."""
ONLY_ON_ZOOKEEPER: Final = (*PUSHED, ApiKey.CONTROLLED_SHUTDOWN)
TO_ZK_CONTROLLER: Final = (ApiKey.CONTROLLED_SHUTDOWN, ApiKey.ALTER_PARTITION, ApiKey.ENVELOPE, ApiKey.ALLOCATE_PRODUCER_IDS)
"""The requests that brokers in ZooKeeper mode send to the broker that is acting as the controller."""
TO_SHARE_COORDINATOR: Final = tuple(key for key in _TABLE if "SHARE_GROUP_STATE" in key.name)
"""The requests that partition leaders and group coordinators send to a share coordinator."""
# In ZooKeeper mode, Kafka 3.9 either does not advertise these APIs or rejects every request.
_ONLY_WITH_KRAFT: Final = frozenset(
    {
        ApiKey.DESCRIBE_QUORUM,
        ApiKey.UPDATE_FEATURES,
        ApiKey.UNREGISTER_BROKER,
        ApiKey.UNREGISTER_CONTROLLER,
        ApiKey.CONSUMER_GROUP_HEARTBEAT,
        ApiKey.CONSUMER_GROUP_DESCRIBE,
        ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
        ApiKey.PUSH_TELEMETRY,
        ApiKey.LIST_CONFIG_RESOURCES,
        ApiKey.DESCRIBE_TOPIC_PARTITIONS,
        ApiKey.ADD_RAFT_VOTER,
        ApiKey.REMOVE_RAFT_VOTER,
        ApiKey.STREAMS_GROUP_HEARTBEAT,
        ApiKey.STREAMS_GROUP_DESCRIBE,
        ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
        *(key for key in _TABLE if "SHARE" in key.name),
    }
)


def _name(key: ApiKey) -> str:
    return "".join(word.capitalize() for word in key.name.split("_"))


API_SPECS: Final[Mapping[int, ApiSpec]] = MappingProxyType(
    {
        key: ApiSpec(
            key,
            _name(key),
            low,
            high,
            flexible_from,
            *listeners,
            forwarded,
            forwarded and key not in _HANDLED_BEFORE_FORWARDING,
            # Always advertise Produce v0. Otherwise librdkafka assumes that the broker supports none of the client's message formats
            # (KAFKA-18659).
            0 if key is ApiKey.PRODUCE else low,
            role,
        )
        for key, (role, low, high, flexible_from, listeners, forwarded) in _TABLE.items()
    }
)


def apis_with(*roles: ApiRole) -> tuple[ApiKey, ...]:
    """Return the APIs that have any of the given roles, sorted by API key."""
    return tuple(spec.key for spec in API_SPECS.values() if spec.role in roles)


def api_names_with(*roles: ApiRole) -> tuple[str, ...]:
    """Return the names of the APIs in any of the given :class:`ApiRole` categories, sorted by API key."""
    return tuple(API_SPECS[key].name for key in apis_with(*roles))


def served(*, on_controller: bool) -> list[ApiSpec]:
    """Return the APIs served on a controller listener or a broker listener, sorted by API key."""
    return [spec for spec in API_SPECS.values() if (spec.on_controller if on_controller else spec.on_broker)]


def served_on_zookeeper() -> list[ApiSpec]:
    """The APIs that a broker serves in ZooKeeper mode, ordered by key."""
    return [
        spec for key, spec in API_SPECS.items() if key in (*PUSHED, *TO_ZK_CONTROLLER) or (spec.on_broker and key not in _ONLY_WITH_KRAFT)
    ]

"""Defines one request per API for a :class:`GuardedCluster`, and lists the users that are authorized to send each request. The requests do
not interfere with each other.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from kafkalab.client.acls import creation_body, filter_body
from kafkalab.engine.common.acls import AclFilter
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from tests.support.clusters.guarded_cluster import ACLS, USERS, GuardedCluster, errors_in

Names = Sequence[str]
Body = Callable[[GuardedCluster, Names], Mapping[str, Any]]
REFUSALS: Final = frozenset({29, 30, 31, 53})


class Case(NamedTuple):
    key: ApiKey
    allowed: str
    """The users that are authorized for the resources named "open"."""
    body: Body | Mapping[str, Any]
    """A function if the request can have several resources."""
    version: int | None = None
    controller: bool = False

    def ask(self, cluster: GuardedCluster, user: str, *names: str) -> Any:
        body = self.body(cluster, names) if callable(self.body) else self.body
        return cluster.ask(user, self.key, body, self.version, controller=self.controller)

    def __str__(self) -> str:
        return API_SPECS[self.key].name + ("" if self.version is None else f"-v{self.version}") + "-controller" * self.controller


def topics(each: Mapping[str, Any], field: str = "topics", **body: Any) -> Body:
    return lambda cluster, names: {
        **body,
        field: [{"name": name, "topic": name, "topic_id": cluster.topic_ids[name], **each} for name in names],
    }


def listed(field: str, suffix: str = "", **body: Any) -> Body:
    return lambda cluster, names: {**body, field: [name + suffix for name in names]}


def settings_of(resource_type: int, *names: str) -> dict[str, Any]:
    return {
        "validate_only": True,
        "resources": [{"resource_type": resource_type, "resource_name": name, "configuration_keys": ["none"]} for name in names],
    }


def _settings(resource_type: int) -> Body:
    return lambda cluster, names: settings_of(resource_type, *names)


K: Final = ApiKey
EVERYONE: Final = " ".join(USERS)
DESCRIBE: Final = "All Read Write Delete Alter Describe"
DESCRIBE_CLUSTER: Final = "ClusterDescribe ClusterAlter ClusterDelete"
CLUSTER_CONFIGS: Final = "ClusterDescribeConfigs ClusterAlterConfigs"
PARTITION: Final = {
    "partitions": [{"partition_index": 0, "partition": 0, "committed_offset": 1, "timestamp": -2}],
    "partition_indexes": [0],
}
MEMBER: Final = {"group_id": "open-none", "member_id": "m", "protocol_type": "consumer", "protocol_name": "range"}
PRODUCER: Final[Mapping[str, Any]] = {"transactional_id": "open-none", "producer_id": 77, "group_id": "open", "transaction_timeout": -5}
WITH_OPERATIONS: Final[Mapping[str, Any]] = {f"include_{what}authorized_operations": True for what in ("", "topic_", "cluster_")}
_NO_STATE: Final = {"group_id": "open", "topics": [{"partitions": [{"partition": 0}]}]}
OF_NODES: Final = (
    *(K.VOTE, K.BEGIN_QUORUM_EPOCH, K.END_QUORUM_EPOCH, K.FETCH, K.FETCH_SNAPSHOT, K.UPDATE_RAFT_VOTER, K.ENVELOPE, K.ALTER_PARTITION),
    *(K.BROKER_REGISTRATION, K.BROKER_HEARTBEAT, K.CONTROLLER_REGISTRATION, K.ALLOCATE_PRODUCER_IDS, K.ASSIGN_REPLICAS_TO_DIRS),
)
_OF_BROKERS: Final = (
    *(Case(K.PRODUCE, "All Write", lambda cluster, names: cluster.produce_body(*names), version) for version in (3, 13)),
    *(Case(K.FETCH, "All Read", lambda cluster, names: cluster.fetch_body(*names), version) for version in (4, 18)),
    Case(K.FETCH, "ClusterAction", {"replica_id": 7, "topics": [{"topic": "open", **PARTITION}]}, 12),
    Case(K.LIST_OFFSETS, DESCRIBE, topics(PARTITION, replica_id=-1)),
    Case(K.METADATA, DESCRIBE, topics({}, **WITH_OPERATIONS), 9),
    Case(K.METADATA, DESCRIBE, topics({"name": None}, **WITH_OPERATIONS)),
    Case(K.METADATA, EVERYONE, {"topics": None}, 12),
    Case(K.METADATA, "All", {"topics": [{"name": "open/invalid"}], "allow_auto_topic_creation": True}, 4),
    Case(K.DESCRIBE_TOPIC_PARTITIONS, DESCRIBE, topics({})),
    Case(K.DESCRIBE_TOPIC_PARTITIONS, EVERYONE, {"response_partition_limit": 1}),
    Case(K.OFFSET_FOR_LEADER_EPOCH, f"{DESCRIBE} ClusterAction", topics(PARTITION)),
    Case(K.DELETE_RECORDS, "All Delete", topics(PARTITION, timeout=30_000)),
    Case(K.DESCRIBE_PRODUCERS, "All Read", topics(PARTITION)),
    Case(K.CREATE_TOPICS, "All Create ClusterCreate", topics({"num_partitions": 1, "replication_factor": 1})),
    Case(
        K.CREATE_TOPICS,
        "All Create ClusterCreate",
        {"validate_only": True, "topics": [{"name": "open-new", "num_partitions": 1, "replication_factor": 1}]},
        5,
    ),
    Case(K.CREATE_PARTITIONS, "All Alter", topics({"count": 2, "assignments": None}, validate_only=True, timeout=30_000)),
    Case(K.DELETE_TOPICS, f"{DESCRIBE} ClusterDelete", listed("topic_names", "-none", timeout=30_000), 5),
    *(Case(K.FIND_COORDINATOR, DESCRIBE, listed("coordinator_keys", key_type=key_type)) for key_type in (0, 1)),
    Case(K.FIND_COORDINATOR, DESCRIBE, {"key": "open"}, 3),
    *(Case(key, "All Read", MEMBER) for key in (K.JOIN_GROUP, K.SYNC_GROUP, K.HEARTBEAT, K.LEAVE_GROUP)),
    Case(K.CONSUMER_GROUP_HEARTBEAT, "All Read", listed("subscribed_topic_names", member_epoch=5, **MEMBER)),
    Case(K.CONSUMER_GROUP_DESCRIBE, DESCRIBE, listed("group_ids")),
    Case(K.SHARE_GROUP_HEARTBEAT, "All Read", listed("subscribed_topic_names", group_id="open-none", member_id="m", member_epoch=5)),
    *(Case(key, "All Read", {**MEMBER, "share_session_epoch": 1}) for key in (K.SHARE_FETCH, K.SHARE_ACKNOWLEDGE)),
    Case(K.SHARE_GROUP_DESCRIBE, DESCRIBE, listed("group_ids")),
    Case(
        K.DESCRIBE_SHARE_GROUP_OFFSETS, DESCRIBE, lambda cluster, names: {"groups": [{"group_id": name, "topics": None} for name in names]}
    ),
    Case(K.ALTER_SHARE_GROUP_OFFSETS, "All Read", {"group_id": "open"}),
    Case(K.DELETE_SHARE_GROUP_OFFSETS, "All Delete", {"group_id": "open-none"}),
    *(Case(key, "ClusterAction", _NO_STATE) for key, spec in API_SPECS.items() if "ShareGroupState" in spec.name),
    Case(K.STREAMS_GROUP_HEARTBEAT, "All Read", MEMBER, 0),
    Case(K.STREAMS_GROUP_DESCRIBE, DESCRIBE, listed("group_ids"), 0),
    Case(K.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, "All Read", MEMBER),
    Case(K.DESCRIBE_GROUPS, DESCRIBE, listed("groups", **WITH_OPERATIONS)),
    Case(K.DELETE_GROUPS, "All Delete", listed("groups_names", "-none"), 2),
    *(Case(K.OFFSET_COMMIT, "All Read", topics(PARTITION, group_id="open"), version) for version in (2, 10)),
    *(Case(K.OFFSET_FETCH, DESCRIBE, topics(PARTITION, group_id="open"), version) for version in (1, 7)),
    Case(K.OFFSET_FETCH, DESCRIBE, lambda cluster, names: {"groups": [topics(PARTITION, group_id="open")(cluster, names)]}, 10),
    Case(K.OFFSET_FETCH, DESCRIBE, lambda cluster, names: {"groups": [{"group_id": name, "topics": None} for name in names]}, 8),
    Case(K.OFFSET_DELETE, "All", topics({"partitions": [{"partition_index": 9}]}, group_id="open")),
    Case(K.INIT_PRODUCER_ID, "All Write", PRODUCER, 2),
    Case(K.INIT_PRODUCER_ID, "All Write ClusterIdempotentWrite", {"transactional_id": None}),
    Case(
        K.ADD_PARTITIONS_TO_TXN,
        "All Write",
        topics({"partitions": [0]}, "v3_and_below_topics", v3_and_below_transactional_id="open-none"),
        3,
    ),
    Case(K.ADD_PARTITIONS_TO_TXN, "ClusterAction", {"transactions": [{**PRODUCER, "topics": [{"name": "open", "partitions": [0]}]}]}),
    Case(K.ADD_OFFSETS_TO_TXN, "All", PRODUCER),
    Case(K.TXN_OFFSET_COMMIT, "All", topics(PARTITION, **PRODUCER), 3),
    Case(K.END_TXN, "All Write", PRODUCER),
    Case(K.WRITE_TXN_MARKERS, "ClusterAlter ClusterAction", {"markers": [{"topics": [{"name": "none", **PARTITION}]}]}),
    Case(K.DESCRIBE_TRANSACTIONS, DESCRIBE, listed("transactional_ids")),
    *(Case(K.DESCRIBE_CONFIGS, "All DescribeConfigs AlterConfigs", _settings(kind)) for kind in (2, 32)),
    *(Case(key, "All AlterConfigs", _settings(kind)) for key in (K.ALTER_CONFIGS, K.INCREMENTAL_ALTER_CONFIGS) for kind in (2, 32)),
    Case(K.DESCRIBE_CONFIGS, CLUSTER_CONFIGS, settings_of(4, "")),
    *(Case(key, "ClusterAlterConfigs", settings_of(16, "metrics")) for key in (K.ALTER_CONFIGS, K.INCREMENTAL_ALTER_CONFIGS)),
    *(Case(key, CLUSTER_CONFIGS, {"resource_types": [16]}) for key in (K.LIST_CONFIG_RESOURCES, K.DESCRIBE_CLIENT_QUOTAS)),
    Case(K.ALTER_CLIENT_QUOTAS, "ClusterAlterConfigs", {"entries": [{"entity": [{"entity_type": "user", "entity_name": "x"}]}]}),
    Case(K.DESCRIBE_ACLS, DESCRIBE_CLUSTER, filter_body(AclFilter())),
    Case(K.CREATE_ACLS, "ClusterAlter", {"creations": [creation_body(ACLS[0])]}),
    Case(K.DELETE_ACLS, "ClusterAlter", {"filters": [filter_body(AclFilter(principal="User:none"))]}),
    *(Case(key, DESCRIBE_CLUSTER, {"topics": []}) for key in (K.DESCRIBE_LOG_DIRS, K.DESCRIBE_QUORUM, K.LIST_PARTITION_REASSIGNMENTS)),
    Case(K.DESCRIBE_USER_SCRAM_CREDENTIALS, DESCRIBE_CLUSTER, {"users": [{"name": "none"}]}),
    Case(K.ALTER_USER_SCRAM_CREDENTIALS, "ClusterAlter", {"deletions": [{"name": "none", "mechanism": 1}]}),
    Case(K.ALTER_REPLICA_LOG_DIRS, "ClusterAlter", {"dirs": [{"path": "/none", "topics": [{"name": "open", "partitions": [0]}]}]}),
    *(Case(key, "ClusterAlter", {"topic_partitions": []}) for key in (K.ELECT_LEADERS, K.ALTER_PARTITION_REASSIGNMENTS, K.UPDATE_FEATURES)),
    *(
        Case(key, "ClusterAlter", {"broker_id": 77, "cluster_id": "none"})
        for key in (K.UNREGISTER_BROKER, K.UNREGISTER_CONTROLLER, K.ADD_RAFT_VOTER, K.REMOVE_RAFT_VOTER)
    ),
    *(Case(key, EVERYONE, {}) for key in (K.LIST_GROUPS, K.LIST_TRANSACTIONS)),
)
CASES: Final = (
    *_OF_BROKERS,
    *(case._replace(controller=True) for case in _OF_BROKERS if API_SPECS[case.key].on_controller and case.key is not K.FETCH),
    *(Case(key, "ClusterAction", {"broker_id": 77, "cluster_id": "none"}, controller=True) for key in OF_NODES),
    Case(K.DESCRIBE_CLUSTER, EVERYONE, WITH_OPERATIONS),
    Case(K.DESCRIBE_CLUSTER, "ClusterAlter", {"endpoint_type": 2}, controller=True),
    Case(K.INCREMENTAL_ALTER_CONFIGS, "ClusterAlterConfigs", settings_of(8, "1")),
    Case(K.INCREMENTAL_ALTER_CONFIGS, "ClusterAction", settings_of(8, "101"), controller=True),
)


def refusals(answer: Any) -> list[int]:
    return [code for code in errors_in(answer) if code in REFUSALS]

"""Tests that Apache Kafka and KafkaLab respond identically to the same requests under the same ACLs."""

import random
import uuid
from typing import Any

import pytest

from kafkalab.client.acls import filter_body
from kafkalab.engine.common.acls import AclFilter, AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clusters.guarded_cluster import USERS, GuardedCluster, acl, apache, errors_in, ours, shared_apache, shared_ours
from tests.support.clusters.guarded_requests import CASES, Case, refusals

__all__ = ["apache", "ours", "shared_apache", "shared_ours"]
pytestmark = [pytest.mark.needs_java, pytest.mark.timeout(300)]


def likened(value: Any, field: str = "") -> Any:
    """Normalize a response by ignoring order and cluster-specific values."""
    if isinstance(value, dict):
        return {
            name: likened(item, name)
            for name, item in value.items()
            if name not in ("port", "producer_id_start", "transaction_start_time", "log_dir", "total_bytes", "usable_bytes")
        }
    if field in ("configs", "aborted_transactions"):
        return bool(value)
    if isinstance(value, list):
        return sorted(map(likened, value), key=repr)
    if field == "error_message":
        # For cluster authorization errors, KafkaLab always names the missing permission. Kafka quotes the whole request or gives no detail.
        return "" if value in (None, "NONE", "Cluster authorization failed.") or " needs " in value else value
    return "an id" if isinstance(value, uuid.UUID) else value


def is_served_by_kafka(case: Case) -> bool:
    # Kafka's controller advertises this API, but has no handler for it.
    if case.controller and case.key is ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS:
        return False
    # Kafka does not accept topology descriptions without a plugin.
    return case.key is not ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE


@pytest.mark.parametrize("case", list(filter(is_served_by_kafka, CASES)), ids=str)
def test_responses_match_apache_kafka(ours: GuardedCluster, apache: GuardedCluster, case: Case) -> None:
    for user in USERS:
        for names in (("open",), ("secret", "open")) if callable(case.body) else ((),):
            mine, theirs = (case.ask(cluster, user, *names) for cluster in (ours, apache))
            assert refusals(mine) == refusals(theirs), (user, names)
            # Other tests compare the responses to authorized but invalid requests.
            if errors_in(theirs) == refusals(theirs) and (
                refusals(theirs) or case.key not in (ApiKey.CONTROLLER_REGISTRATION, ApiKey.ALTER_PARTITION)
            ):
                assert likened(mine) == likened(theirs), (user, names)


def test_random_acls_decide_and_match_filters_as_in_apache_kafka(ours: GuardedCluster, apache: GuardedCluster) -> None:
    rng, names = random.Random(1), ["a", "ab", "abc", "abd", "b", "*"]
    operations = ["All", "Read", "Write", "Describe", "AlterConfigs", "DescribeConfigs"]
    asked = {"topics": [{"name": name} for name in names[:-1]]}
    for _ in range(10):
        acls = [
            acl(
                rng.choice(["alice", "bob", "*"]),
                rng.choice(operations),
                "Topic",
                rng.choice(names),
                prefixed=rng.random() < 0.5,
                deny=rng.random() < 0.3,
                host=rng.choice(["*", "*", "127.0.0.1", "192.0.2.1"]),
            )
            for _ in range(10)
        ]
        filters = [AclFilter(ResourceType.TOPIC, name, pattern) for name in names for pattern in PatternType if pattern]
        filters += [AclFilter(principal="User:*", permission_type=Permission.DENY), AclFilter(host="*", operation=AclOperation.READ)]
        answers = []
        for cluster in (ours, apache):
            cluster.add(*acls)
            decided = [cluster.ask(user, ApiKey.DESCRIBE_TOPIC_PARTITIONS, asked) for user in ("alice", "bob")]
            writes = [refusals(cluster.ask(user, ApiKey.INIT_PRODUCER_ID, {"transactional_id": None})) for user in ("alice", "bob")]
            matched = [cluster.ask("admin", ApiKey.DESCRIBE_ACLS, filter_body(wanted)) for wanted in filters]
            answers.append([likened(answer) for answer in (*decided, *writes, *matched)])
            cluster.remove(*acls)
        assert answers[0] == answers[1], acls

"""Attaches to Apache Kafka as users with few permissions, and checks that the app says what is missing."""

import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from typing import Final

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AclBinding, AclOperation, AclPermissionType, AdminClient, NewTopic, ResourcePatternType, ResourceType

from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.attached.host import AttachedCluster
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.freshness import hidden_topics
from tests.support.apache.apache_kafka import combined_node, missing
from tests.support.ports import free_port
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(missing() is not None, reason="needs Java and Maven")

STUCK_AT: Final = 3
LOGIN_MODULE: Final = "org.apache.kafka.common.security.plain.PlainLoginModule required"
PERMISSIONS: Final = {
    "describer": [(ResourceType.TOPIC, "*", AclOperation.DESCRIBE), (ResourceType.GROUP, "*", AclOperation.DESCRIBE)],
    "reader": [(ResourceType.TOPIC, "orders", AclOperation.READ), (ResourceType.GROUP, "billing", AclOperation.READ)],
    "groups": [(ResourceType.GROUP, "*", AclOperation.DESCRIBE)],
}


def _config(sasl_port: int) -> dict[str, str]:
    controller_port = free_port()
    listeners = f"PLAINTEXT://127.0.0.1:{free_port()},CONTROLLER://127.0.0.1:{controller_port},SASL://127.0.0.1:{sasl_port}"
    passwords = " ".join(f'user_{user}="secret"' for user in PERMISSIONS)
    return {
        "listeners": listeners,
        "advertised.listeners": listeners,
        "controller.quorum.voters": f"1@127.0.0.1:{controller_port}",
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL:SASL_PLAINTEXT",
        "sasl.enabled.mechanisms": "PLAIN",
        "listener.name.sasl.plain.sasl.jaas.config": f'{LOGIN_MODULE} user_admin="secret" {passwords};',
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS;User:admin",
        "offsets.topic.num.partitions": "1",
    }


def _prepare(admin: AdminClient) -> None:
    bindings = [
        AclBinding(kind, name, ResourcePatternType.LITERAL, f"User:{user}", "*", operation, AclPermissionType.ALLOW)
        for user, permissions in PERMISSIONS.items()
        for kind, name, operation in permissions
    ]
    for future in admin.create_acls(bindings).values():
        future.result()
    for future in admin.create_topics([NewTopic(name, 1, 1) for name in ("orders", "secrets")]).values():
        future.result()


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """A broker whose group ``billing`` has a member, but does not get past an old record of ``orders``."""
    port = free_port()
    login = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": "admin", "sasl.password": "secret"}
    client = {"bootstrap.servers": f"127.0.0.1:{port}", "log_level": 0, **login}
    with combined_node(tmp_path_factory.mktemp("acls") / "kafka", config=_config(port)):
        _prepare(AdminClient(client))
        producer = Producer(client)
        for _ in range(10):
            producer.produce("orders", b"{}", timestamp=int((time.time() - 600) * 1000))
        assert producer.flush(60) == 0
        with closing(Consumer({**client, "group.id": "billing", "enable.auto.commit": False, "auto.offset.reset": "earliest"})) as consumer:
            consumer.subscribe(["orders"])
            wait_for(lambda: consumer.poll(0.1) is not None, "the first record")
            consumer.commit(offsets=[TopicPartition("orders", 0, STUCK_AT)], asynchronous=False)
            yield f"127.0.0.1:{port}"


@contextmanager
def attached_until(address: str, user: str, is_done: Callable[[AttachedModel], object]) -> Iterator[AttachedModel]:
    login = f'{LOGIN_MODULE} username="{user}" password="secret";'
    security = ClientSecurity({"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.jaas.config": login})
    hub = TelemetryHub()
    reader = hub.open_reader()
    model = AttachedModel(Attachment(address))

    def is_ready() -> bool:
        model.apply(*reader.drain(), time.time() * 1000)
        return model.contact is not None and "billing" in model.groups and bool(is_done(model))

    with closing(AttachedCluster(address, hub, is_read_only=True, security=security)):
        wait_for(is_ready, f"what {user} may see")
        yield model


def rejected(model: AttachedModel) -> set[str]:
    return {api for api, _ in model.contact.gaps}


def test_a_user_who_may_only_describe_sees_the_lag_and_is_told_that_records_are_missing(address: str) -> None:
    with attached_until(address, "describer", lambda model: "Fetch" in rejected(model) and model.groups["billing"].lag) as model:
        assert model.groups["billing"].lag == 10 - STUCK_AT
        assert {"DescribeConfigs", "DescribeLogDirs", "DescribeQuorum"} <= rejected(model)


def test_a_user_who_may_read_one_topic_finds_the_waiting_record(address: str) -> None:
    with attached_until(address, "reader", lambda model: model.groups["billing"].status) as model:
        assert model.groups["billing"].status.record.offset == STUCK_AT
        assert set(model.topics) == {"orders"}
        assert "Fetch" not in rejected(model)


def test_a_user_who_may_describe_only_groups_is_told_which_topic_is_hidden(address: str) -> None:
    with attached_until(address, "groups", lambda model: model.groups["billing"].members) as model:
        assert hidden_topics(model, model.groups["billing"]) == ["orders"]
        assert model.groups["billing"].status is None

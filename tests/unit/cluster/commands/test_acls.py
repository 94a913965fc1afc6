"""Tests for the lab's ACL commands, and for ACL persistence across restarts."""

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.commands.cluster import parse_order
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache.apache_kafka import CLUSTER_ID
from tests.support.clients.raw_client import RawClient
from tests.support.clusters.lab_nodes import LabNodes
from tests.support.ports import free_port

pytestmark = pytest.mark.integration

OPEN = {"authorizer.class.name": STANDARD_AUTHORIZER, "allow.everyone.if.no.acl.found": "true"}


def error_for(lab: Lab, topic: str) -> int:
    with KafkaClient(lab.bootstrap_servers, "test", timeout_s=60, request_timeout_s=60) as client:
        return int(client.send(None, ApiKey.DESCRIBE_TOPIC_PARTITIONS, {"topics": [{"name": topic}]}).topics[0].error_code)


def test_an_acl_applies_when_the_command_returns_and_after_a_restart(tmp_path: Path) -> None:
    with Lab(1, 1, tmp_path, config=OPEN, combined=True, port=0) as lab:
        parse_order("add-acl User:* all topic pay prefixed deny").execute(lab)
        assert error_for(lab, "payments") == Errors.TOPIC_AUTHORIZATION_FAILED
    with Lab(1, 1, tmp_path, config=OPEN, combined=True, port=0) as lab:
        assert error_for(lab, "payments") == Errors.TOPIC_AUTHORIZATION_FAILED
        with pytest.raises(HostError, match="No matching ACL"):
            lab.remove_acl("User:*", "All", "Topic", "pay")
        with pytest.raises(HostError, match="'Consume' is not one of All, Read"):
            lab.add_acl("User:*", "Consume", "Topic", "pay")
        lab.remove_acl("User:*", "All", "Topic", "pay", prefixed=True, deny=True)
        assert error_for(lab, "payments") == Errors.UNKNOWN_TOPIC_OR_PARTITION
        lab.add_acl("User:*", "All", "Topic", "payments", host="127.0.0.0/8")
        assert error_for(lab, "payments") == Errors.UNKNOWN_TOPIC_OR_PARTITION
        lab.add_acl("User:*", "All", "Topic", "payments", host="127.0.0.0/24", deny=True)
        assert error_for(lab, "payments") == Errors.TOPIC_AUTHORIZATION_FAILED
        with pytest.raises(HostError, match="a range such as"):
            lab.add_acl("User:*", "All", "Topic", "payments", host="127.0.0.0/33")


def test_a_controller_without_its_quorum_does_not_take_missing_acls_for_permission(tmp_path: Path) -> None:
    voters = {node_id: ("127.0.0.1", free_port()) for node_id in (101, 102)}
    with LabNodes(tmp_path, CLUSTER_ID, config=OPEN) as nodes:
        nodes.add(101, "controller", voters, port=voters[101][1])
        nodes.start()
        with RawClient(f"127.0.0.1:{voters[101][1]}") as client:
            (result,) = client.ask(ApiKey.DESCRIBE_CONFIGS, 4, {"resources": [{"resource_type": 4, "resource_name": "101"}]}).results
    assert result.error_code and not result.configs and "has not loaded the ACLs" in result.error_message

"""Run with: kafkalab exec --brokers 3 -- pytest"""

import json
import os
from contextlib import closing
from http.client import HTTPConnection

from confluent_kafka import Producer


def lab(operation, **arguments):
    """Call KafkaLab's control API and return the result."""
    headers = {"Authorization": f"Bearer {os.environ['KAFKALAB_TOKEN']}"}
    with closing(HTTPConnection(os.environ["KAFKALAB_URL"].removeprefix("http://"), timeout=120)) as connection:
        connection.request("POST", f"/v1/{operation}", json.dumps(arguments), headers)
        response = connection.getresponse()
        result = json.load(response)
    assert response.status == 200, result["message"]
    return result


def test_orders_survive_a_lost_response_and_a_failover():
    lab("reset")
    lab("commands/create_topic", name="orders", partitions=1, replication_factor=3)
    config = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "enable.idempotence": True, "socket.timeout.ms": 2000}
    with Producer(config) as producer:
        rule = lab("commands/add_rule", api="Produce", drop="response", times=1)
        producer.produce("orders", "order-1")
        assert producer.flush(60) == 0
        lab("wait_for_hits", rule_id=rule["id"])

        lab("commands/kill", node_id=lab("wait_for_leader", topic="orders"))
        producer.produce("orders", "order-2")
        assert producer.flush(60) == 0

    ledger = lab("ledger", topic="orders")
    assert ledger["duplicated"]["records"] == 0, "duplicated records"
    assert ledger["lost"]["records"] == 0, "lost records"
    assert ledger["acknowledged"]["records"] == 2, "acknowledged records"

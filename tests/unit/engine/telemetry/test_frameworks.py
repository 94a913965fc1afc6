"""Tests for recognizing the topics and clients that Kafka Streams and Connect generate."""

import pytest

from kafkalab.engine.telemetry.frameworks import SINK_PREFIX, SOURCE_PREFIX, connector_of, is_repartition_topic, is_streams_topic


@pytest.mark.parametrize(
    ("ending", "is_internal", "is_repartition"),
    [
        ("counts-changelog", True, False),
        ("counts-repartition", True, True),
        ("join-subscription-response-topic", True, True),
        ("KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic", True, True),
        ("changelog-entries", False, False),
        ("subscription-response-events", False, False),
    ],
)
def test_internal_topics_belong_to_the_application_that_they_are_named_after(ending: str, is_internal: bool, is_repartition: bool) -> None:
    topic = f"shop-{ending}"
    assert is_streams_topic(topic) is is_streams_topic(topic, ["billing", "shop"]) is is_internal
    assert is_repartition_topic(topic, "shop") is is_repartition
    assert not is_streams_topic(topic, ["sho"])
    assert not is_streams_topic(topic, [])


def test_a_task_s_client_id_names_its_connector() -> None:
    assert connector_of("connector-dlq-producer-to-s3-0") == connector_of("connector-consumer-to-s3-12", SINK_PREFIX) == "to-s3"
    assert connector_of("connector-consumer-to-s3-12", SOURCE_PREFIX) == connector_of("connector-consumer-demo") == ""

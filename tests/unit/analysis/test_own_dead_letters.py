"""Recognizing the dead letters that applications write with their own headers."""

import pytest

from kafkalab.analysis.dead_letters import Origin, dead_letter_of, failure_headers_of, implied_topic, kept_headers
from kafkalab.analysis.failure_headers import OFFSET_MARKS

POSITIONS = [
    ("x-original-topic", "x-original-partition", "x-original-offset"),
    ("X-Original-Topic", "X-Original-Partition", "X-Original-Offset"),
    ("original_topic", "original_partition", "original_offset"),
    ("ORIGINAL_TOPIC", "ORIGINAL_PARTITION", "ORIGINAL_OFFSET"),
    ("dlq.originalTopic", "dlq.originalPartition", "dlq.originalOffset"),
    ("dlq-original-topic", "dlq-original-partition", "dlq-original-offset"),
    ("shop-dlq-origin-topic", "shop-dlq-origin-partition", "shop-dlq-origin-offset"),
    ("x-dlq-source-topic", "x-dlq-source-partition", "x-dlq-source-offset"),
    ("dlq.source_topic", "dlq.source_partition", "dlq.source_offset"),
    ("source-topic", "source-partition", "source-offset"),
    ("dlq_topic_origin", "dlq_partition_origin", "dlq_partition_offset_origin"),
    ("topicSource", "partitionSource", "offsetSource"),
    ("FailedTopicName", "FailedPartitionId", "FailedOffset"),
]
MESSAGES = [
    *("error", "x-error", "error_message", "x-error-message", "error.message", "error_reason", "original_error", "reason", "x-reason"),
    *("exception-message", "X-Exception-Message", "dlq-reason", "dlqReason", "dlq.message", "dlq-error", "X-DLQ-Error", "failureReason"),
    *("x-dead-letter-reason", "x-schema-error", "reason_poisoned", "reasons", "error_messages", "kafka_throwable_message"),
]
CLASSES = [
    "x-error-type",
    "error.class",
    "exception-class",
    "x-dlq-exception-class",
    "dlq-failure-kind",
    "ExceptionClassName",
    "kafka_throwable_class_name",
]
DETAILS = [
    *("x-attempt", "attempts", "x-attempt-count", "x-retry-count", "dlq-retry-count", "dlq_timestamp", "kafka_throwable_code"),
    *("x-dlq-stage", "x-exception-stacktrace", "stack_trace"),
]
AMBIGUOUS = [
    "failed_at",
    "error-timestamp",
    "quarantined_at",
    "error_code",
    "x-original-timestamp",
    "consumer_group",
    "reason",
    "dead_weight",
]
ORDINARY = [
    *(
        "traceparent",
        "trace",
        "x-correlation-id",
        "__TypeId__",
        "ce_type",
        "ce_source",
        "content-type",
        "message-id",
        "timestamp",
        "source",
    ),
    *(
        "topic",
        "reply-topic",
        "error-topic",
        "max-retries",
        "retry-policy",
        "fail-fast",
        "cancel-reason",
        "OriginalMessageId",
        "",
        "é",
        "-",
    ),
]


def letter_of(topic, headers):
    return dead_letter_of(topic, [(name, content.encode()) for name, content in headers.items()])


@pytest.mark.parametrize("names", POSITIONS, ids=lambda names: names[0])
def test_the_position_is_recognized_in_any_spelling(names):
    letter = letter_of("parked", dict(zip(names, ("orders", "2", "35"), strict=True)) | {"error": "no total"})
    assert letter.origin == Origin("orders", 2, 35)
    assert letter.framework == ""
    assert any(mark in names[2] for mark in OFFSET_MARKS)


@pytest.mark.parametrize("name", ["topic_poisoned", "dlq.original.topic", "original.topic"])
def test_a_topic_alone_is_an_origin(name):
    assert letter_of("orders.dlq", {name: "orders"}).origin == Origin("orders")


@pytest.mark.parametrize("name", MESSAGES)
def test_the_message_is_recognized(name):
    assert letter_of("orders.dlq", {name: "no total"}).error == "no total"


@pytest.mark.parametrize("name", CLASSES)
def test_the_exception_is_recognized(name):
    assert letter_of("orders.dlq", {name: "Shop::Invalid", "error": "no total"}).error == "Shop::Invalid: no total"


def test_only_headers_about_the_failure_count_as_error_headers():
    letter = letter_of("orders.dlq", dict.fromkeys((*DETAILS, *AMBIGUOUS, *ORDINARY, "error"), "1"))
    assert letter.error_headers == {*DETAILS, "error"}


@pytest.mark.parametrize("error", ["failure-reason", "dlq-reason"])
@pytest.mark.parametrize("order", [list, reversed])
def test_a_copy_keeps_the_headers_that_may_be_the_applications_own(error, order):
    own = [("reason", b"customer-refund"), ("source", b"web"), ("error_code", b"E7"), ("error_source", b"bank")]
    headers = list(order([*own, (error, b"boom"), ("source-topic", b"orders"), ("source-offset", b"2")]))
    letter = dead_letter_of("orders.dlq", headers)
    assert letter.error == "boom"
    assert kept_headers("orders.dlq", headers) == tuple(order(own))


@pytest.mark.parametrize(
    ("used", "related"), [("failure-reason", "failure_time"), ("x-error", "x-error-code"), ("original-topic", "original-timestamp")]
)
def test_a_header_with_the_prefix_of_a_used_one_is_an_error_header(used, related):
    assert letter_of("orders.dlq", {used: "text", related: "1"}).error_headers == {used, related}


@pytest.mark.parametrize(
    ("content", "error"), [('{"errorType": "Invalid", "error": "no total"}', "Invalid: no total"), ('{"error": 1}', ""), ("{", "")]
)
def test_an_error_is_read_from_a_json_header_which_is_kept(content, error):
    letter = letter_of("orders.dlq", {"metadata": content, "original_topic": "orders"})
    assert letter.error == error
    assert letter.error_headers == {"original_topic"}


def test_the_positions_of_the_original_and_of_the_retry_record_are_not_mixed():
    retry = {"source-topic": "orders.retry", "source-partition": "0", "source-offset": "1"}
    letter = letter_of("orders.dlq", {"original-topic": "orders"} | retry)
    assert letter.origin == Origin("orders")
    assert letter.source == Origin("orders.retry", 0, 1)


def test_a_header_may_name_the_dead_letter_topic_itself():
    assert letter_of("orders.dlq", {"dlq-topic": "orders.dlq", "dlq-reason": "no total"}).origin is None


def test_a_retry_topic_holds_retry_records():
    assert letter_of("orders.retry", {"x-original-topic": "orders", "x-retry-count": "1"}).is_retry


@pytest.mark.parametrize(("text", "expected"), [("1772340607000", 1772340607000), ("1772340607", None), ("2026-03-01T04:50:07Z", None)])
def test_only_milliseconds_count_as_the_original_timestamp(text, expected):
    assert letter_of("orders.dlq", {"original-topic": "orders", "original-timestamp": text}).original_timestamp_ms == expected


@pytest.mark.parametrize(
    ("topic", "headers"),
    [
        ("replies", {"error": "not found"}),
        ("payment.failed", {"reason": "declined"}),
        ("mirror", {"source-topic": "orders", "source-offset": "3"}),
        ("enriched", {"source-topic": "orders", "error": "false"}),
        ("orders", {"x-original-topic": "orders", "x-error": "timeout"}),
        ("orders.dlq", {"x-attempt": "1"}),
    ],
)
def test_similar_headers_do_not_make_a_dead_letter(topic, headers):
    assert letter_of(topic, headers) is None


@pytest.mark.parametrize("name", ["orders-dlq", "orders.DLT", "dlq.orders", "orders_dead_letters", "dead-letter-topic-orders"])
def test_the_name_of_a_dead_letter_topic_implies_its_topic(name):
    assert implied_topic(name, {name, "order", "orders", "orders-eu"}) == "orders"


def test_a_name_can_be_marked_in_the_middle():
    assert implied_topic("shop.dlq.orders", {"shop", "orders", "shop.orders"}) == "shop.orders"


@pytest.mark.parametrize("name", ["orders", "orders-eu", "payments-dlq", "dlq", "ordersdlq"])
def test_other_names_imply_no_topic(name):
    assert implied_topic(name, {name, "orders"}) == ""


@pytest.mark.parametrize(("topic", "removed"), [("orders-dlq", {"retry"}), ("orders", set())])
def test_a_lone_retry_counter_is_removed_only_in_a_dead_letter_topic(topic, removed):
    headers = [(name, b"3") for name in ("retry", "max-retries", "retry-policy", "tenant")]
    assert failure_headers_of(topic, headers) == removed

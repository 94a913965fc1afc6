"""Tests for finding the message of a log line."""

import pytest

from kafkalab.analysis.output.messages import message_of

THREAD = "dev-consumer-9c286637-1111-2222-3333-444455556666-StreamThread-1"


@pytest.mark.parametrize(
    "line",
    [
        f"2027-01-02 15:41:02,051 [{THREAD}] INFO  org.apache.kafka.streams.KafkaStreams - Paid order 7",
        f"2027-01-02 15:41:02,051 [{THREAD}] INFO  o.a.k.s.p.i.StreamThread:123 - stream-thread [{THREAD}] Paid order 7",
        "15:41:02.051 [main] DEBUG com.acme.Billing - [Consumer clientId=consumer-billing-1, groupId=billing] Paid order 7",
        "2027-01-02 15:41:02 INFO  Billing:42 - Paid order 7",
        "[main] INFO com.acme.Billing - Paid order 7",
        "2027-01-02T15:41:02.051+09:00  INFO 70 --- [billing] [ntainer#0-0-C-1] c.a.billing.Listener     : Paid order 7",
        "2027-01-02 15:41:02,051 INFO  [com.acm.Billing] (vert.x-eventloop-thread-0) Paid order 7",
        "[2027-01-02 15:41:02,051] INFO Paid order 7 (com.acme.Billing)",
        "INFO:billing:Paid order 7",
        "2027-01-02 15:41:02,051 - billing - INFO - Paid order 7",
        "2027-01-02 15:41:02,051 INFO acme.billing: Paid order 7",
        "2027-01-02 15:41:02,051 [INFO] Paid order 7",
        "2027/01/02 15:41:02 Paid order 7",
        '{"@timestamp":"2027-01-02T15:41:02Z","level":"INFO","logger_name":"Billing","message":"Paid order 7"}',
    ],
)
def test_the_prefix_is_removed(line: str) -> None:
    assert message_of(line) == "Paid order 7"


@pytest.mark.parametrize("line", ["15:41:02.051 [main] WARN  com.acme.Billing - No stock", '{"level":"warn","msg":"No stock"}'])
def test_a_warning_keeps_its_level(line: str) -> None:
    assert message_of(line) == "WARN No stock"


@pytest.mark.parametrize(
    "line",
    [
        "Paid order 7",
        "[high-temp]: 1, { timestamp='2020-11-23T09:03:06.500Z' }",
        '{"order": 7, "message": "Happy birthday"}',
        '{"level": "info", "message": 7}',
        '{"level": "info", "mess',
        "2027-01-02 15:41:02",
    ],
)
def test_other_lines_stay_as_they_are(line: str) -> None:
    assert message_of(line) == line

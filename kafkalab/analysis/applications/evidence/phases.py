"""Recognizes from its stack trace that an exception was thrown outside the handling of records."""

import re
from typing import Final

from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.common.texts import translatable

_PYTHON_CONSUMER: Final = r'kafka[/\\]consumer[/\\]\w++\.py", line \d++, in '
# confluent-kafka is written in C and has no frames, so its exception follows the application's own statement.
_RAISES_IN_CONFLUENT: Final = r"\(.*+\n(?:[ ~^]++\n)?(?:cimpl|confluent_kafka)[\w.]*\.KafkaException"
# Closing also commits and calls the rebalance listener, so the order matters.
_PHASES: Final = (
    (
        re.compile(rf"\.consumer\.KafkaConsumer\.close\(|{_PYTHON_CONSUMER}(?:close|stop)\b|onsumer\w*+\.close{_RAISES_IN_CONFLUENT}"),
        translatable("This happened while it closed its consumer."),
    ),
    (
        re.compile(
            r"\.onPartitions(?:Assigned|Revoked|Lost)\(|/sarama\.newConsumerGroupSession\("
            r"|, in _?on_(?:partitions_(?:assigned|revoked|lost)|assign|revoke|lost)\b"
        ),
        translatable("This happened during a rebalance, in a callback that can run again whenever the group rebalances."),
    ),
    (
        re.compile(rf"\.consumer\.KafkaConsumer\.commit(?:Sync|Async)\(|{_PYTHON_CONSUMER}commit\b|\.commit{_RAISES_IN_CONFLUENT}"),
        translatable("This happened while it committed offsets."),
    ),
)
_GOROUTINE: Final = re.compile(r"goroutine \d++ \[")


def phase_sentence(exception: PrintedException) -> str:
    """Say what the consumer was doing instead of handling records. Return an empty string if the stack trace does not show that."""
    text = exception.text
    has_other_stacks = "Suppressed: " in text or "During handling of" in text or len(_GOROUTINE.findall(text)) > 1
    if has_other_stacks:
        return ""
    return next((sentence for frame, sentence in _PHASES if frame.search(text)), "")

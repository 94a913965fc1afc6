"""Resolves the ``--topic`` and ``--topic-id`` options to topics."""

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, did_you_mean
from kafkalab.cli.tools.frame.java import topic_pattern
from kafkalab.client.metadata import ClusterMetadata, TopicMetadata
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import uuid_from_text, uuid_to_text


def list_topics(call: ToolCall) -> None:
    """Handle the ``--list`` action."""
    topics = _matching(call, call.client.retry(call.client.metadata), call.text("topic", ".*"))
    for topic in topics:
        call.print(topic.name, {"topic": topic.name, "topic_id": id_text(topic), "internal": topic.is_internal})
    if not topics:
        call.layout()


def id_text(topic: TopicMetadata) -> str | None:
    """A topic's id as Kafka prints it."""
    return uuid_to_text(topic.topic_id) if topic.topic_id else None


def by_name(call: ToolCall, metadata: ClusterMetadata) -> list[TopicMetadata]:
    """The topics that ``--topic`` matches, sorted. Fails if no topic matches, unless ``--if-exists`` is given."""
    topics, wanted = _matching(call, metadata, call.text("topic", ".*")), call.text("topic")
    if wanted and not topics and not call.has("if-exists"):
        hint = did_you_mean(wanted, metadata.topics) or "Use --list to see the topics. Topics hidden by ACLs are reported as missing."
        if "*" in wanted and ".*" not in wanted:
            hint = f"--topic is a regular expression. Did you mean '{wanted.replace('*', '.*')}'?"
        raise ToolError(f"Topic '{wanted}' does not exist as expected", hint=hint, error=Errors.UNKNOWN_TOPIC_OR_PARTITION)
    return topics


def by_id(call: ToolCall, metadata: ClusterMetadata) -> list[TopicMetadata] | None:
    """Like :func:`by_name`, but for ``--topic-id``. Returns None if the option is not given or its value is the all-zero UUID."""
    text = call.text("topic-id")
    try:
        if text is None or not (wanted := uuid_from_text(text)).int:
            return None
    except ValueError as e:
        raise ToolError(f"'{text}' is not a topic id.", hint="An id has 22 characters, as --describe shows it.") from e
    topics = [topic for topic in _matching(call, metadata, ".*") if topic.topic_id == wanted]
    if not topics and not call.has("if-exists"):
        raise ToolError(f"TopicId '{uuid_to_text(wanted)}' does not exist as expected", error=Errors.UNKNOWN_TOPIC_ID)
    return topics


def _matching(call: ToolCall, metadata: ClusterMetadata, pattern: str) -> list[TopicMetadata]:
    matches, hides_internal = topic_pattern(pattern), call.has("exclude-internal")
    return [topic for name, topic in sorted(metadata.topics.items()) if matches(name) and not (hides_internal and topic.is_internal)]

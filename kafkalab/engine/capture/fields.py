"""Represents decoded messages for the Python API and for export.

Field names are the same as in Kafka. Wherever a message contains a topic id, the topic name is added as well.
"""

import uuid
from collections.abc import Sequence
from typing import Any, Final

from kafkalab.engine.capture.frames import KeptFrame
from kafkalab.engine.capture.spans import FieldSpan
from kafkalab.engine.capture.subjects import NameOf, topic_name
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import uuid_to_text

HIDDEN: Final = "[hidden]"
"""The placeholder that Kafka prints for a secret."""
NAME_FIELDS: Final = ("name", "topic", "topic_name")
_KNOWN_ERRORS: Final = {int(error): error for error in Errors}


class MessageFields(dict[str, Any]):
    """A decoded message or nested structure. Fields can be accessed as either ``fields["acks"]`` or ``fields.acks``."""

    __slots__ = ()

    def __getattr__(self, name: str) -> Any:
        try:
            return self[name]
        except KeyError:
            raise AttributeError(f"This version of the message has no field {name}. Available fields: {', '.join(self)}.") from None


def fields_of(spans: Sequence[FieldSpan], frame: KeptFrame, name_of: NameOf, name_field: str) -> MessageFields:
    """Return the decoded fields of a message.

    :param name_field: the field that holds the topic name in API versions that do not use topic ids.
    """
    fields = MessageFields()
    for span in spans:
        if span.field.name == "topic_id" and span.value and not any(span.field.name in NAME_FIELDS for span in spans):
            fields[name_field] = topic_name(span.value, name_of)
        fields[span.field.kafka_name] = _value(span, frame, name_of, name_field)
    return fields


def _value(span: FieldSpan, frame: KeptFrame, name_of: NameOf, name_field: str) -> Any:
    value = span.value
    if value is None:
        return None
    if span.is_array:
        return [_value(element, frame, name_of, name_field) for element in span.children]
    if span.field.message is not None:
        return fields_of(span.children, frame, name_of, name_field)
    if isinstance(value, uuid.UUID):
        return uuid_to_text(value)
    if span.field.kafka_type == "error_code":
        return _KNOWN_ERRORS.get(value, value)
    if isinstance(value, str | bytes) and value and (gap := frame.gap_in(span.content, span.end)) is not None:
        return HIDDEN if gap[2] else value[: max(0, gap[0] - span.content)]
    return value

"""Records for the tests of columns."""

import json

from kafkalab.records.decoding import Decoder
from kafkalab.records.record import ListedRecord
from kafkalab.records.table.survey import Survey

DECODER = Decoder("t")
UNKNOWN_SCHEMA = b"\0\0\0\0\x07\xff\xfe\xfd\xfc"


def records_of(values, **fields):
    """Make a record of each value. Text and bytes are stored as they are, and other data as JSON."""
    contents = [json.dumps(value) if isinstance(value, dict | list) else value for value in values]
    contents = [content.encode() if isinstance(content, str) else content for content in contents]
    return [ListedRecord("t", 0, offset, offset, None, content)._replace(**fields) for offset, content in enumerate(contents)]


def with_field(texts):
    """Make records whose field ``value.x`` is each of these JSON texts."""
    return records_of(f'{{"x": {text}}}' for text in texts)


def summary_of(records, path="value.x", values_max=100):
    survey = Survey([path], DECODER)
    survey.add(records)
    return survey.summaries(values_max)[path]

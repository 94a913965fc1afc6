"""Suggests a topic's columns without a list of its records."""

import threading
from typing import Final

from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.logs import covered, open_logs
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord
from kafkalab.records.table.choice import SAMPLED_RECORDS, telling_columns

SAMPLE_BYTES: Final = 4 << 20


def newest_columns(query: RecordQuery) -> tuple[str, ...]:
    """Judge by the newest records, as the Records tab does when it opens."""
    sample: list[ListedRecord] = []
    size_bytes = 0
    with open_logs(query, threading.Event()) as logs:
        for record in filter(None, Scan(logs, covered(query, logs, logs.ranges(None)), backwards=True)):
            sample.append(record)
            size_bytes += record.size_bytes
            if len(sample) >= SAMPLED_RECORDS or size_bytes >= SAMPLE_BYTES:
                break
    return telling_columns(sample, Decoder(query.topic, query.key_format, query.value_format))

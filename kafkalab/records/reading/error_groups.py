"""Counts the dead letters in a topic by error."""

import threading
from collections import Counter
from typing import Final

from kafkalab.analysis.dead_letters import dead_letter_of
from kafkalab.client.errors import ClientError
from kafkalab.records.reading.logs import open_logs
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.scan import Scan
from kafkalab.records.reading.shown import ErrorGroups

RECORDS_MAX: Final = 20_000
BYTES_MAX: Final = 200_000_000
GROUPS_MAX: Final = 6


def count_errors(query: RecordQuery) -> ErrorGroups | None:
    """Count the newest dead letters in the query's topic or partition, ignoring its filter and start position. Return None if the topic
    cannot be read.
    """
    counts: Counter[str] = Counter()
    records = size_bytes = 0
    try:
        with open_logs(query, threading.Event()) as logs:
            ranges = logs.ranges(query.partition)
            scan = Scan(logs, {partition: offsets for partition, offsets in ranges.items() if offsets is not None}, None, backwards=True)
            is_complete = None not in ranges.values()
            for record in filter(None, scan):
                if records >= RECORDS_MAX or size_bytes >= BYTES_MAX:
                    is_complete = False
                    break
                is_complete &= not record.problem
                records, size_bytes = records + 1, size_bytes + record.size_bytes
                if (letter := dead_letter_of(record.topic, record.headers)) is not None:
                    counts[letter.error_group] += 1
    except ClientError:
        return None
    return ErrorGroups(tuple(counts.most_common(GROUPS_MAX)), counts.total(), records, is_complete and not scan.problems)

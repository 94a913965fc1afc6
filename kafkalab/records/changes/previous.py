"""Finds the record that precedes another one with the same key."""

import threading

from kafkalab.client.errors import ClientError
from kafkalab.records.changes.results import Previous, SourcedRecord
from kafkalab.records.reading.logs import NO_LEADER, Logs, open_logs
from kafkalab.records.reading.scan import FETCH_BYTES_MAX, PartitionScan
from kafkalab.records.record import ListedRecord, TransactionStatus


def find_previous(sourced: SourcedRecord, below: int, budget_bytes: int) -> Previous:
    """Search the record's partition backward, starting below an offset. Aborted records do not count."""
    try:
        with open_logs(sourced.query, threading.Event()) as logs:
            return _search(logs, sourced.record, below, budget_bytes)
    except ClientError as error:
        return Previous(None, below, problem=str(error))


def _search(logs: Logs, record: ListedRecord, below: int, budget_bytes: int) -> Previous:
    offsets = logs.ranges(record.partition).get(record.partition)
    if offsets is None:
        return Previous(None, below, problem=NO_LEADER)
    fetch_bytes = min(budget_bytes, FETCH_BYTES_MAX)
    scan = PartitionScan(logs, record.partition, range(offsets.start, below), None, backwards=True, fetch_bytes=fetch_bytes)
    for *_, passed, found in scan.steps():
        if found is None:
            if scan.size_bytes >= budget_bytes and below - passed > offsets.start:
                return Previous(None, below - passed, has_older=True)
        elif found.problem:
            # The record may be in the batch that cannot be read.
            return Previous(None, below - passed, problem=found.problem)
        elif found.key == record.key and found.is_data and found.transaction_status is not TransactionStatus.ABORTED:
            return Previous(found, found.offset)
    return Previous(None, offsets.start, problem=scan.problem)

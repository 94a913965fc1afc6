"""Detects a service that stopped working partway through its input in the baseline run.

A correct service may filter its input, and may commit rarely or never. Missing output or missing commits alone are therefore no evidence.
"""

from collections import defaultdict
from collections.abc import Collection
from typing import Final

from kafkalab.testing.audit.comparison import RunRecords
from kafkalab.testing.audit.finite_feed import FedRecord, FiniteFeed, Stage, numbers_in
from kafkalab.testing.audit.output_order import OutputOrder

IGNORED_RECORDS_MIN: Final = 10
"""Fewer records than this at the end of the input could all have been filtered out."""


def describe_stall(records: RunRecords, feed: FiniteFeed, order: OutputOrder) -> str:
    """Explain why the service appears to have stalled, or return an empty string."""
    last = {FedRecord(part.topic, number) for part in feed.feeds for number in numbers_in(part, Stage.AFTER_FAULT)}
    if len(last) < IGNORED_RECORDS_MIN or any(number in records.inputs[topic].committed for topic, number in last):
        return ""
    fetched = {FedRecord(topic, number) for topic, progress in records.inputs.items() for number in progress.fetched}
    if fetched and fetched.isdisjoint(last):
        return f"It appears to have stalled: it neither fetched nor committed the last {len(last):,} input records."
    outputs = order.output(records.outputs)
    first_ms, last_ms = feed.started_ms[Stage.BEFORE_FAULT], feed.started_ms[Stage.AFTER_FAULT]
    if outputs and all(
        last.isdisjoint(output.sources) and _has_no_gaps(output.sources, feed)
        if output.sources
        else first_ms < order.last_write_ms(topic) < last_ms
        for topic, output in outputs.items()
    ):
        return f"It appears to have stalled: it wrote and committed nothing for the last {len(last):,} input records."
    return ""


def _has_no_gaps(sources: Collection[FedRecord], feed: FiniteFeed) -> bool:
    """Whether these are the first records of their partitions."""
    offsets = defaultdict(list)
    for topic, number in sources:
        partition, offset = feed.locations[topic][number]
        offsets[partition].append(offset)
    return all(max(found) == len(found) - 1 for found in offsets.values())

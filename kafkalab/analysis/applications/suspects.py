"""Looks for the record at which a consumer stopped.

The brokers know only that the handler is somewhere between the committed and the fetched offset. One record is named only if it differs
visibly from its neighbors, or is the sole candidate.
"""

import math
from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.applications.deliveries import Deliveries
from kafkalab.analysis.applications.evidence.position import handled_offsets
from kafkalab.analysis.applications.odd_records import Inspection, Outline, outline_of
from kafkalab.analysis.applications.state import Instance, Progress, Reading, Suspect, entry
from kafkalab.analysis.applications.verdicts import Clues, main_suspect

PARTITIONS_INSPECTED_MAX: Final = 16
HANDLED_RECORDS_MAX: Final = 200
"""How many earlier records of each partition show what the consumer copes with."""
INSPECTIONS_MAX: Final = 2_000


class Suspects:
    """Inspects the records that consumers have received, and remembers the results.

    :param checks_later_fields: also suspect a later record that merely lacks a field. After a crash, the last commit can be old.
    """

    def __init__(self, deliveries: Deliveries, *, checks_later_fields: bool = False) -> None:
        self._deliveries = deliveries
        self._checks_later_fields = checks_later_fields
        self._inspections: dict[tuple[str, int, int, int], Inspection] = {}

    def at(self, reading: Reading, progress: Progress, offset: int | None) -> Suspect:
        if offset is None:
            return Suspect(progress, Inspection())
        name = progress.client.instance.application.name

        def inspect() -> Inspection:
            place = (name, reading.topic, progress.partition, offset)
            inspection = self._deliveries.inspect(*place, checks_later_fields=self._checks_later_fields)
            if inspection.odd is None:
                return inspection
            handled = self._handled_outlines(reading, progress.client.instance)
            return self._deliveries.inspect(*place, checks_later_fields=self._checks_later_fields, handled=handled)

        key = (name, reading.topic_id, progress.partition, offset)
        return Suspect(progress, entry(self._inspections, key, inspect, INSPECTIONS_MAX))

    def main(self, reading: Reading, candidates: Sequence[Progress], *, looks_back: bool = False) -> Suspect:
        """Inspect some partitions, and choose the one at which the consumer most likely stopped.

        :param looks_back: also consider the last committed record of each partition.
        """
        candidates = sorted(candidates, key=lambda progress: not progress.uncommitted)[:PARTITIONS_INSPECTED_MAX]
        suspects = [self.at(reading, progress, progress.resume_offset) for progress in candidates]
        if looks_back:
            suspects += filter(None, (self.last_committed(reading, progress) for progress in candidates))
        return main_suspect(suspects, _clues)

    def last_committed(self, reading: Reading, progress: Progress) -> Suspect | None:
        """Return the last committed record of a partition, if the consumer's latest run received it and it is unusual."""
        if progress.committed is None or not progress.has_advanced:
            return None
        suspect = self.at(reading, progress, progress.committed - 1)
        return suspect if suspect.is_committed else None

    def _handled_outlines(self, reading: Reading, instance: Instance) -> set[Outline]:
        own = [progress for progress in reading.partitions.values() if progress.client.instance is instance]
        outlines: set[Outline] = set()
        for progress in own[:PARTITIONS_INSPECTED_MAX]:
            offsets = handled_offsets(progress)[-HANDLED_RECORDS_MAX:]
            kept = self._deliveries.records(instance.application.name, reading.topic, progress.partition, offsets)
            outlines.update(map(outline_of, kept.records))
        return outlines


def _clues(suspect: Suspect) -> Clues:
    progress, inspection = suspect
    delivered_ms = inspection.delivered_ms
    if delivered_ms is None:
        delivered_ms = progress.received.at_ms if progress.received is not None and progress.uncommitted else math.inf
    return Clues(
        progress.partition,
        has_lag=bool(progress.known_lag),
        waiting_since_ms=delivered_ms,
        has_unusual_record=inspection.odd is not None,
        is_adjacent=suspect.is_adjacent,
        is_committed=suspect.is_committed,
    )

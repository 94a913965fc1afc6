"""Measures how long after a broker failure a client gets back to the work that it did on that broker."""

import math
from collections.abc import Hashable
from typing import Final

from kafkalab.analysis.applications.faults import AT_WORK_WITHIN_MS, Faults
from kafkalab.analysis.applications.state import Instance, Recovery, Work, entry

IDLE_MS_MIN: Final = 3_000
"""A partition was idle if its first record after a failure came this long after the cluster had recovered."""


def note_work(
    instance: Instance, work: Work, subject: Hashable, node_id: int, span_ms: tuple[float, float], faults: Faults, *, was_idle: bool = False
) -> None:
    """Record that a broker served an instance during ``span_ms``.

    :param subject: what the work was for: a partition or a group. Its broker changes in a failover.
    :param was_idle: whether there was nothing to do until long after the last failure.
    """
    first_ms, last_ms = span_ms
    if node_id in faults.down:
        # A broker can still report work just after the event of its failure.
        last_ms = min(last_ms, faults.failures.get(node_id, last_ms))
    previous_id, previous_ms = entry(instance.served, (work, subject), lambda: (node_id, last_ms))
    instance.served[work, subject] = node_id, last_ms
    failed_ms = faults.failures.get(previous_id)
    if failed_ms is None or node_id in faults.down or first_ms <= max(previous_ms, failed_ms):
        return
    if not failed_ms - AT_WORK_WITHIN_MS <= previous_ms <= failed_ms:
        return
    if instance.recovery is None or instance.recovery.failed_ms < failed_ms:
        instance.recovery = Recovery(previous_id, failed_ms)
    recovery = instance.recovery
    if recovery.failed_ms != failed_ms:
        return
    if work == "write":
        recovery.has_idle_output |= was_idle
    else:
        recovery.has_idle_input |= was_idle
    commits_idle_input = work == "commit" and recovery.has_idle_input and "fetch" not in recovery.after_ms
    if not (was_idle or commits_idle_input):
        recovery.after_ms[work] = min(first_ms - failed_ms, recovery.after_ms.get(work, math.inf))

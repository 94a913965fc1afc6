"""Kafka's offset lag, as ``kafka-consumer-groups.sh`` reports it. It differs from ``ApplicationSummary.lag``."""


def offset_lag(committed: int, end_offset: int) -> int:
    """Return the number of offsets from a group's committed offset to the end of a partition, including transaction markers.

    The result is 0 if nothing is committed (a negative offset). It is never negative, although a commit can be reported before the end
    offset that it refers to.
    """
    return max(end_offset - committed, 0) if committed >= 0 else 0

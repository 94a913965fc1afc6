"""The statistics of a compaction."""

from __future__ import annotations


class CleaningStats:
    """The statistics of one compaction."""

    __slots__ = (
        "bytes_after",
        "bytes_before",
        "duration_ms",
        "keys",
        "map_bytes_read",
        "records_dropped",
        "records_kept",
        "records_without_key",
    )

    def __init__(self) -> None:
        self.map_bytes_read = 0
        self.keys = 0
        self.bytes_before = 0
        self.bytes_after = 0
        self.records_kept = 0
        self.records_dropped = 0
        self.records_without_key = 0
        self.duration_ms = 0.0
        """From the choice of the log to its last segment; set by the cleaner."""

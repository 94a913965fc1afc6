"""Log compaction statistics."""

from dataclasses import dataclass


@dataclass(slots=True, eq=False)
class CleaningStats:
    """Statistics for one compaction run."""

    keys: int = 0
    bytes_before: int = 0
    bytes_after: int = 0
    records_dropped: int = 0
    records_without_key: int = 0
    duration_ms: float = 0.0
    """The duration of the compaction, from the moment the log was selected until its last segment was finished. Set by the cleaner."""

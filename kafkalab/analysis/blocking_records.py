"""Decides whether a record on which an application has failed can still block its group."""


def is_still_ahead(offset: int, *, log_start_offset: int | None, committed_offset: int | None) -> bool:
    """Whether the record has not been deleted, and its group has not committed past it. None is an unknown offset, and proves neither."""
    is_deleted = log_start_offset is not None and log_start_offset > offset
    is_committed = committed_offset is not None and committed_offset > offset
    return not is_deleted and not is_committed

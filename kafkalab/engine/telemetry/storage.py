"""What recently happened to a replica's segment files: deletions, and reads by consumers. Times use the broker's wall clock."""

from enum import StrEnum
from typing import Final, NamedTuple

DELETED_REPORTED_MAX: Final = 3


class DeletedSegment(NamedTuple):
    """A segment that retention deleted. Its end offset is exclusive."""

    base_offset: int
    end_offset: int
    at_ms: int
    cause: str  # as in SegmentsDeleted


class SendPath(StrEnum):
    """How fetched records get from the page cache to the socket. All paths except the first copy them through the broker's memory."""

    SENDFILE = "sendfile"
    ENCRYPTED = "encrypted"
    SMALL = "small"  # too few bytes for sendfile to pay off
    COPIED = "copied"  # for another reason, such as the platform, a network fault or down-conversion


class SentFetch(NamedTuple):
    """The records of one partition in a response to a consumer."""

    offset: int
    size_bytes: int
    client_id: str
    path: SendPath
    at_ms: int

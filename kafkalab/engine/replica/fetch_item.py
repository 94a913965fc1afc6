"""The entry for one partition in a fetch request."""

import uuid
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchResponse

type PartitionResponse = FetchResponse.Partition.Body
"""The entry for one partition in a fetch response. The field names match the protocol schema."""


@dataclass(slots=True, eq=False)
class FetchItem:
    """The entry for one partition in a fetch request. Within a fetch session, the entry is reused across requests."""

    key: tuple[str, int]
    """The topic name and partition index. The name is empty until the topic id has been resolved."""
    topic_id: uuid.UUID | None
    fetch_offset: int
    max_bytes: int
    current_leader_epoch: int = -1
    last_fetched_epoch: int = -1
    log_start_offset: int = -1
    """The follower's log start offset, or -1 for a consumer."""
    error: int = 0
    """The error code for this partition. It is non-zero if the topic is unknown."""
    # The partition state that was last sent in this fetch session. It is used to omit unchanged partitions from incremental responses.
    sent_high_watermark: int = -1
    sent_log_start_offset: int = -1
    pending: bool = False
    """Whether more data remains because the last read was cut short by a size limit or quota."""
    is_seen: bool = False
    """Whether a fetch has read this partition since it was marked dirty. The dirty flag can be cleared only after such a read."""

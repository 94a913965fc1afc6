"""One partition of a fetch request."""

from __future__ import annotations

import uuid
from typing import TYPE_CHECKING, TypeAlias

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchResponse

PartitionResponse: TypeAlias = "FetchResponse.Partition.Body"
"""One partition of a fetch response, with the codec's field names."""


class FetchItem:
    """One partition of a fetch request. In a fetch session it lives on from request to request."""

    __slots__ = (
        "current_leader_epoch",
        "error",
        "fetch_offset",
        "is_seen",
        "key",
        "last_fetched_epoch",
        "log_start_offset",
        "max_bytes",
        "pending",
        "sent_high_watermark",
        "sent_log_start_offset",
        "topic_id",
    )

    def __init__(
        self,
        key: tuple[str, int],
        topic_id: uuid.UUID | None,
        fetch_offset: int,
        max_bytes: int,
        current_leader_epoch: int = -1,
        last_fetched_epoch: int = -1,
        log_start_offset: int = -1,
        error: int = 0,
    ) -> None:
        self.key = key
        """Topic name ("" while the topic id is unknown) and partition."""
        self.topic_id = topic_id
        self.fetch_offset = fetch_offset
        self.max_bytes = max_bytes
        self.current_leader_epoch = current_leader_epoch
        self.last_fetched_epoch = last_fetched_epoch
        self.log_start_offset = log_start_offset
        """The follower's; -1 for a consumer."""
        self.error = error
        """Set if the topic is unknown."""
        # As last sent in this session. An incremental response leaves out what has not changed.
        self.sent_high_watermark = -1
        self.sent_log_start_offset = -1
        self.pending = False
        """The last read stopped at a limit or a quota: there is more to read."""
        self.is_seen = False
        """A fetch has looked at the item since it became dirty. Only then may it become clean."""

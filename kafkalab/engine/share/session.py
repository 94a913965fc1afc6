"""Share sessions. A session tracks the partitions that a member fetches from a broker, and enforces request ordering."""

import uuid
from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.replica.fetch_item import FetchItem

if TYPE_CHECKING:
    from kafkalab.engine.replica.delayed_fetch import FetchOperation
    from kafkalab.engine.share.window import LockHolder

OPENING_EPOCH: Final = 0
CLOSING_EPOCH: Final = -1
_EPOCH_MAX: Final = 2**31 - 1

SessionKey = tuple[uuid.UUID | None, int]
"""A (topic id, partition index) pair."""


class ShareSession:
    """A member's share session. It lasts until the member closes it, opens another session, or disconnects."""

    def __init__(self, group_id: str, holder: LockHolder) -> None:
        self.group_id = group_id
        self.holder = holder
        self.epoch = 1
        """The session epoch expected in the next request."""
        self.items: dict[SessionKey, FetchItem] = {}
        """The session's partitions, least recently served first."""
        self.to_list: dict[SessionKey, None] = {}
        """The partitions that the next response lists even without records, because they are new or have had an error."""
        self.waiters: dict[FetchOperation, None] = {}
        self.is_closed = False
        self.on_closed: Callable[[], object] = tuple

    def go_on(self, epoch: int) -> None:
        """Validate a new request's session epoch, and advance the session to the next epoch.

        :raises ApiError: if the request does not have the expected epoch.
        """
        if epoch == self.epoch:
            self.epoch = epoch % _EPOCH_MAX + 1
        elif epoch != CLOSING_EPOCH:
            raise ApiError(Errors.INVALID_SHARE_SESSION_EPOCH, f"The share session expects epoch {self.epoch}, not {epoch}.")

    def add(self, key: SessionKey) -> None:
        if key not in self.items:
            self.items[key] = FetchItem(("", key[1]), key[0], 0, 0)
            self.to_list[key] = None

    def served(self, item: FetchItem, offset: int) -> None:
        """Move a partition that just returned records to the end of the session's list, so that the next fetch reads the other partitions
        first.
        """
        item.fetch_offset = offset
        if self.items.pop((item.topic_id, item.key[1]), None) is not None:
            self.items[item.topic_id, item.key[1]] = item

    def close(self) -> None:
        """Close the session. A pending fetch completes without records."""
        self.is_closed = True
        self.on_closed()
        for fetch in list(self.waiters):
            fetch.complete()

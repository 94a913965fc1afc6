"""Collects the evidence about the groups of captured Fetch requests. It comes with the capture, so recordings have it too."""

import math
from collections.abc import Iterable
from typing import Final

from kafkalab.analysis.fetch_groups import GroupUse, groups_of_fetch
from kafkalab.analysis.requests.row import Row, Sender
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.telemetry.ring import MATCHES_KEPT_MAX, ConnectionMatch, FetchMatch

GROUP_APIS: Final = frozenset(
    {ApiKey.JOIN_GROUP, ApiKey.LEAVE_GROUP, *apis_with(ApiRole.HEARTBEAT, ApiRole.COMMIT)} - {ApiKey.SHARE_GROUP_HEARTBEAT}
)
"""The requests that show which groups a client uses. Share groups are left out, because their members send no Fetch requests."""
CLIENTS_MAX: Final = 10_000


class GroupEvidence:
    """The groups of each client, and the ledger's matches for each connection."""

    def __init__(self) -> None:
        self._uses: dict[Sender, dict[str, GroupUse]] = {}
        self._matches: dict[tuple[int, float, int], frozenset[FetchMatch]] = {}

    def take_request(self, row: Row) -> None:
        """Take a request of one of the ``GROUP_APIS``."""
        epoch = None if row.is_idle or row.role is not ApiRole.HEARTBEAT else getattr(row.decoded_request, "member_epoch", None)
        is_join = row.api_key == ApiKey.JOIN_GROUP or epoch == 0
        is_leave = row.api_key == ApiKey.LEAVE_GROUP or (epoch is not None and epoch < 0)
        for group in row.groups:
            uses = self._uses.setdefault(row.sender, {})
            use = uses.setdefault(group, GroupUse(group, row.at_ms if is_join else -math.inf))
            use.topics.update(row.topics)
            use.has_joined |= row.role is not ApiRole.COMMIT
            if is_leave:
                use.ended_ms = row.at_ms
            elif row.at_ms > use.ended_ms:
                use.ended_ms = math.inf
        if len(self._uses) > CLIENTS_MAX:
            del self._uses[next(iter(self._uses))]

    def take_matches(self, matches: Iterable[ConnectionMatch]) -> None:
        for found in matches:
            connection = found.node_id, found.opened_ms, found.connection_id
            self._matches[connection] = self._matches.get(connection, frozenset()) | {found.match}
            if len(self._matches) > MATCHES_KEPT_MAX:
                del self._matches[next(iter(self._matches))]

    def groups_of(self, fetch: Row) -> tuple[str, ...]:
        """Return the groups that a Fetch request may belong to."""
        connection = fetch.connection
        return groups_of_fetch(
            fetch.topics,
            list(self._uses.get(fetch.sender, {}).values()),
            self._matches.get((connection.node_id, connection.opened_ms, connection.id), ()),
            opened_ms=connection.opened_ms + connection.wall_offset_ms,
            at_ms=fetch.at_ms,
        )

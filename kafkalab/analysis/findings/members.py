"""Extracts details about group members from the requests that they send to their coordinators. These details are not available in
telemetry.
"""

import math
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.recent import CLIENTS_MAX, Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.rebalances import RebalanceStepped

EPOCH_HEARTBEATS: Final[Mapping[int, str]] = {ApiKey.CONSUMER_GROUP_HEARTBEAT: "consumer", ApiKey.STREAMS_GROUP_HEARTBEAT: "streams"}
"""Maps heartbeat APIs to their group protocols. In these protocols, members also join and leave by sending a heartbeat."""
HEARTBEATS: Final = (ApiKey.HEARTBEAT, *EPOCH_HEARTBEATS)


@dataclass(slots=True, kw_only=True)
class SeenMember:
    """A group member observed in captured requests. All group protocols are supported."""

    client: Client
    group: str
    instance_id: str | None
    protocol: str  # classic, consumer or streams
    topics: frozenset[str]
    rebalance_timeout_ms: int
    joined_ms: float  # when the consumer joined the group
    join: RequestId  # the latest join request
    heard_ms: float
    heartbeat: RequestId  # the latest heartbeat, or the join request if there was no heartbeat yet
    connection: ConnectionId  # the connection to the coordinator
    gone_ms: float = math.inf
    must_rejoin: bool = False  # The latest heartbeat response indicated that the group is rebalancing

    @property
    def is_classic(self) -> bool:
        return self.protocol == "classic"


class Members(Recent[str, SeenMember]):
    """Group members, keyed by member id. Members that have left remain for a few minutes."""

    def __init__(self) -> None:
        super().__init__(CLIENTS_MAX)
        # Telemetry events arrive sooner than captured requests. If a member leaves quickly, we may therefore see its removal before we see
        # its join request.
        self._gone_ms: Recent[str, float] = Recent()

    def of_client(self, client: Client, at_ms: float) -> list[SeenMember]:
        """Return the group members that belong to a client, excluding any that had left their group by ``at_ms``."""
        return [member for member in self.values() if member.client == client and at_ms < member.gone_ms]

    def record_removed_members(self, event: RebalanceStepped) -> None:
        """Record the members that a coordinator has removed."""
        for step in event.members:
            if step.phase == "gone":
                self._gone_ms[step.member_id] = event.at_ms
                if (member := self.get(step.member_id)) is not None:
                    member.gone_ms = event.at_ms

    def learn(self, seen: Seen) -> None:
        """Process a JoinGroup or heartbeat request. Other requests are ignored."""
        api = seen.row.api_key
        if api not in (ApiKey.JOIN_GROUP, *HEARTBEATS) or (request := seen.request) is None:
            return
        is_classic = api not in EPOCH_HEARTBEATS
        joins = request.protocol_type == CONSUMER_PROTOCOL_TYPE if api == ApiKey.JOIN_GROUP else not is_classic and not request.member_epoch
        if joins and seen.response is not None and not seen.row.error_code:
            member_id = seen.response.member_id or request.member_id
            before = self.get(member_id)
            gone_ms = self._gone_ms.get(member_id, -math.inf)
            topics = seen.row.topics
            if api == ApiKey.STREAMS_GROUP_HEARTBEAT:
                topics = tuple(topic for part in request.topology.subtopologies for topic in part.source_topics)
            self[member_id] = SeenMember(
                client=seen.client,
                group=request.group_id,
                instance_id=request.group_instance_id if is_classic else request.instance_id,
                protocol=EPOCH_HEARTBEATS.get(api, "classic"),
                topics=frozenset(topics),
                rebalance_timeout_ms=request.rebalance_timeout
                if request.rebalance_timeout > 0 or not is_classic
                else request.session_timeout,
                joined_ms=seen.at_ms if before is None or before.gone_ms < math.inf else before.joined_ms,
                join=seen.id,
                heard_ms=seen.at_ms,
                heartbeat=seen.id,
                connection=seen.connection,
                gone_ms=gone_ms if gone_ms > seen.at_ms else math.inf,
            )
        elif (member := self.get(request.member_id)) is not None:
            member.heard_ms = seen.at_ms
            member.heartbeat = seen.id
            member.connection = seen.connection
            member.must_rejoin = api == ApiKey.HEARTBEAT and seen.row.error_code == Errors.REBALANCE_IN_PROGRESS
            if api == ApiKey.CONSUMER_GROUP_HEARTBEAT and request.subscribed_topic_names is not None:
                member.topics = frozenset(request.subscribed_topic_names)
            self.move_to_end(request.member_id)

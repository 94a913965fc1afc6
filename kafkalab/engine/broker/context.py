"""The request context, which provides the request header, the connection, and methods for sending the response."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Protocol

from kafkalab.common.endpoints import Address
from kafkalab.engine.common.acls import CLUSTER_NAME, AclOperation, ResourceType
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT
from kafkalab.engine.security.principal import ANONYMOUS, Principal
from kafkalab.engine.security.protocols import SecurityProtocol
from kafkalab.engine.telemetry.identity import UNIDENTIFIED
from kafkalab.engine.telemetry.levels import NEVER_THROTTLED, AppliedQuota, ConnectionThrottle, PushedMetrics
from kafkalab.engine.telemetry.requests import ErrorTrail
from kafkalab.engine.telemetry.rules import AppliedRule

if TYPE_CHECKING:
    from kafkalab.engine.broker.capture_metrics import ReportBuilder
    from kafkalab.engine.replica.delayed_produce import ProduceResult
    from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse


@dataclass(slots=True, eq=False)
class ConnectionStats:
    """Per-connection statistics for the UI. Handlers update them; counters only increase."""

    bytes_in: int = 0
    bytes_out: int = 0
    sendfile_bytes: int = 0
    """The part of ``bytes_out`` that was sent directly from files."""
    requests: int = 0
    produced_bytes: int = 0
    fetched_bytes: int = 0
    timed_produces: int = 0
    produce_ms: float = 0.0
    """The total time from arrival to response of ``timed_produces`` Produce requests. Only captured requests are timed."""
    apis: dict[tuple[int, int], int] = field(default_factory=dict)
    """Request counts, keyed by (API key, version)."""
    acks: int | None = None
    producer_id: int = -1
    producer_epoch: int = -1
    last_error: str = ""
    """The latest error, if it has not yet been added to the connection's error history (``trail``). Handlers set this field when a response
    contains an error.

    Produce and Fetch responses are scanned for errors only if this field is set.
    """
    trail: ErrorTrail = field(default_factory=ErrorTrail)
    group_id: str = ""
    """The group that the client belongs to or commits offsets for."""
    member_id: str = ""
    reads: Sequence[FetchItem] = ()
    """The partitions in the client's last Fetch request."""
    changelog_reads: tuple[tuple[str, int, int, int], ...] = ()
    """The changelog partitions that a Kafka Streams restore consumer is reading; see ``ConnectionLevel``."""
    writes: dict[str, None] = field(default_factory=dict)
    """The topics that the client has produced to, in the order it first wrote to them."""
    pushed: PushedMetrics | None = None
    """The metrics that the client most recently pushed for a user's subscription."""
    reports: ReportBuilder | None = None
    quotas: Callable[[], tuple[AppliedQuota, ...]] = tuple
    """Returns the quotas that apply to the client now."""
    throttled: ConnectionThrottle = NEVER_THROTTLED
    peer_node_id: int = -1
    """The follower's broker id on a replication connection, or -1 on other connections."""

    def takes_part(self, group_id: str, member_id: str) -> None:
        """Record the client's group membership. The member id is empty if the client only commits offsets or has not joined yet."""
        self.group_id, self.member_id = group_id, member_id


class ConnectionInfo:
    """The connection on which a request arrived."""

    __slots__ = (
        "client_host",
        "client_port",
        "framework",
        "id",
        "identity",
        "is_built_in",
        "is_closed",
        "listener_name",
        "principal",
        "refused_client_id",
        "refused_version",
        "relayed_addresses",
        "sasl_mechanism",
        "security_protocol",
        "sends_files",
        "software_name",
        "software_version",
        "stats",
        "when_closed",
    )

    def __init__(self, connection_id: int, listener_name: str, client_host: str, client_port: int) -> None:
        self.id = connection_id
        self.listener_name = listener_name
        self.relayed_addresses: Mapping[int, Address] = {}
        """The addresses that replace the listener's advertised ones if the client is in a container, keyed by node id."""
        self.client_host = client_host
        self.client_port = client_port
        self.identity = UNIDENTIFIED
        """Identifies the application that the client belongs to. Set before the first request is handled, and again if the process
        lookup finishes later.
        """
        self.framework = ""
        """The framework that the client's process uses, if it is known."""
        self.principal = ANONYMOUS
        """The client's principal. It cannot change after the client's first regular (non-authentication) request."""
        self.security_protocol = SecurityProtocol.PLAINTEXT
        self.sasl_mechanism = ""
        """The SASL mechanism that the client authenticated with."""
        self.sends_files = False
        """Whether responses may contain file regions, which are sent with zero-copy transfer."""
        self.refused_client_id = ""
        """The client id from a request that was rejected because its API or version is not supported."""
        self.refused_version: tuple[int, int] | None = None
        """The API key and version of a request that was rejected because of its version."""
        self.software_name = ""
        self.software_version = ""
        self.is_built_in = False
        """Whether the client has said that it is one of KafkaLab's clients or tools. ``software_name`` then names its library."""
        self.is_closed = False
        self.when_closed: dict[object, Callable[[], None]] = {}
        """Callbacks to run when the connection closes, keyed by the object that registered them."""
        self.stats = ConnectionStats()

    def address_of(self, node_id: int, listeners: Mapping[str, Address]) -> Address | None:
        """Return the address to give this client for a node, or None if the node's ``listeners`` lack the one that the client uses."""
        return self.relayed_addresses.get(node_id) or listeners.get(self.listener_name)

    def forwarded(self, principal: Principal, client_host: str) -> ConnectionInfo:
        """Return the connection info for a request that a broker forwarded over this connection. The result has the original client's
        principal and address.
        """
        info = ConnectionInfo(self.id, self.listener_name, client_host, self.client_port)
        info.principal, info.security_protocol, info.stats = principal, self.security_protocol, self.stats
        return info


class ResponseChannel(Protocol):
    """Sends responses; implemented by the connection."""

    def send_response(self, ctx: RequestContext, body: Mapping[str, Any] | None) -> None:
        """Send the response after all earlier responses. If ``body`` is None, no response is sent (acks=0)."""

    def send_encoded(self, ctx: RequestContext, frame: bytes) -> None:
        """Like :meth:`send_response`, for an encoded response without the size prefix."""

    def close(self, reason: str, detail: str) -> None:
        """Close the connection. ``reason`` is the category under which the close is counted in the statistics."""


class Permissions(Protocol):
    """The subset of :class:`~kafkalab.engine.broker.access.Access` that handlers use."""

    denied_items: tuple[Any, ...]
    """The items, such as topics, that were removed from the request because the client is not authorized to access them."""

    def allows(self, operation: AclOperation, resource_type: ResourceType, name: str = CLUSTER_NAME, *, audit: bool = True) -> bool: ...

    def sees_topic(self, name: str) -> bool: ...


class Quota(Protocol):
    """The subset of :class:`~kafkalab.engine.broker.quotas.throttling.RequestQuota` that handlers use."""

    def fetch_bytes_max(self) -> int: ...

    def admits_fetched(self, size_bytes: int) -> bool: ...

    def mutate(self, partitions: int, *, may_refuse: bool) -> None: ...


class RequestContext[BodyT: Mapping[str, Any] = Any]:
    """The context of one request. Complete it with exactly one call to a ``respond`` method or to :meth:`close`."""

    __slots__ = (
        "access",
        "api_key",
        "appended",
        "body_at",
        "channel",
        "client_id",
        "connection",
        "correlation_id",
        "fetched",
        "frame",
        "frame_at",
        "is_forwarded",
        "quota",
        "request",
        "response",
        "rule",
        "version",
    )

    def __init__(
        self,
        channel: ResponseChannel,
        connection: ConnectionInfo,
        api_key: ApiKey,
        version: int,
        correlation_id: int,
        client_id: str,
        frame: bytes = b"",
        frame_at: int = 0,
        body_at: int = 0,
    ) -> None:
        self.channel = channel
        self.access: Permissions | None = None
        """The client's permissions; None if unrestricted."""
        self.quota: Quota | None = None
        """The quota tracker for this request, or None if the client has no quota."""
        self.frame = frame
        """The buffer that holds the request, starting at ``frame_at``. This attribute is cleared before the handler is called."""
        self.frame_at = frame_at
        self.body_at = body_at
        self.connection = connection
        self.api_key = api_key
        self.version = version
        self.correlation_id = correlation_id
        self.client_id = client_id
        self.is_forwarded = False
        """Whether this request was forwarded in an Envelope request. If so, the forwarding broker has already run its own checks."""
        self.request: Any = None
        """The decoded request body, used to explain errors."""
        self.response: Any = None
        """The encoded response, held until all earlier responses are sent."""
        self.rule: AppliedRule | None = None
        """The fault rule applied to this request, if any."""
        self.appended: Sequence[ProduceResult] = ()
        """The results of a Produce request, set as soon as its batches are appended. Used to track lost and duplicated records."""
        self.fetched: tuple[Sequence[FetchItem], Sequence[PartitionResponse | None]] | None = None
        """The partitions and results of a consumer's Fetch request, set only if records were returned. Used by the ledger."""

    @property
    def principal(self) -> Principal:
        """The client's principal, even if a broker forwarded the request."""
        return self.connection.principal

    def respond(self, body: BodyT) -> None:
        """Send the response."""
        self.channel.send_response(self, body)

    def respond_none(self) -> None:
        """Finish a request that has no response (acks=0)."""
        self.channel.send_response(self, None)

    def respond_encoded(self, frame: bytes) -> None:
        """Send a response that another node has already encoded. The response already has this request's API version and correlation id."""
        self.channel.send_encoded(self, frame)

    def close(self, reason: str, detail: str) -> None:
        """Close the connection instead of responding."""
        self.channel.close(reason, detail)


type Respond[BodyT = Any] = Callable[[BodyT], None]

"""Defines the entries in a request capture. Each entry is either a request with its response, or the opening or closing of a connection.
Messages are decoded on access.
"""

import copy
import uuid
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final, Literal, NamedTuple

from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.requests.element_count import check_element_count
from kafkalab.engine.capture.fields import MessageFields, fields_of
from kafkalab.engine.capture.frames import SIZE_BYTES, KeptFrame
from kafkalab.engine.capture.keeping import FRAME_BYTES_MAX
from kafkalab.engine.capture.packing import CLOSED, OPENED, ZOOKEEPER_EVENT, CapturedConnection, PackedRow, Rare
from kafkalab.engine.capture.spans import FieldSpan, layout_of, read_spans
from kafkalab.engine.capture.subjects import topic_name
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey, ApiRole
from kafkalab.engine.telemetry.identity import recorded_name
from kafkalab.engine.telemetry.ring import IDLE_KIND, ClosingCause, Delivery
from kafkalab.engine.telemetry.rules import AppliedRule

if TYPE_CHECKING:
    from kafkalab.engine.capture.zookeeper import ZkMessage

UNFINISHED: Final = frozenset({Delivery.QUEUED, Delivery.WAITING, Delivery.SENDING})
_CLIENT_ID_AT: Final = 8
_RESPONSE_CORRELATION_END: Final = SIZE_BYTES + 4
_INT32_BYTES: Final = 4
_SESSION_EPOCH_AT: Final = 17
_REPLICA_ID_UNTIL: Final = 14
"""Up to this version, the body of a Fetch request starts with a replica id, which ``_SESSION_EPOCH_AT`` does not include."""
_NOTHING_RARE: Final = Rare()
_API_NAMES: Final = {int(key): spec.name for key, spec in API_SPECS.items()}

Sender = tuple[str, str, str]
"""Identifies a client as (application, application instance, client id)."""


def zookeeper_names() -> tuple[Mapping[int, str], Mapping[int, str]]:
    """Return the names of ZooKeeper requests and errors, keyed by the numeric codes stored in captured requests."""
    # Imported here, so that a KRaft cluster loads no ZooKeeper code.
    from kafkalab.engine.capture.zookeeper import API_NAMES, ERROR_NAMES

    return API_NAMES, ERROR_NAMES


class RowOrigin(NamedTuple):
    """The data shared by all captured requests that were packed into the same chunk."""

    connection: CapturedConnection
    kind: int
    delivery: Delivery
    cause: ClosingCause
    topic_names: Mapping[uuid.UUID, str]
    queue: int = 0
    sequence: int = 0
    groups_of: Callable[[Row], tuple[str, ...]] | None = None
    """Returns the groups that a Fetch request may belong to."""


class Duplicate(NamedTuple):
    """A batch in a Produce request that duplicates a batch already in the log."""

    topic: str
    partition: int
    earlier_offset: int
    """The offset at which the same data was written earlier, or -1 if the broker recognized an idempotent retry and appended nothing."""


class Timing(NamedTuple):
    """The latency breakdown of a request. The parts add up to the total."""

    behind_ms: float  # time spent queued behind earlier requests on the same connection
    throttled_ms: float  # time for which the connection was muted by a quota
    handling_ms: float  # time in the handler; for a Produce request, this is the log append
    waiting_ms: float  # time spent waiting for replication, records, other members or the controller
    rule_ms: float  # how long a fault injection rule held or delayed the request


class Message(NamedTuple):
    """A request or a response."""

    frame: KeptFrame
    whole: bytes
    version: int
    body_at: int
    decoded: Any  # the decoded message; None if the body was not captured


class Row:
    """A captured request or connection event. Rows are immutable: an unfinished row is replaced by a new row with the same :attr:`id`."""

    __slots__ = (
        "_began_ms",
        "_handled_ms",
        "_rare",
        "_request",
        "_response",
        "api_key",
        "arrived_ms",
        "ended_ms",
        "error_code",
        "number",
        "origin",
        "topics",
        "version",
    )

    def __init__(self, origin: RowOrigin, packed: PackedRow) -> None:
        self.origin = origin
        (
            _,
            self.number,
            self.api_key,
            self.version,
            self.arrived_ms,
            self._began_ms,
            self._handled_ms,
            self.ended_ms,
            self._request,
            self._response,
            self.error_code,
            self.topics,
            rare,
        ) = packed
        self._rare = Rare(*rare) if rare else _NOTHING_RARE

    def __repr__(self) -> str:
        what = self.title or f"connection {self.kind}"
        facts = [*self.groups, *(self.paths or self.topics), self.error, self.delivery if self.api else "", self.cause]
        return f"<{what} of {self.client_id!r} at node {self.node_id}: {' '.join(filter(None, facts))}>"

    # --- known without decoding ------------------------------------------------------------------

    @property
    def id(self) -> tuple[int, float, int, int]:
        """A cluster-wide unique id for this request or connection event."""
        connection = self.origin.connection
        return connection.node_id, connection.opened_ms, connection.id, self.number

    @property
    def kind(self) -> Literal["request", "opened", "closed"]:
        return "opened" if self.api_key == OPENED else "closed" if self.api_key == CLOSED else "request"

    @property
    def api(self) -> str:
        """The API name, such as ``OffsetCommit`` or ``zk.getData``; empty for a connection event."""
        return (zookeeper_names()[0] if self.is_zookeeper else _API_NAMES).get(self.api_key, "")

    @property
    def role(self) -> ApiRole | None:
        """The category that the API belongs to, or None for a connection event or a ZooKeeper request."""
        spec = API_SPECS.get(self.api_key)
        return None if spec is None else spec.role

    @property
    def title(self) -> str:
        """The API name and version. ZooKeeper APIs have no version."""
        return f"{self.api} v{self.version}" if self.api_key >= 0 and not self.is_zookeeper else self.api

    @property
    def is_zookeeper(self) -> bool:
        """Whether this entry was captured on a connection to a ZooKeeper server."""
        return self.origin.connection.is_zookeeper

    @property
    def paths(self) -> tuple[str, ...]:
        """The first few znode paths in a ZooKeeper request."""
        return self._rare.paths

    @property
    def connection(self) -> CapturedConnection:
        return self.origin.connection

    @property
    def client_id(self) -> str:
        return self.origin.connection.client_id

    @property
    def application(self) -> str:
        """The name of the application that sent the request, such as ``billing.py``."""
        connection = self.origin.connection
        return connection.application or recorded_name(connection.client_id)

    @property
    def instance(self) -> str:
        """Identifies the running instance of the application: its pid if it is a local process, otherwise its IP address. Empty in older
        recordings.
        """
        return self.origin.connection.instance

    @property
    def sender(self) -> Sender:
        """A key that identifies the client, even if other processes use the same client id."""
        return self.application, self.instance, self.client_id

    @property
    def node_id(self) -> int:
        """The id of the node that received the request."""
        return self.origin.connection.node_id

    @property
    def at_ms(self) -> float:
        """The request's arrival time on this machine's wall clock. ``arrived_ms`` and ``ended_ms`` use the running clock."""
        return self.arrived_ms + self.origin.connection.wall_offset_ms

    @property
    def latency_ms(self) -> float:
        """The time from the request's arrival to its response. For a pending request, this is the time elapsed so far. For a row that
        records a closed connection, it is the time from the last request until the connection closed.
        """
        return self.arrived_ms - self._began_ms if self.api_key == CLOSED else self.ended_ms - self.arrived_ms

    @property
    def timing(self) -> Timing:
        throttled_ms = self._rare.throttled_ms
        waiting_ms = self.ended_ms - self._handled_ms
        rule_ms = 0.0 if (rule := self.rule) is None else min(rule.waited_ms, waiting_ms)
        behind_ms = max(0.0, self._began_ms - self.arrived_ms - throttled_ms)
        return Timing(behind_ms, throttled_ms, self._handled_ms - self._began_ms, waiting_ms - rule_ms, rule_ms)

    @property
    def delivery(self) -> Delivery:
        return self.origin.delivery

    @property
    def is_delivered(self) -> bool:
        """Whether the whole response was written to an open connection."""
        return self.origin.delivery is Delivery.DELIVERED

    @property
    def is_finished(self) -> bool:
        return self.origin.delivery not in UNFINISHED

    @property
    def is_idle(self) -> bool:
        """Whether this request is either an empty fetch (no records returned) or a heartbeat that reported no change."""
        return self.origin.kind == IDLE_KIND

    @property
    def cause(self) -> ClosingCause:
        """Why the response was lost or never created, or why the connection was closed."""
        return self.origin.cause

    @property
    def detail(self) -> str:
        """If the node closed the connection, the reason for closing it (untranslated)."""
        return self._rare.detail

    @property
    def error(self) -> str:
        """The name of the first error in the response; empty if it has none."""
        if not self.error_code:
            return ""
        return zookeeper_names()[1].get(self.error_code, str(self.error_code)) if self.is_zookeeper else Errors.name_of(self.error_code)

    @property
    def groups(self) -> tuple[str, ...]:
        return self._rare.groups

    @property
    def concerned_groups(self) -> tuple[str, ...]:
        """The consumer groups that this request names or, for a Fetch request, that it may belong to."""
        if self.api_key != ApiKey.FETCH:
            return self._rare.groups
        groups_of = self.origin.groups_of
        return () if groups_of is None else tuple([group for group in groups_of(self) if group != NO_GROUP])

    @property
    def duplicates(self) -> list[Duplicate]:
        """The batches in this Produce request that the producer has sent before."""
        return list(map(Duplicate._make, self._rare.duplicates))

    def mark_duplicate(self, topic: str, partition: int, earlier_offset: int) -> None:
        """Mark a batch as a duplicate. Called before the captured request is made visible to readers."""
        self._rare = self._rare._replace(duplicates=(*self._rare.duplicates, (topic, partition, earlier_offset)))

    @property
    def transactional_id(self) -> str:
        return self._rare.transactional_id

    @property
    def rule(self) -> AppliedRule | None:
        """The fault rule that was applied to the request. For a connection close event, this is the rule that was applied to the
        connection's last request.
        """
        return AppliedRule(*self._rare.rule) if self._rare.rule else None

    @property
    def session(self) -> tuple[tuple[str, int, int], ...]:
        """The first few partitions in the consumer's fetch session, as (topic, partition, fetch offset).

        This includes partitions that an incremental Fetch request omits.
        """
        return self._rare.session

    @property
    def session_size(self) -> int:
        """The number of partitions in the fetch session."""
        return self._rare.session_size

    @property
    def request_frame(self) -> KeptFrame | None:
        if self.api_key < 0 or self.api_key == ZOOKEEPER_EVENT:
            return None
        gaps = self._rare.request_gaps
        return KeptFrame(KeptFrame(self._request, gaps).size.to_bytes(SIZE_BYTES) + self._request, gaps)

    @property
    def response_frame(self) -> KeptFrame | None:
        return KeptFrame(self._response, self._rare.response_gaps) if self._response else None

    @property
    def request_size(self) -> int:
        """The size of the request on the wire, in bytes."""
        return (
            0
            if self.api_key < 0 or self.api_key == ZOOKEEPER_EVENT
            else SIZE_BYTES + KeptFrame(self._request, self._rare.request_gaps).size
        )

    @property
    def response_size(self) -> int:
        return KeptFrame(self._response, self._rare.response_gaps).size

    def while_waiting(self, at_ms: float) -> Row:
        """Return a copy of this request as it appeared at an earlier wall-clock time, while it was still waiting for a response."""
        row, now_ms = copy.copy(self), at_ms - self.origin.connection.wall_offset_ms
        delivery = Delivery.QUEUED if now_ms < self._began_ms else Delivery.WAITING
        row.origin = self.origin._replace(delivery=delivery, cause=ClosingCause.NONE)
        row._began_ms, row._handled_ms, row.ended_ms = min(self._began_ms, now_ms), min(self._handled_ms, now_ms), now_ms
        row._response, row.error_code, row._rare = b"", 0, self._rare._replace(response_gaps=(), duplicates=())
        return row

    def request_prefix(self, end: int) -> bytes:
        """Return the raw request bytes from the client id field up to position ``end`` in the frame. The result is empty if part of that
        range was not captured.
        """
        gaps = self._rare.request_gaps
        return b"" if gaps and gaps[0][0] < end else self._request[_CLIENT_ID_AT : end - SIZE_BYTES]

    def has_request_prefix(self, prefix: bytes) -> bool:
        """Whether the request starts with a prefix returned by :meth:`request_prefix`."""
        return self._request.startswith(prefix, _CLIENT_ID_AT)

    def repeats(self, other: Row) -> bool:
        """Whether another row has the same request and response, ignoring the correlation id."""
        return self._has_same_outcome(other) and self._request[_CLIENT_ID_AT:] == other._request[_CLIENT_ID_AT:]

    def repeats_in_session(self, other: Row) -> bool:
        """Like :meth:`repeats`, but also ignore the epoch of a fetch session, which grows with every request."""
        if not self.session_size:
            return self.repeats(other)
        return self._has_same_outcome(other) and self._without_session_epoch() == other._without_session_epoch()

    def _has_same_outcome(self, other: Row) -> bool:
        if (self.api_key, self.version, self.topics, self._rare) != (other.api_key, other.version, other.topics, other._rare):
            return False
        return self._response[_RESPONSE_CORRELATION_END:] == other._response[_RESPONSE_CORRELATION_END:]

    def _without_session_epoch(self) -> bytes:
        """Return an incremental Fetch request from its client id on, without the epoch."""
        at = codec.read_request_header(self._request).body_at + _SESSION_EPOCH_AT
        if self.version <= _REPLICA_ID_UNTIL:
            at += _INT32_BYTES
        return self._request[_CLIENT_ID_AT:at] + self._request[at + _INT32_BYTES :]

    def topic_name(self, topic_id: uuid.UUID) -> str:
        """Return a topic's name, even if the topic was deleted. An unknown topic id is returned as a string."""
        return topic_name(topic_id, self.origin.topic_names.get)

    # --- decoded each time -----------------------------------------------------------------------

    @property
    def request(self) -> MessageFields | None:
        """The request's fields; None if it was malformed."""
        return self._fields(is_response=False)

    @property
    def response(self) -> MessageFields | None:
        """The fields of the response, whether or not it was delivered. None if there is no response."""
        return self._fields(is_response=True)

    @property
    def decoded_request(self) -> Any:
        """Return the decoded request, or None. Bytes that were not captured are read as zeros."""
        return None if (message := self._message(KeptFrame.sparse, is_response=False)) is None else message.decoded

    @property
    def decoded_response(self) -> Any:
        return None if (message := self._message(KeptFrame.sparse, is_response=True)) is None else message.decoded

    def message(self, *, is_response: bool) -> Message | None:
        """Return the request or response message, or None if the row has no such message."""
        return self._message(KeptFrame.whole, is_response=is_response)

    def _message(self, restore: Callable[[KeptFrame], bytes], *, is_response: bool) -> Message | None:
        frame = self.response_frame if is_response else self.request_frame
        if frame is None:
            return None
        whole, version = restore(frame), self.version
        if self.is_zookeeper:
            return Message(frame, whole, version, frame.size, None)
        is_served = version <= API_SPECS[self.api_key].max_version
        if is_response and not is_served:
            # If the ApiVersions request version is too new, the broker responds with version 0.
            version = 0
        body_at, decoded = SIZE_BYTES, None
        try:
            if is_response:
                body_at = codec.read_response_header(self.api_key, version, whole, SIZE_BYTES)[1]
            elif len(frame.kept) > SIZE_BYTES:
                body_at = codec.read_request_header(whole, SIZE_BYTES).body_at
            if (is_response or is_served) and not (frame.gaps and frame.gaps[0][0] <= body_at):
                if frame.size > FRAME_BYTES_MAX:
                    # The capture keeps at least one byte of every array element. In a valid message, the element count therefore cannot
                    # exceed the number of captured bytes.
                    layout = layout_of(self.api_key, version, is_response=is_response)
                    check_element_count(layout, whole, body_at, min(len(frame.kept), FRAME_BYTES_MAX))
                decoded = (codec.decode_response if is_response else codec.decode_request)(self.api_key, version, whole, body_at)
        except codec.DecodeError:
            pass
        return Message(frame, whole, version, body_at, decoded)

    def zookeeper_message(self, *, is_response: bool) -> ZkMessage | None:
        """Return the ZooKeeper request or response, or None if there is none. The Kafka codec cannot decode these messages."""
        from kafkalab.engine.capture.zookeeper import ZkMessage

        frame = self.response_frame if is_response else self.request_frame
        return None if frame is None else ZkMessage(self.api_key, frame, is_response=is_response)

    def spans(self, message: Message, *, is_response: bool) -> list[FieldSpan]:
        """The fields of the request or response, with their byte ranges."""
        if message.decoded is None:
            return []
        layout = layout_of(self.api_key, message.version, is_response=is_response)
        return read_spans(layout, message.decoded, message.whole, message.body_at)[0]

    def _fields(self, *, is_response: bool) -> MessageFields | None:
        if self.is_zookeeper:
            read = self.zookeeper_message(is_response=is_response)
            return None if read is None else read.fields
        message = self.message(is_response=is_response)
        if message is None or message.decoded is None:
            return None
        name_field = "topic" if self.api_key == ApiKey.FETCH else "name"
        return fields_of(self.spans(message, is_response=is_response), message.frame, self.origin.topic_names.get, name_field)

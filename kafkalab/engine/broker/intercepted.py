"""Injects faults into a request that a fault rule has intercepted. The resources that the request refers to are called its subjects.

The request is modified before it reaches the handler, and the response is modified after it leaves the handler. As a result, handlers,
quotas and the authorizer need no knowledge of fault rules. Every request still completes with exactly one call to its response channel,
even if no response is sent.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Any, Final, Protocol, cast

from kafkalab.engine.broker.context import RequestContext, ResponseChannel
from kafkalab.engine.broker.handlers import BROKER_HANDLERS, CONTROLLER_HANDLERS
from kafkalab.engine.broker.quotas.throttling import response_fields
from kafkalab.engine.broker.response_errors import find_errors
from kafkalab.engine.broker.services import BrokerServices, Services
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.faults.api_errors import is_request_level
from kafkalab.engine.faults.responses import BY_ROWS, corrupted, with_errors
from kafkalab.engine.faults.subjects import RuleSubject, subjects_of, without
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import request_body, response_body
from kafkalab.engine.record.message_sets import FETCH_BATCHES_FROM
from kafkalab.engine.replica.fetch_item import FetchItem
from kafkalab.engine.telemetry.rules import Effect, Rule

Body = Mapping[str, Any]
Handle = Callable[[RequestContext], None]

MESSAGE: Final = "This error was injected by a KafkaLab rule."


class RuledConnection(ResponseChannel, Protocol):
    """The connection interface that fault rules need."""

    silenced_by_rule: int

    @property
    def party(self) -> int | None: ...

    def silence(self) -> None: ...

    def ruled(self) -> None: ...

    def drop(self) -> None: ...

    def mute(self, duration_ms: float) -> None: ...

    def watch(self, on_gone: Callable[[], None] | None) -> None: ...


class InterceptedRequest:
    """A request that was intercepted before reaching its handler.

    :raises DecodeError: if the request is malformed.
    """

    def __init__(self, ctx: RequestContext, services: Services, handle: Handle) -> None:
        self.ctx = ctx
        self.services = services
        self.connection = cast(RuledConnection, ctx.channel)
        self._on_broker = isinstance(services, BrokerServices) and ctx.api_key in BROKER_HANDLERS
        self._handle = handle
        self._decoded = codec.decode_request(ctx.api_key, ctx.version, ctx.frame, ctx.body_at)
        self.body = request_body(ctx.api_key, ctx.version, self._decoded)

    # --- what it is about ----------------------------------------------------------------------

    @cached_property
    def subjects(self) -> list[RuleSubject]:
        """The partitions, topics, groups and transactional ids that the request affects, including any that it does not name explicitly."""
        ctx, body, image = self.ctx, self.body, self.services.image
        if ctx.api_key is ApiKey.METADATA and (body["topics"] is None or (ctx.version == 0 and not body["topics"])):
            return [RuleSubject(name, topic_id=topic.topic_id) for name, topic in image.topics_by_name.items()] or [RuleSubject()]
        listed = subjects_of(ctx.api_key, body, image.topic_name)
        if self._on_broker and ctx.api_key is ApiKey.SHARE_FETCH and body["share_session_epoch"] > 0:
            group = body["group_id"]
            places = cast(BrokerServices, self.services).share_leader.places_of(group, body["member_id"])
            kept = [RuleSubject(image.topic_name(topic_id), index, group, topic_id=topic_id) for topic_id, index in places]
            return list(dict.fromkeys([*kept, *(subject for subject in listed if subject.partition is not None)])) or listed
        if not self._is_incremental:
            return listed
        if not (items := self._session_items):
            return [RuleSubject()]  # The fetch session is unknown, so the requested partitions cannot be determined.
        forgotten = subjects_of(ctx.api_key, {"topics": body["forgotten_topics_data"]}, image.topic_name)
        found = dict.fromkeys([*(RuleSubject(item.key[0] or None, item.key[1], topic_id=item.topic_id) for item in items), *listed])
        return [subject for subject in found if subject.partition is not None and subject not in forgotten] or [RuleSubject()]

    @property
    def _is_incremental(self) -> bool:
        return self._on_broker and self.ctx.api_key is ApiKey.FETCH and self.body.get("session_epoch", 0) > 0

    @property
    def _session_items(self) -> Sequence[FetchItem]:
        if not self._is_incremental:
            return ()
        return cast(BrokerServices, self.services).replica_manager.sessions.items_of(self.body["session_id"])

    def matched(self, rule: Rule) -> list[RuleSubject]:
        """Return the resources in the request that match a fault rule. Return an empty list if the fault cannot be injected into this
        request.
        """
        subjects = [subject for subject in self.subjects if subject.fits(rule)]
        effect = rule.effect
        if subjects and rule.error is not None:
            api_key, error = self.ctx.api_key, Errors[rule.error]
            if api_key in BY_ROWS and not is_request_level(api_key, error):
                return [subject for subject in subjects if subject != RuleSubject()]
            # The fault rule applies only if the error can be included in the response. Some old response versions have no error code field.
            return subjects if find_errors(api_key, self.ctx.version, self._error_response(error)) else []
        if effect is Effect.DROP_RESPONSE and self.body.get("acks") == 0:
            return []
        if effect is Effect.EXPIRE and self.body.get("member_epoch", 1) <= 0:
            return []  # A member that is joining or leaving has no session to expire.
        return subjects

    # --- what can be done ----------------------------------------------------------------------

    def handle(self, changed: Body | None = None) -> None:
        """Pass the request to the handler. If ``changed`` is given, it replaces the request body."""
        ctx = self.ctx
        if changed is not None:
            ctx.frame = bytes(ctx.frame[: ctx.body_at]) + codec.encode_request_body(ctx.api_key, ctx.version, changed)
        self._handle(ctx)

    def handle_then(self, on_response: Callable[[Body | None], None], changed: Body | None = None) -> None:
        """Pass the request to the handler and intercept the response, which must then be sent with :meth:`respond`."""
        self.ctx.channel = _InterceptingChannel(self.connection, on_response)
        self.handle(changed)

    def respond(self, response: Body | None) -> None:
        """Complete the request with this response."""
        self.ctx.frame = b""
        # Restore the original Produce request, so that the ledger also sees any batches that a fault rule removed from it.
        if self.ctx.request is None or self.ctx.api_key is ApiKey.PRODUCE:
            self.ctx.request = self._decoded
        self.connection.send_response(self.ctx, response)

    def lose(self, response: Body | None = None) -> None:
        """Complete the request, but drop its response and all later responses on the connection."""
        self.connection.silence()
        self.respond(response)

    def close(self, response: Body | None = None) -> None:
        """Close the connection instead of sending the response."""
        self.connection.drop()
        self.respond(response)

    def throttle(self, duration_ms: int, response: Body | None) -> None:
        """Respond as if the client had exceeded its quota (KIP-219)."""
        self.connection.mute(duration_ms)
        if response is not None and "throttle_time" in response_fields(self.ctx.api_key, self.ctx.version):
            response = {**response, "throttle_time": max(duration_ms, response.get("throttle_time", 0))}
        self.respond(response)

    def fail(self, subjects: Sequence[RuleSubject], error: Errors, *, after_work: bool = False) -> None:
        """Return an error for the given resources, and handle the rest of the request normally.

        If the response has only one error field, the whole request fails.
        """
        ctx = self.ctx
        rows = [RuleSubject(group=subject.group) for subject in subjects] if is_request_level(ctx.api_key, error) else subjects
        only_errors = with_errors(ctx.api_key, ctx.version, {}, rows, error, MESSAGE) if self._on_broker else None

        def answer(response: Body | None) -> None:
            ctx.connection.stats.last_error = error.name
            if self.body.get("acks") == 0:
                # As in Kafka, closing the connection is the only way to signal an error to a producer with acks=0.
                self.close()
            elif only_errors is None:
                self.respond(self._error_response(error))
            elif response is not None and response.get("error_code"):
                self.respond(response)
            else:
                self._mark_unsent(subjects)
                self.respond(with_errors(ctx.api_key, ctx.version, response or {}, rows, error, MESSAGE))

        if after_work:
            self.handle_then(answer)
        elif only_errors is None:
            answer(None)
        elif ctx.api_key is ApiKey.FETCH:
            # Run the handler anyway to keep the fetch session up to date. As in Kafka, a fetch that has an error returns immediately
            # instead of waiting for records.
            self.handle_then(answer, {**self.body, "max_wait": 0})
        elif ctx.api_key in (ApiKey.SHARE_FETCH, ApiKey.SHARE_ACKNOWLEDGE):
            self.handle_then(answer, self._without_share_work(subjects))
        elif (rest := without(self.body, subjects, self.services.image.topic_name)) is not None:
            self.handle_then(answer, rest)
        elif ctx.api_key is ApiKey.METADATA:
            # The response must still list the brokers, so run the handler with an empty topic list.
            self.handle_then(answer, {**self.body, "topics": []})
        else:
            answer(None)

    def _without_share_work(self, subjects: Sequence[RuleSubject]) -> Body:
        """Rewrite a ShareFetch or ShareAcknowledge request so that it neither acquires nor acknowledges records in the given partitions.

        The partitions cannot simply be dropped, because they must stay in the share session. The request must also still advance the
        session's epoch.
        """
        failed = {(subject.topic_id, subject.partition) for subject in subjects}

        def spared(topic: Body, part: Body) -> Body:
            return {**part, "acknowledgement_batches": []} if (topic["topic_id"], part["partition_index"]) in failed else part

        if self.ctx.api_key is ApiKey.SHARE_ACKNOWLEDGE:
            return without(self.body, subjects, self.services.image.topic_name) or {**self.body, "topics": []}
        topics = [{**topic, "partitions": [spared(topic, part) for part in topic["partitions"]]} for topic in self.body["topics"]]
        return {**self.body, "topics": topics, "max_records": 0}

    def _error_response(self, error: Errors) -> Body:
        _, error_response = (BROKER_HANDLERS if self._on_broker else CONTROLLER_HANDLERS)[self.ctx.api_key]
        return error_response(self._decoded, error, MESSAGE, self.ctx.version)

    def _mark_unsent(self, subjects: Sequence[RuleSubject]) -> None:
        """Make the fetch session include these partitions in its next response, because a fault rule has withheld their data from the
        current response.
        """
        failed = {(subject.topic, subject.partition) for subject in subjects}
        for item in self._session_items:
            if item.key in failed:
                item.sent_high_watermark = -1

    def with_corrupt_batch(self, response: Body, rule: Rule) -> tuple[Body, RuleSubject] | None:
        """Corrupt a copy of the first matching batch in a Fetch response.

        Return the modified response and the affected partition, or None if no batch matches.
        """
        is_old = self.ctx.version < FETCH_BATCHES_FROM
        for topic_at, topic in enumerate(response.get("responses", ())):
            name = topic.get("topic") or self.services.image.topic_name(topic.get("topic_id"))
            for at, row in enumerate(topic["partitions"]):
                subject = RuleSubject(name, row["partition_index"])
                if subject.fits(rule) and (records := corrupted(_read(row.get("records")), is_message_set=is_old)) is not None:
                    topics, rows = list(response["responses"]), list(topic["partitions"])
                    rows[at] = {**row, "records": records}
                    topics[topic_at] = {**topic, "partitions": rows}
                    return {**response, "responses": topics}, subject
        return None


def _read(records: Any) -> bytes:
    with suppress(OSError):  # The read can fail if the log has been truncated since the fetch.
        return records.read() if isinstance(records, FileRegion) else bytes(records or b"")
    return b""


class _InterceptingChannel:
    """Passes the response to a callback instead of sending it on the connection."""

    def __init__(self, connection: RuledConnection, on_response: Callable[[Body | None], None]) -> None:
        self._connection = connection
        self._on_response = on_response

    def close(self, reason: str, detail: str) -> None:
        self._connection.close(reason, detail)

    def mute(self, duration_ms: float) -> None:
        self._connection.mute(duration_ms)

    def send_response(self, ctx: RequestContext, body: Body | None) -> None:
        self._on_response(body)

    def send_encoded(self, ctx: RequestContext, frame: bytes) -> None:
        frame = bytes(frame)
        _, body_at = codec.read_response_header(ctx.api_key, ctx.version, frame)
        self._on_response(response_body(ctx.api_key, ctx.version, codec.decode_response(ctx.api_key, ctx.version, frame, body_at)))

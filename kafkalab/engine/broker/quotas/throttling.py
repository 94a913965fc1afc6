"""Enforces client quotas on requests.

A client that exceeds its quota gets an immediate response that contains the throttle time. Its connection is then muted for that time
(KIP-219). For a forwarded request, the controller computes the throttle time and the broker mutes the client's connection.
"""

import struct
from collections.abc import Callable, Mapping
from dataclasses import fields
from functools import cache, partial
from typing import Any, Final, Protocol, cast

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.quotas.accounts import CLIENT_ID, FETCH, MUTATION, PRODUCE, REQUEST, USER, QuotaAccount, QuotaAccounts
from kafkalab.engine.broker.quotas.meters import Windows
from kafkalab.engine.broker.router import Router
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.schemas import response_schema

_INT32: Final = struct.Struct(">i")
_INT32_MAX: Final = 2**31 - 1
_PERCENT_PER_MS: Final = 0.1
"""Converts request handling time to ``request_percentage`` units. One millisecond per second is 0.1% of a thread."""
_EXEMPT: Final = frozenset(
    # These requests are exempt from quotas. For ApiVersions and SASL requests, the principal may not be known yet. Throttling inter-node
    # requests would destabilize the cluster.
    {ApiKey.API_VERSIONS, ApiKey.SASL_HANDSHAKE, ApiKey.SASL_AUTHENTICATE} | {spec.key for spec in API_SPECS.values() if not spec.on_broker}
)
_ALSO_OF_BROKERS: Final = frozenset({ApiKey.FETCH, ApiKey.WRITE_TXN_MARKERS, ApiKey.ADD_PARTITIONS_TO_TXN})


class _Connection(Protocol):
    def mute(self, duration_ms: float) -> None:
        """Stop processing new requests for the given duration."""


class Throttling:
    """Watches the metadata for client quotas, and turns on quota enforcement in the request router whenever at least one quota is
    defined.
    """

    def __init__(self, router: Router, accounts: QuotaAccounts, clock: Clock, *, on_controller: bool) -> None:
        self._router = router
        self._accounts = accounts
        self._clock = clock
        self._exempt = _EXEMPT | {ApiKey.FETCH} if on_controller else _EXEMPT

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Enable or disable quota enforcement, depending on whether any client quota exists."""
        if delta.changed_quotas:
            has_quotas = any(kind in (USER, CLIENT_ID) for entity in image.client_quotas for kind, _ in entity)
            self._router.meter = self._meter if has_quotas else None

    def _meter(self, ctx: RequestContext, run: Callable[[RequestContext], None]) -> None:
        client = (ctx.principal.name, ctx.client_id)
        if ctx.api_key in self._exempt or not (accounts := self._accounts.of(*client)):
            run(ctx)
            return
        if not ctx.is_forwarded:
            ctx.connection.stats.quotas = partial(self._accounts.applied, *client)
        quota = ctx.quota = ctx.channel = RequestQuota(ctx, accounts, self._accounts.windows, self._clock)
        run(ctx)
        quota.charge_time()


class RequestQuota:
    """Counts a request against the client's quotas. Also wraps the response channel in order to throttle the client."""

    def __init__(self, ctx: RequestContext, accounts: Mapping[str, QuotaAccount], windows: Windows, clock: Clock) -> None:
        self._channel = ctx.channel
        self._api_key = ctx.api_key
        self._stats = ctx.connection.stats
        self._accounts = accounts
        self._windows = windows
        self._clock = clock
        self._began_ms = clock.now_ms()
        self._throttle_ms = 0
        self._exceeded = ""
        if ctx.api_key is ApiKey.PRODUCE:
            self._charge(PRODUCE, len(ctx.frame) - ctx.frame_at)

    # --- charges -------------------------------------------------------------------------------

    def charge_time(self) -> None:
        """Count the time spent decoding and handling the request against the client's quota. Time spent waiting is excluded."""
        self._charge(REQUEST, (self._clock.now_ms() - self._began_ms) * _PERCENT_PER_MS)

    def fetch_bytes_max(self) -> int:
        """The size of the largest single fetch response that fits within the client's quota, in bytes."""
        account = self._account(FETCH)
        return _INT32_MAX if account is None else int(account.limit * (self._windows.number - 1) * self._windows.size_ms / 1_000.0)

    def admits_fetched(self, size_bytes: int) -> bool:
        """Count fetched bytes against the client's quota, and return whether they may be sent.

        A throttled fetch returns no records, so its bytes are not counted.
        """
        self._charge(FETCH, size_bytes)
        if self._check_quota(FETCH) | self._check_quota(REQUEST):
            self._charge(FETCH, -size_bytes)
            return False
        return True

    def mutate(self, partitions: int, *, may_refuse: bool) -> None:
        """Count partition creations or deletions against the controller mutation quota.

        Older clients that do not support the quota error are throttled instead of rejected.

        :raises ApiError: THROTTLING_QUOTA_EXCEEDED if the quota was already exhausted.
        """
        if self._check_quota(MUTATION) and may_refuse:
            raise ApiError(Errors.THROTTLING_QUOTA_EXCEEDED, "The throttling quota has been exceeded.")
        self._charge(MUTATION, partitions)
        if not may_refuse:
            self._check_quota(MUTATION)

    def _account(self, name: str) -> QuotaAccount | None:
        return None if self._stats.peer_node_id >= 0 and self._api_key in _ALSO_OF_BROKERS else self._accounts.get(name)

    def _charge(self, name: str, amount: float) -> None:
        if (account := self._account(name)) is not None:
            account.meter.add(amount, self._clock.now_ms())

    def _check_quota(self, name: str) -> bool:
        """Return whether the named quota is exceeded, and update the request's throttle time. If several quotas are exceeded, the longest
        throttle time applies.
        """
        if (account := self._account(name)) is None:
            return False
        # As in Kafka, a client that exceeds the request time quota is throttled for at most one sample window. This limits the penalty for
        # a single slow request, such as one that runs during a GC pause.
        most_ms = self._windows.size_ms if name == REQUEST else _INT32_MAX
        throttle_ms = round(min(account.meter.throttle_ms(account.limit, self._clock.now_ms()), most_ms))
        self._increase_throttle(throttle_ms, name)
        return throttle_ms > 0

    def _increase_throttle(self, throttle_ms: int, name: str) -> None:
        if throttle_ms > self._throttle_ms:
            self._throttle_ms, self._exceeded = throttle_ms, name

    # --- the channel ---------------------------------------------------------------------------

    def send_response(self, ctx: RequestContext, body: Mapping[str, Any] | None) -> None:
        """Add the throttle time to the response and send it. As in Kafka, acks=0 produce requests are subject only to the byte rate
        quota.
        """
        if ctx.api_key is ApiKey.PRODUCE:
            self._check_quota(PRODUCE)
        if body is not None:
            self._check_quota(REQUEST)
            if "throttle_time" in response_fields(ctx.api_key, ctx.version):
                body = {**body, "throttle_time": self._throttle_ms}
        self._mute(ctx)
        self._channel.send_response(ctx, body)

    def send_encoded(self, ctx: RequestContext, frame: bytes) -> None:
        """Relay a controller's response to the client. Use the controller's throttle time or this broker's throttle time, whichever is
        longer.
        """
        self._check_quota(REQUEST)
        _, at = codec.read_response_header(ctx.api_key, ctx.version, frame)
        if response_fields(ctx.api_key, ctx.version)[0] == "throttle_time" and len(frame) >= at + _INT32.size:
            self._increase_throttle(_INT32.unpack_from(frame, at)[0], MUTATION if MUTATION in self._accounts else REQUEST)
            frame = b"".join((frame[:at], _INT32.pack(self._throttle_ms), frame[at + _INT32.size :]))
        self._mute(ctx)
        self._channel.send_encoded(ctx, frame)

    def close(self, reason: str, detail: str) -> None:
        """Close the connection."""
        self._channel.close(reason, detail)

    def _mute(self, ctx: RequestContext) -> None:
        if self._throttle_ms and not ctx.is_forwarded:
            self._stats.throttled = self._stats.throttled.after(self._exceeded, self._throttle_ms, self._clock.wall_ms())
            # For a request that was not forwarded, the response channel is the connection itself.
            cast(_Connection, self._channel).mute(self._throttle_ms)


@cache
def response_fields(api_key: ApiKey, version: int) -> tuple[str, ...]:
    """The names of a response's top-level fields."""
    return tuple(field.name for field in fields(response_schema(api_key, version)))

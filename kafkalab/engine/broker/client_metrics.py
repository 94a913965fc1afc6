"""Manages client metrics subscriptions, and stores the pushed metrics for the UI (KIP-714).

A client first requests its subscription, and is assigned an instance id. It then pushes its metrics to any broker once per interval.
Brokers track clients by instance id, and reject requests that arrive too early. When the subscription changes, the client is told to
request it again.

Apache Kafka serves these APIs only if a metrics receiver plugin is installed. In KafkaLab, the UI acts as the receiver.

While request capture is on, a client that matches none of the stored subscriptions gets the subscription in
:mod:`~kafkalab.engine.broker.capture_metrics`.
"""

import logging
import uuid
from collections import OrderedDict
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from math import inf
from typing import TYPE_CHECKING, Final

from crc32c import crc32c

from kafkalab.engine.broker.capture_metrics import CAPTURE_INTERVAL_MS, ReportBuilder, capture_metrics
from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.config import INTERVAL_MS_DEFAULT, BrokerConfig, MetricsSubscription, parse_client_metrics_configs
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import METADATA_TOPIC_ID, random_uuid, uuid_to_text
from kafkalab.engine.common.random_source import Random
from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.otlp import MalformedMetrics, read_metrics
from kafkalab.engine.record.compression import Codec, decompress
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES, PushedMetrics

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import GetTelemetrySubscriptionsResponse, PushTelemetryRequest

log = logging.getLogger(__name__)

INSTANCES_KEPT_MAX: Final = 16_384
"""The maximum number of client instances to track. Above this limit, the instance that has been idle the longest is evicted."""
INSTANCE_KEPT_MS: Final = 60_000
"""The minimum time that the broker keeps an idle client's state. The state is evicted after this time or after three push intervals,
whichever is longer.
"""
ACCEPTED_COMPRESSION: Final = (Codec.ZSTD, Codec.LZ4, Codec.GZIP, Codec.SNAPPY)
"""The accepted compression codecs, in order of preference. A client that supports none of them pushes uncompressed metrics."""
_KNOWN_COMPRESSION: Final = frozenset(map(int, Codec))
ALL_METRICS: Final = "*"
_UNKNOWN_SOFTWARE: Final = "unknown"
_RESUBSCRIBE_ERRORS: Final = frozenset({Errors.UNKNOWN_SUBSCRIPTION_ID, Errors.UNSUPPORTED_COMPRESSION_TYPE})
"""After these errors, a client may request its subscription again immediately."""


@dataclass(slots=True, eq=False)
class _Instance:
    """A client instance with its current subscription."""

    client: Mapping[str, str]
    """The client properties that a subscription's ``match`` config can test, keyed by selector name."""
    version: int
    metrics: tuple[str, ...]
    interval_ms: int
    subscription_id: int
    is_for_capture: bool
    """Whether the subscription is the one that comes with request capture."""
    last_asked_ms: float = -inf
    last_pushed_ms: float = -inf
    last_error: Errors = Errors.NONE
    is_terminating: bool = False
    expires_at_ms: float = inf

    def may_ask(self, now_ms: float) -> bool:
        """Return whether the push interval has elapsed since the client's last request. If so, record the time of this request."""
        if now_ms - max(self.last_asked_ms, self.last_pushed_ms) < self.interval_ms:
            return False
        self.last_asked_ms = now_ms
        return True

    def may_push(self, now_ms: float) -> bool:
        """Like :meth:`may_ask`, but the first push after subscribing is allowed at any time, because clients add random jitter."""
        if self.last_asked_ms <= self.last_pushed_ms and now_ms - self.last_pushed_ms < self.interval_ms:
            return False
        self.last_pushed_ms = now_ms
        return True


class ClientMetricsManager:
    """Tracks client instances and their metrics subscriptions. The subscriptions are read from the committed metadata.

    :param is_capturing: returns whether the clients' requests are being captured.
    """

    def __init__(self, config: BrokerConfig, clock: Clock, rng: Random, is_capturing: Callable[[], bool] = bool) -> None:
        self._is_capturing = is_capturing
        self._was_capturing = False
        self._config = config
        self._clock = clock
        self._rng = rng
        self._subscriptions: dict[str, MetricsSubscription] = {}
        self._version = 0
        self._instances: OrderedDict[uuid.UUID, _Instance] = OrderedDict()

    @property
    def has_subscriptions(self) -> bool:
        """Whether a user has created a subscription."""
        return bool(self._subscriptions)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Apply subscription changes."""
        for resource in delta.changed_configs:
            if resource.type == ConfigResourceType.CLIENT_METRICS:
                self._update(resource.name, image.config(resource.type, resource.name))

    def _update(self, name: str, configs: Mapping[str, str]) -> None:
        self._version += 1
        self._subscriptions.pop(name, None)
        if not configs:
            return
        try:
            self._subscriptions[name] = parse_client_metrics_configs(configs)
        except ApiError as error:
            # The metadata can contain an invalid subscription if it was written by another KafkaLab version or by Apache Kafka.
            log.warning("ignoring metrics subscription %s: %s", name, error.message)

    # --- requests ------------------------------------------------------------------------------

    def subscribe(self, ctx: RequestContext, instance_id: uuid.UUID | None) -> GetTelemetrySubscriptionsResponse.Body:
        """Build the response with a client's subscription, assigning an instance id if the client has none.

        :raises ApiError: THROTTLING_QUOTA_EXCEEDED if the request arrives too early.
        """
        if instance_id is None:
            instance_id = random_uuid(self._rng)
        instance = self._instance(ctx, instance_id)
        if not instance.may_ask(self._clock.now_ms()) and instance.last_error not in _RESUBSCRIBE_ERRORS:
            raise ApiError(Errors.THROTTLING_QUOTA_EXCEEDED)
        instance.last_error = Errors.NONE
        return {
            "error_code": Errors.NONE,
            "client_instance_id": instance_id,
            "subscription_id": instance.subscription_id,
            # A few values are not worth making the client load a codec's native library.
            "accepted_compression_types": () if instance.is_for_capture else ACCEPTED_COMPRESSION,
            "push_interval": instance.interval_ms,
            "telemetry_max_bytes": self._config.get_int("telemetry.max.bytes"),
            "delta_temporality": True,
            "requested_metrics": instance.metrics,
        }

    def push(self, ctx: RequestContext, request: PushTelemetryRequest) -> None:
        """Store the metrics from a request.

        :raises ApiError: if the metrics are rejected.
        """
        instance_id: uuid.UUID | None = request.client_instance_id
        if instance_id is None or instance_id == METADATA_TOPIC_ID:  # These ids are reserved.
            raise ApiError(Errors.INVALID_REQUEST)
        instance = self._instance(ctx, instance_id)
        instance.last_error = Errors.NONE
        try:
            self._check(instance, request)
            if request.metrics:
                self._store(ctx, instance, self._read(instance_id, request))
        except ApiError as refusal:
            instance.last_error = refusal.error
            raise
        finally:
            instance.is_terminating = request.terminating

    def _check(self, instance: _Instance, request: PushTelemetryRequest) -> None:
        if instance.is_terminating:
            raise ApiError(Errors.INVALID_REQUEST)
        if not instance.may_push(self._clock.now_ms()) and not (request.terminating or instance.is_for_capture):
            raise ApiError(Errors.THROTTLING_QUOTA_EXCEEDED)
        if request.subscription_id != instance.subscription_id:
            raise ApiError(Errors.UNKNOWN_SUBSCRIPTION_ID)
        if request.compression_type not in _KNOWN_COMPRESSION:
            raise ApiError(Errors.UNSUPPORTED_COMPRESSION_TYPE)
        if len(request.metrics) > self._config.get_int("telemetry.max.bytes"):
            raise ApiError(Errors.TELEMETRY_TOO_LARGE)

    def _read(self, instance_id: uuid.UUID, request: PushTelemetryRequest) -> PushedMetrics:
        # As in Kafka, metrics that are too large after decompression are also rejected with INVALID_RECORD.
        data = decompress(request.compression_type, request.metrics, bytes_max=self._config.get_int("telemetry.max.bytes"))
        try:
            return PushedMetrics(uuid_to_text(instance_id), self._clock.wall_ms(), read_metrics(data))
        except MalformedMetrics as error:
            log.info("could not read the metrics from client instance %s: %s", uuid_to_text(instance_id), error)
            raise ApiError(Errors.INVALID_RECORD) from None

    def _store(self, ctx: RequestContext, instance: _Instance, pushed: PushedMetrics) -> None:
        stats = ctx.connection.stats
        if not instance.is_for_capture:
            stats.pushed = pushed
        if not self._was_capturing:
            return
        if stats.reports is None or stats.reports.report.client_instance_id != pushed.client_instance_id:
            stats.reports = ReportBuilder(pushed.client_instance_id, ctx.connection.software_name)
        stats.reports.add(pushed.metrics, instance.metrics, instance.interval_ms, self._clock.now_ms())

    # --- instances -----------------------------------------------------------------------------

    def _instance(self, ctx: RequestContext, instance_id: uuid.UUID) -> _Instance:
        """Return a client instance and its current metrics subscription. The instance is created if this broker does not know it yet, for
        example because the client has switched brokers.
        """
        if self._was_capturing != self._is_capturing():
            self._was_capturing = not self._was_capturing
            self._version += 1
        now_ms = self._clock.now_ms()
        instance = self._instances.get(instance_id)
        if instance is not None and instance.expires_at_ms <= now_ms:
            instance = None
        if instance is None or instance.version < self._version:
            client = _properties(ctx, instance_id) if instance is None else instance.client
            instance = self._instances[instance_id] = self._create_instance(instance_id, client, self._capture_metrics(ctx))
            ctx.connection.when_closed[self] = partial(self._forget, instance_id)
            if len(self._instances) > INSTANCES_KEPT_MAX:
                self._instances.popitem(last=False)
        self._instances.move_to_end(instance_id)
        instance.expires_at_ms = now_ms + max(INSTANCE_KEPT_MS, 3 * instance.interval_ms)
        return instance

    def _forget(self, instance_id: uuid.UUID) -> None:
        self._instances.pop(instance_id, None)

    def _create_instance(self, instance_id: uuid.UUID, client: Mapping[str, str], for_capture: tuple[str, ...]) -> _Instance:
        own = [subscription for subscription in self._subscriptions.values() if subscription.applies_to(client)]
        metrics = tuple(sorted({name for subscription in own for name in subscription.metrics}))
        if ALL_METRICS in metrics:
            metrics = (ALL_METRICS,)
        # The default push interval is also the upper limit. A client that matches no subscription checks for new subscriptions at the
        # default interval.
        interval_ms = min((INTERVAL_MS_DEFAULT, *(subscription.interval_ms for subscription in own)))
        is_for_capture = bool(for_capture) and not own
        if is_for_capture:
            metrics = for_capture
            interval_ms = CAPTURE_INTERVAL_MS
        subscription_id = _subscription_id(instance_id, metrics, interval_ms)
        return _Instance(client, self._version, metrics, interval_ms, subscription_id, is_for_capture)

    def _capture_metrics(self, ctx: RequestContext) -> tuple[str, ...]:
        # Pushes would keep a connection open that the broker is meant to close sooner than usual.
        closes_idle_early = 0 <= self._config.get_int("connections.max.idle.ms") < INTERVAL_MS_DEFAULT
        is_own = ctx.connection.is_built_in or ctx.client_id.startswith(OWN_CLIENT_PREFIXES)
        if not self._was_capturing or closes_idle_early or is_own:
            return ()
        return capture_metrics(ctx.connection.software_name, ctx.connection.software_version, ctx.client_id)


def _properties(ctx: RequestContext, instance_id: uuid.UUID) -> Mapping[str, str]:
    connection = ctx.connection
    return {
        "client_instance_id": uuid_to_text(instance_id),
        "client_id": ctx.client_id,
        "client_software_name": connection.software_name or _UNKNOWN_SOFTWARE,
        "client_software_version": connection.software_version or _UNKNOWN_SOFTWARE,
        "client_source_address": connection.client_host,
        "client_source_port": str(connection.client_port),
    }


def _subscription_id(instance_id: uuid.UUID, metrics: tuple[str, ...], interval_ms: int) -> int:
    """Compute a signed 32-bit id that depends on both the subscription and the client instance."""
    checksum = crc32c(f"{metrics}{interval_ms}".encode())
    folded = instance_id.int ^ instance_id.int >> 64
    mixed = (checksum ^ folded ^ folded >> 32) & 0xFFFFFFFF
    return mixed - (1 << 32) if mixed >> 31 else mixed

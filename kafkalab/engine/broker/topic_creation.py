"""Creates topics automatically for Metadata requests, coordinator lookups and streams groups.

If creation fails, the client is only told that the topic does not exist yet, so it retries. A telemetry event tells the user why creation
failed. The event is repeated only if the reason changes.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.controller_channel import ControllerChannel
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC, TRANSACTIONS_TOPIC
from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.offsets_topic import InternalTopic
from kafkalab.engine.telemetry.events import TopicCreationFailed
from kafkalab.engine.telemetry.hub import TelemetrySink

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateTopicsRequest, CreateTopicsResponse

TIMEOUT_MS: Final = 30_000.0
FAILURES_KEPT_MAX: Final = 1_000
"""The maximum number of topics for which the last creation error is remembered."""
_REPLICATION_FACTOR: Final = "default.replication.factor"
REPLICATION_FACTOR_CONFIGS: Final = {
    OFFSETS_TOPIC: "offsets.topic.replication.factor",
    TRANSACTIONS_TOPIC: "transaction.state.log.replication.factor",
    SHARE_GROUP_STATE_TOPIC: "share.coordinator.state.topic.replication.factor",
}
"""The broker config that sets the replication factor of each internal topic."""


def too_few_brokers(setting: str, factor: int, brokers: int) -> str:
    """Explain that a replication factor exceeds the number of brokers."""
    singular = translatable("{setting} is {factor}, but the cluster has only 1 broker")
    text = singular if brokers == 1 else translatable("{setting} is {factor}, but the cluster has only {count} brokers")
    return text.format(setting=setting, factor=factor, count=brokers)


class TopicCreation:
    """Asks the controller to create missing topics, with at most one request in flight per topic."""

    def __init__(
        self, channel: ControllerChannel, config: BrokerConfig, image: MetadataImage, *, node_id: int, clock: Clock, sink: TelemetrySink
    ) -> None:
        self._channel = channel
        self._config = config
        self._image = image
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._asked: set[str] = set()
        self._failures: dict[str, str] = {}
        """The cause of the last failure, keyed by topic, oldest first."""

    def create(self, names: Iterable[str], configs: Mapping[str, str] | None = None) -> None:
        """Request topic creation with this broker's defaults. ``configs`` is applied only to non-internal topics."""
        wanted = [name for name in dict.fromkeys(names) if name not in self._asked]
        if not wanted:
            return
        self._asked.update(wanted)
        body: CreateTopicsRequest.Body = {
            "topics": [self._creatable_topic(name, configs or {}) for name in wanted],
            "timeout": int(TIMEOUT_MS),
            "validate_only": False,
        }
        self._channel.send(ApiKey.CREATE_TOPICS, body, lambda response: self._on_response(wanted, response), timeout_ms=TIMEOUT_MS)

    def create_internal(self, names: Iterable[str], brokers: int) -> list[str]:
        """Request those internal topics that are missing and fit on this many brokers, and return their names."""
        missing = [name for name in names if self._image.topic(name) is None]
        possible = [name for name in missing if self._config.get_int(REPLICATION_FACTOR_CONFIGS[name]) <= brokers]
        self.create(possible)
        return possible

    def create_for_streams(self, ctx: RequestContext, topics: Sequence[InternalTopic]) -> dict[str, str]:
        """Request the creation of a Streams application's internal topics, using the application's principal. Return the errors from
        earlier attempts, keyed by topic.
        """
        wanted: list[CreateTopicsRequest.Topic.Body] = [
            {
                "name": topic.name,
                "num_partitions": topic.partitions,
                "replication_factor": topic.replication_factor or -1,
                "configs": [{"name": entry.key, "value": entry.value} for entry in topic.topic_configs],
            }
            for topic in topics
            if topic.name not in self._asked
        ]
        if names := [topic["name"] for topic in wanted]:
            self._asked.update(names)
            self._channel.forward_body(
                ctx,
                {"topics": wanted, "timeout": int(TIMEOUT_MS), "validate_only": False},
                on_response=lambda response: self._on_response(names, response),
                refuse=lambda error, message: self._on_response(names, None),
                api=(ApiKey.CREATE_TOPICS, API_SPECS[ApiKey.CREATE_TOPICS].max_version),
            )
        return {topic.name: self._failures[topic.name] for topic in topics if topic.name in self._failures}

    def _on_response(self, names: Iterable[str], response: CreateTopicsResponse | None) -> None:
        self._asked.difference_update(names)
        # If there is no response, the cluster has no active controller. That problem is reported elsewhere.
        for topic in () if response is None else response.topics:
            self._note(topic.name, Errors.of(topic.error_code), topic.error_message or "")

    def _creatable_topic(self, name: str, own: Mapping[str, str]) -> CreateTopicsRequest.Topic.Body:
        config = self._config
        if name not in REPLICATION_FACTOR_CONFIGS:
            # Send -1 for configs that are not set on this broker, so that the controller applies its own defaults.
            partitions, factor = (config.get_int(key) if key in config.overrides else -1 for key in ("num.partitions", _REPLICATION_FACTOR))
            topic: CreateTopicsRequest.Topic.Body = {"name": name, "num_partitions": partitions, "replication_factor": factor}
            return {**topic, "configs": [{"name": key, "value": value} for key, value in own.items()]} if own else topic
        if name == OFFSETS_TOPIC:
            configs = {
                "cleanup.policy": "compact",
                "compression.type": "producer",
                "segment.bytes": str(config.get_int("offsets.topic.segment.bytes")),
            }
            partitions = config.get_int("offsets.topic.num.partitions")
        elif name == SHARE_GROUP_STATE_TOPIC:
            configs = {
                "cleanup.policy": "delete",
                "compression.type": "producer",
                "min.insync.replicas": str(config.get_int("share.coordinator.state.topic.min.isr")),
                "retention.ms": "-1",
                "segment.bytes": str(config.get_int("share.coordinator.state.topic.segment.bytes")),
            }
            partitions = config.get_int("share.coordinator.state.topic.num.partitions")
        else:
            configs = {
                "cleanup.policy": "compact",
                "compression.type": "uncompressed",
                "min.insync.replicas": str(config.get_int("transaction.state.log.min.isr")),
                "segment.bytes": str(config.get_int("transaction.state.log.segment.bytes")),
                "unclean.leader.election.enable": "false",
            }
            partitions = config.get_int("transaction.state.log.num.partitions")
        return {
            "name": name,
            "num_partitions": partitions,
            "replication_factor": config.get_int(REPLICATION_FACTOR_CONFIGS[name]),
            "configs": [{"name": key, "value": value} for key, value in configs.items()],
        }

    # --- failures ------------------------------------------------------------------------------

    def _note(self, name: str, error: Errors, message: str) -> None:
        before = self._failures.pop(name, None)
        # TOPIC_ALREADY_EXISTS is not a failure, because another broker may have requested the same topic.
        if error in (Errors.NONE, Errors.TOPIC_ALREADY_EXISTS):
            return
        cause = self._cause(name, error, message)
        is_known = cause in self._failures.values()
        self._failures[name] = cause
        if len(self._failures) > FAILURES_KEPT_MAX:
            del self._failures[next(iter(self._failures))]
        if cause == before:
            return
        self._sink.emit(
            TopicCreationFailed(
                at_ms=self._clock.wall_ms(), node_id=self._node_id, topic=name, cause=cause, error=error.name, is_untold=not is_known
            )
        )

    def _cause(self, name: str, error: Errors, message: str) -> str:
        key = REPLICATION_FACTOR_CONFIGS.get(name, _REPLICATION_FACTOR)
        factor, brokers = self._config.get_int(key), len(self._image.brokers)
        if error is Errors.INVALID_REPLICATION_FACTOR and factor > brokers:
            return too_few_brokers(key, factor, brokers)
        return message or error.name

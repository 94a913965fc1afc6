"""A broker's share coordinator. The hash of ``group:topic id:partition`` determines which shard stores a share partition's state."""

from collections.abc import Mapping
from functools import lru_cache, partial
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import SHARE_GROUP_STATE_TOPIC, uuid_to_text
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.partitioning import HASHES_KEPT_MAX, partition_of
from kafkalab.engine.coordinator.runtime import CoordinatorLog, CoordinatorRuntime
from kafkalab.engine.coordinator.share.shard import Answer, PrunableLog, ShareShard, StateCommand, decode_state
from kafkalab.engine.coordinator.share.state import ShareState, StateAnswer
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey
from kafkalab.engine.telemetry.hub import TelemetrySink

_COMMANDS: Final[Mapping[ApiKey, StateCommand]] = {
    ApiKey.INITIALIZE_SHARE_GROUP_STATE: ShareShard.initialize,
    ApiKey.READ_SHARE_GROUP_STATE: ShareShard.read,
    ApiKey.WRITE_SHARE_GROUP_STATE: ShareShard.write,
    ApiKey.DELETE_SHARE_GROUP_STATE: ShareShard.delete,
    ApiKey.READ_SHARE_GROUP_STATE_SUMMARY: ShareShard.summarize,
}


@lru_cache(maxsize=HASHES_KEPT_MAX)
def coordinator_key(key: SharePartitionKey) -> str:
    """Format a share partition key for a FindCoordinator request."""
    return f"{key.group_id}:{uuid_to_text(key.topic_id)}:{key.partition}"


class ShareCoordinator:
    def __init__(
        self,
        *,
        node_id: int,
        config: BrokerConfig,
        clock: Clock,
        sink: TelemetrySink,
        image: MetadataImage,
        log: CoordinatorLog,
        pruner: PrunableLog,
    ) -> None:
        self._config = config
        self._image = image
        self.runtime: Final = CoordinatorRuntime(
            SHARE_GROUP_STATE_TOPIC,
            log,
            clock,
            node_id=node_id,
            sink=sink,
            decode=decode_state,
            make_shard=partial(ShareShard, pruner=pruner, config=config, clock=clock, sink=sink, image=image),
            write_timeout_ms=lambda: config.get_int("share.coordinator.write.timeout.ms"),
        )

    def on_image(self, delta: MetadataDelta) -> None:
        """Apply a metadata change."""
        for shard in list(self.runtime.shards.values()) if delta.deleted_topics else ():
            if shard.context.is_active:
                shard.forget_deleted_topics()

    def partition_for(self, key: str) -> int:
        """Return the ``__share_group_state`` partition for a key built by :func:`coordinator_key`."""
        topic = self._image.topic(SHARE_GROUP_STATE_TOPIC)
        count = self._config.get_int("share.coordinator.state.topic.num.partitions") if topic is None else len(topic.partitions)
        return partition_of(key, count)

    def handle(self, api: ApiKey, key: SharePartitionKey, asked: ShareState, answer: Answer) -> None:
        """Handle the part of a request that applies to one partition. The callback may run before this method returns."""
        try:
            shard_of = self.runtime.readable_shard if api is ApiKey.READ_SHARE_GROUP_STATE_SUMMARY else self.runtime.active_shard
            shard = shard_of(self.partition_for(coordinator_key(key)))
            if key.partition < 0:
                raise ApiError(Errors.INVALID_REQUEST, "The partition id cannot be a negative number.")
            topic = self._image.topic_by_id(key.topic_id)
            if topic is None or key.partition not in topic.partitions:
                raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION)
        except ApiError as error:
            answer(StateAnswer(error.error, message=error.message))
            return
        shard.run(_COMMANDS[api], asked, key, answer)

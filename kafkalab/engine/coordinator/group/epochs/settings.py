"""Resolves group configs. A group-level override takes precedence over the broker config."""

from enum import Enum

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.metadata.image import CONFIG_GROUP, MetadataImage


class GroupSetting(Enum):
    """A broker config that a group can override. Each enum value holds the group-level and broker-level config names. It may also name the
    broker configs that set the minimum and maximum.
    """

    SESSION_TIMEOUT = (
        "consumer.session.timeout.ms",
        "group.consumer.session.timeout.ms",
        "group.consumer.min.session.timeout.ms",
        "group.consumer.max.session.timeout.ms",
    )
    HEARTBEAT_INTERVAL = (
        "consumer.heartbeat.interval.ms",
        "group.consumer.heartbeat.interval.ms",
        "group.consumer.min.heartbeat.interval.ms",
        "group.consumer.max.heartbeat.interval.ms",
    )
    ASSIGNMENT_INTERVAL = (
        "consumer.assignment.interval.ms",
        "group.consumer.assignment.interval.ms",
        "group.consumer.min.assignment.interval.ms",
        "group.consumer.max.assignment.interval.ms",
    )
    SHARE_SESSION_TIMEOUT = (
        "share.session.timeout.ms",
        "group.share.session.timeout.ms",
        "group.share.min.session.timeout.ms",
        "group.share.max.session.timeout.ms",
    )
    SHARE_HEARTBEAT_INTERVAL = (
        "share.heartbeat.interval.ms",
        "group.share.heartbeat.interval.ms",
        "group.share.min.heartbeat.interval.ms",
        "group.share.max.heartbeat.interval.ms",
    )
    SHARE_ASSIGNMENT_INTERVAL = (
        "share.assignment.interval.ms",
        "group.share.assignment.interval.ms",
        "group.share.min.assignment.interval.ms",
        "group.share.max.assignment.interval.ms",
    )
    STREAMS_SESSION_TIMEOUT = (
        "streams.session.timeout.ms",
        "group.streams.session.timeout.ms",
        "group.streams.min.session.timeout.ms",
        "group.streams.max.session.timeout.ms",
    )
    STREAMS_HEARTBEAT_INTERVAL = (
        "streams.heartbeat.interval.ms",
        "group.streams.heartbeat.interval.ms",
        "group.streams.min.heartbeat.interval.ms",
        "group.streams.max.heartbeat.interval.ms",
    )
    STREAMS_ASSIGNMENT_INTERVAL = (
        "streams.assignment.interval.ms",
        "group.streams.assignment.interval.ms",
        "group.streams.min.assignment.interval.ms",
        "group.streams.max.assignment.interval.ms",
    )
    STREAMS_INITIAL_DELAY = ("streams.initial.rebalance.delay.ms", "group.streams.initial.rebalance.delay.ms", "", "")
    STREAMS_STANDBY_REPLICAS = (
        "streams.num.standby.replicas",
        "group.streams.num.standby.replicas",
        "",
        "group.streams.max.standby.replicas",
    )
    STREAMS_TASK_OFFSET_INTERVAL = (
        "streams.task.offset.interval.ms",
        "group.streams.task.offset.interval.ms",
        "group.streams.min.task.offset.interval.ms",
        "",
    )
    STREAMS_RECOVERY_LAG = ("streams.acceptable.recovery.lag", "group.streams.acceptable.recovery.lag", "", "")
    STREAMS_TAGS = ("streams.rack.aware.assignment.tags", "group.streams.rack.aware.assignment.tags", "", "")

    def list_for(self, group_id: str, config: BrokerConfig, image: MetadataImage) -> tuple[str, ...]:
        """Return a group's effective value for this list-valued config."""
        own = image.config(CONFIG_GROUP, group_id).get(self.value[0])
        return config.get_list(self.value[1]) if own is None else tuple(filter(None, map(str.strip, own.split(","))))

    def value_for(self, group_id: str, config: BrokerConfig, image: MetadataImage) -> int:
        """Return a group's effective value for this config, clamped to the broker's current bounds."""
        name, default, low, high = self.value
        own = image.config(CONFIG_GROUP, group_id).get(name)
        if own is None:
            return config.get_int(default)
        value = max(int(own), config.get_int(low) if low else 0)
        return min(value, config.get_int(high)) if high else value

"""Option presets for new clusters."""

from dataclasses import dataclass
from typing import Final

from kafkalab.cluster.options import ClusterOptions
from kafkalab.common.texts import translatable


@dataclass(frozen=True, slots=True)
class Preset:
    """A template for new clusters. Changing a preset does not affect existing saved clusters, because each keeps its own copy of the
    options.
    """

    title: str
    summary: str
    options: ClusterOptions


_SHORT_TIMEOUTS: Final = {
    "broker.heartbeat.interval.ms": "500",
    "broker.session.timeout.ms": "3000",
    "replica.lag.time.max.ms": "5000",
    "leader.imbalance.check.interval.seconds": "15",
    "log.initial.task.delay.ms": "1000",
    "log.retention.check.interval.ms": "5000",
    "log.cleaner.backoff.ms": "2000",
    "log.segment.bytes": "1048576",
    "log.segment.delete.delay.ms": "5000",
    "group.consumer.min.heartbeat.interval.ms": "1000",
    "group.consumer.heartbeat.interval.ms": "1000",
    "group.consumer.min.session.timeout.ms": "6000",
    "group.consumer.session.timeout.ms": "6000",
    "group.share.min.heartbeat.interval.ms": "1000",
    "group.share.heartbeat.interval.ms": "1000",
    "group.share.min.session.timeout.ms": "6000",
    "group.share.session.timeout.ms": "6000",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": "2000",
}
_KAFKA_DEFAULTS: Final = {"default.replication.factor": "1", "group.initial.rebalance.delay.ms": "3000"}
"""Restores Kafka's defaults for the configs that :func:`kafkalab.cluster.plan.settings.lab_defaults` overrides."""

PRESETS: Final = {
    "learn": Preset(
        translatable("Learn"),
        translatable("Uses short timeouts and small segments, so failover, retention and compaction happen within seconds."),
        ClusterOptions(config=_SHORT_TIMEOUTS),
    ),
    "kafka": Preset(
        translatable("Kafka's defaults"),
        translatable("Three brokers and three controllers with Apache Kafka's default configs."),
        ClusterOptions(config=_KAFKA_DEFAULTS),
    ),
    "single": Preset(
        translatable("One node"),
        translatable(
            "A single node acts as both broker and controller. This setup uses the fewest resources and is suitable for local development."
        ),
        ClusterOptions(brokers=1, controllers=1, combined=True),
    ),
    "zookeeper": Preset(
        translatable("ZooKeeper"),
        translatable("ZooKeeper mode (pre-KRaft) with three ZooKeeper nodes and short timeouts. One broker acts as the controller."),
        ClusterOptions(config=_SHORT_TIMEOUTS, zookeeper=3),
    ),
    "secure": Preset(
        translatable("Secure"),
        translatable("TLS, users and ACLs. Certificates and passwords are generated for you."),
        ClusterOptions(secure=True),
    ),
}

"""Compares KafkaLab's default configs with those of the containers."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from kafkalab.cluster.containers.compose.report import Report
from kafkalab.cluster.containers.compose.selection import Member
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.settings import node_settings
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import definition_of

_SAMPLE_FILE: Final = {
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
}
"""The values that Kafka's sample ``server.properties`` sets. Some images add their variables to that file."""


def with_defaults(
    options: ClusterOptions, broker: Member, extra_defaults: Mapping[str, str], report: Report, *, kafka_defaults: bool
) -> ClusterOptions:
    """Use the containers' defaults if ``kafka_defaults`` is set. Otherwise, report the defaults that differ.

    :param extra_defaults: the caller's defaults, which it applies on top of KafkaLab's.
    """
    if broker.image.is_redpanda and not kafka_defaults:
        return options
    ours = {**node_settings({}, options.brokers, on_zookeeper=bool(options.zookeeper)), **extra_defaults}
    brokers = [node for node in options.nodes if "broker" in node.roles]
    # The share coordinator's topic follows the offsets topic.
    unset = [
        key for key in ours if not key.startswith("share.") and key not in options.config and any(key not in n.config for n in brokers)
    ]
    of_image = _image_defaults(broker)
    theirs = {key: value for key in unset if (value := of_image.get(key, str(definition_of(key).default))) != ours[key]}
    if kafka_defaults:
        report.use(translatable("Kafka's defaults"), *theirs)
        return replace(options, config={**theirs, **options.config})
    for key, value in theirs.items():
        report.defaults.append(translatable("{key}: {ours} instead of {theirs}").format(key=key, ours=ours[key], theirs=value))
    if theirs:
        report.defaults.append(translatable("To use the containers' values, add --kafka-defaults."))
    return options


def _image_defaults(broker: Member) -> Mapping[str, str]:
    image = broker.image
    if image.name == "confluent-local" or (image.vendor == "apache" and not broker.values):
        return _SAMPLE_FILE | ({"group.initial.rebalance.delay.ms": "0"} if image.vendor != "apache" else {})
    if broker.properties or image.vendor in ("apache", "confluentinc") or image.name.startswith("cp-"):
        return {}
    return _SAMPLE_FILE | ({} if broker.is_bitnami or "process.roles" in broker.values else {"group.initial.rebalance.delay.ms": "0"})

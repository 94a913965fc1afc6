"""Kafka configs that KafkaLab accepts but does not implement.

Accepting these configs lets an existing ``server.properties`` work unchanged. A warning is logged if any of them is set.

Unimplemented security configs are rejected instead. Otherwise, a cluster could silently run without protection that the user relies on,
such as an authorizer.

A test checks that the lists in this module are consistent with the configs that the engine actually reads.
"""

from collections.abc import Iterable, Mapping
from typing import Final

from kafkalab.engine.common.config.broker_config import definition_of, find_definition
from kafkalab.engine.common.config.broker_definitions import (
    ACL_AUTHORIZER,
    RACK_AWARE_SELECTOR,
    RETIRED_BROKER_CONFIGS,
    STANDARD_AUTHORIZER,
)
from kafkalab.engine.common.config.definition import ConfigError
from kafkalab.engine.common.config.group_config import ASSIGNOR_NAMES

FAMILIES_WITHOUT_EFFECT: Final = (
    "controller.performance.",
    "kafka.metrics.",
    "log.local.retention.",
    "log.remote.",
    "metrics.",
    "queued.max.",
    "remote.",
    "sasl.kerberos.",
    "sasl.oauthbearer.assertion.",
    "ssl.allow.",
    "unstable.",
)
"""Configs with these name prefixes have no effect."""

SETTINGS_WITHOUT_EFFECT: Final = frozenset(
    {
        *(RETIRED_BROKER_CONFIGS.keys() - {"log.message.downconversion.enable"}),
        "alter.config.policy.class.name",
        "background.threads",
        "client.quota.callback.class",
        "config.providers",
        "controller.quorum.append.linger.ms",
        "controller.socket.timeout.ms",
        "create.topic.policy.class.name",
        "delete.records.purgatory.purge.interval.requests",
        "early.start.listeners",
        "fetch.purgatory.purge.interval.requests",
        "follower.fetch.last.tiered.offset.enable",
        "group.consumer.assignor.offload.enable",
        "group.share.assignor.offload.enable",
        "group.share.dlq.manager.class.name",
        "group.streams.assignor.offload.enable",
        "group.coordinator.append.linger.ms",
        "group.coordinator.background.threads",
        "group.coordinator.cached.buffer.max.bytes",
        "group.coordinator.threads",
        "group.share.assignors",
        "group.share.initialize.retry.interval.ms",
        "group.share.persister.class.name",
        "group.streams.assignors",
        "group.streams.max.warmup.replicas",
        "group.streams.num.warmup.replicas",
        "group.streams.topology.description.plugin.class",
        "inter.broker.protocol.version",
        "internal.metadata.delete.delay.millis",
        "internal.metadata.max.batch.size.in.bytes",
        "metric.reporters",
        "num.io.threads",
        "num.network.threads",
        "num.recovery.threads.per.data.dir",
        "num.replica.alter.log.dirs.threads",
        "offsets.load.buffer.size",
        "offsets.topic.compression.codec",
        "producer.purgatory.purge.interval.requests",
        "replica.socket.receive.buffer.bytes",
        "sasl.client.callback.handler.class",
        "sasl.login.callback.handler.class",
        "sasl.login.class",
        "sasl.login.connect.timeout.ms",
        "sasl.login.read.timeout.ms",
        "sasl.login.refresh.buffer.seconds",
        "sasl.login.refresh.min.period.seconds",
        "sasl.login.refresh.window.jitter",
        "sasl.login.retry.backoff.ms",
        "sasl.oauthbearer.allow.unverified.issuer",
        "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms",
        "sasl.oauthbearer.jwt.retriever.class",
        "sasl.oauthbearer.scope.claim.name",
        "security.providers",
        "server.max.startup.time.ms",
        "share.coordinator.append.linger.ms",
        "share.coordinator.cached.buffer.max.bytes",
        "share.coordinator.cold.partition.snapshot.interval.ms",
        "share.coordinator.load.buffer.size",
        "share.coordinator.state.topic.compression.codec",
        "share.coordinator.threads",
        "share.fetch.purgatory.purge.interval.requests",
        "socket.connection.setup.timeout.ms",
        "socket.receive.buffer.bytes",
        "socket.send.buffer.bytes",
        "ssl.keymanager.algorithm",
        "ssl.provider",
        "ssl.secure.random.implementation",
        "ssl.trustmanager.algorithm",
        "transaction.state.log.load.buffer.size",
        "transaction.two.phase.commit.enable",
    }
)

TOPIC_SETTINGS_WITHOUT_EFFECT: Final = frozenset(
    {
        "local.retention.bytes",
        "local.retention.ms",
        "remote.copy.lag.bytes",
        "remote.copy.lag.ms",
        "remote.log.copy.disable",
        "remote.log.delete.on.disable",
        "remote.storage.enable",
    }
)
GROUP_SETTINGS_WITHOUT_EFFECT: Final = frozenset(
    {
        "streams.assignor.name",
        "streams.num.warmup.replicas",
        *(f"{kind}.assignor.offload.enable" for kind in ("consumer", "share", "streams")),
    }
)

_PER_LISTENER_CONFIGS: Final = frozenset(
    {
        "max.connections",
        "max.connection.creation.rate",
        "connections.max.reauth.ms",
        "connection.failed.authentication.delay.ms",
        "socket.connection.setup.timeout.max.ms",
    }
)
"""The configs that can be overridden per listener, in addition to ``ssl.*`` and ``sasl.*``. Other per-listener overrides have no effect."""
_IMPLEMENTED_CLASSES: Final[Mapping[str, tuple[str, ...]]] = {
    "replica.selector.class": (RACK_AWARE_SELECTOR,),
    "authorizer.class.name": (STANDARD_AUTHORIZER, ACL_AUTHORIZER),
}
"""For each config that takes a Java class name, the classes that have a KafkaLab equivalent."""

_NO_AUTHORIZER: Final = "all clients have full access"
_NO_POLICY: Final = "requests are not checked by a policy"
_NO_TLS: Final = "no listener has TLS: set listeners"
_NO_SASL: Final = "no listener has SASL: set listeners"
_UNSUPPORTED_SECURITY_CONFIGS: Final[Mapping[str, str]] = {
    "authorizer.class.name": _NO_AUTHORIZER,
    "create.topic.policy.class.name": _NO_POLICY,
    "alter.config.policy.class.name": _NO_POLICY,
    "ssl.engine.factory.class": _NO_TLS,
    "ssl.keystore.certificate.chain": _NO_TLS,
    "ssl.keystore.key": _NO_TLS,
    "ssl.keystore.location": _NO_TLS,
    "ssl.truststore.certificates": _NO_TLS,
    "ssl.truststore.location": _NO_TLS,
    "sasl.enabled.mechanisms": _NO_SASL,
    "sasl.jaas.config": _NO_SASL,
    "sasl.server.callback.handler.class": _NO_SASL,
}
"""Maps each unimplemented security config to a description of what KafkaLab does instead."""


def has_effect(name: str) -> bool:
    """Whether the engine implements a broker config."""
    return name not in SETTINGS_WITHOUT_EFFECT and not name.startswith(FAMILIES_WITHOUT_EFFECT)


def settings_without_effect(settings: Mapping[str, str]) -> list[str]:
    """Return the names of the given broker configs that have no effect in KafkaLab. Unknown names are not reported."""
    found = []
    for name, value in settings.items():
        definition = find_definition(name)
        if definition is None:
            continue
        base = definition.name
        is_for_a_listener = base != name
        if (
            (is_for_a_listener and base not in _PER_LISTENER_CONFIGS and not base.startswith(("ssl.", "sasl.")))
            or not has_effect(base)
            or value.strip() not in ("", *_IMPLEMENTED_CLASSES.get(base, (value.strip(),)))
            or (base == "group.consumer.assignors" and any(assignor.strip() not in ASSIGNOR_NAMES for assignor in value.split(",")))
        ):
            found.append(name)
    return sorted(found)


def refuse_promises_of_safety(settings: Mapping[str, str], *, names_listeners: bool = False) -> None:
    """Reject security configs that would have no effect. Examples are a config that names an unsupported Java class, or a TLS key that no
    listener uses.

    :param names_listeners: whether the ``listeners`` config is set. If so, that config determines which listeners use TLS and SASL,
        as in Apache Kafka.
    :raises ConfigError: if such a config is set. The message lists each config and explains what KafkaLab does instead.
    """
    promised: dict[str, str] = {}
    for name, value in settings.items():
        definition = definition_of(name)
        why = _UNSUPPORTED_SECURITY_CONFIGS.get(definition.name)
        # Kafka's default value is always accepted, because it does not enable any security feature. A null default may appear as "null" if
        # it was copied from Kafka's docs, or as "None" if a script generated it.
        harmless = ("", *(("null", "None") if definition.default is None else (definition.default,)), *_IMPLEMENTED_CLASSES.get(name, ()))
        if why is not None and value.strip() not in harmless and not (names_listeners and why in (_NO_TLS, _NO_SASL)):
            promised[name] = why
    if promised:
        first = min(promised)
        listed = ", ".join(f"{name} ({why})" for name, why in sorted(promised.items()))
        raise ConfigError(
            first,
            None,
            (
                f"These security configs would not be enforced: {listed}. To start without them, remove them or leave them empty, as "
                f"in {first}="
            )
            + (f". For ACLs, set authorizer.class.name={STANDARD_AUTHORIZER}" if _NO_AUTHORIZER in promised.values() else ""),
        )


def warning_of(names: Iterable[str]) -> str:
    """Build the warning that is logged for configs that have no effect."""
    return f"these configs have no effect in KafkaLab: {', '.join(names)}"

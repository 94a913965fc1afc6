"""Maps Java client config names to the settings through which frameworks configure their clients.

The names come from Spring Boot 3.4, Quarkus 3.20, Kafka 4.4, FastStream 0.7 and NestJS 11. A config is omitted if the framework uses the
same name or does not let applications change it.
"""

from collections.abc import Mapping
from typing import Final

from kafkalab.analysis.findings.libraries import AIOKAFKA, KAFKAJS
from kafkalab.analysis.findings.settings import SETTINGS
from kafkalab.engine.telemetry.frameworks import CONNECT, FASTSTREAM, NESTJS, QUARKUS, SPRING, STREAMS

_POLLING: Final = (
    "auto.offset.reset",
    "isolation.level",
    "max.poll.interval.ms",
    "session.timeout.ms",
    "fetch.min.bytes",
    "fetch.max.wait.ms",
)
_MEMBERSHIP: Final = ("group.id", "group.instance.id", "partition.assignment.strategy")
_SENDING: Final = ("acks", "enable.idempotence", "linger.ms", "transaction.timeout.ms")
_CONNECTING: Final = (
    "metadata.max.age.ms",
    "reconnect.backoff.ms",
    "security.protocol",
    "ssl.truststore.location",
    "sasl.jaas.config",
    "sasl.mechanism",
)


def _spelled(form: str, *settings: str, library: str = "") -> dict[str, str]:
    """Insert each config's name into ``form``: Java's name, or that of ``library`` if one is given."""
    if library:
        return {setting: form.format(SETTINGS[setting][library]) for setting in settings if library in SETTINGS[setting]}
    return {setting: form.format(setting) for setting in settings}


FRAMEWORK_SETTINGS: Final[Mapping[str, Mapping[str, str]]] = {
    SPRING: {
        "auto.offset.reset": "spring.kafka.consumer.auto-offset-reset",
        "enable.auto.commit": "spring.kafka.listener.ack-mode",
        "group.id": "spring.kafka.consumer.group-id",
        "group.instance.id": "spring.kafka.consumer.properties[group.instance.id]",
        "isolation.level": "spring.kafka.consumer.isolation-level",
        "max.poll.interval.ms": "spring.kafka.consumer.properties[max.poll.interval.ms]",
        "partition.assignment.strategy": "spring.kafka.consumer.properties[partition.assignment.strategy]",
        "session.timeout.ms": "spring.kafka.consumer.properties[session.timeout.ms]",
        "fetch.min.bytes": "spring.kafka.consumer.fetch-min-size",
        "fetch.max.wait.ms": "spring.kafka.consumer.fetch-max-wait",
        "acks": "spring.kafka.producer.acks",
        "enable.idempotence": "spring.kafka.producer.properties[enable.idempotence]",
        "linger.ms": "spring.kafka.producer.properties[linger.ms]",
        "partitioner.class": "spring.kafka.producer.properties[partitioner.class]",
        "transactional.id": "spring.kafka.producer.transaction-id-prefix",
        "transaction.timeout.ms": "spring.kafka.producer.properties[transaction.timeout.ms]",
        "metadata.max.age.ms": "spring.kafka.properties[metadata.max.age.ms]",
        "reconnect.backoff.ms": "spring.kafka.properties[reconnect.backoff.ms]",
        "security.protocol": "spring.kafka.security.protocol",
        "ssl.truststore.location": "spring.kafka.ssl.trust-store-location",
        "sasl.jaas.config": "spring.kafka.properties[sasl.jaas.config]",
        "sasl.mechanism": "spring.kafka.properties[sasl.mechanism]",
    },
    QUARKUS: {
        **_spelled("mp.messaging.incoming.<channel>.{}", *_POLLING, *_MEMBERSHIP),
        **_spelled("mp.messaging.outgoing.<channel>.{}", *_SENDING, "partitioner.class", "transactional.id"),
        **_spelled("kafka.{}", *_CONNECTING),
        "enable.auto.commit": "mp.messaging.incoming.<channel>.commit-strategy",
    },
    STREAMS: {
        **_spelled("consumer.{}", *_POLLING),
        **_spelled("producer.{}", *_SENDING),
        "group.id": "application.id",
        "enable.auto.commit": "commit.interval.ms",
        "partitioner.class": "Produced.streamPartitioner",
    },
    CONNECT: {**_spelled("consumer.override.{}", *_POLLING), **_spelled("producer.override.{}", *_SENDING, "partitioner.class")},
    FASTSTREAM: {
        **_spelled("broker.subscriber({}=…)", *_POLLING, *_MEMBERSHIP, library=AIOKAFKA),
        **_spelled("KafkaBroker({}=…)", *_SENDING, "partitioner.class", "transactional.id", "metadata.max.age.ms", library=AIOKAFKA),
        "enable.auto.commit": "broker.subscriber(ack_policy=…)",
    },
    NESTJS: {
        **_spelled("options.consumer.{}", *_POLLING, *_MEMBERSHIP, library=KAFKAJS),
        **_spelled(
            "options.producer.{}", "enable.idempotence", "partitioner.class", "transactional.id", "transaction.timeout.ms", library=KAFKAJS
        ),
        "auto.offset.reset": "options.subscribe.fromBeginning",
        "enable.auto.commit": "options.run.autoCommit",
        "acks": "options.send.acks",
    },
}

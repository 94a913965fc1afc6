"""Adapts a finding's advice to the client's library."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.findings.libraries import AIOKAFKA, DOTNET, FRANZ_GO, JAVA, KAFKA_GO, KAFKA_PYTHON, KAFKAJS, LIBRDKAFKA, SARAMA
from kafkalab.analysis.findings.settings import SETTINGS, SPRING_BOOT
from kafkalab.engine.common.texts import joined, translatable

_REQUIREMENTS: Final = {
    ("enable.idempotence", JAVA): "acks=all, retries > 0, max.in.flight.requests.per.connection <= 5",
    ("enable.idempotence", LIBRDKAFKA): "acks=all, retries > 0, max.in.flight <= 5",
    ("enable.idempotence", DOTNET): "Acks = Acks.All, MessageSendMaxRetries > 0, MaxInFlight <= 5",
    ("enable.idempotence", KAFKA_PYTHON): "acks='all', retries > 0, max_in_flight_requests_per_connection <= 5",
    ("enable.idempotence", AIOKAFKA): "acks='all'",
    ("enable.idempotence", SARAMA): "Producer.RequiredAcks = WaitForAll, Net.MaxOpenRequests = 1, Producer.Retry.Max > 0",
    ("enable.idempotence", KAFKAJS): "acks: -1, retry.retries > 0",
    ("session.timeout.ms", LIBRDKAFKA): "max.poll.interval.ms >= session.timeout.ms",
    ("session.timeout.ms", DOTNET): "MaxPollIntervalMs >= SessionTimeoutMs",
    ("group.instance.id", SARAMA): "Version >= V2_3_0_0",
    ("transactional.id", SARAMA): "Producer.Idempotent = true",
}
"""Additional settings that a client library requires before it accepts a given config."""

_NOTES: Final = {
    ("enable.idempotence", FRANZ_GO): translatable("Remove that option, and use kgo.RequiredAcks(kgo.AllISRAcks())."),
    ("enable.auto.commit", KAFKA_GO): translatable("ReadMessage commits automatically. After FetchMessage, call CommitMessages."),
    ("enable.auto.commit", JAVA): translatable("With a manual ack mode, Spring commits only after the listener calls acknowledge()."),
    ("enable.auto.commit", SARAMA): translatable("Only offsets that were marked with MarkMessage or MarkOffset are committed."),
    ("enable.auto.commit", LIBRDKAFKA): translatable(
        "With enable.auto.offset.store=false, only the offsets that you store explicitly are auto-committed."
    ),
    ("enable.auto.commit", KAFKAJS): translatable(
        "Without arguments, commitOffsetsIfNecessary() commits only if autoCommitInterval or autoCommitThreshold is set."
    ),
    ("max.poll.interval.ms", JAVA): translatable("To receive fewer records per poll, lower max.poll.records."),
    ("max.poll.interval.ms", AIOKAFKA): translatable("During a rebalance, rebalance_timeout_ms also applies."),
}

_WORKAROUNDS: Final = {
    "enable.idempotence": translatable(
        "{library} has no idempotent producer. Make the consumers tolerate duplicates, or use a library that supports idempotence."
    ),
    "group.instance.id": translatable("{library} does not support static membership, so keep one consumer open and subscribe only once."),
}
"""Alternative advice for client libraries that have no equivalent of a Java client config."""


def spelled(setting: str, *libraries: str) -> str:
    """Translate a Java client config name to the name used by the client's library. If the library is uncertain, consider every candidate.

    If the libraries use different names, list all of them. If no name is known, return the Java name.
    """
    known = SETTINGS.get(setting, {})
    users: dict[str, list[str]] = {}
    for library in libraries:
        if library in known:
            users.setdefault(known[library], []).append(library)
    if len(users) <= 1:
        return next(iter(users), setting)
    return " / ".join(f"{name} ({', '.join(candidates)})" for name, candidates in users.items())


def adapted(template: str, setting: str, libraries: Sequence[str], *, is_streams: bool = False) -> tuple[str, str]:
    """Adapt the advice and the config name to the client's library, and return both. ``libraries`` lists the libraries that the client may
    be using.

    :param template: the advice, which may contain a ``{setting}`` placeholder.
    :param is_streams: whether the client belongs to Kafka Streams, which ignores Spring Boot's producer and consumer properties.
    """
    names = SETTINGS.get(setting, {})
    library = libraries[0] if len(libraries) == 1 else ""
    if setting in _WORKAROUNDS and library not in ("", JAVA, *names):
        return _WORKAROUNDS[setting].format(library=library), ""
    name = spelled(setting, *libraries)
    sentences = [template.format(setting=name)]
    if name != setting and "{setting}" not in template:
        sentences.append(translatable("In this client library, the setting is {setting}.").format(setting=name))
    if library == JAVA and SPRING_BOOT in names and not is_streams:
        sentences.append(translatable("In Spring Boot, the property is {name}.").format(name=names[SPRING_BOOT]))
    if required := _REQUIREMENTS.get((setting, library)):
        sentences.append(translatable("This setting requires: {settings}.").format(settings=required))
    sentences.append(_NOTES.get((setting, library), ""))
    return joined(sentences, " "), name

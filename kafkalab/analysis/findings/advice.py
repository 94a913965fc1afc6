"""Adapts a finding's advice to the client's library and framework."""

from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.findings.framework_settings import FRAMEWORK_SETTINGS
from kafkalab.analysis.findings.libraries import AIOKAFKA, DOTNET, FRANZ_GO, JAVA, KAFKA_GO, KAFKA_PYTHON, KAFKAJS, LIBRDKAFKA, SARAMA
from kafkalab.analysis.findings.settings import SETTINGS
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.frameworks import FASTSTREAM, QUARKUS, SPRING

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

_COMMITS_MISSING: Final = {
    SPRING: translatable("With a manual ack mode ({setting}), Spring commits only after the listener calls acknowledge()."),
    QUARKUS: translatable(
        "Quarkus commits an offset only after its message and all earlier ones are acknowledged. Call ack() or nack() on every Message, or "
        "take the payload as the method's parameter."
    ),
    FASTSTREAM: translatable("With AckPolicy.MANUAL, FastStream commits only after the handler calls ack(). See {setting}."),
}
_FRAMEWORK_ADVICE: Final = {
    "never-commits": _COMMITS_MISSING,
    "same-records-each-start": _COMMITS_MISSING,
    "commits-each-record": dict.fromkeys(
        (SPRING, QUARKUS, FASTSTREAM),
        translatable("Commits are expensive because each one is written to a log and replicated. To commit less often, change {setting}."),
    ),
}
"""Replaces the advice for a kind of finding. These frameworks commit what the application acknowledges, so enabling auto-commit would
only hide a missing acknowledgment.
"""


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


def adapted(
    template: str, setting: str, libraries: Sequence[str], *, kind: str = "", framework: str = "", unlisted_library: str = ""
) -> tuple[str, str]:
    """Adapt the advice and the config name to the client's library and framework, and return both. ``libraries`` lists the libraries that
    the client may be using.

    :param template: the advice, which may contain a ``{setting}`` placeholder.
    :param kind: the kind of finding.
    :param unlisted_library: the name of the client's library, if its config names are not known.
    """
    names = SETTINGS.get(setting, {})
    library = libraries[0] if len(libraries) == 1 else ""
    if setting in _WORKAROUNDS and library not in ("", JAVA, *names):
        return _WORKAROUNDS[setting].format(library=library), ""
    name = spelled(setting, *libraries)
    in_framework = FRAMEWORK_SETTINGS.get(framework, {}).get(setting, "")
    if in_framework and (replacement := _FRAMEWORK_ADVICE.get(kind, {}).get(framework)):
        return replacement.format(setting=in_framework), in_framework
    sentences = [template.format(setting=name)]
    if in_framework and framework == SPRING:
        sentences.append(translatable("In Spring Boot, the property is {name}.").format(name=in_framework))
    elif in_framework:
        sentences.append(translatable("In {framework}, the setting is {setting}.").format(framework=framework, setting=in_framework))
    elif name != setting and "{setting}" not in template:
        sentences.append(translatable("In this client library, the setting is {setting}.").format(setting=name))
    elif unlisted_library and names:
        text = translatable("{setting} is the Java client's name for this setting. {library} may use another name.")
        sentences.append(text.format(setting=setting, library=unlisted_library))
    if required := _REQUIREMENTS.get((setting, library)):
        sentences.append(translatable("This setting requires: {settings}.").format(settings=required))
    sentences.append(_NOTES.get((setting, library), ""))
    return joined(sentences, " "), name

"""Recognizes a client's library from its software name, default client id, assignor and API versions."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.engine.capture.packing import CapturedConnection
from kafkalab.engine.protocol.apis import ApiKey

JAVA: Final = "Java"
LIBRDKAFKA: Final = "librdkafka"
DOTNET: Final = "Confluent.Kafka"
KAFKA_PYTHON: Final = "kafka-python"
AIOKAFKA: Final = "aiokafka"
FRANZ_GO: Final = "franz-go"
SARAMA: Final = "sarama"
KAFKA_GO: Final = "kafka-go"
KAFKAJS: Final = "KafkaJS"
BASED_ON_LIBRDKAFKA: Final = (LIBRDKAFKA, DOTNET)
"""The .NET client is based on librdkafka and behaves like the other wrappers, but has its own config names."""

_MARKS: Final = (
    ("apache-kafka-java", JAVA),
    ("confluent-kafka-dotnet", DOTNET),
    ("rdkafka", LIBRDKAFKA),
    ("confluent-kafka", LIBRDKAFKA),
    ("aiokafka", AIOKAFKA),
    ("kafka-python", KAFKA_PYTHON),
    ("kgo", FRANZ_GO),
    ("sarama", SARAMA),
    ("kafkajs", KAFKAJS),
)
_ASSIGNORS: Final = {"RoundRobinAssigner": KAFKAJS, "rack-affinity": KAFKA_GO}
_VERSIONS: Final[Mapping[int, Mapping[str, tuple[int, ...]]]] = {
    ApiKey.API_VERSIONS: {AIOKAFKA: (0,), KAFKA_PYTHON: (0,), KAFKA_GO: (0,), KAFKAJS: (2,)},
    ApiKey.METADATA: {AIOKAFKA: (0, 1, 5), KAFKA_PYTHON: (0, 1, 5), KAFKA_GO: (1, 6, 8), KAFKAJS: (6,)},
    ApiKey.FIND_COORDINATOR: {AIOKAFKA: (0, 1), KAFKA_PYTHON: (0,), KAFKA_GO: (0, 2), KAFKAJS: (2,)},
    ApiKey.JOIN_GROUP: {AIOKAFKA: (2, 5), KAFKA_PYTHON: (2,), KAFKA_GO: (1, 2, 7), KAFKAJS: (5,)},
    ApiKey.FETCH: {AIOKAFKA: (4, 11), KAFKA_PYTHON: (4,), KAFKA_GO: (10, 11), KAFKAJS: (11,)},
    ApiKey.PRODUCE: {AIOKAFKA: (7, 8), KAFKA_PYTHON: (7,), KAFKA_GO: (7, 8), KAFKAJS: (7,)},
}
"""API versions used to identify a client library when it does not send a software name. The kafka-python entries describe release 2.0."""


def library_of(connection: CapturedConnection) -> str:
    """Identify a connection's client library from its software name or default client id. Return an empty string if the library
    is unknown.
    """
    # A client library that wraps librdkafka reports its own name as the software name. It may mention librdkafka in the software version
    # field instead.
    software = f"{connection.software_name} {connection.software_version}".strip().lower()
    if software:
        return next((library for mark, library in _MARKS if mark in software), "")
    if connection.client_id.endswith("(github.com/segmentio/kafka-go)"):
        return KAFKA_GO
    return next((library for mark, library in _MARKS if connection.client_id.lower().startswith(mark)), "")


@dataclass(slots=True)
class _Evidence:
    """Clues about which library a running client uses, collected from its requests."""

    library: str = ""
    versions: set[tuple[int, int]] = field(default_factory=set)  # API key and version


class Libraries:
    """Tracks which Kafka client libraries each client could be using."""

    def __init__(self) -> None:
        self._by_instance: Recent[tuple[Client, str], _Evidence] = Recent()
        self._latest: Recent[Client, _Evidence] = Recent()

    def learn(self, seen: Seen) -> None:
        row = seen.row
        key = (seen.client, row.instance)
        if key not in self._by_instance:
            self._by_instance[key] = _Evidence(library_of(row.connection))
        evidence = self._latest[seen.client] = self._by_instance[key]
        if row.api_key in _VERSIONS:
            evidence.versions.add((row.api_key, row.version))
        if row.connection.software_name:
            evidence.library = library_of(row.connection)
        elif row.api_key == ApiKey.JOIN_GROUP and seen.request is not None:
            for protocol in seen.request.protocols:
                evidence.library = _ASSIGNORS.get(protocol.name, evidence.library)

    def candidates(self, client: Client) -> tuple[str, ...]:
        """Return the libraries that the client could be using. A library qualifies if it could have sent every request seen from the
        client's most recently active instance.
        """
        evidence = self._latest.get(client, _Evidence())
        if evidence.library:
            return (evidence.library,)
        # If a client skips version negotiation, its API versions come from its configuration and cannot be used to identify the library.
        if not any(api == ApiKey.API_VERSIONS for api, _ in evidence.versions):
            return ()
        libraries = list(_VERSIONS[ApiKey.API_VERSIONS])
        # Rule out kafka-python 2.0 if the client sent no Metadata v0 request. That library always sends one right after ApiVersions.
        if (ApiKey.METADATA, 0) not in evidence.versions:
            libraries.remove(KAFKA_PYTHON)
        return tuple(library for library in libraries if all(version in _VERSIONS[api][library] for api, version in evidence.versions))

"""Recognizes a client's library from its software name, default client id, assignor and API versions, and its framework."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.recent import CLIENTS_MAX, Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.engine.capture.packing import CapturedConnection
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry import frameworks
from kafkalab.engine.telemetry.frameworks import CONNECT, FASTSTREAM, NESTJS, QUARKUS, SPRING, STREAMS
from kafkalab.engine.telemetry.identity import is_built_in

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
FETCH_WHEN_POLLED: Final = (JAVA, KAFKA_PYTHON, KAFKAJS)
"""The libraries that stop fetching while the handler is blocked. The others fetch in the background until their buffers are full."""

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

_FRAMEWORK_LIBRARIES: Final = {
    STREAMS: (JAVA,),
    CONNECT: (JAVA,),
    QUARKUS: (JAVA,),
    SPRING: (JAVA,),
    FASTSTREAM: (AIOKAFKA, LIBRDKAFKA),
    NESTJS: (KAFKAJS,),
}
"""The libraries that each framework uses. An application that uses several frameworks is described by the first."""
_DEFAULT_IDS: Final = {
    QUARKUS: re.compile(r"kafka-(consumer|producer)-[A-Za-z].*"),  # ends with the name of a channel
    FASTSTREAM: re.compile(r"faststream-\d.*"),
    NESTJS: re.compile(r"nestjs-consumer.*"),
}
_HEADERS: Final = {"__TypeId__": SPRING, "spring_json_header_types": SPRING, "kafka_nest-is-disposed": NESTJS, "kafka_nest-err": NESTJS}


def library_named(software: str) -> str:
    """Identify a client library from its software name, or return an empty string."""
    return next((library for mark, library in _MARKS if mark in software.lower()), "")


def library_of(connection: CapturedConnection) -> str:
    """Identify a connection's client library from its software name or default client id. Return an empty string if the library
    is unknown.
    """
    # A client library that wraps librdkafka reports its own name as the software name. It may mention librdkafka in the software version
    # field instead.
    software = f"{connection.software_name} {connection.software_version}".strip().lower()
    if software:
        return library_named(software)
    if connection.client_id.endswith("(github.com/segmentio/kafka-go)"):
        return KAFKA_GO
    return next((library for mark, library in _MARKS if connection.client_id.lower().startswith(mark)), "")


def _framework_of(connection: CapturedConnection) -> str:
    """Identify a client's framework from its client id or process. Streams and Connect configure their clients themselves, even inside
    another framework, so they come first.
    """
    client_id = connection.client_id
    if frameworks.instance_of(client_id) or frameworks.application_id_of(client_id):
        return STREAMS
    if frameworks.connector_of(client_id):
        return CONNECT
    return connection.framework or next((framework for framework, pattern in _DEFAULT_IDS.items() if pattern.fullmatch(client_id)), "")


def _framework_in(seen: Seen) -> str:
    """Identify a client's framework from the contents of a request."""
    api_key = seen.row.api_key
    if api_key == ApiKey.STREAMS_GROUP_HEARTBEAT:
        return STREAMS
    if api_key == ApiKey.JOIN_GROUP and seen.request is not None:
        return CONNECT if seen.request.protocol_type == frameworks.WORKER_PROTOCOL else ""
    records = seen.records[:1] if api_key == ApiKey.PRODUCE else ()
    return next((_HEADERS[name] for _, record in records for name, _ in record.headers if name in _HEADERS), "")


@dataclass(slots=True)
class _Evidence:
    """Clues about which library a running client uses, collected from its requests."""

    library: str = ""
    versions: set[tuple[int, int]] = field(default_factory=set)  # API key and version
    software: str = ""
    framework: str = ""


class Libraries:
    """Tracks which Kafka client libraries each client could be using, and through which framework."""

    def __init__(self) -> None:
        self._by_instance: Recent[tuple[Client, str], _Evidence] = Recent(CLIENTS_MAX)
        self._latest: Recent[Client, _Evidence] = Recent()
        self._frameworks: Recent[str, set[str]] = Recent()  # keyed by application

    def learn(self, seen: Seen) -> None:
        row = seen.row
        key = (seen.client, row.instance)
        if key not in self._by_instance:
            self._by_instance[key] = _Evidence(library_of(row.connection), framework=_framework_of(row.connection))
        self._by_instance.move_to_end(key)
        evidence = self._latest[seen.client] = self._by_instance[key]
        if row.api_key in _VERSIONS:
            evidence.versions.add((row.api_key, row.version))
        if row.connection.software_name:
            evidence.library, evidence.software = library_of(row.connection), row.connection.software_name
        elif row.api_key == ApiKey.JOIN_GROUP and seen.request is not None:
            for protocol in seen.request.protocols:
                evidence.library = _ASSIGNORS.get(protocol.name, evidence.library)
        self._learn_framework(seen, evidence)

    def _learn_framework(self, seen: Seen, evidence: _Evidence) -> None:
        if not evidence.framework and evidence.library in (JAVA, KAFKAJS, ""):
            evidence.framework = _framework_in(seen)
        application, framework = seen.client.application, evidence.framework
        if framework and framework not in self._frameworks.get(application, ()) and self._can_use(seen.client, framework):
            self._frameworks[application] = {framework, *self._frameworks.get(application, ())}

    def _can_use(self, client: Client, framework: str) -> bool:
        """Whether the client's library is one that the framework uses. Other programs imitate a framework's headers to talk to it."""
        return not set(self.candidates(client)).isdisjoint(_FRAMEWORK_LIBRARIES[framework])

    def framework(self, application: str) -> str:
        """Return an application's framework, or an empty string if there is no evidence of one."""
        found = self._frameworks.get(application, ())
        return next((framework for framework in _FRAMEWORK_LIBRARIES if framework in found), "")

    def framework_of(self, client: Client) -> str:
        """Return the framework that configures a client, or an empty string if there is no evidence of one."""
        own = self._latest.get(client, _Evidence()).framework
        # An application that runs Kafka Streams or Connect may also create clients of its own.
        shared = self._frameworks.get(client.application, set()) - {STREAMS, CONNECT}
        return next((framework for framework in (own, *sorted(shared)) if framework and self._can_use(client, framework)), "")

    def unlisted_name(self, client: Client) -> str:
        """Return the name that a client reports for its library, if that is not one of the known libraries."""
        evidence = self._latest.get(client, _Evidence())
        return "" if evidence.library or is_built_in(evidence.software) else evidence.software

    def may_be_python(self, client: Client) -> bool:
        """Whether a client's library can be used from Python, or is unknown."""
        candidates = self.candidates(client)
        return not candidates or not {LIBRDKAFKA, KAFKA_PYTHON, AIOKAFKA}.isdisjoint(candidates)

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

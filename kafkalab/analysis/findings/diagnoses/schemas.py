"""Diagnoses problems with the schema registry. Records are not inspected while the registry is disabled."""

from collections.abc import Iterator
from itertools import groupby
from typing import Final, NamedTuple

from kafkalab.analysis.dead_letters import ERROR_HEADER_PREFIXES, dead_letter_of
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.schema_ids import PARTS, Part, schema_id_in, subject_of
from kafkalab.analysis.telemetry.findings import Finding, RequestId
from kafkalab.analysis.telemetry.schema_failures import (
    RegistryOptionIgnored,
    SchemaAccepted,
    SchemaNotFound,
    SchemaRejected,
    SchemaTolerated,
)
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.frameworks import is_streams_topic

_EXEMPT_HEADERS: Final = ("apicurio.", *ERROR_HEADER_PREFIXES)
"""Header name prefixes that exempt a record from the check. A record with such a header either identifies its schema in another way, or was
copied unchanged to a dead letter queue.
"""


class _WrittenRecords(NamedTuple):
    """A sample of the records that a request appended to one partition."""

    topic: str
    partition: int
    base_offset: int
    records: list[Record]

    def place(self, record: Record) -> str:
        name = f"{self.topic}-{self.partition}"
        # With acks=0, there is no response to read the offset from.
        if self.base_offset < 0:
            return name
        return translatable("{partition} at offset {offset}").format(partition=name, offset=self.base_offset + record.offset)


def _written_records(seen: Seen) -> Iterator[_WrittenRecords]:
    for (topic, partition, offset), pairs in groupby(seen.records, lambda pair: (pair[0].topic, pair[0].partition, pair[0].offset)):
        # Skip the internal topics in which Kafka Streams wraps the serialized data in its own format.
        if not is_streams_topic(topic):
            records = [record for _, record in pairs if not (record.headers and _is_exempt(topic, record))]
            yield _WrittenRecords(topic, partition, offset, records)


def _is_exempt(topic: str, record: Record) -> bool:
    return any(name.startswith(_EXEMPT_HEADERS) for name, _ in record.headers) or dead_letter_of(topic, record.headers) is not None


def _requester(
    cluster: ClusterMirror, event: SchemaRejected | SchemaAccepted | SchemaNotFound | SchemaTolerated | RegistryOptionIgnored
) -> Client:
    """Return the client that sent a schema registry request. To find the client's name, look for Kafka connections from the same process or
    host.
    """
    names = {connection.application for connection in cluster.connections.values() if connection.instance == event.instance}
    return Client(names.pop() if event.instance and len(names) == 1 else event.application, "")


def _topic_of(cluster: ClusterMirror, subject: str) -> str:
    topic, _, part = subject.rpartition("-")
    return topic if part in PARTS and topic in cluster.topics else ""


class RejectedSchema(ClientDiagnosis):
    """Reports a schema that the registry rejected, until it would be accepted or its client uses one that is registered."""

    kind = "rejected-schema"
    lesson = "schemas"
    title = translatable("Schema rejected")
    advice = translatable("No record can be serialized with this schema until it is registered. Fix the reported problem and try again.")
    events = (SchemaRejected, SchemaAccepted)

    def still_holds(self, finding: Finding) -> bool:
        return self.cluster.schemas is not None

    def on_event(self, event: Event) -> None:
        if isinstance(event, SchemaAccepted):
            self._resolve_accepted(event)
        elif isinstance(event, SchemaRejected):
            self._report_rejected(event)

    def _resolve_accepted(self, event: SchemaAccepted) -> None:
        # The client may have had no Kafka connection, and therefore another name, when its schema was rejected.
        names = (event.application, _requester(self.cluster, event).application)
        for client, subject in list(self.findings):
            if subject == event.subject and (not event.application or client.application in names):
                self.resolve(client, subject)

    def _report_rejected(self, event: SchemaRejected) -> None:
        client, advice = _requester(self.cluster, event), None
        text = translatable("{client} could not register a schema for {subject}.")
        if event.direction:
            text = translatable("{client} could not register a schema for {subject} because the schema is not {direction} compatible.")
            advice = translatable(
                "Make the change compatible, or write to a new topic. If the change is intentional and all consumers can handle it, "
                "change the subject's compatibility level."
            )
        text = joined((text.format(client=client, subject=event.subject, direction=event.direction), event.detail), " ")
        self.report(client, text, subject=event.subject, topic=_topic_of(self.cluster, event.subject), advice=advice)


class InvalidSchemaAccepted(ClientDiagnosis):
    """Reports a registered schema that current releases of Confluent's registry reject."""

    kind = "invalid-schema-accepted"
    lesson = "schemas"
    title = translatable("Invalid schema accepted")
    advice = translatable(
        "Confluent Schema Registry 8.3 rejects this schema by default, whereas releases up to 7.9 accept it. Fix the schema. To reject "
        "such schemas here too, set validateNewSchemas to true in the registry's config."
    )
    severity = "hint"
    events = (SchemaTolerated,)

    def on_event(self, event: Event) -> None:
        assert isinstance(event, SchemaTolerated)
        client = _requester(self.cluster, event)
        text = translatable("{client} registered an invalid Avro schema for {subject}.").format(client=client, subject=event.subject)
        self.report(client, joined((text, event.detail), " "), subject=event.subject, topic=_topic_of(self.cluster, event.subject))


class IgnoredRegistryOption(ClientDiagnosis):
    """Reports a config, query parameter or request field that the registry accepts but does not act on."""

    kind = "ignored-registry-option"
    title = translatable("Schema registry option ignored")
    advice = translatable("Check the option's name and value. If Confluent Schema Registry supports it, test its effect there.")
    severity = "hint"
    events = (RegistryOptionIgnored,)

    def on_event(self, event: Event) -> None:
        assert isinstance(event, RegistryOptionIgnored)
        client = _requester(self.cluster, event)
        text = translatable("{client} set {option}, which has no effect in KafkaLab's schema registry.")
        self.report(client, text.format(client=client, option=event.option), subject=event.option)


class _Suspect(NamedTuple):
    """A produced key or value that appears to start with an unknown schema id."""

    client: Client
    topic: str
    part: Part
    place: str
    request: RequestId


class UnknownSchemaId(ClientDiagnosis):
    """Detects a schema id that the registry does not have.

    Arbitrary binary data can look like a schema id. To avoid false positives, the producer is reported only if the topic has a registered
    subject or a consumer has looked up the id. If the Produce request was not observed, the consumer is reported instead.
    """

    kind = "unknown-schema-id"
    lesson = "schemas"
    title = translatable("Unknown schema ID")
    advice = translatable(
        "Consumers cannot deserialize these records. Check that producers and consumers use the same schema registry, and that the "
        "schema was not deleted. If the registry was replaced, restart the producers to clear their cached schema IDs."
    )
    apis = (ApiKey.PRODUCE,)
    events = (SchemaNotFound,)
    IDS_PER_BATCH_MAX: Final = 4

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._suspects: Recent[tuple[str, str], _Suspect] = Recent()  # keyed by schema id and subject; "" matches any subject

    def on_request(self, seen: Seen) -> None:
        if (catalog := self.cluster.schemas) is None:
            return
        for written in _written_records(seen):
            for part in PARTS:
                subject = subject_of(written.topic, part)
                first = {schema_id_in(record, part): record for record in reversed(written.records)}
                for schema_id, record in list(first.items())[-self.IDS_PER_BATCH_MAX :]:
                    if schema_id is None or (
                        catalog.with_id(schema_id) if isinstance(schema_id, int) else catalog.with_guid(str(schema_id))
                    ):
                        continue
                    suspect = _Suspect(seen.client, written.topic, part, written.place(record), seen.id)
                    self._suspects[str(schema_id), subject] = self._suspects[str(schema_id), ""] = suspect
                    if catalog.versions(subject):
                        self._report_writer(suspect, str(schema_id))

    def on_event(self, event: Event) -> None:
        assert isinstance(event, SchemaNotFound)
        client, topic = _requester(self.cluster, event), _topic_of(self.cluster, event.subject)
        if (suspect := self._suspects.get((event.schema_id, event.subject if topic else ""))) is not None:
            self._report_writer(suspect, event.schema_id)
            return
        text = translatable("{client} requested the schema with ID {id}, which is not in the registry.").format(
            client=client, id=event.schema_id
        )
        # Report this as a warning only if a Kafka client requested the schema. A request from a tool such as curl does not mean that any
        # record uses this schema id.
        is_kafka_client = any(other.application == client.application for other in self.cluster.clients())
        severity = self.graded(client, event.subject, is_warning=is_kafka_client)
        self.report(client, text, subject=event.subject, topic=topic, severity=severity)

    def _report_writer(self, suspect: _Suspect, schema_id: str) -> None:
        # The schema id is part of the record's contents. Pass it in the {key} placeholder, which is redacted when a recording is saved
        # without record contents.
        text = translatable("{client} wrote a value with schema ID {key} to {place}, but that ID is not in the registry.")
        if suspect.part == "key":
            text = translatable("{client} wrote a key with schema ID {key} to {place}, but that ID is not in the registry.")
        text = text.format(client=suspect.client, place=suspect.place, key=schema_id)
        self.report(suspect.client, text, subject=subject_of(suspect.topic, suspect.part), topic=suspect.topic, proof=[suspect.request])


class RecordWithoutSchema(ClientDiagnosis):
    """Detects a key or value that was written without a schema id, even though the schema registry has a subject for its topic."""

    kind = "record-without-schema"
    lesson = "schemas"
    title = translatable("Record without a schema")
    advice = translatable(
        "Consumers that use the registry fail with a magic byte error when they deserialize this record. Produce records with the "
        "registry's Avro, Protobuf or JSON Schema serializer."
    )
    apis = (ApiKey.PRODUCE,)
    LONG_ID_BYTES: Final = 9
    """The length of Apicurio's prefix, which is a zero byte and an 8-byte id."""

    def on_request(self, seen: Seen) -> None:
        if (catalog := self.cluster.schemas) is None:
            return
        for written in _written_records(seen):
            for part in PARTS:
                subject = subject_of(written.topic, part)
                plain = (record for record in written.records if self._is_plain(record, part))
                if not catalog.versions(subject) or (record := next(plain, None)) is None:
                    continue
                text = translatable(
                    "{client} wrote a record to {place}. Its value has no schema ID, although a schema is registered under the "
                    "subject {subject}."
                )
                if part == "key":
                    text = translatable(
                        "{client} wrote a record to {place}. Its key has no schema ID, although a schema is registered under the "
                        "subject {subject}."
                    )
                text = text.format(client=seen.client, place=written.place(record), subject=subject)
                self.report(seen.client, text, subject=subject, topic=written.topic, proof=[seen.id])

    def _is_plain(self, record: Record, part: Part) -> bool:
        data = record.key if part == "key" else record.value
        if not data or (data[0] == 0 and len(data) >= self.LONG_ID_BYTES):
            return False
        return schema_id_in(record, part) is None


DIAGNOSES: Final = (RejectedSchema, InvalidSchemaAccepted, IgnoredRegistryOption, UnknownSchemaId, RecordWithoutSchema)

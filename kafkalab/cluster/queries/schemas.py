"""Registers a schema with the cluster's own schema registry."""

from typing import NamedTuple

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import InvalidArgument
from kafkalab.cluster.query import query


class RegisteredSchema(NamedTuple):
    """A version of a subject in the schema registry."""

    subject: str
    version: int
    id: int
    schema_type: str


class SchemaQueries:
    def _register_schema(self, subject: str, schema: str, schema_type: str | None) -> RegisteredSchema:
        raise NotImplementedError

    @query(read_only=False)
    def register_schema(self, subject: str, schema: str, *, schema_type: str | None = None) -> RegisteredSchema:
        """Add a schema to a subject, or return the version that already has it. With the subject TOPIC-value, `produce` then uses it.

        :param schema: the text of an Avro schema, a JSON Schema or a `.proto` file.
        :param schema_type: `AVRO`, `JSON` or `PROTOBUF`. By default, it is recognized from the text.
        """
        check_types(InvalidArgument, str, subject=subject, schema=schema)
        check_types(InvalidArgument, str | None, schema_type=schema_type)
        return self._register_schema(subject, schema, schema_type)

"""Events for schema registry requests that indicate an application problem, or that Confluent's registry would handle differently."""

from dataclasses import dataclass

from kafkalab.engine.telemetry.events import Event


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SchemaRejected(Event):
    """The schema registry rejected a request to register a schema."""

    application: str
    instance: str
    """The client's process id or remote IP address. Empty for an unknown local process."""
    subject: str
    detail: str
    direction: str = ""
    """BACKWARD or FORWARD if the schema was rejected as incompatible. Empty if it was rejected for another reason."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SchemaAccepted(Event):
    """The cause of an earlier :class:`SchemaRejected` has ended."""

    application: str
    """The client that now has a registered schema. Empty if the rejected schema itself would now be accepted."""
    instance: str
    subject: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SchemaNotFound(Event):
    """A client requested a schema by an id or GUID that the registry does not have."""

    application: str
    instance: str
    """The client's process id or remote IP address. Empty for an unknown local process."""
    subject: str
    """The subject in the client's request, if any."""
    schema_id: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SchemaTolerated(Event):
    """The schema registry registered a schema that ``validateNewSchemas`` would have rejected."""

    application: str
    instance: str
    """The client's process id or remote IP address. Empty for an unknown local process."""
    subject: str
    detail: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RegistryOptionIgnored(Event):
    """The schema registry accepted a config, query parameter or request field that has no effect."""

    application: str
    instance: str
    """The client's process id or remote IP address. Empty for an unknown local process."""
    subject: str
    """The subject in the client's request, if any."""
    option: str

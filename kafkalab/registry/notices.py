"""What the registry tells the user about a request that it accepts: that Confluent's registry would handle it differently, or that it
ends a rejection.
"""

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from kafkalab.registry.config import Config
from kafkalab.registry.entries import Json

_UNSUPPORTED_PARAMETERS: Final = ("findTags", "resourceType", "associationType", "lifecycle")
_UNSUPPORTED_FIELDS: Final = ("schemaTagsToAdd", "schemaTagsToRemove", "propagateSchemaTags")
_UNSUPPORTED_FORMAT: Final = "ignore_extensions"
_UNSUPPORTED_CHECKS: Final = ("validateFields", "validateRules")


class Tolerated(NamedTuple):
    """A new schema was registered only because ``validateNewSchemas`` is not set."""

    subject: str
    reason: str


class Ignored(NamedTuple):
    """A config, query parameter or request field has no effect."""

    subject: str
    name: str


class Accepted(NamedTuple):
    """A subject has had a schema rejected, and the client that sent this request now has one that is registered."""

    subject: str
    is_for_all: bool = False
    """Whether the rejected schema itself would now be accepted, which ends the problem for every client."""


Notice = Tolerated | Ignored | Accepted


def ignored_parameters(query: Mapping[str, str]) -> Iterator[str]:
    """Yield the query parameters that only Confluent's registry acts on. Both registries ignore unknown parameters."""
    yield from filter(query.get, _UNSUPPORTED_PARAMETERS)
    if query.get("format") == _UNSUPPORTED_FORMAT:
        yield f"format={_UNSUPPORTED_FORMAT}"


def ignored_fields(registration: Json) -> Iterator[str]:
    """Yield the fields of a registration request that only Confluent's registry acts on."""
    return filter(registration.get, _UNSUPPORTED_FIELDS)


def ignored_configs(changes: Json, subject: str | None) -> Iterator[str]:
    """Yield the fields of a config request that have no effect."""
    for name, value in changes.items():
        is_off = value == "" or (name in _UNSUPPORTED_CHECKS and value is False)
        has_effect = name == "compatibility" or Config.understands(name, value)
        if not is_off and (not has_effect or (name == "alias" and subject is None)):
            yield name

"""Resolves a schema's references against the registry, and caches the parsed schemas."""

import threading
from collections import deque
from functools import lru_cache
from typing import TYPE_CHECKING, Final, cast

from msgspec.structs import replace

from kafkalab.registry.entries import AVRO, Content, Reference, Version
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.schemas import InvalidSchema, ParsedSchema, SchemaType, parse_schema
from kafkalab.registry.state import State

if TYPE_CHECKING:
    from kafkalab.registry.schemas.avro_schema import AvroSchema

REFERENCES_MAX: Final = 500
"""A schema with more direct and indirect references is rejected."""
CACHED_MAX: Final = 256
FINGERPRINTS_MAX: Final = 4096
"""More fingerprints than parsed schemas are cached, because a lookup can need one for every version of a subject."""
_parsers: Final = threading.Semaphore(4)
"""Limits concurrent parsing, because parsing Protobuf text starts a compiler process."""

_Texts = tuple[tuple[str, str], ...]
"""The name and text of each referenced schema."""


def parse(state: State, content: Content) -> ParsedSchema:
    """Parse a schema together with all schemas that it references directly or indirectly.

    :raises RegistryError: if the schema is invalid or a reference does not exist.
    """
    if content.schema_type not in list(SchemaType):
        raise invalid_schema(f"The schemaType must be one of {', '.join(SchemaType)}.")
    return _parse(SchemaType(content.schema_type), content.schema, _referenced_texts(state, content))


def avro_fingerprint(state: State, content: Content) -> bytes:
    """Return a digest that is equal for Avro schemas that define the same types."""
    return _avro_fingerprint(content.schema, _referenced_texts(state, content))


def violation(state: State, content: Content, *, check_names: bool = True) -> str:
    """Return the reason why ``validateNewSchemas`` rejects a schema, or an empty string. Only Avro has such checks."""
    return cast("AvroSchema", parse(state, content)).violation(check_names=check_names) if content.schema_type == AVRO else ""


def canonicalize(state: State, content: Content, *, normalize: bool) -> Content:
    """Validate a schema, and return it in the form in which it is stored and compared."""
    content = pin_references(state, content, deleted=True)
    parsed = parse(state, content)
    if normalize:
        return replace(content, schema=parsed.normalized, references=tuple(sorted(content.references)))
    return replace(content, schema=parsed.canonical)


def pin_references(state: State, content: Content, *, deleted: bool) -> Content:
    """Check that the direct references exist, and replace version -1 with the number of the latest version.

    :param deleted: whether a reference may name a soft-deleted version.
    """
    references = (replace(reference, version=_resolve(state, reference, deleted=deleted).version) for reference in content.references)
    return replace(content, references=tuple(dict.fromkeys(references)))


def invalid_schema(reason: str) -> RegistryError:
    """Build the error for an invalid schema. The test suites of client libraries depend on the first two words of the message."""
    return RegistryError(Code.INVALID_SCHEMA, f"Invalid schema: {reason}")


def _referenced_texts(state: State, content: Content) -> _Texts:
    texts: dict[str, str] = {}
    waiting = deque(content.references)
    while waiting:
        reference = waiting.popleft()
        if reference.name not in texts:
            target = _resolve(state, reference, deleted=True).content
            if target.schema_type != content.schema_type:
                raise invalid_schema(
                    f"The reference '{reference.name}' has the schema type {target.schema_type}, but {content.schema_type} is required."
                )
            texts[reference.name] = target.schema
            waiting += target.references
        if len(texts) > REFERENCES_MAX:
            raise invalid_schema(f"The schema has more than {REFERENCES_MAX} references.")
    return tuple(texts.items())


def _resolve(state: State, reference: Reference, *, deleted: bool) -> Version:
    try:
        return state.version(reference.subject, reference.version, deleted=deleted and reference.version > 0)
    except RegistryError:
        raise invalid_schema(
            f"The reference '{reference.name}' needs version {reference.version} of the subject '{reference.subject}'. Register it first."
        ) from None


@lru_cache(maxsize=CACHED_MAX)
def _parse(schema_type: SchemaType, text: str, references: _Texts) -> ParsedSchema:
    try:
        with _parsers:
            return parse_schema(schema_type, text, dict(references))
    except InvalidSchema as e:
        raise invalid_schema(str(e)) from e


@lru_cache(maxsize=FINGERPRINTS_MAX)
def _avro_fingerprint(text: str, references: _Texts) -> bytes:
    return cast("AvroSchema", _parse(SchemaType.AVRO, text, references)).fingerprint()

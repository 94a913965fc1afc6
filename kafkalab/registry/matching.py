"""Finds the registered version that a request's schema stands for."""

from collections.abc import Sequence
from contextlib import suppress

from kafkalab.registry.entries import AVRO, Content, Version
from kafkalab.registry.errors import RegistryError
from kafkalab.registry.parsing import avro_fingerprint, canonicalize
from kafkalab.registry.state import State


def find(state: State, candidates: Sequence[Version], content: Content, *, normalize: bool) -> Version | None:
    """Return the newest candidate with this canonical schema. If there is none, return the newest that is equivalent to it."""
    # Serializers send only the schema text, so compare references, metadata and rules only if the request has them.
    similar = [
        version
        for version in reversed(candidates)
        if version.content.schema_type == content.schema_type
        and (not content.references or have_same_references(version.content, content))
        and content.metadata in (None, version.content.metadata)
        and content.rule_set in (None, version.content.rule_set)
    ]
    for version in similar:
        if version.content.schema == content.schema and have_same_references(version.content, content):
            return version
    for version in similar:
        with suppress(RegistryError):
            if _is_equivalent(state, version, content, normalize=normalize):
                return version
    return None


def have_same_references(first: Content, second: Content) -> bool:
    return set(first.references) == set(second.references)


def _is_equivalent(state: State, version: Version, content: Content, *, normalize: bool) -> bool:
    # A class that Avro generates contains its schema with all referenced types written out. Protobuf and JSON schemas are compared as text.
    if content.schema_type == AVRO:
        return avro_fingerprint(state, version.content) == avro_fingerprint(state, content)
    # A stored schema needs to be parsed only if it has to be normalized, or if it was formatted by another registry.
    stored = canonicalize(state, version.content, normalize=normalize) if normalize or not version.is_native else version.content
    return stored.schema == content.schema

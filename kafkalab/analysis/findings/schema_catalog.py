"""The interface that diagnostic checks use to query the schema registry."""

from collections.abc import Sequence
from typing import Protocol


class SchemaCatalog(Protocol):
    """An in-memory view of the schema registry. Its methods are thread-safe and never block on the brokers."""

    def versions(self, subject: str) -> Sequence[object]:
        """Return a subject's versions, excluding deleted versions."""

    def with_id(self, schema_id: int) -> Sequence[object]:
        """Return the versions with the given schema id."""

    def with_guid(self, guid: str) -> Sequence[object]:
        """Return the versions with the given GUID."""

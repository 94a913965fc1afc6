"""The schema registry requests used when copying between clusters."""

from collections.abc import Callable
from typing import Any, Final
from urllib.parse import quote
from uuid import UUID

import msgspec

from kafkalab.client.errors import Cancelled
from kafkalab.client.transport import CANCELLED
from kafkalab.common.texts import joined, translatable
from kafkalab.copy.sides import CopyError
from kafkalab.records.formats.base import FormatError, RegistryAddress
from kafkalab.records.formats.registry import SchemaRegistry
from kafkalab.registry.entries import LATEST, Content, Version, without_nulls

TIMEOUT_S: Final = 30.0
IMPORT: Final = "IMPORT"
NO_IMPORT_MODE: Final = translatable("The target registry does not support IMPORT mode, which is needed to keep schema IDs.")


class SubjectVersion(msgspec.Struct, frozen=True):
    subject: str
    version: int


class _Id(msgspec.Struct):
    id: int | None = None


class _Mode(msgspec.Struct):
    mode: str


class CopyRegistry:
    """A client for the source or target schema registry. Lookups include soft-deleted versions, and failures raise :class:`CopyError`."""

    def __init__(self, side: str, address: RegistryAddress, is_cancelled: Callable[[], bool]) -> None:
        self._side, self._is_cancelled = side, is_cancelled
        try:
            self._client = SchemaRegistry(address, TIMEOUT_S)
        except FormatError as error:
            raise self._error(error) from None
        self._responses: dict[str, Any] = {}

    def check(self) -> None:
        """Verify that the server is a schema registry. Without this check, any other HTTP server would look like an empty registry."""
        if self._get("/subjects?limit=1", list[str]) is None:
            raise self._unexpected("/subjects")

    def subjects(self, prefix: str = "") -> set[str]:
        """List the subjects that are not deleted. A registry may return them in pages, ignore the offset or the prefix, or cut the list."""
        query = f"subjectPrefix={_quoted(prefix)}&" if prefix else ""
        found: set[str] = set()
        while more := set(self._get(f"/subjects?{query}offset={len(found)}", list[str]) or ()) - found:
            found |= more
        return found

    def content(self, schema_id: int) -> Content | None:
        return self._get(f"/schemas/ids/{schema_id}", Content)

    def id_of(self, guid: UUID) -> int | None:
        if (found := self._get(f"/schemas/guids/{guid}", _Id)) is None:
            return None
        return found.id or next((entry.id for entry in self._get(f"/schemas/guids/{guid}/ids", list[_Id]) or ()), None)

    def uses(self, schema_id: int) -> list[SubjectVersion]:
        """Return the subject versions with the given schema id."""
        return self._get(f"/schemas/ids/{schema_id}/versions?deleted=true", list[SubjectVersion]) or []

    def numbers(self, subject: str) -> list[int]:
        return self._get(f"/subjects/{_quoted(subject)}/versions?deleted=true", list[int]) or []

    def active_numbers(self, subject: str) -> list[int]:
        """Return the numbers of a subject's versions that are not soft-deleted."""
        return self._get(f"/subjects/{_quoted(subject)}/versions", list[int]) or []

    def version(self, subject: str, number: int) -> Version | None:
        path = f"/subjects/{_quoted(subject)}/versions/" + ("latest" if number == LATEST else f"{number}?deleted=true")
        fields = self._get(path, dict[str, Any])
        try:
            return None if fields is None else Version.from_json({**fields, "subject": subject})
        except msgspec.ValidationError:
            raise self._unexpected(path) from None

    def mode(self, subject: str) -> str:
        """Return the mode that applies to a subject, or an empty string if the registry does not support modes."""
        found = self._get(f"/mode/{_quoted(subject)}?defaultToGlobal=true", _Mode) or self._get("/mode", _Mode)
        return "" if found is None else found.mode

    def own_mode(self, subject: str) -> str | None:
        found = self._get(f"/mode/{_quoted(subject)}", _Mode)
        return None if found is None else found.mode

    def import_version(self, version: Version) -> None:
        """Register a schema version with its original schema id and version number. The subject is in IMPORT mode only for the duration of
        this call.
        """
        subject = version.subject
        previous = self.own_mode(subject)
        try:
            self._set_mode(subject, IMPORT)
            body = {**msgspec.to_builtins(version.content), "id": version.id, "version": version.version}
            # KafkaLab's registry keeps the GUID. It is sent as a parameter, because some registries reject unknown fields in the body.
            query = f"?guid={_quoted(version.stored_guid)}" if version.stored_guid else ""
            response = self._request("POST", f"/subjects/{_quoted(subject)}/versions{query}", body)
        finally:
            self._restore_mode(subject, previous)
        if not isinstance(response, dict) or response.get("id") != version.id:
            raise self._error(
                translatable("The registry did not preserve the schema ID {id} for {subject}.").format(id=version.id, subject=subject)
            )

    def _set_mode(self, subject: str, mode: str) -> None:
        # Set the force flag, because an earlier run may already have created the subject. The registry would otherwise refuse to switch
        # that subject to IMPORT mode.
        if self._request("PUT", f"/mode/{_quoted(subject)}?force=true", {"mode": mode}) is None:
            raise self._error(NO_IMPORT_MODE)

    def _restore_mode(self, subject: str, previous: str | None) -> None:
        path = f"/mode/{_quoted(subject)}"
        try:
            if previous is None:
                self._request("DELETE", path)
            else:
                self._set_mode(subject, previous)
        except CopyError as error:
            try:
                current = self._request("GET", path)
                if not isinstance(current, dict) or current.get("mode") == previous:
                    return  # The mode is unchanged, so the earlier switch to IMPORT mode must have failed too. There is nothing to restore.
            except CopyError:
                pass
            raise CopyError(joined((error, import_mode_warning(subject)), " ")) from None

    def _get[T](self, path: str, result_type: type[T]) -> T | None:
        if self._is_cancelled():
            raise Cancelled(CANCELLED)
        if path not in self._responses:
            self._responses[path] = self._request("GET", path)
        found = self._responses[path]
        try:
            return None if found is None else msgspec.convert(without_nulls(found) if isinstance(found, dict) else found, result_type)
        except msgspec.ValidationError:
            raise self._unexpected(path) from None

    def _request(self, method: str, path: str, body: object = None) -> Any:
        try:
            return self._client.request(method, path, body)
        except FormatError as error:
            raise self._error(error) from None

    def _unexpected(self, path: str) -> CopyError:
        return self._error(translatable("The schema registry returned an unexpected response for {path}. Check its URL.").format(path=path))

    def _error(self, reason: object) -> CopyError:
        return CopyError(joined((self._side, reason), ": "))


def import_mode_warning(subject: str) -> str:
    text = translatable("The subject {subject} may have been left in IMPORT mode on the target. To reset it, send DELETE {path}.")
    return text.format(subject=subject, path=f"/mode/{_quoted(subject)}")


def _quoted(subject: str) -> str:
    return quote(subject, safe="", errors="replace")

"""The registry's state, which is rebuilt by replaying the ``_schemas`` topic."""

import threading
from collections.abc import Hashable
from typing import Final

import msgspec
from msgspec.structs import replace

from kafkalab.registry.config import Config
from kafkalab.registry.entries import ID_MARK_SUBJECT, LATEST, LEVEL_FIELD, MODES, Json, Key, Number, Version, without_nulls
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.schemas import CompatibilityLevel

DEFAULT_LEVEL: Final = "BACKWARD"
DEFAULT_MODE: Final = "READWRITE"
DEFAULT_CONTEXT: Final = ":.:"
_ALWAYS_INHERITED: Final = (LEVEL_FIELD, "normalize", "validateNewSchemas")


class State:
    """All subjects, configs and modes, indexed so that lookup time does not depend on the number of schemas. This class is thread-safe.

    A ``deleted`` argument selects whether soft-deleted versions are included.
    """

    def __init__(self, max_id: int = 0, default_level: str = DEFAULT_LEVEL) -> None:
        self.default_level: Final = default_level
        self.max_id = max_id
        """The highest id ever assigned, including the ids of deleted schemas."""
        self.configs: Final[dict[str | None, Json]] = {}
        self.modes: Final[dict[str | None, str]] = {}
        self._lock = threading.RLock()
        self._subjects: dict[str, dict[int, Version]] = {}
        self._index: dict[Hashable, dict[tuple[str, int], Version]] = {}

    # --- lookups ---------------------------------------------------------------------------------

    def subjects(self, *, deleted: bool = False) -> list[str]:
        """Return the subject names in sorted order."""
        with self._lock:
            return sorted(
                name for name, versions in self._subjects.items() if deleted or not all(version.deleted for version in versions.values())
            )

    def versions(self, subject: str, *, deleted: bool = False) -> list[Version]:
        """Return a subject's versions, oldest first. The list is empty for an unknown subject."""
        with self._lock:
            return [version for _, version in sorted(self._subjects.get(subject, {}).items()) if deleted or not version.deleted]

    def require_versions(self, subject: str, *, deleted: bool = False) -> list[Version]:
        """Like :meth:`versions`, but raise :class:`RegistryError` for an unknown subject."""
        if versions := self.versions(subject, deleted=deleted):
            return versions
        raise RegistryError(Code.SUBJECT_NOT_FOUND, f"Subject '{subject}' not found.")

    def version(self, subject: str, number: int, *, deleted: bool = False) -> Version:
        """Return a version by its number or ``LATEST``, or raise :class:`RegistryError`."""
        with self._lock:
            found = self._subjects.get(subject, {}).get(number)
            if found is not None and (deleted or not found.deleted):
                return found
            versions = self.require_versions(subject, deleted=deleted)
        if number != LATEST:
            raise RegistryError(Code.VERSION_NOT_FOUND, f"Version {number} not found.")
        return versions[-1]

    def with_id(self, schema_id: int) -> list[Version]:
        """Return the versions that have this schema id, including soft-deleted versions."""
        return self._indexed("id", schema_id)

    def with_guid(self, guid: str) -> list[Version]:
        """Return the versions that have this GUID, including soft-deleted versions."""
        return self._indexed("guid", guid)

    def with_digest(self, digest: str) -> list[Version]:
        """Return the schema versions that have the given content digest, including soft-deleted versions."""
        return self._indexed("digest", digest)

    def referrers(self, target: Version, *, deleted: bool = False) -> list[Version]:
        """Return the schema versions that directly reference the ``target`` version."""
        return [version for version in self._indexed("reference", target.subject, target.version) if deleted or not version.deleted]

    def config(self, subject: str | None) -> Json:
        """Return the config that applies to a subject. A subject's own config hides all but a few fields of the global config."""
        shared = {LEVEL_FIELD: self.default_level, **self.configs.get(None, {})}
        if subject is None or (own := self.configs.get(subject)) is None:
            return shared
        return {name: value for name, value in shared.items() if name in _ALWAYS_INHERITED} | own

    def target_of(self, subject: str) -> str:
        """Return the subject that an alias stands for, or the given subject if it is not an alias. Aliases are not followed any further."""
        return Config.of(self.configs.get(subject, {})).alias.removeprefix(DEFAULT_CONTEXT) or subject

    def mode(self, subject: str | None) -> str:
        """Return the mode that applies to a subject."""
        global_mode = self.modes.get(None, DEFAULT_MODE)
        return global_mode if global_mode == "READONLY_OVERRIDE" else self.modes.get(subject, global_mode)

    def _indexed(self, *key: Hashable) -> list[Version]:
        with self._lock:
            return list(self._index.get(key, {}).values())

    # --- changes ---------------------------------------------------------------------------------

    def apply(self, raw_key: bytes, raw_value: bytes | None) -> None:
        """Apply one record. Records with an unknown key type are ignored.

        :raises ValueError: if the record is malformed. The state is then unchanged.
        """
        try:
            key = msgspec.json.decode(raw_key, type=Key)
            value = without_nulls(msgspec.json.decode(raw_value, type=Json)) if raw_value else None
            with self._lock:
                self._apply(key, value)
        except (msgspec.MsgspecError, RecursionError) as e:
            raise ValueError(str(e)) from e

    def _apply(self, key: Key, value: Json | None) -> None:
        match key.keytype, key.subject, value:
            case "SCHEMA", str(subject), None:
                self._remove(subject, key.version)
            case "SCHEMA", _, dict(fields):
                self._put(Version.from_json(fields))
            case "DELETE_SUBJECT", str(subject), {"version": int(last)}:
                for version in self.versions(subject):
                    if version.version <= last:
                        self._put(replace(version, deleted=True))
            case "CONFIG", _, None:
                self.configs.pop(key.subject, None)
            case "CONFIG", _, dict(fields) if fields.get(LEVEL_FIELD, "NONE") in list(CompatibilityLevel):
                self.configs[key.subject] = {name: field for name, field in fields.items() if name not in ("subject", "offset", "ts")}
            case "MODE", _, None:
                self.modes.pop(key.subject, None)
            case "MODE", _, {"mode": mode} if mode in MODES:
                self.modes[key.subject] = mode
            case "NOOP", _, {"maxId": max_id} if key.subject == ID_MARK_SUBJECT:
                self.max_id = max(self.max_id, msgspec.convert(max_id, Number))

    def _put(self, version: Version) -> None:
        self._remove(version.subject, version.version)
        self._subjects.setdefault(version.subject, {})[version.version] = version
        for key in _index_keys(version):
            self._index.setdefault(key, {})[version.subject, version.version] = version
        self.max_id = max(self.max_id, version.id)

    def _remove(self, subject: str, number: int) -> None:
        version = self._subjects.get(subject, {}).pop(number, None)
        if version is None:
            return
        if not self._subjects[subject]:
            del self._subjects[subject]
        for key in _index_keys(version):
            del self._index[key][subject, number]
            if not self._index[key]:
                del self._index[key]


def _index_keys(version: Version) -> set[Hashable]:
    references = (("reference", reference.subject, reference.version) for reference in version.content.references)
    return {("id", version.id), ("guid", version.guid), ("digest", version.content.digest), *references}

"""The list of saved clusters.

Each entry is stored in its own file, and an update replaces the whole file. This lets several app instances share the list without a lock.
It also means that a corrupt file affects only one entry.
"""

import hashlib
import itertools
import os
import re
import secrets
import shutil
import tempfile
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Final

import platformdirs

from kafkalab.client.errors import ClientError
from kafkalab.client.metadata import parse_bootstrap_servers
from kafkalab.cluster.data_dir.incidents_file import delete_incidents
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.overrides_file import delete_overrides
from kafkalab.cluster.plan.listeners import DEFAULT_PORT
from kafkalab.cluster.saved.entry import SavedCluster, digest_of, from_json, to_json
from kafkalab.cluster.saved.folders import Progress, copy_cluster, delete_cluster, fitted, holds_cluster
from kafkalab.common.endpoints import address_text
from kafkalab.common.texts import translatable
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.log.disk.dir_lock import DirLock, DirLocked

DEFAULT_KEY: Final = "default"
DEFAULT_NAME: Final = "Default"
NAME_LENGTH_MAX: Final = 80
SLUG_LENGTH_MAX: Final = 20
"""The maximum length of the file name derived from a cluster's name. It is short because of the path length limit on Windows."""
_CLUSTERS: Final = "clusters"
_COPYING: Final = ".kafkalab-copying"
"""The suffix of the lock file beside a directory that is being filled with a copy."""
_NEW_KEY: Final = re.compile(r"[a-z0-9-]+-[0-9a-f]{8}")
"""The form of the key that a copy gets."""
_NOT_AN_ENTRY: Final = translatable("{path} is not a valid saved cluster: {reason}. Fix or delete the file.")


def why_not_name(name: str, taken: Iterable[str]) -> str:
    """Validate a cluster name. Returns an error message, or an empty string if the name is acceptable."""
    if not name.strip():
        return translatable("Enter a name.")
    if len(name) > NAME_LENGTH_MAX:
        return translatable("The name must be at most {count} characters long.").format(count=NAME_LENGTH_MAX)
    if name.casefold() in map(str.casefold, taken):
        return translatable("A cluster named {name} already exists.").format(name=name)
    return ""


def bootstrap_address(text: str, *, has_properties: bool = False) -> str:
    """Normalize a typed or pasted address to ``host:port,host:port``, which all clients accept.

    :raises HostError: if the address is invalid.
    """
    try:
        addresses = parse_bootstrap_servers(text.strip().removeprefix("bootstrap.servers").lstrip(" ="))
    except ClientError as e:
        raise HostError(str(e)) from e
    if not addresses:
        raise HostError(translatable("Enter the address of a broker, such as localhost:9092."))
    if not has_properties and re.search(r"\b(SSL|SASL_SSL|SASL_PLAINTEXT)://", text, re.IGNORECASE):
        raise HostError(translatable("A TLS or SASL listener requires a client properties file."))
    return ",".join(address_text(*address) for address in addresses)


def free_name(wish: str, taken: Iterable[str]) -> str:
    """Return the requested name, with a number appended if the name is already taken."""
    taken, wish = list(taken), wish[: NAME_LENGTH_MAX - 5]
    names = itertools.chain([wish], (f"{wish} {number}" for number in itertools.count(2)))
    return next(name for name in names if not why_not_name(name, taken))


def default_data_dir() -> Path:
    """The app's default data directory."""
    return Path(platformdirs.user_data_dir("kafkalab", appauthor=False)) / "cluster"


def folder_for(options: ClusterOptions, default_folder: Path) -> Path:
    """Return the data directory from the options, or the default directory.

    ZooKeeper mode has its own default directory, because a data directory is tied to the metadata mode that it was created with. Each
    Compose file also has its own directory. If the node layout in the file changes, a new directory is used.
    """
    if options.data_dir is None and options.compose_file:
        identity = ascii((options.compose_file, options.cluster_id, sorted((node.node_id, node.roles) for node in options.nodes)))
        return default_folder.parent / _CLUSTERS / _key(_project_name(options), hashlib.sha256(identity.encode()).hexdigest()[:8])
    return options.data_dir or (default_folder.with_name(ZOOKEEPER) if options.zookeeper else default_folder)


def project_folder(directory: Path, default_folder: Path) -> Path:
    """Return the data directory of the cluster that belongs to a project's directory."""
    return default_folder.parent / _CLUSTERS / _key(directory.name, hashlib.sha256(os.fsencode(directory)).hexdigest()[:8])


def _project_name(options: ClusterOptions) -> str:
    return Path(options.compose_file).parent.name or "compose"


class Library:
    """The saved clusters. Methods that write raise :class:`OSError` on failure.

    :param directory: where the entries are stored.
    :param default_folder: the data directory used when ``kafkalab`` runs without options. New cluster directories are created next to it.
    """

    def __init__(self, directory: Path, default_folder: Path) -> None:
        self._directory = directory
        self.default_folder: Final = default_folder
        self._folders = default_folder.parent / _CLUSTERS

    def read(self) -> tuple[list[SavedCluster], list[str]]:
        """Return the saved clusters and an error message for each unreadable file.

        The default cluster comes first, and the rest are sorted by name.
        """
        found, problems = {}, []
        for path in self._directory.glob("*.json"):
            try:
                found[path.stem] = from_json(path.stem, path.read_bytes())
            except (OSError, ValueError) as e:
                problems.append(_NOT_AN_ENTRY.format(path=path, reason=e))
        if DEFAULT_KEY not in found:
            options = ClusterOptions(port=DEFAULT_PORT, data_dir=self.default_folder)
            with suppress(HostError):  # Ignore the error here. It is reported when the cluster starts.
                options = fitted(options, self.default_folder)
            found[DEFAULT_KEY] = SavedCluster(key=DEFAULT_KEY, name=DEFAULT_NAME, options=options)
        return sorted(found.values(), key=lambda entry: (entry.key != DEFAULT_KEY, entry.name.casefold())), problems

    def entries(self) -> list[SavedCluster]:
        """Return all saved clusters whose entry files are readable."""
        return self.read()[0]

    # --- entries that need not be saved yet ----------------------------------------------------------

    def of_options(self, options: ClusterOptions, project: str = "") -> SavedCluster:
        """Look up the saved cluster that uses the data directory in ``options``. The returned entry has the given options instead of its
        saved ones.

        :param project: the name of the project that the cluster belongs to, if any.
        """
        folder = folder_for(options, self.default_folder).absolute()
        project = project or (_project_name(options) if options.compose_file else "")
        if (known := self._in_folder(folder)) is None:
            known = self._unsaved(project or folder.resolve().name, str(folder))
            if project and folder.parent == self._folders:
                known = replace(known, key=folder.name)  # has_made() uses this key to recognize that KafkaLab chose the directory.
        return replace(known, options=replace(options, data_dir=folder))

    def of_project(self, directory: Path, port: int | None = None) -> SavedCluster:
        """Return the entry for the cluster that belongs to a project's directory. By default, it has the port of its last start."""
        folder = project_folder(directory, self.default_folder)
        known = self._in_folder(folder)
        options = (known and known.options) or fitted(ClusterOptions(port=DEFAULT_PORT), folder)
        return self.of_options(options if port is None else replace(options, port=port), directory.name)

    def of_folder(self, folder: Path) -> SavedCluster:
        """Return the saved cluster entry for a data directory.

        :raises HostError: if the directory holds no cluster.
        """
        if not holds_cluster(folder):
            text = translatable(
                "{folder} does not contain a cluster. Choose a directory that contains cluster.json, or an Apache Kafka log directory."
            )
            raise HostError(text.format(folder=folder))
        return self._in_folder(folder) or self.of_options(fitted(ClusterOptions(port=DEFAULT_PORT), folder))

    def of_address(self, address: str, *, is_read_only: bool | None = None, properties_file: str = "") -> SavedCluster:
        """Return the saved entry for the external cluster at this address. Without ``is_read_only``, it keeps its saved mode."""
        known = [entry for entry in self.entries() if entry.address == address]
        entry = max(known, key=lambda candidate: candidate.is_read_only) if known else self._unsaved(address, address)
        return replace(
            entry,
            address=address,
            is_read_only=entry.is_read_only if is_read_only is None else is_read_only,
            properties_file=properties_file or entry.properties_file,
        )

    def _in_folder(self, folder: Path) -> SavedCluster | None:
        return next((entry for entry in self.entries() if entry.folder is not None and entry.folder.resolve() == folder.resolve()), None)

    def _unsaved(self, name: str, place: str) -> SavedCluster:
        entries = self.entries()
        # Derive the key from the cluster's directory or address, so that two app instances get the same key if they open the cluster at the
        # same time.
        key = _key(name, hashlib.sha256(os.fsencode(place)).hexdigest()[:8])
        return SavedCluster(
            key=_key(name) if any(entry.key == key for entry in entries) else key, name=free_name(name, (entry.name for entry in entries))
        )

    # --- changes -------------------------------------------------------------------------------------

    def create(self, name: str, options: ClusterOptions, preset: str) -> SavedCluster:
        """Save a new cluster. Its directory is created on first start.

        :raises HostError: if an option is invalid.
        """
        options.check()
        return self.save(self._new(name, options, preset))

    def attach(self, name: str, address: str, *, is_read_only: bool, properties_file: str = "") -> SavedCluster:
        """Save the address of an external cluster."""
        return self.save(
            SavedCluster(key=_key(name), name=name, address=address, is_read_only=is_read_only, properties_file=properties_file)
        )

    def duplicate(self, entry: SavedCluster, name: str, progress: Progress = lambda done, total: None) -> SavedCluster:
        """Save a copy of a cluster with all its records. For an external cluster, only the connection details are copied.

        :raises HostError: if the cluster is in use.
        """
        if entry.options is None:
            return self.attach(name, entry.address, is_read_only=entry.is_read_only, properties_file=entry.properties_file)
        copy = self._new(name, entry.options, entry.preset)
        assert entry.folder is not None and copy.folder is not None
        self._delete_unfinished_copies()
        self._folders.mkdir(parents=True, exist_ok=True)
        lock = DirLock(self._folders, file_name=copy.key + _COPYING)
        try:
            copy_cluster(entry.folder, copy.folder, progress)
            return self.save(copy)
        finally:
            lock.release()
            self._delete_unfinished_copies()

    def _delete_unfinished_copies(self) -> None:
        """Delete the directories of copies that were interrupted before they got an entry."""
        for path in list(self._folders.glob(f"?*{_COPYING}")):
            key = path.name.removesuffix(_COPYING)
            if not _NEW_KEY.fullmatch(key):
                continue
            folder = self._folder_for(key)
            # A copy that is still running holds the lock. After an error, the lock file stays for another attempt.
            with suppress(DirLocked, OSError):
                DirLock(self._folders, file_name=path.name).release()
                is_saved = (self._directory / f"{key}.json").exists() or self._in_folder(folder) is not None
                if not is_saved and folder.exists() and DirLock.holder(folder) is None:
                    shutil.rmtree(folder)
                path.unlink()

    def delete(self, entry: SavedCluster, *, with_files: bool) -> bool:
        """Remove a saved cluster. The default cluster always stays in the list.

        Returns whether the data directory was kept because it contains unrelated files.

        :raises HostError: if the files to delete are in use or were not created by KafkaLab.
        """
        is_left = with_files and entry.folder is not None and delete_cluster(entry.folder)
        delete_overrides(self.configs_file(entry))
        delete_incidents(self.incidents_file(entry))
        self._path(entry).unlink(missing_ok=True)
        return is_left

    def delete_all(self) -> list[str]:
        """Remove all saved clusters. A cluster's data is also deleted if KafkaLab, rather than the user, chose its directory.

        Returns a message for each cluster whose data was not deleted.
        """
        self._delete_unfinished_copies()
        entries, problems = self.read()
        for entry in entries:
            try:
                self.delete(entry, with_files=self.has_made(entry))
            except HostError as e:
                problems.append(str(e))
            except OSError as e:
                problems.append(f"{e.filename}: {e.strerror}")
        for folder in (self._directory, self._folders):
            with suppress(OSError):  # Removal fails if the directory contains other files or does not exist.
                folder.rmdir()
        return problems

    def note_opened(self, entry: SavedCluster) -> None:
        """Record when a cluster was opened and which options were used.

        The saved options are left unchanged if they came from a preset or if the user has edited them in the file. The Kafka version option
        is saved only for clusters that come from a Compose file. Otherwise, using the option once would restrict clients to that release's
        API versions on every later start.
        """
        stored = next((candidate for candidate in self.entries() if candidate.key == entry.key), None)
        if entry.options is not None and not entry.options.compose_file:
            version = None if stored is None or stored.options is None else stored.options.kafka_version
            entry = replace(entry, options=replace(entry.options, kafka_version=version))
        stored = stored or entry
        if not stored.preset and stored.noted_digest in ("", digest_of(stored)):
            stored = replace(stored, options=entry.options, noted_digest=digest_of(entry))
        self.save(replace(stored, properties_file=entry.properties_file, opened_ms=int(time.time() * 1000)))

    def save(self, entry: SavedCluster) -> SavedCluster:
        """Write an entry to its file, and return the entry. The file is readable only by its owner, because broker configs may contain
        passwords.

        An existing file is not overwritten if it is corrupt or uses a newer format.
        """
        path = self._path(entry)
        try:
            from_json(entry.key, path.read_bytes())
        except FileNotFoundError:
            pass
        except ValueError as e:
            raise OSError(_NOT_AN_ENTRY.format(path=path, reason=e)) from e
        self._directory.mkdir(parents=True, exist_ok=True)
        descriptor, temporary = tempfile.mkstemp(".tmp", dir=self._directory)
        try:
            with os.fdopen(descriptor, "w", encoding="utf-8") as file:
                file.write(to_json(entry))
                file.flush()
                os.fsync(descriptor)
            Path(temporary).replace(path)
        finally:
            Path(temporary).unlink(missing_ok=True)
        return entry

    def configs_file(self, entry: SavedCluster) -> Path:
        """The file for the temporary configs of an external cluster, which has no data directory."""
        return self._directory / f"{entry.key}.temporary-configs"

    def incidents_file(self, entry: SavedCluster) -> Path:
        """The file for the past problems of an external cluster."""
        return self._directory / f"{entry.key}.incidents"

    def has_made(self, entry: SavedCluster) -> bool:
        """Whether the cluster's directory was chosen by KafkaLab rather than the user."""
        return entry.folder in (self.default_folder, self.default_folder.with_name(ZOOKEEPER), self._folder_for(entry.key))

    def _new(self, name: str, options: ClusterOptions, preset: str) -> SavedCluster:
        key = _key(name)
        return SavedCluster(key=key, name=name, options=replace(options, data_dir=self._folder_for(key)), preset=preset)

    def _folder_for(self, key: str) -> Path:
        return self._folders / key

    def _path(self, entry: SavedCluster) -> Path:
        return self._directory / f"{entry.key}.json"


def _key(name: str, suffix: str = "") -> str:
    """A portable file name derived from the cluster's original name."""
    slug = re.sub(r"[^a-z0-9]+", "-", name.lower())[:SLUG_LENGTH_MAX].strip("-")
    return f"{slug or 'cluster'}-{suffix or secrets.token_hex(4)}"

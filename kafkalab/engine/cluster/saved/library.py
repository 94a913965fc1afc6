"""The list of saved clusters.

Each has a file of its own, which is replaced as a whole. So several windows can share the list without a lock, and a damaged
file costs one entry.
"""

from __future__ import annotations

import hashlib
import itertools
import os
import re
import secrets
import tempfile
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Final

from kafkalab.engine.client.errors import ClientError
from kafkalab.engine.client.metadata import parse_bootstrap_servers
from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.cluster.options import ClusterOptions
from kafkalab.engine.cluster.plan.listeners import DEFAULT_PORT
from kafkalab.engine.cluster.saved.entry import SavedCluster, digest_of, from_json, to_json
from kafkalab.engine.cluster.saved.folders import Progress, copy_cluster, delete_cluster, fitted, holds_cluster
from kafkalab.engine.common.endpoints import address_text
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.common.texts import translatable

DEFAULT_KEY: Final = "default"
DEFAULT_NAME: Final = "Default"
NAME_LENGTH_MAX: Final = 80
SLUG_LENGTH_MAX: Final = 20
"""Short, because Windows limits the length of paths."""
_NOT_AN_ENTRY: Final = translatable("{path} is not a saved cluster: {reason}. Correct or delete it.")


def why_not_name(name: str, taken: Iterable[str]) -> str:
    """Why a cluster cannot have this name; empty if it can."""
    if not name.strip():
        return translatable("Enter a name.")
    if len(name) > NAME_LENGTH_MAX:
        return translatable("A name has at most {count} characters.").format(count=NAME_LENGTH_MAX)
    if name.casefold() in map(str.casefold, taken):
        return translatable("Another cluster is called {name}.").format(name=name)
    return ""


def bootstrap_address(text: str, *, has_properties: bool = False) -> str:
    """An address as typed or pasted, in the form that all clients take: ``host:port,host:port``.

    :raises HostError: when it is none.
    """
    try:
        addresses = parse_bootstrap_servers(text.strip().removeprefix("bootstrap.servers").lstrip(" ="))
    except ClientError as e:
        raise HostError(str(e)) from e
    if not addresses:
        raise HostError(translatable("Enter the address of a broker, such as localhost:9092."))
    if not has_properties and re.search(r"\b(SSL|SASL_SSL|SASL_PLAINTEXT)://", text, re.IGNORECASE):
        raise HostError(translatable("A listener with TLS or SASL needs a file of client properties."))
    return ",".join(address_text(*address) for address in addresses)


def free_name(wish: str, taken: Iterable[str]) -> str:
    """The name, with a number if it is taken."""
    taken, wish = list(taken), wish[: NAME_LENGTH_MAX - 5]
    names = itertools.chain([wish], (f"{wish} {number}" for number in itertools.count(2)))
    return next(name for name in names if not why_not_name(name, taken))


def folder_for(options: ClusterOptions, default_folder: Path) -> Path:
    """The options' data folder, or the default one. A folder keeps its mode, so ZooKeeper mode has a default of its own."""
    return options.data_dir or (default_folder.with_name(ZOOKEEPER) if options.zookeeper else default_folder)


class Library:
    """Methods that write raise :class:`OSError` when they cannot.

    :param directory: where the entries are kept.
    :param default_folder: the data folder of plain ``kafkalab``. Folders of new clusters are made beside it.
    """

    def __init__(self, directory: Path, default_folder: Path) -> None:
        self._directory = directory
        self.default_folder: Final = default_folder
        self._folders = default_folder.parent / "clusters"

    def read(self) -> tuple[list[SavedCluster], list[str]]:
        """All clusters, the default one first and the others by name; and a message for each file that cannot be read."""
        found, problems = {}, []
        for path in self._directory.glob("*.json"):
            try:
                found[path.stem] = from_json(path.stem, path.read_bytes())
            except (OSError, ValueError) as e:
                problems.append(_NOT_AN_ENTRY.format(path=path, reason=e))
        if DEFAULT_KEY not in found:
            options = ClusterOptions(port=DEFAULT_PORT, data_dir=self.default_folder)
            with suppress(HostError):  # Its start says what is wrong.
                options = fitted(options, self.default_folder)
            found[DEFAULT_KEY] = SavedCluster(key=DEFAULT_KEY, name=DEFAULT_NAME, options=options)
        return sorted(found.values(), key=lambda entry: (entry.key != DEFAULT_KEY, entry.name.casefold())), problems

    def entries(self) -> list[SavedCluster]:
        """All clusters that can be read."""
        return self.read()[0]

    # --- entries that need not be saved yet ----------------------------------------------------------

    def of_options(self, options: ClusterOptions) -> SavedCluster:
        """The cluster in the options' folder, to be started with these options."""
        folder = folder_for(options, self.default_folder).absolute()
        known = self._in_folder(folder) or self._unsaved(folder.resolve().name, str(folder))
        return replace(known, options=replace(options, data_dir=folder))

    def of_folder(self, folder: Path) -> SavedCluster:
        """The cluster that a folder contains.

        :raises HostError: when it contains none.
        """
        if not holds_cluster(folder):
            text = translatable("{folder} contains no cluster. Choose a folder with cluster.json, or a log directory of Apache Kafka.")
            raise HostError(text.format(folder=folder))
        return self._in_folder(folder) or self.of_options(fitted(ClusterOptions(port=DEFAULT_PORT), folder))

    def of_address(self, address: str, *, is_read_only: bool, properties_file: str = "") -> SavedCluster:
        """The cluster at an address. One that was saved as read-only stays so."""
        known = [entry for entry in self.entries() if entry.address == address]
        entry = max(known, key=lambda one: one.is_read_only) if known else self._unsaved(address, address)
        return replace(
            entry,
            address=address,
            is_read_only=is_read_only or entry.is_read_only,
            properties_file=properties_file or entry.properties_file,
        )

    def _in_folder(self, folder: Path) -> SavedCluster | None:
        return next((entry for entry in self.entries() if entry.folder is not None and entry.folder.resolve() == folder.resolve()), None)

    def _unsaved(self, name: str, place: str) -> SavedCluster:
        entries = self.entries()
        # Two windows that open the same place at once arrive at the same key.
        key = _key(name, hashlib.sha256(os.fsencode(place)).hexdigest()[:8])
        return SavedCluster(
            key=_key(name) if any(entry.key == key for entry in entries) else key, name=free_name(name, (entry.name for entry in entries))
        )

    # --- changes -------------------------------------------------------------------------------------

    def create(self, name: str, options: ClusterOptions, preset: str) -> SavedCluster:
        """Save a new cluster. Its folder is made at its first start.

        :raises HostError: when an option is not allowed.
        """
        options.check()
        return self.save(self._new(name, options, preset))

    def attach(self, name: str, address: str, *, is_read_only: bool, properties_file: str = "") -> SavedCluster:
        """Save the address of another cluster."""
        return self.save(
            SavedCluster(key=_key(name), name=name, address=address, is_read_only=is_read_only, properties_file=properties_file)
        )

    def duplicate(self, entry: SavedCluster, name: str, progress: Progress = lambda done, total: None) -> SavedCluster:
        """Save a copy of a cluster with all its records; of an attached one, a copy of the entry.

        :raises HostError: when the cluster is in use.
        """
        if entry.options is None:
            return self.attach(name, entry.address, is_read_only=entry.is_read_only, properties_file=entry.properties_file)
        copy = self._new(name, entry.options, entry.preset)
        assert entry.folder is not None and copy.folder is not None
        copy_cluster(entry.folder, copy.folder, progress)
        return self.save(copy)

    def delete(self, entry: SavedCluster, *, with_files: bool) -> bool:
        """Forget a cluster. Returns whether its folder had to stay because of other files. The default cluster stays in the list.

        :raises HostError: when its files are to be deleted, and are in use or not KafkaLab's.
        """
        is_left = with_files and entry.folder is not None and delete_cluster(entry.folder)
        self._path(entry).unlink(missing_ok=True)
        return is_left

    def delete_all(self) -> list[str]:
        """Forget all clusters, and delete those in folders that KafkaLab has chosen. Returns a message for each that had to stay."""
        entries, problems = self.read()
        for entry in entries:
            try:
                self.delete(entry, with_files=self.has_made(entry))
            except HostError as e:
                problems.append(str(e))
            except OSError as e:
                problems.append(f"{e.filename}: {e.strerror}")
        for folder in (self._directory, self._folders):
            with suppress(OSError):  # It has other files, or is not there.
                folder.rmdir()
        return problems

    def note_opened(self, entry: SavedCluster) -> None:
        """Remember that a cluster was opened, and with which options.

        A command line replaces neither the options of a preset nor those that the user has edited in the file. Its Kafka
        version is for one start: saved, it would go on limiting clients.
        """
        stored = next((one for one in self.entries() if one.key == entry.key), None)
        if entry.options is not None:
            version = None if stored is None or stored.options is None else stored.options.kafka_version
            entry = replace(entry, options=replace(entry.options, kafka_version=version))
        stored = stored or entry
        if not stored.preset and stored.noted_digest in ("", digest_of(stored)):
            stored = replace(stored, options=entry.options, noted_digest=digest_of(entry))
        self.save(replace(stored, properties_file=entry.properties_file, opened_ms=int(time.time() * 1000)))

    def save(self, entry: SavedCluster) -> SavedCluster:
        """Write an entry, and return it. Only the user can read the file, as broker settings may contain passwords.

        A file that is damaged or has a newer format is not replaced.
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

    def has_made(self, entry: SavedCluster) -> bool:
        """Whether KafkaLab chose the cluster's folder, not the user."""
        return entry.folder in (self.default_folder, self.default_folder.with_name(ZOOKEEPER), self._folder_for(entry.key))

    def _new(self, name: str, options: ClusterOptions, preset: str) -> SavedCluster:
        key = _key(name)
        return SavedCluster(key=key, name=name, options=replace(options, data_dir=self._folder_for(key)), preset=preset)

    def _folder_for(self, key: str) -> Path:
        return self._folders / key

    def _path(self, entry: SavedCluster) -> Path:
        return self._directory / f"{entry.key}.json"


def _key(name: str, suffix: str = "") -> str:
    """A file name that is valid on all systems, and in which the cluster's first name can be recognized."""
    slug = re.sub(r"[^a-z0-9]+", "-", name.lower())[:SLUG_LENGTH_MAX].strip("-")
    return f"{slug or 'cluster'}-{suffix or secrets.token_hex(4)}"

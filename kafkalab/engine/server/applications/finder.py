"""Looks up client processes on a background thread shared by all nodes in this process."""

import logging
import threading
from collections.abc import Callable, Collection
from enum import Enum, auto
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.engine.server.applications.programs import ContainedProcess, NameClaims
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.telemetry.identity import UNIDENTIFIED, ClientIdentity

if TYPE_CHECKING:
    from kafkalab.engine.server.applications.owners import Description, ProcessDescriber

log = logging.getLogger(__name__)

KNOWN_PIDS_MAX: Final = 16


class FoundProcess(NamedTuple):
    identity: ClientIdentity
    framework: str = ""
    contained: ContainedProcess | None = None
    """Set instead of the other fields if the process is in another network namespace."""
    has_given_name: bool = False


class Miss(Enum):
    """Why a lookup returned no process."""

    NOT_FOUND = auto()
    """The socket has been closed, or its owner is a proxy or cannot be seen."""
    FAILED = auto()
    """The search was skipped or raised an error. Another attempt may succeed."""


OnFound = Callable[[FoundProcess | Miss], None]


class _Lookup(NamedTuple):
    client: ClientSocket
    names_dir: Path | None
    forwarded_port: int | None


class ProcessFinder:
    """Finds the processes that own client sockets, handling all pending lookups in one batch.

    The background thread runs only while lookups are pending, so it does not need to be shut down.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._waiting: list[tuple[_Lookup, OnFound]] = []
        self._is_running = False
        self._is_loaded = False
        self._known_pids: list[int] = []
        """The processes that connected most recently, newest first."""
        self._describer: ProcessDescriber | None = None

    def preload(self) -> None:
        """Import psutil ahead of time on the background thread. If it were imported on the first lookup, a short-lived client could exit
        before its process was identified.
        """
        if not self._is_loaded:
            self._start()

    def find(self, client: ClientSocket, names_dir: Path | None, on_found: OnFound, *, forwarded_port: int | None = None) -> None:
        """Start looking up the process that owns a client socket.

        ``on_found`` is called on the background thread.

        :param names_dir: the directory of the cluster's :class:`NameClaims`.
        :param forwarded_port: a process that listens on this port is a proxy.
        """
        with self._lock:
            self._waiting.append((_Lookup(client, names_dir, forwarded_port), on_found))
        self._start()

    def _start(self) -> None:
        with self._lock:
            if not self._is_running:
                threading.Thread(target=self._run, name="kafkalab-process-lookup", daemon=True).start()
                self._is_running = True

    def _run(self) -> None:
        while True:
            with self._lock:
                batch, self._waiting = self._waiting, []
                if not batch and self._is_loaded:
                    self._is_running = False
                    return
            try:
                found = self._identify({lookup for lookup, _ in batch if lookup.client.is_local})
                found |= _find_contained({lookup for lookup, _ in batch if not lookup.client.is_local})
            except Exception:
                log.exception("could not look up the processes of %d connections", len(batch))
                found = {}
            self._is_loaded = True
            for lookup, on_found in batch:
                on_found(found.get(lookup, Miss.FAILED))

    def _identify(self, lookups: Collection[_Lookup]) -> dict[_Lookup, FoundProcess | Miss]:
        from kafkalab.engine.server.applications.owners import ProcessDescriber, find_owners, is_forwarder
        from kafkalab.engine.server.applications.run_clients import RunClients

        describer = self._describer = self._describer or ProcessDescriber()
        owners = find_owners({lookup.client for lookup in lookups}, self._known_pids) if lookups else {}
        if owners is None:
            return {}
        descriptions = {pid: describer.describe(pid) for pid in set(owners.values())}
        self._known_pids = list(dict.fromkeys([*descriptions, *self._known_pids]))[:KNOWN_PIDS_MAX]
        found: dict[_Lookup, FoundProcess | Miss] = dict.fromkeys(lookups, Miss.NOT_FOUND)
        for lookup in lookups:
            if (pid := owners.get(lookup.client)) is not None and (description := descriptions[pid]) is not None:
                if lookup.forwarded_port is not None and is_forwarder(pid, lookup.client, lookup.forwarded_port):
                    continue
                if description.start_id and lookup.names_dir is not None:
                    RunClients(lookup.names_dir).add(description.start_id, pid)
                if description.given_name:
                    identity = ClientIdentity(description.given_name, str(pid), "process", description.program.name)
                else:
                    identity = ClientIdentity(_claim_name(description, lookup.names_dir), str(pid), "process", description.wrapper)
                found[lookup] = FoundProcess(identity, description.framework, has_given_name=bool(description.given_name))
        return found


def _claim_name(description: Description, names_dir: Path | None) -> str:
    if names_dir is None:
        return description.program.name
    claims = NameClaims(names_dir)
    name = claims.name_of(description.program)
    if description.wrapper:
        claims.add_alias(name, description.wrapper)
    return name


def _find_contained(lookups: Collection[_Lookup]) -> dict[_Lookup, FoundProcess | Miss]:
    from kafkalab.engine.server.applications.container_processes import find_contained

    processes = find_contained({lookup.client: lookup.forwarded_port or lookup.client.server_port for lookup in lookups})
    return {
        lookup: FoundProcess(UNIDENTIFIED, contained=processes[lookup.client]) if lookup.client in processes else Miss.NOT_FOUND
        for lookup in lookups
    }


PROCESS_FINDER: Final = ProcessFinder()

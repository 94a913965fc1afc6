"""Looks up client processes on a background thread shared by all nodes in this process."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable, Collection
from typing import Final

from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.telemetry.identity import NAME_LENGTH_MAX, ClientIdentity

log = logging.getLogger(__name__)

KNOWN_PIDS_MAX: Final = 16

OnFound = Callable[[ClientIdentity | None], None]


class ProcessFinder:
    """Finds the processes that own client sockets, handling all pending lookups in one batch.

    The background thread runs only while lookups are pending, so it does not need to be shut down.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._waiting: list[tuple[ClientSocket, OnFound]] = []
        self._is_running = False
        self._is_loaded = False
        self._known_pids: list[int] = []
        """The processes that connected most recently, newest first."""

    def preload(self) -> None:
        """Import psutil ahead of time on the background thread. If it were imported on the first lookup, a short-lived client could exit
        before its process was identified.
        """
        if not self._is_loaded:
            self._start()

    def find(self, client: ClientSocket, on_found: OnFound) -> None:
        """Start looking up the process that owns a client socket.

        ``on_found`` is called on the background thread. The callback receives None if no usable process is found.
        """
        with self._lock:
            self._waiting.append((client, on_found))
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
                identities = self._identify({client for client, _ in batch})
            except Exception:
                # If the process lookup fails, serve the clients anyway. Their process names are unknown, so they get fallback names.
                log.exception("could not look up the processes of %d connections", len(batch))
                identities = {}
            self._is_loaded = True
            for client, on_found in batch:
                on_found(identities.get(client))

    def _identify(self, sockets: Collection[ClientSocket]) -> dict[ClientSocket, ClientIdentity]:
        from kafkalab.engine.server.applications.owners import find_owners, name_of

        owners = find_owners(sockets, self._known_pids) if sockets else {}
        # Replace any bytes in the file name that are not valid UTF-8, because telemetry recordings cannot store them.
        names = {pid: name_of(pid)[:NAME_LENGTH_MAX].encode(errors="replace").decode() for pid in set(owners.values())}
        self._known_pids = list(dict.fromkeys([*names, *self._known_pids]))[:KNOWN_PIDS_MAX]
        return {client: ClientIdentity(names[pid], str(pid)) for client, pid in owners.items() if names[pid]}


PROCESS_FINDER: Final = ProcessFinder()

"""Chooses the services' ports if the user has not set ``PORT``."""

import threading
from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from kafkalab.cluster.plan.ports import is_port_free
from kafkalab.common.endpoints import LOCALHOST

FIRST_PORT: Final = 5_000
PORT_STEP: Final = 100


class DefaultPorts:
    """The ports of one ``up``. Each is chosen once, so that a service keeps its port when it restarts. Threads can share it."""

    def __init__(self, chosen: Mapping[int, int] = MappingProxyType({})) -> None:
        self.chosen = dict(chosen)
        """The port that is used for each usual one."""
        # A check binds the port, so a second check at the same time would find it taken.
        self._lock = threading.Lock()

    def instead_of(self, usual: int) -> int:
        """Return a service's usual port, or the next free one if that was taken. On macOS, AirPlay Receiver has port 5000."""
        with self._lock:
            if usual not in self.chosen:
                candidates = range(usual, usual + PORT_STEP)
                self.chosen[usual] = next((port for port in candidates if is_port_free(LOCALHOST, port)), usual)
            return self.chosen[usual]

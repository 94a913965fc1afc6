"""Options and configs for a cluster's ZooKeeper ensemble."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.common.endpoints import LOCALHOST, LOOPBACK, ZOOKEEPER_LISTENER, Endpoint, is_wildcard
from kafkalab.common.texts import translatable

ENSEMBLE_SIZES: Final = (1, 3, 5)
"""The supported ensemble sizes. Even sizes are excluded, because they tolerate no more failures than the next smaller odd size."""
FIRST_ZOOKEEPER_ID: Final = 201
DEFAULT_ZOOKEEPER_PORT: Final = 2181
CLIENT_ADDRESS: Final = "clientPortAddress"
SERVER_KEYS: Final = frozenset(
    {
        "tickTime",
        "initLimit",
        "syncLimit",
        "minSessionTimeout",
        "maxSessionTimeout",
        "snapCount",
        "autopurge.snapRetainCount",
        "jute.maxbuffer",
        CLIENT_ADDRESS,
    }
)
"""Configs that apply to ZooKeeper servers instead of brokers."""
SERVER_DEFAULTS: Final[Mapping[str, str]] = {"tickTime": "250", "initLimit": "40", "syncLimit": "8", "maxSessionTimeout": "60000"}
"""The default ZooKeeper server configs. With these values, followers give up on an unresponsive leader after 2 s, as KRaft voters do."""


@dataclass(frozen=True, slots=True)
class EnsembleOptions:
    """The number of ZooKeeper servers and their client address. The number is 0 for a KRaft cluster."""

    size: int = 0
    port: int = 0
    """The client port of the first server. The other servers use consecutive ports.

    If the port is 0, the servers reuse their previous ports or pick free ones.
    """
    host: str = LOCALHOST

    def check(self, *, combined: bool) -> None:
        """Validate the options.

        :raises HostError: if an option is invalid.
        """
        if not self.size:
            if self.port:
                raise HostError(translatable("A ZooKeeper port can only be set in ZooKeeper mode. Add --zookeeper 1, 3 or 5."))
            return
        if self.size not in ENSEMBLE_SIZES:
            raise HostError(translatable("The number of ZooKeeper nodes must be 1, 3 or 5, not {count}.").format(count=self.size))
        if combined:
            raise HostError(translatable("Combined nodes require KRaft mode. In ZooKeeper mode, one of the brokers is elected controller."))
        if not 0 <= self.port <= PORT_MAX - self.size + 1:
            text = translatable("Invalid ZooKeeper port {port}. With {count} nodes, use a port up to {limit}, or 0 to pick free ports.")
            raise HostError(text.format(port=self.port, count=self.size, limit=PORT_MAX - self.size + 1))

    def client_listener(self, port: int) -> Endpoint:
        """Return a server's client listener, including the address that local brokers connect to."""
        told = LOOPBACK if self.host == LOCALHOST or is_wildcard(self.host) else self.host
        return Endpoint(ZOOKEEPER_LISTENER, self.host, port, (told, port))


NO_ENSEMBLE: Final = EnsembleOptions()

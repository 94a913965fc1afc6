"""ZooKeeper's four-letter commands.

A client sends the command instead of a handshake. The server responds with plain text and closes the connection.
"""

from collections.abc import Callable
from typing import Final

from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.version import __version__

WORD_BYTES: Final = 4
SERVER_VERSION: Final = f"3.8.4-KafkaLab-{__version__}"
"""The version that the server reports. Clients parse the part before the first dash as the ZooKeeper release number."""
_NOT_SERVED: Final = frozenset(b"cons crst dirs dump gtmk hash srst stmk wchc wchp wchs".split())


def _metrics(server: ZkServerState) -> dict[str, object]:
    counters = server.counters
    return {
        "version": SERVER_VERSION,
        "server_state": "standalone" if server.is_standalone else "leader" if server.is_leader else "follower",
        "min_latency": int(counters.latency_min_ms),
        "avg_latency": round(counters.latency_sum_ms / max(1, counters.answered), 4),
        "max_latency": int(counters.latency_max_ms),
        "packets_received": counters.received,
        "packets_sent": counters.sent,
        "num_alive_connections": len(server.clients),
        "outstanding_requests": sum(len(client.in_flight) for client in server.clients),
        # Add 1 to match Apache ZooKeeper, which counts the root znode twice.
        "znode_count": len(server.tree.nodes) + 1,
    }


def _srvr(server: ZkServerState, clients: str = "") -> str:
    text = (
        "Zookeeper version: {version}\n{clients}Latency min/avg/max: {min_latency}/{avg_latency}/{max_latency}\n"
        "Received: {packets_received}\nSent: {packets_sent}\nConnections: {num_alive_connections}\n"
        "Outstanding: {outstanding_requests}\nZxid: {zxid:#x}\nMode: {server_state}\nNode count: {znode_count}\n"
    )
    return text.format(clients=clients, zxid=server.zab.applied_zxid, **_metrics(server))


def _stat(server: ZkServerState) -> str:
    lines = [
        f" /{client.address}[{int(bool(client.session_id))}](queued={len(client.in_flight)},recved={client.received},sent={client.sent})\n"
        for client in server.clients
    ]
    return _srvr(server, f"Clients:\n{''.join(lines)}\n")


def _mntr(server: ZkServerState) -> str:
    figures = _metrics(server) | {
        "watch_count": len(server.watches),
        "ephemerals_count": sum(map(len, server.tree.ephemerals.values())),
        "approximate_data_size": sum(len(path) + len(node.data or b"") for path, node in server.tree.nodes.items()),
        "global_sessions": len(server.sessions),
    }
    if server.is_leader and not server.is_standalone:
        figures["synced_followers"] = len(server.zab.synced_followers)
    return "".join(f"zk_{name}\t{value}\n" for name, value in figures.items())


def _conf(server: ZkServerState) -> str:
    settings = server.settings
    return (
        f"tickTime={settings.zab.tick_ms:.0f}\nminSessionTimeout={settings.session_timeout_min_ms}\n"
        f"maxSessionTimeout={settings.session_timeout_max_ms}\nserverId={server.node_id}\n"
        f"initLimit={settings.zab.init_limit}\nsyncLimit={settings.zab.sync_limit}\n"
    )


_ALWAYS: Final = {b"ruok": "imok", b"envi": f"Environment:\nzookeeper.version={SERVER_VERSION}\n"}
_WHILE_SERVING: Final[dict[bytes, Callable[[ZkServerState], str]]] = {b"srvr": _srvr, b"stat": _stat, b"mntr": _mntr, b"conf": _conf}
WORDS: Final = frozenset({b"isro", *_ALWAYS, *_WHILE_SERVING, *_NOT_SERVED})


def run_four_letter_command(word: bytes, server: ZkServerState) -> str:
    """Return the response to a four-letter command in ``WORDS``. Monitoring scripts depend on the exact wording."""
    if word in _NOT_SERVED:
        return f"{word.decode()} is not executed because it is not in the whitelist.\n"
    if word == b"isro":
        return "rw" if server.is_serving else "null"
    if word in _ALWAYS:
        return _ALWAYS[word]
    return _WHILE_SERVING[word](server) if server.is_serving else "This ZooKeeper instance is not currently serving requests\n"

"""Starts a single ZooKeeper server from its ``zookeeper.properties`` or ``zoo.cfg``, as Apache ZooKeeper does."""

import logging
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from kafkalab.cluster.plan.ensemble import CLIENT_ADDRESS, SERVER_KEYS, EnsembleOptions
from kafkalab.cluster.plan.listeners import checked_host
from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.common.endpoints import LOCALHOST, ZOOKEEPER_PEER_LISTENER, Endpoint
from kafkalab.common.text_files import decode_text
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.zookeeper.ensemble.server.settings import ZooKeeperSettings

_log = logging.getLogger(__name__)

STANDALONE_ID: Final = 1
SERVER_ID_MAX: Final = 255
"""The highest valid server id. The server id must fit in the first byte of a session id."""
_HOST: Final = r"\[[\w:.%]+\]|[\w.-]+"
_SERVER: Final = re.compile(
    rf"(?P<host>{_HOST}):(?P<port>\d+):\d+(?::(?P<kind>participant|observer))?(?:;(?:(?P<client_host>{_HOST}):)?(?P<client_port>\d+))?",
    re.ASCII,
)
_READ_HERE: Final = re.compile(r"dataDir|clientPort|server\..*")
_IGNORED_CONFIGS: Final = {"maxClientCnxns": "0", "admin.enableServer": "false", "4lw.commands.whitelist": "*"}
"""The configs that this server ignores. The server always behaves as if they had the values given here. Kafka's sample config file sets the
first two.
"""
_UNSUPPORTED_SECURITY_CONFIGS: Final = re.compile(
    r"secureClientPort|sslQuorum|requireClientAuthScheme|sessionRequireClientSASLAuth|enforce\.auth\.enabled|quorum\.auth\.enableSasl"
)


def single_zookeeper_spec(settings: Mapping[str, str]) -> NodeSpec:
    """Build the server spec from the config and the ``myid`` file, without writing anything.

    :raises ConfigError: if a config is missing or invalid.
    :raises HostError: if a host is invalid.
    """
    _check_unused({key: value for key, value in settings.items() if key not in SERVER_KEYS and not _READ_HERE.fullmatch(key)})
    ZooKeeperSettings.parse(settings)
    if not settings.get("dataDir"):
        raise ConfigError("dataDir", None, "dataDir is not set")
    data_dir = Path(settings["dataDir"]).absolute()
    servers = {_server_id(key): _server(key, value) for key, value in settings.items() if key.startswith("server.")}
    # As in ZooKeeper, a single server.N line means a standalone server.
    node_id = _own_id(data_dir, servers) if len(servers) > 1 else next(iter(servers), STANDALONE_ID)
    own = servers[node_id].groupdict() if servers else {}
    host = checked_host(CLIENT_ADDRESS, settings.get(CLIENT_ADDRESS) or own.get("client_host") or LOCALHOST)
    port = settings.get("clientPort") or own.get("client_port")
    if not port:
        raise ConfigError("clientPort", None, "clientPort is not set. Kafka's zookeeper.properties has clientPort=2181.")
    listeners = [EnsembleOptions(host=host).client_listener(_port("clientPort", port))]
    ensemble = {server_id: (match["host"].strip("[]"), _port(f"server.{server_id}", match["port"])) for server_id, match in servers.items()}
    if len(ensemble) > 1:
        listeners.append(Endpoint.at(ZOOKEEPER_PEER_LISTENER, *ensemble[node_id]))
    return NodeSpec(
        node_id=node_id,
        roles=frozenset({ZOOKEEPER}),
        data_dir=data_dir,
        cluster_id="",
        host=host,
        broker_port=None,
        controller_port=None,
        voters={},
        config={key: value for key, value in settings.items() if key in SERVER_KEYS},
        listeners=tuple(listeners),
        ensemble=ensemble if len(ensemble) > 1 else {},
    )


def _check_unused(settings: Mapping[str, str]) -> None:
    for key, value in settings.items():
        if _UNSUPPORTED_SECURITY_CONFIGS.fullmatch(key) and value.lower() not in ("", "false"):
            raise ConfigError(
                key, value, f"{key} cannot be set: KafkaLab's ZooKeeper does not support TLS or SASL, so it would accept all clients."
            )
    if unused := sorted(key if key.isprintable() else repr(key) for key, value in settings.items() if _IGNORED_CONFIGS.get(key) != value):
        _log.warning("these configs have no effect on KafkaLab's ZooKeeper: %s", ", ".join(unused))


def _server_id(key: str) -> int:
    text = key.removeprefix("server.")
    if not re.fullmatch(r"[0-9]{1,3}", text) or int(text) > SERVER_ID_MAX:
        raise ConfigError(key, None, f"{key!r}: the server id must be a number no greater than {SERVER_ID_MAX}.")
    return int(text)


def _server(key: str, value: str) -> re.Match[str]:
    if (match := _SERVER.fullmatch(value)) is None:
        raise ConfigError(key, value, f"{key}: {value!r} does not have the form HOST:PORT:PORT or HOST:PORT:PORT;CLIENT_PORT.")
    if match["kind"] == "observer":
        raise ConfigError(key, value, f"{key}: KafkaLab's ZooKeeper does not support observers.")
    return match


def _port(key: str, text: str) -> int:
    if not re.fullmatch(r"[0-9]{1,5}", text) or not 0 < int(text) <= PORT_MAX:
        raise ConfigError(key, text, f"{key}: {text!r} is not a port from 1 to {PORT_MAX}.")
    return int(text)


def _own_id(data_dir: Path, servers: Mapping[int, object]) -> int:
    path = data_dir / "myid"
    try:
        text = decode_text(path.read_bytes(), "replace").strip()
    except OSError as e:
        raise ConfigError("dataDir", None, f"myid file is missing: write this server's id into {path} ({e.strerror}).") from e
    if text not in map(str, servers):
        raise ConfigError("dataDir", None, f"My id {text[:20]!r} not in the peer list: the id in {path} must match a server.N entry.")
    return int(text)

"""Determines which machines can connect to a cluster, and which addresses they use."""

from collections.abc import Mapping
from contextlib import suppress
from types import MappingProxyType

from kafkalab.cluster.plan.layout import ClusterPlan
from kafkalab.cluster.plan.listeners import OWN_TLS_LISTENER, PLAINTEXT
from kafkalab.cluster.plan.own_addresses import network_address
from kafkalab.common.bind_addresses import bind_addresses
from kafkalab.common.endpoints import Endpoint, ListenerReach, address_text, is_loopback, is_wildcard


def reach_of(cluster: ClusterPlan, protocols: Mapping[str, str] = MappingProxyType({})) -> tuple[ListenerReach, ...]:
    """Describe how clients can reach each user-facing listener. There is one entry per listener name, covering all brokers. The first entry
    has the address that local clients use.
    """
    by_name: dict[str, list[Endpoint]] = {}
    for node in cluster.brokers:
        for listener in node.broker_listeners:
            by_name.setdefault(listener.name, []).append(listener)
    relay_endpoints = [each for node in cluster.brokers for each in node.relay_endpoints if not is_loopback(each.advertised[0])]
    return tuple(
        ListenerReach(
            name=name,
            host=listeners[0].host,
            bootstrap_servers=",".join(address_text(*listener.advertised) for listener in listeners if listener.advertised is not None),
            is_wide=_is_exposed(listeners[0].host),
            serves_this_machine=listeners[0].serves_this_machine,
            protocol=protocols.get(name, PLAINTEXT),
            relayed_servers=",".join(address_text(*each.advertised) for each in relay_endpoints if each.listener == name),
        )
        for name, listeners in by_name.items()
        if name != OWN_TLS_LISTENER
    )


def warning_of_reach(cluster: ClusterPlan, protocols: Mapping[str, str] = MappingProxyType({})) -> str:
    """Return a warning if other machines can connect to a plaintext listener, or an empty string otherwise."""
    said = []
    for reach in reach_of(cluster, protocols):
        if reach.is_wide and reach.protocol == PLAINTEXT:
            where = "all addresses of this machine" if is_wildcard(reach.host) else reach.host
            first, *others = reach.bootstrap_servers.split(",")
            told = f"advertises {first}{', …' if others else ''}" if first else "advertises no address"
            is_chosen = is_wildcard(reach.host) and reach.bootstrap_servers.startswith(f"{network_address()}:")
            said.append(f"{reach.name} listens on {where} and {told}{' (change this with --advertised-host)' if is_chosen else ''}")
    quorum = [node.controller_listener for node in cluster.controllers if node.controller_listener is not None]
    if quorum and _is_exposed(quorum[0].host) and protocols.get(quorum[0].name, PLAINTEXT) == PLAINTEXT:
        said.append("controllers listen there too" if said else f"controllers listen on {quorum[0].host}")
    if cluster.zookeepers and _is_exposed(host := cluster.zookeepers[0].listeners[0].host):
        said.append(f"ZooKeeper listens on {'all addresses of this machine' if is_wildcard(host) else host}")
    return f"Other machines can connect without authentication or encryption: {'; '.join(said)}." if said else ""


def _is_exposed(host: str) -> bool:
    with suppress(OSError):
        return not all(is_loopback(address) for address in bind_addresses(host))
    return True

"""Derives ``listeners`` from the brokers' advertised addresses, as Confluent's Docker image does.

The derived listeners bind to loopback unless ``--host`` is given. Unlike Docker, KafkaLab does not map ports, so each listener binds to its
advertised port.
"""

import logging
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from kafkalab.cluster.plan.listeners import (
    ADVERTISED,
    BETWEEN_BROKERS,
    LISTENERS,
    PLAINTEXT,
    PROTOCOL_BETWEEN_BROKERS,
    PROTOCOLS,
    SASL_SSL,
    Named,
    checked_host,
    controller_names,
    endpoints_in,
    listener_prefix,
    listeners_text,
    protocol_map,
)
from kafkalab.common.endpoints import LOCALHOST, is_loopback, is_wildcard

_log = logging.getLogger(__name__)

_HOST_BY_COMMAND: Final = re.compile(r"(?<=://)(?:_\{\w+\}|\$\([^,]*\)|\$\{?\w+\}?)(?=:)")
"""Matches a host placeholder, such as ``_{HOSTNAME_COMMAND}``, that a container's startup script would replace with a command's output.
KafkaLab never runs the command.
"""


def lacks_listeners(config: Mapping[str, str]) -> bool:
    """Whether the brokers advertise a listener that is neither defined in the config nor one of the default listeners."""
    return LISTENERS not in config and {listener.name for listener in _broker_listeners(config, ADVERTISED)} not in (
        set(),
        {PLAINTEXT},
        {SASL_SSL},
    )


def has_listeners(config: Mapping[str, str]) -> bool:
    """Whether the config specifies any listener."""
    return LISTENERS in config or ADVERTISED in config


def with_derived_listeners(config: Mapping[str, str], *, host: str | None, advertised_host: str | None) -> dict[str, str]:
    """Return a copy of the config that has a listener for every advertised listener. The ``host`` and ``advertised_host`` overrides are
    then applied to the listeners.

    KafkaLab sets up its own listeners for traffic between nodes, so the container's configs for those listeners are dropped.

    :raises ConfigError: if a listener is malformed.
    :raises HostError: if ``host`` or ``advertised_host`` is invalid.
    """
    config = {key: _HOST_BY_COMMAND.sub("", value) if key in (LISTENERS, ADVERTISED) else value for key, value in config.items()}
    of_controllers = tuple(map(listener_prefix, controller_names(config)))
    replaced = (LISTENERS, ADVERTISED, BETWEEN_BROKERS, PROTOCOL_BETWEEN_BROKERS)
    kept = {key: value for key, value in config.items() if key not in replaced and not key.startswith(of_controllers)}
    bound_host = LOCALHOST if host is None else checked_host("host", host)
    told = _with_distinct_ports(_broker_listeners(config, ADVERTISED) or _broker_listeners(config, LISTENERS))
    told = _reachable(told, bound_host, None if advertised_host is None else checked_host("advertised host", advertised_host))
    if not told:
        return kept
    derived = {LISTENERS: listeners_text(replace(listener, host=bound_host) for listener in told), ADVERTISED: listeners_text(told)}
    derived |= _plaintext_map(config, told)
    _log.info("derived %s", " and ".join(map("=".join, derived.items())))
    return kept | derived


def _broker_listeners(config: Mapping[str, str], key: str) -> list[Named]:
    named = endpoints_in(config, key) if config.get(key, "").strip() else []
    return [listener for listener in named if listener.name not in controller_names(config)]


def _with_distinct_ports(told: Sequence[Named]) -> list[Named]:
    """Give each listener its own port.

    A container config can advertise port 9092 twice: once inside the container network and once on the host. The loopback listener keeps
    the port, and the other listeners move to free ports.
    """
    keepers = {listener.port: listener for listener in sorted(told, key=lambda candidate: is_loopback(candidate.host))}
    return [listener if keepers[listener.port] is listener else replace(listener, port=0) for listener in told]


def _reachable(told: Sequence[Named], bound_host: str, advertised_host: str | None) -> list[Named]:
    """Return the advertised listeners, replacing any host that clients could not connect to."""
    has_local = any(is_loopback(listener.host) for listener in told)
    if advertised_host is not None:
        has_others = not all(is_loopback(listener.host) for listener in told)
        return [listener if has_others and is_loopback(listener.host) else replace(listener, host=advertised_host) for listener in told]
    # Keep advertising the container host names in two cases: local clients already have another advertised address to use, or the listeners
    # are reachable from other machines.
    keeps_names = has_local or not is_loopback(bound_host)
    own = "" if is_wildcard(bound_host) else bound_host
    return [listener if keeps_names and not is_wildcard(listener.host) else replace(listener, host=own) for listener in told]


def _plaintext_map(config: Mapping[str, str], told: Sequence[Named]) -> dict[str, str]:
    """Use the PLAINTEXT security protocol for custom listener names such as PLAINTEXT_HOST, unless the config suggests that a listener
    should be secured.
    """
    names = [listener.name for listener in told]
    may_be_secured = re.search("ssl|tls|sasl|secur", " ".join([*names, *config]).lower())
    if PROTOCOLS in config or may_be_secured or set(names) <= protocol_map(config).keys():
        return {}
    return {PROTOCOLS: ",".join(f"{name}:{PLAINTEXT}" for name in names)}

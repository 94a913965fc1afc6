"""Derives ``listeners`` from the addresses that brokers advertise, as Confluent's image does.

The derived listeners are on loopback unless ``--host`` says otherwise. No port is mapped here, so each is on the port that it advertises.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from kafkalab.engine.cluster.plan.listeners import (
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
from kafkalab.engine.common.endpoints import LOCALHOST, is_loopback, is_wildcard

_log = logging.getLogger(__name__)

_HOST_BY_COMMAND: Final = re.compile(r"(?<=://)(?:_\{\w+\}|\$\([^,]*\)|\$\{?\w+\}?)(?=:)")
"""A host that an image's script fills in, such as ``_{HOSTNAME_COMMAND}``. No command is run here."""


def lacks_listeners(config: Mapping[str, str]) -> bool:
    """Whether brokers advertise listeners that neither the settings nor the defaults have."""
    return LISTENERS not in config and {one.name for one in _of_brokers(config, ADVERTISED)} not in (set(), {PLAINTEXT}, {SASL_SSL})


def has_listeners(config: Mapping[str, str]) -> bool:
    """Whether the settings name a listener at all."""
    return LISTENERS in config or ADVERTISED in config


def with_derived_listeners(config: Mapping[str, str], *, host: str | None, advertised_host: str | None) -> dict[str, str]:
    """The settings with a listener for each advertised one. The options are used up by this.

    Nodes reach each other through listeners that KafkaLab plans, so the container's settings for that are left out.

    :raises ConfigError: when a listener has another form.
    :raises HostError: when an option is no host.
    """
    config = {key: _HOST_BY_COMMAND.sub("", value) if key in (LISTENERS, ADVERTISED) else value for key, value in config.items()}
    of_controllers = tuple(map(listener_prefix, controller_names(config)))
    replaced = (LISTENERS, ADVERTISED, BETWEEN_BROKERS, PROTOCOL_BETWEEN_BROKERS)
    kept = {key: value for key, value in config.items() if key not in replaced and not key.startswith(of_controllers)}
    bound_host = LOCALHOST if host is None else checked_host("host", host)
    told = _on_own_ports(_of_brokers(config, ADVERTISED) or _of_brokers(config, LISTENERS))
    told = _reachable(told, bound_host, None if advertised_host is None else checked_host("advertised host", advertised_host))
    if not told:
        return kept
    derived = {LISTENERS: listeners_text(replace(one, host=bound_host) for one in told), ADVERTISED: listeners_text(told)}
    derived |= _plaintext_map(config, told)
    _log.info("derived %s", " and ".join(map("=".join, derived.items())))
    return kept | derived


def _of_brokers(config: Mapping[str, str], key: str) -> list[Named]:
    named = endpoints_in(config, key) if config.get(key, "").strip() else []
    return [one for one in named if one.name not in controller_names(config)]


def _on_own_ports(told: Sequence[Named]) -> list[Named]:
    """A container and its machine can both have port 9092. Here the listener for this machine keeps it, and the other takes a free one."""
    keepers = {one.port: one for one in sorted(told, key=lambda one: is_loopback(one.host))}
    return [one if keepers[one.port] is one else replace(one, port=0) for one in told]


def _reachable(told: Sequence[Named], bound_host: str, advertised_host: str | None) -> list[Named]:
    """The advertised addresses, changed where clients could not connect to them."""
    has_local = any(is_loopback(one.host) for one in told)
    if advertised_host is not None:
        has_others = not all(is_loopback(one.host) for one in told)
        return [one if has_others and is_loopback(one.host) else replace(one, host=advertised_host) for one in told]
    # A container's name stays beside an address for this machine, or where other machines can connect.
    keeps_names = has_local or not is_loopback(bound_host)
    own = "" if is_wildcard(bound_host) else bound_host
    return [one if keeps_names and not is_wildcard(one.host) else replace(one, host=own) for one in told]


def _plaintext_map(config: Mapping[str, str], told: Sequence[Named]) -> dict[str, str]:
    """A protocol for names such as PLAINTEXT_HOST, unless anything suggests that a listener is meant to be secured."""
    names = [one.name for one in told]
    may_be_secured = re.search("ssl|tls|sasl|secur", " ".join([*names, *config]).lower())
    if PROTOCOLS in config or may_be_secured or set(names) <= protocol_map(config).keys():
        return {}
    return {PROTOCOLS: ",".join(f"{name}:{PLAINTEXT}" for name in names)}

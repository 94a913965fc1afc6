"""Tells whether an address belongs to one of the user's KafkaLab clusters. A variable in a shell may just as well name a team's cluster."""

import json
import os
from collections.abc import Iterator
from typing import Final
from urllib.parse import urlsplit

from kafkalab.cluster.runs.environment import OWN_CLUSTER_VARIABLE
from kafkalab.lab.control.contract import TOKEN_VARIABLE, URL_VARIABLE
from kafkalab.lab.control.discovery import normalized_addresses, running_labs

RESPONSE_TIMEOUT_S: Final = 10.0


def is_own_cluster(bootstrap_servers: str) -> bool:
    """Whether all of the addresses belong to one cluster that ``kafkalab ps`` lists, or that KafkaLab started for this process."""
    wanted = normalized_addresses(bootstrap_servers)
    return any(wanted <= normalized_addresses(known) for known in _known_servers({_host_of(address) for address in wanted}))


def _known_servers(hosts: set[str]) -> Iterator[str]:
    """Yield the addresses of each cluster that may be on these hosts, starting with those that need no request."""
    if started := os.environ.get(OWN_CLUSTER_VARIABLE):
        yield started
    labs = running_labs()
    yield from (lab.bootstrap_servers for lab in labs)

    from kafkalab.cluster.plan.own_addresses import is_own_address

    # Only a cluster itself knows its other listeners, and the brokers that were added later.
    tokens = {lab.url: lab.token for lab in labs}
    if (url := os.environ.get(URL_VARIABLE)) and (token := os.environ.get(TOKEN_VARIABLE)):
        tokens[url] = token
    for url, token in tokens.items():
        # A cluster can advertise any name, also one that leads elsewhere from here.
        if all(host == _host_of(url) or is_own_address(host) for host in hosts):
            yield from _advertised_servers(url, token)


def _advertised_servers(url: str, token: str) -> list[str]:
    """Return the addresses for each of a cluster's listeners, or none if it does not respond."""
    from kafkalab.lab.control.client import ControlClient, ControlError

    try:
        with ControlClient(url, token).open("info", timeout_s=RESPONSE_TIMEOUT_S) as response:
            return list(json.load(response)["listeners"].values())
    except ControlError, ValueError, KeyError, TypeError, AttributeError:
        return []


def _host_of(address: str) -> str:
    try:
        return urlsplit(address if "://" in address else f"//{address}").hostname or ""
    except ValueError:
        return ""

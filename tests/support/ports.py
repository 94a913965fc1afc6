"""Gives each test process ports that no other test process uses, also when several test runs share the machine.

A process owns two ranges. Tests take the ports that they name themselves from the lower one. Clusters, including those in child processes,
pick free ports from the upper one, which is also where a broker's default internal port lies when its client port is in the lower one.
Both are below the ephemeral range, so that no outgoing connection takes a port before its server starts.
"""

import atexit
import itertools
import os
import socket
from collections.abc import Iterator
from functools import cache
from typing import Final

from kafkalab.cluster.plan.ports import PORT_RANGE_VARIABLE, is_port_free

HOST: Final = "127.0.0.1"
RANGE_SIZE: Final = 700
FIRST_PORTS: Final = range(10_100, 20_000 - RANGE_SIZE, RANGE_SIZE)
UPPER_OFFSET: Final = 10_000


@cache
def own_ports() -> range:
    """Claim a lower range by binding its first port until the process exits. If all ranges are claimed, share one."""
    for first in FIRST_PORTS:
        claim = socket.socket()
        try:
            claim.bind((HOST, first))
        except OSError:
            claim.close()
        else:
            atexit.register(claim.close)
            break
    else:
        first = FIRST_PORTS[os.getpid() % len(FIRST_PORTS)]
    return range(first + 1, first + RANGE_SIZE)


def keep_clusters_in_own_ports() -> None:
    """Make the clusters of this process and its children pick their ports from the upper range."""
    ports = own_ports()
    os.environ[PORT_RANGE_VARIABLE] = f"{ports[0] + UPPER_OFFSET}-{ports[-1] + UPPER_OFFSET}"


@cache
def _in_turn() -> Iterator[int]:
    return itertools.cycle(own_ports())


def free_port(count: int = 1) -> int:
    """Return the first of ``count`` consecutive free ports. A port is returned again only after all others have been."""
    for _ in own_ports():
        ports = list(itertools.islice(_in_turn(), count))
        if ports[-1] - ports[0] == count - 1 and all(is_port_free(HOST, port, unused=True) for port in ports):
            return ports[0]
    raise RuntimeError("no port is free")

"""Manages the network faults injected between nodes, and between clients and nodes."""

import math
import threading
import time
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from typing import Any

from kafkalab.cluster.command import CLIENTS_NAME, Party
from kafkalab.cluster.errors import HostError, InvalidArgument
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.faults.network import CLIENTS, LinkFault
from kafkalab.engine.telemetry.events import LinkCut, LinkHealed, LinkImpaired
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import LinksKey, LinksLevel, LinkState


class LinkControl:
    """Stores the injected network faults, passes them to the affected nodes and reports them as telemetry.

    :param node_ids: returns the ids of all nodes.
    :param apply: called with a node's id when that node's faults change. It blocks until the node has applied the faults.
    :param zookeeper_ids: returns the node ids that the ``zookeeper`` endpoint expands to.
    """

    def __init__(
        self,
        hub: TelemetryHub,
        node_ids: Callable[[], Collection[int]],
        apply: Callable[[int], None],
        cause: str,
        zookeeper_ids: Callable[[], Collection[int]] = tuple,
    ) -> None:
        self._hub = hub
        self._node_ids = node_ids
        self._zookeeper_ids = zookeeper_ids
        self._apply = apply
        self._cause = cause
        self._faults: dict[tuple[int, int], LinkFault] = {}
        # Serializes network fault commands. Otherwise, their updates could reach a node out of order and leave it with stale faults.
        self._commands = threading.Lock()

    def of(self, node_id: int) -> tuple[LinkFault, ...]:
        """Return the faults on all network links to or from a node."""
        return tuple(fault for fault in list(self._faults.values()) if fault.touches(node_id))

    def is_cut_from_clients(self, node_id: int) -> bool:
        """Whether network traffic between clients and a node is blocked in either direction."""
        faults = (self._faults.get(direction) for direction in ((CLIENTS, node_id), (node_id, CLIENTS)))
        return any(fault is not None and fault.is_cut for fault in faults)

    def isolate(self, a: Party, b: Party | None) -> None:
        """Cut the link between ``a`` and ``b`` in both directions. If ``b`` is omitted, isolate ``a`` from all other nodes."""
        ends = self._ends(a)
        apart = [(end, other) for end in ends for other in self._node_ids() if other not in ends]
        self._change(apart if b is None else self._pairs(a, b), both_ways=True, is_cut=True)

    def cut(self, a: Party, b: Party) -> None:
        """Block a network link in one direction."""
        self._change(self._pairs(a, b), both_ways=False, is_cut=True)

    def delay(self, a: Party, b: Party, ms: float, jitter: float, *, one_way: bool) -> None:
        """Add latency to a network link."""
        if not (ms >= 0 and 0 <= jitter < math.inf):
            raise InvalidArgument(translatable("A delay must be 0 ms or more, not {ms:g} ± {jitter:g} ms.").format(ms=ms, jitter=jitter))
        self._change(self._pairs(a, b), both_ways=not one_way, delay_ms=float(ms), jitter_ms=float(jitter))

    def lose(self, a: Party, b: Party, probability: float, *, one_way: bool) -> None:
        """Simulate packet loss with retransmission."""
        if not 0 <= probability <= 1:
            raise InvalidArgument(
                translatable("The probability must be between 0 and 1, not {probability:g}.").format(probability=probability)
            )
        self._change(self._pairs(a, b), both_ways=not one_way, loss=float(probability))

    def slow(self, a: Party, b: Party, bytes_per_second: float, *, one_way: bool) -> None:
        """Limit the bandwidth of a network link."""
        if not bytes_per_second >= 0:
            raise InvalidArgument(
                translatable("Invalid rate {rate:g}. Use at least 1 byte per second, or 0 for no limit.").format(rate=bytes_per_second)
            )
        self._change(self._pairs(a, b), both_ways=not one_way, bytes_per_second=float(bytes_per_second))

    def heal(self, a: Party | None, b: Party | None) -> None:
        """Clear network faults. Depending on the arguments, this heals the link between two endpoints, all of one endpoint's links, or
        every link in the cluster.
        """
        parties = [frozenset(self._ends(party)) for party in (a, b) if party is not None]
        with self._commands:
            healed = [direction for direction in self._faults if _connects(direction, parties)]
            for direction in healed:
                del self._faults[direction]
            # Take the timestamp before applying the fault. Nodes react immediately, and their events must not appear to precede the fault.
            at_ms = time.time() * 1000
            self._tell(healed)
            for source, target in sorted({(min(direction), max(direction)) for direction in healed}):
                self._hub.emit(LinkHealed(at_ms=at_ms, node_id=-1, source=source, target=target, cause=self._cause))

    # --- inside ----------------------------------------------------------------------------------------

    def _ends(self, party: Party) -> Collection[int]:
        if party == CLIENTS_NAME:
            return (CLIENTS,)
        if party == ZOOKEEPER:
            if not (servers := self._zookeeper_ids()):
                raise HostError(translatable("This cluster does not use ZooKeeper."))
            return servers
        known = self._node_ids()
        if isinstance(party, bool) or not isinstance(party, int) or party not in known:
            raise HostError(
                translatable("Node {node_id} does not exist. Use one of {ids} or 'clients'.").format(
                    node_id=party, ids=", ".join(str(node_id) for node_id in known) or "none"
                )
            )
        return (party,)

    def _pairs(self, a: Party, b: Party) -> list[tuple[int, int]]:
        sources, targets = self._ends(a), self._ends(b)
        pairs = [(source, target) for source in sources for target in targets if source != target]
        if not pairs:
            raise InvalidArgument(
                translatable("There is no link from {party} to {other_party}. Choose two different endpoints.").format(
                    party=_name(min(sources)), other_party=_name(min(targets))
                )
            )
        return pairs

    def _change(self, pairs: Iterable[tuple[int, int]], *, both_ways: bool, **what: Any) -> None:
        with self._commands:
            pairs = list(pairs)
            directions = [*pairs, *((b, a) for a, b in pairs if both_ways)]
            for direction in directions:
                fault = replace(self._faults.get(direction) or LinkFault(*direction), **what)
                if fault.is_none:
                    self._faults.pop(direction, None)
                else:
                    self._faults[direction] = fault
            at_ms = time.time() * 1000
            self._tell(directions)
            for source, target in pairs:
                self._announce(at_ms, source, target, both_ways)

    def _announce(self, at_ms: float, source: int, target: int, both_ways: bool) -> None:
        fault = self._faults.get((source, target))
        if fault is None:
            if (target, source) not in self._faults:
                self._hub.emit(LinkHealed(at_ms=at_ms, node_id=-1, source=source, target=target, cause=self._cause))
            return
        detail = describe_fault(fault)
        if fault.is_cut:
            self._hub.emit(LinkCut(at_ms=at_ms, node_id=-1, source=source, target=target, both_ways=both_ways, cause=self._cause))
        else:
            self._hub.emit(
                LinkImpaired(at_ms=at_ms, node_id=-1, source=source, target=target, both_ways=both_ways, detail=detail, cause=self._cause)
            )

    def _tell(self, directions: Iterable[tuple[int, int]]) -> None:
        touched = {party for direction in directions for party in direction if party != CLIENTS}
        for node_id in sorted(touched):
            self._apply(node_id)
        self._hub.level(LinksKey(), links_level(fault for _, fault in sorted(self._faults.items())))


def _connects(direction: tuple[int, int], parties: Sequence[Collection[int]]) -> bool:
    """Whether a network link connects the endpoints in ``parties``.

    If ``parties`` has only one distinct endpoint, any link to or from that endpoint matches.
    """
    if len(parties) == 2 and parties[0] != parties[1]:
        return any(end in parties[0] and other in parties[1] for end, other in (direction, direction[::-1]))
    return not parties or any(end in parties[0] for end in direction)


def links_level(faults: Iterable[LinkFault]) -> LinksLevel | None:
    """Build the telemetry value that describes the given network faults, or return None if there are no faults."""
    links = tuple(
        LinkState(fault.source, fault.target, fault.is_cut, fault.delay_ms, fault.jitter_ms, fault.loss, fault.bytes_per_second)
        for fault in faults
    )
    return LinksLevel(links=links) if links else None


def describe_fault(fault: LinkFault) -> str:
    """A human-readable description of a fault."""
    if fault.is_cut:
        return translatable("cut")
    parts = []
    if fault.delay_ms or fault.jitter_ms:
        delay = f"{fault.delay_ms:g}" + (f" ms ± {fault.jitter_ms:g}" if fault.jitter_ms else "")
        parts.append(translatable("{delay} ms delay").format(delay=delay))
    if fault.loss:
        parts.append(translatable("{percent:g}% packet loss").format(percent=fault.loss * 100))
    if fault.bytes_per_second:
        rate = fault.bytes_per_second
        parts.append(translatable("1 byte/s") if rate == 1 else translatable("{rate:g} bytes/s").format(rate=rate))
    return joined(parts) or translatable("no fault")


def _name(party: int) -> str:
    return translatable("clients") if party == CLIENTS else translatable("node {id}").format(id=party)

"""Simulates a whole cluster (nodes, clients and network) on virtual time, with the same methods as ``Lab``.

>>> world = SimWorld(seed=7)
>>> world.start()
>>> world.create_topic("orders", partitions=3)
>>> world.kill(world.leader("orders", 0))
>>> world.run_until(world.is_healthy)
"""

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from itertools import product
from typing import Any, Final

from kafkalab.cluster.command import CLIENTS_NAME, Party
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.faults.disk import DiskFault, DiskFaultKind
from kafkalab.engine.faults.network import CLIENTS, LinkFault
from kafkalab.engine.faults.rule_checks import checked
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, MetaProperties
from kafkalab.engine.metadata.image import CONFIG_TOPIC
from kafkalab.engine.telemetry.events import ClockJumped, LinkCut, LinkHealed, LinkImpaired
from kafkalab.engine.telemetry.rules import Change, Rule, RuleChanged, RuleState
from kafkalab.simulator.world.admin import SimAdmin
from kafkalab.simulator.world.cluster import SimCluster
from kafkalab.simulator.world.machine import SimClock

STOP_TIMEOUT_MS: Final = 20_000.0
COMMAND_WITHIN_MS: Final = 60_000.0


class SimWorld(SimCluster):
    """A simulated cluster that supports a subset of :class:`~kafkalab.cluster.commands.cluster.ClusterCommands`.

    The commands take the same arguments, except for timeouts.
    """

    # --- nodes -----------------------------------------------------------------------------------------

    def kill(self, node_id: int) -> None:
        """Kill a node, like SIGKILL; does nothing if it is down."""
        self.nodes[node_id].kill()

    def power_loss(self, node_id: int, torn_tail: int | None = 0) -> None:
        """Cut a node's power. Unsynced data is lost, and the machine sends no more packets, including TCP resets.

        :param torn_tail: the number of unsynced bytes to keep at the end of each file. If None, the number is chosen at random.
        """
        self.nodes[node_id].power_loss(torn_tail)

    def stop(self, node_id: int, *, timeout_ms: float = STOP_TIMEOUT_MS, wait: bool = True) -> None:
        """Start a controlled shutdown."""
        node = self.nodes[node_id]
        node.stop(timeout_ms)
        if wait:
            self.run_until(lambda: not node.is_alive, timeout_ms + 1.0, f"node {node_id} stopped")

    def restart(self, node_id: int) -> None:
        """Start a node with its existing disks. If the node is running, it is killed first."""
        node = self.nodes[node_id]
        node.kill()
        node.start()

    def pause(self, node_id: int) -> None:
        """Suspend a node. Its sockets stay open."""
        self.nodes[node_id].pause()

    def resume(self, node_id: int) -> None:
        """Resume a paused node."""
        self.nodes[node_id].resume()

    def isolate(self, a: Party, b: Party | None = None) -> None:
        """Block network traffic between ``a`` and ``b`` in both directions.

        If ``b`` is omitted, isolate ``a`` from all other nodes. Clients can still reach it.
        """
        for other in [b] if b is not None else [node_id for node_id in self.nodes if node_id not in self._ends(a)]:
            self._impair(a, other, both_ways=True, is_cut=True)

    def cut(self, a: Party, b: Party) -> None:
        """Cut the link in one direction only, so that data from ``a`` does not reach ``b``."""
        self._impair(a, b, both_ways=False, is_cut=True)

    def delay(self, a: Party, b: Party, ms: float, jitter: float = 0.0, *, one_way: bool = False) -> None:
        """Delay traffic between ``a`` and ``b`` by ``ms`` ± ``jitter``. With ``one_way``, only traffic from ``a`` is delayed."""
        self._impair(a, b, both_ways=not one_way, delay_ms=ms, jitter_ms=jitter)

    def lose(self, a: Party, b: Party, probability: float, *, one_way: bool = False) -> None:
        """Drop each packet with the given probability, which forces a retransmission."""
        self._impair(a, b, both_ways=not one_way, loss=probability)

    def slow(self, a: Party, b: Party, bytes_per_second: float, *, one_way: bool = False) -> None:
        """Limit each connection's bandwidth in bytes per second. Pass 0 to remove the limit."""
        self._impair(a, b, both_ways=not one_way, bytes_per_second=bytes_per_second)

    def _ends(self, party: Party) -> tuple[int, ...]:
        """Return the ids of the machines at one end of a network link. ``party`` can be a single node, the clients or the whole ZooKeeper
        ensemble.
        """
        if isinstance(party, int):
            return (party,)
        return (CLIENTS,) if party == CLIENTS_NAME else self.ensemble_ids

    def _impair(self, a: Party, b: Party, *, both_ways: bool, **what: Any) -> None:
        for source, target in product(self._ends(a), self._ends(b)):
            if source != target:
                self._impair_link(source, target, both_ways=both_ways, **what)

    def _impair_link(self, source: int, target: int, *, both_ways: bool, **what: Any) -> None:
        self.network.impair(source, target, **what)
        if both_ways:
            self.network.impair(target, source, **what)
        wall_ms = SimClock(self._loop, 0).wall_ms()
        if what.get("is_cut"):
            self.sink.emit(LinkCut(at_ms=wall_ms, node_id=-1, source=source, target=target, both_ways=both_ways, cause="simulation"))
        else:
            detail = ", ".join(f"{key} {value:g}" for key, value in what.items())
            self.sink.emit(
                LinkImpaired(
                    at_ms=wall_ms, node_id=-1, source=source, target=target, both_ways=both_ways, detail=detail, cause="simulation"
                )
            )

    def heal(self, a: Party | None = None, b: Party | None = None) -> None:
        """Remove network faults. With two arguments, heal the link between those two machines. With one argument, heal all of that
        machine's links. With no arguments, heal every link.
        """
        for parties in product(*(self._ends(party) for party in (a, b) if party is not None)):
            self._heal_links(set(parties))

    def _heal_links(self, parties: set[int]) -> None:
        healed = sorted({_direction(fault) for fault in self.network.faults if parties <= {fault.source, fault.target}})
        self.network.heal(*sorted(parties))
        wall_ms = SimClock(self._loop, 0).wall_ms()
        for source, target in healed:
            self.sink.emit(LinkHealed(at_ms=wall_ms, node_id=-1, source=source, target=target, cause="simulation"))

    def jump_clock(self, node_id: int, seconds: float) -> None:
        """Move a node's wall clock forward. A negative value moves it back."""
        self.nodes[node_id].jump_clock(seconds)
        wall_ms = SimClock(self._loop, 0).wall_ms()
        offset_s = self.nodes[node_id].offset_ms / 1000.0
        self.sink.emit(ClockJumped(at_ms=wall_ms, node_id=-1, node=node_id, seconds=seconds, offset_seconds=offset_s, cause="simulation"))

    def fill_disk(self, node_id: int, directory: int | None = None, *, free_bytes: int = 0) -> None:
        """Make a log directory run out of space after ``free_bytes`` more bytes are written. Directories are numbered from 1. If no
        directory is given, all of the node's log directories are affected.
        """
        self._inject_disk_fault(node_id, DiskFaultKind.FULL, directory, free_bytes)

    def break_disk(self, node_id: int, directory: int | None = None, *, kind: str = "broken") -> None:
        """Inject a disk fault on a node. ``kind`` is ``broken``, ``read_only`` or ``vanished``."""
        self._inject_disk_fault(node_id, DiskFaultKind(kind), directory, 0)

    def _inject_disk_fault(self, node_id: int, kind: DiskFaultKind, directory: int | None, free_bytes: int) -> None:
        node = self.nodes[node_id]
        paths = node.spec.directories if directory is None else (node.spec.directories[directory - 1],)
        node.set_disk_faults(tuple(DiskFault(kind, str(path), free_bytes) for path in paths))

    def heal_disk(self, node_id: int) -> None:
        """Clear all disk faults on a node."""
        self.nodes[node_id].set_disk_faults(())

    # --- rules -----------------------------------------------------------------------------------------

    def add_rule(self, api: str | None = None, *, replaces: int | None = None, **arguments: Any) -> RuleState:
        """Add or replace a fault injection rule. Use :meth:`rules` to read its counters.

        :raises InvalidRule: if the rule is invalid.
        """
        rule = checked(Rule(api=api, **{"seed": 0, **arguments}))
        added = self._rules.add(rule, before=replaces)
        if replaces is not None:
            self.remove_rule(replaces)
        return self._rule_changed(added, "added")

    def remove_rule(self, rule_id: int, *, disconnect: bool = False) -> None:
        """Remove a fault injection rule, and release any requests that it is holding or delaying.

        :param disconnect: also close the connections that the rule has silenced, even if it was already removed.
        """
        if not disconnect or any(state.id == rule_id for state in self.rules()):
            self._rule_changed(self._rules.remove(rule_id), "removed")
        if disconnect:
            for node in self.nodes.values():
                node.close_silenced(rule_id)

    def clear_rules(self) -> None:
        """Remove all fault injection rules."""
        for state in self.rules():
            self.remove_rule(state.id)

    def rules(self) -> list[RuleState]:
        """Return all fault injection rules with their counters."""
        return list(self._rules.states)

    def _rule_changed(self, state: RuleState, change: Change) -> RuleState:
        self.sink.emit(RuleChanged(at_ms=SimClock(self._loop, 0).wall_ms(), node_id=-1, rule_id=state.id, rule=state.rule, change=change))
        for node in self.nodes.values():
            node.apply_rules()
        return state

    # --- topics ----------------------------------------------------------------------------------------

    @cached_property
    def admin(self) -> SimAdmin:
        """A client for administrative requests."""
        return SimAdmin(self)

    def create_topic(
        self,
        name: str,
        partitions: int = 1,
        replication_factor: int = -1,
        config: Mapping[str, object] | None = None,
        *,
        assignments: Mapping[int, Sequence[int]] | None = None,
    ) -> None:
        """Create a topic, and wait until all its partitions have a leader.

        :param assignments: an explicit list of replicas for each partition. It replaces the partition count and the replication factor.
        :raises SimulationFailed: on timeout.
        """
        self.admin.create_topic(name, partitions, replication_factor, config or {}, assignments or {})
        count = len(assignments or ()) or partitions
        self.run_until(lambda: all(self.is_led(name, i) for i in range(count)), COMMAND_WITHIN_MS, f"topic {name} with leaders")

    def delete_topic(self, name: str) -> None:
        """Delete a topic, and wait until all nodes have removed it."""
        self.admin.delete_topic(name)
        self.run_until(
            lambda: all(node.node is None or name not in node.node.image.topics_by_name for node in self.nodes.values()),
            COMMAND_WITHIN_MS,
            f"topic {name} deleted",
        )

    def alter_topic(self, name: str, config: Mapping[str, object]) -> None:
        """Change topic configs and wait for the response; a value of None deletes the config."""
        self.alter_config(CONFIG_TOPIC, name, config)

    def alter_config(self, resource_type: int, name: str, config: Mapping[str, object]) -> None:
        """Change the configs of any resource and wait for the response."""
        done: list[bool] = []
        self.admin.alter_config(resource_type, name, config, lambda: done.append(True))
        self.run_until(lambda: bool(done), COMMAND_WITHIN_MS, f"configs of {name}")

    def add_voter(self, node_id: int, on_answer: Callable[[Errors], None]) -> None:
        """Send a request to add a controller to the voter set."""
        sim = self.nodes[node_id]
        meta = MetaProperties.read(sim.spec.directories[0] / META_PROPERTIES_FILE, sim.storage)
        assert sim.spec.controller_port is not None, "only a controller votes"
        self.admin.add_voter(self.cluster_id, node_id, meta.directory_id, (sim.spec.host, sim.spec.controller_port), on_answer)

    def remove_voter(self, node_id: int, on_answer: Callable[[Errors], None]) -> None:
        """Send a request to remove a controller from the voter set."""
        active = self.active_controller()
        node = None if active is None else self.nodes[active].node
        voter = None if node is None or node.raft is None else node.raft.voter_set.get(node_id)
        if voter is None:
            on_answer(Errors.VOTER_NOT_FOUND)
        else:
            self.admin.remove_voter(self.cluster_id, node_id, voter.key.directory_id, on_answer)


def _direction(fault: LinkFault) -> tuple[int, int]:
    return min(fault.source, fault.target), max(fault.source, fault.target)

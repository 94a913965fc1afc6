"""Defines the commands for a running cluster.

A command that is added here automatically becomes available in all of these places (see :mod:`kafkalab.cluster.command`):

- the methods of :class:`kafkalab.Lab`
- the text commands of ``kafkalab serve``
- the app's menus, command palette and dialogs
- the calls from the app to the cluster process
"""

import logging
import time
from collections.abc import Callable, Mapping
from functools import wraps
from typing import TYPE_CHECKING, Any, Final

from kafkalab.cluster.arguments import setting_text as setting_text
from kafkalab.cluster.command import (
    BY_YOU,
    FAULTS,
    STOP_TIMEOUT_S,
    ArgumentTexts,
    Brokers,
    Call,
    Command,
    DiskKind,
    NodeId,
    Party,
    Settings,
    command,
    commands_of,
)
from kafkalab.cluster.commands.acls import AclCommands
from kafkalab.cluster.commands.breakpoints import BreakpointCommands
from kafkalab.cluster.commands.exited_members import ExitedMemberCommands
from kafkalab.cluster.commands.fresh_start import FreshStartCommands
from kafkalab.cluster.commands.java import JavaCommands
from kafkalab.cluster.commands.logs import LogCommands
from kafkalab.cluster.commands.migration import MigrationCommands
from kafkalab.cluster.commands.rules import RuleCommands
from kafkalab.cluster.commands.runs import RunCommands
from kafkalab.cluster.commands.schema_registry import SchemaRegistryCommands
from kafkalab.cluster.commands.stepping import SteppingCommands
from kafkalab.cluster.commands.wire import TOPIC, WireCommands
from kafkalab.cluster.errors import HostError, InvalidArgument
from kafkalab.cluster.snapshot import ClusterSnapshot, TopicSnapshot
from kafkalab.common.texts import translatable
from kafkalab.common.words import split_words
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import PartitionKey, TopicKey
from kafkalab.engine.telemetry.view import LevelView

if TYPE_CHECKING:
    from kafkalab.cluster.nodes.clocks import ClockControl
    from kafkalab.cluster.nodes.disk_faults import DiskControl
    from kafkalab.cluster.nodes.link_faults import LinkControl
    from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor

_log = logging.getLogger(__name__)

COMMAND_TIMEOUT_S: Final = 30.0
QUORUM_TIMEOUT_S: Final = 30.0
REMOVAL_TIMEOUT_S: Final = 600.0
"""The default timeout for removing a broker. It is long because all of the broker's logs have to be copied."""
POWER_LOSS: Final = translatable("a power loss")


def _describe_isolate(call: ArgumentTexts) -> str:
    return translatable("Isolate {party} from {other_party}").format(
        party=call["a"], other_party=call["b"] or translatable("all other nodes")
    )


def _describe_cut(call: ArgumentTexts) -> str:
    return translatable("Cut the link from {party} to {other_party}").format(party=call["a"], other_party=call["b"])


def _describe_heal(call: ArgumentTexts) -> str:
    if call["a"] is None:
        return translatable("Heal all links")
    if call["b"] is None:
        return translatable("Heal all links to {party}").format(party=call["a"])
    return translatable("Heal the link between {party} and {other_party}").format(party=call["a"], other_party=call["b"])


def _describe_jump_clock(call: ArgumentTexts) -> str:
    seconds = call["seconds"]
    forward = translatable("Set the clock on {node_id} forward by {seconds:g} s")
    text = forward if seconds >= 0 else translatable("Set the clock on {node_id} back by {seconds:g} s")
    return text.format(node_id=call["node_id"], seconds=abs(seconds))


def _describe_set_rack(call: ArgumentTexts) -> str:
    return (
        translatable("Remove {node_id} from its rack").format(node_id=call["node_id"])
        if call["rack"] is None
        else translatable("Assign {node_id} to rack {rack}").format(node_id=call["node_id"], rack=call["rack"])
    )


def _describe_fill_disk(call: ArgumentTexts) -> str:
    whole, single = translatable("Fill the disk on {node_id}"), translatable("Fill log directory {number} on {node_id}")
    return (whole if call["directory"] is None else single).format(node_id=call["node_id"], number=call["directory"])


def _describe_break_disk(call: ArgumentTexts) -> str:
    whole, single = translatable("Inject a disk fault on {node_id}"), translatable("Inject a fault in log directory {number} on {node_id}")
    return (whole if call["directory"] is None else single).format(node_id=call["node_id"], number=call["directory"])


def _describe_elect(call: ArgumentTexts) -> str:
    topic, partition, unclean = call["topic"], call["partition"], call["unclean"]
    if topic is None:
        text = translatable("Run unclean leader elections") if unclean else translatable("Elect preferred leaders")
    elif partition is None:
        text = translatable("Run unclean leader elections for {topic}") if unclean else translatable("Elect preferred leaders for {topic}")
    else:
        text = (
            translatable("Run an unclean leader election for {partition}")
            if unclean
            else translatable("Elect the preferred leader for {partition}")
        )
    return text.format(topic=topic, partition=f"{topic}-{partition}")


def _describe_reassign(call: ArgumentTexts) -> str:
    name = f"{call['topic']}-{call['partition']}"
    if call["replicas"] is None:
        return translatable("Cancel the reassignment of {partition}").format(partition=name)
    return translatable("Move {partition} to {brokers}").format(partition=name, brokers=", ".join(map(str, call["replicas"])))


class ClientCommands(WireCommands, AclCommands):
    """Commands that use only the Kafka protocol, so they also work on an external cluster.

    The Kafka client is imported lazily to keep startup fast, because the app imports this module before showing its main window.
    """

    def describe(self) -> ClusterSnapshot:
        """A snapshot of the cluster."""
        raise NotImplementedError

    def _refresh_levels(self) -> None:
        """Bring the gauges up to date, if the cluster can be made to report."""

    def _topic_levels(self, topic: str) -> Mapping[LevelKey, Level]:
        """The gauges of one topic, its partitions and their replicas."""
        raise NotImplementedError

    def _wait_for_levels(self, settled: Callable[[Mapping[LevelKey, Level]], bool], timeout: float, topic: str | None = None) -> bool:
        """Wait until the state reported by the nodes meets a condition. Return False on timeout.

        :param topic: set this if the condition reads only :meth:`_topic_levels`, so that the cost does not grow with the cluster.
        """
        raise NotImplementedError

    def _describe_topic(self, name: str) -> TopicSnapshot:
        from kafkalab.cluster.snapshot import build_topic_snapshot

        if (topic := build_topic_snapshot(name, self._topic_levels(name))) is None:
            raise HostError(translatable("Topic {topic!r} does not exist.").format(topic=name))
        return topic

    @command("Create topic {name}", title="Create topic", tip="Leave a field empty to use the broker default.", menu=TOPIC)
    def create_topic(
        self,
        name: str,
        partitions: int = -1,
        replication_factor: int = -1,
        config: Settings | None = None,
        *,
        timeout: float = COMMAND_TIMEOUT_S,
    ) -> TopicSnapshot:
        """Create a topic and wait until each partition has a leader. Pass -1 as the partition count or replication factor to use the broker
        default.
        """
        from kafkalab.client.topics import create_topic

        settings = {key: setting_text(value) for key, value in (config or {}).items()}
        with self._admin.task(translatable("Creating topic {topic!r}").format(topic=name), timeout) as client:
            create_topic(client, name, partitions, replication_factor, settings)
        self._wait_until_led(name, timeout)
        return self._describe_topic(name)

    def _wait_until_led(self, name: str, timeout: float) -> None:
        def led(levels: Mapping[LevelKey, Level]) -> bool:
            topic = LevelView(levels).get(TopicKey(name))
            return topic is not None and all(_has_leader(levels, name, number) for number in range(topic.partitions))

        if not self._wait_for_levels(led, timeout, name):
            raise HostError(
                translatable("Topic {topic!r} was created, but some of its partitions had no leader after {seconds:g} s.").format(
                    topic=name, seconds=timeout
                )
            )

    @command("Change configs for topic {name}", title="Change topic configs", tip="Takes effect without a restart.", menu=TOPIC)
    def alter_topic(self, name: str, config: Settings, *, timeout: float = COMMAND_TIMEOUT_S) -> None:
        """Change topic configs and wait until the brokers have applied them. A value of None removes the config."""
        self._alter(translatable("Changing topic {topic!r}").format(topic=name), name, config, timeout)

    # Broker configs can refer to files such as key stores. The control API therefore accepts this command only if it is listening on a
    # loopback address.
    @command(
        "Change configs for all brokers", tip="Takes effect immediately. Per-broker and per-topic configs take precedence.", local_only=True
    )
    def alter_brokers(self, config: Settings, *, timeout: float = COMMAND_TIMEOUT_S) -> None:
        """Change cluster-wide broker configs and wait until the brokers have applied them. A value of None removes the config."""
        self._alter(translatable("Changing configs for all brokers"), None, config, timeout)

    def _alter(self, what: str, topic: str | None, config: Settings, timeout: float) -> None:
        from kafkalab.client.configs import alter_broker_defaults, alter_topics, has_own_values
        from kafkalab.client.errors import NO_SUCH_TOPIC

        deadline = time.monotonic() + timeout
        settings = {key: None if value is None else setting_text(value) for key, value in config.items()}
        with self._admin.task(what, timeout) as client:
            if topic is None:
                client.retry(lambda: alter_broker_defaults(client, settings))
            else:
                client.retry(lambda: alter_topics(client, {topic: settings}), final=NO_SUCH_TOPIC)
        left_s = round(max(0.1, deadline - time.monotonic()), 1)
        self._admin.wait_until_applied(what, lambda broker: has_own_values(broker, topic, settings), left_s)

    @command("Delete topic {name}", title="Delete topic", tip="Also deletes the topic's records and committed offsets.", menu=TOPIC)
    def delete_topic(self, name: str, *, timeout: float = COMMAND_TIMEOUT_S) -> None:
        """Delete a topic, and wait until the controller has deleted it."""
        from kafkalab.client.topics import delete_topic

        with self._admin.task(translatable("Deleting topic {topic!r}").format(topic=name), timeout) as client:
            delete_topic(client, name)
        if not self._wait_for_levels(lambda levels: TopicKey(name) not in levels, timeout, name):
            raise HostError(
                translatable("The request to delete topic {topic!r} was accepted, but the topic still existed after {seconds:g} s.").format(
                    topic=name, seconds=timeout
                )
            )

    @command(
        _describe_elect,
        title="Elect leaders",
        tip="Elects the preferred (first) replica as leader if it is in sync. An unclean election can choose any live replica.",
    )
    def elect_leaders(
        self, topic: str | None = None, partition: int | None = None, *, unclean: bool = False, timeout: float = COMMAND_TIMEOUT_S
    ) -> None:
        """Elect the preferred leader for one partition, one topic or the whole cluster.

        :param unclean: if a partition has no leader, elect any live replica. Records that the elected replica does not have are lost.
        """
        from kafkalab.client.reassignments import elect_leaders

        partitions = None
        if topic is not None:
            self._refresh_levels()
            known = self._describe_topic(topic)
            numbers = range(len(known.partitions)) if partition is None else (partition,)
            partitions = [TopicPartition(topic, number) for number in numbers]
        with self._admin.task(translatable("Electing leaders"), timeout) as client:
            elect_leaders(client, partitions, unclean=unclean)

    @command(
        _describe_reassign, title="Reassign", tip="Copies the partition to the new replicas, then removes the old replicas.", menu=TOPIC
    )
    def reassign(self, topic: str, partition: int, replicas: Brokers | None, *, timeout: float = COMMAND_TIMEOUT_S) -> None:
        """Reassign a partition to the given brokers and wait for the reassignment to complete.

        The first broker is the preferred leader. Pass None to cancel a reassignment in progress.
        """
        from kafkalab.client.reassignments import reassign_one

        with self._admin.task(translatable("Moving {topic}-{partition}").format(topic=topic, partition=partition), timeout) as client:
            reassign_one(client, TopicPartition(topic, partition), None if replicas is None else list(replicas))

        def settled(levels: Mapping[LevelKey, Level]) -> bool:
            level = LevelView(levels).get(PartitionKey(topic, partition))
            if level is None or level.adding or level.removing:
                return False
            return replicas is None or level.replicas == tuple(replicas)

        if not self._wait_for_levels(settled, timeout, topic):
            raise HostError(
                translatable("The reassignment of {topic}-{partition} was accepted but did not complete within {seconds:g} s.").format(
                    topic=topic, partition=partition, seconds=timeout
                )
            )


class ClusterCommands(
    ClientCommands,
    LogCommands,
    RuleCommands,
    MigrationCommands,
    JavaCommands,
    SchemaRegistryCommands,
    ExitedMemberCommands,
    BreakpointCommands,
    SteppingCommands,
    FreshStartCommands,
    RunCommands,
):
    """All commands for a local cluster. Each command blocks until it completes, and can be called from any thread.

    A failed command raises :class:`HostError` with the reason.
    """

    _supervisor: NodeSupervisor
    _links: LinkControl
    _clocks: ClockControl
    _disks: DiskControl

    def _add_controller(self, timeout: float) -> int:
        """Start an additional controller and make it a voter."""
        raise NotImplementedError

    def _remove_controller(self, node_id: int, timeout: float) -> None:
        """Remove a controller from the quorum and from the saved cluster layout."""
        raise NotImplementedError

    def _add_broker(self, rack: str | None, timeout: float) -> int:
        """Start an additional broker."""
        raise NotImplementedError

    def _remove_broker(self, node_id: int, timeout: float) -> None:
        """Move all replicas off a broker, unregister it, and remove it from the saved cluster layout."""
        raise NotImplementedError

    def _set_rack(self, node_id: int, rack: str | None) -> None:
        """Save a broker's rack."""
        raise NotImplementedError

    # --- nodes ---------------------------------------------------------------------------------------

    @command(
        "Kill {node_id}",
        title="Kill",
        tip="Kills the node abruptly, like SIGKILL: nothing is flushed and connections are reset. Use Restart to start the node again.",
        menu=FAULTS,
    )
    def kill(self, node_id: NodeId) -> None:
        """Kill a node as SIGKILL would: nothing is flushed, other nodes are not notified, and connections are reset.

        A killed broker stays the leader of its partitions until its session expires (broker.session.timeout.ms, 9 s in Kafka). To wait
        for the failover, use :meth:`wait_for_leader`.
        """
        self._supervisor.end(node_id, lambda runner: runner.kill(), BY_YOU)

    @command("Stop {node_id}", title="Stop", tip="Controlled shutdown: leadership moves to other brokers first.", menu=FAULTS)
    def stop(self, node_id: NodeId, timeout: float = STOP_TIMEOUT_S) -> None:
        """Shut down a node gracefully. A broker transfers partition leadership before it stops. A paused node is resumed first."""
        self._supervisor.stop(node_id, timeout)

    @command(
        "Restart {node_id}",
        title="Restart",
        tip="Restarts the node with the same address and data. A running node is shut down gracefully first.",
        menu=FAULTS,
    )
    def restart(self, node_id: NodeId) -> None:
        """Restart a node with the same address and data. A running node is shut down gracefully first."""
        if not self._supervisor.is_down(node_id):
            self.stop(node_id)
        self._supervisor.start(node_id)

    @command("Pause {node_id}", title="Pause", tip="Freezes the node so that it stops responding. Its connections stay open.", menu=FAULTS)
    def pause(self, node_id: NodeId) -> None:
        """Stop a node from responding while keeping its connections open."""
        self._supervisor.pause(node_id)

    @command("Resume {node_id}", title="Resume", tip="Resumes a paused node.", menu=FAULTS)
    def resume(self, node_id: NodeId) -> None:
        """Resume a paused node."""
        self._supervisor.resume(node_id)

    @command(
        "Power loss on {node_id}", title="Power loss", tip="Kills the node and discards all data that was not synced to disk.", menu=FAULTS
    )
    def power_loss(self, node_id: NodeId, torn_tail: int = 0) -> None:
        """Kill a node and discard all data that it has not synced to disk.

        :param torn_tail: the number of unsynced bytes to keep at the end of each file, to simulate a partial write.
        """
        if torn_tail < 0:
            raise InvalidArgument(translatable("torn_tail must be a non-negative number of bytes, not {size}.").format(size=torn_tail))
        self._supervisor.end(node_id, lambda runner: runner.power_loss(torn_tail), POWER_LOSS)

    @command(
        _describe_set_rack,
        title="Set rack",
        tip="Kafka spreads the replicas of new topics across racks. Restarts the broker if it is running.",
    )
    def set_rack(self, node_id: NodeId, rack: str | None = None) -> None:
        """Set or clear a broker's rack. A running broker is restarted, because brokers report their rack when they register."""
        self._set_rack(node_id, rack)
        if not self._supervisor.is_down(node_id):
            self.restart(node_id)

    @command("Add a broker", tip="Adds an empty broker. Existing partitions are not moved to it automatically, but new topics can use it.")
    def add_broker(self, rack: str | None = None, *, timeout: float = COMMAND_TIMEOUT_S) -> int:
        """Add a broker, wait until it is online, and return its id. The new cluster layout is saved in the data directory."""
        return self._add_broker(rack, timeout)

    @command(
        "Remove {node_id}",
        title="Remove",
        tip="Moves the broker's replicas to other brokers, then stops and unregisters the broker and deletes its files.",
    )
    def remove_broker(self, node_id: NodeId, *, timeout: float = REMOVAL_TIMEOUT_S) -> None:
        """Move all replicas off a broker, then stop it, unregister it and delete its files. The broker may already be down.

        The command is rejected if it would leave a partition with fewer replicas or cause data loss. On timeout, the reassignment continues
        and the broker is not removed.
        """
        self._remove_broker(node_id, timeout)

    # --- disks ---------------------------------------------------------------------------------------

    @command(_describe_fill_disk, title="Fill disk", tip="Simulates a full disk so that writes fail.", menu=FAULTS)
    def fill_disk(self, node_id: NodeId, directory: int | None = None, *, free_bytes: int = 0) -> None:
        """Simulate a disk that fills up after another ``free_bytes`` bytes are written. The fault applies to one log directory (numbered
        from 1) or to all of them.
        """
        self._disks.set_fault(node_id, directory, "full", free_bytes)

    @command(_describe_break_disk, title="Inject disk fault", tip="Makes the disk fail, become read-only or disappear.", menu=FAULTS)
    def break_disk(self, node_id: NodeId, directory: int | None = None, *, kind: DiskKind = "broken") -> None:
        """Simulate a disk failure on a node. The kind of failure is ``broken`` (reads and writes fail), ``read_only`` or ``vanished``.

        Log directories are numbered from 1. A broker with several log directories survives the failure of any directory except the first.
        """
        if kind == "full":
            raise HostError(translatable("This command cannot simulate a full disk. Use fill_disk instead."))
        self._disks.set_fault(node_id, directory, kind)

    @command(
        "Clear disk faults on {node_id}",
        title="Clear disk faults",
        tip="Clears the disk fault. Restart the node to bring offline log directories back online.",
        menu=FAULTS,
    )
    def heal_disk(self, node_id: NodeId) -> None:
        """Clear all disk faults on a node. Log directories that have already failed stay offline until the node restarts."""
        self._disks.heal(node_id)

    # --- links and clocks ----------------------------------------------------------------------------

    @command(
        _describe_isolate,
        title="Isolate",
        tip="Blocks traffic in both directions. Connections are not closed, so each side detects the fault only through timeouts.",
        menu=FAULTS,
    )
    def isolate(self, a: Party, b: Party | None = None) -> None:
        """Block traffic between two endpoints in both directions. An endpoint is a node id, ``"clients"`` or ``"zookeeper"``.

        Existing connections stay open, but no data gets through, and neither side is notified if the other disconnects. New connections
        cannot be opened. Each side can detect the fault only through timeouts. If ``b`` is omitted, the node is isolated from all other
        nodes, but not from clients.
        """
        self._links.isolate(a, b)

    @command(_describe_cut, title="Cut", tip="Blocks traffic in one direction.", menu=FAULTS)
    def cut(self, a: Party, b: Party) -> None:
        """Block traffic from ``a`` to ``b``. The other direction still works."""
        self._links.cut(a, b)

    @command(
        lambda call: translatable("Delay traffic {link} by {ms:g} ms").format(link=call.link, ms=call["ms"]),
        title="Delay",
        tip="Adds network latency.",
        menu=FAULTS,
    )
    def delay(self, a: Party, b: Party, ms: float, jitter: float = 0.0, *, one_way: bool = False) -> None:
        """Delay traffic between two endpoints by ``ms`` ± ``jitter``. Pass 0 to remove the delay.

        The delay applies in each direction, so a round trip gets it twice. With ``one_way``, only traffic from ``a`` is delayed.
        """
        self._links.delay(a, b, ms, jitter, one_way=one_way)

    @command(
        lambda call: translatable("Drop {percent:g}% of packets {link}").format(link=call.link, percent=call["probability"] * 100),
        title="Drop packets",
        tip="Dropped packets are retransmitted, as in TCP.",
        menu=FAULTS,
    )
    def lose(self, a: Party, b: Party, probability: float, *, one_way: bool = False) -> None:
        """Drop packets between two endpoints with the given probability. With ``one_way``, only packets from ``a`` are dropped.

        As in TCP, a dropped packet is retransmitted after 200 ms. The delay doubles with each attempt, up to 120 s. Later data on the
        connection is held back until the packet gets through. If a packet is dropped 16 times (about 15 minutes), the connection is closed.
        """
        self._links.lose(a, b, probability, one_way=one_way)

    @command(
        lambda call: translatable("Limit bandwidth {link} to {rate:.0f} bytes/s").format(link=call.link, rate=call["bytes_per_second"]),
        title="Slow",
        tip="Limits the bandwidth of each connection.",
        menu=FAULTS,
    )
    def slow(self, a: Party, b: Party, bytes_per_second: float, *, one_way: bool = False) -> None:
        """Limit the bandwidth of each connection between two endpoints. Pass 0 to remove the limit.

        With ``one_way``, only traffic from ``a`` is limited.
        """
        self._links.slow(a, b, bytes_per_second, one_way=one_way)

    @command(_describe_heal, title="Heal", tip="Removes network faults and delivers any delayed data.", menu=FAULTS)
    def heal(self, a: Party | None = None, b: Party | None = None) -> None:
        """Clear network faults between two endpoints, on all links to and from one endpoint, or across the whole cluster. Any data that was
        held up is then delivered.
        """
        self._links.heal(a, b)

    @command(_describe_jump_clock, title="Shift clock", tip="Changes the wall clock only. Timers are not affected.", menu=FAULTS)
    def jump_clock(self, node_id: NodeId, seconds: float) -> None:
        """Move a node's wall clock forward by ``seconds``, or back if the value is negative.

        Timers are not affected. The clock stays shifted, even across restarts, until you undo the change.
        """
        with self._supervisor.changed:
            node = self._supervisor.node(node_id)
        offset_ms = self._clocks.jump(node_id, seconds)
        if (runner := self._supervisor.live_runner(node)) is not None:
            runner.set_clock_offset(offset_ms)

    # --- the quorum ----------------------------------------------------------------------------------

    @command(
        "Add a controller", tip="The new controller becomes a voter once it has caught up. A static quorum becomes a dynamic one (KIP-853)."
    )
    def add_controller(self, timeout: float = QUORUM_TIMEOUT_S) -> int:
        """Add a controller, make it a voter (KIP-853), and return its id."""
        return self._add_controller(timeout)

    @command("Remove {node_id}", title="Remove", tip="Removes the controller from the quorum and stops it permanently.")
    def remove_controller(self, node_id: NodeId, timeout: float = QUORUM_TIMEOUT_S) -> None:
        """Remove a controller from the quorum and the cluster, stopping it if it is running."""
        self._remove_controller(node_id, timeout)

    @command("Upgrade the cluster", tip="Upgrades all feature levels to the defaults for a new cluster. This cannot be undone.")
    def upgrade(self, timeout: float = QUORUM_TIMEOUT_S) -> dict[str, int]:
        """Upgrade the feature levels to the defaults for a new cluster, and return the levels that changed.

        This cannot be undone: earlier versions of KafkaLab and Apache Kafka can no longer open the data directory.
        """
        from kafkalab.client.features import upgrade_features

        with self._admin.task(translatable("Upgrading the feature levels"), timeout) as client:
            return upgrade_features(client)


COMMANDS: Final[Mapping[str, Command]] = commands_of(ClusterCommands)
"""All commands, keyed by name."""
CLIENT_COMMANDS: Final = frozenset(commands_of(ClientCommands))
NEEDS_OWN_CLUSTER: Final = translatable(
    "KafkaLab is connected to this cluster as a client. Nodes, network links and disks can only be controlled in clusters managed "
    "by KafkaLab."
)


class ForwardedCommands(ClusterCommands):
    """Implements every command by forwarding it as a :class:`~kafkalab.cluster.command.Call` to another object or process."""

    def execute(self, call: Call) -> Any:
        """Run the call and return its result."""
        raise NotImplementedError


def _forwarded(command: Command) -> Callable[..., Any]:
    @wraps(command.method)
    def forward(self: ForwardedCommands, *args: Any, **named: Any) -> Any:
        return self.execute(command.call(*args, **named))

    return forward


for _command in COMMANDS.values():
    setattr(ForwardedCommands, _command.name, _forwarded(_command))


def call(name: str, *args: Any, **named: Any) -> Call:
    """Create a call to the named command with the given arguments.

    :raises TypeError: if the arguments do not match the command's signature.
    """
    return COMMANDS[name].call(*args, **named)


def parse_order(line: str) -> Call:
    """Parse a text command such as ``isolate 1 2``, ``kill 3`` or ``heal``.

    :raises ValueError: if the command is invalid; the message shows the correct usage.
    """
    verb, *words = split_words(line)
    by_verb = {command.verb: command for command in COMMANDS.values()}
    if verb not in by_verb:
        raise ValueError(translatable("Unknown command {verb!r}. Available commands: {verbs}.").format(verb=verb, verbs=", ".join(by_verb)))
    return by_verb[verb].read(words)


def _has_leader(levels: Mapping[LevelKey, Level], topic: str, partition: int) -> bool:
    """Whether the controller has elected a leader for the partition and the elected broker has assumed leadership."""
    replica = LevelView(levels).leader_replica(topic, partition)
    return replica is not None and replica.is_leader

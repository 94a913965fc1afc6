"""Provides lessons with information about nodes, the controller quorum and network links."""

from kafkalab.cluster.snapshot import NodeSnapshot
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import LinksKey
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity


def _node(facts: Facts, node_id: int) -> NodeSnapshot | None:
    return next((node for node in facts.snapshot.nodes if node.node_id == node_id), None)


@quantity("bootstrap")
def bootstrap(facts: Facts) -> Value:
    """The addresses of all brokers."""
    return facts.snapshot.bootstrap_servers


@quantity("address", "NODE")
def address(facts: Facts, node_id: int) -> Value:
    """The address of one node."""
    return None if (node := _node(facts, node_id)) is None else node.address


@quantity("folder", "NODE PARTITION")
def folder(facts: Facts, node_id: int, partition: TopicPartition) -> Value:
    """A replica's directory."""
    name = f"{partition.topic}-{partition.partition}"
    found = (path for pattern in (f"*-{node_id}/*", f"*-{node_id}/*/*") for path in facts.data_dir.glob(pattern) if path.name == name)
    return next(map(str, found), None)


@quantity("state", "NODE", words=("starting", "running", "paused", "stopping", "stopped", "killed", "crashed"))
def state(facts: Facts, node_id: int) -> Value:
    """The state of a node."""
    return None if (node := _node(facts, node_id)) is None else node.state


@quantity("fenced", "NODE", words=("yes", "no"))
def fenced(facts: Facts, node_id: int) -> Value:
    """Whether a broker is fenced."""
    return None if (node := _node(facts, node_id)) is None else "yes" if node.fenced else "no"


@quantity("running-nodes")
def running_nodes(facts: Facts) -> Value:
    """The number of running nodes."""
    return sum(node.is_running for node in facts.snapshot.nodes)


@quantity("down-node")
def down_node(facts: Facts) -> Value:
    """The first node that is stopped, killed or crashed."""
    return min((node.node_id for node in facts.snapshot.nodes if node.state in ("stopped", "killed", "crashed")), default=None)


@quantity("other-broker", "NODE [NUMBER]")
def other_broker(facts: Facts, node_id: int, number: int = 1) -> Value:
    """The nth broker in id order, not counting the given node."""
    others = sorted(node.node_id for node in facts.snapshot.nodes if "broker" in node.roles and node.node_id != node_id)
    return others[number - 1] if 0 < number <= len(others) else None


@quantity("active-controller")
def active_controller(facts: Facts) -> Value:
    """The active controller: the quorum leader or, in ZooKeeper mode, the broker elected as controller."""
    return None if facts.snapshot.controller < 0 else facts.snapshot.controller


@quantity("quorum-epoch")
def quorum_epoch(facts: Facts) -> Value:
    """The latest quorum epoch."""
    return facts.snapshot.quorum_epoch


@quantity("cut-links", "[NODE]")
def cut_links(facts: Facts, node_id: int | None = None) -> Value:
    """The number of network links that are blocked in at least one direction."""
    level = facts.view.get(LinksKey())
    pairs = {frozenset((link.source, link.target)) for link in level.links if link.is_cut} if level is not None else set()
    return sum(node_id is None or node_id in pair for pair in pairs)

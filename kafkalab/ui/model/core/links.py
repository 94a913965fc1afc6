"""Defines ``Link``, a reference to a cluster entity such as a broker or a topic.

All views use ``Link`` objects to identify the selected item, the hovered item, and the targets of timeline rows and buttons. As a result, a
click in one view can select the same entity in every other view.
"""

from collections.abc import Hashable
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr, translatable

CONNECT: Final = "Connect"
"""The key of the page that lists connectors."""
SCHEMAS: Final = "Schemas"
"""The key of the page that lists the subjects in the schema registry."""
TRACE: Final = "Trace"
"""The key of the page that lists the records that contain a value."""


class LinkKind(StrEnum):
    """The type of item that a :class:`Link` refers to."""

    CLUSTER = "cluster"
    NODE = "node"
    QUORUM = "quorum"
    ENSEMBLE = "ensemble"
    TOPIC = "topic"
    PARTITION = "partition"
    REPLICA = "replica"
    GROUP = "group"
    TRANSACTION = "transaction"
    APPLICATION = "application"
    CLIENT = "client"
    CONNECTION = "connection"
    FAILOVER = "failover"
    LINK = "link"
    PLACE = "place"
    FINDING = "finding"  # used only by the buttons in a diagnostic message, because a finding cannot be selected


_NAMES: Final = {
    LinkKind.PARTITION: "{name}-{partition}",
    LinkKind.PLACE: "{name}",
    LinkKind.APPLICATION: "{name}",
    LinkKind.FINDING: "{name}",
    LinkKind.CLUSTER: translatable("cluster"),
    LinkKind.QUORUM: translatable("quorum"),
    LinkKind.ENSEMBLE: translatable("ZooKeeper"),
    LinkKind.FAILOVER: translatable("failover"),
    LinkKind.NODE: translatable("node {id}"),
    LinkKind.REPLICA: translatable("{name}-{partition} on broker {id}"),
    LinkKind.TOPIC: translatable("topic {name}"),
    LinkKind.GROUP: translatable("group {name}"),
    LinkKind.TRANSACTION: translatable("transaction {name}"),
    LinkKind.CLIENT: translatable("client {name}"),
    LinkKind.CONNECTION: translatable("connection {connection} on node {id}"),
}


@dataclass(frozen=True, slots=True)
class Link:
    """A reference to a cluster entity. Create links with the factory methods. Fields that do not apply to the entity type keep their
    default values.
    """

    kind: LinkKind
    name: str = ""  # topic, group id, transactional id, application, or the key of a client in ``ClusterModel.clients``
    partition: int = -1
    node_id: int = -1
    connection_id: int = -1
    other_id: int = -1  # the other endpoint of a network link, where -1 means all clients
    row: str = ""  # the name of the target row, if the link points to a list page
    query: Hashable = None  # what that page lists, if a name cannot say it

    @classmethod
    def cluster(cls) -> Link:
        """Return a :class:`Link` that refers to the whole cluster."""
        return cls(LinkKind.CLUSTER)

    @classmethod
    def place(cls, key: str) -> Link:
        """Create a link to a list page, such as the topic list."""
        return cls(LinkKind.PLACE, name=key)

    @classmethod
    def connector(cls, name: str) -> Link:
        """Return a :class:`Link` to a Kafka Connect connector. The model does not track connectors, so the link points to a row in the
        connector list.
        """
        return cls(LinkKind.PLACE, name=CONNECT, row=name)

    @classmethod
    def schema_subject(cls, name: str) -> Link:
        """Link to a subject in the schema registry."""
        return cls(LinkKind.PLACE, name=SCHEMAS, row=name)

    @classmethod
    def trace(cls, value: str) -> Link:
        """Link to the records that contain a value."""
        return cls(LinkKind.PLACE, name=TRACE, row=value)

    @classmethod
    def node(cls, node_id: int) -> Link:
        """Create a :class:`Link` to a broker, a controller or a ZooKeeper server."""
        return cls(LinkKind.NODE, node_id=node_id)

    @classmethod
    def quorum(cls) -> Link:
        """Return a :class:`Link` that refers to the whole controller quorum."""
        return cls(LinkKind.QUORUM)

    @classmethod
    def ensemble(cls) -> Link:
        """Create a :class:`Link` that refers to the whole ZooKeeper ensemble."""
        return cls(LinkKind.ENSEMBLE)

    @classmethod
    def controller(cls) -> Link:
        """Return a :class:`Link` that refers to the controller in ZooKeeper mode, regardless of which broker has that role."""
        return cls(LinkKind.ENSEMBLE, name="controller")

    @classmethod
    def topic(cls, topic: str) -> Link:
        """Link to a topic."""
        return cls(LinkKind.TOPIC, name=topic)

    @classmethod
    def of_partition(cls, topic: str, partition: int) -> Link:
        """Return a :class:`Link` that points to a partition."""
        return cls(LinkKind.PARTITION, name=topic, partition=partition)

    @classmethod
    def replica(cls, topic: str, partition: int, node_id: int) -> Link:
        """Create a :class:`Link` to a partition's replica on one broker."""
        return cls(LinkKind.REPLICA, name=topic, partition=partition, node_id=node_id)

    @classmethod
    def group(cls, group_id: str) -> Link:
        """Create a :class:`Link` to a consumer group."""
        return cls(LinkKind.GROUP, name=group_id)

    @classmethod
    def transaction(cls, transactional_id: str) -> Link:
        """Create a link to the transaction with the given transactional id."""
        return cls(LinkKind.TRANSACTION, name=transactional_id)

    @classmethod
    def application(cls, name: str) -> Link:
        """Return a :class:`Link` that points to an application."""
        return cls(LinkKind.APPLICATION, name=name)

    @classmethod
    def client(cls, key: str) -> Link:
        """Return a :class:`Link` that points to a client, given its key in ``ClusterModel.clients``."""
        return cls(LinkKind.CLIENT, name=key)

    @classmethod
    def connection(cls, node_id: int, connection_id: int) -> Link:
        """Return a navigation link to a TCP connection. ``node_id`` is the node that accepted the connection."""
        return cls(LinkKind.CONNECTION, node_id=node_id, connection_id=connection_id)

    @classmethod
    def failover(cls) -> Link:
        """Return a navigation link to the failover view."""
        return cls(LinkKind.FAILOVER)

    @classmethod
    def between(cls, node_id: int, other_id: int) -> Link:
        """Create a :class:`Link` that identifies the network path between two nodes. An id of -1 means all clients."""
        return cls(LinkKind.LINK, node_id=node_id, other_id=other_id)

    @property
    def topic_partition(self) -> TopicPartition | None:
        """The partition that this link refers to. Applies only to partition and replica links."""
        if self.kind in (LinkKind.PARTITION, LinkKind.REPLICA):
            return TopicPartition(self.name, self.partition)
        return None

    def __str__(self) -> str:
        if self.kind is LinkKind.LINK:
            other = Link.node(self.other_id) if self.other_id >= 0 else tr("clients")
            return tr("link between {one} and {other}").format(one=Link.node(self.node_id), other=other)
        name = self.name.partition(":")[2] if self.kind is LinkKind.CLIENT else self.name
        return tr(_NAMES[self.kind]).format(name=name, partition=self.partition, id=self.node_id, connection=self.connection_id)

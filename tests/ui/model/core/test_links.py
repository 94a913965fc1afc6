"""Tests that links have value semantics."""

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.core.links import Link, LinkKind

TP = TopicPartition("orders", 1)


def test_links_are_values() -> None:
    assert Link.replica("orders", 1, 2).topic_partition == TP
    assert Link.of_partition("orders", 1) != Link.replica("orders", 1, 2)
    assert len({Link.node(1), Link.node(1), Link.group("g")}) == 2
    assert str(Link.replica("orders", 1, 2)) == "orders-1 on broker 2"
    assert {link.kind for link in (Link.cluster(), Link.quorum(), Link.failover())} == {
        LinkKind.CLUSTER,
        LinkKind.QUORUM,
        LinkKind.FAILOVER,
    }

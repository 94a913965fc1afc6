"""Presents the contents of the cluster view as a table that can be exported or read by a screen reader."""

from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.elections import raft_state
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.states import NODE_SIGNS, REPLICA_SIGNS
from kafkalab.ui.theme.formats import UNKNOWN, format_count, format_offset


def cluster_summary(model: ClusterModel) -> str:
    """Summarize the cluster's health and size in two sentences."""
    counts = (
        trn("{n} broker", "{n} brokers", len(model.brokers)),
        trn("{n} ZooKeeper server", "{n} ZooKeeper servers", len(model.zookeepers)) if model.has_ensemble else "",
        trn("{n} controller", "{n} controllers", len(model.controllers)) if model.has_quorum else "",
        trn("{n} topic", "{n} topics", len(model.user_topics)),
        trn("{n} partition", "{n} partitions", sum(len(topic.partitions) for topic in model.user_topics)),
    )
    return f"{model.health.text}. {', '.join(filter(None, counts))}."


def cluster_facts(model: ClusterModel) -> tuple[list[str], list[list[str]]]:
    """Return the column headers, and a row for each node, replica, client and faulty network link."""
    rows = [
        *_node_rows(model),
        *_replica_rows(model),
        *(
            [model.name_of(fault.link), tr("cut") if fault.is_cut else tr("impaired"), fault.words(model.node_name), ""]
            for fault in model.faults.links
        ),
        *_client_rows(model),
    ]
    return [tr("item"), tr("state"), tr("location"), tr("details")], rows


def _node_rows(model: ClusterModel) -> list[list[str]]:
    nodes = [*model.zookeepers, *model.controllers, *model.brokers]
    return [[node.name, NODE_SIGNS[node.state].word, node.address, _node_text(model, node)] for node in nodes]


def _node_text(model: ClusterModel, node: Node) -> str:
    if not node.is_broker:
        return model.role_of_server(node)[0] if node.is_zookeeper else _member_text(model, node.node_id)
    session = model.session_sign_of(node, model.now_ms)
    parts = (
        tr("leader for {leads} of {hosts} partitions").format(leads=node.leads, hosts=node.hosts),
        tr("controller") if node.node_id == model.ensemble.controller_id else "",
        "" if session is None else session.words,
    )
    return ", ".join(filter(None, parts))


def _member_text(model: ClusterModel, node_id: int) -> str:
    member = model.quorum.members.get(node_id)
    return (
        ""
        if member is None
        else tr("{state}, epoch {epoch}, high watermark {high_watermark}").format(
            state=raft_state(member.state), epoch=member.epoch, high_watermark=format_offset(member.high_watermark)
        )
    )


def _replica_rows(model: ClusterModel) -> list[list[str]]:
    return [
        [
            tr("{topic}-{partition} on broker {id}").format(topic=topic.name, partition=partition.partition, id=node_id),
            REPLICA_SIGNS[replica.role].word,
            tr("log end {log_end_offset}").format(log_end_offset=format_offset(replica.log_end_offset)),
            tr("behind by {count}").format(count=format_count(replica.lag) if replica.log_end_offset >= 0 else UNKNOWN),
        ]
        for topic in model.sorted_topics
        for partition in topic.sorted_partitions
        for node_id, replica in partition.replicas.items()
    ]


def _client_rows(model: ClusterModel) -> list[list[str]]:
    rows: list[list[str]] = []
    for client in model.clients.values():
        nodes = ", ".join(
            tr("broker {id} (disconnected)").format(id=node_id) if link.broken else tr("broker {id}").format(id=node_id)
            for node_id, link in sorted(client.links.items())
        )
        rows.append([client.title, tr(client.kind), client.subtitle, nodes])
    return rows

"""Builds the inspector content for the selected item, such as a broker or a partition. The content lists the item's properties and actions.
For a partition, it also predicts whether a Produce request would succeed. Does not depend on Qt.

:func:`inspect` is a pure function. The inspector panel only lays out the result.
"""

from dataclasses import replace

from kafkalab.engine.telemetry.levels import ConnectionKey
from kafkalab.ui.itemmodels.inspected import ROWS_LISTED_MAX, Fact, Inspection
from kafkalab.ui.itemmodels.inspected_clients import inspect_application, inspect_client, inspect_connection, inspect_group
from kafkalab.ui.itemmodels.inspected_faults import inspect_link
from kafkalab.ui.itemmodels.inspected_nodes import inspect_node, inspect_quorum
from kafkalab.ui.itemmodels.inspected_partitions import inspect_partition, inspect_topic
from kafkalab.ui.itemmodels.inspected_transactions import inspect_transaction
from kafkalab.ui.itemmodels.inspected_zookeeper import controller_fact, inspect_ensemble
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.faults import party_name
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import HEALTH_SIGNS, NodeState, Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme.formats import UNKNOWN, and_list, format_count


def inspect(model: ClusterModel, link: Link | None, now_ms: float, *, hides_status: bool = False) -> Inspection | None:
    """Build the inspector content for the entity that a :class:`Link` refers to. Returns None if the entity does not exist."""
    if link is None:
        return None
    match link.kind:
        case LinkKind.NODE:
            node = model.nodes.get(link.node_id)
            return None if node is None else inspect_node(model, node, now_ms)
        case LinkKind.PARTITION | LinkKind.REPLICA:
            topic = model.topics.get(link.name)
            partition = None if topic is None else topic.partitions.get(link.partition)
            return None if topic is None or partition is None else inspect_partition(model, topic, partition, now_ms, link)
        case LinkKind.TOPIC:
            topic = model.topics.get(link.name)
            return None if topic is None else inspect_topic(model, topic)
        case LinkKind.GROUP:
            group = model.groups.get(link.name)
            return None if group is None else inspect_group(model, group, now_ms)
        case LinkKind.TRANSACTION:
            transaction = model.transactions.get(link.name)
            return None if transaction is None else inspect_transaction(model, transaction, now_ms)
        case LinkKind.APPLICATION:
            application = model.applications.get(link.name)
            return None if application is None else inspect_application(model, application, hides_status=hides_status)
        case LinkKind.CLIENT:
            client = model.clients.get(link.name)
            return None if client is None else inspect_client(model, client)
        case LinkKind.CONNECTION:
            connection = model.connections.get(ConnectionKey(link.node_id, link.connection_id))
            return None if connection is None else inspect_connection(model, connection)
        case LinkKind.QUORUM:
            return inspect_quorum(model)
        case LinkKind.ENSEMBLE:
            return inspect_ensemble(model) if model.has_ensemble else None
        case LinkKind.LINK:
            return inspect_link(model, link)
        case LinkKind.CLUSTER | LinkKind.FAILOVER | LinkKind.PLACE | LinkKind.FINDING:
            return _cluster(model)


def _cluster(model: ClusterModel) -> Inspection:
    brokers = model.brokers
    internal = [topic for topic in model.topics.values() if topic.internal]
    sign = HEALTH_SIGNS[model.health.level]
    word = sign.word if model.health.has_contact else model.health.text
    shown = Inspection(tr("cluster"), f"{sign.glyph} {word}", sign.tone)
    shown.facts = [
        Fact(
            tr("brokers"),
            tr("{count} of {total} online").format(
                count=sum(broker.state is NodeState.IN_SERVICE for broker in brokers), total=len(brokers)
            ),
        ),
        Fact(tr("topics"), _with_internal(len(model.topics), len(internal))),
        Fact(tr("partitions"), _with_internal(model.partition_count, sum(len(topic.partitions) for topic in internal))),
        Fact(
            tr("under-replicated"), format_count(model.health.under_replicated), Tone.WARN if model.health.under_replicated else Tone.TEXT
        ),
        Fact(tr("leaderless"), format_count(model.health.leaderless), model.no_leader.tone if model.health.leaderless else Tone.TEXT),
        Fact(
            tr("acks=all blocked on"),
            format_count(model.health.waiting) if model.can("see_requests") else UNKNOWN,
            Tone.WARN if model.health.waiting else Tone.TEXT,
        ),
        Fact(tr("groups"), format_count(len(model.groups))),
        Fact(tr("clients"), model.client_words),
        controller_fact(model)
        if model.can("see_node_states") or model.controller_id >= 0
        else replace(controller_fact(model), value=UNKNOWN),
    ]
    faults = model.faults.links
    shown.more_title = tr("Injected faults") if faults else ""
    shown.more = [
        Fact(
            and_list(party_name(end, model.node_name) for end in (fault.a, fault.b)),
            fault.words(model.node_name) if fault.is_alike else tr("one way") if None in (fault.forth, fault.back) else tr("asymmetric"),
            Tone.ERROR if fault.is_cut else Tone.WARN,
            fault.link,
            tip=fault.words(model.node_name),
            prose=True,
            action=NoticeAction(tr("Heal"), "heal", fault.link),
        )
        for fault in faults[:ROWS_LISTED_MAX]
    ]
    shown.actions = [("topic.create", tr("Create topic…")), ("traffic.toggle", "")]
    if faults:
        shown.actions.append(("link.heal_all", tr("Heal all links")))
    return shown


def _with_internal(count: int, internal: int) -> str:
    return (
        tr("{count} + {internal} internal").format(count=format_count(count - internal), internal=format_count(internal))
        if internal
        else format_count(count)
    )

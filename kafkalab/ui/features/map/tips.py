"""Builds the cluster view's tooltips for controllers, brokers, partitions and clients."""

from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.client_access import quota_facts, throttling_words
from kafkalab.ui.theme.formats import format_byte_rate


def item_tip(model: ClusterModel, link: Link) -> str:
    """Build the tooltip for a node, a topic or a replica from the inspector's rows."""
    shown = inspect(model, link, model.now_ms)
    if shown is None:
        return ""
    return "\n".join([f"{shown.title} · {shown.badge}", *(f"{fact.label}: {fact.value}" for fact in shown.facts)])


def client_tip(model: ClusterModel, key: str) -> str:
    """Build the tooltip for a client or group, with its connections, traffic and last error."""
    client = model.clients.get(key)
    if client is None:
        return ""
    ids = sorted(client.client_ids)
    levels = [model.connections[connection_key].level for connection_key in client.connections]
    throttling = throttling_words(levels)
    lines = [
        client.title,
        client.subtitle,
        client.software,
        client.principal,
        *(": ".join(fact) for fact in quota_facts(levels)),
        throttling and f"{tr('throttling')}: {throttling}",
        trn("{n} connection · client id {ids}", "{n} connections · client id {ids}", len(client.connections), ids=", ".join(ids[:4]))
        + (" …" if len(ids) > 4 else ""),
        tr("producing {produce_rate} · fetching {fetch_rate}").format(
            produce_rate=format_byte_rate(client.produce_rate), fetch_rate=format_byte_rate(client.fetch_rate)
        ),
        tr("last error: {last_error}").format(last_error=client.last_error) if client.last_error else "",
    ]
    return "\n".join(dict.fromkeys(line for line in lines if line))

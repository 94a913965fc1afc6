"""The successors of the pages and tabs that earlier releases named in saved windows, recordings and shortcuts."""

from typing import Final

_SUCCESSORS: Final = {
    # Version 0.1 saved only the name of a view.
    ("Groups", ""): ("Clients", "groups"),
    ("Failover", ""): ("Cluster", "failover"),
    ("access", ""): ("Cluster", "acls"),
    ("Records", ""): ("Topic", "records"),
    ("Programs", ""): ("Clients", "programs"),
    ("Transactions", ""): ("Clients", "transactions"),
    ("Cluster", "flow"): ("Flow", "flow"),
    ("Cluster", "details"): ("Cluster", "main"),
    ("Cluster", "refusals"): ("Requests", "all"),
    ("Topic", "replicas"): ("Topic", "partitions"),
    ("Topic", "details"): ("Topic", "settings"),
    ("Topic", "ledger"): ("Trace", "records"),
    ("Client", "offsets"): ("Client", "summary"),
    ("Client", "ledger"): ("Trace", "records"),
    ("Rules", ""): ("Faults", "all"),
    ("Held", ""): ("Faults", "all"),
}
"""An empty tab stands for all tabs of its page."""

OLD_ACTION_IDS: Final = {
    "go.flow": ("go.cluster",),
    "go.flow.flow": ("go.cluster.flow",),
    "go.findings.all": ("go.clients.errors",),
    "go.access": ("go.access.refusals", "go.cluster.refusals"),
    "go.cluster.acls": ("go.access.acls",),
    "go.cluster.main": ("go.cluster.details",),
    "go.topic.partitions": ("go.topic.replicas",),
    "go.topic.settings": ("go.topic.details",),
    "go.client.summary": ("go.groups.offsets", "go.client.offsets", "go.clients.summary"),
    "go.client.requests": ("go.clients.requests",),
    "go.client.rebalances": ("go.groups.rebalances",),
    "go.client.in_flight": ("go.groups.in_flight",),
    "go.client.topology": ("go.groups.topology",),
    "go.trace.records": ("go.groups.ledger", "go.client.ledger", "go.topic.ledger"),
    "go.faults.all": ("go.held.all", "go.rules.all"),
}
"""The former ids of each action. If several have a saved shortcut, the last one applies."""


def successor_of(page: str, tab: str) -> tuple[str, str]:
    """Return today's keys for a saved page and tab."""
    return _SUCCESSORS.get((page, tab)) or _SUCCESSORS.get((page, ""), (page, tab))

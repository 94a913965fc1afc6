"""The successors of the pages and tabs that earlier releases named in saved windows and recordings."""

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


def successor_of(page: str, tab: str) -> tuple[str, str]:
    """Return today's keys for a saved page and tab."""
    return _SUCCESSORS.get((page, tab)) or _SUCCESSORS.get((page, ""), (page, tab))

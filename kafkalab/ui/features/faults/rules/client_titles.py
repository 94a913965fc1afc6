"""Names an application's clients by what they do, because a generated client id means nothing to the user."""

from collections import defaultdict

from kafkalab.engine.telemetry.rules import Rule
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import is_chosen_client_id
from kafkalab.ui.model.listings.client_entries import ClientEntry, entries_of
from kafkalab.ui.theme.formats import join_names


def topics_of(entry: ClientEntry) -> set[str]:
    return set(entry.writes) or {topic for topic, _ in entry.reads}


def active_clients(cluster: ClusterModel, name: str) -> list[ClientEntry]:
    """Return an application's connected producers, followed by its connected consumers."""
    active = [entry for entry in entries_of(cluster, name) if entry.connections and (entry.group_id or topics_of(entry))]
    return sorted(active, key=lambda entry: (not entry.writes, _description(entry), entry.key.client_id))


def titled_clients(cluster: ClusterModel, name: str) -> dict[str, ClientEntry]:
    """Return the clients that a rule can tell apart. Those that differ only in a generated id are numbered."""
    alike: defaultdict[str, dict[str, ClientEntry]] = defaultdict(dict)
    for entry in active_clients(cluster, name):
        alike[_description(entry)][entry.key.client_id] = entry
    titled = {}
    for description, by_id in alike.items():
        for number, entry in enumerate(by_id.values(), 1):
            titled[f"{description} ({number})" if len(by_id) > 1 else description] = entry
    return titled


def client_title(cluster: ClusterModel, rule: Rule) -> str:
    """Return the text that stands for a rule's client id."""
    if not rule.client or is_chosen_client_id(rule.client):
        return rule.client or ""
    names = [name for name in cluster.applications if rule.app in (None, name, cluster.exact_name(name))]
    titles = [title for name in names for title, entry in titled_clients(cluster, name).items() if entry.key.client_id == rule.client]
    return titles[0] if len(titles) == 1 else tr("(generated ID)")


def _description(entry: ClientEntry) -> str:
    role = tr("producer") if entry.writes else tr("consumer")
    chosen_id = entry.key.client_id if is_chosen_client_id(entry.key.client_id) else ""
    subject = join_names(entry.writes) or entry.group_id or join_names(sorted(topics_of(entry)))
    return " · ".join(filter(None, (role, chosen_id, subject)))

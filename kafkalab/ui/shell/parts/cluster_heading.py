"""What the headers of the Flow page and the Cluster page have in common."""

from collections.abc import Collection

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.ranking.ranked_list import RankedList


def cluster_facts(cluster: ClusterModel, unlisted: Collection[Link] = ()) -> tuple[str, ...]:
    clients = tr("1 client") if cluster.client_words == "1" else tr("{count} clients").format(count=cluster.client_words)
    topics = [topic for topic in cluster.user_topics if not unlisted or topic.link not in unlisted]
    return (
        trn("{n} broker", "{n} brokers", len(cluster.brokers)),
        trn("{n} topic", "{n} topics", len(topics)) if topics else "",
        trn("{n} partition", "{n} partitions", sum(len(topic.partitions) for topic in topics)) if topics else "",
        clients if cluster.can("see_clients") and cluster.client_count else "",
        tr("active controller {id}").format(id=cluster.controller_id) if cluster.controller_id >= 0 else "",
    )


def diagram_entries(cluster: ClusterModel, findings: RankedList) -> list[Entry]:
    """Return the entries to show above a diagram of both the cluster and its applications."""
    # An attached cluster's first answers are all uncertain.
    shows_uncertain = not cluster.can("see_requests")
    return [entry for entry in findings.entries if entry.is_problem or (shows_uncertain and entry.rank is Rank.UNCERTAIN)]

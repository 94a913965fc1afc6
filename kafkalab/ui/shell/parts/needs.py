"""Explains why a session lacks the capability that an action or a tab needs."""

from typing import Final

from kafkalab.ui.bridge.saved_clusters import CLIENT_COMMANDS, NEEDS_OWN_CLUSTER
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.capabilities import Capability
from kafkalab.ui.widgets.actions import Action

_REASONS: Final[dict[Capability, str]] = {
    "run_traffic": translatable("Demo traffic is only available on clusters managed by KafkaLab."),
    "see_clients": translatable("The client list is not available for attached clusters. See Groups for consumer group members."),
    "see_requests": translatable(
        "Requests cannot be captured on attached clusters. To capture them, connect your client to a cluster managed by KafkaLab."
    ),
    "see_node_states": translatable(
        "Failover details are not available for attached clusters. The timeline lists the leader changes that KafkaLab observes."
    ),
    "see_logs": translatable("Brokers do not serve the metadata log to clients."),
    "see_listeners": translatable(
        "Clients connect to the address shown in the top bar. KafkaLab cannot detect the cluster's other listeners."
    ),
}


def need_of(action: Action) -> Capability:
    """Return the capability that an action declares, or else the one that its commands need."""
    if action.needs or not action.commands:
        return action.needs or "read"
    return "change" if CLIENT_COMMANDS.issuperset(action.commands) else "manage"


def why_lacking(cluster: ClusterModel, need: Capability) -> str:
    """Return why the app lacks a capability on a cluster, or an empty string if it has it."""
    if cluster.can(need):
        return ""
    return cluster.why_read_only if need == "change" else tr(_REASONS.get(need, NEEDS_OWN_CLUSTER))

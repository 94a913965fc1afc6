"""The steps of *Reset demo* that change the cluster. None of them touches the user's topics, groups or rules."""

from collections.abc import Collection
from contextlib import suppress
from typing import TYPE_CHECKING

from kafkalab.client.client import KafkaClient
from kafkalab.client.coordinators import ask_coordinator
from kafkalab.client.errors import ClientError
from kafkalab.client.groups import delete_group, fetch_offsets, members_of, remove_members
from kafkalab.cluster.nodes.node_supervisor import DOWN, RunState
from kafkalab.cluster.plan.layout import BROKER
from kafkalab.cluster.snapshot import ClusterSnapshot
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.lab.cluster import ClusterHost


def broker_ids(snapshot: ClusterSnapshot) -> tuple[int, ...]:
    """Return the ids of all brokers, whether or not they are running."""
    return tuple(node.node_id for node in snapshot.nodes if BROKER in node.roles)


def repair(cluster: ClusterHost) -> None:
    """Heal all links, bring back the nodes that are paused or down, and wait until the cluster accepts writes."""
    cluster.heal()
    nodes = cluster.describe().nodes
    for node in nodes:
        if node.state == RunState.PAUSED:
            cluster.resume(node.node_id)
    # Brokers come last, because they need the controllers or ZooKeeper to start.
    for node in sorted(nodes, key=lambda node: BROKER in node.roles):
        if RunState(node.state) in DOWN:
            cluster.heal_disk(node.node_id)
            cluster.restart(node.node_id)
    cluster.wait_until_ready()


def delete_own_group(client: KafkaClient, group: str, client_ids: Collection[str], topic: str) -> None:
    """Delete a group, unless it has members other than ``client_ids`` or offsets for topics other than ``topic``."""
    listed = {listing.group_id: listing for listing in ask_coordinator(client, group, ApiKey.LIST_GROUPS, {}).groups}
    if group not in listed:
        return
    members = members_of(client, group)
    if listed[group].group_type.lower() == "share" and members:
        return  # Kafka cannot remove its members.
    if any(member.client_id not in client_ids for member in members):
        return
    if any(partition.topic != topic for partition in fetch_offsets(client, group)):
        return
    # A crashed consumer is still a member. It is removed by its id, so that a client that has just joined is left alone.
    for member in members:
        with suppress(ClientError):  # It has left by itself. If it has not, the deletion fails and says so.
            remove_members(client, group, member.member_id)
    delete_group(client, group)


def remove_added_brokers(cluster: ClusterHost, original_ids: Collection[int]) -> None:
    """Remove the brokers that are not among ``original_ids`` and hold no replica of a user's topic.

    A broker that has taken the place of a removed one stays.
    """
    snapshot = cluster.describe()
    topics = (topic for topic in snapshot.topics.values() if not topic.internal)
    in_use = {node_id for topic in topics for partition in topic.partitions for node_id in partition.replicas}
    unused = [node.node_id for node in snapshot.nodes if node.roles == {BROKER} and node.node_id not in {*original_ids, *in_use}]
    surplus = len(broker_ids(snapshot)) - len(original_ids) if original_ids else 0
    for node_id in sorted(unused, reverse=True)[: max(surplus, 0)]:
        cluster.remove_broker(node_id)

"""Builds the specification that a node is started with."""

from collections.abc import Mapping
from pathlib import Path
from typing import Final

from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.access import AccessSetup
from kafkalab.cluster.plan.layout import (
    ClusterPlan,
    NodePlan,
)
from kafkalab.cluster.plan.settings import ensemble_settings
from kafkalab.common.endpoints import LOOPBACK
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.server.node_spec import NodeSpec

RACK: Final = "broker.rack"


def node_spec(options: ClusterOptions, data_dir: Path, cluster: ClusterPlan, node_plan: NodePlan, settings: Mapping[str, str]) -> NodeSpec:
    """Describe a node. ``settings`` are its configs, unless it is a ZooKeeper server."""
    # Adding a controller makes the initial voter list out of date. From then on, any node that was not part of the original cluster
    # must discover the current voters.
    finds_voters = node_plan.has_joined and any(node.has_joined for node in cluster.controllers)
    is_server = ZOOKEEPER in node_plan.roles
    return NodeSpec(
        node_id=node_plan.node_id,
        roles=node_plan.roles,
        data_dir=data_dir / node_plan.directory_name,
        cluster_id=cluster.cluster_id,
        host=LOOPBACK,
        broker_port=node_plan.broker_port,
        controller_port=node_plan.controller_port,
        voters={} if finds_voters or is_server else cluster.voters,
        bootstrap_servers=cluster.controller_addresses if finds_voters else (),
        config=ensemble_settings(options.config) if is_server else settings,
        log_dirs=1 if is_server else options.log_dirs,
        listeners=node_plan.listeners,
        inter_broker_listener=cluster.inter_broker_listener,
        peers=cluster.peers,
        kafka_version=options.kafka_version,
        identify_processes=options.identify_processes,
        mode=node_plan.mode,
        zookeeper_connect="" if is_server else cluster.zookeeper_connect,
        zookeeper_servers={} if is_server else cluster.zookeeper_servers,
        ensemble=cluster.ensemble if is_server else {},
        is_temporary=options.data_dir is None,
        repeats_assignments=options.fast,
        relay_endpoints={node.node_id: node.relay_endpoints for node in cluster.nodes if node.relay_endpoints},
        services=frozenset() if options.relay is None else options.relay.services,
    )


def settings_of(options: ClusterOptions, access: AccessSetup, node_plan: NodePlan, shared: Mapping[str, str]) -> Mapping[str, str]:
    """Add a node's own configs to those that all nodes share."""
    own = next((node.config for node in options.nodes if node.node_id == node_plan.node_id), {})
    secrets = access.node_configs.get(node_plan.node_id, {})
    return {**shared, **own, **secrets, **({} if node_plan.rack is None else {RACK: node_plan.rack})}

"""Collects the environment variables that a local cluster gives to programs."""

from collections.abc import Mapping

from kafkalab.cluster.local.cluster import BaseCluster
from kafkalab.cluster.runs.environment import OWN_CLUSTER_VARIABLE, ClusterEnvironment, address_variables


def environment_of(cluster: BaseCluster, control_variables: Mapping[str, str]) -> ClusterEnvironment:
    """Return the environment of a running cluster."""
    addresses = address_variables(
        zookeeper=cluster.zookeeper_connect, schema_registry=cluster.schema_registry_url, connect=connect_url_of(cluster)
    )
    variables = {**cluster.client_environment(), **control_variables, **addresses, OWN_CLUSTER_VARIABLE: cluster.bootstrap_servers}
    if cluster.schema_registry_url:
        variables |= {f"SCHEMA_REGISTRY_{key.upper().replace('.', '_')}": value for key, value in cluster.schema_registry_config().items()}
    return ClusterEnvironment(cluster.bootstrap_servers, cluster.cluster_id, cluster.zookeeper_connect, variables)


def connect_url_of(cluster: BaseCluster) -> str:
    """Return the address of the first Connect worker, or an empty string."""
    return next((process.url for process in cluster.java_programs.values() if process.url), "")

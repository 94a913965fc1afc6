"""The configs that identify a node. Kafka reads them from ``server.properties``; KafkaLab sets them for each node."""

from kafkalab.common.endpoints import CONTROLLER_LISTENER, address_text
from kafkalab.engine.common.config.lists import split_like_java
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.security.protocols import protocol_in
from kafkalab.engine.server.node_spec import NodeSpec


def identity_settings(spec: NodeSpec) -> dict[str, str]:
    """The configs as they would appear in the node's ``server.properties``. DescribeConfigs reports them as static configs."""
    listeners = [f"{endpoint.name}://{address_text(endpoint.host, endpoint.port)}" for endpoint in spec.endpoints]
    advertised = [f"{endpoint.name}://{address_text(*endpoint.advertised)}" for endpoint in spec.endpoints if endpoint.advertised]
    # A broker must know every listener name in the cluster, even for listeners that it does not expose.
    protocols = spec.config.get("listener.security.protocol.map", "")
    configured = [pair.partition(":")[0].strip().upper() for pair in split_like_java(protocols) if pair]
    names = dict.fromkeys((*configured, CONTROLLER_LISTENER, *(each.name for each in spec.broker_endpoints), spec.inter_broker_listener))
    # A quorum uses either static voters or bootstrap servers. The unused config is empty and is filtered out below.
    quorum = {
        "controller.quorum.voters": ",".join(f"{voter}@{host}:{port}" for voter, (host, port) in sorted(spec.voters.items())),
        "controller.quorum.bootstrap.servers": ",".join(f"{host}:{port}" for host, port in spec.bootstrap_servers),
    }
    settings = {
        **{name: value for name, value in quorum.items() if value},
        "process.roles": ",".join(role for role in ("broker", "controller") if role in spec.roles),
        "node.id": str(spec.node_id),
        "broker.id": str(spec.node_id),
        "listeners": ",".join(listeners),
        "advertised.listeners": ",".join(advertised),
        "listener.security.protocol.map": ",".join(f"{name}:{protocol_in(protocols, name).name}" for name in names),
        "inter.broker.listener.name": spec.inter_broker_listener,
        "controller.listener.names": CONTROLLER_LISTENER,
        "log.dirs": ",".join(map(str, spec.directories)),
        **({} if spec.metadata_dir == spec.directories[0] else {"metadata.log.dir": str(spec.metadata_dir)}),
    }
    if spec.mode is not MetadataMode.KRAFT:
        settings["zookeeper.connect"] = spec.zookeeper_connect
        settings["zookeeper.metadata.migration.enable"] = str(spec.mode is MetadataMode.MIGRATING).lower()
        if "broker" in spec.roles:
            del settings["process.roles"]
    if spec.mode is MetadataMode.ZOOKEEPER:
        del settings["controller.listener.names"]
    return settings

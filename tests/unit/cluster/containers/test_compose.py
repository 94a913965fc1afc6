"""Tests for planning a cluster from Compose files, without starting it."""

from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any

import pytest
import yaml
from syrupy.assertion import SnapshotAssertion

from kafkalab.cluster.containers.compose.cluster import ComposeCluster, read_compose
from kafkalab.cluster.containers.compose.images import Image
from kafkalab.cluster.containers.compose.project import read_project
from kafkalab.cluster.new_topics import NewTopic
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan import layout
from kafkalab.cluster.plan.nodes import NodeOptions
from kafkalab.cluster.saved.entry import from_json
from kafkalab.cluster.saved.folders import fitted
from kafkalab.cluster.saved.library import Library
from kafkalab.engine.common.config import ConfigError

FILE = Path("compose.yaml")
BOTH = ("broker", "controller")
TWO_LISTENERS = "IN://kafka:29092,OUT://localhost:9092"


@pytest.fixture(autouse=True)
def in_own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def broker(*ports: object, **variables: object) -> dict[str, Any]:
    return {
        "image": "apache/kafka",
        "ports": list(ports),
        "environment": {f"KAFKA_{name.upper()}": value for name, value in variables.items()},
    }


def redpanda(command: str, *ports: str) -> dict[str, Any]:
    return {"image": "redpandadata/redpanda:v24.1.1", "command": command, "ports": list(ports)}


def planned(given: ClusterOptions | None = None, service: str | None = None, **services: object) -> ComposeCluster:
    FILE.write_text(yaml.safe_dump({"services": services}, sort_keys=False), encoding="utf-8")
    return read_compose([FILE], given, service=service, environment={})


@pytest.mark.parametrize(
    ("service", "ports"),
    [
        (broker(), {"PLAINTEXT": 9092}),
        (redpanda("", "7000:9092"), {"PLAINTEXT": 7000}),
        (redpanda("start --kafka-addr=0.0.0.0:9000 --advertise-kafka-addr localhost", "7000:9000"), {"PLAINTEXT": 7000}),
        (redpanda(f"redpanda start --overprovisioned --advertise-kafka-addr {TWO_LISTENERS}", "9092:9092"), {"OUT": 9092}),
        (broker("127.0.0.1:7000:9092/tcp"), {"PLAINTEXT": 7000}),
        (broker("7000-7002:9091-9093"), {"PLAINTEXT": 7001}),
        (broker({"published": 7000, "target": 9092}), {"PLAINTEXT": 7000}),
        (broker("9092:9092", advertised_listeners=TWO_LISTENERS), {"OUT": 9092}),
        (broker("9092:9092", "29092:29092", advertised_listeners=TWO_LISTENERS), {"OUT": 9092, "IN": 29092}),
        ({**broker("7000:9094", cfg_listeners="A://:9092,B://:9094,CONTROLLER://:9093,"), "image": "bitnami/kafka"}, {"B": 7000}),
        (broker("7000:9092", cfg_listeners="B://:9094"), {"PLAINTEXT": 7000}),
        (broker("7000:9092", advertised_host_name="docker.invalid", advertised_port=7000), {"PLAINTEXT": 7000}),
        (broker("7000:9094", listeners="A://:9094", advertised_listeners="A://_{HOSTNAME_COMMAND}:_{PORT_COMMAND}"), {"A": 7000}),
        (broker(advertised_listeners="A://${UNSET}:${UNSET}"), {"A": 9092}),
        ({**broker(advertised_listeners=TWO_LISTENERS), "network_mode": "host"}, {"OUT": 9092, "IN": 29092}),
        (
            {"image": "custom", "environment": {"L": "A://:7000"}, "command": "kafka-server-start.sh x --override listeners=$${L}"},
            {"A": 7000},
        ),
        ({"build": ".", "ports": ["7000:9092"]}, {"PLAINTEXT": 7000}),
    ],
)
def test_listeners_use_the_published_ports_on_loopback(service: object, ports: dict[str, int]) -> None:
    options = planned(kafka=service).options
    assert options.nodes == (NodeOptions(1, BOTH, ports),)
    assert [(end.name, end.host, end.advertised) for end in options.check().brokers] == [
        (name, "localhost", ("localhost", port)) for name, port in ports.items()
    ]


def test_each_node_keeps_its_id_roles_and_configs() -> None:
    common = {"controller_quorum_voters": "7@quorum:9093", "num_partitions": 4}
    options = planned(
        b=broker("7001:9092", node_id=20, process_roles="broker", message_max_bytes=5000, broker_rack="east", **common),
        a=broker("7000:9092", node_id=0, process_roles="broker", **common),
        c={**broker(node_id=7, process_roles="controller", **common), "container_name": "quorum"},
    ).options
    assert options.nodes == (
        NodeOptions(0, ("broker",), {"PLAINTEXT": 7000}),
        NodeOptions(7, ("controller",)),
        NodeOptions(20, ("broker",), {"PLAINTEXT": 7001}, {"message.max.bytes": "5000"}),
    )
    assert (options.config["num.partitions"], options.racks, options.zookeeper) == ("4", ("", "east"), 0)


@pytest.mark.integration
def test_nodes_can_be_added_around_any_ids(tmp_path: Path) -> None:
    services = {f"k{node_id}": broker(broker_id=node_id, zookeeper_connect="z:2181") for node_id in (101, 201)}
    options = planned(ClusterOptions(port=0), z={"image": "zookeeper"}, **services).options
    listeners, rng = options.check(), Random()
    cluster = layout.plan(
        tmp_path,
        brokers=2,
        controllers=1,
        combined=False,
        listeners=listeners,
        rng=rng,
        ensemble=options.ensemble,
        node_options=options.nodes,
    )
    cluster = layout.with_quorum(tmp_path, layout.with_broker(tmp_path, cluster, listeners, ()), listeners, 1)
    assert {node.node_id: node.role for node in cluster.nodes} == {
        101: "broker",
        201: "broker",
        202: "zookeeper",
        203: "broker",
        102: "controller",
    }
    assert fitted(ClusterOptions(), tmp_path).node_roles(tmp_path) == {node.node_id: node.roles for node in cluster.nodes}


def test_one_cluster_is_selected_and_tools_are_not_brokers() -> None:
    services = {
        "connect": {"image": "confluentinc/cp-kafka-connect", "command": "/etc/confluent/docker/run"},
        "app": {"build": ".", "environment": {"KAFKA_ADVERTISED_LISTENERS": "A://east:9092"}},
        "init": {**broker(zookeeper_connect="ignored"), "command": "kafka-topics --create --topic w --bootstrap-server west:9092"},
        "off": {**broker(), "profiles": ["extra"]},
        "east": broker("7000:9092", process_roles="broker,controller", controller_quorum_voters="1@localhost:9093"),
        "west": broker("7001:9092", process_roles="broker,controller", controller_quorum_voters="1@localhost:9093"),
    }
    options, report = planned(**services)
    assert (options.nodes, options.topics) == ((NodeOptions(1, BOTH, {"PLAINTEXT": 7000}),), ())
    assert "belong to another Kafka cluster: west." in str(report.warnings)
    options = planned(service="west", **services).options
    assert (options.nodes, options.topics) == ((NodeOptions(1, BOTH, {"PLAINTEXT": 7001}),), (NewTopic("w"),))


def test_a_template_among_the_services_is_not_a_broker():
    shared = {"process_roles": "broker,controller", "controller_quorum_voters": "1@localhost:9093"}
    template = {"image": broker()["image"], "environment": broker(**shared)["environment"]}
    options = planned(**{"x-kafka-common": template, "kafka": broker("7000:9092", **shared)}).options
    assert options.nodes == (NodeOptions(1, BOTH, {"PLAINTEXT": 7000}),)


def test_topics_are_read_from_variables_and_commands_that_never_run() -> None:
    script = """touch ran
    # kafka-topics --create --topic commented
    for name in b "c"; do
      /opt/bin/kafka-topics.sh --create --if-not-exists --topic "$$name" \\
        --partitions=2 --replication-factor 3 --config retention.ms=5
    done
    kafka-topics --create --topic $$(cat name) && kafka-topics --describe --topic described
    """
    options, report = planned(kafka=broker(create_topics="a:1:1:compact"), init={"image": "apache/kafka", "command": ["sh", "-c", script]})
    assert options.topics == (
        NewTopic("a", 1, 1, {"cleanup.policy": "compact"}),
        *(NewTopic(name, 2, 1, {"retention.ms": "5"}) for name in "bc"),
    )
    assert "shell variable" in str(report.warnings) and "reduced to 1" in str(report.warnings)
    assert list(Path().iterdir()) == [FILE]


@pytest.mark.parametrize(
    "command",
    [
        "sh -c 'echo Creating kafka-topics --create --topic a'",
        "sh -c 'OUTPUT=$$(kafka-topics --create \\ --topic a 2>&1)'",
        "# Don't wait\nkafka-topics --create\n  --topic a",
        ["kafka-topics", "--create", "--topic=a"],
    ],
)
def test_topic_commands_are_found_in_any_layout(command: object) -> None:
    assert planned(kafka=broker(), init={"image": "apache/kafka", "command": command}).options.topics == (NewTopic("a"),)


def test_listeners_that_need_files_or_hosts_stay_closed() -> None:
    service = broker(
        "7000-7002:7000-7002",
        listeners="PLAINTEXT://a.invalid:7000,SSL://a.invalid:7001,SASL_PLAINTEXT://a.invalid:7002",
        sasl_oauthbearer_jwks_endpoint_url="https://login.invalid/keys",
        ssl_keystore_location="keys.invalid",
        ssl_keystore_password="hunter2",
        broker_rack="$${file:rack.invalid:key}",
        zookeeper_connect="zookeeper.invalid:2181",
    )
    options, report = planned(kafka=service)
    assert options.nodes[0].ports == {"PLAINTEXT": 7000} and ".invalid" not in str(options)
    assert str(report.warnings).count("cannot be opened") == 2 and "hunter2" not in str(report.sections())
    options = planned(ClusterOptions(config={"ssl.keystore.location": "mine.jks"}), kafka=service).options
    assert options.nodes[0].ports == {"PLAINTEXT": 7000, "SSL": 7001}


@pytest.mark.parametrize(("image", "offsets"), [("confluentinc/cp-kafka", "3"), ("bitnami/kafka", "1")])
def test_defaults_that_differ_are_reported_or_replaced(image: str, offsets: str, snapshot: SnapshotAssertion) -> None:
    common = {"zookeeper_connect": "z:2181", "transaction_state_log_min_isr": 2, "heap_opts": "-Xmx1g", "num_io_threads": 1}
    services = {f"k{n}": {**broker(broker_id=n, **common), "image": image, "restart": "always"} for n in (1, 2)}
    options, report = planned(ClusterOptions(port=0), z={"image": "zookeeper"}, **services)
    assert report.defaults == snapshot and not report.ignored and "default.replication.factor" not in options.config
    options, report = read_compose(
        [FILE], ClusterOptions(config={"zookeeper.session.timeout.ms": "7000"}), environment={}, kafka_defaults=True
    )
    keys = (
        "default.replication.factor",
        "offsets.topic.replication.factor",
        "transaction.state.log.min.isr",
        "zookeeper.session.timeout.ms",
    )
    assert [options.config[key] for key in keys] == ["1", offsets, "2", "7000"] and not report.defaults


@pytest.mark.parametrize(
    ("image", "variable", "applies"),
    [
        ("confluentinc/cp-kafka", "cfg_super_users", False),
        ("apache/kafka", "cfg_super_users", False),
        ("bitnamilegacy/kafka", "cfg_super_users", True),
        ("bitnamilegacy/kafka", "super_users", False),
        ("ours/kafka", "cfg_super_users", True),
    ],
)
def test_a_variable_applies_only_if_the_image_reads_it(image: str, variable: str, applies: bool) -> None:
    options, report = planned(kafka={**broker(**{variable: "User:a"}), "image": image})
    assert ("super.users" in options.config) == applies == (not report.warnings)


@pytest.mark.integration
@pytest.mark.parametrize(("own", "expected"), [(None, "0.0.0.0"), ("127.0.0.1", "127.0.0.1")])
def test_the_host_applies_to_the_registry(own: str | None, expected: str) -> None:
    given = ClusterOptions(host="0.0.0.0", schema_registry_host=own)
    assert planned(given, kafka=broker(), registry={"image": "bitnami/schema-registry"}).options.schema_registry_host == expected


def test_a_mounted_server_properties_is_read() -> None:
    Path("node.properties").write_text("node.id=4\nlisteners=A://:7000\nnum.partitions=5\nhunter2\n", encoding="utf-8")
    service = {**broker("7001:7000", num_partitions=2), "volumes": ["./node.properties:/mnt/shared/config/server.properties"]}
    options, report = planned(kafka=service)
    assert (options.nodes, options.config["num.partitions"]) == ((NodeOptions(4, BOTH, {"A": 7001}),), "2")
    assert not report.warnings and not report.ignored
    options, _ = planned(kafka={**service, "command": "kafka-server-start.sh /mnt/shared/config/server.properties"})
    assert options.config["num.partitions"] == "5"


def test_the_users_options_take_precedence() -> None:
    given = ClusterOptions(
        host="0.0.0.0", advertised_host="mine.invalid", config={"num.partitions": "2"}, kafka_version="3.9", schema_registry=False
    )
    service = {**broker("9092:9092", advertised_listeners=TWO_LISTENERS, num_partitions="many"), "image": "apache/kafka:3.7.0"}
    options = planned(given, kafka=service, registry={"image": "bitnami/schema-registry"}).options
    assert options.config["advertised.listeners"] == "OUT://localhost:9092,IN://mine.invalid:29092"
    assert (options.config["num.partitions"], options.kafka_version, options.schema_registry) == ("2", "3.9", False)


@pytest.mark.parametrize(
    ("image", "release"),
    [
        ("confluentinc/cp-kafka:7.4.0", (3, 4)),
        ("confluentinc/cp-server:6.2.1", (2, 8)),
        ("mirror.invalid:5000/bitnami/kafka:3.6.1-debian-11-r0@sha256:12", (3, 6)),
        ("bitnami/kafka:2", (2, 8)),
        ("wurstmeister/kafka:2.13-2.7.0", (2, 7)),
        ("wurstmeister/kafka", (2, 8)),
        ("strimzi/kafka:0.40.0-kafka-3.7.0", (3, 7)),
        ("debezium/kafka:2.5", None),
        ("apache/kafka:latest", None),
    ],
)
def test_the_tag_determines_the_kafka_release(image: str, release: tuple[int, int] | None) -> None:
    assert Image.parse(image).kafka_release == release


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_files_and_variables_are_merged_as_in_compose(encoding: str) -> None:
    files = {
        ".env": "FROM_FILE=file\nSHELL_WINS=file\n",
        "sub/kafka.env": "A=env_file\nB=env_file\n",
        "sub/base.yml": "services:\n  base: {env_file: kafka.env, ports: ['1:1'], environment: [B=base, C=base]}",
        "sub/more.yml": "include: [more.yml]\nservices:\n  included: {image: x}",
        "compose.yaml": """
x-a: &shared {D: old}
x-b: &shared {C: anchor, D: yes, E: 010}
include: [sub/more.yml]
services:
  kafka:
    extends: {file: sub/base.yml, service: base}
    environment:
      C: ${UNSET:-${FROM_FILE:-${NEVER:?}}}/$$x
      <<: *shared
      SHELL_WINS:
      UNSET:
""",
        "compose.override.yml": "services:\n  kafka:\n    ports: !override [22:22]\n    environment: [F=override]",
    }
    Path("sub").mkdir()
    for name, text in files.items():
        Path(name).write_text(text, encoding=encoding, newline="\r\n")
    included, kafka = read_project([Path()], (), {"SHELL_WINS": "shell"}).services
    assert kafka.variables == {"A": "env_file", "B": "base", "C": "file/$x", "D": "yes", "E": "8", "F": "override", "SHELL_WINS": "shell"}
    assert (included.name, kafka.published(1), kafka.published(22), kafka.errors) == ("included", [], [22], [])


def test_problems_of_other_services_do_not_matter() -> None:
    app = {"image": "${TAG:?}", "env_file": "absent.env", "ports": ["x"], "extends": {"file": "absent.yml", "service": "a"}}
    assert not planned(app=app, kafka=broker()).report.warnings


@pytest.mark.parametrize(
    ("services", "message"),
    [
        ({}, "defines no services"),
        ({"db": {"image": "postgres"}}, r"no Kafka broker.*\(db\)"),
        ({"kafka": redpanda("redpanda start --set redpanda.kafka_api_tls=x")}, "Redpanda's TLS or SASL"),
        ({"k": broker(num_partitions="many")}, "Service k, KAFKA_NUM_PARTITIONS: Invalid value many"),
        ({"k": broker(num_partitions="${N:?how many}")}, "N is required but not set. how many"),
        ({"k": broker("70000:9092")}, "not a valid port mapping"),
        ({"k": broker(node_id="one")}, "node id must be a number"),
        ({"k": broker(listeners="localhost:9092")}, "NAME://HOST:PORT"),
        ({"k": broker(listeners="SASL_PLAINTEXT://:9092")}, "JAAS file"),
        ({"k": broker(listeners="SECURE://:9092")}, "does not define a security protocol"),
        ({"k": broker(authorizer_class_name="my.Authorizer")}, "would not be enforced"),
        ({"kafka": {"build": ".", "volumes": ["./certs:/certs"]}}, "appears to use TLS or SASL"),
        ({"k": {"extends": "k"}}, "extends itself"),
        ({"k": {"extends": {"file": "absent.yml", "service": "k"}}}, "absent.yml"),
        (dict.fromkeys("ab", broker(broker_id=1, zookeeper_connect="z")), "a and b both have the node id 1"),
    ],
)
def test_an_error_names_its_cause(services: dict[str, Any], message: str) -> None:
    with pytest.raises(ConfigError, match=message):
        planned(**services)


def test_redpanda_seeds_form_one_cluster_with_a_registry() -> None:
    options, report = planned(
        setup=redpanda("topic create orders"),
        a=redpanda("redpanda start --node-id 0 --schema-registry-addr out://:7081,in://:8081", "7000:9092", "7082:7081"),
        b=redpanda("redpanda start --node-id 5 --seeds a:33145", "7001:9092"),
    )
    assert {node.node_id: node.ports for node in options.nodes} == {0: {"PLAINTEXT": 7000}, 5: {"PLAINTEXT": 7001}}
    assert (options.schema_registry_port, options.kafka_version) == (7082, None)
    assert options.topics == (NewTopic("orders"),) and len(report.warnings) == 2


def test_apicurio_is_the_registry_unless_there_is_another() -> None:
    apicurio = {"image": "apicurio/apicurio-registry-mem", "ports": ["7080:8080"]}
    assert planned(kafka=broker(), a=apicurio).options.schema_registry_port == 7080
    options, report = planned(kafka=broker(), a=apicurio, b={"image": "bitnami/schema-registry", "ports": ["7081:8081"]})
    assert options.schema_registry_port == 7081 and "not started: a." in " ".join(report.warnings)


def test_the_app_saves_one_cluster_for_each_set_of_nodes(tmp_path: Path) -> None:
    library = Library(tmp_path / "saved", tmp_path / "cluster")
    options = replace(planned(kafka=broker("7000:9092", node_id=0)).options, kafka_version="3.6")
    entry = library.of_options(options)
    library.note_opened(entry)
    assert library.entries()[1].options == entry.options and library.has_made(entry) and entry.name == tmp_path.name
    assert library.of_options(planned(kafka=broker("7001:9092", node_id=0)).options).key == entry.key
    assert library.of_options(planned(kafka=broker("7000:9092", node_id=5)).options).folder != entry.folder


def test_the_stored_format_of_nodes_is_readable(tmp_path: Path) -> None:
    nodes = '[{"node_id": 0, "roles": ["broker", "controller"], "ports": {"HOST": 7000}, "config": {"num.partitions": "2"}}]'
    options = from_json("a", f'{{"version": 1, "options": {{"data_dir": "{tmp_path.as_posix()}", "nodes": {nodes}}}}}'.encode()).options
    assert options is not None and options.nodes == (NodeOptions(0, BOTH, {"HOST": 7000}, {"num.partitions": "2"}),)


@pytest.mark.parametrize(
    ("service", "broker_port", "registry_port"), [("zk-b", 7002, 7003), ("registry", 7002, 7003), ("apicurio", 7001, 7004)]
)
def test_a_registry_or_zookeeper_service_selects_its_cluster(service: str, broker_port: int, registry_port: int) -> None:
    services = {
        "zk-a": {"image": "zookeeper"},
        "zk-b": {"image": "zookeeper"},
        "a": broker("7001:9092", zookeeper_connect="zk-a:2181"),
        "b": broker("7002:9092", zookeeper_connect="zk-b:2181"),
        "registry": {"image": "schema-registry", "ports": ["7003:8081"], "environment": {"SCHEMA_REGISTRY_KAFKA_BROKERS": "b:9092"}},
        "spare": {"image": "schema-registry", "ports": ["7005:8081"]},
        "apicurio": {"image": "apicurio/apicurio-registry-sql", "ports": ["7004:8080"]},
    }
    options = planned(service=service, **services).options
    assert [node.ports for node in options.nodes if "broker" in node.roles] == [{"PLAINTEXT": broker_port}]
    assert options.schema_registry_port == registry_port


def test_a_config_file_in_a_mounted_directory_is_reported() -> None:
    service = {**broker("7000:9092"), "command": "kafka-server-start.sh /config/node.properties"}
    assert not planned(kafka={**service, "volumes": ["./config:/data"]}).report.warnings
    (warning,) = planned(kafka={**service, "volumes": ["./etc:/config:ro"]}).report.warnings
    assert warning.startswith("Config files in the image or volumes used by kafka are ignored.")
    with pytest.raises(ConfigError, match="appears to use TLS or SASL"):
        planned(kafka={**service, "volumes": ["./etc:/config:ro", "./keys:/certificates"]})


def test_a_misspelled_field_is_reported() -> None:
    service = {"image": "apache/kafka", "enviroment": {"KAFKA_NUM_PARTITIONS": 3}, "networks": [], "x-environment": {}, "domainname": "a"}
    (warning,) = planned(kafka=service).report.warnings
    assert warning == "Service kafka has an unknown field enviroment. Did you mean environment?"


def test_an_internal_topic_with_more_replicas_than_brokers_is_reported() -> None:
    assert not planned(kafka=broker(offsets_topic_replication_factor=1)).report.warnings
    service = broker(offsets_topic_replication_factor=3)
    (warning,) = planned(kafka=service).report.warnings
    assert "__consumer_offsets cannot be created: offsets.topic.replication.factor is 3, but the cluster has only 1 broker" in warning
    assert not planned(ClusterOptions(config={"offsets.topic.replication.factor": "1"}), kafka=service).report.warnings

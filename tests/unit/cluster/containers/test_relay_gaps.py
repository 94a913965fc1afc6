"""Tests the warnings about services and scripts that need more than a relay."""

from pathlib import Path

import pytest

from kafkalab.cluster.containers.compose.exec_scripts import COMMANDS_MAX
from kafkalab.cluster.containers.compose.relays import RelayRequest
from tests.unit.cluster.containers.test_compose_relays import TWO_LISTENERS, broker, planned

KAFKA = broker("9092:9092", advertised_listeners=TWO_LISTENERS, zookeeper_connect="zk:2181")
REDPANDA = {"image": "redpandadata/redpanda", "command": "redpanda start --advertise-kafka-addr panda:9092"}


@pytest.fixture(autouse=True)
def in_project(tmp_path, monkeypatch):
    (tmp_path / "shop" / "bin").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "shop")


def warnings(script="", **services):
    Path("bin/setup.sh").write_text(script, encoding="utf-8")
    return list(map(str, planned(kafka=KAFKA, zk={"image": "zookeeper", "container_name": "keeper"}, **services).report.warnings))


@pytest.mark.parametrize(
    ("script", "command"),
    [
        ("docker exec -it keeper kafka-topics --zookeeper zk:2181 \\\n --list | sort", "kafkalab topics --bootstrap-server @ --list"),
        ("docker compose -f a.yml exec -u root kafka /bin/kafka-acls.sh --list", "kafkalab acls --bootstrap-server @ --list"),
        ('docker exec shop-kafka-1 sh -c "kafka-topics --bootstrap-server=kafka:29092"', "kafkalab topics --bootstrap-server @"),
        ("docker exec kafka kafka-run-class.sh kafka.tools.GetOffsetShell --broker-list k:1", "kafkalab get-offsets --bootstrap-server @"),
        ("$(COMPOSE) exec kafka rpk topic create a --brokers kafka:29092", "rpk topic create a -X brokers=@"),
        ("docker-compose exec kafka kafka-configs --add-config 'SCRAM-SHA-256=[password=x]'", "kafkalab configs --bootstrap-server @ …"),
    ],
)
def test_a_command_is_rewritten_for_the_host(script, command):
    _, warning = warnings(script)
    assert warning.partition("\n")[2] == command.replace("@", "localhost:9092")


@pytest.mark.parametrize("script", ["docker exec db psql", "# docker exec kafka kafka-topics", "docker exec ;", "docker exec -u"])
def test_what_works_gets_no_warning(script):
    assert warnings(script, db={"image": "db", "environment": {"BROKERS": "kafka:29092", "USER": "zk"}}) == []


@pytest.mark.parametrize(
    ("command", "is_named"),
    [
        ("bash", False),
        ("/opt/bitnami/kafka/bin/kafka-topics.sh --bootstrap-server kafka:29092 --topic rpk-curl --create", False),
        ("kafka-topics --zookeeper zk:2181 --list", True),
        ('sh -c "rpk topic list"', True),
        ("/usr/bin/kafka-avro-console-consumer --topic orders", True),
    ],
)
def test_a_relay_with_tools_is_warned_about_only_for_what_it_lacks(command, is_named):
    Path("README.md").write_text(f"docker exec kafka {command}", encoding="utf-8")
    request = RelayRequest("127.0.0.1", lambda service, port: port + 1, has_tools=True)
    assert any("README.md" in warning for warning in planned(request, kafka=broker("9092:9092")).report.warnings) == is_named


def test_only_the_first_commands_are_listed():
    _, commands, rest = warnings("".join(f"docker exec kafka kafka-topics --topic t{n}\n" for n in range(20)))
    assert commands.count("kafkalab topics") == COMMANDS_MAX
    assert str(20 - COMMANDS_MAX) in rest


def test_the_words_for_each_gap(snapshot):
    variables = {"solr": {"ZK_HOST": "keeper:2181"}, "nifi": {"ZOOKEEPER_HOST": "zk"}, "exporter": {"JMX": "kafka:9999"}}
    services = {name: {"image": name, "environment": environment} for name, environment in variables.items()}
    assert warnings("docker exec kafka bash", **services) == snapshot


@pytest.mark.parametrize(("command", "count"), [("rpk cluster health", 1), ("curl http://panda:9644/v1", 1), ("rpk cluster info", 0)])
def test_a_user_of_the_admin_api_is_named(command, count):
    report = planned(panda=REDPANDA, seeder={"image": "tools", "command": command}).report
    assert sum("seeder" in warning for warning in report.warnings) == count


@pytest.mark.parametrize("name", ["README.md", "README.adoc", "README.rst", "readme.txt", "README"])
def test_a_readme_is_read(name):
    Path(name).write_text("docker exec kafka bash", encoding="utf-8")
    (warning,) = warnings()
    assert name in warning


def test_an_unknown_port_is_explained(snapshot):
    Path("README.md").write_text("docker exec kafka kafka-topics --list", encoding="utf-8")
    assert list(map(str, planned(kafka=broker(advertised_listeners="PLAINTEXT://kafka:9092")).report.warnings)) == snapshot


@pytest.mark.parametrize(
    ("path", "volume", "text", "count"),
    [
        ("a.xml", "./a.xml:/etc/a.xml", "<host>zk</host>\n <port>2181</port>", 1),
        ("a.xml", "./a.xml:/etc/a.xml", "<!--\n<host>zk</host><port>2181</port> -->", 0),
        ("bin/a.yml", "./bin:/etc/app", "urls: [http://kafka:9644]", 1),
        ("bin/a.yml", "./bin:/etc/app", "host: zk\nport: 2181", 1),
        ("bin/a.yml", "./bin:/etc/app", "# zk:2181\nbrokers: kafka:29092", 0),
        ("../a.yml", "../a.yml:/etc/a.yml", "servers: zk:2181", 0),
    ],
)
def test_mounted_configs_in_the_project_are_read(path, volume, text, count):
    Path(path).write_text(text, encoding="utf-8")
    assert len(warnings(db={"image": "db", "volumes": [volume]})) == count

"""Tests for ``--env-file``, ``--topic`` and ``--cluster-id``. These options let KafkaLab replace a Kafka container."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest
import typer
from confluent_kafka.admin import AdminClient

from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.cluster.containers.env_file import read_variables
from kafkalab.cluster.containers.variables import setting_name
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.new_topics import NewTopic, parse_topic
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.common.config import ConfigError
from kafkalab.lab.cluster import ClusterHost
from tests.support.clients.our_tools import run_tool
from tests.support.waiting import WAIT_S

ADVERTISED = "KAFKA_ADVERTISED_LISTENERS="
SMALL = {"brokers": 1, "controllers": 1, "port": 0}


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("KAFKA_OPTS", raising=False)


def written(text: str, encoding: str = "utf-8", name: str = "kafka.env") -> Path:
    Path(name).write_bytes(text.encode(encoding))
    return Path(name)


def options_of(*lines: str, **given: object) -> ClusterOptions:
    return read_options("serve", {**NOTHING_GIVEN, "env_file": [written("\n".join(lines))], **given})


@contextmanager
def running(options: ClusterOptions) -> Iterator[ClusterHost]:
    with closing(ClusterHost(options)) as host:
        host.start()
        host.wait_until_ready()
        yield host


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("A=b c # why", "b c"),
        ("export A = 'b # c'", "b # c"),
        ('A="say \\"b\\""', 'say "b"'),
        ('A=Module required user="a" password="b#c";', 'Module required user="a" password="b#c";'),
        ("A=", ""),
        ("environment:\n  A: X://b:1", "X://b:1"),
        ("    A: 'true'", "true"),
        ("  - A=b: c", "b: c"),
        ('  - "A=b=c"', "b=c"),
        ('  B: 1\n  A: >-\n    Module required\n    user="a";\n  C: 2', 'Module required user="a";'),
        ("A=${SET}/$SET/$$SET", "yes/yes/$SET"),
        ("A=${UNSET:-b}${EMPTY:-c}${EMPTY-d}${SET:+e}${UNSET:+f}", "bce"),
        ("B=1\nA=${B}", "1"),
        ("A='pa$word'", "pa$word"),
        ("A='${SET}'", "${SET}"),
        (r'A="\$SET"', "$SET"),
        (r'A: "\x41\\$$"', "A\\$"),
        ("A: '${SET}'", "yes"),
        ("A=${file:/run/secrets:key}", "${file:/run/secrets:key}"),
        ("A=RULE:^CN=(.*)$/$1/", "RULE:^CN=(.*)$/$1/"),
    ],
)
def test_a_value_is_read_as_compose_reads_it(text: str, value: str) -> None:
    assert {name.key: name.value for name in read_variables(written(text), {"SET": "yes", "EMPTY": ""})}["A"] == value


def test_a_name_alone_takes_the_value_of_the_environment() -> None:
    assert read_variables(written("- SET\n- UNSET"), {"SET": "yes"}) == [("SET", "yes", 1)]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1252"])
def test_files_of_windows_are_read(encoding: str) -> None:
    assert read_variables(written("A=1\r\n# café\r\n\r\nB: é\r\n", encoding), {}) == [("A", "1", 1), ("B", "é", 4)]


@pytest.mark.parametrize(
    ("variable", "setting"),
    [
        ("KAFKA_NUM_PARTITIONS", "num.partitions"),
        ("KAFKA_CFG_LOG_RETENTION_HOURS", "log.retention.hours"),
        ("KAFKA_LISTENER_NAME_SASL__HOST_SCRAM___SHA___256_SASL_JAAS_CONFIG", "listener.name.sasl_host.scram-sha-256.sasl.jaas.config"),
        ("KAFKA_CFG_LISTENER_NAME_A_SCRAM-SHA-512_SASL_JAAS_CONFIG", "listener.name.a.scram-sha-512.sasl.jaas.config"),
    ],
)
def test_variable_names_follow_docker_image_conventions(variable: str, setting: str) -> None:
    assert setting_name(variable) == setting


def test_container_only_variables_are_ignored_without_a_warning() -> None:
    others = ["KAFKA_HEAP_OPTS=-Xmx1g", "KAFKA_JMX_PORT=1", "KAFKA_ZOOKEEPER_PROTOCOL=SSL", "ALLOW_PLAINTEXT_LISTENER=yes", "TZ=UTC"]
    options = options_of("KAFKA_NUM_PARTITIONS=6", "KAFKA_NODE_ID=7", "KAFKA_LOG_DIRS=/var/lib/kafka", *others)
    assert options == ClusterOptions(port=9092, config={"num.partitions": "6"})


@pytest.mark.expects_warnings
def test_dropping_zookeeper_or_a_broker_produces_a_warning(caplog: pytest.LogCaptureFixture) -> None:
    options_of("KAFKA_CFG_ZOOKEEPER_CONNECT=z:1", "KAFKA_BROKER_ID=1", "KAFKA_NODE_ID=1", zookeeper=1)
    assert "--compose" not in caplog.text
    assert options_of("KAFKA_CFG_ZOOKEEPER_CONNECT=z:1") == ClusterOptions(port=9092)
    assert "Add --zookeeper 1" in caplog.text
    options_of(env_file=[written(f"KAFKA_BROKER_ID={number}", name=f"{number}.env") for number in (1, 2)])
    assert "different brokers (ids 1, 2)" in caplog.text


def test_zookeepers_authorizer_becomes_the_standard_one() -> None:
    options = options_of("KAFKA_AUTHORIZER_CLASS_NAME=kafka.security.authorizer.AclAuthorizer")
    assert options.config["authorizer.class.name"].endswith(".StandardAuthorizer")


def test_precedence_is_command_line_then_variables_then_properties() -> None:
    properties = written("num.partitions=1\nlog.retention.hours=1\nmessage.max.bytes=1000", name="server.properties")
    variables = ["KAFKA_NUM_PARTITIONS=many", "KAFKA_LOG_RETENTION_HOURS=2", "CLUSTER_ID=theirs", "KAFKA_CREATE_TOPICS=a:1:1,b:2:1:compact"]
    options = options_of(*variables, config_file=properties, config=["num.partitions=3"], cluster_id="mine", topic=["a:5"])
    assert options.config == {"num.partitions": "3", "log.retention.hours": "2", "message.max.bytes": "1000"}
    assert (options.cluster_id, options.topics) == ("mine", (NewTopic("a", 5), NewTopic("b", 2, 1, {"cleanup.policy": "compact"})))


@pytest.mark.integration
@pytest.mark.parametrize(
    ("lines", "given", "bound", "told"),
    [
        ([f"{ADVERTISED}A://kafka:1,B://localhost:2"], {}, "A://localhost:1,B://localhost:2", "A://kafka:1,B://localhost:2"),
        ([f"{ADVERTISED}A://kafka:1"], {}, "A://localhost:1", "A://localhost:1"),
        ([f"{ADVERTISED}A://kafka:1"], {"host": "0.0.0.0"}, "A://0.0.0.0:1", "A://kafka:1"),
        ([f"{ADVERTISED}A://kafka:1,B://[::1]:2"], {"advertised_host": "x"}, "A://localhost:1,B://localhost:2", "A://x:1,B://[::1]:2"),
        ([f"{ADVERTISED}A://kafka:1,B://localhost:1"], {}, "A://localhost:0,B://localhost:1", "A://kafka:0,B://localhost:1"),
        ([f"{ADVERTISED}A://localhost:5", "KAFKA_LISTENERS=A://0.0.0.0:1,CONTROLLER://kafka:2"], {}, "A://localhost:5", "A://localhost:5"),
        ([f"{ADVERTISED}A://$$(hostname):1,B://_{{HOSTNAME_COMMAND}}:2"], {}, "A://localhost:1,B://localhost:2", None),
        (["KAFKA_CFG_LISTENERS=A://:1,RAFT://:2", "KAFKA_CFG_CONTROLLER_LISTENER_NAMES=RAFT"], {}, "A://localhost:1", None),
        (["KAFKA_ADVERTISED_HOST_NAME=kafka", "KAFKA_ADVERTISED_PORT=1"], {}, "PLAINTEXT://localhost:1", None),
        (["KAFKA_LISTENERS=A://:1"], {"config": ["listeners=PLAINTEXT://:7"]}, "PLAINTEXT://:7", None),
    ],
)
def test_listeners_are_derived(lines: list[str], given: dict[str, object], bound: str, told: str | None) -> None:
    config = options_of(*lines, **given).config
    assert (config["listeners"], config.get("advertised.listeners", bound)) == (bound, told or bound)


def test_listeners_are_derived_from_properties_too_but_not_for_the_default_one() -> None:
    def config_of(advertised: str) -> dict[str, str]:
        return dict(read_options("serve", {**NOTHING_GIVEN, "config": [f"advertised.listeners={advertised}"]}).config)

    assert config_of("IN://kafka:1,OUT://localhost:2")["listeners"] == "IN://localhost:1,OUT://localhost:2"
    assert config_of("PLAINTEXT://proxy:1") == {"advertised.listeners": "PLAINTEXT://proxy:1"}
    with pytest.raises(ConfigError, match="Add listeners=OUT://localhost:2"):
        ClusterOptions(config={"advertised.listeners": "OUT://kafka:2"}).check()


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("KAFKA_A=1\n\nKAFKA_B='hunter2", "kafka.env, line 3: expected NAME=VALUE"),
        ('{"KAFKA_A": "hunter2"}', "line 1: expected NAME=VALUE"),
        ("# one\nKAFKA_NUM_PARTITIONS=many", "kafka.env, line 2: Invalid value many for configuration num.partitions"),
        ("KAFKA_NUM_PARTITIONS=${NOT_THERE:?how many}", "the variable NOT_THERE is required but not set. how many"),
        ("services:\n  kafka:\n    image: apache/kafka", "is a compose file"),
        ("KAFKA_CREATE_TOPICS=a:b", "KAFKA_CREATE_TOPICS: 'a:b' is not a valid topic"),
        ("CLUSTER_ID=two words", "Invalid cluster id 'two words'"),
        (f"{ADVERTISED}localhost:9092", "is not of the form NAME://HOST:PORT"),
        (f"{ADVERTISED}SASL_HOST://localhost:1", "no security protocol is defined for listener SASL_HOST"),
        (
            "KAFKA_SSL_KEYSTORE_FILENAME=absent.jks",
            "/etc/kafka/secrets/absent.jks. Specify local files with --config ssl.keystore.location=FILE",
        ),
        ("KAFKA_CLIENT_USERS=a,b\nKAFKA_CLIENT_PASSWORDS=hunter2", "one password for each user"),
    ],
)
def test_an_error_is_named_without_a_password(text: str, expected: str, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(typer.Exit) as raised:
        options_of(text)
    said = capsys.readouterr().err
    assert raised.value.exit_code == 2 and expected in said and "hunter2" not in said


@pytest.mark.expects_warnings
def test_silent_misconfigurations_produce_warnings(caplog: pytest.LogCaptureFixture) -> None:
    options_of("KAFKA_NUM_PARTITION=2", "KAFKA_BROKER_RACK=a${NOT_THERE}", "KAFKA_OPTS=-Djava.security.auth.login.config=/etc/jaas")
    assert all(words in caplog.text for words in ("(num.partitions?)", "NOT_THERE is not set", "ignoring the JAAS file in KAFKA_OPTS"))


@pytest.mark.parametrize(
    ("text", "topic"),
    [
        ("a", NewTopic("a")),
        ("a:3:2", NewTopic("a", 3, 2)),
        ("a:compact", NewTopic("a", config={"cleanup.policy": "compact"})),
        (
            "a:3:cleanup.policy=compact,delete,retention.ms=5",
            NewTopic("a", 3, -1, {"cleanup.policy": "compact,delete", "retention.ms": "5"}),
        ),
    ],
)
def test_a_topic_is_read(text: str, topic: NewTopic) -> None:
    assert parse_topic(text) == topic


@pytest.mark.parametrize("text", ["", "a b", "a:0", "a:1:1:1", "a:1:retention=5", "a:retention.ms=soon", "a:"])
def test_a_wrong_topic_is_rejected_before_the_start(text: str) -> None:
    with pytest.raises(ValueError, match=r"(?i)topic"):
        parse_topic(text)


@pytest.mark.integration
def test_a_second_start_keeps_topics_and_id_and_another_id_is_rejected() -> None:
    with running(options_of("CLUSTER_ID=shop", "KAFKA_CREATE_TOPICS=orders:2:1:compact", **SMALL, data_dir=Path("data"))) as host:
        assert host.cluster_id == "shop" and len(host.describe().topics["orders"].partitions) == 2
    with running(options_of("KAFKA_CREATE_TOPICS=orders:5:3,new", **SMALL, data_dir=Path("data"))) as host:
        said = run_tool("topics", "--describe", "--topic", "orders", "--bootstrap-server", host.bootstrap_servers).out
        assert "PartitionCount: 2" in said and "cleanup.policy=compact" in said
        assert host.cluster_id == "shop" and "new" in host.describe().topics
    with (
        pytest.raises(HostError, match="belongs to cluster shop, but cluster ID other was requested"),
        running(options_of("CLUSTER_ID=other", **SMALL, data_dir=Path("data"))),
    ):
        pass


@pytest.mark.integration
@pytest.mark.parametrize(("mechanism", "user"), [("PLAIN", "bob"), ("SCRAM-SHA-512", "ann")])
def test_bitnamis_users_log_in(mechanism: str, user: str) -> None:
    lines = ["KAFKA_CFG_LISTENERS=CLIENT://:9092", "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CLIENT:SASL_PLAINTEXT"]
    with running(options_of(*lines, "KAFKA_CLIENT_USERS=ann,bob", "KAFKA_CLIENT_PASSWORDS=ann-1,bob-1", **SMALL)) as host:
        login = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": mechanism, "sasl.username": user, "sasl.password": f"{user}-1"}
        assert list(AdminClient({"bootstrap.servers": host.bootstrap_servers, **login}).list_topics(timeout=WAIT_S).brokers) == [1]


@pytest.mark.integration
def test_serve_has_its_topics_when_it_says_ready() -> None:
    file = written(f"{ADVERTISED}PLAINTEXT://kafka.invalid:1,PLAINTEXT_HOST://localhost:2\nKAFKA_NUM_PARTITIONS=4")
    words = ["serve", "--brokers=2", "--controllers=1", "--port=0", f"--env-file={file}", "--topic=orders", "--cluster-id=shop"]
    with subprocess.Popen([sys.executable, "-m", "kafkalab", *words], stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            ready = next(line for line in process.stdout if line.startswith("READY"))
            found = AdminClient({"bootstrap.servers": ready.split()[1].removeprefix("bootstrap=")}).list_topics(timeout=WAIT_S)
        finally:
            process.terminate()
    assert (found.cluster_id, len(found.topics["orders"].partitions)) == ("shop", 4)


@pytest.mark.expects_warnings
def test_a_formatted_directory_is_not_skipped_in_silence(caplog: pytest.LogCaptureFixture) -> None:
    given = {**NOTHING_GIVEN, "config_file": written("log.dirs=logs", name="server.properties")}
    read_options("serve", given)
    Path("logs").mkdir()
    written("version=1", name="logs/meta.properties")
    read_options("serve", {**given, "data_dir": Path("logs")})
    assert "formatted" not in caplog.text
    assert read_options("serve", given).data_dir is None
    assert "kafka-server-start.sh server.properties, or add --data-dir logs" in caplog.text


def test_quoted_yaml_values_need_no_yaml_library(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "yaml", None)
    variables = read_variables(written('KAFKA_CREATE_TOPICS: "orders:3:1,\n  users:1:1"\n'), {})
    assert variables == [("KAFKA_CREATE_TOPICS", "orders:3:1, users:1:1", 1)]


def test_export_is_a_keyword_only_before_a_space() -> None:
    variables = read_variables(written("exporter_port=1\nexport port=2\n"), {})
    assert [variable.key for variable in variables] == ["exporter_port", "port"]

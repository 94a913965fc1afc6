"""Tests that awkward passwords arrive as they would in a container."""

import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
from syrupy.assertion import SnapshotAssertion

from kafkalab.cluster.containers.compose.cluster import ComposeCluster
from kafkalab.cluster.containers.variables import setting_of
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.jaas import jaas_sections_of, module_of, parse_jaas
from tests.support.waiting import WAIT_S
from tests.unit.cluster.containers.test_compose import broker, planned
from tests.unit.cluster.containers.test_compose_security import JAAS_KEY, secured

JAAS_OPTION = "-Djava.security.auth.login.config=/jaas.conf"
IN_PROPERTIES = {
    r'"a\\\\b"': r"a\b",
    r'"a\qb\u00e9"': "aqbé",
    r'"a\\"b"': 'a"b',
    r'"\\101"': "A",
    '"a\\\n    b"': "ab",
    '"${p}${a:b}"': "${p}${a:b}",
    '"é"': "Ã©",
}
"""Maps a value in ``sasl.jaas.config`` to the password, if the config is in a properties file."""
IN_JAAS_FILE = {
    r'"a\\b\"\101\q"': 'a\\b"Aq',
    '"é$a"': "é$a",
    '"a${p}${/}"': 'a"P"/',
    '"${{p}}${p"': "${{p}}${p",
    "ab/cd\n": "ab",
}
"""Maps a value in a JAAS file to the password, if ``KAFKA_OPTS`` has ``-Dp="P"``."""
JAVA_READER = """
import java.io.*;
import java.nio.file.*;
import java.util.*;
import javax.security.auth.login.Configuration;

class Read {
    public static void main(String[] paths) throws Exception {
        Configuration file = Configuration.getInstance("JavaLoginConfig", new java.security.URIParameter(Path.of(paths[0]).toUri()));
        for (var module : file.getAppConfigurationEntry("KafkaServer")) {
            print(module.getOptions().get("user_ann").toString());
        }
        Properties properties = new Properties();
        properties.load(Files.newInputStream(Path.of(paths[1])));
        for (Object text : new TreeMap<>(properties).values()) {
            StreamTokenizer tokens = new StreamTokenizer(new StringReader(text.toString()));
            tokens.nextToken();
            print(tokens.sval);
        }
    }

    static void print(String text) throws IOException {
        System.out.println(new java.math.BigInteger(1, text.getBytes("UTF-8")).toString(16));
    }
}
"""


@pytest.fixture(autouse=True)
def in_own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def module(value: str) -> str:
    return f"{module_of('PLAIN')} required user_ann={value};"


def server_section(*values: str) -> str:
    return f"KafkaServer {{ {' '.join(map(module, values))} }};"


def plain(**variables: str) -> dict[str, Any]:
    return secured("SASL_PLAINTEXT", sasl_enabled_mechanisms="PLAIN", **variables)


def with_variable(value: str) -> dict[str, Any]:
    return plain(listener_name_out_plain_sasl_jaas_config=module(value).replace("$", "$$"))


def with_file(text: str, opts: str = "") -> dict[str, Any]:
    Path("jaas.conf").write_text(text, encoding="utf-8")
    return plain(opts=f"{JAAS_OPTION} {opts}") | {"volumes": ["./jaas.conf:/jaas.conf"]}


def plain_password(cluster: ComposeCluster) -> str:
    return parse_jaas(cluster.options.access.config[JAAS_KEY]).options["user_ann"]


@pytest.mark.parametrize(("value", "password"), IN_PROPERTIES.items())
def test_a_variable_passes_through_a_properties_file(value: str, password: str) -> None:
    assert plain_password(planned(kafka=with_variable(value))) == password


@pytest.mark.parametrize(("value", "password"), IN_PROPERTIES.items())
def test_a_mounted_properties_file_is_read_as_java_reads_it(value: str, password: str) -> None:
    Path("server.properties").write_text(f"{JAAS_KEY}={module(value)}", encoding="utf-8")
    service = plain() | {"volumes": ["./server.properties:/mnt/shared/config/server.properties"]}
    assert plain_password(planned(kafka=service)) == password


@pytest.mark.parametrize(("value", "password"), IN_JAAS_FILE.items())
def test_a_jaas_file_is_read_as_java_reads_it(value: str, password: str) -> None:
    assert plain_password(planned(kafka=with_file(server_section(value), '-Dp="P"'))) == password


@pytest.mark.oracle
@pytest.mark.needs_java
def test_java_agrees() -> None:
    Path("Read.java").write_text(JAVA_READER, encoding="utf-8")
    Path("jaas.conf").write_text(server_section(*IN_JAAS_FILE), encoding="utf-8")
    Path("a.properties").write_text("".join(f"k{number}={value}\n" for number, value in enumerate(IN_PROPERTIES)), encoding="utf-8")
    command = [shutil.which("java"), '-Dp="P"', "Read.java", "jaas.conf", "a.properties"]
    lines = subprocess.run(command, capture_output=True, text=True, check=True, timeout=WAIT_S).stdout.split()
    expected = [password.replace("/", os.sep) for password in (*IN_JAAS_FILE.values(), *IN_PROPERTIES.values())]
    assert [bytes.fromhex(line).decode() for line in lines] == expected


def test_the_jvm_removes_the_quotes_in_its_own_variables() -> None:
    service = with_file(server_section('"${p}"'))
    service["environment"]["JAVA_TOOL_OPTIONS"] = '-Dp="a b" -Xmx1g'
    assert plain_password(planned(kafka=service)) == "a b"


def test_an_unknown_system_property_closes_the_listener(snapshot: SnapshotAssertion) -> None:
    with pytest.raises(ConfigError) as raised:
        planned(kafka=with_file(server_section('"pa${ss}word"')))
    assert str(raised.value) == snapshot


def test_an_unknown_system_property_in_an_unused_section_is_harmless() -> None:
    text = f'KafkaServer {{ {module("a")} }}; Client {{ a.B required keyTab="${{user.home}}"; }};'
    assert plain_password(planned(kafka=with_file(text))) == "a"


def test_a_local_jaas_file_uses_the_properties_in_kafka_opts() -> None:
    Path("local.conf").write_text('KafkaClient { a.B required password="${p}"; };', encoding="utf-8")
    _, sections = jaas_sections_of("-Dp=a=b -Djava.security.auth.login.config=local.conf")
    assert sections["KafkaClient"][0].resolved_options() == {"password": "a=b"}


@pytest.mark.parametrize(
    ("variable", "value"), [("KAFKA_SSL_KEYSTORE_LOCATION", r"C:\new\a.jks"), ("KAFKA_SSL_KEY_PASSWORD", r"${file:C:\new:key}")]
)
def test_a_windows_path_keeps_its_backslashes(variable: str, value: str) -> None:
    assert setting_of(variable, value, False)[1] == value


def test_doubtful_passwords_cause_warnings(snapshot: SnapshotAssertion) -> None:
    bitnami = secured("SASL_PLAINTEXT", client_users="ann", client_passwords=r"a\b") | {"image": "bitnami/kafka"}
    warnings = [*planned(kafka=with_variable('"é"')).report.warnings, *planned(kafka=bitnami).report.warnings]
    assert warnings == snapshot


def with_client_passwords(users: str, passwords: str) -> dict[str, Any]:
    between_brokers = {"inter_broker_listener_name": "OUT", "inter_broker_user": "ib", "inter_broker_password": "ib"}
    return secured("SASL_PLAINTEXT", client_users=users, client_passwords=passwords, **between_brokers) | {"image": "bitnami/kafka"}


@pytest.mark.parametrize("separator", " ,;")
def test_a_separator_in_a_bitnami_password_causes_a_warning(separator: str) -> None:
    (warning,) = planned(kafka=with_client_passwords("ann", f"hunter{separator}two")).report.warnings
    assert "KAFKA_CLIENT_PASSWORDS" in warning
    assert "hunter" not in warning


@pytest.mark.parametrize("separator", " ,;")
def test_bitnami_passwords_are_paired_with_users(separator: str) -> None:
    cluster = planned(kafka=with_client_passwords("bob,ann", f"hunter{separator}two"))
    assert plain_password(cluster) == "two"
    assert not cluster.report.warnings


def run(command: list[str]) -> ComposeCluster:
    init = {"image": "a", "command": [word.replace("$", "$$") for word in command], "environment": ['QUOTED="a"', "SPACED= a ", "word=x"]}
    return planned(kafka=broker(), init=init)


CREATE = "rpk acl user create ann -p"
INSERT = "kafka-storage format --add-scram"


@pytest.mark.parametrize(
    ("command", "password"),
    [
        ([*CREATE.split(), "pa$word"], "pa$word"),
        (["bash", "-c", rf"{CREATE} a\ b"], "a b"),
        (["bash", "-c", rf"{CREATE} $'a\'b'"], "a'b"),
        (["bash", "-c", f'{CREATE} "$QUOTED$SPACED"'], '"a" a '),
        (["bash", "-c", f'cat > /p <<END\na\\"b\\$\nEND\n{CREATE} "$(cat /p)"'], 'a\\"b$'),
        (["bash", "-c", rf"""echo 'a\nb' > /p; {CREATE} "$(cat /p)" """], r"a\nb"),
        (["bash", "-c", rf"""echo -e 'a\"b' > /p; {CREATE} "$(cat /p)" """], r"a\"b"),
        (["bash", "-c", f"""echo '$word$QUOTED' > /t; envsubst '$QUOTED' < /t > /p; {CREATE} "$(cat /p)" """], '$word"a"'),
        (["kafka-storage", "format", "--add-scram", "SCRAM-SHA-256=[name=ann,password=a]b=c]"], "a]b=c"),
        (["sh", "-c", rf"""echo "{INSERT} 'SCRAM-SHA-256=[name=ann,password=a\$b]c]'" >> /start"""], "a$b]c"),
        (["kafka-configs", "--user", "ann", "--add-config", "SCRAM-SHA-256 = [password=a,b=c]d ]"], "a,b=cd"),
    ],
)
def test_a_scram_password_in_a_command(command: list[str], password: str) -> None:
    (stored,) = run(command).options.access.passwords
    assert stored.salted == stored.mechanism.salted(password, stored.salt, stored.iterations)


@pytest.mark.parametrize(
    "script",
    [
        rf"""echo 'a\nb' > /p; {CREATE} "$(cat /p)" """,
        rf"""printf 'a\101' > /p; {CREATE} "$(cat /p)" """,
        rf"read P <<< 'a\b'; {CREATE} $P",
        f"{CREATE} a{{b,c}}",
        f"echo '{INSERT} SCRAM-SHA-256=[name=ann,password=pa$word]' >> /start",
        f"sed -i 's/{INSERT}/& SCRAM-SHA-256=[name=ann,password=a&b]/' /start",
        "kafka-configs --user ann --add-config 'SCRAM-SHA-256=[password=a[b]'",
    ],
)
def test_a_password_that_is_not_certain_is_not_guessed(script: str) -> None:
    options, report = run(["sh", "-c", script])
    assert options.access.passwords == ()
    assert len(report.warnings) == 1

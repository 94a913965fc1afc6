"""Tests that config variables are resolved as by Kafka's config providers, and that errors name unresolved variables."""

import logging
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.config_providers import fill_variables
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.plan.settings import read_settings
from kafkalab.engine.common.config import ConfigError
from tests.support.clients.our_tools import run_tool
from tests.support.clusters.secured_listeners import HOST, SECRET, jaas

PACKAGE = "org.apache.kafka.common.config.provider"
PROVIDERS = {
    "config.providers": "env,file, dir",
    "config.providers.env.class": f"{PACKAGE}.EnvVarConfigProvider",
    "config.providers.file.class": f"{PACKAGE}.FileConfigProvider",
    "config.providers.dir.class": f"{PACKAGE}.DirectoryConfigProvider",
}


@pytest.fixture(autouse=True)
def secrets(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("LAB_SECRET", SECRET)
    monkeypatch.setenv("LAB_NESTED", "${env:LAB_SECRET}\\1")
    monkeypatch.delenv("LAB_UNSET", raising=False)
    Path("keys").mkdir()
    Path("keys/all.properties").write_text(f"pass=old\npass={SECRET}\na\\:b=é\n", "utf-8")
    Path("keys/pass").write_bytes(SECRET.encode())
    Path("keys/line").write_bytes(b"one\r\n")
    Path("keys/binary").write_bytes(SECRET.encode() + b"\xff")
    Path("keys/broken").write_text(f"={SECRET}\n", encoding="utf-8")


def written(name: str, settings: dict[str, str]) -> str:
    Path(name).write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")
    return name


@pytest.mark.parametrize(
    ("value", "filled"),
    [
        ("a${env:LAB_SECRET}b${env::LAB_SECRET}", f"a{SECRET}b{SECRET}"),
        ("${env:LAB_NESTED}", "${env:LAB_SECRET}\\1"),
        ("${file:keys/all.properties:pass}", SECRET),
        ("${file:keys/all.properties:a:b}", "é"),
        ("${dir:keys:line}", "one\r\n"),
        ("${HOME} ${other:name} ${env:open", "${HOME} ${other:name} ${env:open"),
    ],
)
def test_a_variable_is_filled_in(value: str, filled: str) -> None:
    assert fill_variables({**PROVIDERS, "key": value}) == {"key": filled}


@pytest.mark.parametrize(
    ("variable", "more", "why"),
    [
        ("${env:LAB_UNSET}", {}, "the environment variable LAB_UNSET is not set"),
        ("${env:LAB_UNSET:-default}", {}, "without a path or a default"),
        ("${env:LAB_SECRET}", {"config.providers": "file"}, "it needs env in config.providers."),
        ("${directory:keys:pass}", {}, f"config.providers.directory.class={PACKAGE}.DirectoryConfigProvider"),
        ("${env:LAB_SECRET}", {"config.providers.env.class": "com.example.Vault"}, "cannot run com.example.Vault"),
        ("${env:LAB_SECRET}", {"config.providers.env.param.allowlist.pattern": "LAB"}, "does not match LAB_SECRET"),
        ("${env:LAB_SECRET}", {"config.providers.env.param.allowlist.pattern": "("}, "not a valid regular expression"),
        ("${file:pass}", {}, "a path and a key"),
        ("${file:absent:pass}", {}, "there is no file"),
        ("${file:keys/all.properties:user}", {}, "has no key user"),
        ("${file:keys/broken:pass}", {}, "cannot be read as a properties file"),
        ("${file:keys/all.properties:pass}", {"config.providers.file.param.allowed.paths": "keys"}, "must be an existing absolute path"),
        ("${dir:.:keys/pass}", {}, "there is no file keys/pass"),
        ("${dir:keys:binary}", {}, "UTF-8"),
    ],
)
def test_a_variable_without_a_value_is_named(variable: str, more: dict[str, str], why: str) -> None:
    with pytest.raises(ConfigError) as caught:
        fill_variables({**PROVIDERS, **more, "ssl.key.password": variable})
    message = str(caught.value)
    assert message.startswith(f"ssl.key.password: {variable} cannot be resolved") and why in message and SECRET not in message


def test_allowed_paths_confine_a_provider(tmp_path: Path) -> None:
    settings = {**PROVIDERS, "config.providers.dir.param.allowed.paths": str(tmp_path / "keys")}
    assert fill_variables({**settings, "key": f"${{dir:{tmp_path / 'keys'}:pass}}"}) == {"key": SECRET}
    for outside in (tmp_path / "keys" / "..", tmp_path / "keys2"):
        with pytest.raises(ConfigError, match="outside the provider's allowed"):
            fill_variables({**settings, "key": f"${{dir:{outside}:pass}}"})


@pytest.mark.integration
def test_brokers_and_clients_log_in_with_variables_and_keep_no_secret(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    Path("keys/listeners").write_text(f"SASL_PLAINTEXT://{HOST}:0", encoding="utf-8")
    Path("keys/count").write_text("2\n", encoding="utf-8")
    server = {
        "listeners": "${dir:keys:listeners}",
        "num.partitions": "${dir:keys:count}",
        "sasl.enabled.mechanisms": "PLAIN",
        "listener.name.sasl_plaintext.plain.sasl.jaas.config": jaas("PLAIN", user_alice="${file:keys/all.properties:pass}"),
    }
    login = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "client.rack": "${env:LAB_UNSET}"}
    client = written("client", {**PROVIDERS, **login, "sasl.jaas.config": jaas("PLAIN", username="alice", password="${env:LAB_SECRET}")})
    config = read_settings([], Path(written("server", {**PROVIDERS, **server})))
    with Lab(1, 1, combined=True, config=config, data_dir=tmp_path / "data") as lab:
        at = ("--bootstrap-server", lab.bootstrap_servers, "--command-config", client, "--topic", "orders")
        created = run_tool("topics", *at, "--create")
        assert created.code == 0 and "Hint: client.rack: ${env:LAB_UNSET} cannot be resolved" in created.err
        produced = run_tool("console-producer", *at, "--sync", "--command-property", "sasl.mechanism=${env:LAB_UNSET}", stdin="x\n")
        assert produced.code == 1 and "sasl.mechanism: ${env:LAB_UNSET} cannot be resolved" in produced.err
        produced = run_tool("console-producer", *at, "--sync", stdin="x\n")
        assert produced.code == 0 and "config.providers" not in produced.err
        with KafkaClient(lab.bootstrap_servers, "test", security=ClientSecurity.of_file(client)) as attached:
            assert len(attached.retry(lambda: attached.topic("orders")).partitions) == 2
        assert SECRET not in repr(lab._options)
    assert SECRET not in caplog.text
    assert [path for path in (tmp_path / "data").rglob("*") if path.is_file() and SECRET.encode() in path.read_bytes()] == []

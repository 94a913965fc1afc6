"""Tests for common security misconfigurations in ``server.properties``. KafkaLab must either behave as Kafka does or report the problem
without revealing secrets.
"""

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cli.tools.config_hints import config_hint
from kafkalab.cli.tools.config_resources import Resource
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.listeners import plan_listeners
from kafkalab.cluster.plan.settings import node_settings, read_settings
from kafkalab.cluster.secure.setup import SecuritySetup
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.tls.stores import read_key, read_trusted
from tests.support.clusters.secured_listeners import AUTHORITY, SECRET

pytestmark = pytest.mark.expects_warnings

ANONYMOUS_NODES = {"listeners": "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "authorizer.class.name": STANDARD_AUTHORIZER}


def settings_of(folder: Path, text: str) -> dict[str, str]:
    (folder / "server.properties").write_text(text, "utf-8")
    return read_settings([], folder / "server.properties")


@pytest.mark.parametrize("key", ["ssl.key.password", "listener.name.clients.plain.sasl.jaas.config"])
def test_a_quoted_password_is_not_logged(tmp_path: Path, caplog: pytest.LogCaptureFixture, key: str) -> None:
    settings_of(tmp_path, f'{key}="{SECRET}"')
    assert f"{key}: the quotes" in caplog.text and SECRET not in caplog.text


def test_a_key_pasted_without_backslashes_is_not_logged(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    pem = AUTHORITY.entry.key_pem()
    with pytest.raises(ConfigError, match="backslash at the end of every line"):
        settings_of(tmp_path, f"ssl.keystore.key={pem}")
    assert pem.splitlines()[1] not in caplog.text
    assert settings_of(tmp_path, "ssl.keystore.key=" + " \\\n".join(pem.splitlines()))["ssl.keystore.key"].split() == pem.split()


def test_blanks_after_passwords_are_ignored(tmp_path: Path) -> None:
    (tmp_path / "trust.jks").write_bytes(AUTHORITY.jks_truststore(SECRET))
    settings = settings_of(tmp_path, f"ssl.truststore.password={SECRET} \nssl.key.password={SECRET}\t\n")
    assert read_trusted({**settings, "ssl.truststore.location": str(tmp_path / "trust.jks")})
    assert read_key({**settings, **AUTHORITY.entry.settings(), "ssl.keystore.key": AUTHORITY.entry.key_pem(SECRET.encode())})


def test_the_authorizer_for_zookeeper_is_rejected_with_its_successor() -> None:
    with pytest.raises(ConfigError, match=f"set authorizer.class.name={STANDARD_AUTHORIZER}"):
        node_settings({"authorizer.class.name": "kafka.security.authorizer.AclAuthorizer"}, 1)


@pytest.mark.integration
def test_controllers_that_would_reject_each_other_do_not_start() -> None:
    config = {**ANONYMOUS_NODES, "allow.everyone.if.no.acl.found": "true"}
    with pytest.raises(HostError, match=r"unable to elect a leader.*super\.users"), Lab(1, 3, config=config):
        pass
    with Lab(1, 1, combined=True, config=config) as lab:
        assert lab.describe().node(1).is_running


@pytest.mark.integration
def test_a_broker_that_cannot_register_is_explained_at_the_start(caplog: pytest.LogCaptureFixture) -> None:
    with pytest.raises(HostError), Lab(1, 1, config={**ANONYMOUS_NODES, "initial.broker.registration.timeout.ms": "200"}):
        pass
    assert "brokers cannot register unless an ACL allows it" in caplog.text


@pytest.mark.parametrize(("names", "is_odd"), [("root", True), ("User:a,User:b", True), ("User:CN=a,O=b; User:c;", False)])
def test_super_users_that_match_no_user_are_named(tmp_path: Path, caplog: pytest.LogCaptureFixture, names: str, is_odd: bool) -> None:
    SecuritySetup(tmp_path, plan_listeners({}, secure=True), {"super.users": names})
    assert ("matches no user" in caplog.text) is is_odd


@pytest.mark.parametrize("name", ["super.users", "allow.everyone.if.no.acl.found"])
def test_a_setting_of_the_authorizer_for_a_running_broker_gets_a_hint(name: str) -> None:
    assert "only read at startup" in str(config_hint(Resource.BROKER, {name: "false"}))

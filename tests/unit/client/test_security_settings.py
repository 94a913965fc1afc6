"""Tests for client properties that were written for other client libraries."""

import ssl

import pytest

from kafkalab.client.security import ClientSecurity
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.jaas import module_of

LOGIN_HANDLER = "sasl.login.callback.handler.class"


def test_probe_means_the_certificates_of_the_system(monkeypatch: pytest.MonkeyPatch) -> None:
    loaded = []
    monkeypatch.setattr(ssl.SSLContext, "load_default_certs", lambda context, *purpose: loaded.append(context))
    security = ClientSecurity({"security.protocol": "SSL", "ssl.ca.location": "probe"})
    assert loaded == [security.tls]
    assert security.tls.verify_mode is ssl.CERT_REQUIRED
    assert security.librdkafka()["ssl.ca.location"] == "probe"


def sasl(mechanism: str, options: str = "") -> dict[str, str]:
    jaas = f"{module_of(mechanism)} required {options};"
    return {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": mechanism, "sasl.jaas.config": jaas}


@pytest.mark.parametrize(("mechanism", "setting"), [("OAUTHBEARER", LOGIN_HANDLER), ("PLAIN", "sasl.client.callback.handler.class")])
def test_a_callback_handler_that_would_provide_the_credentials_is_named(mechanism: str, setting: str, snapshot) -> None:
    with pytest.raises(ConfigError) as raised:
        ClientSecurity({**sasl(mechanism), setting: "com.acme.VaultHandler"})
    assert (raised.value.key, raised.value.value) == (setting, "com.acme.VaultHandler")
    assert str(raised.value) == snapshot


def test_a_callback_handler_is_not_needed_if_the_credentials_are_given() -> None:
    properties = {**sasl("PLAIN", 'username="kim" password="pw"'), LOGIN_HANDLER: "com.acme.VaultHandler"}
    assert ClientSecurity(properties).librdkafka()["sasl.username"] == "kim"

import json

import pytest

from kafkalab.engine.zookeeper.ensemble.masking import masked_text


def test_credentials_are_masked_even_in_truncated_data() -> None:
    text = masked_text("/config/users/a", b'{"config":{"SCRAM-SHA-256":"salt=a,stored_key=b","ssl.key.password":"x\\"y","a":"b"}}')
    assert text == '{"config":{"SCRAM-SHA-256":"…","ssl.key.password":"…","a":"b"}}'
    assert masked_text("/a", b'{"sasl.jaas.config":"' + b"s" * 5_000) == '{"sasl.jaas.config":"…'


@pytest.mark.parametrize(
    ("path", "name", "shown"),
    [
        ("/config/brokers/<default>", "reporter.login", "…"),
        ("/kafka/config/brokers/1", 'odd "name" 한', "…"),
        ("/config/brokers/1", "listener.name.a.ssl.keystore.certificate.chain", "…"),
        ("/config/brokers/1", "log.retention.ms", "5"),
        ("/config/topics/t", "retention.ms", "5"),
        ("/config/topics/t", "basic.auth.user.info", "…"),
        ("/config/clients/c", "producer_byte_rate", "5"),
        ("", "reporter.login", "…"),
    ],
)
def test_znodes_follow_the_same_rule_as_config_requests(path: str, name: str, shown: str) -> None:
    data = json.dumps({"version": 1, "config": {name: "5"}}, indent=1).encode()
    assert json.loads(masked_text(path, data))["config"] == {name: shown}

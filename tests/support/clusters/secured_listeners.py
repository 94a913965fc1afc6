"""Clusters whose secured listeners are configured as in a ``server.properties`` file, plus the matching client settings."""

import json
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from joserfc import jwk, jwt

from kafkalab import Lab
from kafkalab.client.connection import ClientConnection
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.secure.authority import Authority
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.jaas import LoginModule, module_of
from kafkalab.engine.security.mechanism import MECHANISMS
from kafkalab.engine.telemetry.events import HandshakeFailed
from tests.support.waiting import WAIT_S, wait_for

HOST: Final = "127.0.0.1"
AUTHORITY: Final = Authority.create("Test authority")
PROVIDER_KEY: Final = jwk.ECKey.generate_key("P-256", {"kid": "first"})
SECRET: Final = "s3cr3t"
"""A substring of every password, so that tests can search logs for it."""


def password_of(user: str) -> str:
    return f"{user}-{SECRET}"


def jaas(mechanism: str, **options: str) -> str:
    return LoginModule(module_of(mechanism), options).text()


def of_listener(name: str, settings: Mapping[str, str]) -> dict[str, str]:
    """Settings with a listener's prefix."""
    return {f"listener.name.{name.lower()}.{key}": value for key, value in settings.items()}


def signed_token(key: Any = PROVIDER_KEY, **claims: Any) -> str:
    """Return a token for alice, signed by the identity provider. Claims set to None are omitted."""
    claims = {"sub": "alice", "aud": "kafka", "iat": int(time.time()), "exp": int(time.time()) + 3600, **claims}
    return jwt.encode({"alg": "ES256", "kid": key.kid}, {name: value for name, value in claims.items() if value is not None}, key)


def key_set(*keys: Any) -> bytes:
    return json.dumps({"keys": [key.as_dict(private=False) for key in keys]}).encode()


def server_settings(folder: Path, **protocols: str) -> dict[str, str]:
    """Return settings for listeners on free ports, with all SASL mechanisms enabled. The PLAIN users are "alice", "bob" and "node". Cluster
    nodes authenticate as "node".
    """
    (folder / "jwks.json").write_bytes(key_set(PROVIDER_KEY))
    settings = {
        "listeners": ",".join(f"{name}://{HOST}:0" for name in protocols),
        "listener.security.protocol.map": ",".join(f"{name}:{protocol}" for name, protocol in protocols.items()),
        "sasl.enabled.mechanisms": ",".join(MECHANISMS),
        "sasl.oauthbearer.jwks.endpoint.url": (folder / "jwks.json").as_uri(),
        "sasl.oauthbearer.expected.audience": "kafka",
        "connection.failed.authentication.delay.ms": "1",
        "delegation.token.secret.key": SECRET,
        "offsets.topic.num.partitions": "1",
        **AUTHORITY.issue("node", [HOST]).settings(),
        **AUTHORITY.trust_settings(),
    }
    own = {"username": "node", "password": password_of("node")}
    users = {f"user_{user}": password_of(user) for user in ("alice", "bob", "node")}
    modules = {"plain.sasl.jaas.config": jaas("PLAIN", **own, **users), "scram-sha-256.sasl.jaas.config": jaas("SCRAM-SHA-256", **own)}
    for name in protocols:
        settings |= of_listener(name, modules)
    return settings


def one_node(settings: Mapping[str, str]) -> Lab:
    return Lab(brokers=1, controllers=1, combined=True, config=settings)


def login(mechanism: str = "PLAIN", user: str = "alice", protocol: str = "SASL_PLAINTEXT", **options: str) -> dict[str, str]:
    """The properties of a Java client."""
    module = jaas(mechanism, **{"username": user, "password": password_of(user), **options})
    return {"security.protocol": protocol, "sasl.mechanism": mechanism, "sasl.jaas.config": module, **AUTHORITY.trust_settings()}


def tls(key: Any = None, trusted: Authority = AUTHORITY) -> dict[str, str]:
    """The properties of a Java client without SASL."""
    return {"security.protocol": "SSL", **trusted.trust_settings(), **(key.settings() if key else {})}


def address(lab: Lab, listener: str) -> tuple[str, int]:
    """Return broker 1's address for a listener."""
    return HOST, int(lab.listeners[listener].split(",")[0].rpartition(":")[2])


def connect(lab: Lab, listener: str, properties: Mapping[str, str]) -> ClientConnection:
    return ClientConnection(address(lab, listener), "test", WAIT_S, security=ClientSecurity(properties))


def librdkafka(lab: Lab, listener: str, properties: Mapping[str, str]) -> dict[str, Any]:
    return {"bootstrap.servers": lab.listeners[listener], "log_level": 0, **ClientSecurity(properties).librdkafka()}


def add_scram_user(connection: ClientConnection, user: str, *mechanisms: str) -> None:
    """Add a SCRAM user, and wait until the connected broker knows about it."""
    for scram in (SCRAM_MECHANISMS[name] for name in mechanisms):
        salted = scram.salted(password_of(user), b"salt", 4096)
        change = {"name": user, "mechanism": scram.number, "iterations": 4096, "salt": b"salt", "salted_password": salted}
        assert connection.call(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, {"upsertions": [change]}).results[0].error_code == Errors.NONE

    def known() -> int:
        return len(connection.call(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, {"users": [{"name": user}]}).results[0].credential_infos)

    wait_for(lambda: known() == len(mechanisms), f"the credentials of {user}")


class Failures:
    """The failed handshakes of a cluster from now on."""

    def __init__(self, lab: Lab) -> None:
        self._reader = lab.hub.open_reader()
        self._seen: list[HandshakeFailed] = []

    @property
    def seen(self) -> list[HandshakeFailed]:
        self._seen += [event for event in self._reader.drain()[0] if isinstance(event, HandshakeFailed)]
        return self._seen

    def wait(self, reason: str, words: str = "") -> HandshakeFailed:
        """Wait for the first failure with this reason and text."""
        try:
            return wait_for(
                lambda: next((failure for failure in self.seen if failure.reason == reason and words in failure.detail), None), reason
            )
        except AssertionError as error:
            error.add_note(f"there were {self.seen}")
            raise

"""Tests for the client and server sides of the SASL mechanisms, and the resulting principal."""

from base64 import b64decode

import pytest

from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS
from kafkalab.engine.protocol import codec
from kafkalab.engine.security.failures import HandshakeError
from kafkalab.engine.security.oauthbearer import OAuthBearerServer
from kafkalab.engine.security.plain import PlainServer
from kafkalab.engine.security.principal import ANONYMOUS, Principal
from kafkalab.engine.security.scram import Account, ScramClient, ScramServer

# The example of RFC 7677, section 3.
CLIENT_NONCE, SERVER_NONCE, SALT = "rOprNGfwEbeRWgbNEkqO", "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0", "W22ZaJ0SNY7soEsUEjb6gQ=="
PROOF, SIGNATURE = b"p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=", b"v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="


def scram_pair(user: str = "user") -> tuple[ScramClient, ScramServer]:
    def find(mechanism: str, name: str, is_token: bool) -> Account:
        scram, salt = SCRAM_MECHANISMS[mechanism], b64decode(SALT)
        return Account(scram.credential(name, scram.salted("pencil", salt, 4096), salt, 4096), Principal("User", name))

    return ScramClient("SCRAM-SHA-256", user, "pencil", CLIENT_NONCE), ScramServer("SCRAM-SHA-256", find, SERVER_NONCE)


def final_message(client: ScramClient, server: ScramServer) -> bytes:
    return client.step(server.step(client.first()).challenge) or b""


def test_scram_matches_the_rfc_test_vector() -> None:
    client, server = scram_pair()
    final = final_message(client, server)
    assert final.endswith(PROOF)
    assert server.step(final) == (SIGNATURE, Principal("User", "user"), None)
    assert client.step(SIGNATURE) is None
    with pytest.raises(HandshakeError, match="SCRAM signature is invalid"):
        client.step(SIGNATURE.replace(b"6rri", b"7rri"))


def test_scram_escapes_names() -> None:
    client, server = scram_pair("CN=가,=2C")
    assert server.step(final_message(client, server)).principal == Principal("User", "CN=가,=2C")


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        (PROOF, b"p=", "is wrong"),
        (b"dHzb", b"eHzb", "is wrong"),
        (b",r=", b",r=again", "librdkafka"),
        (PROOF, b"p=?", "invalid SCRAM message"),
    ],
)
def test_scram_rejects_a_changed_proof(old: bytes, new: bytes, words: str) -> None:
    client, server = scram_pair()
    with pytest.raises(HandshakeError, match=words):
        server.step(final_message(client, server).replace(old, new))


@pytest.mark.parametrize("iterations", [1, 10**9])
def test_a_client_computes_only_as_many_iterations_as_kafka_allows(iterations: int) -> None:
    with pytest.raises(HandshakeError, match="4096 to 16384"):
        scram_pair()[0].step(f"r={CLIENT_NONCE}x,s={SALT},i={iterations}".encode())


RUBBISH = [b"", b"\xff\0", b"\0a\0", b"\0\0b", b"\0a\0b\0", b"n,," + b"\1a=b" * 100_000, b"n,,n=a,r=" + b"x" * 100_000]
AS_ANOTHER = [b"root\0a\0b", b"n,a=root,n=a,r=1", b"n,a=root,\1auth=Bearer t\1\1"]


def test_sasl_servers_reject_malformed_input_and_impersonation() -> None:
    for message in RUBBISH + AS_ANOTHER:
        for server in (PlainServer({"user_a": "b"}, "the setting"), scram_pair()[1], OAuthBearerServer(lambda token: ("a", 1))):
            with pytest.raises(HandshakeError):
                server.step(message)


def test_a_principal_is_forwarded_as_by_kafka() -> None:
    assert ANONYMOUS.encode() == b"\0\0\x05User\x0aANONYMOUS\0\0"
    data = Principal("User", "가" * 50, token_authenticated=True).encode()
    assert Principal.decode(data) == Principal("User", "가" * 50) and Principal.decode(data).token_authenticated
    for length in range(len(data) - 1):
        with pytest.raises(codec.DecodeError):
            Principal.decode(data[:length])

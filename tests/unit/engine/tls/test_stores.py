"""Tests that all key store formats load, and that errors are explained without revealing secrets."""

import ssl
from contextlib import suppress
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import dsa
from cryptography.hazmat.primitives.serialization import BestAvailableEncryption, Encoding, PrivateFormat, pkcs12

from kafkalab.cluster.secure.authority import Authority
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.tls.certificates import KeyEntry, to_pem
from kafkalab.engine.tls.contexts import server_context
from kafkalab.engine.tls.stores import read_key, read_trusted

AUTHORITY = Authority.create("test")
KEY = AUTHORITY.issue("broker", ["localhost"])
CHAIN = to_pem(KEY.chain).encode()
ENCRYPTION = BestAvailableEncryption(b"s3cret")
FILES = {
    "pem": KEY.pem().encode(),
    "utf-16": KEY.pem().replace("\n", "\r\n").encode("utf-16"),
    "one line": KEY.pem().replace("\n", " ").encode(),
    "encrypted": KEY.pem(b"s3cret").encode(),
    "old encryption": CHAIN + KEY.key.private_bytes(Encoding.PEM, PrivateFormat.TraditionalOpenSSL, ENCRYPTION),
    "p12": pkcs12.serialize_key_and_certificates(b"broker", KEY.key, KEY.chain[0], None, ENCRYPTION),
    "trust.jks": AUTHORITY.jks_truststore("s3cret"),
    "trust.p12": AUTHORITY.pkcs12_truststore("s3cret"),
    "other key": AUTHORITY.issue("other").key_pem().encode() + CHAIN,
    "reversed": (to_pem([AUTHORITY.certificate]) + KEY.pem()).encode(),
    "certificate": CHAIN,
    "der": KEY.chain[0].public_bytes(Encoding.DER),
    "empty": b"",
}


def store(folder: Path, content: bytes, kind: str, password: str, prefix: str = "ssl.keystore") -> dict[str, str]:
    (folder / "store").write_bytes(content)
    return {
        f"{prefix}.location": str(folder / "store"),
        f"{prefix}.type": kind,
        f"{prefix}.password": password,
        "ssl.key.password": password,
    }


@pytest.mark.parametrize(
    ("name", "kind"),
    [*((name, "PEM") for name in ("pem", "utf-16", "one line", "encrypted", "old encryption")), ("p12", "pkcs12"), ("p12", "")],
)
def test_a_key_is_read(tmp_path: Path, name: str, kind: str) -> None:
    entry = read_key(store(tmp_path, FILES[name], kind, "s3cret"))
    assert entry is not None and entry.pem() == KEY.pem()


@pytest.mark.parametrize(("name", "password"), [("trust.jks", "s3cret"), ("trust.jks", ""), ("trust.p12", "s3cret")])
def test_a_trust_store_is_read(tmp_path: Path, name: str, password: str) -> None:
    assert read_trusted(store(tmp_path, FILES[name], "", password, "ssl.truststore")) == (AUTHORITY.certificate,)


@pytest.mark.parametrize(
    ("name", "kind", "password", "message"),
    [
        ("pem", "", "", "Set ssl.keystore.type=PEM"),
        ("p12", "PEM", "s3cret", "Set ssl.keystore.type=PKCS12"),
        ("p12", "P12", "s3cret", "must be JKS, PKCS12 or PEM"),
        ("p12", "", "s3cret!", "ssl.keystore.password is wrong"),
        ("p12", "", "", "Set ssl.keystore.password"),
        ("trust.jks", "", '"s3cret"', "Surrounding quotes"),
        ("trust.jks", "", "s3cret", "no private key"),
        ("encrypted", "PEM", "s3cret!", "ssl.key.password is wrong"),
        ("encrypted", "PEM", "", "Set ssl.key.password"),
        ("other key", "PEM", "", "does not match the certificate of CN=broker"),
        ("reversed", "PEM", "", "own certificate first"),
        ("certificate", "PEM", "", "no private key"),
        ("der", "PEM", "", "Convert it to PEM"),
        ("empty", "", "", "is empty"),
    ],
)
def test_an_error_is_named(tmp_path: Path, name: str, kind: str, password: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message) as caught:
        server_context(store(tmp_path, FILES[name], kind, password))
    assert "s3cret" not in str(caught.value).replace(str(tmp_path), "")


@pytest.mark.integration
@pytest.mark.parametrize(("name", "kind"), [("trust.jks", ""), ("trust.p12", ""), ("certificate", "PEM")])
def test_damage_never_raises_another_error(tmp_path: Path, name: str, kind: str) -> None:
    content = FILES[name]
    for at in range(1, len(content) - 2, 41):
        with pytest.raises(ConfigError):
            read_trusted(store(tmp_path, content[:at], kind, "s3cret", "ssl.truststore"))
        with suppress(ConfigError):
            read_trusted(store(tmp_path, content[:at] + b"\xff" + content[at + 1 :], kind, "s3cret", "ssl.truststore"))


def test_suites_have_javas_names() -> None:
    context = server_context({**KEY.settings(), "ssl.cipher.suites": "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"})
    assert context.maximum_version is ssl.TLSVersion.TLSv1_2
    assert [cipher["name"] for cipher in context.get_ciphers() if cipher["protocol"] == "TLSv1.2"] == ["ECDHE-ECDSA-AES128-GCM-SHA256"]


@pytest.mark.filterwarnings("ignore:DSA is deprecated")
def test_a_listener_rejects_a_dsa_key_instead_of_failing_every_handshake() -> None:
    key, own = dsa.generate_private_key(1024), KEY.chain[0]
    builder = x509.CertificateBuilder(own.subject, own.subject, key.public_key(), 1, own.not_valid_before_utc, own.not_valid_after_utc)
    with pytest.raises(ConfigError, match="DSA"):
        server_context(KeyEntry(key, (builder.sign(key, hashes.SHA256()),)).settings())

"""Tests for key stores that Java and OpenSSL treat differently. Each key store must either work as it does in Java or fail with an error
that explains the difference.
"""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import NamedTuple

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.serialization import BestAvailableEncryption, Encoding, PrivateFormat, pkcs12

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import TlsFailed
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.tls.certificates import KeyEntry, to_pem
from kafkalab.engine.tls.contexts import client_context, server_context
from kafkalab.engine.tls.stores import read_key, read_trusted, trust_warnings
from tests.support.apache.apache_tools import Said
from tests.support.clients.our_tools import run_tool
from tests.support.clusters.secured_listeners import one_node

pytestmark = pytest.mark.expects_warnings

LISTENER = {"listeners": "SSL://localhost:0"}
PASSWORD = "pässword"
AES = BestAvailableEncryption(PASSWORD.encode())
TRIPLE_DES = (
    PrivateFormat.PKCS12.encryption_builder().key_cert_algorithm(pkcs12.PBES.PBESv1SHA1And3KeyTripleDESCBC).build(PASSWORD.encode())
)
RSA_WITH = bytes.fromhex("06092a864886f70d0101")
"""The OID prefix for RSA signature algorithms. The omitted final byte identifies the hash function."""


def issue(name: str, issuer: KeyEntry | None = None, *, bits: int = 2048, days: int = 30) -> KeyEntry:
    """Issue a key with its full chain. Every name except localhost gets a CA certificate."""
    key, subject, now = rsa.generate_private_key(65537, bits), x509.Name.from_rfc4514_string(f"CN={name}"), datetime.now(UTC)
    issuer_name, signer, above = (subject, key, ()) if issuer is None else (issuer.chain[0].subject, issuer.key, issuer.chain)
    builder = x509.CertificateBuilder(issuer_name, subject, key.public_key(), x509.random_serial_number())
    builder = builder.not_valid_before(now - timedelta(days=9)).not_valid_after(now + timedelta(days=days))
    builder = builder.add_extension(x509.BasicConstraints(name != "localhost", None), critical=True)
    return KeyEntry(key, (builder.sign(signer, hashes.SHA256()), *above))


def signed_again(entry: KeyEntry, issuer: KeyEntry, algorithm: hashes.HashAlgorithm) -> KeyEntry:
    """Re-sign a certificate with a hash that ``cryptography`` no longer uses for certificates."""
    old, (before, after) = entry.chain[0], (RSA_WITH + b"\x0b", RSA_WITH + {"md5": b"\x04", "sha1": b"\x05"}[algorithm.name])
    signature = issuer.key.sign(old.tbs_certificate_bytes.replace(before, after), padding.PKCS1v15(), algorithm)
    der = old.public_bytes(Encoding.DER).replace(before, after).replace(old.signature, signature)
    return KeyEntry(entry.key, (x509.load_der_x509_certificate(der), *entry.chain[1:]))


class Keys(NamedTuple):
    root: KeyEntry
    middle: KeyEntry
    broker: KeyEntry
    other: KeyEntry


@pytest.fixture(scope="module")
def keys() -> Keys:
    """A chain of three certificates and an unrelated root. RSA keys are too slow to generate during collection."""
    root = issue("root")
    middle = issue("middle", root)
    return Keys(root, middle, issue("localhost", middle), issue("other"))


def p12(folder: Path, prefix: str, content: bytes) -> dict[str, str]:
    (folder / prefix).write_bytes(content)
    return {f"ssl.{prefix}.location": str(folder / prefix), f"ssl.{prefix}.password": PASSWORD}


def trusting(*entries: KeyEntry) -> dict[str, str]:
    certificates = to_pem(entry.chain[0] for entry in entries)
    return {"security.protocol": "SSL", "ssl.truststore.type": "PEM", "ssl.truststore.certificates": certificates}


def connect(lab: Lab, settings: dict[str, str]) -> None:
    with KafkaClient(lab.bootstrap_servers, "test", request_timeout_s=60, security=ClientSecurity(settings)) as client:
        client.metadata()


def produce(lab: Lab, settings: dict[str, str]) -> Said:
    properties = [f"--command-property={key}={value}" for key, value in settings.items()]
    return run_tool("console-producer", "--bootstrap-server", lab.bootstrap_servers, "--topic", "t", "--sync", *properties, stdin="x\n")


@pytest.mark.integration
@pytest.mark.parametrize("encryption", [AES, TRIPLE_DES], ids=["AES", "3DES"])
def test_pkcs12_trusts_the_certificate_of_a_key_and_not_its_chain(keys: Keys, tmp_path: Path, encryption) -> None:
    settings = p12(
        tmp_path,
        "truststore",
        pkcs12.serialize_key_and_certificates(b"a", keys.broker.key, keys.broker.chain[0], keys.middle.chain, encryption),
    )
    assert read_trusted(settings) == keys.broker.chain[:1]
    assert "does not mark CN=middle; CN=root as trusted" in trust_warnings(settings)[0]


def test_pkcs12_trusts_by_the_mark_and_not_by_the_alias(keys: Keys, tmp_path: Path) -> None:
    named, unnamed = (pkcs12.PKCS12Certificate(keys.root.chain[0], name) for name in (b"root", None))
    marked = p12(tmp_path, "truststore", pkcs12.serialize_java_truststore([unnamed], AES))
    assert (read_trusted(marked), trust_warnings(marked)) == (keys.root.chain, [])
    unmarked = p12(tmp_path, "truststore", pkcs12.serialize_key_and_certificates(None, None, None, [named], AES))
    with pytest.raises(ConfigError, match=r"does not mark CN=root.* as trusted.*keytool -importcert"):
        client_context(unmarked)
    # As in Kafka, the listener still starts if it does not request client certificates.
    assert server_context({**unmarked, **keys.broker.settings()}).cert_store_stats()["x509"] == 0


def test_an_old_trust_store_of_keytool_is_trusted(keys: Keys, tmp_path: Path) -> None:
    content = pkcs12.serialize_java_truststore([pkcs12.PKCS12Certificate(keys.root.chain[0], b"caroot")], TRIPLE_DES)
    assert read_trusted(p12(tmp_path, "truststore", content)) == keys.root.chain


def test_a_pkcs12_chain_is_sorted_and_unrelated_certificates_are_dropped(keys: Keys, tmp_path: Path) -> None:
    others = [
        keys.root.chain[0],
        keys.other.chain[0],
        issue("middle", keys.other, days=99).chain[0],
        keys.middle.chain[0],
        keys.root.chain[0],
    ]
    entry = read_key(
        p12(tmp_path, "keystore", pkcs12.serialize_key_and_certificates(b"a", keys.broker.key, keys.broker.chain[0], others, AES))
    )
    assert entry is not None and entry.chain == keys.broker.chain


@pytest.mark.integration
def test_any_ca_of_the_chain_is_enough_and_librdkafka_asks_for_one(keys: Keys) -> None:
    with one_node({**LISTENER, **keys.broker.settings()}) as lab:
        for anchor in (keys.root, keys.middle, keys.broker):
            connect(lab, trusting(anchor))
        for anchors in ([keys.root], [keys.middle], [keys.other, keys.middle]):
            assert produce(lab, trusting(*anchors)).code == 0
        for anchors in ([keys.broker], [keys.other, keys.broker]):
            said = produce(lab, trusting(*anchors))
            assert said.code == 1 and "Add the CA certificate" in said.err


@pytest.mark.integration
def test_librdkafka_does_not_trust_another_ca_of_the_same_name(keys: Keys) -> None:
    with one_node({**LISTENER, **keys.broker.settings()}) as lab:
        assert produce(lab, trusting(issue("middle", keys.root))).code == 1


@pytest.mark.integration
@pytest.mark.parametrize(
    ("make_entry", "words"),
    [
        (lambda keys: signed_again(keys.broker, keys.middle, hashes.SHA1()), "signed with SHA-1"),
        (lambda keys: issue("localhost", keys.middle, bits=1024), "only 1024 bits"),
    ],
    ids=["SHA-1", "short key"],
)
def test_a_weak_key_store_is_served_with_one_warning(
    keys: Keys, make_entry: Callable[[Keys], KeyEntry], words: str, caplog: pytest.LogCaptureFixture
) -> None:
    entry = make_entry(keys)
    with Lab(2, 1, config={**LISTENER, **entry.settings()}) as lab:
        with pytest.raises(TlsFailed, match="Unlike Java 17"):
            connect(lab, trusting(keys.root))
        # The client accepts this kind of key if its own key is of the same kind.
        connect(lab, {**trusting(keys.root), **entry.settings()})
        assert produce(lab, {**trusting(keys.root), **entry.settings()}).code == 0
    assert caplog.text.count(words) == 1


@pytest.mark.integration
def test_a_store_that_java_also_rejects_is_reported_once(keys: Keys, caplog: pytest.LogCaptureFixture) -> None:
    config = {**LISTENER, **signed_again(keys.broker, keys.middle, hashes.MD5()).settings()}
    with pytest.raises(HostError) as caught, Lab(3, 1, config=config):
        pass
    assert (str(caught.value) + caplog.text).count("signed with MD5, which Java also rejects") == 1


@pytest.mark.integration
def test_a_listener_accepts_a_current_certificate_from_an_expired_ca(keys: Keys) -> None:
    expired = issue("expired", days=-1)
    trust = {key: value for key, value in trusting(expired).items() if key.startswith("ssl.")}
    with one_node({**LISTENER, **keys.broker.settings(), **trust, "ssl.client.auth": "required"}) as lab:
        connect(lab, trusting(keys.root) | issue("localhost", expired).settings())
        with pytest.raises(TlsFailed):
            connect(lab, trusting(keys.root) | issue("localhost", expired, days=-1).settings())


@pytest.mark.integration
def test_an_expired_ca_is_named_as_a_difference() -> None:
    expired = issue("expired", days=-1)
    with one_node({**LISTENER, **issue("localhost", expired).settings()}) as lab, pytest.raises(TlsFailed, match="Unlike Java"):
        connect(lab, trusting(expired))


def test_a_store_whose_key_cannot_be_read_does_not_blame_the_right_password(keys: Keys, tmp_path: Path) -> None:
    content = pkcs12.serialize_key_and_certificates(b"a", keys.broker.key, keys.broker.chain[0], None, AES)
    # The key is the last item before the file's digest. The parser cannot distinguish a corrupted key from a key with a different password.
    settings = p12(tmp_path, "keystore", content[:-200] + bytes(16) + content[-184:])
    with pytest.raises(ConfigError, match="its key has a separate password"):
        read_key(settings)
    with pytest.raises(ConfigError, match=r"ssl\.keystore\.password is wrong"):
        read_key({**settings, "ssl.keystore.password": "other"})

"""Reads the key store and trust store that Kafka's ``ssl.*`` configs specify. The stores can be in PEM, PKCS #12 or JKS format.

Error messages say which config needs to be fixed, and never contain a password or key.
"""

import re
import textwrap
import warnings
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import Encoding, load_der_private_key, load_pem_private_key, pkcs12

from kafkalab.common.text_files import as_utf8
from kafkalab.engine.common.config.definition import ConfigError
from kafkalab.engine.tls import jks
from kafkalab.engine.tls.certificates import KeyEntry, chain_of
from kafkalab.engine.tls.trust_marks import marked_certificates

PEM: Final = "PEM"
PKCS12: Final = "PKCS12"
JKS: Final = "JKS"
FILE_SIZE_MAX: Final = 4 << 20
"""The maximum size of a key store or trust store file. For comparison, a bundle of all public CAs is 250 kB."""
STRONG_KEYS: Final = "Issue a certificate signed with SHA-256 that uses an EC key or a 2048-bit RSA key."

_NAMED_MAX: Final = 3
_KEYSTORE: Final = "ssl.keystore"
_TRUSTSTORE: Final = "ssl.truststore"
_KEY: Final = "ssl.keystore.key"
_CHAIN: Final = "ssl.keystore.certificate.chain"
_KEY_PASSWORD: Final = "ssl.key.password"
_TRUSTED: Final = "ssl.truststore.certificates"
_PEM_BLOCK: Final = re.compile(r"-----BEGIN ([A-Z0-9 ]{1,40})-----((?:[^-]++|-(?!-))*+)-----END \1-----")
_DSA_KEY: Final = bytes.fromhex("06072a8648ce380401")
"""The object identifier for DSA, the default key algorithm in old versions of keytool."""
DSA_ADVICE: Final = "it contains a DSA key, which Java supports but KafkaLab does not. Generate a new key with keytool -keyalg RSA"
_PKCS12_HEAD: Final = re.compile(rb"\x30.{1,5}\x02\x01\x03\x30", re.DOTALL)
"""Matches the start of a PKCS #12 file, which is an ASN.1 sequence whose first element is the version number 3."""


def read_key(settings: Mapping[str, str]) -> KeyEntry | None:
    """Read the configured private key and certificate. Return None if no key is configured.

    :raises ConfigError: if the key or certificate cannot be read, or if they do not match.
    """
    key_password = _password(settings, _KEY_PASSWORD)
    if settings.get(_KEY) or settings.get(_CHAIN):
        for given, needed in ((_KEY, _CHAIN), (_CHAIN, _KEY)):
            if not settings.get(needed):
                raise ConfigError(needed, None, f"{needed} is required when {given} is set.")
        source = _Store.inline(settings, _KEYSTORE, _KEY)
        entry = KeyEntry(source.pem_key(key_password), _Store.inline(settings, _KEYSTORE, _CHAIN).certificates())
    elif settings.get(f"{_KEYSTORE}.location"):
        source = _Store.of_file(settings, _KEYSTORE)
        entry = source.key_entry(key_password)
    else:
        return None
    with source.parsing():
        if entry.fits:
            if entry.defect:
                raise source.error(f"{entry.defect}, which Java also rejects. {STRONG_KEYS.rstrip('.')}")
            return entry
        subject = entry.chain[0].subject.rfc4514_string()
        if any(KeyEntry(entry.key, (other,)).fits for other in entry.chain):
            raise source.error(f"the chain begins with {subject}. Put the key's own certificate first, then its issuers")
    raise source.error(f"the private key does not match the certificate of {subject}. Use the key that the certificate was issued for")


def read_trusted(settings: Mapping[str, str]) -> tuple[x509.Certificate, ...]:
    """Read the trusted certificates.

    The result is empty if no trust store is configured, or if the store has no certificate that Java would trust.

    :raises ConfigError: if the certificates cannot be read.
    """
    if settings.get(_TRUSTED):
        return _Store.inline(settings, _TRUSTSTORE, _TRUSTED).certificates()
    return _Store.of_file(settings, _TRUSTSTORE).certificates() if settings.get(f"{_TRUSTSTORE}.location") else ()


def key_warnings(settings: Mapping[str, str]) -> list[str]:
    """Return warnings about the configured key store. The store must be readable."""
    entry = read_key(settings)
    if entry is None or not entry.weakness:
        return []
    return [f"In the key store, {entry.weakness}. Java 17 accepts that; most other clients and KafkaLab's tools do not. {STRONG_KEYS}"]


def trust_warnings(settings: Mapping[str, str]) -> list[str]:
    """Return warnings about the configured trust store. The store must be readable."""
    return _Store.of_file(settings, _TRUSTSTORE).trust_warnings() if settings.get(f"{_TRUSTSTORE}.location") else []


def read_file(setting: str, location: str) -> bytes:
    """Read the file that a config points to. UTF-16 text, as written by PowerShell, is converted to UTF-8.

    :raises ConfigError: if the file cannot be read.
    """
    path = Path(location.strip())
    try:
        if not path.is_file():
            hint = " In a properties file, use / instead of backslashes." if re.match(r"[A-Za-z]:[^/\\]", location) else ""
            raise ConfigError(setting, None, f"{setting}: there is no file {path.absolute()}.{hint}")
        with path.open("rb") as file:
            data = file.read(FILE_SIZE_MAX + 1)
    except OSError as e:
        raise ConfigError(setting, None, f"{setting}: {path} cannot be read: {e.strerror}.") from e
    if len(data) > FILE_SIZE_MAX:
        raise ConfigError(setting, None, f"{setting}: {path} is larger than {FILE_SIZE_MAX >> 20} MB, too large for keys and certificates.")
    return as_utf8(data)


def _password(settings: Mapping[str, str], key: str) -> str | None:
    """Return a password with surrounding whitespace removed.

    Kafka trims passwords like any other value, so working config files may contain trailing whitespace.
    """
    return (settings.get(key) or "").strip() or None


class _Store:
    """A key store or trust store, read from a file or an inline config.

    :param prefix: ``ssl.keystore`` or ``ssl.truststore``.
    :param name: the name to use in messages.
    """

    def __init__(self, settings: Mapping[str, str], prefix: str, name: str, data: bytes) -> None:
        self._name, self._data = name, data
        self._password_setting = f"{prefix}.password"
        self._password = _password(settings, self._password_setting)
        declared = (settings.get(f"{prefix}.type") or JKS).strip().upper()
        if declared not in (JKS, PKCS12, PEM):
            raise ConfigError(f"{prefix}.type", None, f"{prefix}.type must be JKS, PKCS12 or PEM, not {declared}.")
        self._type = self._detect_type()
        # Check only for a mismatch between PEM and the binary formats. Java treats the JKS and PKCS12 store types as interchangeable when
        # it opens a file.
        if (self._type == PEM) != (declared == PEM):
            raise self.error(f"the content is {self._type}, but the type is {declared}. Set {prefix}.type={self._type}")

    @classmethod
    def of_file(cls, settings: Mapping[str, str], prefix: str) -> _Store:
        setting = f"{prefix}.location"
        return cls(settings, prefix, f"{setting}={settings[setting]}", read_file(setting, settings[setting]))

    @classmethod
    def inline(cls, settings: Mapping[str, str], prefix: str, setting: str) -> _Store:
        if settings.get(f"{prefix}.location"):
            raise ConfigError(setting, None, f"Only one of {setting} and {prefix}.location can be set.")
        if "-----BEGIN " not in settings[setting]:
            raise ConfigError(
                setting, None, f"{setting} must be PEM text that starts with -----BEGIN. To use a file, set {prefix}.location."
            )
        return cls(settings, prefix, setting, settings[setting].encode(errors="replace"))

    def error(self, why: str) -> ConfigError:
        return ConfigError(self._name.partition("=")[0], None, f"{self._name}: {why}.")

    @contextmanager
    def parsing(self) -> Iterator[None]:
        try:
            # Suppress the cryptography package's warnings about BER encoding, DSA keys and negative serial numbers. Java writes and accepts
            # all of these.
            with warnings.catch_warnings(action="ignore", category=UserWarning):
                yield
        except ValueError, x509.InvalidVersion:
            if _DSA_KEY in self._data:
                raise self.error(DSA_ADVICE) from None
            raise self.error(f"the {self._type} content is damaged or truncated. Export it again") from None
        except UnsupportedAlgorithm:
            raise self.error("it uses an algorithm that is not supported. Use an RSA or EC key") from None

    def _detect_type(self) -> str:
        if self._data.startswith(jks.MAGIC):
            return JKS
        if _PKCS12_HEAD.match(self._data):
            return PKCS12
        if b"-----BEGIN " in self._data:
            return PEM
        if self._data.startswith(jks.JCEKS_MAGIC):
            raise self.error("KafkaLab cannot read JCEKS. Convert it with: keytool -importkeystore -deststoretype PKCS12")
        if self._data.startswith(b"\x30\x82"):
            raise self.error(
                "this is a single certificate or key in DER format. Convert it to PEM, for example with: openssl x509 -inform der -in FILE"
            )
        raise self.error("the content is not JKS, PKCS12 or PEM" if self._data else "the file is empty")

    def certificates(self) -> tuple[x509.Certificate, ...]:
        with self.parsing():
            if self._type == PEM:
                found = [x509.load_pem_x509_certificate(block) for block in self._pem_blocks("CERTIFICATE")]
            elif self._type == JKS:
                found = [x509.load_der_x509_certificate(der) for entry in self._jks() for der in entry.chain[:1]]
            else:
                found, ignored = self._pkcs12_trust()
                if ignored:
                    return tuple(found)
        if not found:
            raise self.error("it contains no certificate")
        return tuple(found)

    def trust_warnings(self) -> list[str]:
        with self.parsing():
            ignored = self._pkcs12_trust()[1] if self._type == PKCS12 else []
            return [str(self.error(_not_trusted(ignored)))] if ignored else []

    def key_entry(self, key_password: str | None) -> KeyEntry:
        if self._type == PEM:
            return KeyEntry(self.pem_key(key_password), self.certificates())
        with self.parsing():
            key, chain = self._jks_key(key_password) if self._type == JKS else self._pkcs12_key()
        if key is None or not chain:
            raise self.error("it contains no private key with a certificate. If this is a trust store, use ssl.truststore.location")
        return KeyEntry(key, tuple(chain))

    def pem_key(self, password: str | None) -> PrivateKeyTypes:
        block = next(self._pem_blocks("PRIVATE KEY"), None)
        if block is None:
            raise self.error("it contains no private key. A PEM key store must include the key and its certificates")
        with self.parsing():
            if b"ENCRYPTED" not in block:
                return load_pem_private_key(block, None)
            try:
                return load_pem_private_key(block, (password or "").encode())
            except ValueError, TypeError:
                raise self._password_error(_KEY_PASSWORD, password) from None

    def _pem_blocks(self, kind: str) -> Iterator[bytes]:
        for label, body in _PEM_BLOCK.findall(self._data.decode("latin-1")):
            if label.endswith(kind):
                # Rewrap the PEM body, because line continuations in a properties file remove its line breaks. Keys that use OpenSSL's
                # legacy encryption are not rewrapped, because their header lines must stay intact.
                lines = body.strip() if ":" in body else textwrap.fill("".join(body.split()), 64)
                yield f"-----BEGIN {label}-----\n{lines}\n-----END {label}-----\n".encode()

    def _password_error(self, setting: str, password: str | None) -> ConfigError:
        if password is None:
            return self.error(f"it is protected by a password. Set {setting}")
        has_quotes = password != password.strip("\"'")
        return self.error(f"{setting} is wrong" + (". Surrounding quotes are treated as part of the value" if has_quotes else ""))

    def _jks(self) -> list[jks.KeyStoreEntry]:
        try:
            return jks.read_entries(self._data, self._password)
        except jks.WrongPassword:
            raise self._password_error(self._password_setting, self._password) from None

    def _jks_key(self, key_password: str | None) -> tuple[PrivateKeyTypes | None, list[x509.Certificate]]:
        for entry in self._jks():
            if entry.protected_key is not None:
                try:
                    der = jks.recover_key(entry.protected_key, key_password or self._password or "")
                except jks.WrongPassword:
                    raise self._password_error(
                        _KEY_PASSWORD if key_password or self._password else self._password_setting, key_password
                    ) from None
                return load_der_private_key(der, None), [x509.load_der_x509_certificate(encoded) for encoded in entry.chain]
        return None, []

    def _pkcs12_key(self) -> tuple[PrivateKeyTypes | None, list[x509.Certificate]]:
        store = self._pkcs12()
        others = [bag.certificate for bag in store.additional_certs]
        return store.key, others if store.cert is None else chain_of(store.cert.certificate, others)

    def _pkcs12_trust(self) -> tuple[list[x509.Certificate], list[x509.Certificate]]:
        """Split the certificates into those that Java would trust and those that it would not. Java trusts a certificate if it is marked as
        trusted or is associated with a private key.
        """
        store = self._pkcs12()
        marked = marked_certificates(self._data, self._password or "")
        trusted = [] if store.cert is None else [store.cert.certificate]
        for bag in store.additional_certs:
            if _has_alias(bag) if marked is None else bag.certificate.public_bytes(Encoding.DER) in marked:
                trusted.append(bag.certificate)
        return trusted, [extra.certificate for extra in store.additional_certs if extra.certificate not in trusted]

    def _pkcs12(self) -> pkcs12.PKCS12KeyAndCertificates:
        if self._data[1] == 0x82 and len(self._data) < 4 + int.from_bytes(self._data[2:4]):
            raise ValueError("truncated data")
        try:
            return pkcs12.load_pkcs12(self._data, self._password.encode() if self._password else None)
        except ValueError:
            # Determine whether the private key or the store password caused the failure. Try to decrypt the certificates twice: with the
            # store password, and with a deliberately wrong password. If only the first attempt succeeds, the store password is correct.
            if marked_certificates(self._data, self._password or "") and marked_certificates(self._data, f"not {self._password}") is None:
                why = (
                    "its key has a separate password or is a DSA key. Unlike Java, KafkaLab requires an RSA or EC key with the same "
                    "password as the key store"
                )
                raise self.error(why) from None
            raise self._password_error(self._password_setting, self._password) from None


def _has_alias(bag: pkcs12.PKCS12Certificate) -> bool:
    """Whether a certificate's friendly name is an alias rather than a subject name.

    This identifies trusted certificates when the PKCS #12 trust attributes cannot be read. keytool labels each trusted certificate with an
    alias, but labels chain certificates with their subject.
    """
    return bag.friendly_name is not None and b"=" not in bag.friendly_name


def _not_trusted(certificates: list[x509.Certificate]) -> str:
    names = "; ".join(dict.fromkeys(certificate.subject.rfc4514_string() for certificate in certificates[:_NAMED_MAX]))
    names += " and others" if len(certificates) > _NAMED_MAX else ""
    return (
        f"the PKCS #12 file does not mark {names} as trusted, which both Java and KafkaLab require. Import the certificate with "
        "keytool -importcert, or use a PEM file"
    )

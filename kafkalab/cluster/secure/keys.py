"""Creates and renews the files in a cluster's security directory."""

import itertools
import logging
import os
import re
import secrets
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Final

from cryptography.hazmat.primitives.asymmetric.ec import EllipticCurvePrivateKey

from kafkalab.client.login import AUTHORITY_FILE, JKS_FILE, MECHANISM, PKCS12_FILE, SCRAM_MODULE, Login
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.secure.authority import Authority
from kafkalab.cluster.secure.folder import AUTHORITY_KEY_FILE, make_private_folder, write_file
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.config.properties import properties_text
from kafkalab.engine.security.jaas import LoginModule
from kafkalab.engine.tls.certificates import KeyEntry, to_pem
from kafkalab.engine.tls.stores import read_file, read_key

_log = logging.getLogger(__name__)

TRUSTSTORE_PASSWORD: Final = "changeit"
"""Java's default trust store password. It need not be secret, because the trust store contains only a public certificate."""
_AUTHORITY_NAME: Final = "KafkaLab authority"
_PASSWORD: Final = re.compile(r"""[^\x00-\x20\x7f-\U0010ffff"'\\]{1,200}""")
"""Matches a valid password. It allows only characters that all clients encode identically and that need no escaping in client configs."""


class Keys:
    """Manages the certificate authority (CA) and the credentials in a cluster's security directory. The CA is created on first use. Methods
    raise OSError if a file cannot be written.
    """

    def __init__(self, folder: Path) -> None:
        make_private_folder(folder)
        path = folder / AUTHORITY_KEY_FILE
        entry = _stored(path)
        if entry is None or not isinstance(entry.key, EllipticCurvePrivateKey) or not Authority(entry).is_current(entry):
            if (folder / AUTHORITY_FILE).exists():
                _log.warning("%s is missing, damaged or about to expire. Clients must trust the new %s.", path, AUTHORITY_FILE)
            _back_up_user_key(path, entry)
            # Give each CA a unique name. If a client is configured with another cluster's CA by mistake, it will then report an unknown CA
            # instead of a bad signature.
            entry = Authority.create(f"{_AUTHORITY_NAME} {secrets.token_hex(4)}").entry
        self._authority = Authority(entry)
        write_file(path, entry.pem().encode())
        write_file(folder / AUTHORITY_FILE, to_pem(entry.chain).encode())
        write_file(folder / JKS_FILE, self._authority.jks_truststore(TRUSTSTORE_PASSWORD))
        write_file(folder / PKCS12_FILE, self._authority.pkcs12_truststore(TRUSTSTORE_PASSWORD))

    def certify(self, login: Login, hosts: Collection[str] = ()) -> None:
        """Issue a certificate for a user. The existing certificate is reused if it covers the given hosts and is not about to expire."""
        entry = _stored(login.key_file)
        try:
            if entry is None or not self._authority.is_current(entry, hosts):
                stored, entry = entry, self._authority.issue(login.user, hosts)
                _back_up_user_key(login.key_file, stored)
        except UnicodeError as e:
            raise HostError(
                translatable("Cannot create a certificate for {hosts}: one of the host names is invalid.").format(
                    hosts=", ".join(sorted(hosts))
                )
            ) from e
        write_file(login.key_file, entry.pem().encode())


def _stored(path: Path) -> KeyEntry | None:
    try:
        return read_key({"ssl.keystore.type": "PEM", "ssl.keystore.location": str(path)})
    except ConfigError as e:
        if isinstance(e.__cause__, OSError):
            raise HostError(
                translatable("{path} cannot be read: {error}. Change its owner or its permissions.").format(
                    path=path, error=e.__cause__.strerror
                )
            ) from e
        return None


def _back_up_user_key(path: Path, entry: KeyEntry | None) -> None:
    """Rename an existing key file before a new key is written, because the file may be the only copy of the user's key.

    Keys issued by KafkaLab are not backed up.
    """
    if os.path.lexists(path) and (entry is None or not entry.chain[0].issuer.rfc4514_string().startswith(f"CN={_AUTHORITY_NAME}")):
        kept = next(candidate for number in itertools.count(1) if not os.path.lexists(candidate := Path(f"{path}.kept-{number}")))
        path.rename(kept)
        _log.warning("Could not use %s, which KafkaLab did not create. Renamed it to %s.", path, kept.name)


def password_of(login: Login) -> str:
    """Return a user's password from its file, or generate one if there is none.

    Any byte order mark or surrounding whitespace added by an editor is removed from the file.
    """
    path = login.password_file
    password = read_file(path.name, str(path)).decode("utf-8-sig", "replace").strip() if path.exists() else ""
    password = password or secrets.token_hex(16)
    if not _PASSWORD.fullmatch(password):
        raise HostError(
            translatable(
                "The password in {path} must be at most 200 ASCII characters long and must not contain spaces, quotes or backslashes."
            ).format(path=path)
        )
    write_file(path, password.encode())
    return password


def java_settings(login: Login, protocol: str, password: str = "") -> dict[str, str]:
    """Return the Java client config that a user needs to connect with the given security protocol."""
    settings = {"security.protocol": protocol}
    if protocol.endswith("SSL"):
        settings |= {"ssl.truststore.type": "JKS", "ssl.truststore.location": (login.folder / JKS_FILE).as_posix()}
    if protocol == "SSL":
        return settings | {"ssl.keystore.type": "PEM", "ssl.keystore.location": login.key_file.as_posix()}
    module = LoginModule(SCRAM_MODULE, {"username": login.user, "password": password})
    return settings | {"sasl.mechanism": MECHANISM, "sasl.jaas.config": module.text()}


def librdkafka_settings(login: Login, protocol: str, password: str) -> dict[str, str]:
    """Like :func:`java_settings`, but with librdkafka's config names."""
    settings = {"security.protocol": protocol}
    if protocol.endswith("SSL"):
        settings["ssl.ca.location"] = login.authority_file.as_posix()
    if protocol == "SSL":
        return settings | dict.fromkeys(("ssl.certificate.location", "ssl.key.location"), login.key_file.as_posix())
    return settings | {"sasl.mechanism": MECHANISM, "sasl.username": login.user, "sasl.password": password}


def write_client_files(login: Login, protocol: str, password: str = "") -> None:
    """Write a user's client configs. They contain absolute paths, so they are rewritten on every start."""
    write_file(login.properties_file, properties_text(java_settings(login, protocol, password)).encode())
    settings = librdkafka_settings(login, protocol, password)
    if protocol == "SASL_SSL":
        # kcat often ships with an old librdkafka, such as 2.0.2 on Debian. Kafka 4 rejects the SCRAM nonce that those versions send, so use
        # PLAIN.
        settings["sasl.mechanism"] = "PLAIN"
    write_file(login.librdkafka_file, _lines(settings).encode(errors="surrogateescape"))


def _lines(settings: Mapping[str, str]) -> str:
    return "".join(f"{key}={value}\n" for key, value in settings.items())

"""Builds TLS contexts for listeners and clients from Kafka's ``ssl.*`` configs. The caller must strip any listener prefix from the config
names.
"""

import re
import secrets
import ssl
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from cryptography.x509.oid import PublicKeyAlgorithmOID

from kafkalab.engine.common.config.definition import ConfigError
from kafkalab.engine.tls.anchors import without_expiry
from kafkalab.engine.tls.certificates import KeyEntry, to_pem
from kafkalab.engine.tls.stores import DSA_ADVICE, STRONG_KEYS, read_key, read_trusted, trust_warnings
from kafkalab.engine.tls.system_trust import system_context

_VERSIONS: Final = {"TLSv1.2": ssl.TLSVersion.TLSv1_2, "TLSv1.3": ssl.TLSVersion.TLSv1_3}
_CLIENT_AUTH: Final = {"none": ssl.CERT_NONE, "requested": ssl.CERT_OPTIONAL, "required": ssl.CERT_REQUIRED}
ALLOW_WEAK_KEYS: Final = "@SECLEVEL=0"
"""The cipher list directive that lowers the OpenSSL security level to 0. At any higher level, OpenSSL 3 will not present a certificate that
is signed with SHA-1.
"""
_SYSTEM_BUNDLES: Final = ("/etc/ssl/cert.pem", "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt")
"""Common locations of the system CA bundle.

The OpenSSL library in the app's bundled Python looks for CA certificates only in paths that were set at build time. Those paths may not
exist on the user's machine.
"""


def server_context(settings: Mapping[str, str]) -> ssl.SSLContext:
    """Build the TLS context for a listener.

    :raises ConfigError: if a config is missing or invalid.
    """
    entry = read_key(settings)
    if entry is None:
        raise ConfigError("ssl.keystore.location", None, "A TLS listener needs a key and a certificate. Set ssl.keystore.location.")
    if entry.chain[0].public_key_algorithm_oid == PublicKeyAlgorithmOID.DSA:
        raise ConfigError("ssl.keystore.location", None, f"The key store cannot be used: {DSA_ADVICE}.")
    client_auth = (settings.get("ssl.client.auth") or "none").strip().lower()
    if client_auth not in _CLIENT_AUTH:
        raise ConfigError("ssl.client.auth", None, f"ssl.client.auth must be required, requested or none, not {client_auth}.")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.verify_mode = _CLIENT_AUTH[client_auth]
    context.options |= ssl.OP_NO_RENEGOTIATION
    _configure(context, settings, entry)
    _load_trusted(context, settings)
    return context


def client_context(settings: Mapping[str, str]) -> ssl.SSLContext:
    """Build the TLS context for a client. Without a trust store, it trusts the system CAs.

    :raises ConfigError: if a config is invalid.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    _configure_client(context, settings)
    _load_trusted(context, settings)
    return context


def https_context(settings: Mapping[str, str]) -> ssl.SSLContext:
    """Build the TLS context for an HTTPS client. Unless a trust store is configured, the operating system verifies the server's
    certificate.

    :raises ConfigError: if a config is invalid.
    """
    if read_trusted(settings) or trust_warnings(settings):
        return client_context(settings)
    context = system_context()
    _configure_client(context, settings)
    return context


def _configure_client(context: ssl.SSLContext, settings: Mapping[str, str]) -> None:
    context.check_hostname = checks_host_name(settings)
    _configure(context, settings, read_key(settings))
    if settings.get("ssl.protocol", "").strip() == "TLSv1.2":
        context.maximum_version = ssl.TLSVersion.TLSv1_2


def checks_host_name(settings: Mapping[str, str]) -> bool:
    """Whether host name verification is enabled.

    To disable it, Java clients set ``ssl.endpoint.identification.algorithm`` to an empty value, and librdkafka clients set it to ``none``.
    """
    return settings.get("ssl.endpoint.identification.algorithm", "https").strip().lower() not in ("", "none")


def _configure(context: ssl.SSLContext, settings: Mapping[str, str], entry: KeyEntry | None) -> None:
    _limit_protocols(context, settings)
    if entry is not None:
        if entry.weakness:
            context.set_ciphers(
                ":".join([*(cipher["name"] for cipher in context.get_ciphers() if cipher["protocol"] != "TLSv1.3"), ALLOW_WEAK_KEYS])
            )
        _load_key(context, entry)
    # Accept partial chains to match Java, which trusts every certificate in a trust store, not only root CAs.
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN


def _load_trusted(context: ssl.SSLContext, settings: Mapping[str, str]) -> None:
    if trusted := read_trusted(settings):
        # A listener accepts the same client certificates as a Kafka broker, even if their CA has expired.
        is_server = context.protocol is ssl.PROTOCOL_TLS_SERVER
        context.load_verify_locations(cadata=to_pem(map(without_expiry, trusted) if is_server else trusted))
    elif warnings := trust_warnings(settings):
        if context.verify_mode == ssl.CERT_REQUIRED:
            raise ConfigError("ssl.truststore.location", None, " ".join(warnings))
    elif context.verify_mode != ssl.CERT_NONE:
        context.load_default_certs()
        if not context.cert_store_stats()["x509"] and (bundle := next(filter(Path.is_file, map(Path, _SYSTEM_BUNDLES)), None)):
            context.load_verify_locations(bundle)


def _load_key(context: ssl.SSLContext, entry: KeyEntry) -> None:
    # The ssl module can load keys only from files. Encrypt the temporary key file with a random password that is kept only in memory.
    password = secrets.token_hex().encode()
    try:
        with tempfile.TemporaryDirectory(prefix="kafkalab-key-", ignore_cleanup_errors=True) as folder:
            path = Path(folder, "key.pem")
            path.write_bytes(entry.pem(password).encode())
            context.load_cert_chain(path, password=password)
    except ssl.SSLError as e:
        subject = entry.chain[0].subject.rfc4514_string()
        why = f"OpenSSL cannot use the key or the certificates of {subject} ({e.reason}). {STRONG_KEYS}"
        raise ConfigError("ssl.keystore.location", None, why) from e


def _limit_protocols(context: ssl.SSLContext, settings: Mapping[str, str]) -> None:
    versions = {_VERSIONS[name] for name in _names(settings, "ssl.enabled.protocols") or _VERSIONS if name in _VERSIONS}
    if not versions:
        raise ConfigError("ssl.enabled.protocols", None, "ssl.enabled.protocols must include TLSv1.2 or TLSv1.3.")
    if suites := _names(settings, "ssl.cipher.suites"):
        known = {cipher["name"]: cipher["protocol"] for cipher in context.get_ciphers()}
        chosen = [name for name in map(_openssl_name, suites) if name in known]
        versions &= {_VERSIONS.get(known[name], ssl.TLSVersion.TLSv1_2) for name in chosen}
        if not versions:
            why = (
                "ssl.cipher.suites must include a supported cipher suite for the enabled protocols, such as TLS_AES_256_GCM_SHA384 "
                "for TLSv1.3."
            )
            raise ConfigError("ssl.cipher.suites", None, why)
        # Set only the pre-1.3 cipher suites, because the ssl module cannot restrict the TLS 1.3 suites.
        if older := [name for name in chosen if known[name] != "TLSv1.3"]:
            context.set_ciphers(":".join(older))
    context.minimum_version, context.maximum_version = min(versions), max(versions)


def _names(settings: Mapping[str, str], key: str) -> list[str]:
    return settings.get(key, "").replace(",", " ").split()


def _openssl_name(suite: str) -> str:
    """Convert a standard cipher suite name to its OpenSSL name, e.g. TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 to ECDHE-RSA-AES128-GCM-SHA256.

    TLS 1.3 suites have the same name in both naming schemes.
    """
    if "_WITH_" not in suite:
        return suite
    return re.sub(r"^TLS_|WITH_|CBC_|(?<=AES)_|(?<=POLY1305)_SHA256", "", suite).replace("_", "-")

"""The TLS context for connecting to web services, such as a schema registry or a Maven repository."""

import os
import ssl

from kafkalab.common.texts import translatable


def system_context() -> ssl.SSLContext:
    """Return a TLS context that uses the operating system's trust store.

    The default context is not enough, because the OpenSSL library in the app's bundled Python looks for CA certificates only in paths that
    were set at build time.
    """
    if os.path.isfile(authorities := os.environ.get("SSL_CERT_FILE", "")):
        return ssl.create_default_context(cafile=authorities)
    import truststore

    return truststore.SSLContext(ssl.PROTOCOL_TLS_CLIENT)


def explain_untrusted(url: str, error: ssl.SSLCertVerificationError) -> str:
    """Return an error message for a certificate that :func:`system_context` rejected."""
    message = translatable("The certificate for {url} is not trusted ({reason}). Check the URL, or add the CA to the system trust store.")
    return message.format(url=url, reason=getattr(error, "verify_message", error))

"""The TLS context for servers on the web, such as a schema registry or a Maven repository."""

from __future__ import annotations

import os
import ssl


def system_context() -> ssl.SSLContext:
    """Trusts what the system trusts. A bundled Python's OpenSSL looks for authorities where the machine that built it had them."""
    if os.path.isfile(authorities := os.environ.get("SSL_CERT_FILE", "")):
        return ssl.create_default_context(cafile=authorities)
    import truststore

    return truststore.SSLContext(ssl.PROTOCOL_TLS_CLIENT)

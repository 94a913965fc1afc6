"""Sets options on a connected socket, which its peer may have reset at any moment."""

import asyncio
from contextlib import suppress


def set_socket_option(transport: asyncio.BaseTransport, level: int, option: int, value: int | bytes) -> None:
    """Set an option, unless the connection is already gone. macOS rejects every option after a reset."""
    sock = transport.get_extra_info("socket")
    # An injected network fault can delay the notification that the socket was closed.
    if sock is not None and sock.fileno() >= 0:
        with suppress(OSError):
            sock.setsockopt(level, option, value)

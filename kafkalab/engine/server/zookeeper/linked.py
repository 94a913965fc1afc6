"""The base class for ZooKeeper connections. It applies injected network faults, and provides safe write and close methods."""

import asyncio
from typing import cast

from kafkalab.engine.server.connection import reset_on_close
from kafkalab.engine.server.faulty_links import NodeLinks


class LinkedConnection(asyncio.Protocol):
    """A connection into which network faults can be injected. Implements :class:`~kafkalab.engine.server.faulty_links.Subject`.

    :param party: the id of the remote node, if the connection is outbound. For an inbound connection, pass None. The subclass must then
        override :meth:`party_of` and pass the received data to :meth:`learn_party`.
    """

    def __init__(self, links: NodeLinks, party: int | None = None) -> None:
        self._links = links
        self.party = party
        self.first_bytes = b""
        self.transport: asyncio.Transport | None = None

    def party_of(self, first_bytes: bytes) -> int | None:
        """Return the remote node's id. Inbound connections override this method to identify the peer from the first bytes, and return None
        if more bytes are needed.
        """
        return self.party

    def learn_party(self, data: bytes) -> None:
        if self.party is None:
            self.party = self.party_of(self.first_bytes + data)
            self.first_bytes = self.first_bytes + data if self.party is None else b""

    def reroute(self, transport: asyncio.Transport, *, sends_files: bool) -> None:
        if self.transport is not None:
            self.transport = transport

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # The cast is needed because uvloop's transports do not subclass ``asyncio.Transport``.
        self.transport = cast(asyncio.Transport, transport)
        if self._links.active:
            self._links.attach(self, is_new=True)

    def connection_lost(self, exc: Exception | None) -> None:
        self.transport = None

    def write(self, data: bytes) -> None:
        # Also check is_closing(), because connection_lost is not called until the next loop iteration. With winloop, writing to a closing
        # transport raises an exception.
        if self.transport is not None and not self.transport.is_closing():
            self.transport.write(data)

    def close(self) -> None:
        """Close the connection after flushing pending data."""
        transport, self.transport = self.transport, None
        if transport is not None:
            transport.close()

    def reset(self) -> None:
        """Reset the connection (TCP RST) without sending pending data, as if the process had been killed."""
        transport, self.transport = self.transport, None
        if transport is not None:
            reset_on_close(transport)
            transport.abort()

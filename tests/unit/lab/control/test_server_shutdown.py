"""Tests that the HTTP server closes connections that arrive while it shuts down."""

import asyncio
import socket
from contextlib import ExitStack, suppress

import pytest
from starlette.responses import Response

from kafkalab.common.web.server import run_server


@pytest.mark.integration
@pytest.mark.parametrize("iterations", range(4))
def test_a_connection_accepted_during_shutdown_is_closed(iterations):
    with ExitStack() as stack:
        listening = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        stop, trigger = map(stack.enter_context, socket.socketpair())
        address = listening.getsockname()
        first, late = stack.enter_context(socket.create_connection(address)), stack.enter_context(socket.socket())
        late.settimeout(30)

        async def app(scope, receive, send):
            await Response()(scope, receive, send)
            late.connect(address)
            for _ in range(iterations):
                await asyncio.sleep(0)
            trigger.send(b"x")

        first.sendall(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
        run_server(app, [listening], stop)
        with suppress(ConnectionError):
            assert late.recv(1) == b""

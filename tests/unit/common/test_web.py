"""Tests for the HTTP server's limits, without a cluster."""

import asyncio
import socket
import threading
from contextlib import ExitStack, closing

import pytest
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.responses import Response
from starlette.routing import Route

from kafkalab.common.web import guards, server
from kafkalab.common.web.listener import HttpListener
from kafkalab.common.web.threads import CallThreads
from tests.support.http_calls import send
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.integration


async def zeros(request):
    return Response(bytes(int(await guards.read_body(request))))


def start():
    listener = HttpListener("127.0.0.1", 0)
    app = Starlette(routes=[Route("/", zeros, methods=["POST"])])
    listener.serve(lambda: guards.Guard(app, lambda error: Response(status_code=error.status_code)))
    return closing(listener)


def connect(listener, sent=b""):
    client = socket.create_connection(("127.0.0.1", int(listener.url.rpartition(":")[2])), WAIT_S / 2)
    client.sendall(sent)
    return client


def is_closed(client):
    try:
        return client.recv(1) == b""
    except ConnectionError:
        return True


def test_a_guard_without_a_token_still_checks_the_host():
    with start() as listener:
        assert send(listener.url, "POST", "/", 1) == (200, b"\0")
        assert send(listener.url, "POST", "/", 1, Host="site.example").status == 403


def test_the_oldest_idle_connection_makes_room(monkeypatch):
    monkeypatch.setattr(server, "CONNECTIONS_MAX", 2)
    with start() as listener, connect(listener) as oldest, connect(listener):
        assert send(listener.url, "POST", "/", 1).status == 200
        assert is_closed(oldest)


def test_incomplete_headers_time_out(monkeypatch):
    monkeypatch.setattr(server, "IDLE_TIMEOUT_S", 0.05)
    with start() as listener, connect(listener, b"POST / HT") as client:
        assert is_closed(client)


def test_an_incomplete_body_times_out(monkeypatch):
    monkeypatch.setattr(guards, "BODY_TIMEOUT_S", 0.01)
    with start() as listener:
        assert send(listener.url, "POST", "/", 1, **{"Content-Length": "2"}).status == 408


def test_stalled_clients_block_neither_other_clients_nor_shutdown(caplog, monkeypatch):
    monkeypatch.setattr(guards, "BODY_TIMEOUT_S", 3_600)
    head = b"POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 8\r\n\r\n"
    with ExitStack() as clients:
        with start() as listener:
            writer = clients.enter_context(connect(listener, head))
            reader = clients.enter_context(connect(listener, head + b"20000000"))
            assert reader.recv(1) == b"H"
            assert send(listener.url, "POST", "/", 1).status == 200
        assert is_closed(writer)
    assert not caplog.records


async def test_concurrent_calls_are_limited():
    threads, released = CallThreads(1, "waits"), threading.Event()
    first, second = (asyncio.create_task(threads.run(released.wait)) for _ in range(2))
    with pytest.raises(HTTPException, match="429"):
        await second
    released.set()
    assert await first and await threads.run(released.wait)

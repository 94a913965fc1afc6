"""Tests for the ports and sockets of macOS and Windows, with the errors that those systems return."""

import errno
import socket
from types import SimpleNamespace

import pytest

from kafkalab import Lab, PortInUse
from kafkalab.cluster.plan import ports
from kafkalab.common.endpoints import Endpoint
from kafkalab.engine.server.connection import reset_on_close
from tests.support.ports import free_port

pytestmark = pytest.mark.integration


def test_no_port_is_held_where_that_would_silence_it(monkeypatch):
    monkeypatch.setattr(ports, "REFUSES_AT_HELD_PORTS", False)
    port = free_port()
    assert ports.hold_ports([Endpoint("PLAINTEXT", "127.0.0.1", port, ("127.0.0.1", port))]) == []


def test_a_kill_goes_on_past_a_socket_that_its_peer_has_reset():
    options = []

    def setsockopt(level, option, value):
        options.append(option)
        raise OSError(errno.EINVAL, "Invalid argument")

    reset_on_close(SimpleNamespace(get_extra_info=lambda name: SimpleNamespace(fileno=lambda: 3, setsockopt=setsockopt)))
    assert options == [socket.SO_LINGER]


def deny(monkeypatch, port):
    class DeniedSocket(socket.socket):
        def bind(self, address):
            if address[1] == port:
                raise PermissionError(errno.EACCES, "Permission denied")
            super().bind(address)

    monkeypatch.setattr(ports, "_unbound", lambda address, reuses: DeniedSocket(ports.family_of(address)))


def test_a_reserved_port_is_not_blamed_on_a_process(monkeypatch):
    port = free_port()
    deny(monkeypatch, port)
    with pytest.raises(PortInUse) as raised, Lab(brokers=1, controllers=1, port=port):
        pass
    assert raised.value.is_forbidden
    assert raised.value.proposed_port > port
    assert "another process" not in str(raised.value)


def test_a_denied_port_on_which_a_process_listens_is_in_use(monkeypatch):
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        deny(monkeypatch, port)
        assert ports.find_busy("127.0.0.1", port) == ports.BusyPort("127.0.0.1", is_forbidden=False)

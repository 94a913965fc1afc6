"""Tests for the addresses that the servers listen on."""

import socket
from contextlib import closing

import pytest
from starlette.responses import Response

from kafkalab import Lab
from kafkalab.common.bind_addresses import bind_addresses
from kafkalab.common.web.listener import HttpListener, failed_address
from kafkalab.engine.protocol.messages import ApiKey
from tests.support.clients.raw_client import RawClient
from tests.support.http_calls import send

pytestmark = pytest.mark.integration


@pytest.fixture
def second_address(monkeypatch):
    """Return the second address of localhost. On Linux without IPv6, another IPv4 loopback address takes the place of ::1."""
    if len(bind_addresses("localhost")) == 1:
        monkeypatch.setattr("kafkalab.common.bind_addresses.LOOPBACK_IPV6", "127.0.0.2")
    return bind_addresses("localhost")[1]


def url_of(address, port):
    return f"http://[{address}]:{port}" if ":" in address else f"http://{address}:{port}"


def listening(address, port):
    return socket.create_server((address, port), family=socket.AF_INET6 if ":" in address else socket.AF_INET)


def test_the_registry_and_the_control_api_serve_both_loopback_addresses(second_address):
    with Lab(1, 1, combined=True, schema_registry=True, control=True) as lab:
        for url, path in ((lab.schema_registry_url, "/subjects"), (lab.control_url, "/v1/schema_registry")):
            port = url.rpartition(":")[2]
            assert url == url_of("127.0.0.1", port)
            for address in (second_address, "127.0.0.1"):
                assert send(url_of(address, port), "GET", path, Authorization=f"Bearer {lab.control_token}").status == 200


def test_controllers_and_the_added_local_listener_serve_both_loopback_addresses(second_address):
    with Lab(1, 1, advertised_host="kafka.test") as lab:
        for node in lab.describe().nodes:
            host, _, port = node.address.rpartition(":")
            assert host == "127.0.0.1"
            for each in (host, second_address):
                with RawClient(f"{each}:{port}") as client:
                    assert client.ask(ApiKey.API_VERSIONS, 0, {}).error_code == 0


def test_an_ip_address_binds_only_that_address(second_address):
    with listening(second_address, 0) as taken, closing(HttpListener("127.0.0.1", taken.getsockname()[1])) as listener:
        listener.serve(Response)
        assert send(listener.url, "GET", "/").status == 200


def test_a_port_that_is_taken_on_one_address_is_not_used_on_the_other(second_address):
    with listening(second_address, 0) as taken:
        port = taken.getsockname()[1]
        with pytest.raises(OSError, match=str(port)) as failure:
            HttpListener("localhost", port)
        assert failed_address(failure.value, "localhost") == second_address
        listening("127.0.0.1", port).close()


def test_another_free_port_is_picked_if_the_first_is_taken_on_one_address(second_address, monkeypatch):
    create_server = socket.create_server
    with listening(second_address, 0) as taken:
        picks = [taken.getsockname()[1]]

        def create(address, **named):
            return create_server((address[0], picks.pop()) if picks else address, **named)

        monkeypatch.setattr(socket, "create_server", create)
        with closing(HttpListener("localhost", 0)) as listener:
            assert not picks and listener.port != taken.getsockname()[1]

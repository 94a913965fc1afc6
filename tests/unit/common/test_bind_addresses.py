"""Tests for resolving a listener's host to bind addresses."""

import socket

import pytest

from kafkalab.common.bind_addresses import bind_addresses


def has_ipv6() -> bool:
    try:
        with socket.socket(socket.AF_INET6, socket.SOCK_STREAM) as probe:
            probe.bind(("::1", 0))
    except OSError:
        return False
    return True


def test_a_literal_address_is_kept_even_if_it_is_not_local() -> None:
    assert bind_addresses("203.0.113.7") == ("203.0.113.7",)


@pytest.mark.integration
@pytest.mark.parametrize("host", ["", "0.0.0.0", "::"])
def test_a_wildcard_binds_ipv4_and_ipv6(host: str) -> None:
    assert bind_addresses(host) == (("0.0.0.0", "::") if has_ipv6() else ("0.0.0.0",))


@pytest.mark.integration
def test_localhost_binds_both_loopback_addresses_whatever_the_hosts_file_says(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: [(socket.AF_INET6, socket.SOCK_STREAM, 6, "", ("::1", 0))])
    assert bind_addresses("localhost") == (("127.0.0.1", "::1") if has_ipv6() else ("127.0.0.1",))


def test_localhost_binds_only_ipv4_without_ipv6(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: object) -> None:
        raise OSError("Address family not supported by protocol")

    monkeypatch.setattr(socket, "socket", refuse)
    assert bind_addresses("localhost") == ("127.0.0.1",)


@pytest.mark.integration
def test_a_hostname_resolves_to_all_its_local_addresses(monkeypatch: pytest.MonkeyPatch) -> None:
    found = [(socket.AF_INET, socket.SOCK_STREAM, 6, "", (address, 0)) for address in ("127.0.0.1", "203.0.113.7", "127.0.0.1")]
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: found)
    assert bind_addresses("lab.test") == ("127.0.0.1",)

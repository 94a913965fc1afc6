"""Tests each platform's process lookup on any system, with data in the form that the platform returns."""

import ctypes
import socket
import struct
from ipaddress import ip_address
from types import SimpleNamespace
from typing import NamedTuple
from unittest.mock import MagicMock, Mock

import psutil
import pytest

from kafkalab.engine.server.applications import owners, windows_table
from kafkalab.engine.server.applications.sockets import ClientSocket, parse_host
from kafkalab.engine.server.applications.time_budget import TimeBudget

PID = 4_321
CLIENT_PORT = 50_000
SERVER_PORT = 19_092
STATUS_UNSUCCESSFUL = ctypes.c_int(0xC0000001).value  # ctypes returns a signed int by default
ERROR_NOT_SUPPORTED = 50
ERROR_INSUFFICIENT_BUFFER = 122


class Address(NamedTuple):
    ip: str
    port: int


def accepted(host):
    """The client's socket, as the broker sees it."""
    return ClientSocket.between((host, CLIENT_PORT), (host, SERVER_PORT))


def connections(host):
    """What psutil lists: a listener, which has an empty remote address, and both ends of the connection."""
    client = Address(host, CLIENT_PORT)
    server = Address(host, SERVER_PORT)
    return [
        SimpleNamespace(laddr=server, raddr=(), pid=None),
        SimpleNamespace(laddr=server, raddr=client, pid=None),
        SimpleNamespace(laddr=client, raddr=server, pid=PID),
    ]


def run_on(monkeypatch, platform):
    for module in (owners, windows_table):
        monkeypatch.setattr(module, "sys", SimpleNamespace(platform=platform))


@pytest.mark.parametrize("host", ["::", "::1", "2001:db8::7f00:1"])
def test_an_ipv6_address_is_not_taken_for_ipv4(host):
    assert parse_host(host) == ip_address(host)


@pytest.mark.parametrize("method", ["net_connections", "connections"], ids=["psutil 6", "psutil 5"])
@pytest.mark.parametrize(
    ("reported", "host"),
    [
        ("127.0.0.1", "127.0.0.1"),
        ("::1", "::1"),
        ("::127.0.0.1", "127.0.0.1"),
        ("::192.168.1.20", "192.168.1.20"),
        ("fe80:1::1", "fe80::1%lo0"),
    ],
)
def test_macos(monkeypatch, method, reported, host):
    listings = {
        PID + 2: Mock(side_effect=psutil.AccessDenied(PID + 2)),
        PID + 1: Mock(side_effect=psutil.ZombieProcess(PID + 1)),
        PID: Mock(return_value=connections(reported)),
    }
    run_on(monkeypatch, "darwin")
    monkeypatch.setattr(psutil, "pids", lambda: sorted(listings))
    monkeypatch.setattr(psutil, "Process", lambda pid: SimpleNamespace(ppid=lambda: 0, **{method: listings[pid]}))
    assert owners.find_owners({accepted(host)}, []) == {accepted(host): PID}


@pytest.mark.parametrize(("reported", "host"), [("127.0.0.1", "127.0.0.1"), ("::1", "::1"), ("::ffff:127.0.0.1", "127.0.0.1")])
def test_linux_without_socket_diagnostics(monkeypatch, reported, host):
    run_on(monkeypatch, "linux")
    monkeypatch.setattr(owners, "_search_descriptors", Mock(side_effect=OSError), raising=False)
    monkeypatch.setattr(psutil, "net_connections", lambda kind: connections(reported))
    assert owners.find_owners({accepted(host)}, []) == {accepted(host): PID}


def windows_row(host):
    """A MIB_TCPROW_OWNER_PID or MIB_TCP6ROW_OWNER_PID. A port is in network order, in the first half of a DWORD."""
    address = ip_address(host)
    established = struct.pack("<I", 5)
    scope = b"" if address.version == 4 else bytes(4)
    ends = b"".join(address.packed + scope + port.to_bytes(2) + b"\xcc\xcc" for port in (CLIENT_PORT, SERVER_PORT))
    return (established + ends if address.version == 4 else ends + established) + struct.pack("<I", PID)


def run_on_windows(monkeypatch, host, *, failures=(), other_rows=0):
    """Serve a table with one connection of interest. The machine does not have the other address family."""
    own_family = socket.AF_INET6 if ":" in host else socket.AF_INET
    row = windows_row(host)
    table = struct.pack("<I", other_rows + 1) + bytes(other_rows * len(row)) + row
    remaining = list(failures)

    @ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_void_p, ctypes.POINTER(ctypes.c_ulong), *[ctypes.c_int] * 4)
    def get_table(buffer, size, is_sorted, family, table_class, reserved):
        if family != own_family:
            return ERROR_NOT_SUPPORTED
        if remaining:
            return remaining.pop()
        if size.contents.value < len(table):
            size.contents.value = len(table)
            return ERROR_INSUFFICIENT_BUFFER
        ctypes.memmove(buffer, table, len(table))
        return 0

    run_on(monkeypatch, "win32")
    monkeypatch.setattr(owners, "_WINDOWS_BUDGET", TimeBudget(lambda: 0.0))
    monkeypatch.setattr(ctypes, "windll", SimpleNamespace(iphlpapi=SimpleNamespace(GetExtendedTcpTable=get_table)), raising=False)


@pytest.mark.parametrize(("reported", "host"), [("127.0.0.1", "127.0.0.1"), ("::1", "::1"), ("::ffff:127.0.0.1", "127.0.0.1")])
def test_windows(monkeypatch, reported, host):
    run_on_windows(monkeypatch, reported)
    assert owners.find_owners({accepted(host)}, []) == {accepted(host): PID}


@pytest.mark.parametrize("trouble", [{"other_rows": 12_000}, {"failures": [STATUS_UNSUCCESSFUL] * 2}], ids=["large", "changing"])
def test_windows_table_is_read_again(monkeypatch, trouble):
    run_on_windows(monkeypatch, "127.0.0.1", **trouble)
    assert owners.find_owners({accepted("127.0.0.1")}, []) == {accepted("127.0.0.1"): PID}


def test_windows_lookup_fails_instead_of_finding_nothing_if_the_table_stays_unreadable(monkeypatch):
    run_on_windows(monkeypatch, "127.0.0.1", failures=[STATUS_UNSUCCESSFUL] * 100)
    assert owners.find_owners({accepted("127.0.0.1")}, []) is None


MAC_PYTHON = "/Library/Frameworks/Python.framework/Versions/3.13/Resources/Python.app/Contents/MacOS/Python"
MAC_JAVA = "/Library/Java/JavaVirtualMachines/temurin-21.jdk/Contents/Home/bin/java"
WINDOWS_JAVA = r"C:\Program Files\Eclipse Adoptium\jdk-21\bin\java.exe"


@pytest.mark.parametrize(
    ("executable", "command_line", "directory", "name"),
    [
        ("/usr/bin/python3.12", ["python3", "main.py"], "/home/ann/shop", "shop/main.py"),
        (MAC_PYTHON, [MAC_PYTHON, "main.py"], "/Users/ann/shop", "shop/main.py"),
        (MAC_JAVA, ["/usr/bin/java", "-cp", "target/classes:lib/*", "com.shop.Orders"], "/Users/ann/shop", "Orders"),
        (r"C:\Python313\python.exe", [r"C:\shop\.venv\Scripts\python.exe", r".\main.py"], r"C:\shop", "shop/main.py"),
        (WINDOWS_JAVA, ["java", "-jar", r"target\orders-1.0.jar"], r"C:\shop", "orders.jar"),
    ],
)
def test_a_process_is_described(monkeypatch, executable, command_line, directory, name):
    process = MagicMock(**{"exe.return_value": executable, "cmdline.return_value": command_line, "cwd.return_value": directory})
    process.environ.return_value = {}
    process.parent.return_value = None
    monkeypatch.setattr(psutil, "Process", lambda pid: process)
    assert owners.ProcessDescriber().describe(PID).program.name == name

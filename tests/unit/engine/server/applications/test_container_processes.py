"""Tests for finding a client's process in another network namespace."""

import sys

import pytest

from kafkalab.engine.server.applications.container_processes import find_contained
from kafkalab.engine.server.applications.sockets import ClientSocket

pytestmark = pytest.mark.skipif(sys.platform != "linux" or sys.byteorder != "little", reason="imitates /proc on a little-endian Linux")

CLIENT = ClientSocket.between(("172.18.0.5", 5_000), ("172.18.0.1", 9_092))
REST = "00000000:00000000 00:00000000 00000000 0 0"
CONNECTED = f"0: 050012AC:1388 010012AC:2384 01 {REST} 777 1"
MAPPED = "0000000000000000FFFF0000"
JAVA = "java -jar fraud.jar"


class Proc:
    """An imitation of /proc, with one namespace besides KafkaLab's."""

    def __init__(self, root):
        self.root = root
        for directory in ("self/net", "namespace"):
            (root / directory).mkdir(parents=True)
            (root / directory / "tcp").touch()
        (root / "namespace/fib_trie").write_text("  |-- 172.18.0.5\n     /32 host LOCAL\n", encoding="utf-8")
        self.list_sockets("tcp", CONNECTED)

    def list_sockets(self, table, *lines):
        (self.root / "namespace" / table).write_text("\n".join(("heading", *lines)), encoding="utf-8")

    def start(self, pid, command, *, parent=1, user=0, sockets=None):
        """Add a process. Without ``sockets``, its descriptors are hidden."""
        directory = self.root / str(pid)
        directory.mkdir()
        (directory / "net").symlink_to(self.root / "namespace")
        (directory / "status").write_text(f"Name:\tany\nPPid:\t{parent}\nUid:\t{user}\t{user}\t{user}\t{user}\n", encoding="utf-8")
        (directory / "cmdline").write_text(command.replace(" ", "\0") + "\0", encoding="utf-8")
        if sockets is not None:
            (directory / "fd").mkdir()
            for inode in sockets:
                (directory / "fd" / str(inode)).symlink_to(f"socket:[{inode}]")

    def owner(self):
        found = find_contained({CLIENT: 9_092}, self.root).get(CLIENT)
        return found and (found.pid, found.program.name)


@pytest.fixture
def proc(tmp_path):
    return Proc(tmp_path)


def test_the_process_that_opened_the_socket_is_found(proc):
    proc.start(10, "python mailer.py", sockets=[776])
    proc.start(11, JAVA, sockets=[777])
    proc.start(12, "curl", parent=11, sockets=[777])
    assert proc.owner() == (11, "fraud.jar")


def test_an_ipv4_connection_through_an_ipv6_socket_is_found(proc):
    proc.list_sockets("tcp")
    proc.list_sockets("tcp6", f"0: {MAPPED}050012AC:1388 {MAPPED}010012AC:2384 01 {REST} 777 1")
    proc.start(11, JAVA, sockets=[777])
    assert proc.owner() == (11, "fraud.jar")


def test_another_users_only_program_is_found_behind_its_launcher(proc):
    proc.start(9, "/pause", user=65_535)
    proc.start(10, "sh start.sh")
    proc.start(11, JAVA, parent=10)
    assert proc.owner() == (11, "fraud.jar")


def test_no_guess_is_made_between_another_users_programs(proc):
    proc.start(10, "python mailer.py")
    proc.start(11, JAVA)
    assert proc.owner() is None


def test_a_gateway_that_translates_addresses_has_no_socket(proc):
    proc.list_sockets("tcp", CONNECTED.replace(":1388", ":1389"))
    proc.start(11, JAVA)
    assert proc.owner() is None


def test_a_known_proxy_is_not_the_client(proc):
    proc.start(11, "socat", sockets=[777])
    assert proc.owner() is None


def test_a_program_that_listens_on_the_brokers_port_is_a_proxy(proc):
    proc.list_sockets("tcp", CONNECTED, f"1: 00000000:2384 00000000:0000 0A {REST} 778 1")
    proc.start(11, "python forward.py", sockets=[777, 778])
    assert proc.owner() is None

"""Tests for looking up a connection's process, and for identifying the connection when no usable process is found."""

import os
import socket
import subprocess
import sys
from collections.abc import Callable
from typing import Any
from unittest.mock import Mock

import pytest

from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import encode_request
from kafkalab.engine.server.applications.finder import FoundProcess, Miss
from kafkalab.engine.server.applications.identification import HOLD_S, LOCAL_INSTANCE, RETRY_DELAYS_S, Identification
from kafkalab.engine.server.applications.owners import find_owners, is_forwarder, search_processes, search_within_budget
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.server.applications.time_budget import TimeBudget
from kafkalab.engine.server.applications.windows_table import owners_in
from kafkalab.engine.telemetry.identity import UNRESOLVED_INSTANCE, ClientIdentity, library_name, recorded_name
from kafkalab.lab.workload.programs.presets import SAMPLE_ANALYTICS, SAMPLE_CONSUMERS, SAMPLE_PRODUCER
from kafkalab.lab.workload.programs.spec import ProgramSpec


def search_as_on_windows(sockets, known_pids):
    if sys.platform == "darwin":
        pytest.skip("reading the connection table requires root on macOS")
    return search_within_budget(sockets, TimeBudget())


@pytest.mark.integration
@pytest.mark.parametrize("search", [find_owners, search_processes, search_as_on_windows])
@pytest.mark.parametrize(("host", "target"), [("127.0.0.1", "127.0.0.1"), ("::1", "::1"), ("127.0.0.1", "::ffff:127.0.0.1")])
def test_the_owner_of_a_socket_is_found(search: Callable[..., Any], host: str, target: str) -> None:
    if ":" in target and not socket.has_dualstack_ipv6():
        pytest.skip("this machine has no IPv6")
    server_family, client_family = (socket.AF_INET6 if ":" in address else socket.AF_INET for address in (host, target))
    with socket.create_server((host, 0), family=server_family) as server, socket.socket(client_family) as client:
        if client_family == socket.AF_INET6:
            client.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        client.connect((target, server.getsockname()[1]))
        wanted = ClientSocket.between(client.getsockname(), server.getsockname())
        assert search({wanted}, [os.getpid()]) == {wanted: os.getpid()}
        client.close()
        assert find_owners({wanted}, []) == {}


@pytest.mark.integration
@pytest.mark.skipif(sys.platform == "win32", reason="Windows records which process opened a socket")
@pytest.mark.parametrize("search", [find_owners, search_processes])
def test_a_socket_that_a_child_has_inherited_belongs_to_the_parent(search: Callable[..., Any]) -> None:
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()) as client:
        wanted = ClientSocket.between(client.getsockname(), client.getpeername())
        with subprocess.Popen([sys.executable, "-c", "import sys; sys.stdin.read()"], stdin=subprocess.PIPE, pass_fds=[client.fileno()]):
            assert search({wanted}, []) == {wanted: os.getpid()}


@pytest.mark.parametrize(("lookup_s", "lookups"), [(0.02, 1_000), (1.0, 59)])
def test_lookups_are_skipped_only_if_they_are_slow(monkeypatch, lookup_s, lookups):
    now_s = Mock(return_value=0.0)
    budget = TimeBudget(now_s)
    now_s.return_value = 3_600.0  # idle time must not increase the budget

    def read_table(sockets):
        now_s.return_value += lookup_s
        return {}

    search = Mock(side_effect=read_table)
    monkeypatch.setattr("kafkalab.engine.server.applications.owners.search_system_table", search)
    for _ in range(1_000):
        search_within_budget(set(), budget)
        now_s.return_value += 0.5
    assert search.call_count == lookups


@pytest.mark.parametrize(
    ("family", "row"),
    [
        (socket.AF_INET, "05000000 7f000002 c3500000 7f000001 23840000 39300000"),
        (socket.AF_INET6, f"{'00' * 10}ffff7f000002 00000000 c3500000 {'00' * 10}ffff7f000001 00000000 23840000 05000000 39300000"),
    ],
)
def test_a_windows_connection_table_is_read(family, row):
    table = bytes.fromhex(f"01000000 {row}") + bytes(100)
    assert list(owners_in(table, family)) == [(ClientSocket.between(("127.0.0.2", 50_000), ("127.0.0.1", 9_092)), 12_345)]
    assert list(owners_in(b"", family)) == []


def identification_of(client_id: str, software: str, host: str, party: int, machine: Mock) -> Identification:
    client = ClientSocket.between((host, 5_000), ("192.0.2.1", 9_092))
    identification = Identification(machine.loop, client, machine.finder, machine.listener, expects_nodes=False)
    body = {"client_software_name": software, "client_software_version": "1"}
    identification.read_first_request(b"".join(encode_request(ApiKey.API_VERSIONS, 3, 1, client_id, body)), party)
    return identification


@pytest.mark.parametrize(
    ("client_id", "software", "host", "party", "name"),
    [
        ("broker-2-fetcher-0", "", "127.0.0.1", 2, "broker-2-fetcher-0"),
        ("kafkalab-host", "", "127.0.0.1", CLIENTS, "kafkalab-host"),
        ("producer-2", "kafkalab.confluent-kafka-python", "127.0.0.1", CLIENTS, "producer-2"),
    ],
)
def test_nodes_and_built_in_clients_are_not_looked_up(client_id: str, software: str, host: str, party: int, name: str) -> None:
    identification = identification_of(client_id, software, host, party, Mock())
    assert not identification.look_up(Mock())
    assert identification.identity().source == (name, host)


@pytest.mark.parametrize(("client_id", "name"), [("rdkafka", "rdkafka@192.0.2.5"), ("", "kgo@192.0.2.5"), ("checkout", "checkout")])
def test_a_client_on_another_machine_is_named_after_its_client_id(client_id: str, name: str) -> None:
    assert identification_of(client_id, "kgo", "192.0.2.5", CLIENTS, Mock()).identity().source == (name, "192.0.2.5")


@pytest.mark.parametrize(("host", "known_by"), [("127.0.0.1", "client-id"), ("192.0.2.5", "address")])
def test_a_client_without_a_process_says_how_it_is_known(host: str, known_by: str) -> None:
    assert identification_of("checkout", "kgo", host, CLIENTS, Mock()).identity().known_by == known_by


@pytest.mark.parametrize(
    ("advertised", "port"),
    [(("127.0.0.1", 9_092), None), (("localhost", 9_092), None), (("127.0.0.2", 9_092), 9_092), (("localhost", 19_092), 19_092)],
)
def test_a_forwarder_is_looked_for_only_if_another_address_is_advertised(advertised: tuple[str, int], port: int | None) -> None:
    assert ClientSocket.between(("127.0.0.1", 5_000), ("127.0.0.1", 9_092)).forwarded_port(advertised) == port


@pytest.mark.parametrize(
    ("host", "port", "expected"), [("127.0.0.2", 9_092, True), ("127.0.0.2", 8_080, False), ("127.0.0.1", 9_092, False)]
)
def test_a_process_that_listens_on_the_advertised_port_is_a_forwarder(monkeypatch, host: str, port: int, expected: bool) -> None:
    listener = Mock(status="LISTEN", laddr=Mock(ip=host, port=port))
    monkeypatch.setattr("kafkalab.engine.server.applications.owners.connections_of", lambda pid: [listener])
    assert is_forwarder(os.getpid() + 1, ClientSocket.between(("127.0.0.1", 5_000), ("127.0.0.1", 9_092)), 9_092) is expected


LATE = FoundProcess(ClientIdentity("late.py", "7", "process"))


class Lookup:
    """A lookup whose timers and results are driven by the test."""

    def __init__(self) -> None:
        self.machine, self.release = Mock(), Mock()
        self.machine.loop.call_soon_threadsafe = lambda callback, result: callback(result)
        self.identification = identification_of("consumer-g-1", "java", "127.0.0.1", CLIENTS, self.machine)
        assert self.identification.look_up(self.release)

    def fire_last_timer(self) -> float:
        delay_s, callback, *arguments = self.machine.loop.call_later.call_args.args
        callback(*arguments)
        return delay_s

    def answer(self, result: FoundProcess | Miss) -> None:
        self.machine.finder.find.call_args.args[-1](result)


@pytest.mark.parametrize("reports_go_out", [False, True])
def test_an_overdue_lookup_releases_the_client_and_its_result_is_never_too_late(reports_go_out: bool) -> None:
    lookup = Lookup()
    listener = lookup.machine.listener
    assert (lookup.fire_last_timer(), lookup.release.call_count, listener.update.call_count) == (HOLD_S, 1, 0)
    if reports_go_out:
        lookup.fire_last_timer()
        assert (listener.update.call_count, lookup.identification.identity().source) == (1, ("consumer-g", UNRESOLVED_INSTANCE))
    lookup.answer(LATE)
    assert (lookup.release.call_count, listener.update.call_count) == (1, 1 + reports_go_out)
    assert listener.update.call_args_list[0].args == (*listener.overdue.call_args.args, lookup.identification)
    assert lookup.identification.identity() == LATE.identity


@pytest.mark.parametrize(
    ("results", "is_connected", "instance"),
    [
        ([Miss.FAILED, Miss.FAILED, LATE], True, "7"),
        ([Miss.FAILED] * (len(RETRY_DELAYS_S) + 1), True, UNRESOLVED_INSTANCE),
        ([Miss.FAILED], False, UNRESOLVED_INSTANCE),
        ([Miss.NOT_FOUND], False, UNRESOLVED_INSTANCE),
        ([Miss.NOT_FOUND], True, LOCAL_INSTANCE),
    ],
)
def test_only_a_failed_lookup_of_an_open_connection_is_repeated(results: list[Any], is_connected: bool, instance: str) -> None:
    lookup = Lookup()
    lookup.machine.listener.is_connected = is_connected
    for result in results[:-1]:
        lookup.answer(result)
        lookup.fire_last_timer()
    lookup.answer(results[-1])
    assert (lookup.machine.finder.find.call_count, lookup.release.call_count) == (len(results), 1)
    assert lookup.identification.identity().instance == instance


def test_the_demo_clients_form_three_applications() -> None:
    expected = ["demo-shop", *["demo-billing"] * 4, "demo-analytics"]
    specs = [SAMPLE_PRODUCER, *SAMPLE_CONSUMERS, SAMPLE_ANALYTICS]
    assert [identity_of(spec).application for spec in specs] == expected
    assert [recorded_name(spec.name) for spec in specs] == expected


def identity_of(spec: ProgramSpec) -> ClientIdentity:
    return identification_of(spec.name, spec.declaration.config()["client.software.name"], "127.0.0.1", CLIENTS, Mock()).identity()


@pytest.mark.parametrize(
    ("spec", "traits"),
    [
        (SAMPLE_CONSUMERS[0], ("idle-on-purpose",)),
        (ProgramSpec("stepper", "consumer", "orders", {"polling": "manual"}), ("polled-by-hand",)),
        (ProgramSpec("your-consumer", "consumer", "orders"), ()),
    ],
)
def test_a_built_in_client_declares_its_traits(spec: ProgramSpec, traits: tuple[str, ...]) -> None:
    assert identity_of(spec).traits == traits
    assert library_name(spec.declaration.config()["client.software.name"]) == "confluent-kafka-python"


def test_a_users_client_with_a_demo_id_is_not_part_of_the_demo() -> None:
    assert identification_of("demo-producer", "kgo", "192.0.2.5", CLIENTS, Mock()).identity().application == "demo-producer"

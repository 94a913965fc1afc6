"""Tests for recognizing a container by its address, and for naming its clients."""

import sys
from ipaddress import IPv4Address, IPv4Interface
from unittest.mock import Mock

import pytest

from kafkalab.engine.server.applications import identification
from kafkalab.engine.server.applications.container_names import CLAIMS_MAX, NewClient, claim_for, container_aliases
from kafkalab.engine.server.applications.container_networks import Interface, is_on_container_network
from kafkalab.engine.server.applications.finder import FoundProcess, Miss
from kafkalab.engine.server.applications.programs import ContainedProcess, NameClaims, Program
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.telemetry.identity import UNIDENTIFIED, is_default_client_id, remote_name

ON_HOST = [
    Interface("eth0", IPv4Interface("192.168.1.20/24")),
    Interface("br-lan", IPv4Interface("192.168.2.1/24")),
    Interface("br-0123456789ab", IPv4Interface("172.18.0.1/16")),
]
IN_IMAGE = [Interface("eth0", IPv4Interface("172.18.0.2/16"), leads_out_of_container=True)]


@pytest.mark.parametrize(
    ("interfaces", "host", "expected"),
    [
        (ON_HOST, "172.18.0.5", True),
        (ON_HOST, "192.168.1.7", False),
        (ON_HOST, "192.168.2.7", False),
        (IN_IMAGE, "172.18.0.5", True),
        (IN_IMAGE, "172.18.0.1", False),
        (IN_IMAGE, "172.18.0.254", False),
        (IN_IMAGE, "192.168.65.1", False),
    ],
)
def test_a_gateway_or_another_machine_is_not_a_container(interfaces, host, expected):
    assert is_on_container_network(IPv4Address(host), interfaces, {IPv4Address("172.18.0.254")}) is expected


class Machine(NameClaims):
    """Containers that connect to one cluster."""

    def __init__(self, directory):
        super().__init__(directory)
        self.claims = []
        self.ended = set()
        self.has_connections = False
        self.now_s = 0

    def is_connected(self, host, ports):
        return self.has_connections

    def is_alive(self, pid):
        return pid not in self.ended

    def connect(self, client_id, pid=None, *, host="172.18.0.5", program="app.jar", on_network=True):
        process = None if pid is None else ContainedProcess(pid, Program((program,)))
        client = NewClient(remote_name(client_id, host), not is_default_client_id(client_id), host, 5_000, process, on_network)
        return claim_for(client, self.claims, self.now_s, self).name


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


@pytest.mark.parametrize(
    ("later", "after_s", "is_open", "name"),
    [
        ("mailer", 1, False, "pay-reader"),
        ("mailer", 60, True, "pay-reader"),
        ("mailer", 60, False, "mailer"),
        ("pay-writer", 60, False, "pay-reader"),
    ],
)
def test_a_name_lasts_while_the_container_is_the_same(machine, later, after_s, is_open, name):
    machine.connect("pay-reader")
    machine.connect("pay-writer")
    machine.now_s = after_s
    machine.has_connections = is_open
    assert machine.connect(later) == name


@pytest.mark.parametrize("on_network", [True, False])
@pytest.mark.parametrize(
    ("first", "second", "name"), [("producer-1", "consumer-fraud-1", "app.jar"), ("consumer-fraud-1", "producer-1", "consumer-fraud")]
)
def test_the_clients_of_one_process_share_a_name_without_an_address(machine, on_network, first, second, name):
    assert machine.connect(first, 7, on_network=on_network) == name
    machine.now_s = 60
    assert machine.connect(second, 7, on_network=on_network) == name


def test_a_container_whose_process_is_unknown_keeps_its_address(machine):
    assert machine.connect("producer-1") == "producer@172.18.0.5"


def test_processes_that_share_an_address_outside_a_container_network_stay_apart(machine):
    machine.has_connections = True
    assert machine.connect("consumer-fraud-1", 7, on_network=False) == "consumer-fraud"
    assert machine.connect("producer-1", 8, program="mailer.jar", on_network=False) == "mailer.jar"
    assert machine.connect("checkout", 9, on_network=False) == "checkout"


def test_running_containers_and_local_programs_with_one_file_name_stay_apart(machine):
    assert machine.name_of(Program(("app.jar",))) == "app.jar"
    assert machine.connect("producer-1", 7) == "app.jar #2"
    assert machine.connect("producer-1", 8, host="172.18.0.6") == "app.jar #3"


@pytest.mark.integration
def test_more_containers_than_numbers_stay_apart(machine):
    names = {machine.connect("producer-1", number, host=f"172.18.0.{number}") for number in range(2, 35)}
    assert len(names) == 33


@pytest.mark.parametrize("first", ["producer-1", "consumer-fraud-1"])
@pytest.mark.parametrize("host", ["172.18.0.5", "172.18.0.9"])
def test_a_recreated_container_keeps_its_name(machine, first, host):
    machine.connect("producer-1", 7)
    machine.connect("consumer-fraud-1", 7)
    machine.ended.add(7)
    assert machine.connect(first, 8, host=host) == "app.jar"


@pytest.mark.parametrize(("first", "name"), [("producer-1", "mailer.jar"), ("consumer-fraud-1", "consumer-fraud")])
def test_another_program_at_a_reused_address_gets_its_own_name(machine, first, name):
    machine.connect("producer-1", 7)
    machine.connect("consumer-fraud-1", 7)
    machine.ended.add(7)
    assert machine.connect(first, 8, program="mailer.jar") == name


@pytest.mark.integration
def test_the_claims_are_limited(machine):
    for pid in range(CLAIMS_MAX + 1):
        machine.connect(f"job-{pid}", pid, on_network=False)
    assert len(machine.claims) == CLAIMS_MAX


linux_only = pytest.mark.skipif(sys.platform != "linux", reason="containers are recognized only on Linux")
FOUND = FoundProcess(UNIDENTIFIED, contained=ContainedProcess(7, Program(("fraud.jar",))))


class Connection:
    """A connection from 172.18.0.5, whose lookup the test drives."""

    def __init__(self, names_dir):
        self.finder = Mock()
        self.loop = Mock(call_soon_threadsafe=lambda callback, result: callback(result))
        client = ClientSocket.between(("172.18.0.5", 5_000), ("172.18.0.1", 9_092))
        self.identification = identification.Identification(
            self.loop, client, self.finder, Mock(), expects_nodes=False, names_dir=names_dir
        )
        assert self.identification.look_up(Mock())

    def time_out(self):
        _, callback, *arguments = self.loop.call_later.call_args.args
        callback(*arguments)

    def identify(self, client_id, result):
        self.finder.find.call_args.args[-1](result)
        return self.identification.identity(client_id)


@pytest.fixture
def is_container(monkeypatch):
    answer = Mock(return_value=True)
    monkeypatch.setattr(identification, "is_container", answer)
    for method in ("is_connected", "is_alive"):
        monkeypatch.setattr(f"kafkalab.engine.server.applications.container_names._ThisMachine.{method}", Mock(return_value=True))
    return answer


@linux_only
@pytest.mark.parametrize(
    ("on_network", "expected"),
    [
        (True, ("checkout", "172.18.0.5", "container", ("rdkafka@172.18.0.5",))),
        (False, ("rdkafka@172.18.0.5", "172.18.0.5", "address", ())),
    ],
)
def test_only_a_containers_clients_share_a_name(is_container, tmp_path, on_network, expected):
    is_container.return_value = on_network
    Connection(tmp_path).identify("checkout", Miss.NOT_FOUND)
    identity = Connection(tmp_path).identify("rdkafka", Miss.NOT_FOUND)
    assert (*identity.source, identity.known_by, identity.aliases) == expected


@linux_only
@pytest.mark.parametrize(("on_network", "aliases"), [(True, ("consumer-fraud", "producer@172.18.0.5")), (False, ("consumer-fraud",))])
def test_the_names_that_follow_from_client_ids_stay_as_aliases(is_container, tmp_path, on_network, aliases):
    is_container.return_value = on_network
    Connection(tmp_path).identify("producer-1", FOUND)
    assert Connection(tmp_path).identify("consumer-fraud-1", FOUND).aliases == aliases
    assert container_aliases(tmp_path) == {"producer@172.18.0.5": {"fraud.jar"}, "consumer-fraud": {"fraud.jar"}}


@linux_only
def test_a_late_lookup_still_names_the_container(is_container, tmp_path):
    connection = Connection(tmp_path)
    connection.time_out()
    assert connection.identification.identity("producer-1").application == "producer@172.18.0.5"
    assert connection.identify("producer-1", FOUND).source == ("fraud.jar", "172.18.0.5")


@linux_only
def test_a_running_container_keeps_its_name_when_unused_names_are_freed(is_container, tmp_path):
    Connection(tmp_path).identify("producer-1", FOUND)
    NameClaims(tmp_path).release(keep=["fraud.jar"])
    assert Connection(tmp_path).identify("consumer-fraud-1", FOUND).application == "fraud.jar"

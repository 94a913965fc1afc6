"""Tests that each kind of client is offered either an address or a command that provides an address."""

import pytest

from kafkalab.common.endpoints import ListenerReach
from kafkalab.ui.model.connecting import ConnectionInstructions, ways_in

NETWORK = "192.168.1.5"
USUAL = ListenerReach("PLAINTEXT", "localhost", "127.0.0.1:9092,127.0.0.1:9093", is_wide=False, serves_this_machine=True)
OWN = ListenerReach("KAFKALAB", "127.0.0.1", "127.0.0.1:19092", is_wide=False, serves_this_machine=True)


def to_others(told: str, *, is_wide: bool = True) -> ListenerReach:
    return ListenerReach("PLAINTEXT", "0.0.0.0" if is_wide else "localhost", f"{told}:9092", is_wide=is_wide, serves_this_machine=False)


def ways(*listeners: ListenerReach, platform: str = "linux", network: str | None = NETWORK) -> tuple[ConnectionInstructions, ...]:
    return ways_in(listeners, network_address=network, platform=platform)


def test_there_are_no_addresses_before_there_are_listeners() -> None:
    assert ways() == ()


@pytest.mark.parametrize(
    ("platform", "command"),
    [("linux", "kafkalab app --host 0.0.0.0"), ("darwin", "kafkalab app --advertised-host host.docker.internal")],
)
def test_a_loopback_listener_suggests_an_option_for_remote_clients(platform: str, command: str) -> None:
    here, container, other = ways(USUAL, platform=platform)
    assert here.address == USUAL.bootstrap_servers
    assert (container.address, container.command) == ("", command)
    assert (
        container.note == "Brokers advertise 127.0.0.1. Inside a container, that address refers to the container itself. "
        "To allow these clients, start KafkaLab with:"
    )
    assert (other.address, other.command) == ("", "kafkalab app --host 0.0.0.0")


def test_a_network_address_works_for_all_client_locations() -> None:
    assert [way.address for way in ways(to_others(NETWORK), OWN)] == [f"{NETWORK}:9092"] * 3


def test_a_name_for_containers_is_no_help_to_other_machines() -> None:
    here, container, other = ways(OWN, to_others("host.docker.internal"))
    assert here.address == "127.0.0.1:19092"
    assert (container.address, container.command) == ("host.docker.internal:9092", "--add-host=host.docker.internal:host-gateway")
    assert (other.address, other.command) == ("", f"kafkalab app --host 0.0.0.0 --advertised-host {NETWORK}")


def test_docker_desktop_brings_containers_to_the_loopback_and_linux_does_not() -> None:
    listeners = (OWN, to_others("host.docker.internal", is_wide=False))
    assert ways(*listeners, platform="win32")[1].address == "host.docker.internal:9092"
    container = ways(*listeners)[1]
    assert (container.address, container.command) == ("", "kafkalab app --host 0.0.0.0 --advertised-host host.docker.internal")


def test_other_machines_cannot_use_an_advertised_localhost() -> None:
    wide = ListenerReach("PLAINTEXT", "", "localhost:9092", is_wide=True, serves_this_machine=True)
    other = ways(wide)[2]
    assert (
        other.note
        == "The brokers accept remote connections, but they advertise localhost to clients. To allow these clients, start KafkaLab with:"
    )
    assert other.command == f"kafkalab app --host 0.0.0.0 --advertised-host {NETWORK}"
    assert ways(wide, network=None)[2].command == "", "there are no other machines to serve"


def test_with_several_listeners_the_remedy_is_in_the_settings() -> None:
    second = ListenerReach("INSIDE", "localhost", "127.0.0.1:29092", is_wide=False, serves_this_machine=True)
    for way in ways(USUAL, second)[1:]:
        assert way.command == "" and way.note.endswith("add an entry to the listeners and advertised.listeners configs.")

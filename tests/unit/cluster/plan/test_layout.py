"""Tests for planned nodes and ports, and how ``cluster.json`` stores them."""

import json
import socket
from collections.abc import Mapping
from pathlib import Path
from random import Random

import pytest

from kafkalab.cluster.errors import HostError, PortInUse
from kafkalab.cluster.plan.layout import ClusterPlan, plan, roles_of_nodes
from kafkalab.cluster.plan.listeners import plan_listeners
from kafkalab.cluster.plan.ports import PORT_MAX, is_port_free, port_range
from tests.support.ports import free_port

HOST = "127.0.0.1"


def planned(path: Path, *, port: int | None = 0, config: Mapping[str, str] | None = None, **changes: object) -> ClusterPlan:
    listeners = plan_listeners(config or {}, port=port)
    arguments = {"brokers": 3, "controllers": 3, "combined": False, "listeners": listeners, "rng": Random(7), **changes}
    return plan(path, **arguments)  # type: ignore[arg-type]


def test_brokers_count_from_one_and_controllers_from_101() -> None:
    roles = roles_of_nodes(2, 3, combined=False)
    assert {node_id: sorted(names) for node_id, names in roles.items()} == {
        1: ["broker"],
        2: ["broker"],
        101: ["controller"],
        102: ["controller"],
        103: ["controller"],
    }


def test_combined_nodes_are_both() -> None:
    roles = roles_of_nodes(4, 3, combined=True)
    assert [",".join(sorted(roles[node_id])) for node_id in (1, 2, 3, 4)] == ["broker,controller"] * 3 + ["broker"]


@pytest.mark.parametrize(("brokers", "controllers"), [(0, 3), (3, 0), (100, 1), (-1, 3)])
def test_invalid_node_counts_are_rejected(brokers: int, controllers: int) -> None:
    with pytest.raises(HostError, match="must be from 1 to 99"):
        roles_of_nodes(brokers, controllers, combined=False)


@pytest.mark.integration
def test_ports_that_were_not_configured_are_free_distinct_and_outside_the_systems_own_range(tmp_path: Path) -> None:
    cluster = planned(tmp_path)
    ports = [node.port for node in cluster.nodes]
    assert len(set(ports)) == 6
    assert all(port in port_range() for port in ports)
    assert set(cluster.voters) == {101, 102, 103}


@pytest.mark.integration
def test_a_restart_keeps_id_and_addresses(tmp_path: Path) -> None:
    first = planned(tmp_path)
    assert planned(tmp_path, rng=Random(8)) == first


@pytest.mark.integration
def test_a_port_that_is_given_moves_brokers_only(tmp_path: Path) -> None:
    first = planned(tmp_path)
    port = next(
        base_port
        for base_port in range(first.nodes[-1].port + 100, PORT_MAX)
        if all(is_port_free(HOST, base_port + i, unused=True) for i in range(3))
    )
    second = planned(tmp_path, port=port)
    assert [node.broker_port for node in second.brokers] == [port, port + 1, port + 2]
    assert second.voters == first.voters
    assert second.cluster_id == first.cluster_id


@pytest.mark.integration
def test_a_remembered_controller_port_that_is_taken_is_replaced(tmp_path: Path) -> None:
    first = planned(tmp_path)
    old = first.voters[101][1]
    with socket.create_server((HOST, old)):
        second = planned(tmp_path)
    assert second.voters[101][1] != old
    assert second.voters[102] == first.voters[102]


@pytest.mark.integration
def test_a_busy_port_is_named_and_another_proposed(tmp_path: Path) -> None:
    base = planned(tmp_path).brokers[0].port
    with socket.create_server((HOST, base + 1)), pytest.raises(PortInUse) as caught:
        planned(tmp_path, port=base)
    assert caught.value.port == base + 1
    proposed = caught.value.proposed_port
    assert proposed is not None and all(is_port_free(HOST, proposed + i) for i in range(3))
    assert f"Port {base + 1} on 127.0.0.1 is in use" in str(caught.value)
    assert f"Use port {proposed}" in str(caught.value)


@pytest.mark.parametrize("port", [-1, 65_534, 70_000])
def test_a_port_that_does_not_exist_is_rejected(tmp_path: Path, port: int) -> None:
    with pytest.raises(HostError, match=f"The port cannot be {port}. With 3 brokers, the highest allowed value is"):
        planned(tmp_path, port=port)


@pytest.mark.integration
def test_brokers_may_be_added_and_left_out(tmp_path: Path) -> None:
    first = planned(tmp_path)
    more = planned(tmp_path, brokers=5)
    assert more.brokers[:3] == first.brokers
    assert [node.node_id for node in planned(tmp_path, brokers=1).brokers] == [1]
    assert planned(tmp_path, brokers=5) == more


@pytest.mark.integration
@pytest.mark.parametrize("changes", [{"controllers": 1}, {"combined": True}, {"controllers": 5}])
def test_another_quorum_is_rejected(tmp_path: Path, changes: dict[str, object]) -> None:
    planned(tmp_path)
    with pytest.raises(HostError, match=r"has controllers 101, 102, 103.*Start with 3 controllers \(not combined\)"):
        planned(tmp_path, **changes)


@pytest.mark.parametrize(
    "text",
    [
        "",
        "{",
        "[]",
        '{"version": 0}',
        '{"version": 1, "cluster_id": "x", "host": "h", "nodes": {}}',
        json.dumps({"version": 1, "cluster_id": "A" * 22, "host": "h", "nodes": {"1": {"roles": ["broker"], "broker_port": "9092"}}}),
        json.dumps({"version": 1, "cluster_id": "A" * 22, "host": "h", "nodes": {"1": {"roles": []}}}),
    ],
)
def test_a_broken_file_is_named(tmp_path: Path, text: str) -> None:
    (tmp_path / "cluster.json").write_text(text, encoding="utf-8")
    with pytest.raises(HostError, match=r"cluster\.json is invalid"):
        planned(tmp_path)


@pytest.mark.integration
def test_nodes_are_not_looked_for_in_other_log_directories(tmp_path: Path) -> None:
    """If the directory that holds the data were not opened, the node would start empty and the data would appear to be lost."""
    single_dir, three = tmp_path / "one", tmp_path / "three"
    for folder, directories in ((single_dir, ["."]), (three, ["dir-1", "dir-2", "dir-3"])):
        folder.mkdir()
        planned(folder)
        for directory in directories:
            (folder / "broker-2" / directory).mkdir(parents=True)
            (folder / "broker-2" / directory / "meta.properties").touch()
    for folder, log_dirs in ((single_dir, 1), (three, 3), (three, 4)):
        planned(folder, log_dirs=log_dirs)
    remembered = (single_dir / "cluster.json").read_text(encoding="utf-8")
    with pytest.raises(
        HostError,
        match=r"1 log directory per node, but 2 were requested\. Set the number of log directories to 1, or choose another data directory",
    ):
        planned(single_dir, log_dirs=2, brokers=4)
    assert (single_dir / "cluster.json").read_text(encoding="utf-8") == remembered
    for fewer in (1, 2):
        with pytest.raises(
            HostError,
            match=rf"3 log directories per node\. You cannot reduce this number to {fewer}\. Set it to 3 or more, ",
        ):
            planned(three, log_dirs=fewer)


@pytest.mark.integration
def test_listener_ports_are_consecutive_across_brokers(tmp_path: Path) -> None:
    base = free_port(12)
    config = {
        "listeners": f"OUTSIDE://127.0.0.1:{base},INSIDE://127.0.0.1:{base + 1},CONTROLLER://127.0.0.1:{base + 2}",
        "advertised.listeners": f"OUTSIDE://localhost:{base},INSIDE://proxy.test:7000",
        "listener.security.protocol.map": "OUTSIDE:PLAINTEXT,INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
    }
    cluster = planned(tmp_path, port=None, config=config)
    assert [[listener.advertised for listener in node.broker_listeners] for node in cluster.brokers] == [
        [("localhost", base), ("proxy.test", 7000)],
        [("localhost", base + 2), ("proxy.test", 7002)],
        [("localhost", base + 4), ("proxy.test", 7004)],
    ]
    assert [node.broker_listeners[1].port for node in cluster.brokers] == [base + 1, base + 3, base + 5]
    assert [node.controller_port for node in cluster.controllers] == [base + 6, base + 7, base + 8], "they make way for brokers"
    assert planned(tmp_path, port=None, config=config) == cluster


@pytest.mark.integration
def test_brokers_use_bound_addresses_unless_a_proxy_is_advertised(tmp_path: Path) -> None:
    base = free_port(3)
    to_others = {"listeners": f"PLAINTEXT://127.0.0.1:{base}", "inter.broker.listener.name": "PLAINTEXT"}
    told = planned(tmp_path, port=None, config={**to_others, "advertised.listeners": f"PLAINTEXT://kafka.test:{base}"})
    assert told.peers == {1: ("127.0.0.1", base), 2: ("127.0.0.1", base + 1), 3: ("127.0.0.1", base + 2)}
    assert not planned(tmp_path, port=None, config={**to_others, "advertised.listeners": "PLAINTEXT://127.0.0.1:7000"}).peers
    assert not planned(tmp_path).peers


@pytest.mark.integration
def test_the_listener_for_this_machine_is_ten_thousand_above_the_port_if_that_is_free(tmp_path: Path) -> None:
    base = free_port(2)
    config = {"advertised.listeners": "PLAINTEXT://kafka.test:9092"}
    with socket.create_server((HOST, base + 10_001)):
        brokers = planned(tmp_path, port=base, brokers=2, config=config).brokers
        ports = [node.own_address[1] for node in brokers if node.own_address is not None]
        assert ports[0] == base + 10_000 and ports[1] in port_range()
    assert planned(tmp_path, port=base, brokers=2, config=config).brokers == brokers, "what a node had it keeps"


@pytest.mark.integration
@pytest.mark.parametrize(("name", "ports"), [("INSIDE", 3), ("CONTROLLER", 1)])
def test_a_busy_port_of_any_listener_is_named_with_its_listener(name: str, ports: int, tmp_path: Path) -> None:
    base = free_port(ports)
    config = {
        "listeners": f"PLAINTEXT://127.0.0.1:0,{name}://127.0.0.1:{base}",
        "listener.security.protocol.map": f"PLAINTEXT:PLAINTEXT,{name}:PLAINTEXT",
    }
    with (
        socket.create_server((HOST, base + ports - 1)),
        pytest.raises(PortInUse, match=rf"Port {base + ports - 1} on .*listener {name}") as caught,
    ):
        planned(tmp_path, port=None, controllers=1, config=config)
    assert caught.value.proposed_port is None, "--port would move another one"


@pytest.mark.integration
def test_controllers_keep_their_ports_whatever_settings_say_later(tmp_path: Path) -> None:
    first = planned(tmp_path)
    later = planned(tmp_path, port=None, config={"listeners": f"PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:{free_port(3)}"})
    assert later.voters == first.voters


def test_a_directory_of_a_newer_version_is_rejected_with_a_suggested_fix(tmp_path: Path) -> None:
    (tmp_path / "cluster.json").write_text('{"version": 3}', encoding="utf-8")
    with pytest.raises(
        HostError, match=r"by a newer version of KafkaLab\. Its data format is 3, .* Update KafkaLab or choose another directory"
    ):
        planned(tmp_path)


@pytest.mark.integration
def test_a_format_1_directory_opens_and_default_listeners_keep_that_format(tmp_path: Path) -> None:
    ports = [free_port() for _ in range(6)]
    nodes = {
        **{str(node_id): {"roles": ["broker"], "broker_port": ports[i]} for i, node_id in enumerate((1, 2, 3))},
        **{str(node_id): {"roles": ["controller"], "controller_port": ports[i]} for i, node_id in enumerate((101, 102, 103), 3)},
    }
    data = {"version": 1, "cluster_id": "MkU3OEVBNTcwNTJENDM2Qg", "host": "127.0.0.1", "nodes": nodes}
    (tmp_path / "cluster.json").write_text(json.dumps(data), encoding="utf-8")
    assert [node.port for node in planned(tmp_path).nodes] == ports
    assert json.loads((tmp_path / "cluster.json").read_text(encoding="utf-8")) == data
    planned(tmp_path, config={"advertised.listeners": "PLAINTEXT://kafka.test:0"})
    later = json.loads((tmp_path / "cluster.json").read_text(encoding="utf-8"))
    assert later["version"] == 1 and later["nodes"]["1"]["broker_port"] == ports[0], "an older program finds its port"
    assert [node.port for node in planned(tmp_path).nodes] == ports


@pytest.mark.integration
def test_an_address_of_another_machine_is_rejected_with_a_suggested_fix(tmp_path: Path) -> None:
    with pytest.raises(HostError, match=r"Cannot listen on 203\.0\.113\.7, port \d+: .*Change --host or the listeners config"):
        planned(tmp_path, port=None, config={"listeners": "PLAINTEXT://203.0.113.7:29092"})


@pytest.mark.integration
def test_writing_the_plan_leaves_a_users_file_of_a_similar_name(tmp_path: Path) -> None:
    (tmp_path / "cluster.tmp").write_text("mine", encoding="utf-8")
    planned(tmp_path)
    assert (tmp_path / "cluster.tmp").read_text(encoding="utf-8") == "mine"


@pytest.mark.integration
def test_the_environment_chooses_the_range_of_free_ports(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    first = free_port(6)
    monkeypatch.setenv("KAFKALAB_PORT_RANGE", f"{first}-{first + 5}")
    assert sorted(node.port for node in planned(tmp_path).nodes) == list(range(first, first + 6))


@pytest.mark.parametrize("text", ["9000", "9100-9000", "0-10", "60000-70000", "a-b"])
def test_an_invalid_range_of_free_ports_is_rejected(text: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KAFKALAB_PORT_RANGE", text)
    with pytest.raises(HostError, match="KAFKALAB_PORT_RANGE"):
        planned(tmp_path)


@pytest.mark.integration
def test_clusters_that_are_planned_together_get_different_ports(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    first = free_port(12)
    monkeypatch.setenv("KAFKALAB_PORT_RANGE", f"{first}-{first + 11}")
    (tmp_path / "a").mkdir()
    (tmp_path / "b").mkdir()
    assert len({node.port for name in "ab" for node in planned(tmp_path / name).nodes}) == 12

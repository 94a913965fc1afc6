"""Tests for the schema registry's startup, shutdown, login and discovery by tools."""

import base64
import json
import socket
from contextlib import closing

import pytest
from starlette.responses import Response
from typer.testing import CliRunner

from kafkalab import HostError, Lab
from kafkalab.analysis.telemetry.schema_registry import SchemaRegistryKey
from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.cli.lab_registry import registry_of
from kafkalab.cli.main import commands
from kafkalab.cluster.saved.folders import delete_cluster
from kafkalab.common.web.guards import Guard
from kafkalab.common.web.listener import HttpListener
from kafkalab.records.seeding import seed
from kafkalab.testing.environment import parse_variables, variables_of
from tests.support.clients.registry_calls import RegistryCalls, record
from tests.support.http_calls import call, send

pytestmark = pytest.mark.integration


@pytest.fixture
def taken_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield server.getsockname()[1]


def test_the_commands_keep_the_url_and_schemas_and_are_remembered(tmp_path, taken_port):
    with Lab(1, 1, tmp_path) as lab:
        with pytest.raises(HostError, match="registry is off"):
            lab.schema_registry_config()
        url = lab.start_schema_registry()
        revision = lab.hub.view().get(SchemaRegistryKey()).revision
        RegistryCalls(lab).register("a", record())
        assert lab.hub.view().get(SchemaRegistryKey()).revision > revision
        lab.stop_schema_registry()
        assert (lab.schema_registry_url, lab.hub.view().get(SchemaRegistryKey())) == ("", None)
        assert lab.start_schema_registry() == lab.start_schema_registry() == url
        with pytest.raises(HostError, match=f"port {taken_port}"):
            lab.start_schema_registry(port=taken_port)
        assert RegistryCalls(lab).ok("GET /subjects") == ["a"]
    for option, is_on in ((None, True), (False, False), (None, False)):
        with Lab(1, 1, tmp_path, schema_registry=option) as lab:
            assert bool(lab.schema_registry_url) == is_on
    assert not delete_cluster(tmp_path)


@pytest.mark.expects_warnings
def test_a_port_in_use_fails_the_start_only_if_the_registry_was_requested(tmp_path, taken_port):
    with pytest.raises(HostError, match=f"schema registry cannot listen on 127.0.0.1, port {taken_port}"):
        Lab(1, 1, tmp_path, schema_registry_port=taken_port).start()
    (tmp_path / "kafkalab-registry.json").write_text(f'{{"version": 1, "enabled": true, "port": {taken_port}}}', encoding="utf-8")
    with Lab(1, 1, tmp_path) as lab:
        assert str(taken_port) in lab.hub.view().get(SchemaRegistryKey()).failure
        assert lab.start_schema_registry(port=0)


def test_a_topic_with_retention_is_not_used():
    with Lab(1, 1) as lab:
        lab.create_topic("_schemas", 1)
        with pytest.raises(HostError, match=r"cleanup\.policy=compact"):
            lab.start_schema_registry()


def test_a_port_or_host_implies_the_registry():
    assert read_options("serve", {**NOTHING_GIVEN, "schema_registry_port": 0}).schema_registry
    for wrong in ("--no-schema-registry --schema-registry-port=0", "--schema-registry-port=70000", "--schema-registry-host=localhost:1"):
        assert CliRunner().invoke(commands, ["exec", *wrong.split(), "--", "missing-command"]).exit_code == 2


def test_a_secure_cluster_requires_a_login_and_passes_it_to_tests(monkeypatch):
    with Lab(1, 1, secure=True, schema_registry=True) as lab:
        for name, value in variables_of(lab, parse_variables(())).items():
            monkeypatch.setenv(name, value)
        api, address = RegistryCalls(lab), registry_of(lab.bootstrap_servers)
        assert (address.url, registry_of("another-cluster:9092")) == (lab.schema_registry_url, None)
        right, wrong = (base64.b64encode(f"{user}:{address.password}".encode()).decode() for user in (address.user, "alice"))
        assert api.ok("GET /subjects", Authorization=f"Basic {right}") == []
        for header in ("", "Basic é", f"Basic {wrong}", f"Bearer {right}"):
            assert api.error("GET /subjects", Authorization=header) == 401


def test_a_published_server_accepts_container_names_but_not_public_names():
    with closing(HttpListener("127.0.0.1", 0)) as listener:
        listener.serve(lambda: Guard(Response(), lambda error: Response(status_code=error.status_code), allows_private_names=True))
        hosts = ("schema-registry:8081", "host.docker.internal", "internal.example.com")
        assert [send(listener.url, "GET", "/", Host=host).status for host in hosts] == [200, 200, 403]


def test_export_finds_the_registry_and_a_reset_clears_it(tmp_path):
    with Lab(1, 1, schema_registry=True, control=True) as lab:
        lab.create_topic("orders", 1)
        RegistryCalls(lab).register("orders-value", record(amount="int"))
        seed(lab, "orders", [b"\0\0\0\0\1\x0e"])
        path = tmp_path / "orders.jsonl"
        assert CliRunner().invoke(commands, ["export", str(path), "-t", "orders", "-b", lab.bootstrap_servers]).exit_code == 0
        assert {"amount": 7} in json.loads(path.read_text(encoding="utf-8")).values()
        assert call(lab, "/v1/reset", {}).status == 200
        assert RegistryCalls(lab).ok("GET /subjects") == []

"""Tests for the guard on the REST API of real Connect workers."""

from itertools import product
from pathlib import Path
from zipfile import ZipFile

import pytest

from kafkalab import Lab
from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.java.guard import GUARD_CLASS, authorization, guard_jar, with_guard
from kafkalab.cluster.java.streams_demos import demo_jar
from kafkalab.common.bind_addresses import bind_addresses
from kafkalab.common.endpoints import address_text
from kafkalab.lab.connect.watcher import ConnectWatcher, WorkerGroupInfo
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.apache.connect_jars import provide_jars
from tests.support.http_calls import send
from tests.support.waiting import wait_for


def start_worker(lab: Lab, plugins: Path, config=None) -> str:
    provide_jars(JavaKind.CONNECT)
    return lab.start_connect(config, port=0, plugins=str(plugins)).url


def on_each_address(url: str) -> list[str]:
    return [f"http://{address_text(address, int(url.rpartition(':')[2]))}" for address in bind_addresses("localhost")]


@pytest.mark.parametrize("path", [guard_jar(), demo_jar()], ids=lambda path: path.stem)
def test_the_jar_was_built_from_the_current_source(path):
    with ZipFile(path) as jar:
        packed = {name: jar.read(name).decode() for name in jar.namelist() if name.endswith(".java")}
    assert packed == {source.name: source.read_text(encoding="utf-8") for source in path.parent.glob("*.java")}


def test_other_extensions_do_not_replace_the_guard():
    assert with_guard({"rest.extension.classes": "a.B"}, None) == {"rest.extension.classes": f"{GUARD_CLASS},a.B"}


@pytest.mark.oracle
@pytest.mark.needs_java
def test_a_worker_serves_local_tools_but_not_web_pages(tmp_path):
    with Lab(brokers=1, controllers=1, config=TEST_SETTINGS) as lab:
        urls = on_each_address(start_worker(lab, tmp_path, {"kafkalab.rest.allowed.hosts": "tool.example"}))
        for url, path in product(urls, ("/connectors", "/admin/loggers")):
            assert send(url, "GET", path).status == 200
            hosts = ("localhost:8083", "tool.example", "site.example", "localhost.site.example")
            assert [send(url, "GET", path, Host=host).status for host in hosts] == [200, 200, 403, 403]
            assert send(url, "GET", path, Origin="http://site.example").body["error_code"] == 403


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.parametrize("variable", ["KAFKA_OPTS", "JAVA_TOOL_OPTIONS"])
def test_a_worker_starts_in_a_jvm_without_ipv6(tmp_path, monkeypatch, variable):
    monkeypatch.setenv(variable, "-Djava.net.preferIPv4Stack=true")
    with Lab(brokers=1, controllers=1, config=TEST_SETTINGS) as lab:
        assert send(start_worker(lab, tmp_path), "GET", "/connectors").status == 200


@pytest.mark.oracle
@pytest.mark.needs_java
def test_the_workers_of_a_secure_cluster_require_a_password_and_still_cooperate(tmp_path):
    with Lab(brokers=1, controllers=1, secure=True, config=TEST_SETTINGS) as lab:
        leader, follower = start_worker(lab, tmp_path), start_worker(lab, tmp_path)
        source, sink, access = tmp_path / "in.txt", tmp_path / "out.txt", lab._own_access()
        source.write_text("a line\n", encoding="utf-8")
        lab.create_connector("source", {"connector.class": "FileStreamSource", "file": source, "topic": "lines"})
        request = ("PUT", "/connectors/sink/config", {"connector.class": "FileStreamSink", "file": str(sink), "topics": "lines"})
        for url in on_each_address(follower):
            assert send(url, *request).status == send(url, *request, Authorization="Basic YWRtaW46").status == 401
        assert "signature" in send(leader, "POST", "/connectors/source/tasks", []).body["message"]
        wait_for(lambda: send(follower, *request, Authorization=authorization(access.login)).status < 300, "the sink connector")
        wait_for(lambda: sink.read_text(encoding="utf-8") == "a line\n", "the copied line")

        with KafkaClient(access.bootstrap_servers, "watcher", security=access.security) as client:
            sighting = WorkerGroupInfo([f"{leader}/", f"{follower}/"], (), logins={leader: access.login})
            state = ConnectWatcher(client, "connect-cluster").look(sighting)
        assert [worker.url for worker in state.workers if worker.version] == [f"{leader}/"]
        assert state.connectors.keys() == {"source", "sink"}

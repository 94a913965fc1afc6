"""Tests for the telemetry stream and for the local copy of the telemetry that the app builds from that stream."""

import asyncio
import io
import math
import pickle
import threading
from contextlib import ExitStack, closing
from dataclasses import replace
from types import SimpleNamespace

import msgspec
import pytest

from kafkalab import Lab
from kafkalab.analysis.recording.frames import decode_frames
from kafkalab.analysis.telemetry.runs import OutputLine, Run
from kafkalab.analysis.why.history import EventHistory
from kafkalab.client.security import PLAINTEXT, ClientSecurity, ClusterAccess
from kafkalab.cluster.errors import HostError, RequestRejected
from kafkalab.cluster.host_facts import HostFacts
from kafkalab.cluster.runs.book import RunBook
from kafkalab.cluster.runs.reports import RunReport
from kafkalab.engine.telemetry.events import NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import RulesKey
from kafkalab.lab.control.client import ControlClient, ControlError
from kafkalab.lab.control.discovery import lab_at
from kafkalab.lab.control.mirror import LabMirror
from kafkalab.lab.control.stream import EVENTS_QUEUED_MAX, STREAMS_MAX, TelemetryStream
from kafkalab.lab.control.stream_format import read_messages
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration


def test_mirror_of_a_secure_lab_follows_commands_and_new_brokers():
    with Lab(1, 1, combined=True, secure=True, control=True) as lab, closing(LabMirror(lab_at(lab.bootstrap_servers))) as mirror:
        mirror.start()
        assert mirror.access.security.tls and mirror.access.login.password_file.exists()
        rule = mirror.add_rule("Produce", drop="response")
        assert mirror.hub.view().get(RulesKey()).rules == (rule,) == tuple(lab.rules())
        mirror.add_broker()
        assert mirror.bootstrap_servers == lab.bootstrap_servers
        with pytest.raises(HostError, match="Rule 9 does not exist"):
            mirror.remove_rule(9)
        lab.kill_all()


@pytest.mark.parametrize(("change", "message"), [({"token": "wrong"}, "token is missing or wrong"), ({"version": "0.0"}, "same version")])
def test_mirror_explains_why_it_cannot_connect(lab, change, message):
    with pytest.raises(HostError, match=message):
        LabMirror(replace(lab_at(lab.bootstrap_servers), **change)).start()


def test_mirror_raises_the_same_kafka_error_as_the_lab(lab):
    with pytest.raises(RequestRejected) as local:
        lab.create_topic("wide", 1, 9)
    with pytest.raises(RequestRejected) as remote:
        LabMirror(lab_at(lab.bootstrap_servers)).create_topic("wide", 1, 9)
    assert (str(remote.value), vars(remote.value)) == (str(local.value), vars(local.value))


def test_streams_are_limited_and_released_on_disconnect(lab):
    client = ControlClient(lab.control_url, lab.control_token)
    wait_for(lambda: client.post("info")["open_streams"] == 0, "the streams of earlier tests to close")
    with ExitStack() as streams:
        for _ in range(STREAMS_MAX):
            streams.enter_context(client.open("stream"))
        with pytest.raises(ControlError, match="already open"):
            streams.enter_context(client.open("stream"))
    wait_for(lambda: client.post("info")["open_streams"] == 0, "the streams to close")


def test_stalled_network_reader_loses_old_events_and_gets_no_credentials(tmp_path):
    hub, messages = TelemetryHub(), []
    access = ClusterAccess("", ClientSecurity({"sasl.password": "secret"}))
    facts = HostFacts(
        bootstrap_servers="", access=access, reach=(), cluster_id="", data_dir=tmp_path, node_ids=(), broker_ids=(), controller_ids=()
    )
    cluster = SimpleNamespace(hub=hub, node_ids=())
    service = SimpleNamespace(
        cluster=cluster, events=EventHistory(), facts=lambda: facts, is_loopback=False, open_streams=0, start_capture=lambda: None
    )
    service.runs = RunBook(hub, threading.Event())
    run = Run(id="a", name="billing.py", origin="run", state="running", started_ms=0.0)
    service.runs.report(RunReport("runner", 1, run, (OutputLine(0.0, "earlier"),)))
    incoming = asyncio.Queue()

    async def send(part):
        messages.extend(read_messages(io.BytesIO(part.get("body", b""))))
        if len(messages) == 1:
            for number in range(EVENTS_QUEUED_MAX + 5):
                hub.emit(NodeStopped(at_ms=1.0, node_id=number, cause=""))
        elif messages:
            incoming.put_nowait({"type": "http.disconnect"})

    asyncio.run(TelemetryStream(service)({"type": "http"}, incoming.get, send))
    (frame,) = decode_frames(messages[1].frames, None, 0, math.inf)
    assert (frame.dropped, frame.events[0].node_id, len(frame.events)) == (5, 5, EVENTS_QUEUED_MAX)
    (first,) = decode_frames(messages[0].frames, None, 0, math.inf)
    assert [line.text for event in first.events for line in event.lines] == ["earlier"]
    assert messages[0].facts.access.security == PLAINTEXT != access.security


@pytest.mark.parametrize("data", [b"\xff\xff\xff\xff", b"\0\0\0\1\xc1", b"\0\0\0\4" + pickle.dumps(None)])
def test_malformed_messages_are_rejected(data):
    with pytest.raises(msgspec.DecodeError):
        list(read_messages(io.BytesIO(data)))

"""A proxy that lets the app control a KafkaLab cluster running in another process. It mirrors the cluster's telemetry, and sends commands
and queries over HTTP.
"""

import inspect
import math
import threading
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from kafkalab.analysis.recording.classes import Layouts, current_layouts
from kafkalab.analysis.recording.frames import MALFORMED, RecordedFrame, decode_frames
from kafkalab.client.security import ClusterAccess
from kafkalab.cluster.errors import HostError, RequestRejected
from kafkalab.cluster.host_facts import HostFacts
from kafkalab.cluster.interface import ClusterProxy
from kafkalab.cluster.queries.serialization import decode_result, encode
from kafkalab.cluster.snapshot import keys_of_host
from kafkalab.common.endpoints import ListenerReach
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.events import NodeCrashed, NodeKilled, NodeStarted, NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.lab.control.client import ControlClient, ControlError, timeout_of
from kafkalab.lab.control.discovery import RunningLab, why_incompatible
from kafkalab.lab.control.operations import OPERATIONS, PREFIX
from kafkalab.lab.control.published import PUBLISHED
from kafkalab.lab.control.stream_format import read_messages

FIRST_FRAME_TIMEOUT_S: Final = 60.0
CATCH_UP_TIMEOUT_S: Final = 5.0
SILENCE_TIMEOUT_S: Final = 15.0


class LabMirror(ClusterProxy):
    """A connection to a KafkaLab cluster on this machine. By the time a command returns, its effects are visible in :attr:`hub`."""

    def __init__(self, lab: RunningLab) -> None:
        self.hub: Final = TelemetryHub()
        self.on_ended: Callable[[str], None] = lambda reason: None
        """Called from a background thread if the stream ends before :meth:`close` is called."""
        self.on_silent: Callable[[str], None] = lambda reason: None
        """Called from a background thread when the cluster stops sending updates. The mirror catches up if the cluster resumes."""
        self._lab = lab
        self._client = ControlClient(lab.url, lab.token)
        self._changed = threading.Condition()
        self._facts: HostFacts | None = None
        self._frame_ms = 0.0
        self._dropped = 0
        self._running_nodes: set[int] = set()
        self._end_reason = ""

    def start(self) -> None:
        """Connect to the cluster, and wait until its current state has been received.

        :raises HostError: if the cluster runs a different KafkaLab version, rejects the connection or does not respond.
        """
        if reason := why_incompatible(self._lab):
            raise HostError(reason)
        threading.Thread(target=self._run, name="kafkalab-mirror", daemon=True).start()
        self._wait_for_frame(0.0, FIRST_FRAME_TIMEOUT_S)
        self._require_host_info()
        threading.Thread(target=self._watch_for_silence, name="kafkalab-mirror-watch", daemon=True).start()

    def wait_until_ready(self, timeout: float) -> None:
        """Return immediately. The UI can connect to a cluster in any state, even if all its brokers are down."""

    def close(self) -> None:
        """Disconnect. The cluster keeps running."""
        self._end(translatable("The window is closing."))

    def forward(self, method: str, /, *args: Any, **named: Any) -> Any:
        """Run a command or query on the remote cluster. See :func:`decode_result` for the type of the result."""
        if self._end_reason:
            raise HostError(self._end_reason)
        operation = OPERATIONS[method]
        arguments = inspect.signature(operation.definition.method).bind(None, *args, **named).arguments
        del arguments["self"]
        path = operation.post_path.removeprefix(f"{PREFIX}/")
        try:
            with self._client.open(path, encode(arguments), expected_s=timeout_of(arguments)) as response:
                body = response.read()
        except ControlError as e:
            if e.kafka_error in Errors.__members__:
                raise RequestRejected.from_text(str(e), Errors[e.kafka_error]) from e
            raise
        if operation.kind == "commands":
            self._wait_for_frame(time.time() * 1000, CATCH_UP_TIMEOUT_S)
        return decode_result(operation.definition, body)

    @property
    def bootstrap_servers(self) -> str:
        """The addresses of all brokers."""
        return self._require_host_info().bootstrap_servers

    @property
    def access(self) -> ClusterAccess:
        """The connection settings for the app's clients."""
        return self._require_host_info().access

    @property
    def reach(self) -> tuple[ListenerReach, ...]:
        """Return each listener's advertised addresses and the machines that can connect to that listener."""
        return self._require_host_info().reach

    @property
    def data_dir(self) -> Path:
        """The directory that contains the node directories."""
        return self._require_host_info().data_dir

    def _require_host_info(self) -> HostFacts:
        if self._facts is None:
            text = translatable("The cluster {name} has not responded yet. Check whether its process is suspended.")
            raise HostError(self._end_reason or text.format(name=self._lab.name))
        return self._facts

    def _wait_for_frame(self, after_ms: float, timeout_s: float) -> None:
        with self._changed:
            self._changed.wait_for(lambda: self._frame_ms > after_ms or self._end_reason, timeout_s)

    def _watch_for_silence(self) -> None:
        was_silent = False
        while not self._end_reason:
            last_ms = self._frame_ms
            self._wait_for_frame(math.inf, SILENCE_TIMEOUT_S)
            is_silent = self._frame_ms == last_ms
            if is_silent and not was_silent and not self._end_reason:
                text = translatable("The cluster {name} has stopped sending updates. Check whether its process is suspended.")
                self.on_silent(text.format(name=self._lab.name))
            was_silent = is_silent

    def _run(self) -> None:
        reason: str = translatable("The cluster {name} has exited. You can still rewind to see what happened.").format(name=self._lab.name)
        try:
            self._follow_stream()
        except ControlError as e:
            if self._facts is None:
                reason = str(e)
        except (ConfigError, *MALFORMED) as e:
            text = translatable("The cluster {name} sent data that this app cannot process: {reason}")
            reason = text.format(name=self._lab.name, reason=str(e))
        if not self._end_reason:
            cause = translatable("the connection to the cluster was closed")
            stops = [NodeStopped(at_ms=time.time() * 1000, node_id=node_id, cause=cause) for node_id in sorted(self._running_nodes)]
            self.hub.take_in(stops, dict.fromkeys(keys_of_host(self.hub.levels())), 0)
            self._end(reason)
            self.on_ended(reason)

    def _follow_stream(self) -> None:
        layouts: Layouts | None = None
        # Stay connected if the stream falls silent. The cluster may be running inside a test process that is paused in a debugger.
        with self._client.open("stream", expected_s=FIRST_FRAME_TIMEOUT_S, is_stream=True) as response:
            for message in read_messages(response):
                if self._end_reason:
                    return
                if message.layouts and {name: tuple(fields) for name, fields in message.layouts.items()} != current_layouts():
                    layouts = message.layouts
                if message.facts is not None:
                    self._facts = self._with_reachable_addresses(message.facts)
                for frame in decode_frames(message.frames, layouts, -math.inf, math.inf):
                    self._apply_frame(frame)

    def _with_reachable_addresses(self, facts: HostFacts) -> HostFacts:
        """If the cluster runs in a container, use the container's published addresses. The addresses that the cluster reports may be
        reachable only inside the container.
        """
        if self._lab.source != PUBLISHED:
            return facts
        servers = self._lab.bootstrap_servers
        return replace(facts, bootstrap_servers=servers, access=ClusterAccess(servers, protocol=facts.access.protocol))

    def _apply_frame(self, frame: RecordedFrame) -> None:
        for event in frame.events:
            if isinstance(event, NodeStarted):
                self._running_nodes.add(event.node_id)
            elif isinstance(event, NodeStopped | NodeKilled | NodeCrashed):
                self._running_nodes.discard(event.node_id)
        self.hub.take_in(frame.events, frame.levels, frame.dropped - self._dropped)
        with self._changed:
            self._frame_ms, self._dropped = frame.at_ms, frame.dropped
            self._changed.notify_all()

    def _end(self, reason: str) -> None:
        with self._changed:
            self._end_reason = reason
            self._changed.notify_all()

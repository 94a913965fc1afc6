"""Adds support for recording a cluster's activity to a file. The recorder is imported only if recording is enabled."""

import os
import shutil
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from kafkalab.analysis.telemetry.recorded import CommandGiven
from kafkalab.cluster.command import Command
from kafkalab.cluster.commands.cluster import COMMANDS, ClusterCommands
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import RecordOptions
from kafkalab.cluster.plan.layout import BROKER, CONTROLLER, ClusterPlan
from kafkalab.cluster.queries.findings import ClientFindings
from kafkalab.common.texts import translatable
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.ring import Cursor

if TYPE_CHECKING:
    from kafkalab.analysis.recording.recorder import Recorder

_THREAD: Final = threading.local()
"""Thread-local state. Its ``is_in_command`` flag is set while a command runs. If that command calls other commands, the flag keeps them
from being recorded separately.
"""


class RecordedCommands(ClusterCommands, ClientFindings):
    """Wraps every cluster command so that, while recording is enabled, each call is written to the recording."""

    _record: RecordOptions | None
    _recorder: Recorder | None = None
    _memory_record = RecordOptions(path=None, source="Lab")
    """The options for a recording that starts later, in memory."""

    def _name_of(self, node_id: int) -> str:
        raise NotImplementedError

    def _start_recording(self, record: RecordOptions, hub: TelemetryHub, cluster: ClusterPlan) -> None:
        """Start recording the cluster.

        :raises HostError: if the recording file cannot be created.
        """
        from kafkalab.analysis.recording.about import About, RecordedNode
        from kafkalab.analysis.recording.file import RecordingError
        from kafkalab.analysis.recording.recorder import Recorder

        about = About(
            source=record.source,
            title=record.title,
            cluster_id=cluster.cluster_id,
            bootstrap_servers=",".join(node.address for node in cluster.brokers),
            nodes=tuple(
                RecordedNode(
                    node_id=node.node_id,
                    is_broker=BROKER in node.roles,
                    is_controller=CONTROLLER in node.roles,
                    address=node.address,
                    is_zookeeper=ZOOKEEPER in node.roles,
                )
                for node in cluster.nodes
            ),
            has_contents=record.has_contents,
            has_output=record.has_output,
        )
        try:
            self._recorder = Recorder(hub, about, record.path)
        except RecordingError as e:
            raise HostError(*e.args) from e
        self._recorder.start()

    def clear_requests(self) -> None:
        """Discard the requests captured so far. They remain in the recording file."""
        if self._recorder is not None and self._record is not None and self._record.path is not None:
            self.flush_telemetry()
            self._recorder.before_clearing()
        super().clear_requests()

    def save_recording(self, path: str | os.PathLike[str]) -> None:
        """Save everything recorded so far to a file that ``kafkalab open`` can read. This does not stop the recording.

        :raises HostError: if the cluster is not recording, or the file cannot be written.
        """
        from kafkalab.analysis.recording.file import RecordingError, check_writable, save_recording

        if self._recorder is None or self._record is None:
            raise HostError(translatable("The cluster is not recording. Call start_recording first."))
        requests = self.read_requests(Cursor(), sync=True)
        try:
            if self._record.path is None:
                save_recording(Path(path), self._recorder.snapshot(), requests)
            elif not self._recorder.save_copy(Path(path)):
                # Recording has ended and the file no longer changes, so it is safe to copy directly.
                check_writable(Path(path))
                shutil.copyfile(self._record.path, path)
        except (RecordingError, OSError) as e:
            raise HostError(str(e)) from e

    def note_failure(self, title: str, detail: str = "") -> None:
        """Record that a failure has just occurred, so that the recording opens at this point. Does nothing if recording is off."""
        if self._recorder is not None:
            self.flush_telemetry()
            self._recorder.note_failure(title, detail)


def _recorded(command: Command) -> Callable[..., Any]:
    @wraps(command.method)
    def note_and_run(self: RecordedCommands, *args: Any, **named: Any) -> Any:
        command.reject_text_switches(args, named)
        run = getattr(super(RecordedCommands, self), command.name)
        if self._recorder is None or getattr(_THREAD, "is_in_command", False):
            return run(*args, **named)
        # If the arguments cannot be formatted, they must be invalid. Ignore the error here, and let the command itself reject them.
        with suppress(TypeError, ValueError, LookupError, AttributeError, HostError):
            text = command.call(*args, **named).text(self._name_of)
            self._recorder.note(CommandGiven(at_ms=time.time() * 1000, node_id=-1, name=command.name, text=text))
        _THREAD.is_in_command = True
        try:
            return run(*args, **named)
        finally:
            _THREAD.is_in_command = False

    return note_and_run


for _command in COMMANDS.values():
    setattr(RecordedCommands, _command.name, _recorded(_command))

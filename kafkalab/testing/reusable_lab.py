"""A test cluster that can be reset to its initial state."""

from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final

from kafkalab.client.client import GROUP_KEY, TRANSACTION_KEY
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.new_topics import NewTopic
from kafkalab.cluster.nodes.node_supervisor import RunState
from kafkalab.cluster.queries.state import READY_TIMEOUT_S
from kafkalab.cluster.reset import ClusterReset
from kafkalab.engine.telemetry.ring import Cursor
from kafkalab.lab.api import Lab
from kafkalab.testing.live_window import LiveWindow

_REPLICAS_OF: Final = {GROUP_KEY: "offsets.topic.replication.factor", TRANSACTION_KEY: "transaction.state.log.replication.factor"}


class ReusableLab(Lab):
    """A resettable cluster. Call :meth:`prepare` instead of ``start``, and call :meth:`reset` between uses."""

    _window: LiveWindow | None = None
    _reset: ClusterReset | None = None
    _first_runners: list[object]
    _capture_bytes: int
    _first_registry_url: str

    def prepare(self, topics: Iterable[NewTopic], *, is_recorded: bool = False) -> None:
        """Start the cluster, and create both the internal topics and those in ``topics``. Then remember the resulting state.

        :param is_recorded: keep a recording in memory for :meth:`save_failure`, unless the cluster is already recording to a file.
        """
        if is_recorded and self._record is None:
            self._record = replace(self._memory_record, source="pytest")
        self.start()
        try:
            # Create these topics up front, because a client that finds no coordinator waits up to a second before retrying.
            with self._admin.session("Creating the internal topics", READY_TIMEOUT_S) as client:
                for key_type, setting in _REPLICAS_OF.items():
                    if int(self._settings[setting]) <= len(self.broker_ids):
                        client.retry(partial(client.coordinator, "kafkalab", key_type))
            for topic in topics:
                self.create_topic(*topic)
            self._first_runners = self._runners()
            self._first_registry_url = self.schema_registry_url
            if not self.zookeeper_ids:
                self._reset = ClusterReset(self, self.hub, self._supervisor)
                self._reset.settle()
            self._capture_bytes = self.hub.requests.capacity_bytes
        except BaseException:
            self.close()
            raise

    def reset(self) -> bool:
        """Restore the state saved by :meth:`prepare`. Returns False if that is not possible, in which case the caller needs a new
        cluster.
        """
        if self._closing.is_set() or self._reset is None or self._java is not None or self._has_faults():
            return False
        if self.schema_registry_url != self._first_registry_url:
            return False
        self.clear_rules()
        try:
            self._reset.restore()
        except HostError:
            return False
        self._after_reset()
        self.capture(self._capture_bytes / 1_000_000)
        if self._recorder is not None:
            self._recorder.forget_past()
        return True

    def save_failure(self, path: Path, title: str, detail: str) -> str:
        """Add a marker for the test failure at the current time, and save the recording. Returns the command line that opens the saved
        file.

        :raises RecordingError: when the file cannot be written.
        """
        assert self._recorder is not None and self._record is not None, "the lab is recorded"
        from kafkalab.analysis.recording.file import open_command_line, save_recording

        self.note_failure(title, detail)
        if self._record.path is not None:
            return open_command_line(self._record.path)
        recording = self._recorder.snapshot()
        recording.about = replace(recording.about, title=title)
        save_recording(path, recording, self.read_requests(Cursor()))
        return open_command_line(path, ((recording.about.failure_ms or recording.end_ms) - recording.start_ms) / 1000)

    def show(self) -> None:
        """Show the cluster in the app, unless its window is already open."""
        if self._window is None or not self._window.is_open:
            self._close_window()
            self._window = LiveWindow(self)

    @property
    def window(self) -> LiveWindow | None:
        """The window that :meth:`show` opened, or None if it is not open."""
        return self._window if self._window is not None and self._window.is_open else None

    def close(self) -> None:
        """Close the cluster's window, and stop the cluster."""
        self._close_window()
        super().close()

    def _close_window(self) -> None:
        if self._window is not None:
            self._window.close()

    def catch_up(self) -> None:
        """Finish analyzing the client activity captured so far, so that none of it is attributed to the next test."""
        self.clear_applications()

    def _has_faults(self) -> bool:
        """Whether any faults have been injected. If so, the cluster cannot be reused.

        Resetting the cluster does not undo faults, because undoing them would affect the next test. Restoring a network link would deliver
        requests left over from the previous test. A killed broker could not rejoin until its old session had expired.
        """
        return self._runners() != self._first_runners or any(
            node.state is not RunState.RUNNING or node.faults or self._links.of(node_id) or self._clocks.offset_ms(node_id)
            for node_id, node in self._supervisor.nodes.items()
        )

    def _runners(self) -> list[object]:
        return [node.runner for node in self._supervisor.nodes.values()]

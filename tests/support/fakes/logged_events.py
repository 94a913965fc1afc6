"""Logs the events emitted by the component under test, in the same way as the cluster host."""

from kafkalab.cluster.watchers.event_log import EventLog
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.voice import Voice
from tests.support.fakes.recording_sink import RecordingSink


class LoggingSink(RecordingSink):
    """Also writes each event to the log, without a limit."""

    def emit(self, event: Event) -> None:
        super().emit(event)
        log_event(event)


def log_event(event: Event) -> None:
    """Write one event to the log. All nodes are called ``node``."""
    EventLog(Voice()).write(event)

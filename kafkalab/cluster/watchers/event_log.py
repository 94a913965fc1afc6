"""Logs every cluster event in English, with the same wording as the UI's timeline."""

import logging
import threading
import time
from collections import Counter
from contextlib import suppress
from typing import Final

from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade
from kafkalab.analysis.wording import WORDINGS, words_of
from kafkalab.common.known_secrets import KnownSecrets, own_secrets
from kafkalab.common.texts import one_line
from kafkalab.engine.common.ids import INTERNAL_TOPICS, OWN_TOPIC_PREFIX
from kafkalab.engine.telemetry.events import Event, PartitionChanged
from kafkalab.engine.telemetry.voice import Voice

_log = logging.getLogger("kafkalab.engine.events")

BURST_S: Final = 5.0
PARTITION_LINES_MAX: Final = 10
"""The maximum number of log lines for each kind of partition event within ``BURST_S`` seconds. A limit is needed because one broker failure
can affect thousands of partitions.
"""
LINES_MAX: Final = 200
"""The maximum number of log lines for each kind of event within ``BURST_S`` seconds. Partition events have a separate limit."""
PART_LENGTH_MAX: Final = 1_000
"""The maximum length of each part of a logged event (the headline and each detail). A limit is needed because a group id alone can be
32,767 characters long.
"""


class EventLog:
    """Logs each cluster event on the thread that emits it. Events that exceed the rate limit are summarized in one line. There is no rate
    limit at DEBUG level.
    """

    def __init__(self, voice: Voice) -> None:
        self._voice = voice
        self._secrets = own_secrets()
        self._lock = threading.Lock()
        self._counts: Counter[tuple[str, int, str]] = Counter()
        """Event counts for the current rate limit interval, keyed by event class, log level and subcategory."""
        self._burst_ends_s = 0.0
        self._left_out: Counter[tuple[str, int]] = Counter()
        self._timer: threading.Timer | None = None
        """A timer that fires at the end of the rate limit interval and logs how many events were suppressed."""
        self.is_cluster_stopping = False
        """Whether the cluster is shutting down. Every partition loses its leader during shutdown, and those events are not worth
        logging.
        """
        self._is_closed = False
        self._contact: object = None

    def write(self, event: Event) -> None:
        """Log an event."""
        if self._repeats_connection_state(event):
            return
        topic = getattr(event, "topic", "")
        is_routine = topic.startswith(OWN_TOPIC_PREFIX) or (self.is_cluster_stopping and isinstance(event, PartitionChanged))
        level = logging.DEBUG if is_routine else WORDINGS[type(event)].level_of(event)
        if _log.isEnabledFor(level) and not _log.isEnabledFor(logging.DEBUG) and not self._admit(event, level, topic):
            return
        # Defer formatting to the log handler. Lines that are filtered out are then never formatted, and a formatting error cannot propagate
        # into the node.
        _log.log(level, "%s", _Line(event, self._voice, self._secrets))

    def close(self) -> None:
        """End the current rate limit interval. Later events are logged without rate limiting."""
        with self._lock:
            self._is_closed = True
            timer = self._timer
        if timer is not None:
            timer.cancel()
            timer.join()
        self._log_suppressed()

    def _repeats_connection_state(self, event: Event) -> bool:
        """Whether an event reports a connection state that is already known. Every poll of an external cluster emits a connection event,
        but only state changes are logged.
        """
        if not isinstance(event, ContactMade | ContactLost):
            return False
        before, self._contact = self._contact, (event.cluster_id, event.gaps) if isinstance(event, ContactMade) else "lost"
        return before == self._contact

    def _admit(self, event: Event, level: int, topic: str) -> bool:
        kind = type(event).__name__
        # Give each subcategory its own rate limit. Otherwise, events about internal topics could crowd out events about user topics, and
        # routine events could crowd out reports of data loss.
        key = (kind, level, topic if topic in INTERNAL_TOPICS else getattr(event, "election", ""))
        now_s = time.monotonic()
        with self._lock:
            if now_s >= self._burst_ends_s:
                self._burst_ends_s = now_s + BURST_S
                self._counts.clear()
            self._counts[key] += 1
            if self._is_closed or self._counts[key] <= (PARTITION_LINES_MAX if hasattr(event, "partition") else LINES_MAX):
                return True
            self._left_out[kind, level] += 1
            if self._timer is None:
                timer = threading.Timer(self._burst_ends_s - now_s, self._log_suppressed)
                timer.name, timer.daemon = "kafkalab-log", True
                with suppress(RuntimeError):  # If a new thread cannot be started, try again on the next event.
                    timer.start()
                    self._timer = timer
            return False

    def _log_suppressed(self) -> None:
        with self._lock:
            left_out, self._left_out = self._left_out, Counter()
            self._timer = None
        for (kind, level), count in left_out.items():
            _log.log(level, "[%s] and %d more within %g s (set the log level to debug to see them)", kind, count, BURST_S)


class _Line:
    def __init__(self, event: Event, voice: Voice, secrets: KnownSecrets) -> None:
        self._event = event
        self._voice = voice
        self._secrets = secrets

    def __str__(self) -> str:
        words = words_of(self._event, self._voice)
        headline, *details = (_shortened(self._secrets.mask(part)) for part in (words.headline, *words.details))
        node = f" node={self._event.node_id}" if self._event.node_id >= 0 else ""
        return one_line(f"[{type(self._event).__name__}{node}] {headline}{': ' if details else ''}{'; '.join(details)}")


def _shortened(text: str) -> str:
    half = PART_LENGTH_MAX // 2
    return text if len(text) <= PART_LENGTH_MAX else f"{text[:half]}…{text[-half:]}"

"""Finds the topics that match regular expression subscriptions.

Topic names are matched in short time slices, so that a client cannot block the node's event loop by sending a slow regular expression.
"""

import logging
import re
from collections.abc import Callable, Iterable
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.patterns import pattern
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.group.consumer.group import ConsumerGroup
from kafkalab.engine.coordinator.group.epochs.topics import GroupTopics
from kafkalab.engine.coordinator.timers import TimerTable
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.offsets_topic import ConsumerGroupRegularExpressionValue

log = logging.getLogger(__name__)

SLICE_MS_MAX: Final = 5.0
"""The maximum time spent matching topic names before yielding to the event loop."""
REFRESH_INTERVAL_MIN_MS: Final = 10_000
"""The minimum interval between refreshes of a group's regex subscriptions."""
RESOLUTION_MS_MAX: Final = 2_000.0
"""The total time limit for matching a group's regular expressions against topic names. When the limit is reached, the topics matched so far
are used.
"""


_TOKEN: Final = re.compile(r"\\Q.*?(?:\\E|$)|\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\(\?P?<(?P<name>\w+)>", re.DOTALL)
"""Quoted text, an escape, a character class, or the start of a named group."""


def compile_regex(regex: str) -> Callable[[str], bool]:
    """Compile a regular expression into a predicate for topic names.

    :raises ApiError: INVALID_REGULAR_EXPRESSION if the expression is malformed or too large.
    """
    try:
        return pattern(regex)
    except ApiError as error:
        raise ApiError(error.error, f"SubscribedTopicRegex {error.message}") from None


def check_regex(regex: str) -> None:
    """Check a new subscription. Kafka's library, RE2/J, rejects two things that RE2 accepts.

    :raises ApiError: INVALID_REGULAR_EXPRESSION.
    """
    compile_regex(regex)
    tokens = list(_TOKEN.finditer(regex))
    names = [token["name"] for token in tokens if token["name"]]
    if any(token[0] == r"\C" for token in tokens):
        why = "invalid escape sequence"
    elif len(names) > len(set(names)):
        why = "duplicate capture group name"
    else:
        return
    raise ApiError(Errors.INVALID_REGULAR_EXPRESSION, f"SubscribedTopicRegex `{regex}` is not a valid regular expression: {why}.")


class Resolution:
    """Incrementally finds the topics that match a group's regular expressions."""

    def __init__(self, regexes: Iterable[str], image: MetadataImage, clock: Clock, sees_topic: Callable[[str], bool] | None = None) -> None:
        self._sees_topic = sees_topic
        self.matches: dict[str, set[str]] = {}
        """The matching topics, keyed by regular expression."""
        self._matchers: list[tuple[Callable[[str], bool], set[str]]] = []
        for regex in regexes:
            found = self.matches[regex] = set()
            try:
                self._matchers.append((compile_regex(regex), found))
            except ApiError as error:
                # A previous coordinator accepted this regular expression, but this broker cannot compile it. Treat it as matching no
                # topics.
                log.warning("%s", error.message)
        self._topics = iter(list(image.topics_by_name))
        self._version = image.offset
        self._timestamp = clock.wall_ms()
        self._clock = clock
        self._spent_ms = 0.0

    def next_slice(self) -> bool:
        """Match topic names against the regular expressions until the current time slice runs out. Return False once all topics have been
        checked or the overall time limit is reached.
        """
        started_ms = self._clock.now_ms()
        for topic in self._topics:
            for matches, found in self._matchers:
                if matches(topic) and (self._sees_topic is None or self._sees_topic(topic)):
                    found.add(topic)
            elapsed_ms = self._clock.now_ms() - started_ms
            if elapsed_ms >= SLICE_MS_MAX:
                self._spent_ms += elapsed_ms
                if self._spent_ms < RESOLUTION_MS_MAX:
                    return True
                log.warning("matching the regular expressions %s took too long; some topics were skipped", list(self.matches))
                return False
        return False

    def record_of(self, regex: str) -> ConsumerGroupRegularExpressionValue:
        """Build the record that stores the topics matching a regular expression."""
        topics = tuple(sorted(self.matches[regex]))
        return ConsumerGroupRegularExpressionValue(topics=topics, version=self._version, timestamp=self._timestamp)


class RegexRefresh:
    """Maintains an up-to-date list of the topics that match each group's regex subscriptions.

    :param on_resolved: called asynchronously when a refresh started by :meth:`refresh_if_due` completes.
    """

    def __init__(
        self,
        topics: GroupTopics,
        timers: TimerTable,
        config: BrokerConfig,
        clock: Clock,
        *,
        on_resolved: Callable[[ConsumerGroup, Resolution], None],
    ) -> None:
        self._topics = topics
        self._timers = timers
        self._config = config
        self._clock = clock
        self._on_resolved = on_resolved

    def refresh_if_due(self, group: ConsumerGroup, sees_topic: Callable[[str], bool] | None) -> None:
        """Start resolving the group's regular expressions again, if needed. A refresh is needed when an expression or a topic has been
        added, or when the previous results are too old.

        As in Kafka, the matching topics are filtered using the permissions of the member that triggered the refresh, and the result applies
        to the whole group.
        """
        timer = ("regex", group.group_id)
        if not group.regexes or self._timers.is_scheduled(timer):
            return
        last = next(iter(group.resolved.values()), None)
        if last is not None:
            age_ms = self._clock.wall_ms() - last.timestamp
            is_current = (
                group.regexes == group.resolved.keys()
                and last.version >= self._topics.last_created_offset
                and age_ms <= self._config.get_int("group.consumer.regex.refresh.interval.ms")
            )
            if is_current or 0 <= age_ms <= REFRESH_INTERVAL_MIN_MS:
                return
        resolution = Resolution(group.regexes, self._topics.image, self._clock, sees_topic)

        def next_slice() -> None:
            if resolution.next_slice():
                self._timers.schedule(timer, 0, next_slice)
            else:
                self._on_resolved(group, resolution)

        self._timers.schedule(timer, 0, next_slice)

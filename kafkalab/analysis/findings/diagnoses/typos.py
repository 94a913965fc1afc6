"""Detects a new topic whose name looks like a misspelling of another topic's name."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Finding, RequestId
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import Event, TopicCreated
from kafkalab.engine.telemetry.levels import ConnectionKey

_WORD: Final = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+")
_WORD_LETTERS_MIN: Final = 4
_LENGTH_DIFFERENCE_MAX: Final = 3
TOPICS_MAX: Final = 100


def looks_mistyped(name: str, other: str) -> bool:
    """Whether one name looks like a misspelling of the other.

    This is true if they differ only in letter case and separators, or if one word has a single typo or another plural ending. Names that
    differ only by a sequence number or letter are not treated as typos.
    """
    words = [word.lower() for word in _WORD.findall(name)]
    other_words = [word.lower() for word in _WORD.findall(other)]
    if "".join(words) == "".join(other_words):
        return bool(words) and re.findall(r"\d+", name) == re.findall(r"\d+", other)
    if len(words) != len(other_words):
        return False
    differing = [(word, other_word) for word, other_word in zip(words, other_words, strict=True) if word != other_word]
    if len(differing) != 1:
        return False
    short, long = sorted(differing[0], key=len)
    if len(short) < _WORD_LETTERS_MIN or not (short + long).isalpha():
        return False
    return _is_one_typo_apart(short, long) or not _singulars(short).isdisjoint(_singulars(long))


def _is_one_typo_apart(short: str, long: str) -> bool:
    at = next((at for at, letter in enumerate(short) if letter != long[at]), len(short))
    if len(short) < len(long):
        return short[at:] == long[at + 1 :]
    is_swap = short[at : at + 2] == long[at : at + 2][::-1] and short[at + 2 :] == long[at + 2 :]
    return is_swap or (at < len(short) - 1 and short[at + 1 :] == long[at + 1 :])


def _singulars(word: str) -> set[str]:
    """Return the words of which ``word`` may be the plural, and the word itself."""
    return {word, word.removesuffix("s"), word.removesuffix("es"), re.sub(r"ies$", "y", word)}


def _similar_name(topic: str, names: Iterable[str]) -> str:
    candidates = (name for name in names if name != topic and abs(len(name) - len(topic)) <= _LENGTH_DIFFERENCE_MAX)
    return next((name for name in candidates if looks_mistyped(topic, name)), "")


class _Use(NamedTuple):
    """A request that names a topic."""

    client: Client
    at_ms: float
    request: RequestId


@dataclass(slots=True)
class _NewTopic:
    is_auto_created: bool = False
    first_write: _Use | None = None
    near: str = ""
    """The topic that was probably meant."""
    compared_with: frozenset[str] = frozenset()
    """The topics that were being read when ``near`` was last looked for."""


class TopicByTypo(ClientDiagnosis):
    """Detects a new topic whose name closely resembles another topic's name.

    Either a Metadata request created it automatically, or a producer writes to it while only the other topic is read.
    """

    kind = "topic-by-typo"
    lesson = "first-record"
    title = translatable("Topic name may be misspelled")
    advice = translatable(
        "Correct the topic name in the client and delete the misspelled topic. To make such typos fail with an error, disable {setting}."
    )
    setting = "auto.create.topics.enable"
    apis = (ApiKey.METADATA, ApiKey.CREATE_TOPICS, ApiKey.PRODUCE)
    events = (TopicCreated,)
    CREATION_MS_MAX: Final = 10_000
    READER_JOINS_WITHIN_MS: Final = 5_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._asked: Recent[str, _Use] = Recent(TOPICS_MAX)
        self._new: Recent[str, _NewTopic] = Recent(TOPICS_MAX)  # until the topic is both written and read
        self._near: Recent[str, str] = Recent(TOPICS_MAX)  # maps each reported topic to the topic that was probably meant

    def still_holds(self, finding: Finding) -> bool:
        return finding.topic in self.cluster.topics and self._near.get(finding.topic) in self.cluster.topics

    def on_event(self, event: Event) -> None:
        assert isinstance(event, TopicCreated)
        self._new[event.topic] = _NewTopic()

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        if row.api_key == ApiKey.CREATE_TOPICS:
            for name in row.topics:
                self._asked.pop(name, None)
        elif row.api_key == ApiKey.PRODUCE:
            for name in row.topics:
                if (new := self._new.get(name)) is not None and new.first_write is None and not row.error_code:
                    new.first_write = _Use(seen.client, seen.at_ms, seen.id)
        elif row.error_code and seen.response is not None and seen.request is not None and seen.request.allow_auto_topic_creation:
            for topic in seen.response.topics:
                if topic.name and topic.error_code == Errors.UNKNOWN_TOPIC_OR_PARTITION:
                    self._asked.setdefault(topic.name, _Use(seen.client, seen.at_ms, seen.id))

    def review(self) -> None:
        for name, asked in list(self._asked.items()):
            if name in self.cluster.topics:
                del self._asked[name]
                self._new.setdefault(name, _NewTopic()).is_auto_created = True
                self._check_creation(name, asked)
            elif self.cluster.now_ms - asked.at_ms > self.CREATION_MS_MAX:
                del self._asked[name]
        written = [(name, new) for name, new in self._new.items() if new.first_write is not None and name in self.cluster.topics]
        if written:
            read = self._topics_being_read()
            for name, new in written:
                self._check_writes(name, new, read)

    def _check_creation(self, name: str, asked: _Use) -> None:
        topics = self.cluster.topics
        near = _similar_name(name, (other for other, level in topics.items() if level.order < topics[name].order and not level.internal))
        if not near:
            return
        text = translatable(
            "Topic {topic} was created automatically when {client} requested it. A topic with a similar name, {near}, already "
            "existed, so one of the names is probably a typo."
        ).format(client=asked.client, topic=name, near=near)
        self._near[name] = near
        is_used = any(
            near in level.writes or any(topic == near for topic, _ in level.reads) for level in self.cluster.view.of(ConnectionKey).values()
        )
        is_warning = is_used and not self._is_input(near, asked.client)
        self.report(asked.client, text, subject=name, topic=name, proof=[asked.request], severity="warning" if is_warning else "hint")

    def _check_writes(self, name: str, new: _NewTopic, read: frozenset[str]) -> None:
        write = new.first_write
        assert write is not None
        if name in read:
            self._withdraw(name)
            # Someone may only be taking a look, so keep watching a suspect.
            if name not in self._near:
                del self._new[name]
            return
        if new.compared_with != read:
            new.near = _similar_name(name, sorted(read))
            new.compared_with = read
        if not new.near:
            return
        if self._is_input(new.near, write.client) or (not new.is_auto_created and self._is_written(new.near, since_ms=write.at_ms)):
            self._withdraw(name)
        elif self.cluster.now_ms - write.at_ms >= self.READER_JOINS_WITHIN_MS:
            self._report_unread(name, new, write)

    def _report_unread(self, name: str, new: _NewTopic, write: _Use) -> None:
        text = translatable("{client} has written to the new topic {topic}, which no consumer reads.").format(
            client=write.client, topic=name
        )
        similar = translatable("A topic with a similar name is being read. Did you mean {near}?").format(near=new.near)
        text = joined((text, similar), " ")
        before = self.findings.get((write.client, name))
        if before is not None and before.text == text and not before.is_resolved:
            return
        self._withdraw(name)
        self._near[name] = new.near
        if new.is_auto_created:
            self.report(write.client, text, subject=name, topic=name, proof=[write.request], since_ms=write.at_ms)
        else:
            advice = translatable("If the name is a typo, correct it in the producer and delete the misspelled topic.")
            self.report(write.client, text, subject=name, topic=name, proof=[write.request], severity="hint", advice=advice, setting="")

    def _withdraw(self, name: str) -> None:
        for client, topic in list(self.findings):
            if topic == name:
                del self.findings[client, topic]

    def _topics_being_read(self) -> frozenset[str]:
        """Return the topics that a running application fetches, or that a group has committed offsets for."""
        topics: set[str] = set()
        for application in self.cluster.applications.by_name.values():
            is_running = bool(application.readings) and application.is_running
            topics.update(reading.topic for reading in application.readings.values() if is_running or reading.has_commits)
        return frozenset(topics)

    def _is_input(self, topic: str, client: Client) -> bool:
        """Whether an application has received records from a topic that it does not write. A similar name is then the next stage of a
        pipeline, as with ``orders-picked`` and ``orders-packed``.
        """
        application = self.cluster.applications.by_name.get(client.application)
        if application is None or topic in application.writings:
            return False
        return any(reading.topic == topic and reading.records for reading in application.readings.values())

    def _is_written(self, topic: str, *, since_ms: float) -> bool:
        writings = (application.writings.get(topic) for application in self.cluster.applications.by_name.values())
        return any(writing is not None and writing.last_ms > since_ms for writing in writings)


DIAGNOSES: Final = (TopicByTypo,)

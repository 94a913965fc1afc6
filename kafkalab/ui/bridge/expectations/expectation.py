"""What a step in the undo history expects to find, and how the present differs from that."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final, NamedTuple

from kafkalab.ui.bridge.calls import Call, Several
from kafkalab.ui.bridge.expectations.effects import effects_of
from kafkalab.ui.bridge.expectations.subjects import Observed, Offset, Subject, topic_of
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel

DIFFERENCES_SHOWN_MAX: Final = 6


@dataclass(frozen=True, slots=True)
class Expectation:
    """The values that a step found and left. Undo expects ``after`` and sets ``before``, and Redo does the opposite."""

    before: Mapping[Subject, Any] = field(default_factory=dict)
    after: Mapping[Subject, Any] = field(default_factory=dict)
    topic_ids: Mapping[str, str] = field(default_factory=dict)
    """The ids of the subjects' topics, where known."""

    @staticmethod
    def of_value(subject: Observed, before: object, after: object) -> Expectation:
        return Expectation({subject: before}, {subject: after})

    @staticmethod
    def of_undo(undo: Call | Several, cluster: ClusterModel) -> Expectation:
        """Expect the things that a command overwrites. Complete the result with :meth:`after_command`."""
        before = effects_of(undo, cluster, {})
        topics = (cluster.topics.get(topic_of(subject) or "") for subject in before)
        return Expectation(before, before, {topic.name: topic.topic_id for topic in topics if topic is not None and topic.topic_id})

    def after_command(self, asked: Call | Several, result: object, cluster: ClusterModel) -> Expectation:
        """Add the values that the step's own command has set."""
        effects = effects_of(asked, cluster, self.before, result)
        return replace(self, after={subject: effects.get(subject, value) for subject, value in self.before.items()})

    def reversed(self) -> Expectation:
        """Return what Redo expects, in the form that Undo uses."""
        return replace(self, before=self.after, after=self.before)


ANY_STATE: Final = Expectation()
"""For a step that only arranges the window, and so has nothing to lose."""


class Difference(NamedTuple):
    """A value that has changed since a step."""

    subject: Subject
    expected: Any
    found: Any
    wanted: Any
    """What Undo or Redo would set."""


class Surprises(NamedTuple):
    """Everything that is not as a step left it."""

    differences: tuple[Difference, ...] = ()
    deleted_topics: tuple[str, ...] = ()
    recreated_topics: tuple[str, ...] = ()
    offset_moves: tuple[Difference, ...] = ()
    """Every offset that would move, whether or not it has changed."""
    is_already_done: bool = False
    """Whether everything already has the value that it would get."""
    failure: str = ""
    """Why the present state could not be read."""

    def sentences(self, cluster: ClusterModel) -> Iterator[str]:
        """Say what has changed, and what going on would do."""
        if self.failure:
            yield tr("KafkaLab could not check whether anything has changed since: {reason}").format(reason=self.failure)
        changes = [tr("The topic {topic} was deleted.").format(topic=topic) for topic in self.deleted_topics]
        changes += [tr("The topic {topic} was deleted and created again.").format(topic=topic) for topic in self.recreated_topics]
        changes += map(_difference_text, self.differences)
        yield from changes[:DIFFERENCES_SHOWN_MAX]
        if (more := len(changes) - DIFFERENCES_SHOWN_MAX) > 0:
            yield trn("There is {n} more change.", "There are {n} more changes.", more)
        counts = self.record_counts(cluster)
        if counts.repeated:
            yield trn("The group reads up to {n} record again.", "The group reads up to {n} records again.", counts.repeated)
        if counts.skipped:
            yield trn("The group skips up to {n} record.", "The group skips up to {n} records.", counts.skipped)
        if any(None in (move.found, move.wanted) for move in self.offset_moves):
            yield tr("Without a committed offset, the position depends on auto.offset.reset.")

    def record_counts(self, cluster: ClusterModel) -> RecordCounts:
        """Count the records that moving the offsets affects at most. A group without an offset may be at either end of the log."""
        repeated = 0
        skipped = 0
        for move in self.offset_moves:
            assert isinstance(move.subject, Offset)
            partition = cluster.partition(*move.subject.partition)
            ends = [] if partition is None else [partition.log_start_offset, partition.high_watermark]
            origins = ends if move.found is None else [move.found]
            targets = ends if move.wanted is None else [move.wanted]
            distances = [0, *(target - origin for origin in origins for target in targets)]
            repeated -= min(distances)
            skipped += max(distances)
        return RecordCounts(repeated, skipped)


class RecordCounts(NamedTuple):
    repeated: int
    skipped: int


NO_SURPRISES: Final = Surprises()


def compare(expectation: Expectation, found: Mapping[Subject, Any], topic_ids: Mapping[str, str]) -> Surprises:
    """Compare the present with what Undo expects.

    :param topic_ids: the present ids of the expected topics that still exist.
    """
    states = [Difference(subject, value, found[subject], expectation.before[subject]) for subject, value in expectation.after.items()]
    deleted = tuple(topic for topic in expectation.topic_ids if topic not in topic_ids)
    recreated = tuple(topic for topic, topic_id in topic_ids.items() if topic_id != expectation.topic_ids[topic])
    states = [state for state in states if topic_of(state.subject) not in deleted]
    differences = tuple(state for state in states if state.found != state.expected)
    if not (differences or deleted or recreated):
        return NO_SURPRISES
    pending = [state for state in states if state.found != state.wanted]
    moves = tuple(state for state in pending if isinstance(state.subject, Offset))
    return Surprises(differences, deleted, recreated, moves, is_already_done=not pending)


def _difference_text(difference: Difference) -> str:
    subject = difference.subject
    if subject.words is None:
        return tr("{subject}: changed since this step.").format(subject=subject.name)
    if difference.found == difference.wanted:
        text = tr("{subject}: already changed from {expected} to {found}.")
    else:
        text = tr("{subject}: changed from {expected} to {found}, and would be set to {wanted}.")
    return text.format(
        subject=subject.name,
        expected=subject.words(difference.expected),
        found=subject.words(difference.found),
        wanted=subject.words(difference.wanted),
    )

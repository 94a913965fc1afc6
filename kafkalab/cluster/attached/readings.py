"""Defines a reading: one kind of request that the poller sends to an external cluster again and again."""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass
from typing import Any, Final, NamedTuple

from kafkalab.cluster.attached.focus import Aspect, Focus
from kafkalab.cluster.attached.survey import BrokerSurvey

ANY_BROKER: Final = -1
CONTROLLER: Final = -2
"""The target of requests that only the active controller can serve. They may hang although every broker responds."""

Subjects = Mapping[str, Any]
"""The topics, groups or transactional IDs to ask about, each with what is known about it. A change makes the reading more urgent.

Worker threads read this mapping, so it must not be changed afterward.
"""


@dataclass(frozen=True, slots=True, eq=False)
class Reading:
    """One kind of request, and how to use its response."""

    subjects: Callable[[], Mapping[int, Subjects]]
    """Returns the subjects for each broker."""
    ask: Callable[[BrokerSurvey, Subjects], Any]
    """Sends the request on a worker thread, and returns the result."""
    keep: Callable[[BrokerSurvey, Subjects, Any], None]
    """Applies the result on the poller's thread."""
    _: KW_ONLY
    interval_s: float | None = None
    """How often to read it in the background, if the budget allows. None for the offsets, which are all read together."""
    aspect: Aspect | None = None
    shown: Callable[[Focus], Collection[str] | None] = lambda focus: None
    """Returns the names of the subjects that a focus includes, or None for all."""

    def jobs(self, focus: Focus | None = None) -> Iterator[Job]:
        """Yield one job for each broker, about the subjects in ``focus`` or else about all subjects."""
        if focus is not None and self.aspect not in focus.aspects:
            return
        names = None if focus is None else self.shown(focus)
        for target, subjects in self.subjects().items():
            chosen = subjects if names is None else {name: subjects[name] for name in names if name in subjects}
            if chosen:
                yield Job(self, target, chosen, is_complete=len(chosen) == len(subjects))


class Job(NamedTuple):
    """A reading of some subjects from one broker."""

    reading: Reading
    target: int
    """A broker ID, :data:`ANY_BROKER` or :data:`CONTROLLER`."""
    subjects: Subjects
    is_complete: bool
    """Whether it includes all of the broker's subjects."""

    @property
    def key(self) -> tuple[Reading, int]:
        """Identifies the job across rounds."""
        return self.reading, self.target


def shown_topics(focus: Focus) -> Collection[str] | None:
    """Return the topics in a focus."""
    return focus.topics


def shown_groups(focus: Focus) -> Collection[str] | None:
    """Return the groups in a focus."""
    return focus.groups

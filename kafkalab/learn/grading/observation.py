"""What is known about one run of a learner's program. The verdict and its cause are functions of this alone."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.learn.exercises.inputs import InputRecord
from kafkalab.learn.exercises.spec import CaseSpec, ExerciseSpec
from kafkalab.learn.grading.advice import Advice, advice_for
from kafkalab.learn.grading.comparison import Comparison
from kafkalab.learn.grading.history import Commit, History
from kafkalab.testing.audit.progress import Progress

OUTPUT_FACTOR_MAX: Final = 20
"""A run ends when it has this many output records for each input record."""
RETRYING_FACTOR_MAX: Final = 100
"""The same while one partition rejects writes. A correct program may then write its whole batch again and again."""


@dataclass(slots=True, kw_only=True)
class Observation:
    spec: ExerciseSpec
    case: CaseSpec
    inputs: Sequence[InputRecord]
    comparison: Comparison
    history: History = field(init=False)
    requests: Progress = field(default_factory=Progress)
    positions: dict[int, RecordPosition] = field(default_factory=dict)
    """Where the input records are that have been fed so far, by number."""
    fetched: set[int] = field(default_factory=set)
    """The numbers of the input records that the program has fetched."""
    committed: dict[int, int] = field(default_factory=dict)
    """The group's offset in each input partition."""
    groups: set[str] = field(default_factory=set)
    has_open_transaction: bool = False
    early_commits: dict[int, int] = field(default_factory=dict)
    """The input records that were committed but had no output when the fault struck. Maps their numbers to the committed offset."""
    late_commits: set[int] = field(default_factory=set)
    """The numbers of the input records that had output but were not committed when the program was killed or a second instance joined."""
    may_give_up: bool = False
    """Whether a write was held for so long that a program may report it as failed."""
    queue_length: int | None = None
    """How many records the producer's queue takes, if the check has shortened it."""
    is_shared: bool | None = None
    """Whether two instances have divided the partitions. None if no second instance was started."""
    fault: str = ""
    is_fault_over: bool = False
    status: int | None = None
    """The exit status, if the program has ended by itself."""
    output: str = ""
    has_own_python: bool = False
    fallback_lesson: str = ""
    """The lesson for a failure whose cause has none."""
    library: str = ""
    """The program's client library, if it was recognized."""
    startup_s: float = 0.0
    """The time until the program's first request."""
    worked_s: float = 0.0
    """The time from its first request until it had exited, or had committed its input."""

    def __post_init__(self) -> None:
        self.history = History(self.comparison, self.spec.input.topic)

    @property
    def advice(self) -> Advice:
        return advice_for(self.library)

    @property
    def is_flooded(self) -> bool:
        factor = RETRYING_FACTOR_MAX if self.has_rejected_write else OUTPUT_FACTOR_MAX
        return len(self.comparison.written) >= factor * len(self.inputs)

    @property
    def has_rejected_write(self) -> bool:
        return self.case.fault == "rejected-write" and bool(self.fault)

    @property
    def has_reported_failure(self) -> bool:
        """Whether a program that reads a file has told its caller that it could not write everything."""
        return (self.has_rejected_write or self.may_give_up) and bool(self.status) and not self.spec.is_service

    @property
    def fed(self) -> Sequence[InputRecord]:
        """The input that has been available to the program."""
        return [record for record in self.inputs if record.number in self.positions] if self.spec.is_service else self.inputs

    @property
    def missing(self) -> list[InputRecord]:
        return [record for record in self.fed if not self.comparison.has_output(record)]

    @property
    def uncommitted(self) -> list[InputRecord]:
        return [record for record in self.fed if not self.is_committed(record)] if self.spec.is_service else []

    @property
    def needs_commits(self) -> bool:
        """Whether the run lasts until all input is committed. After a fault, that matters only to see every duplicate."""
        return self.case.fault == "none" or not self.spec.output.allow_duplicates

    def committed_offset(self, record: InputRecord) -> int:
        """Return the group's offset in an input record's partition."""
        return self.committed.get(self.positions[record.number].partition, 0)

    def is_committed(self, record: InputRecord) -> bool:
        return self.positions[record.number].offset < self.committed_offset(record)

    def commit_of(self, record: InputRecord) -> Commit | None:
        return self.history.commit_of(self.positions[record.number]) if record.number in self.positions else None

    def successors(self, record: InputRecord) -> list[InputRecord]:
        """Return the records that follow an input record in its partition."""
        partition = self.positions[record.number].partition
        return [other for other in self.fed if other.number > record.number and self.positions[other.number].partition == partition]

    def note_commits(self) -> None:
        """Remember how the commits differ from the output at the moment of a fault."""
        self.early_commits = self.commits_without_output()
        self.late_commits |= {record.number for record in self.uncommitted if self.comparison.has_output(record)}

    def commits_without_output(self) -> dict[int, int]:
        return {record.number: self.committed_offset(record) for record in self.missing if self.is_committed(record)}

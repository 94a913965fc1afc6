"""The contents of an exercise's ``exercise.toml``. It is only data, so reading or checking an exercise runs none of its author's code."""

from typing import Annotated, Final, Literal

from msgspec import Meta, Struct, field

FORMAT: Final = 1

FaultName = Literal[
    "none",
    "slow-broker",
    "unreplicated-write",
    "lost-response",
    "crash-after-commit",
    "crash-before-commit",
    "second-instance",
    "rejected-write",
    "full-queue",
]
CONSUMER_FAULTS: Final = ("crash-after-commit", "crash-before-commit", "second-instance")
"""The faults that need an input topic."""
HOLDING_FAULTS: Final = ("slow-broker", "unreplicated-write", "crash-after-commit", "second-instance")
"""The faults that can hold a write until a timeout has passed."""

_Name = Annotated[str, Meta(pattern=r"\A[a-z][a-z0-9-]{0,59}\Z")]
_Topic = Annotated[str, Meta(pattern=r"\A[A-Za-z0-9][A-Za-z0-9._-]{0,99}\Z")]
_Partitions = Annotated[int, Meta(ge=1, le=12)]
_Command = Annotated[tuple[str, ...], Meta(min_length=1)]


class _Table(Struct, frozen=True, forbid_unknown_fields=True):
    """A TOML table."""


class InputSpec(_Table, frozen=True, kw_only=True):
    """The records that the program gets. Without a topic, it gets them in a file, and must exit when it is done."""

    value: str
    """A template for a JSON value."""
    key: str = "{{seq 0}}"
    records: Annotated[int, Meta(ge=6, le=1_000)] = 24
    topic: _Topic = ""
    partitions: _Partitions = 1
    group: _Topic = ""


class OutputSpec(_Table, frozen=True, kw_only=True):
    """The record that the program must write for each input record."""

    topic: _Topic
    id: str
    """The field that tells which input record an output record belongs to."""
    value: str = "@"
    """A JMESPath expression that turns an input value into the expected object."""
    partitions: _Partitions = 1
    allow_duplicates: bool = True
    ordered_by: str = ""
    """Records with the same value in this field must be in one partition, in the input's order."""
    dead_letter_topic: _Topic = ""


class CaseSpec(_Table, frozen=True, kw_only=True):
    """One run of the program."""

    name: _Name
    fault: FaultName = "none"
    malformed_record: bool = False
    every_write: bool = False
    """Whether ``crash-after-commit`` also tries the later writes of a batch."""
    first_write: bool = False
    """Whether ``rejected-write`` also rejects the very first write, when the group has no committed offset to go back to."""
    outlasts_s: Annotated[int, Meta(ge=0, le=20)] = 0
    """The longest timeout of a program's that a held write must outlast."""


class ExerciseSpec(_Table, frozen=True, kw_only=True):
    format: int
    input: InputSpec
    output: OutputSpec
    cases: Annotated[tuple[CaseSpec, ...], Meta(min_length=1, max_length=10)] = field(name="case")
    minutes: Annotated[int, Meta(ge=1, le=999)] = 15
    lesson: str = ""
    brokers: Literal[1, 3] = 1
    """With 3, partitions have different leaders, a poll spans several partitions, and a fault hits only some of them."""
    starters: dict[_Name, _Command] = field(default_factory=dict)
    """The command of each starter, by the name of the directory that has its files."""

    @property
    def is_service(self) -> bool:
        """Whether the program consumes a topic until it is stopped."""
        return bool(self.input.topic)

    @property
    def has_three_brokers(self) -> bool:
        return self.brokers == 3

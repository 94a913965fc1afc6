"""The rules that judge both local applications and the groups of an attached cluster. A caller with less evidence passes in less."""

from collections.abc import Callable, Iterable, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.applications.pace import CommitCadence, Wait
from kafkalab.analysis.telemetry.applications import Status
from kafkalab.analysis.telemetry.group_statuses import GroupCondition
from kafkalab.common.texts import translatable

_BY_URGENCY: Final[Sequence[Status | GroupCondition]] = (
    "failing",
    "stopped",
    "stuck",
    "rebalancing",
    "falling-behind",
    "waiting",
    "abandoned",
    "ok",
)
MAY_COMMIT_RARELY: Final = translatable("Its usual time between commits is unknown, so it may just commit rarely.")
MAY_BE_COLLECTING: Final = translatable("Fewer records wait than it usually commits at once, so it may be collecting a batch.")
MAY_TAKE_TURNS: Final = translatable("It has committed newer records of another partition, but it may work through them in turn.")
NOT_PROOF: Final = translatable("That alone does not make it the cause.")
MAY_COME_BACK: Final = translatable("It may have finished its work, or may come back for these records.")


def urgency(status: Status | GroupCondition, *, is_certain: bool) -> tuple[bool, bool, int]:
    """Return the key that sorts the worst verdict first. A certain problem comes before an uncertain one."""
    return status in ("waiting", "abandoned", "ok"), not is_certain, _BY_URGENCY.index(status)


class Stall(NamedTuple):
    doubt: str
    """A sentence that gives the harmless explanation. Empty if the stall is certain."""


def judge_stall(rhythm: CommitCadence, late: Sequence[Wait], *, has_proof: bool, doubt: str = "") -> Stall | None:
    """Decide whether a consumer whose records are late in one topic is stuck. Time alone never makes that certain.

    :param has_proof: whether there is evidence other than the wait, such as an unusual record at the committed offset.
    :param doubt: a harmless explanation that the caller's own evidence allows.
    """
    stalled = [wait for wait in late if wait.is_stalled]
    if has_proof or any(wait.is_certain for wait in stalled):
        doubt = ""
    elif not stalled:
        return None
    elif not rhythm.is_known:
        doubt = doubt or MAY_COMMIT_RARELY
    elif all(wait.may_be_collecting for wait in stalled):
        doubt = doubt or MAY_BE_COLLECTING
    for wait in stalled:
        wait.is_certain = not doubt
    return Stall(doubt)


class Clues(NamedTuple):
    """What speaks for one partition as the place at which a consumer stopped."""

    partition: int
    has_lag: bool
    waiting_since_ms: float
    has_unusual_record: bool = False
    is_adjacent: bool = False
    """Whether the unusual record is the first one that is not committed, or the last one that is."""
    is_committed: bool = False


def main_suspect[T](candidates: Iterable[T], clues_of: Callable[[T], Clues]) -> T:
    """Choose the partition with an unusual record, or else the one whose records have waited longest."""

    def rank(candidate: T) -> tuple[float, ...]:
        clues = clues_of(candidate)
        return (
            not clues.is_adjacent,
            not clues.has_unusual_record,
            clues.is_committed,
            not clues.has_lag,
            clues.waiting_since_ms,
            clues.partition,
        )

    return min(candidates, key=rank)

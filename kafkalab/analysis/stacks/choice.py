"""Chooses the line that explains a stall from two samples of a process. If that is unclear, it chooses none."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.stacks.threads import Activity, Role, ThreadSample
from kafkalab.analysis.telemetry.evidence import CodeLocation, StackSample

_ENTRY_FUNCTIONS: Final = ("main", "run")


class _Candidate(NamedTuple):
    sample: StackSample
    role: Role
    activity: Activity
    is_in_entry_function: bool
    has_moved: bool

    @property
    def rank(self) -> tuple[Role, Activity, Role]:
        """Weak evidence about the role counts for less than what the thread is doing."""
        return max(self.role, Role.LIKELY_CONSUMER), self.activity, self.role


def choose_sample(first: Sequence[ThreadSample], second: Sequence[ThreadSample]) -> StackSample | None:
    """Return where the consumer's own code was in both samples. The location has no source lines yet."""
    earlier = {thread.id: thread for thread in first}
    pairs = [(earlier[thread.id], thread) for thread in second if thread.id in earlier]
    healthy = [after for before, after in pairs if _is_consuming(before, after)]
    healthy_ids = {thread.id for thread in healthy}
    polling_functions = {_function_of(line) for thread in healthy for line in thread.own_lines}
    found = [_candidate(before, after, polling_functions) for before, after in pairs if after.id not in healthy_ids]
    candidates = [candidate for candidate in found if candidate and _is_plausible(candidate, has_healthy_consumer=bool(healthy))]
    if not candidates:
        return None
    best_rank = max(candidate.rank for candidate in candidates)
    samples = [candidate.sample for candidate in candidates if candidate.rank == best_rank]
    if len({sample.location for sample in samples}) > 1:
        return None
    has_one_record = len({sample.record for sample in samples}) == 1
    return samples[0] if has_one_record else samples[0]._replace(record=None)


def _is_consuming(before: ThreadSample, after: ThreadSample) -> bool:
    if before.is_polling or after.is_polling or before.positions != after.positions:
        return True
    may_have_run = not after.cpu_time or after.cpu_time != before.cpu_time
    only_passes_time = after.activity is not Activity.WORKING or before.own_lines != after.own_lines
    return after.may_be_between_polls and may_have_run and only_passes_time


def _candidate(before: ThreadSample, after: ThreadSample, polling_functions: set[tuple[str, str]]) -> _Candidate | None:
    lines = _lines_in_both(before.own_lines, after.own_lines)
    if not lines:
        return None
    has_moved = before.own_lines != after.own_lines
    role = after.role
    # The same code polls in another thread. Every main thread has the same module's frame as the tasks that it runs.
    if any(_function_of(line) in polling_functions for line in lines if line.function != "<module>"):
        role = max(role, Role.CONSUMER if after.activity > Activity.PARKED else Role.LIKELY_CONSUMER)
    sample = StackSample(
        lines[0],
        waiting_in=after.waiting_in if not has_moved and before.waiting_in == after.waiting_in else "",
        record=after.record or before.record,
        text=after.text,
    )
    is_in_entry_function = len(lines) == 1 or lines[0].function.rpartition(".")[2] in _ENTRY_FUNCTIONS
    return _Candidate(sample, role, min(before.activity, after.activity), is_in_entry_function, has_moved)


def _lines_in_both(before: Sequence[CodeLocation], after: Sequence[CodeLocation]) -> list[CodeLocation]:
    """Return the calls that have lasted from one sample to the next, innermost first. The innermost may have moved to another line."""
    lines: list[CodeLocation] = []
    for earlier, later in zip(reversed(before), reversed(after), strict=False):
        if _function_of(earlier) != _function_of(later):
            break
        lines.insert(0, later)
        if earlier.line != later.line:
            break
    return lines


def _is_plausible(candidate: _Candidate, *, has_healthy_consumer: bool) -> bool:
    if candidate.role >= Role.CONSUMER:
        return True
    is_blocked_in_work = candidate.activity is Activity.WORKING and not candidate.has_moved
    if candidate.role is Role.LIKELY_CONSUMER:
        return is_blocked_in_work or (not has_healthy_consumer and candidate.activity is not Activity.IDLE)
    if has_healthy_consumer or candidate.activity < Activity.SLEEPING:
        return False
    return is_blocked_in_work or not candidate.is_in_entry_function


def _function_of(line: CodeLocation) -> tuple[str, str]:
    return line.path, line.function

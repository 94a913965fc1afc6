"""Decides which record a Python stack is handling. A wrong record would mislead, so any doubt gives none."""

from collections.abc import Sequence
from typing import NamedTuple

from kafkalab.analysis.stacks.bindings import current_binding, loaded_names, parameters_of
from kafkalab.analysis.stacks.data_flow import Work, work_of
from kafkalab.analysis.stacks.python_code import Statement
from kafkalab.analysis.stacks.python_frames import PythonFrame, is_in_poll
from kafkalab.analysis.telemetry.evidence import RecordPosition


class _Claim(NamedTuple):
    position: RecordPosition
    stands_alone: bool
    """Whether the frame works on nothing but this record, even if its caller works on a batch."""


def held_record(frames: Sequence[PythonFrame]) -> RecordPosition | None:
    """Return the one record on which a stack's frames, innermost first, agree."""
    claims: list[_Claim] = []
    for depth, frame in enumerate(frames):
        is_native_poll = depth == 0 and frame.statement is not None and frame.statement.polls
        is_fetching = is_native_poll or (not frame.is_own and not frame.records and is_in_poll([frame]))
        found = None if is_fetching else _claims_of(frame)
        if found is None:
            # This frame may be working on several records, so only a frame further in can have picked one.
            claims = [claim for claim in claims if claim.stands_alone and claim.position not in frame.records.values()]
            break
        claims += found
    positions = {claim.position for claim in claims}
    return positions.pop() if len(positions) == 1 else None


def has_current_record(frame: PythonFrame) -> bool:
    """Whether a frame has a record or a batch that is not left over from earlier work."""
    statement = frame.statement
    return statement is not None and any(current_binding(statement, name) for name in (*frame.records, *frame.batches))


def _claims_of(frame: PythonFrame) -> list[_Claim] | None:
    """Return the records that a frame is working on, or None if it may be working on others."""
    statement = frame.statement
    if statement is None:
        return None if frame.is_own and not frame.is_expression else []
    claims = _claims_at(frame, statement)
    is_ambiguous = any(other.polls or _claims_at(frame, other) != claims for other in statement.alternatives)
    return None if is_ambiguous else claims


def _claims_at(frame: PythonFrame, statement: Statement) -> list[_Claim] | None:
    used = loaded_names(statement.node)
    if statement.shares_line or used & frame.batches:
        return None
    if frame.is_own:
        return _own_claims(frame, statement, used)
    bindings = {name: current_binding(statement, name) for name in frame.records}
    return [_Claim(frame.records[name], stands_alone=False) for name, binding in bindings.items() if binding and binding.is_argument]


def _own_claims(frame: PythonFrame, statement: Statement, used: set[str]) -> list[_Claim] | None:
    parameters = parameters_of(statement)
    # A handler may get the decoded value, and collect that.
    if not frame.records and work_of(statement.steps, parameters) is Work.ON_COLLECTION:
        return None
    claims = []
    for name, position in frame.records.items():
        binding = current_binding(statement, name)
        if binding is None:
            if name in used:
                return None
            continue
        work = work_of(binding.steps, {name})
        if work is Work.ON_COLLECTION:
            return None
        uses_other_argument = binding.is_argument and bool(used & parameters - {name})
        if work is Work.ON_INPUT:
            claims.append(_Claim(position, stands_alone=not uses_other_argument))
        elif binding.is_argument and not uses_other_argument:
            claims.append(_Claim(position, stands_alone=False))
    return claims

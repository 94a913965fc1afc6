"""Interprets the stack of a Python thread or asyncio task."""

from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.output.frames import own_location
from kafkalab.analysis.stacks.held_records import has_current_record, held_record
from kafkalab.analysis.stacks.python_code import Statement
from kafkalab.analysis.stacks.python_frames import PythonFrame, is_in_poll
from kafkalab.analysis.stacks.threads import Activity, Role, ThreadSample, stack_text

_SERVING: Final = frozenset(
    {"run", "run_app", "run_forever", "run_until_complete", "serve", "serve_forever", "mainloop", "accept", "input"}
)
_PARKING: Final = frozenset({"join", "wait", "gather", "pause", "sigwait", "Future", "create_future", "wait_for_termination"})
_QUEUE_MODULES: Final = ("queue", "asyncio.queues", "multiprocessing.queues")
_COORDINATING_PACKAGES: Final = ("threading", "asyncio", "concurrent", "multiprocessing", "anyio")


def read_python_stack(thread_id: str, frames: Sequence[PythonFrame]) -> ThreadSample:
    """Describe a stack whose frames are innermost first."""
    own = [frame for frame in frames if frame.is_own]
    if not own:
        return ThreadSample(thread_id, is_polling=is_in_poll(frames))
    depth = frames.index(own[0])
    called = frames[:depth]
    statement = own[0].statement
    if is_in_poll(called) or (statement is not None and statement.polls):
        return ThreadSample(thread_id, is_polling=True)
    if statement is None and not called and not own[0].frame.function.endswith("comp>"):
        # Without the source, this line could be confluent-kafka's poll, which has no frame.
        return ThreadSample(thread_id)
    record = held_record(frames)
    has_work = record is not None or any(map(has_current_record, own))
    polling_loops = [polls for frame in own if frame.statement for polls in frame.statement.polling_loops]
    return ThreadSample(
        thread_id,
        tuple(filter(None, (own_location([frame.frame], "python") for frame in own))),
        role=Role.HANDLER if record else _role(frames[depth:], polls=any(polling_loops)),
        activity=_activity(called, statement),
        waiting_in=_called_name(called),
        may_be_between_polls=not has_work and polling_loops[:1] == [True],
        record=record,
        positions=frozenset(position for frame in frames for position in frame.records.values()),
        text=stack_text([f'File "{frame.frame.path}", line {frame.frame.line}, in {frame.frame.function}' for frame in reversed(frames)]),
    )


def _role(callers: Sequence[PythonFrame], *, polls: bool) -> Role:
    if polls or is_in_poll([frame for frame in callers if not frame.is_own]):
        return Role.CONSUMER
    is_likely = any(frame.records or frame.batches or frame.is_kafka_library for frame in callers)
    return Role.LIKELY_CONSUMER if is_likely else Role.UNKNOWN


def _activity(called: Sequence[PythonFrame], statement: Statement | None) -> Activity:
    module = called[-1].module if called else ""
    names = {called[-1].frame.function} if called else set() if statement is None else statement.called_names
    if "sleep" in names:
        return Activity.SLEEPING
    if module == "subprocess":
        return Activity.WORKING
    if names & _SERVING or ("get" in names and module in _QUEUE_MODULES):
        return Activity.IDLE
    leaves_pool = bool(names & {"__exit__", "__aexit__"}) and module.startswith(_COORDINATING_PACKAGES)
    awaits_task = not called and statement is not None and statement.only_awaits
    return Activity.PARKED if names & _PARKING or leaves_pool or awaits_task else Activity.WORKING


def _called_name(called: Sequence[PythonFrame]) -> str:
    """Return the library function that the application has called. Decorators' wrappers have no name that it could have used."""
    names = (frame.public_name for frame in reversed(called))
    return next((name for name in names if "<" not in name), "")

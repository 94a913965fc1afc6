"""Reports an exception just before it is printed.

``logging`` and the functions of ``traceback`` all create a ``TracebackException``. That is the only place to watch for handled exceptions,
and it is not on the stack while ``logging`` looks for its caller.
"""

from __future__ import annotations

import _thread
import sys
from functools import wraps
from opcode import opname
from traceback import TracebackException
from types import FrameType, TracebackType
from typing import Any, NamedTuple

from .digests import digest
from .frames import FRAMES_MAX, FrameDescriber, callers_of, module_names
from .link import Link

CHAIN_LENGTH_MAX = 8
FIRST_PYTHON_WITH_EXACT_LINES = (3, 10)
_FORMATTING_FUNCTIONS = ("format_exception", "format_exception_only")
_GROUP: Any = module_names("builtins").get("BaseExceptionGroup")
_get_ident = _thread.get_ident
_printing_threads: set[int] = set()
"""The threads that are printing an uncaught exception. From Python 3.13, that creates a ``TracebackException`` too."""


class _Entry(NamedTuple):
    frame: FrameType
    line: int | None
    is_fresh: bool
    """False if the frame may have moved on to another record since it was at ``line``."""


def watch(link: Link) -> None:
    """Wrap the functions that print exceptions."""
    original_init = TracebackException.__init__

    @wraps(original_init)
    def init(self: TracebackException, exc_type: Any, exc_value: Any, *args: Any, **options: Any) -> None:
        original_init(self, exc_type, exc_value, *args, **options)
        if options.get("_seen") is None and _get_ident() not in _printing_threads:
            is_printed = sys._getframe(1).f_code.co_name not in _FORMATTING_FUNCTIONS
            _report(link, exc_value, self, is_printed=is_printed)

    TracebackException.__init__ = init  # type: ignore[method-assign]
    # Some libraries warn if the current hook is not the default one, so both are replaced.
    _wrap_hook(link, vars(sys), "excepthook", "__excepthook__")
    if "threading" in sys.modules:
        _wrap_hook(link, module_names("threading"), "excepthook", "__excepthook__")
    else:
        _wrap_hook(link, vars(_thread), "_excepthook", "_excepthook")


def _wrap_hook(link: Link, names: dict[str, Any], name: str, default_name: str) -> None:
    original = names[name]

    @wraps(original)
    def hook(*args: Any) -> None:
        # sys passes the type, the exception and the traceback. threading passes them as one tuple.
        is_thread = len(args) == 1
        details = args[0] if is_thread else args
        _report(link, details[1], None, is_printed=True, ends_process=not is_thread)
        _printing_threads.add(_get_ident())
        try:
            original(*args)
        finally:
            _printing_threads.discard(_get_ident())

    names[name] = hook
    if names.get(default_name) is original:
        names[default_name] = hook


def _report(link: Link, error: Any, formatted: TracebackException | None, *, is_printed: bool, ends_process: bool = False) -> None:
    try:
        if link.is_open and issubclass(type(error), BaseException) and _has_room_on_stack():
            link.report({"is_printed": is_printed, "ends_process": ends_process, "chain": _describe_chain(error, formatted)})
    except Exception:
        pass  # The program is about to print its own exception, and must not get another.


def _has_room_on_stack() -> bool:
    """Old versions of Python abort if a RecursionError is caught and the recursion continues. Native calls count too, but have no frame."""
    try:
        sys._getframe(sys.getrecursionlimit() // 3)
    except ValueError:
        return True
    return False


def _describe_chain(error: BaseException, formatted: TracebackException | None) -> list[dict[str, Any]]:
    """Describe an exception and its causes or first members, each with the whole stack on which it was raised."""
    describer = FrameDescriber()
    is_current = error is sys.exc_info()[1] or error is vars(sys).get("last_value")
    outer_stack = [_Entry(frame, frame.f_lineno, True) for frame in callers_of(sys._getframe())]
    chain = []
    for _ in range(CHAIN_LENGTH_MAX):
        stack = _stack_of(_field(error, "__traceback__"), outer_stack, is_current=is_current)
        message = _plain_message(error) if formatted is None else vars(formatted).get("_str")
        type_name = vars(type)["__name__"].__get__(type(error))
        chain.append(
            {
                "type": type_name,
                "message": digest(type_name, message) if type(message) is str else None,
                "frames": [{**describer.describe(entry.frame, entry.line), "is_fresh": entry.is_fresh} for entry in stack],
            }
        )
        context = _field(error, "__context__")
        cause = _field(error, "__cause__")
        if _GROUP is not None and issubclass(type(error), _GROUP):
            error = vars(_GROUP)["exceptions"].__get__(error)[0]
            formatted = formatted and vars(formatted)["exceptions"][0]
        elif cause is not None:
            error = cause
            formatted = formatted and formatted.__cause__
        elif context is not None and not _field(error, "__suppress_context__"):
            error = context
            formatted = formatted and formatted.__context__
        else:
            break
        is_current = error is context
        outer_stack = stack
    return chain


def _field(error: BaseException, name: str) -> Any:
    """Read one of BaseException's attributes, even if the program's class overrides it."""
    return vars(BaseException)[name].__get__(error)


def _stack_of(traceback: TracebackType | None, outer_stack: list[_Entry], *, is_current: bool) -> list[_Entry]:
    """Return a traceback's frames, innermost first. If the exception is still being handled, add the callers from ``outer_stack``."""
    if traceback is None:
        return []
    callers = []
    is_fresh = is_current
    for index, entry in enumerate(outer_stack):
        if is_current and entry.frame is traceback.tb_frame:
            callers = outer_stack[index + 1 :]
            is_fresh = entry.is_fresh
            break
    entries = []
    while traceback is not None:
        instructions = _latest_instructions(traceback)
        entries.append(_Entry(traceback.tb_frame, traceback.tb_lineno, is_fresh and not _has_wrong_line(instructions)))
        # If a saved exception is raised again, the next frame is the one that caught it earlier.
        is_fresh = instructions[-1:] != ["RAISE_VARARGS"]
        traceback = traceback.tb_next
    return [*reversed(entries), *callers][:FRAMES_MAX]


def _latest_instructions(traceback: TracebackType) -> list[str]:
    end = traceback.tb_lasti + 1
    return [opname[code] for code in traceback.tb_frame.f_code.co_code[max(0, end - 11) : end : 2]]


def _has_wrong_line(instructions: list[str]) -> bool:
    """Whether a frame is leaving a ``with`` block, which old versions of Python attribute to the block's last line."""
    if sys.version_info >= FIRST_PYTHON_WITH_EXACT_LINES:
        return False
    return "WITH_CLEANUP_START" in instructions or instructions.count("DUP_TOP") >= 2


def _plain_message(error: BaseException) -> str | None:
    """Return an exception's message, or None if that could run the program's code."""
    bases = vars(type)["__mro__"].__get__(type(error))
    definitions = [vars(type)["__dict__"].__get__(base).get("__str__") for base in bases]
    to_text = next(definition for definition in definitions if definition is not None)
    if to_text is not BaseException.__str__ and to_text is not KeyError.__str__:
        return None
    is_plain = all(type(argument) is str or type(argument) is int for argument in _field(error, "args"))
    return str(error) if is_plain else None

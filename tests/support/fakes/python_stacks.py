"""Builds the stack that the Python hook would report for a program whose running lines are marked."""

import re
from textwrap import dedent

from kafkalab.analysis.output.frames import Frame
from kafkalab.analysis.stacks.python_code import find_statement, parse_source
from kafkalab.analysis.stacks.python_frames import PythonFrame
from kafkalab.analysis.telemetry.evidence import RecordPosition

_MARK = re.compile(r"# (\d) (\S+)(.*)")


def marked_stack(program: str, *called: str) -> list[PythonFrame]:
    """Return the frames, innermost first.

    A mark such as ``# 0 charge message=7 batch=*`` gives the depth, the function, and the variables that hold a record or a batch.
    ``called`` are the library functions that the innermost line has called, innermost first.
    """
    source = dedent(program).lstrip("\n")
    module = parse_source(source.encode())
    assert module is not None
    frames = {}
    for line, text in enumerate(source.splitlines(), start=1):
        if mark := _MARK.search(text):
            variables = dict(word.split("=") for word in mark[3].split())
            frames[mark[1]] = PythonFrame(
                Frame("/shop/billing.py", line, mark[2]),
                records={name: RecordPosition("orders", 0, int(value)) for name, value in variables.items() if value != "*"},
                batches=frozenset(name for name, value in variables.items() if value == "*"),
                statement=find_statement(module, line, mark[2]),
            )
    return [*map(library_frame, called), *(frames[depth] for depth in sorted(frames))]


def library_frame(name: str) -> PythonFrame:
    module, _, function = name.rpartition(".")
    return PythonFrame(Frame(f"/venv/site-packages/{module}.py", 1, function), module=module, public_name=name)

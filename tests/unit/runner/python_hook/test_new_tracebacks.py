"""The tracebacks that Python 3.14 and 3.15 have introduced, from real processes, with and without the hook."""

import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from textwrap import dedent, indent

import pytest

from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.runner.python_hook import PythonHook
from tests.support.printed_traces import exceptions_in
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration
needs_lazy_imports = pytest.mark.skipif(sys.version_info < (3, 15), reason="needs Python 3.15 for lazy imports")

MODULES = {
    "empty": "",
    "broken": "\nRATE = int('x')",
    "unparsable": "\ndef apply(:",
    "nested": "lazy import absent\nRATE = absent.RATE",
    "forwarding": "lazy from absent import RATE",
    "wrapping": "try:\n    {}['CHF']\nexcept KeyError as error:\n    raise RuntimeError('no rate is configured') from error",
    "grouping": "\nraise ExceptionGroup('rates', [KeyError('CHF')])",
}
PROGRAM = """\
{imports}
import logging
from confluent_kafka import Message

def charge(message):
    {statement}

def consume():
    for message in [Message(topic="orders", partition=0, offset=7)]:
        try:
            charge(message)
        except Exception as error:
{handler}

consume()
"""
AT_STATEMENT = "billing.py:6"
NO_MODULE = ("ModuleNotFoundError", "No module named 'absent'")
WRAPPER = "RuntimeError: cannot bill the order"

Fail = Callable[..., PrintedException]


@pytest.fixture(params=[False, True], ids=["plain", "stacks"])
def fail(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Fail]:
    """Runs a consumer whose statement fails, and returns its only exception. The hook must know the process and the record."""
    for name, source in MODULES.items():
        (tmp_path / f"{name}.py").write_text(source, encoding="utf-8")

    def fail(imports: str, statement: str, handler: str = "raise", *, is_seen: bool = True, **variables: str) -> PrintedException:
        program = PROGRAM.format(imports=imports, statement=statement, handler=indent(handler, " " * 12))
        (tmp_path / "billing.py").write_text(program, encoding="utf-8")
        environment = os.environ | variables | (hook.environment(os.environ) if request.param else {})
        done = subprocess.run([sys.executable, "billing.py"], cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
        [exception] = map(hook.complete, exceptions_in(done.stderr))
        if request.param and is_seen:
            assert exception.pid
            assert exception.held_record == ("orders", 0, 7)
        return exception

    with closing(PythonHook(str(tmp_path))) as hook:
        yield fail


@needs_lazy_imports
@pytest.mark.parametrize(
    ("imports", "statement", "error", "place"),
    [
        ("lazy import absent", "absent.apply()", NO_MODULE, AT_STATEMENT),
        ("lazy from absent import apply", "apply()", NO_MODULE, AT_STATEMENT),
        ("__lazy_modules__ = ['absent']; import absent", "absent.apply()", NO_MODULE, AT_STATEMENT),
        ("lazy from empty import apply", "apply()", ("ImportError", "cannot import name 'apply' from 'empty'"), AT_STATEMENT),
        ("lazy import broken", "broken.RATE", ("ValueError", "invalid literal"), "broken.py:2"),
        ("lazy import nested", "nested.RATE", NO_MODULE, "nested.py:2"),
        ("lazy from forwarding import RATE", "print(RATE)", NO_MODULE, AT_STATEMENT),
        ("lazy import wrapping", "wrapping.RATE", ("KeyError", "'CHF'"), "wrapping.py:2"),
    ],
    ids=["module", "name", "listed", "missing-name", "raises", "nested", "forwarded", "own-chain"],
)
def test_a_lazy_import_fails_with_its_real_error(fail: Fail, imports: str, statement: str, error: tuple[str, str], place: str) -> None:
    exception = fail(imports, statement)

    assert exception.type == error[0]
    assert exception.message.startswith(error[1])
    assert "lazy import" not in exception.message
    assert str(exception.location) == place
    assert exception.wrapper == ("RuntimeError: no rate is configured" if "wrapping" in imports else "")
    assert not exception.is_caught


@needs_lazy_imports
@pytest.mark.parametrize(("module", "error_type"), [("unparsable", "SyntaxError"), ("grouping", "KeyError")])
@pytest.mark.parametrize("handler", ["raise", "raise RuntimeError('cannot bill the order') from error"], ids=["bare", "wrapped"])
def test_a_lazy_module_fails_like_a_plain_one(fail: Fail, module: str, error_type: str, handler: str) -> None:
    # The line that these name is not in the exception's own frames, so the hook cannot match them after a plain import either.
    exception = fail(f"lazy import {module}", f"{module}.RATE", handler, is_seen=False)

    assert exception.type == error_type
    assert str(exception.location) == f"{module}.py:2"
    assert not exception.is_caught


@needs_lazy_imports
@pytest.mark.parametrize(
    ("handler", "wrapper", "is_caught"),
    [
        ("logging.exception('failed')", "", True),
        ("raise RuntimeError('cannot bill the order') from error", WRAPPER, False),
        ("raise RuntimeError('cannot bill the order')", WRAPPER, False),
    ],
    ids=["logged", "wrapped", "wrapped-without-from"],
)
def test_a_handled_lazy_import_keeps_its_real_error(fail: Fail, handler: str, wrapper: str, is_caught: bool) -> None:
    exception = fail("lazy import absent", "absent.apply()", handler)

    assert (exception.type, exception.message) == NO_MODULE
    assert str(exception.location) == AT_STATEMENT
    assert (exception.wrapper, exception.is_caught) == (wrapper, is_caught)


@needs_lazy_imports
def test_all_imports_may_be_lazy(fail: Fail, tmp_path: Path) -> None:
    # The hook must not import these late, when the program's directory comes first in the path.
    for name in ("binascii", "json", "opcode"):
        (tmp_path / f"{name}.py").write_text("", encoding="utf-8")

    exception = fail("import absent", "absent.apply()", PYTHON_LAZY_IMPORTS="all")

    assert (exception.type, exception.message) == NO_MODULE


def test_the_notes_of_json_say_which_field_has_failed(fail: Fail) -> None:
    exception = fail("import json", "json.dumps({'seats': [object()]})", "logging.exception('failed')")

    assert exception.message.splitlines()[1:] == ["when serializing list item 0", "when serializing dict item 'seats'"]


@pytest.mark.parametrize(
    ("statement", "error_type"),
    [("import jsonn", "ModuleNotFoundError"), ("[].apend(1)", "AttributeError"), ("[].push(1)", "AttributeError"), ("mesage", "NameError")],
)
def test_a_suggestion_does_not_hide_the_record(fail: Fail, statement: str, error_type: str) -> None:
    exception = fail("", statement)

    assert (exception.type, str(exception.location)) == (error_type, AT_STATEMENT)


@pytest.mark.parametrize(
    ("imports", "statement"),
    [
        ("from concurrent import interpreters", "interpreters.create().call(eval, SOURCE, {})"),
        ("from concurrent.futures import InterpreterPoolExecutor", "InterpreterPoolExecutor().submit(eval, SOURCE, {}).result()"),
    ],
    ids=["call", "pool"],
)
@pytest.mark.parametrize(("handler", "is_caught"), [("raise", False), ("logging.exception('failed')", True)], ids=["uncaught", "logged"])
def test_an_exception_in_another_interpreter_counts_once(fail: Fail, imports: str, statement: str, handler: str, is_caught: bool) -> None:
    # The stack of the other interpreter reaches this one only as text.
    exception = fail(f"{imports}; SOURCE = '1 / 0'", statement, handler, is_seen=False)

    assert (exception.type, exception.message, exception.wrapper) == ("ZeroDivisionError", "division by zero", "")
    assert str(exception.location) == AT_STATEMENT
    assert exception.is_caught is is_caught


def test_another_interpreter_does_not_hide_the_stacks_of_the_main_one(tmp_path: Path) -> None:
    program = """\
        import threading
        from concurrent import interpreters
        from confluent_kafka import Message

        def charge(message):
            threading.Event().wait()

        other = interpreters.create()
        print(flush=True)
        charge(Message(topic="orders", partition=0, offset=7))
    """
    (tmp_path / "billing.py").write_text(dedent(program), encoding="utf-8")
    with closing(PythonHook(str(tmp_path))) as hook:
        environment = os.environ | hook.environment(os.environ)
        with subprocess.Popen([sys.executable, "billing.py"], cwd=tmp_path, env=environment, stdout=subprocess.PIPE) as process:
            try:
                assert process.stdout is not None
                process.stdout.readline()
                sample = wait_for(lambda: (found := hook.sample(process.pid)) and found.record and found, "a sample")
            finally:
                process.kill()

    assert (str(sample.location), sample.record) == ("billing.py:6", ("orders", 0, 7))

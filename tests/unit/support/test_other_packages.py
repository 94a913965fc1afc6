"""Tests that our warnings fail a test and those of other packages do not. Each case is a test in a real pytest run."""

import pytest

from tests.support.nested_pytest import failed_cases

LIBRARY = """
import socket, threading, warnings

def warn_about_itself():
    warnings.warn("old code", DeprecationWarning)

def warn_about_the_caller():
    warnings.warn("old function", DeprecationWarning, stacklevel=2)

def connect(address):
    return socket.create_connection(address)

def call(function):
    function()

def fail():
    raise ValueError

def fail_in_a_thread(target=fail):
    thread = threading.Thread(target=call, args=[target])
    thread.start()
    thread.join()

class FailsWhenDeleted:
    def __del__(self):
        fail()
"""
PREAMBLE = """
import gc, socket, warnings, pytest, library

KEPT = []

@pytest.fixture
def address():
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield server.getsockname()

def drop_in_a_cycle(opened):
    cycle = [opened]
    cycle.append(cycle)
"""
PASSING = {
    "warning": "library.warn_about_itself()",
    "dropped_socket": "drop_in_a_cycle(library.connect(address)); gc.collect()",
    "kept_socket": "KEPT.append(library.connect(address))",
    "thread": "library.fail_in_a_thread()",
    "finalizer": "library.FailsWhenDeleted()",
}
FAILING = {
    "our_warning": "warnings.warn('old code', DeprecationWarning)",
    "our_deprecated_call": "library.warn_about_the_caller()",
    "our_socket": "drop_in_a_cycle(socket.create_connection(address)); gc.collect()",
    "our_socket_collected_elsewhere": "drop_in_a_cycle(socket.create_connection(address)); library.call(gc.collect)",
    "our_file": "open(__file__)",
    "our_callback_in_a_thread": "library.fail_in_a_thread(lambda: 1 / 0)",
}

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def failed(tmp_path_factory):
    """Run all cases beside an installed package, and return whether each one failed."""
    folder = tmp_path_factory.mktemp("project")
    (folder / "library.py").write_text(LIBRARY, encoding="utf-8")
    (folder / "library-1.0.dist-info").mkdir()
    (folder / "library-1.0.dist-info" / "METADATA").write_text("Name: library\nVersion: 1.0\n", encoding="utf-8")
    (folder / "library-1.0.dist-info" / "top_level.txt").write_text("library\n", encoding="utf-8")
    cases = "".join(f"\ndef test_{name}(address):\n    {body}\n" for name, body in (PASSING | FAILING).items())
    return failed_cases(folder, PREAMBLE + cases, "tests.support.other_packages", "tests.support.leaks")


@pytest.mark.parametrize("name", PASSING)
def test_what_another_package_causes_does_not_fail_a_test(failed, name):
    assert not failed[name]


@pytest.mark.parametrize("name", FAILING)
def test_what_we_cause_fails_a_test(failed, name):
    assert failed[name]

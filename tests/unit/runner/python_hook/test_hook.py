"""The hook in real Python processes, of this version and of the oldest that it supports."""

import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from textwrap import dedent

import pytest

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine
from kafkalab.runner.python_hook import PythonHook
from tests.support.other_pythons import OLDEST_USER_PYTHON, require_python
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

RECORDS = """
from confluent_kafka import Message

def records(count):
    return [Message(topic="orders", partition=0, offset=offset) for offset in range(count)]
"""
STAND_IN_CLIENT = """
class Message:
    def __init__(self, topic, partition, offset):
        self.topic = lambda: topic
        self.partition = lambda: partition
        self.offset = lambda: offset
        self.error = self.latency = lambda: None
"""
FAILURES = """
    import logging, sys, threading, traceback
    from fetched import records

    logging.basicConfig(format="%(levelname)s %(funcName)s:%(lineno)d %(message)s")

    class Trap:
        def __getattribute__(self, name):
            print("the hook has run the program's code")

    def charge(amount, trap=Trap()):
        if amount % 2:
            raise ValueError("odd")

    def logged():
        for message in records(4):
            try:
                charge(message.offset())
            except ValueError:
                dead_letter_header = traceback.format_exc()
                logging.exception("failed")

    def saved():
        errors = []
        for message in records(3):
            try:
                1 / (message.offset() - 1)
            except ZeroDivisionError as error:
                errors.append(error)
        logging.error("later", exc_info=errors[0])
        return errors[0]

    def raised_later():
        try:
            raise saved()
        except ZeroDivisionError:
            traceback.print_exc()

    def in_transaction():
        class Transaction:
            def __enter__(self):
                pass
            def __exit__(self, *details):
                raise OSError("commit")
        with Transaction():
            for message in records(3):
                str(message.offset())

    def in_thread():
        for message in records(9)[5:]:
            charge(message.offset())

    logged()
    raised_later()
    for target in (in_transaction, in_thread):
        thread = threading.Thread(target=target, name="worker")
        thread.start()
        thread.join()
    for message in records(9)[7:]:
        try:
            {}[message.offset()]
        except KeyError as error:
            raise RuntimeError("unknown") from error
"""


@pytest.fixture
def hook(tmp_path: Path) -> Iterator[PythonHook]:
    (tmp_path / "fetched.py").write_text(RECORDS, encoding="utf-8")
    with closing(PythonHook(str(tmp_path))) as hook:
        yield hook


@pytest.fixture(params=["current", "oldest"])
def python(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    if request.param == "current":
        return sys.executable
    # That Python does not have our packages.
    client = tmp_path / "confluent_kafka"
    client.mkdir()
    (client / "__init__.py").write_text("from .cimpl import Message", encoding="utf-8")
    (client / "cimpl.py").write_text(STAND_IN_CLIENT, encoding="utf-8")
    return require_python(OLDEST_USER_PYTHON)


def write(python: str, directory: Path, program: str) -> list[str]:
    (directory / "billing.py").write_text(dedent(program).lstrip("\n"), encoding="utf-8")
    # In Python 3.8's development mode, every forked child crashes at its exit.
    checks = ["-X", "dev"] if python == sys.executable else ["-W", "default"]
    return [python, *checks, str(directory / "billing.py")]


def run(command: list[str], hook: PythonHook | None, **variables: str) -> tuple[int, str, str]:
    inherited = os.environ | variables
    done = subprocess.run(command, env=inherited | (hook.environment(inherited) if hook else {}), capture_output=True, text=True)
    return done.returncode, done.stdout, done.stderr


def exceptions_in(output: str, hook: PythonHook) -> list[PrintedException]:
    reader = ExceptionReader()
    found = [each for line in output.splitlines() for each in reader.feed(OutputLine(0, line))] + reader.flush()
    return [hook.complete(each.exception) for each in found]


def test_names_the_records_of_exceptions_and_changes_no_output(python: str, tmp_path: Path, hook: PythonHook) -> None:
    command = write(python, tmp_path, FAILURES)

    status, stdout, stderr = run(command, hook)
    exceptions = exceptions_in(stderr, hook)

    assert (status, stdout, stderr) == run(command, None)
    assert [(each.type, each.held_record and each.held_record.offset) for each in exceptions] == [
        ("ValueError", 1),
        ("ValueError", 3),
        ("ZeroDivisionError", None),
        ("ZeroDivisionError", None),
        ("OSError", None),
        ("ValueError", 5),
        ("KeyError", 7),
    ]
    assert all(each.pid for each in exceptions)


@pytest.mark.parametrize(("handler", "is_caught"), [("raise", False), ("traceback.print_exc()", True)])
def test_knows_an_uncaught_exception_that_follows_a_logged_error(
    python: str, tmp_path: Path, hook: PythonHook, handler: str, is_caught: bool
) -> None:
    program = f"""
        import logging, traceback

        logging.error("Coordinator request failed")
        try:
            1 / 0
        except ZeroDivisionError:
            {handler}
    """

    _, _, stderr = run(write(python, tmp_path, program), hook)
    [exception] = exceptions_in(stderr, hook)

    assert exception.is_caught is is_caught


@pytest.mark.parametrize("method", ["spawn"] if sys.platform == "win32" else ["spawn", "fork"])
def test_works_in_child_processes_without_a_warning(python: str, tmp_path: Path, hook: PythonHook, method: str) -> None:
    program = f"""
        import multiprocessing
        from fetched import records

        def work():
            for message in records(3):
                1 / (message.offset() - 2)

        if __name__ == "__main__":
            child = multiprocessing.get_context("{method}").Process(target=work)
            child.start()
            child.join()
            print(child.pid)
    """

    _, stdout, stderr = run(write(python, tmp_path, program), hook)
    [exception] = exceptions_in(stderr, hook)

    assert exception.pid == int(stdout)
    assert exception.held_record == ("orders", 0, 2)
    assert "fork()" not in stderr


def test_names_the_argument_of_a_task_whose_exception_is_logged_later(python: str, tmp_path: Path, hook: PythonHook) -> None:
    program = """
        import asyncio, logging
        from fetched import records

        async def handle(message):
            1 / (message.offset() - 1)

        async def main():
            for error in await asyncio.gather(*map(handle, records(3)), return_exceptions=True):
                if error:
                    logging.error("failed", exc_info=error)

        asyncio.run(main())
    """

    _, _, stderr = run(write(python, tmp_path, program), hook)

    assert [exception.held_record for exception in exceptions_in(stderr, hook)] == [("orders", 0, 1)]


@pytest.mark.parametrize(
    "ending", ["raise", "traceback.print_exc(); break", "print(traceback.format_exc(), file=sys.stderr); break"], ids=lambda text: text[:9]
)
def test_an_equal_exception_that_went_to_a_file_is_not_taken_for_the_last(
    python: str, tmp_path: Path, hook: PythonHook, ending: str
) -> None:
    program = f"""
        import logging, os, sys, traceback
        from fetched import records

        logging.basicConfig(filename=os.devnull)

        for message in records(4):
            try:
                1 / (message.offset() % 2 - 1)
            except ZeroDivisionError:
                if message.offset() == 3:
                    {ending}
                logging.exception("skipped")
    """

    _, _, stderr = run(write(python, tmp_path, program), hook)

    assert [exception.last_held_record for exception in exceptions_in(stderr, hook)] == [("orders", 0, 3)]


def test_a_worker_that_fails_after_the_crash_is_not_taken_for_it(python: str, tmp_path: Path, hook: PythonHook) -> None:
    program = """
        import logging, os, threading
        from fetched import records

        logging.basicConfig(filename=os.devnull)

        def handle(message):
            1 / (message.offset() % 2 - 1)

        def work(message):
            threading.main_thread().join()
            try:
                handle(message)
            except ZeroDivisionError:
                logging.exception("skipped")

        threading.Thread(target=work, args=(records(4)[3],)).start()
        handle(records(4)[1])
    """

    _, _, stderr = run(write(python, tmp_path, program), hook)

    assert [exception.last_held_record for exception in exceptions_in(stderr, hook)] == [("orders", 0, 1)]


def test_locates_a_hung_task(python: str, tmp_path: Path, hook: PythonHook) -> None:
    program = """
        import asyncio
        from fetched import records

        async def charge(amount):
            await asyncio.Semaphore(amount < 2).acquire()

        async def consume():
            for message in records(3):
                await charge(message.offset())

        async def main():
            await asyncio.gather(consume(), asyncio.sleep(1000))

        asyncio.run(main())
    """
    with subprocess.Popen(write(python, tmp_path, program), env=os.environ | hook.environment(os.environ)) as process:
        try:
            sample = wait_for(lambda: (found := hook.sample(process.pid)) and found.record and found, "a sample")
        finally:
            process.kill()

    assert str(sample.location) == "billing.py:5"
    assert sample.location.statement.endswith(".acquire()")
    assert sample.waiting_in.endswith("acquire")
    assert sample.record == ("orders", 0, 2)


def test_runs_the_sitecustomize_that_it_hides(python: str, tmp_path: Path, hook: PythonHook) -> None:
    (tmp_path / "sitecustomize.py").write_text("NAME = 'own'", encoding="utf-8")
    command = write(python, tmp_path, "import sitecustomize, sys; print(sitecustomize.NAME, sys.path)")

    assert run(command, hook, PYTHONPATH=str(tmp_path)) == run(command, None, PYTHONPATH=str(tmp_path))


@pytest.mark.skipif(not hasattr(os, "fork"), reason="needs fork")
def test_the_sampling_thread_runs_before_the_program_can_end(python: str, tmp_path: Path, hook: PythonHook) -> None:
    # Nothing else runs between the hook and the first line of a forked child.
    program = """
        import os, sys
        if os.fork():
            os.wait()
        else:
            print(len(sys._current_frames()))
    """
    assert run(write(python, tmp_path, program), hook) == (0, "2\n", "")


def test_a_program_continues_when_kafkalab_has_gone(python: str, tmp_path: Path, hook: PythonHook) -> None:
    program = """
        import signal, traceback
        if hasattr(signal, "SIGPIPE"):
            signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        print(flush=True)
        input()
        for _ in range(20):
            try:
                1 / 0
            except ZeroDivisionError:
                traceback.format_exc()
    """
    pipe = subprocess.PIPE
    environment = os.environ | hook.environment(os.environ)
    with subprocess.Popen(write(python, tmp_path, program), env=environment, stdin=pipe, stdout=pipe, stderr=pipe) as process:
        assert process.stdout is not None
        process.stdout.readline()
        hook.close()
        _, stderr = process.communicate(b"\n")

    assert process.returncode == 0
    assert stderr == b""


@pytest.mark.parametrize("greeting", [b'{"secret": "guess", "purpose": "samples", "pid": 1, "started_s": 0}\n', b"\xff\n", b"x" * 2_000])
def test_closes_a_connection_without_the_secret(hook: PythonHook, greeting: bytes) -> None:
    port = hook.environment({})["KAFKALAB_PYTHON_HOOK"].partition(":")[0]
    with socket.create_connection(("127.0.0.1", int(port))) as connection:
        connection.sendall(greeting)

        assert connection.recv(1) == b""

"""Tests for ``kafkalab run`` and the app's runs, with real processes and one cluster."""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Any

import psutil
import pytest
from typer.testing import CliRunner

from kafkalab import HostError, Lab
from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.cli.main import commands
from kafkalab.cli.run import why_none_connected
from kafkalab.runner.background import BackgroundRuns
from tests.support.processes import has_ended
from tests.support.waiting import WAIT_S, wait_for

posix = pytest.mark.skipif(sys.platform == "win32", reason="POSIX terminals and signals")

# The wrapper exits at once on SIGTERM, and its child takes a moment to close.
WRAPPER = """
import subprocess, sys
subprocess.run([sys.executable, "-c", '''
import os, signal, sys, time
def close(number, frame):
    time.sleep(0.3)
    sys.exit("closed")
signal.signal(signal.SIGTERM, close)
print("child", os.getpid())
time.sleep(600)
'''])
"""
INTERACTIVE = """
import os, signal, sys, time
signal.signal(signal.SIGWINCH, lambda *_: os.write(1, b"columns %d\\n" % os.get_terminal_size().columns))
print("\\x1b[31mred\\x1b[0m", sys.stdout.isatty(), sys.stderr.isatty(), os.get_terminal_size().columns)
answer = input("Number? ")
import pdb; pdb.Pdb(nosigint=True).set_trace()
try:
    print("sleeping")
    for _ in range(6000):
        time.sleep(0.1)
except KeyboardInterrupt:
    sys.exit(3)
"""
# Like npm, this launcher has a title of its own, and waits for its script.
TITLED_LAUNCHER = """
trap 'touch launcher-signaled' TERM
"$1" child.py &
wait
wait
"""
STARTS_DAEMON = """
import subprocess, sys
subprocess.Popen([sys.executable, "-c", "input(); print('late')"], start_new_session=True)
"""


@contextmanager
def running(lab: Lab, script: Path, source: str, *, launcher: tuple[str, ...] = (), **streams: Any) -> Iterator[subprocess.Popen[bytes]]:
    script.write_text(source, encoding="utf-8")
    command = [*launcher, sys.executable, "-m", "kafkalab", "run", "--", sys.executable, script.name]
    environment = {**os.environ, "KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token}
    streams = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **streams}
    with subprocess.Popen(command, env=environment, cwd=script.parent, **streams) as process:
        try:
            yield process
        finally:
            process.kill()


def run_of(lab: Lab, key: str, state: str) -> Run:
    return wait_for(lambda: next((run for run in lab.runs() if key in (run.id, run.name) and run.state == state), None), f"{key} {state}")


def texts(lab: Lab, app: str) -> list[str]:
    return [line.text for line in lab.output(app)]


def child_pid(lab: Lab, app: str, start: int = 1) -> int:
    def pids() -> list[int]:
        return [int(text.split()[1]) for text in texts(lab, app) if text.startswith("child")]

    wait_for(lambda: len(pids()) == start, "the child has started")
    wait_for(lambda: any(pids()[-1] in run.pids for run in lab.runs()), "the child is listed")
    return pids()[-1]


@pytest.mark.integration
def test_output_is_passed_on_unchanged_and_reported(lab: Lab, tmp_path: Path) -> None:
    source = "import os\nos.write(1, b'\\xff\\r\\x1b[1m' + os.environ['KAFKA_BOOTSTRAP_SERVERS'].encode())\n{}['CHF']\n"
    # The summary needs capture, so the command has to turn it on.
    lab.capture(0)
    with running(lab, tmp_path / "crash.py", source) as process:
        out, err = process.communicate(timeout=WAIT_S)
    assert process.returncode == 1
    assert out == b"\xff\r\x1b[1m" + lab.bootstrap_servers.encode()
    assert b"crash.py:3" in err.partition(b"kafkalab run:")[2]
    assert [line.text for line in lab.output("crash.py") if line.stream == "stdout"] == [lab.bootstrap_servers]
    assert not run_of(lab, "crash.py", "exited").can_restart


@pytest.mark.integration
@posix
def test_a_program_is_stopped_with_its_children_and_started_again(lab: Lab, tmp_path: Path) -> None:
    with running(lab, tmp_path / "wrapper.py", WRAPPER) as process:
        run_of(lab, "wrapper.py", "running")
        first = child_pid(lab, "wrapper.py")
        lab.stop_application("wrapper.py")
        assert has_ended(first)
        assert texts(lab, "wrapper.py")[-1] == "closed"
        assert b"Waiting for Start" in process.stderr.readline() + process.stderr.readline()
        lab.start_application("wrapper.py")
        second = child_pid(lab, "wrapper.py", start=2)
        process.kill()
        wait_for(lambda: has_ended(second), "the child of a killed runner has ended")


class Terminal:
    """A pseudo-terminal, and everything that it has shown."""

    def __init__(self) -> None:
        self.keyboard, self.device = os.openpty()
        os.set_blocking(self.keyboard, False)
        self.shown = b""

    def resize(self, columns: int) -> None:
        import termios

        termios.tcsetwinsize(self.keyboard, (24, columns))

    def expect(self, text: bytes, *, then_type: bytes = b"") -> None:
        def is_shown() -> bool:
            with suppress(BlockingIOError):
                self.shown += os.read(self.keyboard, 65_536)
            return text in self.shown

        wait_for(is_shown, repr(text))
        os.write(self.keyboard, then_type)

    def close(self) -> None:
        os.close(self.keyboard)
        os.close(self.device)


@pytest.mark.integration
@posix
def test_a_program_keeps_its_terminal(lab: Lab, tmp_path: Path) -> None:
    login = (sys.executable, "-c", "import os, sys; os.login_tty(os.dup(0)); os.execv(sys.argv[1], sys.argv[1:])")
    with closing(Terminal()) as terminal:
        terminal.resize(101)
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), terminal.device)
        with running(lab, tmp_path / "asks.py", INTERACTIVE, launcher=login, **streams) as process:
            terminal.expect(b"\x1b[31mred\x1b[0m True True 101\r\nNumber? ", then_type=b"21\n")
            terminal.expect(b"(Pdb) ", then_type=b"p int(answer) * 2\n")
            terminal.expect(b"42\r\n", then_type=b"c\n")
            terminal.expect(b"sleeping")
            terminal.resize(77)
            terminal.expect(b"columns 77", then_type=b"\x03")
            terminal.expect(b"kafkalab run: ")
            assert process.wait(WAIT_S) == 3
    assert texts(lab, "asks.py")[0] == "red True True 101"


@pytest.mark.integration
@posix
def test_a_closed_pipe_reaches_the_program(lab: Lab, tmp_path: Path) -> None:
    source = "import signal\nsignal.signal(signal.SIGPIPE, signal.SIG_DFL)\nwhile True: print('y')"
    with running(lab, tmp_path / "yes.py", source) as process:
        process.stdout.readline()
        process.stdout.close()
        assert process.wait(WAIT_S) == 128 + signal.SIGPIPE


@pytest.mark.integration
@posix
def test_a_daemon_neither_delays_the_exit_nor_loses_its_output(lab: Lab, tmp_path: Path) -> None:
    with running(lab, tmp_path / "starter.py", STARTS_DAEMON) as process:
        assert process.wait(WAIT_S) == 0
        assert process.communicate(b"\n", WAIT_S)[0] == b"late\n"


@pytest.mark.integration
def test_the_apps_program_is_restarted_and_ends_with_the_app(lab: Lab, background: BackgroundRuns, tmp_path: Path) -> None:
    run_id = background.start([sys.executable, "-c", WRAPPER], str(tmp_path), {})
    run_of(lab, run_id, "running")
    first = child_pid(lab, run_id)
    lab.restart_application(run_id)
    assert has_ended(first)
    second = child_pid(lab, run_id, start=2)
    runner = psutil.Process(run_of(lab, run_id, "running").pid).ppid()
    background.close()
    wait_for(lambda: has_ended(second), "the program has ended")
    assert has_ended(runner)
    assert not run_of(lab, run_id, "stopped").can_restart


@pytest.mark.integration
def test_a_command_that_cannot_start_can_be_tried_again(lab: Lab, background: BackgroundRuns, tmp_path: Path) -> None:
    directory = tmp_path / "project"
    run_id = background.start([sys.executable, "-c", "import os; print(os.environ['BROKERS'])"], str(directory), {"BROKERS": "{bootstrap}"})
    assert str(directory) in run_of(lab, run_id, "exited").failure
    with pytest.raises(HostError, match="Cannot use the directory"):
        lab.start_application(run_id)
    directory.mkdir()
    lab.start_application(run_id)
    assert run_of(lab, run_id, "exited").exit_status == 0
    assert texts(lab, run_id) == [lab.bootstrap_servers]


@pytest.mark.integration
def test_a_log_file_is_followed(lab: Lab, background: BackgroundRuns, tmp_path: Path) -> None:
    run_id = background.follow("shipping", "app.log", str(tmp_path))
    assert "does not exist yet" in run_of(lab, run_id, "running").failure
    (tmp_path / "app.log").write_bytes("배송\r\n".encode("utf-16"))
    wait_for(lambda: texts(lab, "shipping") == ["배송"], "the line is reported")
    background.remove(run_id)
    assert run_of(lab, run_id, "stopped").failure == ""


@pytest.mark.parametrize(
    ("arguments", "status", "message"),
    [
        ([], 2, "The command is missing"),
        (["--log", "app.log"], 2, "go together"),
        (["--log", "app.log", "--app", "billing", "--", "python"], 2, "only follows a file"),
        (["--log", ".", "--app", "billing"], 2, "not a regular file"),
        (["--", "no-such-command"], 127, "was not found"),
        (["--lab", "no-such-lab", "--", sys.executable], 125, "No cluster"),
    ],
)
def test_errors_are_named_before_anything_starts(arguments: list[str], status: int, message: str) -> None:
    done = CliRunner().invoke(commands, ["run", *arguments])
    assert done.exit_code == status
    assert message in done.output


@pytest.mark.parametrize(
    ("known_by", "started_ms", "is_named"), [("client-id", 200, True), ("client-id", 50, False), ("process", 200, False)]
)
def test_a_new_client_without_a_process_may_be_the_command(known_by: Any, started_ms: float, is_named: bool) -> None:
    other = ApplicationSummary(name="rdkafka", instances=(InstanceSummary("127.0.0.1", started_ms, known_by=known_by),))
    assert ("rdkafka" in why_none_connected([other], since_ms=100)) is is_named


@pytest.mark.integration
def test_a_program_that_fails_without_a_stack_trace_is_listed_with_its_error(lab: Lab, tmp_path: Path) -> None:
    with running(lab, tmp_path / "unconfigured.py", "raise SystemExit('DATABASE_URL is not set')") as process:
        process.communicate(timeout=WAIT_S)
    (summary,) = lab.applications("unconfigured.py")
    assert [each.latest.message for each in summary.exceptions] == ["DATABASE_URL is not set"]


@pytest.mark.integration
@posix
@pytest.mark.parametrize(
    ("title", "is_signaled"),
    [
        ("npm start", False),
        ("/opt/yarn-4.13.0.cjs", False),
        ("/opt/uv", False),
        ("bun run start", False),
        ("npm-watch", True),
        ("uvicorn", True),
        ("bun run app.ts", True),
    ],
)
def test_a_stop_spares_a_launcher_that_would_repeat_the_signal(lab: Lab, tmp_path: Path, title: str, is_signaled: bool) -> None:
    (tmp_path / "launcher.sh").write_text(TITLED_LAUNCHER, encoding="utf-8")
    (tmp_path / "child.py").write_text("import time; print('ready', flush=True); time.sleep(600)", encoding="utf-8")
    source = f"import os, sys; os.execvp('bash', [{title!r}, 'launcher.sh', sys.executable])"
    script = tmp_path / "titled.py"
    with running(lab, script, source) as process:
        assert process.stdout is not None
        assert process.stdout.readline() == b"ready\n"
        run = wait_for(lambda: next((run for run in lab.runs() if run.directory == str(tmp_path)), None), "the run")
        lab.stop_application(run.id)
        run_of(lab, run.id, "stopped")
    assert (tmp_path / "launcher-signaled").exists() is is_signaled

"""Runs a table of programs directly, under ``exec`` and under ``run``. The only differences are those that the manual lists."""

import os
import shutil
import signal
import sys
from collections.abc import Callable
from typing import NamedTuple

import pytest

from kafkalab.analysis.telemetry.runs import KILL_NOTICES
from kafkalab.runner.runner import LEFTOVERS_NOTICE
from tests.support.shell_job import NOTE, ShellJob

pytestmark = [pytest.mark.integration, pytest.mark.skipif(sys.platform == "win32", reason="POSIX terminals and signals")]

WRAPPERS = {"exec": ["exec", "--combined", "--no-control"], "run": ["run"]}
WITH_KEYBOARD = ("terminal", "pipe", "file")
EVERYWHERE = (*WITH_KEYBOARD, "ci")


class Case(NamedTuple):
    source: str
    journal: list[str]
    """What the program notes when it runs directly. This shows that the case does what it is meant to."""
    outputs: tuple[str, ...] = EVERYWHERE
    drive: Callable[[ShellJob], None] = lambda job: None
    cleaned_up: frozenset[str] = frozenset()
    """The processes that KafkaLab ends on purpose."""
    script: str = ""
    """A shell script that has the whole command as its arguments."""
    needs: str = ""


def types(keys):
    def drive(job):
        job.expect("ready")
        job.type(keys)

    return drive


def answer_prompts(job):
    job.expect_output(b"Name? ")
    job.type("한x\x7f\r".encode())
    job.expect_output(b"Password? ")
    job.type(b"hunter2\r")


def send_signals(job):
    job.expect("ready")
    for name in ("SIGUSR1", "SIGUSR2", "SIGTERM"):
        job.send(getattr(signal, name))
        job.expect(name)


def press_signal_keys(job):
    types(b"\x1c")(job)
    job.expect("SIGQUIT")
    job.expect_output(b"^\\")
    job.type(b"\x03")
    job.expect("SIGINT")
    job.send(signal.SIGTERM)


def interrupt_four_times(job):
    for number in range(4):
        job.expect(f"prompt {number}")
        job.type(b"\x03")
    job.expect("last prompt")
    job.type(b"q")


def suspend_and_type(job):
    types(b"\x1a")(job)
    job.expect("continued")
    job.type(b"after\r")


def resize(job):
    job.expect("ready")
    job.resize(57)


def quit_pager(job):
    job.expect_output(b"PROMPT")
    job.type(b"q")


def control_jobs(job):
    job.expect_output(b"1> ")
    job.type(b"PS1=2\\>; sh -c 'echo ready >> journal; exec cat'\r")
    job.expect("ready")
    job.expect_output(b"cat'\r\n")
    job.type(b"\x1a")
    job.expect_output(b"2>")
    job.type(b"jobs -s | wc -l | tr -d ' ' >> journal; exec true\r")


BYTES = r"""
os.write(1, bytes(range(256)) + b"\r\n" * 5_000 + b"line\n" * 5_000)
os.write(2, b"\x1b[31mno line break")
os.write(9, b"descriptor 9\n")
print([(os.isatty(each), oct(os.fstat(each).st_mode >> 12)) for each in range(3)])
sys.exit(7)
"""
FAILED_WRITE = """
try:
    os.write(1, b"report")
except OSError:
    note("failed")
    sys.exit(1)
"""
PROMPTS = """
import getpass
with open("/dev/tty", "w") as terminal:
    terminal.write("Name? ")
note(sys.stdin.buffer.readline().hex(), getpass.getpass("Password? "))
"""
SIGNALS = """
def on_signal(number, frame):
    note(signal.Signals(number).name)
    if number == signal.SIGTERM:
        signal.signal(number, signal.SIG_DFL)
        os.kill(os.getpid(), number)
for number in (signal.SIGUSR1, signal.SIGUSR2, signal.SIGQUIT, signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
    signal.signal(number, on_signal)
note("ready")
idle()
"""
SUSPENDS = """
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGCONT])
note("ready")
signal.sigwait([signal.SIGCONT])
note("continued")
note(input())
"""
RESIZES = """
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGWINCH])
note("ready")
signal.sigwait([signal.SIGWINCH])
note(os.get_terminal_size().columns)
"""
RAW_KEYS = """
import tty
before = termios.tcgetattr(2)
tty.setraw(2)
note("ready")
note(open(os.ttyname(2), "rb").read(4).hex())
termios.tcsetattr(2, termios.TCSANOW, before)
"""
LINE_EDITOR = """
import tty
before = termios.tcgetattr(0)
tty.setcbreak(0)
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
for number in range(4):
    note("prompt", number)
    signal.sigwait([signal.SIGINT])
# The terminal sends the signal before it decides whether to echo the key, so echo must stay off until another key has arrived.
note("last prompt")
os.read(0, 1)
termios.tcsetattr(0, termios.TCSANOW, before)
"""
# As with Yarn, the launcher exits at once on Ctrl+C. Any further signal would end the service before it has closed.
LAUNCHER = """
if os.fork():
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    note("launched")
    idle()
try:
    while not os.path.getsize("journal"):
        time.sleep(0.01)
    note("ready")
    idle()
except KeyboardInterrupt:
    time.sleep(1.5)
    print("closing", flush=True)
    note("closed")
"""
LEAVES_PROCESSES = """
for name in ("worker", "daemon"):
    read_end, write_end = os.pipe()
    if not os.fork():
        if name == "daemon":
            os.setsid()
        register(name)
        os.write(write_end, b".")
        idle()
    os.read(read_end, 1)
"""
INTERRUPTED = "signal.signal(signal.SIGINT, signal.SIG_DFL); note('ready'); idle()"
LESS = "os.execlp('less', 'less', '-PsPROMPT'%s)"
NODE = """os.execlp("node", "node", "-e", "console.log('x'.repeat(3e6)); process.exit(0)")"""
BASH = "os.environ['PS1'] = '1> '; os.execlp('bash', 'bash', '--norc', '--noediting', '+o', 'history')"

CASES = {
    "bytes": Case(BYTES, ["descriptor 9"]),
    "exit before flush": Case(NODE, [], ("file",), needs="node"),
    "failed write": Case(FAILED_WRITE, ["failed"], ("full disk", "closed pipe") if sys.platform == "linux" else ()),
    "prompts": Case(PROMPTS, ["ed959c0a hunter2"], WITH_KEYBOARD, answer_prompts),
    "end of input": Case("note('ready'); note(sys.stdin.read().split())", ["ready", "['a', 'b']"], ("terminal",), types(b"a\rb\r\x04")),
    "signals": Case(SIGNALS, ["ready", "SIGUSR1", "SIGUSR2", "SIGTERM"], EVERYWHERE, send_signals),
    "signal keys": Case(SIGNALS, ["ready", "SIGQUIT", "SIGINT", "SIGTERM"], ("terminal", "pipe"), press_signal_keys),
    "suspend": Case(
        SUSPENDS, ["ready", "suspended with the shell's modes: True", "continued", "after"], ("terminal", "pipe"), suspend_and_type
    ),
    "resize": Case(RESIZES, ["ready", "57"], ("terminal",), resize),
    "raw keys": Case(RAW_KEYS, ["ready", "031a130d"], ("terminal",), types(b"\x03\x1a\x13\r")),
    "pager": Case(LESS % ", 'program.py'", [], ("terminal",), quit_pager, needs="less"),
    "pager for stdin": Case(LESS % "", [], ("terminal",), quit_pager, script='seq 100 | "$@"', needs="less"),
    "job control": Case(BASH, ["ready", "1"], ("terminal",), control_jobs, needs="bash"),
    "launcher": Case(LAUNCHER, ["launched", "ready", "closed"], WITH_KEYBOARD, types(b"\x03")),
    "script": Case(INTERRUPTED, ["ready", "trapped"], ("terminal",), types(b"\x03"), script="trap 'echo trapped >&9' INT; \"$@\""),
    "loop": Case(INTERRUPTED, ["ready"], ("terminal", "pipe"), types(b"\x03"), script='"$@"; echo continued >&9', needs="bash"),
    "line editor": Case(LINE_EDITOR, [*(f"prompt {number}" for number in range(4)), "last prompt"], ("terminal",), interrupt_four_times),
    "leftovers": Case(LEAVES_PROCESSES, [], cleaned_up=frozenset({"worker"})),
}


def environment_for(lab):
    variables = {"KAFKALAB_URL": lab.control_url, "KAFKALAB_TOKEN": lab.control_token, "TERM": "xterm", "LESS": "", "LESSHISTFILE": "-"}
    return os.environ | variables


def outcome_of(case, wrapper, output, lab, directory):
    directory.mkdir()
    (directory / "program.py").write_text(NOTE + case.source, encoding="utf-8")
    command = [sys.executable, "-S", "program.py"]
    if wrapper:
        command = [sys.executable, "-m", "kafkalab", *WRAPPERS[wrapper], "--quiet", "--", *command]
    if case.script:
        command = ["bash" if case.needs == "bash" else "sh", "-c", case.script, "sh", *command]
    with ShellJob(command, directory, environment_for(lab), output) as job:
        case.drive(job)
        return job.outcome(*case.journal[-1:])


@pytest.mark.parametrize("wrapper", WRAPPERS)
@pytest.mark.parametrize(("name", "output"), [(name, output) for name, case in CASES.items() for output in case.outputs])
def test_a_program_behaves_as_it_does_without_kafkalab(lab, tmp_path, name, output, wrapper):
    case = CASES[name]
    if case.needs and not shutil.which(case.needs):
        pytest.skip(f"{case.needs} is not installed")
    direct = outcome_of(case, None, output, lab, tmp_path / "direct")
    assert direct.journal == case.journal
    assert direct.survivors >= case.cleaned_up
    assert outcome_of(case, wrapper, output, lab, tmp_path / wrapper) == direct._replace(survivors=direct.survivors - case.cleaned_up)


@pytest.mark.parametrize("wrapper", WRAPPERS)
@pytest.mark.parametrize("output", ["terminal", "pipe"])
def test_a_program_gets_its_name_as_it_was_typed(lab, tmp_path, wrapper, output):
    command = [sys.executable, "-m", "kafkalab", *WRAPPERS[wrapper], "--", "sh", "-c", "echo $0 >&9"]
    with ShellJob(command, tmp_path, environment_for(lab), output) as job:
        assert job.outcome().journal == ["sh"]


@pytest.mark.parametrize("wrapper", WRAPPERS)
@pytest.mark.parametrize(("script", "is_reported"), [("nohup sleep 600 &", True), ("true", False)])
def test_stopped_leftovers_are_reported(lab, tmp_path, wrapper, script, is_reported):
    command = [sys.executable, "-m", "kafkalab", *WRAPPERS[wrapper], "--", "sh", "-c", script]
    with ShellJob(command, tmp_path, environment_for(lab), "ci") as job:
        assert (LEFTOVERS_NOTICE.encode() in job.outcome().stderr) == is_reported


@pytest.mark.parametrize("output", EVERYWHERE)
def test_the_output_is_read_wherever_it_goes(lab, tmp_path, output):
    outcome_of(Case("print('first'); print('second')", []), "run", output, lab, tmp_path / "read")
    (run,) = [run for run in lab.runs() if run.directory == str(tmp_path / "read")]
    assert [line.text for line in lab.output(run.id)] == ["first", "second"]


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux shows who is waiting for keys")
def test_a_script_that_has_started_the_command_keeps_its_own_prompt(lab, tmp_path):
    script = 'exec 8<&0; "$@" <&8 & read answer; echo "$answer" >&9; kill $!; wait'
    case = Case("note('ready'); idle()", ["ready", "stop"], drive=types(b"stop\r"), script=script)
    assert outcome_of(case, "run", "terminal", lab, tmp_path / "script").journal == case.journal


def journal_of(prefix, command, environment, output, directory):
    with ShellJob([*prefix, *command], directory, environment, output) as job:
        outcome = job.outcome()
    return outcome.status, outcome.journal


def quietly(wrapper):
    return [sys.executable, "-m", "kafkalab", *WRAPPERS[wrapper], "--quiet", "--"]


@pytest.mark.parametrize("wrapper", WRAPPERS)
@pytest.mark.parametrize(("output", "locale"), [("terminal", None), ("ci", None), ("ci", "C"), ("ci", "no_SUCH"), ("ci", "C.UTF-8")])
def test_a_program_gets_the_users_locale(lab, tmp_path, wrapper, output, locale):
    environment = {name: value for name, value in environment_for(lab).items() if not name.startswith(("LANG", "LC_"))}
    # ShellJob's own Python would set the variable.
    prefix = ["env", "-u", "LC_CTYPE"] if locale is None else ["env", f"LC_CTYPE={locale}"]
    command = ["sh", "-c", 'echo "${LC_CTYPE-unset}" >&9']
    direct = journal_of(prefix, command, environment, output, tmp_path)
    assert direct == (0, [locale or "unset"])
    assert journal_of([*prefix, *quietly(wrapper)], command, environment, output, tmp_path) == direct


@pytest.mark.parametrize("wrapper", WRAPPERS)
@pytest.mark.parametrize("output", ["terminal", "ci"])
def test_a_script_without_an_interpreter_line_runs_in_sh(lab, tmp_path, wrapper, output):
    script = tmp_path / "migrate"
    script.write_text('echo "$0 $# $2" >&9; exit 4\n', encoding="utf-8")
    script.chmod(0o755)
    command = ["./migrate", "-v", "two words"]
    direct = journal_of(["env"], command, environment_for(lab), output, tmp_path)
    assert direct == (4, ["./migrate 2 two words"])
    assert journal_of(quietly(wrapper), command, environment_for(lab), output, tmp_path) == direct


def test_a_binary_for_another_system_is_not_taken_for_a_script(lab, tmp_path):
    binary = tmp_path / "foreign"
    binary.write_bytes(b"\x01\x02\x00\x03\necho ran >&9\n")
    binary.chmod(0o755)
    assert journal_of(quietly("run"), ["./foreign"], environment_for(lab), "ci", tmp_path) == (126, [])


@pytest.mark.parametrize("wrapper", WRAPPERS)
def test_a_kill_after_repeated_signals_is_reported(lab, tmp_path, wrapper):
    source = "import itertools; count = itertools.count(1); signal.signal(signal.SIGTERM, lambda *_: note(next(count))); note(0); idle()"
    (tmp_path / "deaf.py").write_text(NOTE + source, encoding="utf-8")
    with ShellJob([*quietly(wrapper), sys.executable, "deaf.py"], tmp_path, environment_for(lab), "ci") as job:
        for received in "012":
            job.expect(received)
            job.send(signal.SIGTERM)
        assert KILL_NOTICES["signals"].format(program="deaf.py").encode() in job.outcome().stderr

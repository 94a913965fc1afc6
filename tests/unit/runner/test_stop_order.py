"""Tests that a stop reaches a client before its launchers, and that the launchers neither interfere nor stay paused."""

import os
import shlex
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress

import psutil
import pytest

from kafkalab.cluster.runs.environment import DEFAULT_TEMPLATES
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.lab.control.client import ControlClient
from kafkalab.runner.remote import RemoteCluster
from kafkalab.runner.routes import MERGED
from kafkalab.runner.runner import Runner, RunOptions
from tests.support.processes import has_ended
from tests.support.shell_job import NOTE
from tests.support.waiting import WAIT_S, wait_for

pytestmark = [pytest.mark.integration, pytest.mark.skipif(sys.platform == "win32", reason="POSIX signals")]

CONNECT = """
from confluent_kafka import Producer
def connect():
    producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
    producer.list_topics(timeout=60)
    return producer
"""
# A second SIGTERM ends it at once.
CLIENT = """
def close(number, frame):
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    note("closing")
    if "loud" in sys.argv:
        print("flushed a batch\\n" * 20_000, flush=True)
    time.sleep(600 if "hangs" in sys.argv else 0.3)
    note("closed")
    os._exit(0)
signal.signal(signal.SIGTERM, close)
producer = connect()
register("client")
idle()
"""
# It relays its child's output, forwards SIGTERM, and restarts the child until it gets that signal.
SUPERVISOR = """
is_stopping = False
def stop(number, frame):
    global is_stopping
    is_stopping = True
    note("supervisor signaled")
    child.terminate()
signal.signal(signal.SIGTERM, stop)
producer = connect() if "connects" in sys.argv else None
while True:
    child = subprocess.Popen([sys.executable, "client.py", *sys.argv[1:]], stdout=subprocess.PIPE)
    child.stdout.read()
    child.wait()
    if is_stopping:
        break
    note("restarted")
"""
# It restarts the child once more before it looks at its own signal.
HASTY_SUPERVISOR = """
signal.signal(signal.SIGTERM, lambda number, frame: None)
subprocess.run([sys.executable, "client.py"])
note("restart", subprocess.run([sys.executable, "client.py"]).returncode)
"""
MASTER = """
if not (worker := os.fork()):
    exec(open("client.py").read())
signal.signal(signal.SIGTERM, lambda number, frame: (note("master signaled"), os.kill(worker, number)))
os.wait()
"""
PYTHON = shlex.quote(sys.executable)
CLEAN = ["closing", "closed"]
SUPERVISED = [*CLEAN, "supervisor signaled"]


class Project(ExitStack):
    def __init__(self, lab, directory):
        super().__init__()
        self._lab = lab
        self.directory = directory
        for name, source in {"client": CLIENT, "supervisor": SUPERVISOR, "hasty": HASTY_SUPERVISOR}.items():
            (directory / f"{name}.py").write_text(NOTE + CONNECT + source, encoding="utf-8")

    def start(self, line):
        """Run a shell line until its client has connected."""
        command = ("bash", "-c", line)
        options = RunOptions(command=command, directory=str(self.directory), origin="app", routes=MERGED)
        cluster = RemoteCluster(ControlClient(self._lab.control_url, self._lab.control_token))
        launch = cluster.launch_of(command, DEFAULT_TEMPLATES, os.environ)._replace(directory=options.directory)
        cleanup = self.enter_context(closing(Cleanup()))
        runner = self.enter_context(closing(Runner(options, lambda: launch, cluster.report_run, cleanup)))
        runner.start()
        self.client()
        return runner

    def client(self):
        """Wait until the cluster has identified the client's process."""
        (path,) = wait_for(lambda: list(self.directory.glob("client.*.pid")) or None, "the client has connected")
        pid = path.stem.partition(".")[2]
        wait_for(lambda: any(each.id == pid for summary in self._lab.applications() for each in summary.instances), "the client is known")
        return psutil.Process(int(pid))

    def journal(self):
        with suppress(FileNotFoundError):
            return (self.directory / "journal").read_text(encoding="utf-8").splitlines()
        return []


@pytest.fixture
def project(lab, tmp_path):
    with Project(lab, tmp_path) as project:
        yield project


LINES = {
    "forwarding script": (f"{PYTHON} client.py & trap 'echo trapped >> journal; kill $!' TERM; wait; wait", [*CLEAN, "trapped"]),
    "next step": (f"{PYTHON} client.py; echo continued >> journal", CLEAN),
    "job control": (f"set -m; {PYTHON} client.py; echo continued >> journal", CLEAN),
    "loop": (f"while true; do {PYTHON} client.py; echo continued >> journal; done", CLEAN),
    "pipeline": (f"{PYTHON} client.py loud | cat; echo continued >> journal", CLEAN),
    "supervisor": (f"exec {PYTHON} supervisor.py", SUPERVISED),
    "relayed output": (f"{PYTHON} supervisor.py loud; echo continued >> journal", SUPERVISED),
    "supervisor that is a client": (f"{PYTHON} supervisor.py connects; echo continued >> journal", SUPERVISED),
}


@pytest.mark.parametrize(("line", "journal"), LINES.values(), ids=LINES)
def test_the_client_closes_before_its_launchers_notice(project, line, journal):
    runner = project.start(line)
    runner.stop(WAIT_S)
    assert project.journal() == journal
    assert runner.run.kill_reason == ""


def test_gunicorn_stops_its_own_workers(project):
    (project.directory / "gunicorn").write_text(NOTE + MASTER, encoding="utf-8")
    project.start(f"{PYTHON} gunicorn; echo continued >> journal").stop(WAIT_S)
    assert project.journal() == ["master signaled", *CLEAN]


def test_a_client_that_is_started_again_is_killed(project):
    runner = project.start(f"exec {PYTHON} hasty.py")
    runner.stop(WAIT_S)
    assert project.journal() == [*CLEAN, "restart -9"]
    assert runner.run.kill_reason == "restart"


def test_the_processes_that_outlive_the_command_are_stopped_in_the_same_order(project):
    runner = project.start(f"{PYTHON} supervisor.py & until test -e leave; do sleep 0.05; done")
    (project.directory / "leave").touch()
    wait_for(lambda: not runner.run.is_running, "the run has ended")
    assert project.journal() == SUPERVISED


def test_a_second_stop_keeps_the_order(project):
    runner = project.start(f"exec {PYTHON} supervisor.py")
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(runner.stop, [WAIT_S, WAIT_S]))
    assert project.journal() == SUPERVISED


def test_a_client_that_hangs_is_reported_as_killed(project):
    runner = project.start(f"{PYTHON} client.py hangs; true")
    runner.stop(0.5)
    assert runner.run.kill_reason == "timeout"


def test_the_launcher_of_a_client_that_hangs_still_gets_its_signal(project):
    runner = project.start(f"exec {PYTHON} supervisor.py hangs")
    runner.stop(2)
    assert project.journal() == ["closing", "supervisor signaled"]
    assert runner.run.kill_reason == "launcher"


def test_a_simulated_crash_is_not_reported_as_a_kill(project):
    runner = project.start(f"{PYTHON} client.py")
    runner.kill()
    assert runner.run.kill_reason == ""


@pytest.mark.expects_warnings
def test_no_launcher_stays_paused_if_the_runner_dies(lab, background, project):
    # In its own session, the launcher would get no SIGCONT from the system.
    command = [sys.executable, "-c", "import subprocess, sys; subprocess.run(sys.argv[1:], start_new_session=True)"]
    run_id = background.start([*command, sys.executable, "supervisor.py", "connects", "hangs"], str(project.directory), {})
    client = project.client()
    supervisor = client.parent()
    launcher = supervisor.parent()
    with ThreadPoolExecutor(1) as pool:
        pool.submit(lab.stop_application, run_id, timeout=1)
        wait_for(lambda: "closing" in project.journal(), "the client is closing")
        launcher.parent().kill()
    for process in (client, supervisor, launcher):
        wait_for(lambda pid=process.pid: has_ended(pid), "the process has ended")

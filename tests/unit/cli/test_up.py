"""Tests that run ``kafkalab up --headless`` with real services."""

import errno
import os
import re
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack, suppress
from pathlib import Path

import psutil
import pytest

from kafkalab.cluster.data_dir.output_files import FOLDER_NAME
from kafkalab.cluster.data_dir.output_search import search_output
from kafkalab.runner.stop_request import request_stop
from tests.support.processes import has_ended
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

# Keep the clusters out of the developer's own data directory, on every platform.
MAIN = """
import os, platformdirs, runpy
platformdirs.user_data_dir = lambda *_, **__: os.environ["TEST_DATA_HOME"]
platformdirs.user_config_dir = lambda *_, **__: os.path.dirname(os.environ["TEST_DATA_HOME"])
runpy.run_module("kafkalab", run_name="__main__")
"""
SMALL = ("--brokers", "1", "--controllers", "1", "--combined", "--port", "0")
TOPICS = "python -m kafkalab topics --bootstrap-server $KAFKA_BOOTSTRAP_SERVERS"
IDLE = """
import os, signal, socket, sys, time

def leave(*_):
    host, port = os.environ["KAFKA_BOOTSTRAP_SERVERS"].rsplit(":", 1)
    socket.create_connection((host, int(port))).close()
    print("the cluster is still there")
    sys.exit()

signal.signal(signal.SIGINT if sys.platform == "win32" else signal.SIGTERM, leave)
open("idle", "w").close()
for _ in range(1200):
    time.sleep(0.1)
"""


class Project:
    def __init__(self, root):
        self.directory = root / "my shop"
        self.directory.mkdir()
        self.options = SMALL
        path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])
        self._environment = {**os.environ, "TEST_DATA_HOME": str(root / "data"), "PATH": path}

    def write(self, name, text):
        (self.directory / name).write_text(text, encoding="utf-8")

    def start(self, *arguments, stdout=subprocess.PIPE, **variables):
        command = [sys.executable, "-c", MAIN, "up", "--headless", *self.options, *arguments]
        streams = {"stdin": subprocess.DEVNULL, "stdout": stdout, "stderr": subprocess.PIPE}
        return psutil.Popen(command, cwd=self.directory, env=self._environment | variables, text=True, **streams)

    def up(self, *arguments):
        with self.start(*arguments) as process:
            stdout, stderr = process.communicate(timeout=4 * WAIT_S)
        return subprocess.CompletedProcess(arguments, process.returncode, stdout, stderr)


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


def press_ctrl_c(process):
    if sys.platform == "win32":
        # A virtual environment's python.exe only starts the real one.
        request_stop([next((child for child in process.children() if "--headless" in child.cmdline()), process)])
    else:
        process.send_signal(signal.SIGINT)


def printed(output, name):
    """Return a service's lines, without KafkaLab's notices."""
    pairs = (line.split(" | ", 1) for line in output.splitlines())
    return [text.rstrip() for prefix, text in pairs if prefix.strip() == name and not text.startswith("[")]


def applications(result):
    """Return the names in the summary."""
    return sorted(re.findall(r"^(\S+)  \(", result.stderr, re.MULTILINE))


def test_an_invalid_file_starts_nothing(project):
    project.write("Procfile", "web: echo > started\nweb: echo again\n")
    result = project.up()
    assert result.returncode == 2
    assert "line 2" in result.stderr
    assert [path.name for path in project.directory.parent.rglob("*")] == ["my shop", "Procfile"]


def test_no_service_starts_while_another_program_has_the_port(project):
    project.options = ()
    project.write("Procfile", "web: echo > started\n")
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = other.getsockname()[1]
        project.write(".env", f"KAFKALAB_PORT={port}\n")
        result = project.up()
    assert result.returncode == 125
    assert str(port) in result.stderr
    assert not (project.directory / "started").exists()


def test_services_get_their_environment(project):
    project.write("show.py", "import os, sys; print(*sys.argv[1:], os.environ.get('EXTRA'), sep='|')")
    project.write(".env", "PORT=7000\nGREETING=good day\nKAFKA_BOOTSTRAP_SERVERS=production:9092\n")
    lines = ["first: python show.py $PORT \"$GREETING\" '$5 & up'", "second: EXTRA=$PORT python show.py $KAFKA_BOOTSTRAP_SERVERS"]
    project.write("Procfile", "\n".join(lines))
    result = project.up()
    assert result.returncode == 0, result.stderr
    address = result.stderr.partition("ready at ")[2].split()[0]
    assert printed(result.stdout, "first") == ["7000|good day|$5 & up|None"]
    assert printed(result.stdout, "second") == [f"{address}|7100"]
    assert "KAFKA_BOOTSTRAP_SERVERS in .env is replaced" in result.stderr


@pytest.mark.skipif(sys.platform == "win32", reason="needs a pseudo-terminal")
def test_a_terminal_gets_the_colors_of_names_but_no_control_character_of_a_service(project):
    project.write("Procfile", "web: printf 'ring\\016\\n'")
    reader, terminal = os.openpty()
    with open(reader, "rb", buffering=0) as screen, open(terminal, "wb") as stdout:
        with project.start(stdout=stdout, NO_COLOR="") as process:
            process.communicate(timeout=4 * WAIT_S)
        shown = screen.read(4_096)
    assert b"\x1b[36mweb |\x1b[0m ring" in shown
    assert b"\x0e" not in shown


def test_a_service_can_listen_on_its_port_although_the_usual_one_is_taken(project):
    project.write(
        "serve.py", "import os, socket; socket.create_server(('127.0.0.1', int(os.environ['SERVER_PORT']))); print(os.environ['PORT'])"
    )
    project.write(".env", "SERVER_PORT=${PORT}\n")
    project.write("Procfile", "web: python serve.py")
    with ExitStack() as stack:
        with suppress(OSError):  # Then it is taken anyway.
            stack.enter_context(socket.create_server(("127.0.0.1", 5000)))
        result = project.up()
    assert result.returncode == 0, result.stdout
    (port,) = printed(result.stdout, "web")
    assert f"web gets PORT={port}." in result.stderr


def test_a_crash_does_not_stop_the_others(project):
    project.write("crash.py", "raise KeyError")
    project.write("steady.py", "import os, time\nwhile not os.path.exists('go'):\n    time.sleep(0.05)\nprint('done')")
    project.write("Procfile", "billing: python crash.py\nshipping: python steady.py\n")
    with project.start() as process:
        next(line for line in process.stdout if line.startswith("billing  | [exited"))
        project.write("go", "")
        rest = process.stdout.read()
        assert process.stderr.read().splitlines()[-1] == "kafkalab up: failed: billing"
    assert printed(rest, "shipping") == ["done"]
    assert process.returncode == 1


def test_a_failed_release_starts_no_service(project):
    project.write("Procfile", "web: echo started\nrelease: exit 3\n")
    result = project.up()
    assert "web " not in result.stdout
    assert result.returncode == 1


def test_topics_are_kept_outside_the_project_until_a_fresh_start(project):
    project.write("Procfile", f"release: {TOPICS} --create --topic orders\nlist: {TOPICS} --list\nother: exit 1")
    project.write("Procfile.list", f"list: {TOPICS} --list")
    assert printed(project.up("list").stdout, "list") == ["orders"]
    assert printed(project.up("-f", "Procfile.list").stdout, "list") == ["orders"]
    assert "orders" not in printed(project.up("-f", "Procfile.list", "--fresh").stdout, "list")
    assert sorted(path.name for path in project.directory.iterdir()) == ["Procfile", "Procfile.list"]


def test_two_services_of_one_program_have_their_own_names(project):
    project.write(
        "send.py",
        "import os, confluent_kafka\n"
        "producer = confluent_kafka.Producer({'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS']})\n"
        "producer.produce('orders', 'one')\n"
        "producer.flush()\n",
    )
    project.write("Procfile", "web: python send.py\nmobile: python send.py\n")
    assert applications(project.up()) == ["mobile", "web"]


def test_tools_have_the_name_of_their_command(project):
    producer = "python -m kafkalab console-producer --bootstrap-server $KAFKA_BOOTSTRAP_SERVERS --topic orders"
    project.write("Procfile", f"release: {TOPICS} --create --topic orders\nseed_orders: echo one| {producer}\n")
    assert applications(project.up()) == ["release", "seed_orders"]


def test_an_interrupt_stops_the_services_before_the_cluster(project):
    project.write("idle.py", IDLE)
    project.write("Procfile", "web: python idle.py && echo never\n")
    with project.start() as process:
        wait_for((project.directory / "idle").exists, "the service")
        children = process.children(recursive=True)
        press_ctrl_c(process)
        stdout, _ = process.communicate(timeout=WAIT_S)
    assert "the cluster is still there" in printed(stdout, "web")
    assert process.returncode == 0
    wait_for(lambda: all(has_ended(child.pid) for child in children), "the end of all processes")


def test_a_running_project_is_not_deleted_by_a_fresh_start(project):
    project.write("wait.py", "import os, time\nprint('up')\nwhile not os.path.exists('go'):\n    time.sleep(0.05)")
    project.write("Procfile", "web: python wait.py")
    with project.start() as first:
        next(line for line in first.stdout if line == "web | up\n")
        second = project.up("--fresh")
        project.write("go", "")
        first.communicate(timeout=WAIT_S)
    assert "already running" in second.stderr
    assert (first.returncode, second.returncode) == (0, 125)


def test_a_killed_up_leaves_no_process(project):
    project.write("idle.py", IDLE)
    project.write("Procfile", "web: python idle.py && echo never\n")
    with project.start() as process:
        wait_for((project.directory / "idle").exists, "the service")
        children = process.children(recursive=True)
        process.kill()
    wait_for(lambda: all(has_ended(child.pid) for child in children), "the end of all processes")


@pytest.mark.skipif(sys.platform != "linux", reason="Only Linux has /dev/full")
def test_output_that_a_full_disk_loses_is_mentioned_once(project):
    project.write("Procfile", "billing: echo charged\nshipping: echo sent\n")
    with open("/dev/full", "wb") as full, project.start(stdout=full) as process:
        _, stderr = process.communicate(timeout=4 * WAIT_S)
    assert process.returncode == 1
    assert stderr.count(os.strerror(errno.ENOSPC)) == 1


@pytest.mark.parametrize(("settings", "saved"), [("", ["charged"]), ("[General]\nkeep_output=false\n", [])], ids=["default", "off"])
def test_the_output_is_saved_unless_the_preference_is_off(project, tmp_path, settings, saved):
    (tmp_path / "window.ini").write_text(settings, encoding="utf-8")
    project.write("Procfile", "billing: echo charged\n")
    assert project.up().returncode == 0
    rows = [found.row for folder in tmp_path.rglob(FOLDER_NAME) for found in search_output(folder, ["billing"], "charged").rows]
    assert [row.text.strip() for row in rows] == saved

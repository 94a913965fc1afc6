"""Runs a documented command with a given source tree of KafkaLab, in a directory that holds the files and programs that it names.

The addresses in the command are replaced by those of clusters that the same source tree starts on free ports.
"""

import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from kafkalab.cli.tools.table import TOOLS, script_of
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.apache.apache_kafka import free_port
from tests.support.released_commands.treatments import treatment_of
from tests.support.waiting import wait_for

ROOT = Path(__file__).parents[3]
HERE = Path(__file__).parent
TIMEOUT_S = 3600
START_TIMEOUT_S = 300
_APPLICATIONS = ("bin/go", "bin/java", "bin/mvn", "bin/node", "bin/npm", "bin/python", "gradlew", "billing-service")
_LAUNCH = "import sys; del sys.argv[0]; from kafkalab.__main__ import main; main()"
_SERVER = re.compile(r"kafkalab serve|kafka-server-start")
_READY = re.compile(r"^READY .*\n|Kafka Server started", re.MULTILINE)
_LOCAL_BROKERS = r"localhost:9092|(?<=--bootstrap-server )\{bootstrap\}|\$KAFKA_BOOTSTRAP_SERVERS"
_LOCAL_CLUSTER = re.compile(rf"{_LOCAL_BROKERS}|localhost:2181|^kafkalab (ctl|ps|run|export|topics|console-consumer|consumer-groups)")
_OTHER_CLUSTER = re.compile(r"kafka\.example\.com:\d+")


def run_command(command: str, directory: Path, source: Path = ROOT) -> tuple[int, str]:
    """Return the command's exit status and output. A server is stopped with SIGTERM once it is ready."""
    treatment = treatment_of(command)
    shell = _Shell(directory, source, command)
    with ExitStack() as stack:
        addresses = {r"/tmp/kafka-logs": "kafka-logs", r"(?<=://localhost:)9093": str(free_port())}
        if _LOCAL_CLUSTER.search(command):
            output = stack.enter_context(shell.cluster(treatment.cluster))
            addresses[_LOCAL_BROKERS] = _found(r"READY bootstrap=([^,\s]+)", output)
            addresses[r"localhost:2181"] = _found(r"NODE zookeeper \d+ (\S+)", output)
        if _OTHER_CLUSTER.search(command):
            output = stack.enter_context(shell.cluster(treatment.cluster))
            addresses[_OTHER_CLUSTER.pattern] = _found(r"READY bootstrap=([^,\s]+)", output)
            addresses[r"https://registry\.example\.com"] = _found(r"SCHEMA_REGISTRY (\S+)", output)
        *before, line = (_with_addresses(line, addresses) for line in (*treatment.before, " ".join([command, *treatment.options])))
        for preparation in before:
            status, output = shell.run(preparation)
            assert status == 0, f"{preparation}\n{output}"
        return shell.run(f"exec {line}")


def _found(pattern: str, output: str) -> str:
    return match[1] if (match := re.search(pattern, output)) else ""


def _with_addresses(line: str, addresses: dict[str, str]) -> str:
    for pattern, address in addresses.items():
        line = re.sub(pattern, address, line)
    assert not re.search(r"example\.|:(909\d|8081|2181)\b| (~|/tmp|/var|/etc|/opt)/", line), (
        f"This command needs a local replacement for an address or path: {line}"
    )
    return line


class _Shell:
    """A shell that sees only its own files and clusters."""

    def __init__(self, directory: Path, source: Path, command: str) -> None:
        self._directory = directory
        _write_files(directory)
        home = directory / "home"
        home.mkdir()
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("KAFKA", "XDG_"))}
        self._environment = inherited | {
            "PATH": f"{directory / 'bin'}{os.pathsep}{os.environ['PATH']}",
            "PYTHONPATH": str(source),
            "HOME": str(home),
            "TMPDIR": str(home),
            "KAFKALAB_LABS": str(home / "labs"),
            "KAFKA_CLUSTER_ID": "q1Sh-9_ISia_zwGINzRvyQ",
            "cluster_id": "q1Sh-9_ISia_zwGINzRvyQ",
            "leader": "1",
            "timestamp": "1700000000000",
            "DOCUMENTED_COMMAND": command,
        }

    def run(self, line: str) -> tuple[int, str]:
        with self._started(line) as (process, log):
            if _SERVER.search(line):
                _wait_until_ready(process, log)
                process.terminate()
            return process.wait(TIMEOUT_S), _text(log)

    @contextmanager
    def cluster(self, options: tuple[str, ...]) -> Iterator[str]:
        """Run a cluster, and yield what it printed while starting."""
        with self._started(" ".join(["exec kafkalab serve --port 0", *options])) as (process, log):
            _wait_until_ready(process, log)
            assert process.poll() is None, _text(log)
            yield _text(log)

    @contextmanager
    def _started(self, line: str) -> Iterator[tuple[subprocess.Popen[bytes], Path]]:
        with (
            tempfile.NamedTemporaryFile(dir=self._directory, suffix=".out") as log,
            subprocess.Popen(
                ["sh", "-c", line],
                cwd=self._directory,
                env=self._environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            ) as process,
        ):
            try:
                yield process, Path(log.name)
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGTERM)
                    with suppress(subprocess.TimeoutExpired):
                        process.wait(START_TIMEOUT_S)
                    process.kill()


def _wait_until_ready(process: subprocess.Popen[bytes], log: Path) -> None:
    wait_for(lambda: process.poll() is not None or _READY.search(_text(log)), "the server is ready or has exited", START_TIMEOUT_S)


def _text(log: Path) -> str:
    return log.read_text(encoding="utf-8", errors="replace")


def _write_files(directory: Path) -> None:
    shutil.copytree(HERE / "files", directory, dirs_exist_ok=True)
    ports = {"@PORT@": free_port(), "@CONTROLLER_PORT@": free_port()}
    for path in (directory / "server.properties", directory / "docker-compose.yml"):
        path.write_text(re.sub(r"@[A-Z_]+@", lambda name: str(ports[name[0]]), path.read_text(encoding="utf-8")), encoding="utf-8")
    python = shlex.quote(sys.executable)
    scripts = {
        **{
            f"bin/{name}": f'exec {python} -c "{_LAUNCH}" {name} "$@"'
            for name in ("kafkalab", *(f"{script_of(tool)}.sh" for tool in TOOLS))
        },
        **dict.fromkeys(_APPLICATIONS, f"exec {python} {shlex.quote(str(HERE / 'application.py'))}"),
        "empty-table.sh": ": > table",
        "check-rows.sh": 'test $(sort -u table | wc -l) -eq "$KAFKALAB_AUDIT_RECORDS"',
    }
    segment = build_batch([Record(0, 1_700_000_000_000, b"1", b"first order", ())])
    contents = {
        **{name: f"#!/bin/sh\n{script}\n".encode() for name, script in scripts.items()},
        **{f"{partition}/{0:020}.log": segment for partition in ("orders-0", "data/broker-1/orders-0")},
        "config/server.properties": (directory / "server.properties").read_bytes(),
    }
    for name, content in contents.items():
        (path := directory / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
        path.chmod(0o700)

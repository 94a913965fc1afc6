"""Compiles the harness against Kafka's published JARs, and runs tests in JVMs."""

import hashlib
import json
import os
import shutil
import subprocess
import threading
from pathlib import Path
from typing import Final

from tests.conformance.kafka_tests.outcomes import Outcome, Status
from tests.support.apache.apache_kafka import classpath

TEST_TIMEOUT_S: Final = 900
"""For all variants of a test together. JUnit interrupts each variant earlier, but a test can ignore that."""
_JAVA_DIRECTORY: Final = Path(__file__).with_name("java")
_SOURCES: Final = sorted(_JAVA_DIRECTORY.glob("*.java"))
_JAVA: Final = (
    "java",
    "-Xmx1500m",
    "-XX:+UseSerialGC",
    "-Xshare:off",  # Otherwise, Mockito makes the JVM print a warning.
    # The optimizing compiler costs more than it saves in short tests, except in the code that generates keys and hashes passwords.
    "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-DisplayVMOutput",
    f"-XX:CompilerDirectivesFile={_JAVA_DIRECTORY / 'compiler-directives.json'}",
    "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
    "-Dorg.slf4j.simpleLogger.showDateTime=true",
    "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss,SSS",
)


class Harness:
    """The compiled harness for one implementation, ``kafkalab`` or ``kafka``. It is built again if its sources or the JARs change."""

    def __init__(self, directory: Path, implementation: str) -> None:
        self._jars = classpath(profile="server-tests")
        self._classes = directory / "classes"
        self._patched = directory / "patched"
        self.environment = os.environ | {"CLASSPATH": os.pathsep.join([str(self._patched), str(self._classes), self._jars])}
        self._test_list = directory / "tests.txt"
        stamp = directory / "built-from"
        inputs = hashlib.sha256(self._jars.encode() + b"".join(source.read_bytes() for source in _SOURCES)).hexdigest()
        if not stamp.exists() or stamp.read_text(encoding="utf-8") != inputs:
            print("Compiling the harness and listing the tests…", flush=True)  # noqa: T201
            directory.mkdir(parents=True, exist_ok=True)
            self._build(implementation)
            stamp.write_text(inputs, encoding="utf-8")

    def _build(self, implementation: str) -> None:
        shutil.rmtree(self._classes, ignore_errors=True)
        shutil.rmtree(self._patched, ignore_errors=True)
        subprocess.run(["javac", "-proc:none", "-d", self._classes, *_SOURCES], env=self.environment, check=True)
        services = self._classes / "META-INF" / "services"
        services.mkdir(parents=True)
        (services / "org.junit.jupiter.api.extension.Extension").write_text("kafkalab.SeparateControllers\n", encoding="utf-8")
        subprocess.run([*_JAVA, "kafkalab.Patches", self._patched, implementation], env=self.environment, check=True)
        test_jars = [jar for jar in self._jars.split(os.pathsep) if jar.endswith("-test.jar")]
        self._test_list.write_bytes(subprocess.check_output([*_JAVA, "kafkalab.ClusterTests", *test_jars], env=self.environment))

    def tests(self) -> list[str]:
        """Return ``CLASS#METHOD`` for every test in a class that can start a cluster."""
        return sorted(set(self._test_list.read_text(encoding="utf-8").split()))


class Jvm:
    """Runs one test at a time. The process is started on demand, because a test can end it."""

    def __init__(self, harness: Harness, node_socket: Path, temporary_directory: Path) -> None:
        self._command = [*_JAVA, f"-Dkafkalab.socket={node_socket}", f"-Djava.io.tmpdir={temporary_directory}", "kafkalab.Runner"]
        self._environment = harness.environment
        self._directory = temporary_directory
        self._process: subprocess.Popen[str] | None = None

    def run(self, test: str, output_directory: Path) -> Outcome:
        if self._process is None:
            self._process = subprocess.Popen(
                self._command, cwd=self._directory, env=self._environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8"
            )
        watchdog = threading.Timer(TEST_TIMEOUT_S, self._process.kill)
        watchdog.daemon = True
        watchdog.start()
        print(test, output_directory, sep="\t", file=self._process.stdin, flush=True)
        line = self._process.stdout.readline()
        watchdog.cancel()
        if not line:
            self.close()
            return Outcome(test, Status.FAILED, f"The JVM exited, or the test took more than {TEST_TIMEOUT_S} s.")
        reply = json.loads(line)
        return Outcome(test, Status(reply["status"]), reply.get("message", ""))

    def close(self) -> None:
        process = self._process
        self._process = None
        if process is not None:
            process.kill()
            process.communicate()

"""Provides what the starters need to run: KafkaLab's own Python, and the JARs of the Java client."""

import os
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.errors import JarsMissing, JavaMissing
from kafkalab.cluster.java.jars import PinnedJar, megabytes_of, pinned_jars
from kafkalab.cluster.java.runtime import VERSION_MIN, find_java, short_run_output
from kafkalab.common.texts import translatable

_ONLY_FOR_STREAMS: Final = (":kafka-streams", ":rocksdbjni:")
_SHORT_QUEUE: Final = Path(__file__).with_name("short_queue.py")
_JAVA_OPTIONS: Final = ("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")


class Invocation(NamedTuple):
    command: Sequence[str]
    variables: Mapping[str, str]
    has_own_python: bool = False
    script_index: int | None = None
    """Where the command names its script, if it is like ``python orders.py``."""

    def with_queue_of(self, length: int) -> Invocation:
        """Limit the queue of confluent-kafka's producers. The command must have a script."""
        index = self.script_index
        return self._replace(command=[*self.command[:index], str(_SHORT_QUEUE), str(length), *self.command[index:]])


def is_java_source(command: Sequence[str]) -> bool:
    """Whether a command is like ``java Invoices.java``."""
    return len(command) > 1 and command[0] == "java" and command[1].endswith(".java")


def jars_to_download(command: Sequence[str]) -> list[PinnedJar]:
    return [jar for jar in _client_jars() if jar.find() is None] if is_java_source(command) else []


def invocation_of(command: Sequence[str], folder: Path) -> Invocation:
    """Complete a starter's command. Any other command stays as it is.

    :raises HostError: if Java or its JARs are missing.
    """
    if is_java_source(command):
        return _java(command[1:])
    invocation = _python(command, folder) if command[0] == "python" else Invocation(command, {})
    if len(command) > 1 and Path(command[0]).name.startswith("python") and command[1].endswith(".py"):
        return invocation._replace(script_index=len(invocation.command) - len(command) + 1)
    return invocation


def _python(command: Sequence[str], folder: Path) -> Invocation:
    in_venv = folder / ".venv" / ("Scripts/python.exe" if sys.platform == "win32" else "bin/python")
    if in_venv.is_file():
        return Invocation([str(in_venv), *command[1:]], {})
    # -E and -s hide another Python's packages from the bundled one. The checker's process is not isolated if the app has started it.
    # -E also hides the variables for the output, and -B keeps bytecode out of the installation.
    options = ["-E", "-s", "-B", "-u", "-X", "utf8"] if sys.flags.no_user_site else []
    return Invocation([_console_python(), *options, *command[1:]], {}, has_own_python=True)


def maven_project() -> str:
    """Return a ``pom.xml`` with the same libraries that a check provides."""
    dependencies = []
    for jar in _client_jars():
        group, artifact, version = jar.coordinates.split(":")
        coordinates = f"<groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{version}</version>"
        dependencies.append(f"    <dependency>{coordinates}</dependency>\n")
    return f"""\
<!-- This file tells your IDE about the libraries. A check does not use it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>exercises</groupId>
  <artifactId>exercise</artifactId>
  <version>1</version>
  <properties>
    <maven.compiler.release>${{java.specification.version}}</maven.compiler.release>
  </properties>
  <build><sourceDirectory>.</sourceDirectory></build>
  <dependencies>
{"".join(dependencies)}  </dependencies>
</project>
"""


def _console_python() -> str:
    """Return this Python's console executable. On Windows, the app may run under one without standard streams."""
    console = Path(sys.executable).with_name("python.exe")
    return str(console) if sys.platform == "win32" and console.is_file() else sys.executable


def _client_jars() -> list[PinnedJar]:
    """Return the JARs of the Streams example without Streams itself: the client, its codecs, a logger and Jackson."""
    return [jar for jar in pinned_jars(JavaKind.WORD_COUNT) if not any(name in jar.coordinates for name in _ONLY_FOR_STREAMS)]


def _java(arguments: Sequence[str]) -> Invocation:
    no_compiler = translatable("The Java starter needs a JDK {least} or newer. Install one, then add it to PATH or set JAVA_HOME.")
    try:
        java = find_java()
    except JavaMissing:
        raise JavaMissing(no_compiler.format(least=VERSION_MIN)) from None
    if b"jdk.compiler" not in (short_run_output([java.path, "--list-modules"]) or b""):
        raise JavaMissing(no_compiler.format(least=VERSION_MIN))
    paths = {jar: jar.find() for jar in _client_jars()}
    if missing := [jar for jar, path in paths.items() if path is None]:
        raise JarsMissing(translatable("The Java client's JARs ({size} MB) must be downloaded first.").format(size=megabytes_of(missing)))
    command = [java.path, *java.access_options, *_JAVA_OPTIONS, *arguments]
    return Invocation(command, {"CLASSPATH": os.pathsep.join(map(str, paths.values()))})

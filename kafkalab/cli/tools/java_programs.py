"""Runs an Apache Kafka Java class in the foreground, as Kafka's scripts do. Prompts for confirmation before downloading anything."""

import os
import sys
from collections.abc import Callable, Sequence
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cluster.errors import HostError
from kafkalab.common.terminal_output import unescaped

if TYPE_CHECKING:
    from kafkalab.cluster.java.jars import PinnedJar

JAR_OPTIONS: Final = (
    Option("download", "Download missing JARs without asking."),
    Option("kafka-home", "Apache Kafka 4 installation directory to load JARs from.", "DIR"),
)
STARTED: Final = "Java runs as process"


def provide_jars(kind: JavaKind, *, download: bool, kafka_home: str | None = None) -> None:
    """Check that Java is installed, and download any missing jars. Ask the user before downloading, unless ``download`` is true.

    :raises HostError: if Java or the jars are unavailable. The message tells the user what to do.
    """
    from kafkalab.cluster.java.jars import missing_jars
    from kafkalab.cluster.java.runtime import find_java

    find_java()
    download_jars(missing_jars(kind, kafka_home), is_allowed=download, alternative=", or set KAFKALAB_KAFKA_HOME to a Kafka installation")


def download_jars(missing: Sequence[PinnedJar], *, is_allowed: bool, alternative: str = "") -> None:
    """Download jars with a progress bar. Ask the user first, unless that is allowed already.

    :raises HostError: if the user declines, or the download fails.
    """
    if not missing:
        return
    from rich.console import Console
    from rich.progress import BarColumn, DownloadColumn, Progress

    from kafkalab.cluster.java.download import fetch_jars, maven_repository
    from kafkalab.cluster.java.jars import cache_folder, megabytes_of

    need = f"This needs {megabytes_of(missing)} MB of Apache Kafka JARs, which are downloaded once from {maven_repository().host}"
    if not is_allowed and not _is_confirmed(f"{need} into {cache_folder()}.\nDownload them? [y/N] "):
        raise HostError(f"{need}. Allow this with --download{alternative}.")
    console = Console(file=unescaped(sys.stderr))
    with Progress("Downloading JARs", BarColumn(), DownloadColumn(binary_units=True), console=console) as bar:
        task = bar.add_task("", total=sum(jar.size_bytes for jar in missing))
        fetch_jars(missing, lambda done, total: bar.update(task, completed=done))


def _is_confirmed(question: str) -> bool:
    if not (sys.stdin and sys.stdin.isatty() and sys.stderr.isatty()):
        return False
    sys.stderr.write(question)
    sys.stderr.flush()
    return sys.stdin.readline().strip().lower() in ("y", "yes")


def run_java(call: ToolCall, kind: JavaKind, main_class: str, words_in: Callable[[Path], Sequence[str]], again: Sequence[str]) -> int:
    """Run a Java class until it exits, and return its exit status. As with Kafka's scripts, extra jars can be added through ``CLASSPATH``.

    :param words_in: a callback that returns the Java program's arguments. It receives a temporary directory in which it may create files.
    :param again: the tool name and arguments. If ``-daemon`` is given, they are used to relaunch KafkaLab in the background.
    """
    from kafkalab.cluster.java.guard import guard_jar
    from kafkalab.cluster.java.jars import class_path
    from kafkalab.cluster.java.runtime import find_java
    from kafkalab.cluster.java.workspace import JavaWorkspace
    from kafkalab.common.processes.signals import end_signals, handle_signals

    kafka_home = call.text("kafka-home")
    try:
        provide_jars(kind, download=call.has("download"), kafka_home=kafka_home)
        if call.has("daemon"):
            return _start_daemon(call, main_class, [again[0], *([f"--kafka-home={kafka_home}"] if kafka_home else []), *again[1:]])
        jars: list[Path | str] = [*filter(None, [os.environ.get("CLASSPATH")]), *class_path(kind, kafka_home)]
        if kind is JavaKind.CONNECT:
            jars.append(guard_jar())
        with closing(JavaWorkspace()) as workspace:
            tree = workspace.launch(find_java().command(jars, main_class, words_in(workspace.folder), workspace.folder))
            with handle_signals(end_signals(), tree.forward):
                call.warn(f"{STARTED} {tree.pid}.", style=None)
                return workspace.wait(tree)
    except (HostError, OSError) as e:
        raise ToolError(str(e)) from e


def _start_daemon(call: ToolCall, main_class: str, words: Sequence[str]) -> int:
    from kafkalab.cli.tools.servers.daemon import output_file, start_daemon

    name = main_class.rpartition(".")[2]
    output = output_file(os.getpid(), name[0].lower() + name[1:])
    call.warn(f"{start_daemon(words, output, STARTED, 'program')} It logs to {output}. To stop it, terminate that process.", style=None)
    return 0

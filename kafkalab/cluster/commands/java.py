"""Commands that run Connect workers and Kafka's word count demo alongside a cluster."""

import os
import threading
from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated, Final

from kafkalab.analysis.telemetry.java import JavaKind, JavaProgram, JavaState
from kafkalab.cluster.arguments import check_types, setting_text
from kafkalab.cluster.command import STOP_TIMEOUT_S, Settings, command
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.query import query
from kafkalab.common.texts import translatable

if TYPE_CHECKING:
    from kafkalab.cluster.admin import AdminClient
    from kafkalab.cluster.java.supervisor import JavaContext, JavaSupervisor

JAVA_TIMEOUT_S: Final = 120.0
"""The default timeout for commands that manage Java processes.

The timeout is generous because a Connect worker needs 7 s of CPU time to start. A new Streams instance may also have to wait until a killed
instance's session expires.
"""
DemoName = Annotated[str, ("windows", "join")]
_making: Final = threading.Lock()


class JavaCommands:
    """Commands that manage Java processes, such as Connect workers. These processes exit when the cluster does, even if the cluster process
    is killed.
    """

    _admin: AdminClient
    _java: JavaSupervisor | None = None

    def _java_context(self) -> JavaContext:
        raise NotImplementedError

    @command(
        "Start a Connect worker",
        tip="Runs a Kafka Connect worker in distributed mode, with the file connectors. Requires Java.",
        local_only=True,
    )
    def start_connect(
        self,
        config: Settings | None = None,
        *,
        program: str | None = None,
        port: int | None = None,
        plugins: str | None = None,
        kafka_home: str | None = None,
        download: bool = False,
        timeout: float = JAVA_TIMEOUT_S,
    ) -> JavaProgram:
        """Start a Connect worker and wait until it accepts requests at the returned ``url``. Additional workers join the same group.

        :param config: worker configs, using Kafka's config names.
        :param program: the process name. Defaults to ``connect-1``, ``connect-2`` and so on.
        :param port: the port for the REST API, which listens on the loopback interface. Pass 0 to pick a free port. By default, ports are
            assigned starting from 8083 if the brokers have fixed ports.
        :param plugins: a directory with a subdirectory or jar for each plugin. Overrides the user's plugin directory.
        :param kafka_home: an Apache Kafka 4 installation directory to load the jars from.
        :param download: allow missing jars to be downloaded.
        """
        check_types(HostError, int | None, port=port)
        check_types(HostError, str | os.PathLike | None, plugins=plugins, kafka_home=kafka_home)
        given = _given(config, program)
        if "listeners" in given:
            raise HostError(
                translatable(
                    "The listeners config cannot be changed. Set the worker's port instead. The worker listens only on the loopback "
                    "interface because it has access to your files."
                )
            )
        java = self._get_java_supervisor()
        recipe = java.prepare(JavaKind.CONNECT, given, kafka_home, download=download)
        return java.named(java.add(recipe, program, timeout, port, plugins)).wait_until_running()

    @command("Start the WordCount demo", tip="Runs an instance of the Kafka Streams WordCountDemo example. Requires Java.", local_only=True)
    def start_word_count(
        self,
        config: Settings | None = None,
        *,
        program: str | None = None,
        kafka_home: str | None = None,
        download: bool = False,
        timeout: float = JAVA_TIMEOUT_S,
    ) -> JavaProgram:
        """Start an instance of the WordCount demo and wait until it is running. Its two topics are created if necessary.

        :param config: Kafka Streams configs. ``group.protocol`` defaults to ``streams`` if the cluster supports streams groups.
        :param program: the process name. Defaults to ``word-count-1`` and so on. See :meth:`start_connect` for the other arguments.
        """
        from kafkalab.cluster.java.word_count import prepare_cluster

        check_types(HostError, str | os.PathLike | None, kafka_home=kafka_home)
        given, java = _given(config, program), self._get_java_supervisor()
        recipe = java.prepare(JavaKind.WORD_COUNT, given, kafka_home, download=download)
        with self._admin.task(translatable("Creating the WordCount demo topics"), timeout) as client:
            given.setdefault("group.protocol", prepare_cluster(client, self._java_context().replicas()))
        return java.named(java.add(recipe, program, timeout)).wait_until_running()

    @command(
        "Start the Streams demo {demo}",
        title="Start a Streams demo",
        tip="Runs the Kafka Streams application of the lesson on windows or joins. Requires Java.",
        local_only=True,
    )
    def start_streams_demo(
        self,
        demo: DemoName,
        config: Settings | None = None,
        *,
        program: str | None = None,
        kafka_home: str | None = None,
        download: bool = False,
        timeout: float = JAVA_TIMEOUT_S,
    ) -> JavaProgram:
        """Start the application ``windows`` or ``join``. See :meth:`start_word_count` for the other arguments."""
        from kafkalab.cluster.java.streams_demos import DEMOS
        from kafkalab.cluster.java.word_count import prepare_cluster

        check_types(HostError, str, demo=demo)
        check_types(HostError, str | os.PathLike | None, kafka_home=kafka_home)
        if demo not in DEMOS:
            raise HostError(translatable("Choose one of {choices}.").format(choices=", ".join(DEMOS)))
        given = {"application.id": DEMOS[demo].application_id, **_given(config, program)}
        java = self._get_java_supervisor()
        recipe = java.prepare(JavaKind.WORD_COUNT, given, kafka_home, download=download)
        with self._admin.task(translatable("Creating the demo's topics"), timeout) as client:
            given.setdefault("group.protocol", prepare_cluster(client, self._java_context().replicas(), DEMOS[demo].topics))
        return java.named(java.add(replace(recipe, demo=demo), program, timeout)).wait_until_running()

    @command(
        "Kill {program}",
        title="Kill Java process",
        tip="Kills the process with the same effect as SIGKILL. The process does not commit offsets or leave its group.",
    )
    def kill_java(self, program: str) -> None:
        """Kill a Connect worker or a WordCount instance as SIGKILL would."""
        self._get_java_supervisor().named(program).end(JavaState.KILLED)

    @command("Stop {program}", title="Stop Java process", tip="The process commits its offsets and closes its clients before it exits.")
    def stop_java(self, program: str, timeout: float = STOP_TIMEOUT_S) -> None:
        """Shut down a Java process gracefully, and kill it if the timeout expires. On Windows, the process is always killed."""
        self._get_java_supervisor().named(program).end(JavaState.STOPPED, timeout)

    @command(
        "Restart {program}", title="Restart Java process", tip="Restarts the process with the same config, port and state.", local_only=True
    )
    def restart_java(self, program: str, timeout: float = JAVA_TIMEOUT_S) -> JavaProgram:
        """Restart a Java process and wait until it is ready. A running process is stopped first."""
        self.stop_java(program)
        self._get_java_supervisor().launch(program, timeout)
        return self._get_java_supervisor().named(program).wait_until_running()

    @command("Remove {program}", title="Remove Java process", tip="Stops the process and deletes its log and local state.")
    def remove_java(self, program: str, timeout: float = STOP_TIMEOUT_S) -> None:
        """Stop and remove a Java process. Its topics and its group are kept."""
        self._get_java_supervisor().remove(program, timeout)

    @command(
        "Create connector {connector}",
        title="Create connector from config",
        tip="Submits a connector config to a Connect worker managed by KafkaLab.",
        local_only=True,
    )
    def create_connector(self, connector: str, config: Settings, *, timeout: float = STOP_TIMEOUT_S) -> None:
        """Create a connector or replace its config, using a worker started by :meth:`start_connect`. Its tasks start asynchronously."""
        check_types(HostError, str, connector=connector)
        self._get_java_supervisor().create_connector(connector, _given(config), timeout)

    @property
    def java_programs(self) -> dict[str, JavaProgram]:
        """Return the Connect workers and the instances of the word count application, keyed by name. Processes that have exited are
        included.
        """
        return {} if self._java is None else self._java.programs

    @query()
    def java_log(self, program: str) -> list[str]:
        """The last 5,000 lines of a Java process's output."""
        return self._get_java_supervisor().named(program).log()

    def _start_first_worker(self, *, waits: bool) -> None:
        """Start the Connect worker requested by ``--connect``. The app passes ``waits=False`` and shows the startup progress instead of
        blocking.
        """
        java = self._get_java_supervisor()
        worker = java.named(java.add(java.prepare(JavaKind.CONNECT, {}, None, download=False), None, JAVA_TIMEOUT_S))
        if waits:
            worker.wait_until_running()

    def _get_java_supervisor(self) -> JavaSupervisor:
        from kafkalab.cluster.java.supervisor import JavaSupervisor

        with _making:
            if self._java is None:
                self._java = JavaSupervisor(self._java_context())
            return self._java


def _given(config: Settings | None, program: str | None = None) -> dict[str, str]:
    check_types(HostError, Mapping | None, config=config)
    check_types(HostError, str | None, program=program)
    return {str(key): setting_text(value) for key, value in (config or {}).items() if value is not None}

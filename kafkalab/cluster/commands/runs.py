"""Commands that stop and start a program through the runner that has started it. They cannot start a new command."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.command import command
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable

if TYPE_CHECKING:
    from kafkalab.analysis.telemetry.runs import Run
    from kafkalab.cluster.runs.book import RunBook
    from kafkalab.cluster.runs.reports import RunAction

TIMEOUT_S: Final = 30.0


class RunCommands:
    """Commands for the programs that ``kafkalab run`` or the app has started."""

    _runs: RunBook
    _runs_named: Callable[[str], list[Run]]

    @command(
        "Stop {app}", title="Stop application", tip="Stops a program that KafkaLab has started, with its child processes.", local_only=True
    )
    def stop_application(self, app: str, *, timeout: float = TIMEOUT_S) -> None:
        """Stop a program that ``kafkalab run`` or the app has started, and wait until it has exited.

        :param app: an application's name or label, or a run's name or id.
        """
        self._ask_runners("stop", app, timeout)

    @command("Start {app}", title="Start application", tip="Starts a program again that KafkaLab has run before.", local_only=True)
    def start_application(self, app: str, *, timeout: float = TIMEOUT_S) -> None:
        """Start a program again that ``kafkalab run`` or the app has run. Does nothing if it is running.

        :param app: an application's name or label, or a run's name or id.
        """
        self._ask_runners("start", app, timeout)

    @command(
        "Restart {app}", title="Restart application", tip="Stops a program that KafkaLab has started, and starts it again.", local_only=True
    )
    def restart_application(self, app: str, *, timeout: float = TIMEOUT_S) -> None:
        """Stop a program that ``kafkalab run`` or the app has started, and start it again.

        :param app: an application's name or label, or a run's name or id.
        """
        self._ask_runners("restart", app, timeout)

    def _ask_runners(self, action: RunAction, app: str, timeout: float) -> None:
        check_types(HostError, str, app=app)
        check_types(HostError, int | float, timeout=timeout)
        runs = self._runs_named(app)
        run_ids = [run.id for run in runs if run.can_restart]
        if not run_ids:
            raise HostError(_why_not(runs[-1]).format(app=app, origin=runs[-1].origin))
        self._runs.execute(action, run_ids, timeout)


def _why_not(run: Run) -> str:
    if run.origin == "log":
        return translatable("KafkaLab only follows the log file of {app}. Stop or start it where you started it.")
    if run.origin in ("exec", "audit"):
        return translatable("{app} runs under kafkalab {origin}, which does not take requests to stop or start it.")
    return translatable("The runner of {app} has ended, or no longer responds.")

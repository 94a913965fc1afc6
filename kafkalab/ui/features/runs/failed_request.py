"""Withdraws the message about a failed start or stop once the programs have started or stopped after all."""

from collections.abc import Sequence

from PySide6.QtCore import QObject

from kafkalab.analysis.telemetry.runs import Run
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.shell.context import WindowContext


class FailedRequest(QObject):
    """The latest request that has failed. A runner may still execute a request that has timed out."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._text = ""
        self._runs: Sequence[Run] = ()
        self._is_stop = False
        context.frame_changed.connect(self._review)

    def tell(self, result: CommandResult, runs: Sequence[Run], *, is_stop: bool) -> None:
        """Show the failure.

        :param runs: the runs as they were before the request.
        """
        self._context.tell_failure(result)
        self._text = str(result.failure)
        self._runs = runs
        self._is_stop = is_stop
        self._review()

    def _review(self, *_: object) -> None:
        if self._runs and all(map(self._is_done, self._runs)):
            self._runs = ()
            if self._context.stage.banner.text() == self._text:
                self._context.stage.banner.dismiss()

    def _is_done(self, before: Run) -> bool:
        run = self._context.player.history.live.runs.by_id.get(before.id)
        if run is None or run.failure:
            return False
        return not run.is_running if self._is_stop else run.is_running and run.started_ms > before.started_ms

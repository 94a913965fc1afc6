"""Connector actions. Each calls a worker's REST API in the background."""

from collections.abc import Callable, Collection
from functools import partial
from typing import TYPE_CHECKING, Final, Literal

from kafkalab.ui.features.connect.watch import ConnectWatch
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import CONNECT, Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.lab.connect.connectors import Connector
    from kafkalab.lab.connect.rest import WorkerApi

START_WORKER: Final = "java.start_connect"


class ConnectorActions:
    """The actions for the displayed connector."""

    def __init__(self, context: WindowContext, watch: ConnectWatch) -> None:
        self._context = context
        self._watch = watch

    def register(self) -> None:
        """Register the connector actions. Also register the handlers for the quick-fix buttons that are shown with a connector problem."""
        context, add = self._context, self._add
        create = partial(self._open_form, None)
        context.registry.add(Action("connect.create", tr("New connector…"), create, menu="Clients", why_not=self._why_no_change))
        add("edit", tr("Edit connector…"), self._open_form)
        pause_tip, stop_tip = (
            tr("Tasks stay assigned but stop processing records"),
            tr("Shuts down the tasks and keeps the config and offsets"),
        )
        add("pause", tr("Pause connector"), partial(self._set_target, "pause"), pause_tip, not_in=["PAUSED"])
        add("resume", tr("Resume connector"), partial(self._set_target, "resume"), not_in=["RUNNING"])
        add("stop", tr("Stop connector"), partial(self._set_target, "stop"), stop_tip, not_in=["STOPPED"])
        add("restart", tr("Restart connector"), self._restart, not_in=["STOPPED"])
        add("reset_offsets", tr("Reset the connector's offsets…"), self._ask_to_reset, destroys=True)
        add("delete", tr("Delete connector…"), self._ask_to_delete, destroys=True)
        context.notice_handlers["connect.call"] = self._watch.allow
        context.notice_handlers["connect.restart_failed"] = self._restart_failed

    def _add(
        self,
        name: str,
        title: str,
        run: Callable[[Connector], object],
        tip: str = "",
        *,
        not_in: Collection[str] = (),
        destroys: bool = False,
    ) -> None:
        def why_not() -> str:
            if (connector := self._watch.connector) is None or self._context.stage.current != CONNECT:
                return tr("Select a connector first.")
            return self._why_no_change() or (
                tr("Not available in the connector's current state.") if connector.status.state in not_in else ""
            )

        def run_chosen() -> None:
            if (connector := self._watch.connector) is not None:
                run(connector)

        action = Action(f"connect.{name}", title, run_chosen, menu="Clients", on=[CONNECT], tip=tip, why_not=why_not, destroys=destroys)
        self._context.registry.add(action)

    def _why_no_change(self) -> str:
        state = self._watch.state
        if state is None or not state.workers:
            return tr("No Connect worker is running.")
        why_no_call = "" if state.can_be_called else tr("No worker is reachable. See the Workers tab for details.")
        return self._context.cluster.why_read_only or why_no_call

    def _set_target(self, target: Literal["pause", "resume", "stop"], connector: Connector) -> None:
        self._call((target, connector.name), lambda api: api.set_target(connector.name, target))

    def _restart(self, connector: Connector) -> None:
        self._call(("restart", connector.name), lambda api: api.restart(connector.name))

    def _restart_failed(self, link: Link) -> None:
        if reason := self._why_no_change():
            self._context.tell(reason, error=True)
        else:
            self._call(("restart failed", link.row), lambda api: api.restart(link.row, only_failed=True))

    def _call(self, request: tuple[str, str], work: Callable[[WorkerApi], object]) -> None:
        from kafkalab.ui.widgets.form import reason_of

        context, state = self._context, self._watch.state
        assert state is not None
        context.jobs.start(
            lambda _: state.call(work),
            text=tr("Changing the connector…"),
            request=("connector", *request),
            on_error=lambda error: context.tell(reason_of(error), error=True),
            on_end=self._watch.hurry,
        )

    def _open_form(self, connector: Connector | None) -> None:
        from kafkalab.ui.features.connect.form import ConnectorDialog

        ConnectorDialog(self._context, self._watch, connector).open()

    def _ask_to_reset(self, connector: Connector) -> None:
        effect = (
            tr("{name} will read its topics again from the beginning. The target system may receive every record twice.")
            if connector.is_sink
            else tr("{name} will read its source again from the beginning. Its topics may receive every record twice.")
        )
        note = f"{effect.format(name=connector.name)} {tr('The connector stops during the reset and then returns to its previous state.')}"
        self._ask(tr("Reset offsets"), note, lambda api: api.reset_offsets(connector.name))

    def _ask_to_delete(self, connector: Connector) -> None:
        note = tr(
            "Deletes {name} and its config. Topics and offsets are kept, so a new connector with the same name resumes where it left off."
        )
        self._ask(tr("Delete connector"), note.format(name=connector.name), lambda api: api.delete(connector.name))

    def _ask(self, verb: str, note: str, work: Callable[[WorkerApi], object]) -> None:
        from kafkalab.ui.features.connect.form import WorkerQuestion

        WorkerQuestion(self._context, self._watch, verb, note, work).open()

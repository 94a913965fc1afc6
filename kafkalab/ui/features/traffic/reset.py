"""The *Reset demo* action, which restores the first screen."""

from typing import Final

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QMessageBox

from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.features.traffic.additions import Additions, uses_only
from kafkalab.ui.features.traffic.leftovers import demo_leftovers
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLUSTER, FLOW
from kafkalab.ui.shell.services.flow import flow_page
from kafkalab.ui.theme.formats import join_names
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.basic import warning_box

ACTION: Final = "traffic.reset"
RESET_DEMO: Final = "reset_demo"


class DemoReset(QObject):
    """Offers the reset while the demo topic exists, and asks first if the user's own clients have left something in it."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._additions = Additions()
        self._topic = ""
        context.registry.add(
            Action(
                ACTION,
                tr("Reset demo"),
                self._ask,
                menu="Clients",
                on=[LinkKind.CLUSTER],
                tip=tr("Restarts nodes, heals links, and recreates the demo topic and its clients. Your own topics and groups stay."),
                label=lambda: tr("Resetting…") if self._is_resetting else tr("Reset demo"),
                why_not=lambda: tr("The demo is being reset.") if self._is_resetting else "",
                is_offered=self._is_offered,
                needs="run_traffic",
            )
        )
        context.services.is_disposable_group = lambda group: self._additions.is_own_group(context.cluster, group)
        context.services.unlisted = self._leftovers
        context.page_buttons.update(dict.fromkeys((FLOW, CLUSTER), self._page_buttons))
        context.changed.connect(self._find_topic)
        context.gateway.finished.connect(self._command_finished)
        context.installed.connect(lambda: context.services.programs.command_sent.connect(self._note_clients))

    @property
    def _is_resetting(self) -> bool:
        return any(command.name == RESET_DEMO for command in self._context.gateway.under_way)

    def _page_buttons(self) -> list[str]:
        if self._context.services.programs.has_user_application(self._context.cluster):
            return ["topic.create"]
        is_stopped = not self._context.gateway.workload_running and not self._is_resetting
        if self._shows_demo():
            return ["traffic.start", ACTION] if is_stopped else [ACTION]
        return ["traffic.start", "topic.create"] if is_stopped else ["topic.create", ACTION]

    def _shows_demo(self) -> bool:
        """Whether the page shows the demo topic's diagram, or will show it again after a reset."""
        context = self._context
        if context.stage.current != FLOW or not context.registry[ACTION].isVisible():
            return False
        return self._is_resetting or context.gateway.is_demo_topic(context.cluster.topics.get(flow_page(context).topic))

    def _leftovers(self) -> set[Link]:
        context = self._context
        if not context.is_past and (context.gateway.workload_running or self._is_resetting):
            return set()
        return demo_leftovers(context.cluster, self._topic or self._earlier_topic()) - context.findings.marks.keys()

    def _earlier_topic(self) -> str:
        """Return the name of the demo topic from an earlier session, if it still exists."""
        topic_id = self._context.gateway.earlier_demo_topic_id
        if not topic_id:
            return ""
        return next((name for name, topic in self._context.cluster.topics.items() if topic.topic_id == topic_id), "")

    def _is_offered(self) -> bool:
        return bool(self._topic) or self._is_resetting

    def _find_topic(self) -> None:
        context = self._context
        topics = context.player.history.live.topics
        status = context.gateway.workload_status()
        if status is None or not status.can_reset or context.gateway.is_demo_topic(topics.get(self._topic)):
            return
        found = context.gateway.find_demo_topic(topics)
        # After a reset, the demo runs for a moment before its new topic exists.
        if found != self._topic and (found or not (status.running or self._is_resetting)):
            self._topic = found
            context.registry.refresh()
            context.stage.refresh_requested.emit()

    def _note_clients(self) -> None:
        specs = (program.spec for program in self._context.services.programs.all)
        self._additions.note(specs, self._context.player.history.live, self._topic)

    def _ask(self) -> None:
        self._note_clients()
        if not (losses := self._losses()):
            self._reset()
            return
        question = tr("Reset the demo and delete {topic}?").format(topic=self._topic)
        box = warning_box(self._context.window, question, "\n".join(losses))
        box.addButton(tr("Reset demo"), QMessageBox.ButtonRole.DestructiveRole).clicked.connect(self._reset)
        box.setDefaultButton(box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole))
        box.open()

    def _losses(self) -> list[str]:
        found = self._additions.user_data(self._context.cluster, self._topic)
        status = self._context.gateway.workload_status()
        losses = []
        if found.writers:
            losses.append(tr("This deletes the records that {names} wrote to it.").format(names=join_names(found.writers)))
        if status is not None and status.has_earlier_records:
            losses.append(tr("It has records from before the cluster was started, which may include yours. They will be deleted."))
        if found.groups:
            losses.append(tr("This deletes the offsets that {groups} committed for it.").format(groups=join_names(found.groups)))
        return losses

    def _reset(self) -> None:
        context = self._context
        roster = context.services.programs.roster
        user_groups = self._additions.user_data(context.cluster, self._topic).groups
        for program in roster.all:
            spec = program.spec
            if uses_only(spec, self._topic):
                # A graceful stop could outlast the reset. It is needed only where a silent member would be in the way.
                if spec.kind == "producer" or not (spec.is_shared or spec.text("group.id") in user_groups):
                    roster.crash(program)
                roster.remove(spec.name)
        flow = flow_page(context)
        flow.stop_following()
        flow.show_topic(self._topic)
        groups = frozenset(self._additions.group_ids)
        clients = frozenset(self._additions.client_ids)
        context.gateway.change_traffic(RESET_DEMO, tr("Reset the demo"), lambda traffic: traffic.reset(groups, clients))

    def _command_finished(self, result: CommandResult) -> None:
        if result.command.name == RESET_DEMO and result.ok:
            self._additions = Additions()

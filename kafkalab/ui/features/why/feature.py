"""Adds the *Why?* action, which uses the inspector to show an explanation of the selected item."""

from functools import cache
from typing import TYPE_CHECKING, Final

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.features.why.panel import WhyPanel

_KINDS: Final = (LinkKind.PARTITION, LinkKind.QUORUM, LinkKind.ENSEMBLE, LinkKind.GROUP)


def install(context: WindowContext) -> None:
    """Install the feature. The panel is created on first use."""

    @cache
    def panel() -> WhyPanel:
        from kafkalab.ui.features.why.panel import WhyPanel

        return WhyPanel(context)

    def why_not() -> str:
        link = context.selection.link
        return context.why_hidden() if link is not None and link.kind in _KINDS else tr("Select a partition, a group or the quorum.")

    context.notice_handlers["why"] = lambda question: context.tell(why) if (why := context.why_hidden()) else panel().ask(question)
    context.registry.add(
        Action(
            "why.ask",
            tr("Why?"),
            lambda: None if (link := context.selection.link) is None else context.ask_why(link),
            on=_KINDS,
            tip=tr("Shows the events that led to the last election or rebalance"),
            why_not=why_not,
            only_shows=True,
        )
    )
    context.add_inspector_button([LinkKind.PARTITION, LinkKind.QUORUM, LinkKind.ENSEMBLE], "why.ask")

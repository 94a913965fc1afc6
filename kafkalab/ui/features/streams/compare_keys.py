"""Opens the comparison of a join's keys, from a link, a finding or the palette."""

from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.applications import shown_group
from kafkalab.ui.widgets.actions import Action


def open_comparison(context: WindowContext, application_id: str, topics: tuple[str, ...]) -> None:
    """Compare the keys of the joins that read these topics or, without topics, of all the application's joins."""
    from kafkalab.ui.features.streams.compare_keys_dialog import CompareKeysDialog

    if not context.has_cluster:
        context.tell(tr("Keys can be compared only on a running cluster."))
    elif reason := context.why_hidden():
        context.tell(reason)
    else:
        CompareKeysDialog(context, application_id, topics).present()


def install_comparison(context: WindowContext) -> None:
    """Add the action, and handle the link in findings."""

    def run() -> None:
        known = context.cluster.streams.by_id
        group = shown_group(context)
        open_comparison(context, group.group_id if group is not None and group.group_id in known else min(known), ())

    def why_not() -> str:
        return "" if context.cluster.streams.by_id else tr("No Kafka Streams application has connected.")

    tip = tr("Show which keys of a Kafka Streams join have no partner, and why")
    context.registry.add(Action("streams.compare_keys", tr("Compare keys…"), run, tip=tip, why_not=why_not, needs="read"))
    context.notice_handlers["compare_keys"] = lambda link: open_comparison(context, link.name, ())

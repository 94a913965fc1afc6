"""Confirmation dialogs for commands that can destroy records: record deletion, log cleaning and unclean leader election."""

from typing import Final

from kafkalab.ui.features.topics.partition_dialogs import DeleteRecordsDialog
from kafkalab.ui.language import tr
from kafkalab.ui.model.diagnoses.forecast import cleaning_loss_words, deletion_words, unread_words
from kafkalab.ui.shell.changes.change_dialog import confirm
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order


def ask_to_empty(context: WindowContext, order: Order) -> None:
    """Open the dialog that empties a topic."""
    if (topic := order.asked.values["topic"]) in context.cluster.topics:
        DeleteRecordsDialog(context, topic, everything=True).open()
    else:
        confirm(context, order.asked, tr("Delete records"), name=topic)


def ask_to_delete_records(context: WindowContext, order: Order) -> None:
    """Show how many records would be deleted, and ask the user to confirm by typing the topic names."""
    cluster, before = context.cluster, order.asked.values["before"]
    named = {str(partition.topic_partition): partition for topic in cluster.topics.values() for partition in topic.partitions.values()}
    effect = ""
    if all(name in named and str(offset).isdecimal() for name, offset in before.items()):
        starts = {named[name].topic_partition: min(int(offset), named[name].high_watermark) for name, offset in before.items()}
        count = sum(max(0, start - named[str(partition)].log_start_offset) for partition, start in starts.items())
        concerned = [cluster.topics[name] for name in {partition.topic for partition in starts}]
        effect = f"▲ {deletion_words(count, concerned)} {unread_words(cluster.groups.values(), starts)}".strip()
    topics = ",".join(sorted({name.rpartition("-")[0] or name for name in before}))
    confirm(context, order.asked, tr("Delete records"), effect, name=topics)


def ask_to_clean(context: WindowContext, order: Order) -> None:
    """Show what retention and compaction will delete, and ask for confirmation. If there is nothing to delete, send the command without
    asking, so that the broker's error message can tell the user why.
    """
    cluster, values = context.cluster, order.asked.values
    topic = cluster.topics.get(values["topic"])
    loss = "" if topic is None else cleaning_loss_words(topic, values["partition"], cluster.groups.values(), cluster.now_ms)
    if loss and cluster.can("manage"):
        confirm(context, order.asked, tr("Clean now"), f"▲ {loss}")
    else:
        order.send()


def ask_to_elect(context: WindowContext, order: Order) -> None:
    """Ask for confirmation before an unclean leader election."""
    if order.asked.values["unclean"]:
        confirm(
            context,
            order.asked,
            tr("Run unclean election"),
            "▲ " + tr("Elects any live replica as leader. Records missing from that replica are lost."),
        )
    else:
        order.send()


ASKERS: Final = {
    "empty_topic": ask_to_empty,
    "delete_records": ask_to_delete_records,
    "clean_log": ask_to_clean,
    "elect_leaders": ask_to_elect,
}

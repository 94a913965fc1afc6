"""The dialogs that create and delete a topic."""

from collections.abc import Collection, Mapping
from typing import Final

from PySide6.QtWidgets import QPlainTextEdit, QSpinBox

from kafkalab.engine.common.config.topic_config import validate_topic_configs
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.topic_names import collision_key, invalid_topic_name
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.record_counts import count_records
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog, confirm
from kafkalab.ui.shell.changes.parts import text_field
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_bytes, join_names

PARTITIONS_MAX: Final = 10_000
NUMBER_WIDTH: Final = 90
FIELD_WIDTH: Final = 360


def topic_name_error(name: str, existing: Collection[str]) -> str:
    """Return the reason Kafka would reject a topic name, or an empty string if the name is valid."""
    invalid = invalid_topic_name(name)
    if invalid is not None:
        return tr_message(invalid)
    if name in existing:
        return tr("Topic {name} already exists.").format(name=name)
    key = collision_key(name)
    collision = next((other for other in existing if key is not None and collision_key(other) == key), None)
    if collision is not None:
        return tr("This name collides with {collision}. Kafka rejects it because metric names do not distinguish “.” from “_”.").format(
            collision=collision
        )
    return ""


def parse_configs(text: str) -> tuple[dict[str, str], str]:
    """Parse ``key=value`` lines, where ``#`` starts a comment. Returns the configs and an error message. The message is empty on
    success.
    """
    configs: dict[str, str] = {}
    for number, line in enumerate(text.splitlines(), 1):
        line = line.strip()
        if not line or line.startswith("#"):
            continue
        key, equals, value = line.partition("=")
        if not equals or not key.strip():
            return configs, tr("Line {number} is not in key=value format: {line}").format(number=number, line=line)
        configs[key.strip()] = value.strip()
    return configs, ""


def topic_config_error(configs: Mapping[str, str], *, on_zookeeper: bool = False) -> str:
    """Kafka's error message for invalid topic configs; empty when they are valid."""
    try:
        validate_topic_configs(configs, on_zookeeper=on_zookeeper)
    except ApiError as error:
        return error.message or str(error)
    return ""


class CreateTopicDialog(ChangeDialog):
    """Asks for the topic name, partition count, replication factor and configs. Opens the topic's page once the topic is created."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context, tr("Create topic"), tr("Create topic"), "")
        self._existing = frozenset(context.cluster.topics)
        self._on_zookeeper = context.cluster.is_zookeeper_mode
        self._brokers = max(1, sum(not node.is_down for node in context.cluster.brokers))
        self.name = text_field(tr("Name"), "orders", FIELD_WIDTH)
        self.partitions = QSpinBox(minimum=1, maximum=PARTITIONS_MAX, value=3)
        self.replication = QSpinBox(minimum=1, maximum=self._brokers, value=min(3, self._brokers))
        for number, name in ((self.partitions, tr("Partitions")), (self.replication, tr("Replication factor"))):
            number.setAccessibleName(name)
            number.setFixedWidth(NUMBER_WIDTH)
        self.configs = QPlainTextEdit()
        self.configs.setPlaceholderText("min.insync.replicas=2\nretention.ms=86400000")
        self.configs.setFixedSize(FIELD_WIDTH, 84)
        self.configs.setTabChangesFocus(True)
        self.configs.setAccessibleName(tr("Configs, one key=value per line"))
        self.add_field(tr("&Name"), self.name)
        self.add_field(tr("&Partitions"), self.partitions)
        self.add_field(tr("&Replication factor"), self.replication)
        self.add_field(tr("&Configs"), self.configs)
        self.succeeded.connect(lambda asked: context.show_link(Link.topic(asked.values["name"])))

    def prefill(self, command: Call) -> None:
        if command.name == "create_topic":
            values = command.values
            self.name.setText(values["name"])
            for field, number in ((self.partitions, values["partitions"]), (self.replication, values["replication_factor"])):
                if number is not None and number > 0:
                    field.setValue(number)
            self.configs.setPlainText("\n".join(f"{name}={value}" for name, value in (values["config"] or {}).items()))

    def read(self) -> Call:
        name, (configs, problem) = self.name.text().strip(), parse_configs(self.configs.toPlainText())
        problem = (
            (name and topic_name_error(name, self._existing)) or problem or topic_config_error(configs, on_zookeeper=self._on_zookeeper)
        )
        if problem or not name:
            raise ValueError(problem)
        return call("create_topic", name, self.partitions.value(), self.replication.value(), configs)

    def check(self) -> None:
        survives = self.replication.value() - 1
        effect = (
            tr("Number of replicas that can fail without data loss: {survives}.").format(survives=survives)
            if survives
            else tr("With a single replica, losing one broker means losing data.")
        )
        self.effect.setText(f"{trn('{n} broker available.', '{n} brokers available.', self._brokers)} {effect}")
        super().check()


def ask_to_delete(context: WindowContext, name: str) -> None:
    """Show what deleting the topic would remove, and ask the user to confirm by typing the topic name."""
    if (topic := context.cluster.topics.get(name)) is None:
        context.tell(tr("Topic {topic} does not exist.").format(topic=name))
        return
    partitions = topic.sorted_partitions
    count = count_records(topic, may_be_compacted=not context.cluster.can("see_logs"))
    # Include uncommitted records in the count, because they are deleted too.
    records = max(0, count.records) + sum(max(0, partition.log_end_offset - max(0, partition.high_watermark)) for partition in partitions)
    size = sum(replica.size_bytes for partition in partitions for replica in partition.replicas.values())
    readers = sorted(group.group_id for group in context.cluster.groups.values() if any(tp.topic == name for tp in group.partitions))
    if topic.has_known_replicas:
        replicas = trn("{n} replica", "{n} replicas", topic.replication_factor)
        layout = trn("{n} partition with {replicas}", "{n} partitions with {replicas} each", len(partitions), replicas=replicas)
    else:
        layout = trn("{n} partition", "{n} partitions", len(partitions))
    consequences = [
        layout,
        ("≤ " if count.is_upper_bound else "")
        + trn("{n} record, {size} on disk", "{n} records, {size} on disk", records, size=format_bytes(size)),
    ]
    if readers:
        consequences.append(tr("the topic's committed offsets for these groups: {groups}").format(groups=join_names(readers)))
    effect = "\n".join([tr("This deletes:"), *(f"·  {consequence}" for consequence in consequences)])
    confirm(context, call("delete_topic", name), tr("Delete topic"), effect, note=tr("This cannot be undone."), name=name)

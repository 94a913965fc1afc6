"""Describes a plan to resend records: its rows, and the sentences around them. Does not use Qt."""

from collections.abc import Collection, Mapping
from typing import Final, NamedTuple

from kafkalab.analysis.dead_letters import source_topic
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.record import ListedRecord
from kafkalab.records.writing.resending import NO_TOPIC, Choice, Resend, Resending
from kafkalab.records.writing.value_kinds import FieldMismatch, KindMismatch, SchemaIdMismatch
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import format_count, short_name
from kafkalab.ui.theme.plain_text import visible

NAMED_HEADERS_MAX: Final = 30
_OUTCOMES: Final = {
    "undecided": (translatable("? choose what to send"), Tone.WARN),
    "unsent": (translatable("to be sent"), Tone.MUTED),
    "in doubt": (translatable("▲ may have been sent"), Tone.WARN),
    "sent": (translatable("✓ sent"), Tone.OK),
}
_MISMATCHES: Final = {
    KindMismatch: translatable("different format"),
    SchemaIdMismatch: translatable("different schema"),
    FieldMismatch: translatable("different fields"),
}


class Cells(NamedTuple):
    """The start of a record's decoded contents."""

    key: str
    headers: str
    value: str


class Row(NamedTuple):
    """A selected record in the preview."""

    resend: Resend
    contents: Mapping[Choice, Cells]
    """Always has the selected record."""
    original_text: str = ""
    selected_text: str = ""
    """The two records in full, if the user has to choose between them."""

    @property
    def cells(self) -> Cells:
        return self.contents[self.resend.choice or "selected"]

    @property
    def place(self) -> str:
        record = self.resend.selected
        return f"{record.partition} @ {format_count(record.offset)}"

    @property
    def target(self) -> str:
        return "" if self.resend.version is None or self.resend.refusal else str(self.resend.version.target)

    @property
    def error(self) -> str:
        return "" if self.resend.letter is None else self.resend.letter.error

    @property
    def status(self) -> str:
        return self._status()[0]

    @property
    def tone(self) -> Tone:
        return self._status()[1]

    @property
    def version_name(self) -> str:
        """Whether the dead letter or its original is sent."""
        resend = self.resend
        if resend.version is None or resend.letter is None or resend.refusal:
            return ""
        if resend.is_unwrapped:
            return tr("unwrapped original")
        if not resend.is_original:
            return tr("dead letter")
        return tr("original (differs)") if resend.is_different and resend.wrapper is None else tr("original")

    @property
    def source(self) -> str:
        """Where the bytes come from."""
        resend = self.resend
        if resend.version is None or resend.letter is None:
            return ""
        if resend.is_original:
            return tr("The contents come from the original at {position}.").format(position=resend.origin)
        sentences = [tr("The contents come from the dead letter.")]
        if resend.wrapper is not None and resend.is_unwrapped:
            sentences = [
                tr("The contents come from the dead letter's field {name}.").format(name=visible(short_name(resend.wrapper.field)))
            ]
        if resend.candidate is not None and resend.candidate.match.verdict == "other":
            sentences.append(tr("{position} is not its original.").format(position=resend.origin))
            sentences.append(tr_message(resend.candidate.match.reason))
        if resend.removed_headers:
            sentences.append(removal_text(resend.removed_headers))
        return " ".join(sentences)

    def _status(self) -> tuple[str, Tone]:
        resend = self.resend
        if resend.refusal == NO_TOPIC:
            return tr("needs a topic"), Tone.MUTED
        if resend.refusal:
            return f"✕ {tr_message(resend.refusal)}", Tone.ERROR
        if resend.version is not None and resend.version.overwrite is not None and resend.outcome in ("held", "unsent"):
            text = tr("▲ Left out. {reason}") if resend.outcome == "held" else "▲ {reason}"
            return text.format(reason=tr_message(resend.version.overwrite.text)), Tone.WARN
        if resend.outcome == "unsent" and resend.version is not None and resend.version.mismatch is not None:
            return "▲ " + tr(_MISMATCHES[type(resend.version.mismatch)]), Tone.WARN
        if resend.outcome == "unsent" and resend.copy_offset is not None:
            return "▲ " + tr("copy at offset {offset}").format(offset=format_count(resend.copy_offset)), Tone.WARN
        text, tone = _OUTCOMES[resend.outcome]
        return tr(text), tone


def explanation(resending: Resending) -> str:
    """Say what is sent, and where."""
    sent = [resend for resend in resending.resends if resend.outcome == "unsent"]
    guessed = (resend for resend in resending.resends if resend.version and resend.version.target.topic == resend.guessed_topic)
    sentences = sorted({guess_text(resend.guessed_topic, resend.selected) for resend in guessed})
    sentences.append(
        tr("A record keeps its partition if it returns to its topic, and is otherwise partitioned by key. Nothing is deleted.")
    )
    plain = [resend for resend in sent if resend.wrapper is None]
    if copies := sum(resend.letter is not None and not resend.is_original and not resend.needs_choice for resend in plain):
        sentences.append(
            trn(
                "{n} dead letter is sent without its error headers, because its original was not found.",
                "{n} dead letters are sent without their error headers, because their originals were not found.",
                copies,
            )
        )
    if any(resend.is_unwrapped and resend.is_key_unknown for resend in sent):
        sentences.append(tr("A wrapper does not state its original's key, so check the Key column."))
    if removed := {name for resend in sent for name in resend.removed_headers}:
        sentences.append(removal_text(removed))
    if different := sum(resend.is_different for resend in plain):
        sentences.append(
            trn(
                "For {n} dead letter, the original is sent, which has a different key or value.",
                "For {n} dead letters, the originals are sent, which have a different key or value.",
                different,
            )
        )
    return " ".join(sentences)


def guess_text(topic: str, record: ListedRecord) -> str:
    if source_topic(record.topic, record.headers, [topic]):
        return tr("The original topic {topic} is a guess from the source header.").format(topic=topic)
    text = tr("No header names the original topic, so {topic} is a guess from the name {name}.")
    return text.format(topic=topic, name=record.topic)


def removal_text(names: Collection[str]) -> str:
    """Name the headers that a copy of a dead letter does not have."""
    shown = [visible(short_name(name, 80)) for name in sorted(names)[:NAMED_HEADERS_MAX]]
    if len(names) > NAMED_HEADERS_MAX:
        shown.append("…")
    return tr("Removed headers: {names}.").format(names=", ".join(shown))


def warnings(resending: Resending) -> list[str]:
    """Say what the user should know before sending."""
    sentences = []
    versions = (resend.version for resend in resending.resends if resend.outcome in ("held", "unsent"))
    if mismatch := next((version.mismatch for version in versions if version and version.mismatch), None):
        sentences.append(visible(tr_message(mismatch.text)))
    if isinstance(mismatch, KindMismatch):
        sentences.append(
            tr("Use “Edit and resend…” with the topic's format or schema instead, or reset the group's offset to replay the original.")
        )
    without_topic = sum(resend.refusal == NO_TOPIC for resend in resending.resends)
    if without_topic:
        sentences.append(
            trn(
                "No original topic was recognized for {n} record. Choose a topic to send it.",
                "No original topic was recognized for {n} records. Choose a topic to send them.",
                without_topic,
            )
        )
    if count := resending.count("refused") - without_topic:
        sentences.append(trn("{n} record cannot be resent.", "{n} records cannot be resent.", count))
    if count := resending.count("undecided"):
        sentences.append(
            trn("{n} record is left out until you choose what to send.", "{n} records are left out until you choose what to send.", count)
        )
    if count := sum(resend.outcome == "unsent" and resend.copy_offset is not None for resend in resending.resends):
        sentences.append(
            trn(
                "{n} record already has a later copy in its partition. Resending it creates a duplicate.",
                "{n} records already have a later copy in their partition. Resending them creates duplicates.",
                count,
            )
        )
    if overwriting_count(resending):
        sentences.append(tr("In a compacted topic, a resent record replaces the latest value of its key, or restores a deleted key."))
    for topic in resending.unexplained_topics:
        sentences.append(tr("The keys in {topic} follow no known partitioner. Check the partitions.").format(topic=topic))
    return sentences


def overwriting_count(resending: Resending) -> int:
    """Count the records that may overwrite newer data, whether or not the user has allowed that."""
    waiting = (resend.version for resend in resending.resends if resend.outcome in ("held", "unsent"))
    return sum(version is not None and version.overwrite is not None for version in waiting)


def receiving_groups(cluster: ClusterModel, targets: Collection[TopicPartition]) -> list[str]:
    """Name the groups that are assigned one of these partitions or have an offset in one."""
    groups = (group for _, group in sorted(cluster.groups.items()) if any(target in group.partitions for target in targets))
    return [group.group_id if group.members else tr("{group} (when it restarts)").format(group=group.group_id) for group in groups]

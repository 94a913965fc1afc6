"""Column definitions for the saved clusters table."""

import time
from typing import Final

from kafkalab.ui.bridge.saved_clusters import PRESETS, Listed, is_lab
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import UNKNOWN, format_ago, format_bytes, format_offset


def _kind(row: Listed) -> str:
    if is_lab(row.entry):
        return tr("running locally")
    if row.entry.address:
        return tr("attached, read-only") if row.entry.is_read_only else tr("attached")
    if row.is_of_kafka:
        return tr("Kafka data directory")
    preset = PRESETS.get(row.entry.preset)
    kind = tr("local") if preset is None else tr(preset.title)
    version = row.entry.options and row.entry.options.kafka_version
    return f"{kind} · Kafka {version}" if version else kind


def _state(row: Listed) -> tuple[str, Tone]:
    if row.is_open:
        return "● " + tr("in this window"), Tone.OK
    if row.is_used_elsewhere:
        return "▲ " + tr("in use elsewhere"), Tone.WARN
    if row.problem or row.is_missing:
        return "✕ " + (tr("cannot be read") if row.problem else tr("directory missing")), Tone.ERROR
    return format_ago(time.time() * 1000 - row.entry.opened_ms) if row.entry.opened_ms else UNKNOWN, Tone.MUTED


COLUMNS: Final[tuple[Column[Listed], ...]] = (
    Column(translatable("Name"), lambda row: row.entry.name, name=True, width=170),
    Column(translatable("Kind"), _kind, width=150),
    Column(
        translatable("Opened"),
        lambda row: _state(row)[0],
        lambda row: row.entry.opened_ms,
        tone=lambda row: _state(row)[1],
        detail=lambda row: tr_message(row.problem),
        width=140,
    ),
    Column(translatable("Brokers"), lambda row: format_offset(row.brokers), lambda row: row.brokers, mono=True, width=75),
    Column(
        translatable("Size"),
        lambda row: format_bytes(row.size_bytes) if row.size_bytes >= 0 else UNKNOWN,
        lambda row: row.size_bytes,
        mono=True,
        width=85,
    ),
    Column(translatable("Directory or address"), lambda row: row.entry.address or str(row.entry.folder), name=True, width=250),
)

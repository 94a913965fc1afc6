"""Defines the columns of the group table."""

from functools import partial
from typing import Final

from kafkalab.ui.itemmodels.tables import Column, Order
from kafkalab.ui.language import translatable
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.lag import offset_lag_of
from kafkalab.ui.model.core.states import Sign, Tone
from kafkalab.ui.model.listings.lag_trend import trend_per_minute, trend_words
from kafkalab.ui.model.state.group_statuses import problem_sign
from kafkalab.ui.model.state.groups import has_measured_lag
from kafkalab.ui.shell.panels.lag_curve import LagCurve
from kafkalab.ui.theme.formats import UNKNOWN, format_count, join_names


def _sign(group: Group) -> Sign:
    return problem_sign(group.status) or group.sign


def _trend(group: Group) -> str:
    trend = trend_per_minute(group.lag_history)
    return UNKNOWN if trend is None or not (trend or has_measured_lag(group)) else trend_words(trend)


def _trend_tone(group: Group) -> Tone:
    trend = trend_per_minute(group.lag_history)
    return Tone.MUTED if not trend else Tone.WARN if trend > 0 else Tone.OK


def _lag(group: Group) -> str:
    lag = offset_lag_of(group.partitions.values())
    return lag.amount if lag and has_measured_lag(group) else UNKNOWN


COLUMNS: Final[tuple[Column[Group], ...]] = (
    Column(translatable("Group"), lambda row: row.group_id, name=True, width=120, grows=True),
    Column(translatable("State"), lambda row: _sign(row).text, tone=lambda row: _sign(row).tone, width=96),
    Column(translatable("Members"), lambda row: format_count(len(row.members)), lambda row: len(row.members), mono=True, width=70),
    Column(translatable("Topics"), lambda row: join_names(sorted({tp.topic for tp in row.partitions}), 20), width=90),
    Column(translatable("Protocol"), lambda row: row.group_type, tone=lambda _: Tone.MUTED, detail=lambda row: row.protocol, width=76),
    Column(
        translatable("Offset lag"),
        _lag,
        lambda row: row.lag,
        mono=True,
        tip=translatable("High watermarks minus committed offsets. Unlike an application's lag, this includes transaction markers."),
        width=92,
        initial_order=Order.DESCENDING,
    ),
    Column(
        translatable("Behind"),
        lambda row: row.lag_time_words if has_measured_lag(row) else UNKNOWN,
        lambda row: row.lag_ms / 1000,
        mono=True,
        tip=translatable("Age of the oldest record after the committed offset"),
        width=114,
    ),
    Column(translatable("Last 2 min"), lambda _: "", width=80, delegate=partial(LagCurve, history=lambda group: group.lag_history)),
    Column(translatable("Trend"), _trend, lambda row: trend_per_minute(row.lag_history) or 0, tone=_trend_tone, width=110),
)

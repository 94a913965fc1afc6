"""Messages for config and feature level changes."""

from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.features import level_text
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

VALUE_LENGTH_MAX: Final = 200
"""Longer config values are truncated. A throttled replica list can be thousands of characters long."""

_HEADLINES: Final = {
    "topic": translatable("configs changed for topic {name}"),
    "broker": translatable("configs changed for broker {name}"),
    "group": translatable("configs changed for group {name}"),
    "client-metrics": translatable("configs changed for metrics subscription {name}"),
}


def _settings_changed(event: ev.SettingsChanged, say: Voice) -> Words:
    if event.kind == "broker" and not event.name:
        headline = say.tr("cluster-wide broker configs changed")
    else:
        headline = say.tr(_HEADLINES[event.kind]).format(name=event.name)
    return Words(headline, *(_change(change, say) for change in event.changes))


def _change(change: ev.SettingChange, say: Voice) -> str:
    if change.value is None:
        return say.tr("{setting} reset to default").format(setting=change.name)
    if change.is_sensitive:
        return say.tr("{setting} set (the value is hidden)").format(setting=change.name)
    return f"{change.name}={change.value[:VALUE_LENGTH_MAX]}{'…' if len(change.value) > VALUE_LENGTH_MAX else ''}"


def _feature_levels_set(event: ev.FeatureLevelsSet, say: Voice) -> Words:
    return Words(say.tr("cluster feature levels set"), *(f"{name}={level_text(name, level)}" for name, level in event.levels))


WORDINGS: Final[Wordings] = {ev.SettingsChanged: Wording(_settings_changed), ev.FeatureLevelsSet: Wording(_feature_levels_set)}

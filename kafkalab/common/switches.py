"""Reads the value of a switch from text. Kafka's own configs are stricter, and accept only ``true`` and ``false``."""

from typing import Final

from kafkalab.common.texts import translatable

_VALUES: Final = {
    **dict.fromkeys(("true", "yes", "on", "1"), True),
    **dict.fromkeys(("false", "no", "off", "0"), False),
}
SPELLINGS: Final = translatable("Use true, yes, on or 1, or false, no, off or 0.")


def switch_value(text: str) -> bool | None:
    """Return None for an unknown spelling. A caller must not take that for false, because ``dry-run=ture`` would then make the change."""
    return _VALUES.get(text.strip().lower())

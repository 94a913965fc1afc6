"""Masks passwords in connector configs and in any text that may contain those passwords."""

import re
from collections.abc import Collection, Mapping
from typing import Final

from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.passwords import MASK, find_passwords, merged
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config.secrets import SOUNDS_SECRET

PLUGIN_SETTING: Final = "connector.class"
QUOTED_LENGTH_MIN: Final = 4
"""Passwords shorter than this are not masked in free text. Masking a short password would also mask matching parts of ordinary words, and a
reader could guess the password from those gaps.
"""
_PLACEHOLDER: Final = re.compile(r"\$\{[^}]*\}")
"""Matches a secret placeholder, which is resolved by the worker's config provider."""


def masked_value(value: str, *, is_password: bool) -> str:
    """If the value is a password, mask it entirely. Otherwise, mask any passwords embedded in it."""
    if is_password:
        return MASK if value and not _PLACEHOLDER.fullmatch(value) else value
    return KnownSecrets().mask(value)


def unmasked(edited: str, original: str) -> str:
    """Restore the passwords in a config value that the user has edited. Each remaining mask is replaced with the corresponding password
    from the original value.
    """
    pieces = edited.split(MASK)
    passwords = [original[start:end] for start, end in merged(find_passwords(original))]
    if len(pieces) == 1:
        return edited
    if len(pieces) - 1 != len(passwords):
        raise ValueError(
            translatable("No saved password was found for the masked value {mask}. Enter the password again.").format(mask=MASK)
        )
    return "".join(piece + password for piece, password in zip(pieces, [*passwords, ""], strict=True))


class PasswordMasker:
    """Detects passwords. A config is recognized as a password by its name or by its type in the plug-in's ConfigDef. A password embedded in
    a longer value is recognized by the text around it.
    """

    def __init__(self) -> None:
        self.typed: dict[str, Collection[str]] = {}
        """The names of PASSWORD-type configs, keyed by plug-in."""
        self._seen = KnownSecrets(length_min=QUOTED_LENGTH_MIN)

    def is_password(self, plugin: str, name: str) -> bool:
        """Whether the whole value of a config is secret."""
        return name in self.typed.get(plugin, ()) or SOUNDS_SECRET.search(name) is not None

    def settings(self, plugin: str, settings: Mapping[str, str]) -> dict[str, str]:
        """Mask configs for display, and remember their passwords so that :meth:`text` masks them too."""
        shown = {}
        for name, value in settings.items():
            is_password = self.is_password(plugin, name)
            shown[name] = masked_value(value, is_password=is_password)
            if shown[name] != value:
                self._seen.add_embedded(value)
                if is_password:
                    self._seen.add(value)
        return shown

    def text(self, text: str) -> str:
        """Mask passwords in a stack trace or error message."""
        return self._seen.mask(text)

"""Lets users of Fcitx type Korean and other languages that need an input method."""

import shutil
from collections.abc import Mapping


def fallback_variables(environment: Mapping[str, str]) -> dict[str, str]:
    """Return the variables that make Qt fall back from Fcitx to IBus. Set them before the application object is created.

    PySide6 has no plugin for Fcitx, but Fcitx 5 also speaks the protocol of IBus.
    """
    requested = environment.get("QT_IM_MODULES") or environment.get("QT_IM_MODULE", "")
    modules = requested.split(";")
    if {"fcitx", "fcitx5"}.isdisjoint(modules):
        return {}
    variables = {} if "ibus" in modules else {"QT_IM_MODULES": f"{requested};ibus"}
    if shutil.which("ibus-daemon", path=environment.get("PATH")) is None:
        # Qt's plugin gives up if IBus is not installed, unless it is told to use the portal on the session bus.
        variables["IBUS_USE_PORTAL"] = "1"
    return variables

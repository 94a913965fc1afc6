"""Tests the fallback from Fcitx to IBus."""

import pytest

from kafkalab.ui.app.input_method import fallback_variables


@pytest.mark.parametrize(
    ("environment", "expected"),
    [
        ({}, {}),
        ({"QT_IM_MODULE": "ibus"}, {}),
        ({"QT_IM_MODULE": "fcitx"}, {"QT_IM_MODULES": "fcitx;ibus"}),
        ({"QT_IM_MODULE": "fcitx5"}, {"QT_IM_MODULES": "fcitx5;ibus"}),
        ({"QT_IM_MODULE": "fcitx", "QT_IM_MODULES": "wayland"}, {}),
        ({"QT_IM_MODULES": "wayland;fcitx"}, {"QT_IM_MODULES": "wayland;fcitx;ibus"}),
        ({"QT_IM_MODULES": "fcitx;ibus"}, {}),
    ],
)
def test_ibus_follows_fcitx(environment: dict[str, str], expected: dict[str, str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("shutil.which", lambda name, path: name)
    assert fallback_variables(environment) == expected


def test_the_portal_is_used_if_ibus_is_not_installed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("shutil.which", lambda name, path: None)
    assert fallback_variables({"QT_IM_MODULE": "fcitx"})["IBUS_USE_PORTAL"] == "1"

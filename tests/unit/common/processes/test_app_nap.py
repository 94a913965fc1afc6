"""Tests for opting out of App Nap, with a stand-in for the library that calls macOS."""

import logging
import sys
from unittest.mock import Mock

import pytest

from kafkalab.common.processes.app_nap import opt_out_of_app_nap


@pytest.mark.parametrize(("platform", "activities"), [("darwin", 1), ("linux", 0), ("win32", 0)])
def test_only_macos_begins_an_activity_that_allows_sleep(monkeypatch: pytest.MonkeyPatch, platform: str, activities: int) -> None:
    monkeypatch.setitem(sys.modules, "appnope", appnope := Mock())
    monkeypatch.setattr(sys, "platform", platform)
    opt_out_of_app_nap()
    options = [call.args[0] for call in appnope.beginActivityWithOptions.call_args_list]
    assert options == [appnope.NSActivityUserInitiatedAllowingIdleSystemSleep] * activities


@pytest.mark.parametrize("appnope", [None, Mock(beginActivityWithOptions=Mock(side_effect=OSError))], ids=["missing", "failing"])
def test_a_failure_is_only_logged(monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, appnope: Mock | None) -> None:
    monkeypatch.setitem(sys.modules, "appnope", appnope)
    monkeypatch.setattr(sys, "platform", "darwin")
    with caplog.at_level(logging.DEBUG, "kafkalab"):
        opt_out_of_app_nap()
    assert [record.levelno for record in caplog.records] == [logging.DEBUG]

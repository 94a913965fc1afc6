"""Locates the app's settings file, and reads the preferences that also apply without a window."""

from configparser import ConfigParser
from configparser import Error as ConfigError
from contextlib import suppress
from pathlib import Path
from typing import Final

import platformdirs

from kafkalab.common.switches import switch_value

KEEP_OUTPUT: Final = "keep_output"
"""The settings key that controls whether the output of programs is saved beside the cluster's data."""


def settings_path() -> Path:
    """The path of the UI settings file."""
    return Path(platformdirs.user_config_dir("kafkalab", appauthor=False)) / "window.ini"


def is_output_wanted() -> bool:
    """Whether the user lets KafkaLab save the output of programs."""
    parser = ConfigParser(interpolation=None, strict=False)
    with suppress(ConfigError, UnicodeError):
        parser.read(settings_path(), encoding="utf-8")
    return switch_value(parser.get("General", KEEP_OUTPUT, fallback="true")) is not False

"""Resolves ``${provider:[path:]key}`` variables in config values, using Kafka's three config providers (KIP-421).

Variables are resolved only when a config is used, so stored configs still contain the unresolved variables. Error messages name the
variable but never include its value.
"""

import io
import os
import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final

from kafkalab.common.text_files import encoding_of
from kafkalab.engine.common.config.definition import ConfigError
from kafkalab.engine.common.config.properties import LINE_LENGTH_MAX, read_properties

PROVIDERS: Final = "config.providers"
_PACKAGE: Final = "org.apache.kafka.common.config.provider."
# Unlike Kafka, treat the colon after a Windows drive letter as part of the path. The length limits ensure that the regex runs in linear
# time.
_VARIABLE: Final = re.compile(r"\$\{([^}:]{0,200}):(?:((?:[A-Za-z]:(?=[/\\]))?[^}:]{0,4096}):)?([^}]{0,4096})\}")

_Parameters = Mapping[str, str]


class _UnresolvedVariable(Exception):
    """Raised when a variable cannot be resolved. The message gives the reason."""


def is_provider_setting(key: str) -> bool:
    """Whether a config declares config providers, or sets a provider's class or parameters."""
    return key == PROVIDERS or key.startswith(f"{PROVIDERS}.")


def has_variable(value: str) -> bool:
    """Whether a config value appears to contain a ``${provider:key}`` variable."""
    return _VARIABLE.search(value) is not None


def fill_variables(settings: Mapping[str, str], on_unfilled: Callable[[ConfigError], None] | None = None) -> dict[str, str]:
    """Resolve the config provider variables in ``settings``, and remove the providers' own configs. Variables are not resolved recursively.

    :param on_unfilled: called with the error if a variable cannot be resolved. As in Kafka, that variable is left unchanged.
    :raises ConfigError: if a variable cannot be resolved and ``on_unfilled`` is not given.
    """
    declared = [name.strip() for name in settings.get(PROVIDERS, "").split(",")]

    def fill(setting: str, variable: re.Match[str]) -> str:
        name, path, key = variable.groups("")
        if name not in declared and name not in _USUAL_NAMES:
            return variable[0]  # Leave the text unchanged: it may be a password that only looks like a variable.
        try:
            return _provider(settings, name, is_declared=name in declared)(path, key)
        except _UnresolvedVariable as e:
            error = ConfigError(setting, None, f"{setting}: {variable[0]} cannot be resolved: {e}.")
        if on_unfilled is None:
            raise error
        on_unfilled(error)
        return variable[0]

    return {key: _VARIABLE.sub(partial(fill, key), value) for key, value in settings.items() if not is_provider_setting(key)}


def _provider(settings: Mapping[str, str], name: str, *, is_declared: bool) -> Callable[[str, str], str]:
    class_key, prefix = f"{PROVIDERS}.{name}.class", f"{PROVIDERS}.{name}.param."
    java_class = settings.get(class_key, "").strip()
    if not is_declared or not java_class:
        needed = [] if is_declared else [f"{name} in {PROVIDERS}"]
        needed += [] if java_class else [f"{class_key}={_PACKAGE}{_USUAL_NAMES[name]}" if name in _USUAL_NAMES else class_key]
        raise _UnresolvedVariable(f"it needs {' and '.join(needed)}")
    if not java_class.startswith(_PACKAGE) or (look_up := _CLASSES.get(java_class.removeprefix(_PACKAGE))) is None:
        raise _UnresolvedVariable(f"KafkaLab cannot run {java_class}. It supports {', '.join(_CLASSES)} from {_PACKAGE.rstrip('.')}")
    return partial(look_up, {key.removeprefix(prefix): value.strip() for key, value in settings.items() if key.startswith(prefix)})


def _from_environment(parameters: _Parameters, path: str, key: str) -> str:
    if path:
        raise _UnresolvedVariable("this provider takes a name only, without a path or a default")
    try:
        is_allowed = re.fullmatch(parameters.get("allowlist.pattern", ".*"), key)
    except re.error, OverflowError:
        raise _UnresolvedVariable("the provider's allowlist.pattern is not a valid regular expression") from None
    if not is_allowed:
        raise _UnresolvedVariable(f"the provider's allowlist.pattern does not match {key}")
    if key not in os.environ:
        raise _UnresolvedVariable(f"the environment variable {key} is not set")
    return os.environ[key]


def _from_file(parameters: _Parameters, path: str, key: str) -> str:
    file = _checked_path(parameters, path)
    if not os.path.exists(file):
        raise _UnresolvedVariable(f"there is no file {os.path.abspath(file)}")
    try:
        values = [setting.value for setting in read_properties(file) if setting.key == key]
    except ConfigError:
        # Suppress the parser's error message, which could leak a line of the file.
        raise _UnresolvedVariable(f"{file} cannot be read as a properties file") from None
    if not values:
        raise _UnresolvedVariable(f"{file} has no key {key}")
    return values[-1]


def _from_directory(parameters: _Parameters, path: str, key: str) -> str:
    folder = _checked_path(parameters, path)
    if Path(key).name != key or not os.path.isfile(folder / key):
        raise _UnresolvedVariable(f"there is no file {key} in {os.path.abspath(folder)}")
    with (
        suppress(OSError, UnicodeError),
        (folder / key).open("rb") as raw,
        io.TextIOWrapper(raw, encoding_of(raw.peek(4)), newline="") as file,
    ):
        if len(text := file.read(LINE_LENGTH_MAX + 1)) <= LINE_LENGTH_MAX:
            return text
    raise _UnresolvedVariable(f"{folder / key} cannot be read as UTF-8 text of at most {LINE_LENGTH_MAX} characters")


def _checked_path(parameters: _Parameters, path: str) -> Path:
    """Return a path after checking it against the config provider's ``allowed.paths``.

    As in Kafka, symbolic links are not resolved. This matters because Kubernetes mounts secrets through symbolic links.
    """
    if not path:
        raise _UnresolvedVariable("this provider takes a path and a key, with a colon between them")
    if not (listed := parameters.get("allowed.paths")):
        return Path(path)
    normal, allowed = Path(os.path.normpath(path)), [Path(os.path.normpath(entry.strip())) for entry in listed.split(",")]
    for allowed_path in allowed:
        if not allowed_path.is_absolute() or not os.path.exists(allowed_path):
            raise _UnresolvedVariable(f"{allowed_path} in the provider's allowed.paths must be an existing absolute path")
    if not any(map(normal.is_relative_to, allowed)):
        raise _UnresolvedVariable(f"{path} is outside the provider's allowed.paths")
    return normal


_CLASSES: Final[Mapping[str, Callable[[_Parameters, str, str], str]]] = {
    "EnvVarConfigProvider": _from_environment,
    "FileConfigProvider": _from_file,
    "DirectoryConfigProvider": _from_directory,
}
_USUAL_NAMES: Final = dict(zip(("env", "file", "directory"), _CLASSES, strict=True))
"""The conventional names of the config providers. Text such as ``${env:NAME}`` counts as a variable even if that provider is not
declared.
"""

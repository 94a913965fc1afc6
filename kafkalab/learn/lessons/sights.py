"""Defines the names by which lessons refer to UI pages and controls, and the arguments that each name takes. Arguments in brackets are
optional.
"""

import difflib
import re
from collections.abc import Mapping
from typing import Final

from kafkalab.common.texts import translatable

PAGES: Final[Mapping[str, str]] = {
    **dict.fromkeys(("map", "failover", "quorum", "metadata-log", "migration", "cluster-settings", "topics"), ""),
    **dict.fromkeys(("java", "workers", "connect-history", "schemas", "acls"), ""),
    "zookeeper": "[FILTER…]",
    "node": "ID",
    "log": "TOPIC [PARTITION]",
    "flow": "TOPIC [TOPIC] [TOPIC]",
    **dict.fromkeys(("records", "replicas", "topic-settings", "topic-ledger"), "TOPIC"),
    **dict.fromkeys(("clients", "groups", "transactions", "errors", "connections", "rules", "held", "findings"), ""),
    **dict.fromkeys(("programs", "connectors"), "[NAME]"),
    **dict.fromkeys(("client", "client-requests", "client-connections", "client-errors"), "CLIENT_ID"),
    **dict.fromkeys(("position", "members", "rebalances", "group-ledger", "in-flight", "topology"), "GROUP"),
    "requests": "[FILTER…]",
}
MANUAL_CONTROLS: Final = ("poll", "commit", "seek")
"""The buttons of *Your consumer* in Flow."""
CONTROLS: Final[Mapping[str, str]] = {
    **dict.fromkeys(("kill", "stop", "pause", "resume", "restart", "isolate", "cut", "delay", "power-loss"), "ID"),
    "heal": "[ID]",
    **dict.fromkeys(("restart-all", "add-broker", "create-topic", "write", "generate", "add-partitions", "delete-records"), ""),
    **dict.fromkeys(("elect-leaders", "roll", "clean", "add-producer", "add-consumer", "reset-offsets", "add-rule", "break"), ""),
    **dict.fromkeys(("start-program", "stop-program", "crash-program", "program-settings", "duplicate-program"), "NAME"),
    **dict.fromkeys(("address", "connect", "palette", "timeline", "field", "segments", "why"), ""),
    **dict.fromkeys(("migrate", "roll-back", "start-connect", "start-word-count", "new-connector"), ""),
    **dict.fromkeys(MANUAL_CONTROLS, ""),
    "setting": "NAME",
    "tab": "PAGE",
}
ALL_CONTROLS: Final = ("all",)
_UNKNOWN_CONTROL: Final = translatable("Unknown control '{name}'. Did you mean {nearest}?")
_NUMBER: Final = r"[0-9]{1,9}|\{[^{}]+\}"
"""Matches a number, or a placeholder in braces that is replaced with a number at run time."""
_FORMS: Final = {"ID": _NUMBER, "PARTITION": f"{_NUMBER}|all"}


def check_page(text: str) -> None:
    """Validate a page name and its arguments.

    :raises ValueError: if the name or arguments are invalid. The message suggests the closest match or shows the expected syntax.
    """
    _check(text, PAGES, translatable("Unknown page '{name}'. Did you mean {nearest}?"))


def check_control(text: str) -> None:
    """Validate the name and arguments with which a lesson refers to a UI control.

    :raises ValueError: if the name or arguments are invalid. The message suggests the closest match or shows the expected syntax.
    """
    word, *arguments = _check(text, CONTROLS, _UNKNOWN_CONTROL)
    if word == "tab" and arguments[0] not in PAGES:
        check_page(arguments[0])


def read_controls(text: str) -> tuple[str, ...]:
    """Parse the value of a lesson's ``controls`` key. The value is ``all``, ``none``, ``plain``, or a list of UI control names.

    :raises ValueError: if a name is unknown.
    """
    names = tuple(text.replace(",", " ").split())
    for name in names:
        _check(name, dict.fromkeys((*CONTROLS, "all", "none", "plain"), ""), _UNKNOWN_CONTROL)
    return ALL_CONTROLS if "all" in names else names


def _check(text: str, known: Mapping[str, str], unknown: str) -> list[str]:
    word, *arguments = text.split() or [""]
    if word not in known:
        raise ValueError(unknown.format(name=word, nearest=difflib.get_close_matches(word, known, 1, 0)[0]))
    wanted = known[word].split()
    has_too_many = len(arguments) > len(wanted) and "…" not in known[word]
    has_too_few = len(arguments) < sum(not parameter.startswith("[") for parameter in wanted)
    are_valid = all(re.fullmatch(_FORMS.get(name.strip("[]"), ".+"), given) for name, given in zip(wanted, arguments, strict=False))
    if has_too_many or has_too_few or not are_valid:
        raise ValueError(
            translatable("'{text}' is not valid. Expected syntax: {usage}").format(text=text, usage=f"{word} {known[word]}".strip())
        )
    return [word, *arguments]

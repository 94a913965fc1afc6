"""Declares and validates the options of the group tools."""

from collections.abc import Iterable
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import UsageError
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option

ACTIONS: Final = ("list", "describe", "delete", "reset-offsets", "delete-offsets")
GROUP_SCOPES: Final = ("all-groups", "group")
VIEWS: Final = ("members", "offsets", "state")

GROUP_OPTIONS: Final = (
    BOOTSTRAP_SERVER,
    COMMAND_CONFIG,
    Option("list", "List the groups."),
    Option("describe", "Show the offsets and lags of groups, or their members or states."),
    Option("delete", "Delete groups that have no members, with their offsets."),
    Option("reset-offsets", "Move the offsets of groups that have no members."),
    Option("delete-offsets", "Delete a group's offsets for topics that it is not currently consuming."),
    Option("group", "Group ID. Can be repeated.", "GROUP"),
    Option("all-groups", "All groups."),
    Option("offsets", "Describe offsets and lag (the default)."),
    Option("members", "Describe the members."),
    Option("state", "Describe the group state. With --list: show states, or list only groups in the given states.", "[STATES]"),
    Option("verbose", "Describe epochs and assignments too."),
    Option("timeout", "Timeout for each request in milliseconds (default: 30000).", "MS"),
    Option("dry-run", "Only show what a reset would do."),
    Option("execute", "Apply the offset reset."),
)
TOPIC_OPTIONS: Final = (
    Option("topic", "Topic whose offsets to reset or delete, optionally with partitions (orders:0,1). Can be repeated.", "TOPIC"),
    Option("all-topics", "Reset all topics for which the group has offsets."),
)
BASIC_TARGETS: Final = (
    Option(
        "to-datetime",
        "Reset to the first record at or after this time, such as 2026-03-01T13:50:00.000. The default time zone is UTC.",
        "TIME",
    ),
    Option("to-earliest", "Reset to the start of each log."),
    Option("to-latest", "Reset to the end of each log."),
)
ALL_TARGETS: Final = (
    Option("to-offset", "Reset to this offset, or to the nearest valid offset if it is out of range.", "OFFSET"),
    *BASIC_TARGETS,
    Option("by-duration", "Reset to this duration before now, such as PT1H30M or P2D.", "DURATION"),
    Option("to-current", "Keep the current offsets. Use with --export to back them up."),
    Option("shift-by", "Amount to shift each offset by. Negative values move it back.", "N"),
    Option("from-file", "Reset to the offsets in a CSV file, as --export prints them.", "FILE"),
)
EXPORT: Final = Option("export", "Print the new offsets as CSV.")

_ONLY_WITH: Final = {
    "members": ["describe"],
    "offsets": ["describe"],
    "verbose": ["describe"],
    "state": ["describe", "list"],
    "type": ["list"],
}


def bracketed(names: Iterable[str]) -> str:
    """Format option names as in Kafka's messages."""
    return ", ".join(f"[{name}]" for name in names)


def takes_one_of(call: ToolCall, option: str, *others: str) -> None:
    """Reject ``option`` unless at least one of the other listed options is also given."""
    if call.has(option) and not call.has(*others):
        raise UsageError(f"Option [{option}] takes one of these options: {bracketed(others)}")


def require_mode(call: ToolCall) -> None:
    """Raise a usage error if an offset reset specifies neither ``--dry-run`` nor ``--execute``."""
    if call.has("reset-offsets") and not call.has("dry-run", "execute"):
        raise UsageError("Option [reset-offsets] takes the option: [execute] or [dry-run]")


def check_topic_options(call: ToolCall) -> None:
    """Reject ``--topic`` where it does not apply, and require it where it is needed."""
    if call.has("delete-offsets") and not (call.has("group") and call.has("topic")):
        raise UsageError("Option [delete-offsets] takes the following options: [group], [topic]")
    call.forbid("topic", "list", "describe")


def check_group_options(call: ToolCall) -> None:
    """Run the option checks common to all three group tools."""
    for option, actions in _ONLY_WITH.items():
        if call.has(option) and not call.has(*actions):
            message = f"Option(s) [{option}] are unavailable given other options on the command line"
            raise UsageError(message, hint=f"--{option} needs --{' or --'.join(actions)}.")
    for action in ("describe", "delete", "reset-offsets"):
        takes_one_of(call, action, *GROUP_SCOPES)
    if len(call.which(*VIEWS)) > 1:
        raise UsageError(f"Option [describe] takes at most one of these options: {bracketed(VIEWS)}")
    if call.has("describe") and call.texts("state"):
        raise UsageError("Option [describe] does not take a value for [state]")
    if call.has("reset-offsets"):
        if call.has("dry-run") and call.has("execute"):
            raise UsageError("Option [reset-offsets] only accepts one of [execute] and [dry-run]")
        if targets := call.which(*(option.name for option in ALL_TARGETS)):
            call.forbid(*targets)
    elif call.has("dry-run") and call.has("delete", "delete-offsets"):
        # Reject --dry-run for deletions. Kafka's consumer group and share group tools ignore the option and delete anyway.
        raise UsageError(
            "Only Option [reset-offsets] accepts [execute] or [dry-run]", hint="Deletion does not support a dry run. Nothing was deleted."
        )
    call.forbid("group", "all-groups", "list")

"""Options of the producer and consumer tools, including the names deprecated in Kafka 4.2 (KIP-1147)."""

import re
from collections.abc import Collection, Mapping
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall, load_properties
from kafkalab.cli.tools.frame.errors import UsageError, did_you_mean
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, Option
from kafkalab.common.switches import switch_value

BROKERS: Final = BOOTSTRAP_SERVER._replace(aliases=("broker-list",))
COMMAND_PROPERTY: Final = Option("command-property", "Java client property. Overrides --command-config.", "KEY=VALUE")
TOPIC_TO_WRITE: Final = Option("topic", "The topic to write to.", "TOPIC", required=True)
TOPIC_TO_READ: Final = Option("topic", "The topic to read.", "TOPIC")
INCLUDE: Final = Option("include", "Read all topics whose whole name matches.", "REGEX", aliases=("whitelist",))
THROUGHPUT: Final = Option("throughput", "Records per second (-1 = no limit).", "RATE")
PRINT_METRICS: Final = Option("print-metrics", "Print client metrics on exit.")
REPORTING_INTERVAL: Final = Option("reporting-interval", "Interval between progress reports in milliseconds (default: 5000).", "MS")

WILL_BE_REMOVED: Final = "deprecated and will be removed in a future version. Use --{new} instead."
HAS_BEEN_DEPRECATED: Final = "Option --{old} has been " + WILL_BE_REMOVED


def older(name: str, option: Option) -> Option:
    """Declare a deprecated alias of an option."""
    return Option(name, f"Deprecated alias for --{option.name}.", option.value)


def accept_older(call: ToolCall, new_names: Mapping[str, str], *, notice: str, conflict: str) -> None:
    """Map deprecated options to their new names. ``notice`` is the tool's deprecation warning, and ``conflict`` is its error message if
    both names are used. Both are templates with ``{old}`` and ``{new}`` placeholders.
    """
    used = call.which(*new_names)
    for old in used:
        if call.has(new_names[old]):
            raise UsageError(conflict.format(old=old, new=new_names[old]))
    for old in used:
        call.print(notice.format(old=old, new=new_names[old]), style="dim")
    call.given = [(new_names.get(name, name), value) for name, value in call.given]


def file_properties(call: ToolCall, option: str) -> dict[str, str]:
    """Load the properties file specified by an option, if the option was given."""
    path = call.text(option)
    return {} if path is None else load_properties(path)


def hint_at_unknown(call: ToolCall, properties: Mapping[str, str], known: Collection[str], owner: str) -> None:
    """Print a hint about unknown properties, which Kafka silently ignores."""
    for name in properties:
        if name not in known:
            call.hint(f"The {owner} has no property {name}; it is ignored. {did_you_mean(name, known) or ''}".rstrip())


def is_true(properties: Mapping[str, str], name: str, default: str = "false") -> bool:
    """Read a boolean property."""
    text = properties.get(name, default)
    if (is_on := switch_value(text)) is None:
        raise UsageError(f"{name} must be true or false, not {text!r}.")
    return is_on


def simple_name(java_class: str) -> str:
    """Strip the package and outer class from a Java class name, because both vary between Kafka versions."""
    return re.split(r"[.$]", java_class.strip())[-1]


def regular_expression(text: str, name: str) -> re.Pattern[str]:
    """Compile the value of an option or property as a regular expression."""
    try:
        return re.compile(text)
    except re.error as e:
        raise UsageError(
            f"{name} is a regular expression, and '{text}' is not valid: {e}.", hint="Any text is .* and a star is \\*."
        ) from e

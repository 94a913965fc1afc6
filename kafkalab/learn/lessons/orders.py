"""The commands in a lesson: cluster commands, client commands, ``wait``, ``remember`` and ``clear-findings``."""

import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.cluster.command import Call, Kind
from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.common.texts import translatable
from kafkalab.lab.workload.orders import CLIENT_ORDERS, validate_client_command
from kafkalab.learn.lessons.conditions import Condition, read_condition
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.java_orders import FILE_ORDERS, check_java_order
from kafkalab.learn.lessons.manual_orders import MANUAL_ORDERS
from kafkalab.learn.lessons.readings import NEW, NONE, LessonReading, Phrase, Situation, read_reading, read_words
from kafkalab.learn.lessons.schema_orders import SCHEMA_ORDERS
from kafkalab.learn.lessons.settings import check_broker_settings, check_topic_settings
from kafkalab.learn.lessons.typography import check_quotes

SECONDS_MAX: Final = 600
NUMBER_MAX: Final = 1e12
_BY_VERB: Final = {
    command.verb: command
    for commands in (COMMANDS, CLIENT_ORDERS, MANUAL_ORDERS, FILE_ORDERS, SCHEMA_ORDERS)
    for command in commands.values()
}
_NAME: Final = re.compile(r"[a-z][a-z0-9_-]*")


@dataclass(frozen=True, slots=True)
class CommandOrder:
    """A lesson command that acts on the cluster or on a client."""

    words: tuple[Phrase, ...]
    may_fail: bool
    """Whether the command is prefixed with ``try``, which allows it to fail. Lessons use this for actions that the learner may already have
    performed.
    """
    on_zookeeper: bool = False

    def call(self, situation: Situation) -> Call:
        """Build the :class:`Call`, replacing placeholders with their current values.

        :raises ValueError: if a value is invalid, for example if ``none`` is given where a node is required.
        """
        return _read_call([word.fill(situation) for word in self.words], checks_values=True, on_zookeeper=self.on_zookeeper)

    def text(self, situation: Situation) -> str:
        """Return the command text, with its placeholders replaced by their current values."""
        return shlex.join(word.fill(situation) for word in self.words)


@dataclass(frozen=True, slots=True)
class WaitOrder:
    """Waits for a condition."""

    condition: Condition
    at_most_s: float | None
    """How long to wait for the condition before moving on to the next command. If None, the condition must be met, and timing out is an
    error.
    """


@dataclass(frozen=True, slots=True)
class RememberOrder:
    """The ``remember`` command. It reads a value from the cluster and stores it under a name for later use in the lesson."""

    name: str
    reading: LessonReading


@dataclass(frozen=True, slots=True)
class ClearFindingsOrder:
    """The ``clear-findings`` command. It clears detected problems, so that warnings from earlier steps do not distract the learner."""


LessonOrder = CommandOrder | WaitOrder | RememberOrder | ClearFindingsOrder


def is_same_call(one: Call, other: Call) -> bool:
    """Whether two calls do the same, however their arguments were written."""
    return one.name == other.name and one.values == other.values


def read_order(line: str, names: set[str], *, on_zookeeper: bool = False) -> LessonOrder:
    """Parse a lesson command. For a ``remember`` command, the name that it defines is added to ``names``.

    :raises ValueError: if the command is invalid. The message suggests the closest match or shows the expected syntax.
    """
    verb = line.split()[0]
    if has_quotes := verb not in ("wait", "remember"):
        check_quotes(line)
    words = read_words(line, names, has_quotes=has_quotes)
    if verb == "wait":
        if len(words) > 2 and str(words[-2]) == "at-most":
            return WaitOrder(read_condition(words[1:-2], names), read_seconds(str(words[-1])))
        return WaitOrder(read_condition(words[1:], names), None)
    if verb == "remember":
        if len(words) < 4 or str(words[2]) != "=" or not _NAME.fullmatch(name := str(words[1])):
            raise ValueError(translatable("Expected syntax: {usage}").format(usage="remember name = QUANTITY"))
        if name in (NEW, NONE):
            raise ValueError(translatable("'{name}' is a reserved word. Choose another name.").format(name=name))
        order = RememberOrder(name, read_reading(words[3:], names))
        names.add(name)
        return order
    if verb == "clear-findings":
        if len(words) > 1:
            raise ValueError(translatable("Expected syntax: {usage}").format(usage=verb))
        return ClearFindingsOrder()
    may_fail = verb == "try" and len(words) > 1
    words = words[may_fail:]
    if str(words[0]) not in _BY_VERB:
        raise unknown_word(str(words[0]), [*_BY_VERB, *([] if verb == "try" else ["wait", "remember", "clear-findings", "try"])])
    _read_call([word.example for word in words], checks_values=all(word.is_fixed for word in words), on_zookeeper=on_zookeeper)
    return CommandOrder(tuple(words), may_fail, on_zookeeper)


def read_seconds(word: str) -> float:
    """Parse a duration in seconds.

    :raises ValueError: if the argument is not a valid number of seconds.
    """
    if not re.fullmatch(r"[0-9]{1,3}(\.[0-9]{1,3})?", word) or not 0 < float(word) <= SECONDS_MAX:
        raise ValueError(
            translatable("Invalid duration '{word}'. Use a number of seconds up to {most}.").format(word=word, most=SECONDS_MAX)
        )
    return float(word)


def _read_call(words: Sequence[str], *, checks_values: bool, on_zookeeper: bool) -> Call:
    """Parse the tokens of a lesson command into a :class:`Call`.

    :param checks_values: whether to validate the values. Pass False if some of them are placeholders.
    """
    call = _BY_VERB[words[0]].read(words[1:])
    for parameter in call.command.parameters:
        value = call.values[parameter.name]
        # The general command parser accepts two inputs that must be rejected here: a plain string where a config mapping is expected
        # (config=x), and nan where a number is expected.
        is_text = parameter.kind is Kind.SETTINGS and not isinstance(value, Mapping) and (value is not None or parameter.is_needed)
        if is_text or (isinstance(value, float) and not abs(value) < NUMBER_MAX):
            raise ValueError(translatable("Expected syntax: {usage}").format(usage=call.command.usage))
    if call.name in CLIENT_ORDERS:
        validate_client_command(call)
    elif call.name == "alter_brokers":
        check_broker_settings(call.values["config"])
    elif call.name in ("create_topic", "alter_topic"):
        check_topic_settings(call.values["config"] or {}, checks_values=checks_values, on_zookeeper=on_zookeeper)
    else:
        check_java_order(call)
    return call

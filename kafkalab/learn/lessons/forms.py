"""Input forms for lesson steps. A form lets the learner edit the ``KEY=VALUE`` arguments of the step's commands."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from kafkalab.cluster.arguments import setting_text
from kafkalab.cluster.command import Call
from kafkalab.lab.workload.programs.settings import SETTINGS
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.orders import CommandOrder
from kafkalab.learn.lessons.readings import Phrase, Situation
from kafkalab.learn.lessons.view import FormField, FormView

_BOOLEANS: Final = ("false", "true")


def read_field(text: str, commands: Sequence[CommandOrder]) -> FormField:
    """Parse ``NAME [CHOICE…]``.

    :raises ValueError: if none of the form's commands has this argument.
    """
    name, *choices = text.split()
    known = [str(word).partition("=")[0] for command in commands for word in command.words if "=" in str(word)]
    if name not in known:
        raise unknown_word(name, known or ["KEY=VALUE"])
    return FormField(name, "", choices=tuple(choices))


def form_view(commands: Sequence[CommandOrder], situation: Situation, declared: Sequence[FormField] = ()) -> FormView | None:
    """Build the display state for a step's input form, with placeholders replaced by their current values.

    :param declared: the fields to show. By default, every argument has one.
    """
    if not commands:
        return None
    fields = {field.name: field for command in commands for field in _fields(command, situation)}
    if declared:
        fields = {
            each.name: fields[each.name]._replace(choices=each.choices or fields[each.name].choices)
            for each in declared
            if each.name in fields
        }
    try:
        return FormView(commands[0].call(situation), tuple(fields.values()), is_proposal=bool(fields) and are_fixed(commands))
    except ValueError:
        # A placeholder has no value, for example because the learner has deleted the topic.
        return None


def are_fixed(commands: Sequence[CommandOrder]) -> bool:
    """Whether no argument comes from the cluster."""
    return all(word.is_fixed for command in commands for word in command.words)


def _fields(command: CommandOrder, situation: Situation) -> Iterator[FormField]:
    verb, *arguments = (word.fill(situation) for word in command.words)
    settings = {**SETTINGS["producer"], **SETTINGS["consumer"]} if verb in ("change-program", "start-producer", "start-consumer") else {}
    for name, is_pair, value in (argument.partition("=") for argument in arguments):
        if is_pair and (setting := settings.get(name)) is not None:
            yield FormField(name, value, setting.label, setting.choices)
        elif is_pair:
            yield FormField(name, value, choices=_BOOLEANS if value in _BOOLEANS else ())


def with_edits(command: CommandOrder, edits: Mapping[str, str], situation: Situation) -> CommandOrder:
    """Insert the learner's values into the command. Each value remains a single argument, whatever characters it contains."""
    words = []
    for word in command.words:
        name, is_pair, _ = word.fill(situation).partition("=")
        words.append(Phrase((f"{name}={edits[name]}",)) if is_pair and name in edits else word)
    return replace(command, words=tuple(words))


def arguments_of(calls: Sequence[Call]) -> dict[str, str]:
    """Return the calls' arguments and configs as a form would show them."""
    arguments: dict[str, object] = {}
    for call in calls:
        for name, value in call.values.items():
            arguments.update(value if isinstance(value, Mapping) else {name: value})
    return {name: setting_text(value) for name, value in arguments.items() if value is not None}

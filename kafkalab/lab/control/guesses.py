"""What new users type, and the command that they want. A guess is never run: it fails with that command."""

import os
import re
import shlex
from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.common.known_secrets import own_secrets
from kafkalab.lab.control.ctl_tasks import TASKS

SIMILARITY_MIN: Final = 0.8
"""How similar a word must be to count as a typo. With less, "logs" would suggest "lose"."""


class Guess(NamedTuple):
    typed: str
    """A regular expression for the first words after ``kafkalab``."""
    purpose: str
    commands: Sequence[str]
    """Each ``<NAME>`` takes a word that the user typed after the guess, and ``<...>`` takes the rest. ``<ADDRESS>`` and ``<PID>`` are those
    of the running cluster. For an option, ``<COMMAND>`` is everything before it.
    """


_OMITTED: Final = "…"
_BACKGROUND: Final = ["kafkalab serve <...> > kafkalab.log 2>&1 &", "kafkalab ctl --wait 60 info"]
_STOP: Final = "To stop a cluster, press Ctrl+C in its terminal, or close the app. For kafkalab serve in the background"
_KILL: Final = "taskkill /F /T /PID <PID>" if os.name == "nt" else "kill <PID>"
_TOPIC: Final = "(ctl )?topics?"
_TOPICS: Final = "kafkalab topics --bootstrap-server <ADDRESS>"
_GROUP: Final = "(ctl )?(consumer-)?groups?"

# The first row that matches applies.
GUESSES: Final = (
    Guess("version|-v|-V", "To print the version", ["kafkalab --version"]),
    Guess("man|manual|doc|documentation", "To read the manual", ["kafkalab docs <...>"]),
    Guess("tools", "To list Kafka's tools", ["kafkalab help tools"]),
    Guess("gui|ui", "To open the app", ["kafkalab app <...>"]),
    Guess("attach", "To inspect an existing cluster in the app", ["kafkalab app --attach <HOST:PORT>"]),
    Guess(r"(ctl )?start(?= \d+$)", "To start a broker again", ["kafkalab ctl restart <NODE>"]),
    Guess("(start|server) (-d|--detach)|-d|--detach", "To start a cluster in the background", _BACKGROUND),
    Guess("(ctl )?start|server|--headless", "To start a cluster without a window", ["kafkalab serve <...>"]),
    Guess(r"stop( broker)?(?= \d+$)", "To shut down one broker", ["kafkalab ctl stop <NODE>"]),
    Guess("(kill|crash)[ -]broker|ctl (kill-broker|crash)|crash", "To crash a broker", ["kafkalab ctl kill <NODE>"]),
    Guess("ctl stop$", f"To shut down one broker, add its ID, as in kafkalab ctl stop 2. {_STOP}", [_KILL]),
    Guess("stop|(ctl )?(down|shutdown|quit|exit)", _STOP, [_KILL]),
    Guess(f"{_TOPIC} (create|add|new)|(create|add|new) topic", "To create a topic", [f"{_TOPICS} --create --topic <TOPIC> <...>"]),
    Guess(f"{_TOPIC} (delete|remove|rm)|(delete|remove|rm) topic", "To delete a topic", [f"{_TOPICS} --delete --topic <TOPIC> <...>"]),
    Guess(f"{_TOPIC} describe$", "To describe the topics", ["kafkalab topics --describe"]),
    Guess(f"{_TOPIC} describe|(ctl )?describe[ -]topic", "To describe a topic", ["kafkalab topics --describe --topic <TOPIC> <...>"]),
    Guess(f"{_TOPIC} (list|ls)|(ctl )?(list|ls)[ -]topics|ctl topics$", "To list the topics", ["kafkalab topics --list <...>"]),
    Guess(
        f"{_GROUP} (list|ls)|(ctl )?(list|ls)[ -]groups|ctl (consumer-)?groups$",
        "To list the consumer groups",
        ["kafkalab consumer-groups --list <...>"],
    ),
    Guess(f"({_GROUP} describe|(ctl )?lag)$", "To see the lag of each group", ["kafkalab consumer-groups --describe --all-groups"]),
    Guess(f"{_GROUP} describe|(ctl )?lag", "To see a group's lag", ["kafkalab consumer-groups --describe --group <GROUP> <...>"]),
    Guess("acls (list|ls)|ctl (list-)?acls", "To list the ACLs", ["kafkalab acls --list <...>"]),
    Guess("status", "To list the running clusters, and to see the state of one", ["kafkalab ps", "kafkalab ctl describe"]),
    Guess("ls|list|clusters|ctl ps", "To list the running clusters", ["kafkalab ps"]),
    Guess("ctl (status|ls|list)|(ctl )?(brokers|nodes|health)", "To see the brokers, topics and groups", ["kafkalab ctl describe"]),
    Guess("(ctl )?(apps|clients|consumers)", "To see each client's status and lag", ["kafkalab ctl applications"]),
    Guess("(ctl )?logs?", "To see what a program under kafkalab run has printed", ["kafkalab ctl output <APP>"]),
    Guess(
        "(ctl )?(consume|consumer|read|tail|cat)|console-consumer",
        "To print a topic's records",
        ["kafkalab console-consumer --topic <TOPIC> --from-beginning <...>"],
    ),
    Guess("produce|(ctl )?(send|write|publish)", "To write a record to an existing topic", ["kafkalab ctl produce <TOPIC> <VALUE> <...>"]),
    Guess(
        "producer|console-producer",
        "To write lines from stdin to a topic",
        ["kafkalab console-producer --bootstrap-server <ADDRESS> --topic <TOPIC> <...>"],
    ),
    Guess("load", "To import a file", ["kafkalab import <FILE> --topic <TOPIC> --bootstrap-server <ADDRESS>"]),
    Guess(
        "registry|schemas?|ctl (registry|schemas?)", "To start a schema registry, or print its URL", ["kafkalab ctl start-schema-registry"]
    ),
    Guess("learn|tutorial|lessons", "To list the lessons, and to take the first", ["kafkalab lesson", "kafkalab lesson first-record"]),
    Guess("exercises|exercise (list|ls)", "To list the exercises", ["kafkalab exercise"]),
    Guess("test", "To run your tests against a temporary cluster", ["kafkalab exec -- <PROGRAM> <...>"]),
    Guess("pytest", "To read about the pytest fixture", ["kafkalab docs test-with-pytest"]),
    Guess("replay", "To replay a recording", ["kafkalab open <FILE>"]),
)
# These apply to the commands that start a cluster.
OPTION_GUESSES: Final = (
    Guess("--(sasl|tls|ssl|auth|acls?|scram)", "To enable TLS, SASL and ACLs", ["<COMMAND> --secure <...>"]),
    Guess("--(registry|schemas?)", "To start a schema registry too", ["<COMMAND> --schema-registry <...>"]),
    Guess("--nodes", "To set the number of brokers", ["<COMMAND> --brokers <...>"]),
    Guess("--(dir|data|persist)", "To keep the data in a directory", ["<COMMAND> --data-dir <DIR> <...>"]),
    Guess(
        "serve (-d|--(detach|daemon|background))", "To run it in the background", ["<COMMAND> <...> > kafkalab.log 2>&1 &", _BACKGROUND[1]]
    ),
)


def advice_for(words: Sequence[str]) -> str:
    """Return the command that the words after ``kafkalab`` probably mean, in a sentence. Return an empty string if that is unknown."""
    # Each word must count as one, even if it is empty or has spaces.
    line = " ".join("_".join(word.split()) or "_" for word in words)
    for guess in GUESSES:
        if found := re.match(f"(?:{guess.typed})(?= |$)", line):
            return _advice(guess, _without_secrets(words)[len(found[0].split()) :])
    if any(words[0].replace("_", "-") in verbs for verbs in TASKS.values()):
        return f"For a running cluster, run:\n  {command_line(['ctl', *words])}"
    return ""


def advice_for_option(words: Sequence[str], option: str) -> str:
    """Like :func:`advice_for`, for an unknown option among the words."""
    if option not in words:
        return ""
    index = words.index(option)
    for guess in OPTION_GUESSES:
        if re.fullmatch(guess.typed, option) or re.fullmatch(guess.typed, f"{words[0]} {option}"):
            return _advice(guess, _without_secrets(words)[index + 1 :], command_line(words[:index]))
    return ""


def command_line(words: Sequence[str]) -> str:
    """Return a ``kafkalab`` command that can be pasted into a shell."""
    return " ".join(["kafkalab", *map(_quoted, _without_secrets(words))])


def _advice(guess: Guess, rest: Sequence[str], before: str = "") -> str:
    lines = [f"  {_filled(command, rest, before)}" for command in guess.commands]
    return "\n".join([f"{guess.purpose}, run:", *lines])


def _filled(command: str, typed: Sequence[str], before: str) -> str:
    parts = command.split()
    rest = list(typed)
    values = {"<COMMAND>": before, **_cluster_values(parts)}
    for part in parts:
        option = "--bootstrap-server" if part == "<ADDRESS>" else f"--{part.strip('<>').lower()}"
        if part.startswith("<") and option in rest[:-1]:
            index = rest.index(option)
            values[part] = _quoted(rest[index + 1])
            del rest[index : index + 2]
    for part in parts:
        if part.startswith("<") and part != "<...>" and part not in values:
            values[part] = _quoted(rest.pop(0)) if rest and not rest[0].startswith("-") else part.strip("<>")
    # The command may already have a flag that the user typed.
    values["<...>"] = " ".join(_quoted(word) for word in rest if not (word.startswith("--") and word in parts))
    return " ".join(filter(None, (values.get(part, part) for part in parts)))


def _cluster_values(parts: Sequence[str]) -> dict[str, str]:
    values = {"<ADDRESS>": "HOST:PORT", "<PID>": "PID  # kafkalab ps shows the PID"}
    if values.keys().isdisjoint(parts):
        return {}
    from kafkalab.lab.control.discovery import running_labs

    labs = running_labs()
    if len(labs) == 1:
        values["<ADDRESS>"] = _quoted(labs[0].bootstrap_servers.partition(",")[0])
        # Any other kind of cluster shares its process with a test or a window.
        if labs[0].source == "serve":
            values["<PID>"] = str(labs[0].pid)
    return values


def _without_secrets(words: Sequence[str]) -> list[str]:
    """Errors often end up in a CI log. The whole word is left out, so that a pasted command cannot set the mask as a password."""
    return [word if word == shown else _OMITTED for word, shown in zip(words, own_secrets().mask_command(words), strict=True)]


def _quoted(word: str) -> str:
    if word == _OMITTED:
        return word
    if os.name == "nt":
        from subprocess import list2cmdline

        return list2cmdline([word])
    return shlex.quote(word)

"""Translates a line for ``sh`` into one for cmd.exe. ``%NAME%`` keeps its Windows meaning, except in single quotes."""

import re
from collections.abc import Mapping, Sequence
from typing import Final

from kafkalab.common.processes.batch_files import quoted, with_literal_percents
from kafkalab.common.processes.sh_syntax import Command, Piece, Redirection, UntranslatableError, expand, parse_line, split_fields

_ASSIGNMENT: Final = re.compile(r"(?P<name>[A-Za-z_]\w*)=(?P<value>.*)", re.ASCII)
_ONLY_IN_SH: Final = frozenset(
    {"!", ".", "[", "[[", "{", "case", "do", "eval", "export", "source", "then", "trap", "ulimit", "umask", "unset", "until", "while"}
)
_SPECIAL_OR_QUOTED: Final = re.compile(r'(?P<quoted>"[^"]*")|[&|<>()^"]')
_NEEDS_QUOTES: Final = re.compile(r'[\s"&|<>()^]')
_LINE_BREAK: Final = "\\n"


def for_cmd(line: str, environment: Mapping[str, str]) -> str:
    """Return a line for :func:`~kafkalab.common.processes.batch_files.cmd_call`.

    :raises UntranslatableError: if the line has no equivalent, or one of its variables has a value that cmd.exe cannot pass on.
    """
    translated = _Translator(environment).of_list(parse_line(line), is_piped=False, is_last=True)
    if "\n" in translated or "\r" in translated:
        raise UntranslatableError(_LINE_BREAK)
    return translated


class _Translator:
    def __init__(self, environment: Mapping[str, str]) -> None:
        self._values = {name.upper(): value for name, value in environment.items()}
        self._assigned: dict[str, None] = {}
        """The variables that earlier commands may have set. Each later command first restores them."""

    def of_list(self, commands: Sequence[Command], *, is_piped: bool, is_last: bool) -> str:
        finished = ""
        chain = ""
        has_alternative = False
        for command, following in zip(commands, [*commands[1:], None], strict=True):
            if command.operator == "&&" and has_alternative:
                # In cmd.exe, && binds more tightly than ||.
                chain = f"({chain})"
            if command.operator != "|":
                has_alternative = command.operator == "||"
            # No space comes before an operator, because echo would print it.
            if command.operator == ";":
                finished += f"{chain}& "
                chain = ""
            elif command.operator:
                chain += f"{command.operator} "
            in_pipe = is_piped or command.operator == "|" or (following is not None and following.operator == "|")
            if command.group:
                chain += self._of_group(command, is_piped=in_pipe, is_last=is_last and following is None)
            else:
                chain += self._of_simple(command, is_piped=in_pipe, is_alone=len(commands) == 1)
        return finished + chain

    def _of_group(self, command: Command, *, is_piped: bool, is_last: bool) -> str:
        # In cmd.exe, parentheses do not restore the directory.
        if not is_last and any(each.words[:1] == ["cd"] for each in command.group):
            raise UntranslatableError("(cd …)")
        inner = self.of_list(command.group, is_piped=is_piped, is_last=is_last)
        return " ".join([f"({inner})", *map(self._of_redirection, command.redirections)])

    def _of_simple(self, command: Command, *, is_piped: bool, is_alone: bool) -> str:
        assigned, words = self._split_assignments(command.words)
        changes = {name: with_literal_percents(self._values.get(name.upper(), "")) for name in self._assigned} | assigned
        self._assigned.update(dict.fromkeys(assigned))
        fields = [field for word in words for field in split_fields(expand(word, self._values))]
        redirections = list(map(self._of_redirection, command.redirections))
        if words[0] == "echo":
            text = " ".join(map(_text_of, fields[1:]))
            call = " ".join([*redirections, _verbatim(f"echo {text}", is_piped) if text.strip() else "echo."])
        else:
            program = [[piece._replace(text=piece.text.replace("/", "\\")) for piece in field] for field in fields[:1]]
            call = " ".join([*map(_argument, [*program, *fields[1:]]), *redirections])
        if not changes:
            return call
        steps = "& ".join([*(_verbatim(f'set "{name}={value}"', is_piped) for name, value in changes.items()), call])
        return steps if is_alone else f"({steps})"

    def _split_assignments(self, words: Sequence[str]) -> tuple[dict[str, str], Sequence[str]]:
        """Return the variables that a command sets for its program, and the program's words."""
        assigned: dict[str, str] = {}
        values = dict(self._values)
        prefix = ""
        for index, word in enumerate(words):
            if assignment := _ASSIGNMENT.fullmatch(word):
                pieces = expand(assignment["value"], values)
                assigned[assignment["name"]] = _text_of(pieces)
                if prefix != "env":
                    values[assignment["name"].upper()] = "".join(piece.text for piece in pieces)
            elif word in ("exec", "env"):
                prefix = word
                values = dict(self._values)
            elif word in _ONLY_IN_SH or word.startswith("-"):
                raise UntranslatableError(prefix if prefix and word.startswith("-") else word)
            else:
                return assigned, words[index:]
        raise UntranslatableError(prefix or f"{next(iter(assigned))}=…")

    def _of_redirection(self, redirection: Redirection) -> str:
        operator, target = redirection
        if target == "/dev/null":
            return f"{operator}nul"
        return operator + (target and _argument(expand(target, self._values)).replace("/", "\\"))


def _text_of(pieces: Sequence[Piece]) -> str:
    return "".join(piece.text if piece.allows_percent else with_literal_percents(piece.text) for piece in pieces)


def _argument(pieces: Sequence[Piece]) -> str:
    text = _text_of(pieces)
    return quoted(text) if _NEEDS_QUOTES.search(text) or any(piece.is_quoted for piece in pieces) else text


def _verbatim(command: str, is_piped: bool) -> str:
    """Escape one of cmd.exe's own commands, which take their text with all of its quotes."""
    escaped = _SPECIAL_OR_QUOTED.sub(lambda found: found["quoted"] or f"^{found[0]}", command)
    # Each side of a pipe is parsed again, after its escapes have been removed.
    if is_piped and escaped != command:
        raise UntranslatableError("|")
    return escaped

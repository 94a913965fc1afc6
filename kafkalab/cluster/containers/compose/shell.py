"""Works out which commands a container would run, without running any of them.

Variables, ``for`` loops, functions and mounted scripts are followed, as are the files that ``echo``, ``cat`` and ``cp`` would create.
Conditions are not evaluated, so the commands of every branch are included. Any other computed text becomes :data:`~.mounts.UNKNOWN`.
"""

import posixpath
import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise, zip_longest
from typing import Final

from kafkalab.cluster.containers.compose.mounts import UNKNOWN, ContainerFiles, Unreadable
from kafkalab.cluster.containers.compose.shell_syntax import Statement, parse_script
from kafkalab.common.shell_tokens import ANSI_QUOTED, DOUBLE_QUOTED, EXPANSION, POSIX_IN_YAML, words_in

DEPTH_MAX: Final = 30
WORK_MAX: Final = 4 << 20
"""The number of characters that may be read and expanded for all services of a project together."""
_STEP_COST: Final = 50
START_COMMAND: Final = re.compile(r"docker/(run|launch)|/run\.sh|start-kafka|entrypoint|^start$")
"""Matches the scripts that start the broker in a Kafka image."""
_SHELLS: Final = ("sh", "bash", "ash", "dash", "zsh")
_SHELL_WORD: Final = re.compile(r"&&|\|\||;|[\w.=:/-]*\$\S+")
_PASSWORD_OPTION: Final = re.compile(r"^(?:-p|--(?:new-)?password) |password=")
_BREAK: Final = "\x01"
"""Separates the fields that one word expands to."""
_PIECE: Final = re.compile(rf"{ANSI_QUOTED}|'[^']*'?|\$?{DOUBLE_QUOTED}|{EXPANSION}|\\.", re.DOTALL)
_QUOTED_PIECE: Final = re.compile(rf'{EXPANSION}|\\[$`"\\\n]')
_DOCUMENT_PIECE: Final = re.compile(rf"{EXPANSION}|\\[$`\\\n]")
_BRACE_LIST: Final = re.compile(r"\{[^{},]*+,[^{}]*+\}")
"""Matches a list such as ``{a,b}``, which only some shells expand."""
_ECHO_ESCAPE: Final = re.compile(r"\\[abcefnrtv0-7\\]")
"""Matches an escape that the plain ``echo`` of some shells interprets."""
_ASSIGNMENT: Final = re.compile(r"([A-Za-z_]\w*)(\+?)=(.*)", re.DOTALL)
_PARAMETER: Final = re.compile(
    r"(?P<keys>!?)(?P<name>\w+|[@*])(?:\[(?P<index>[^]]+)\])?(?:(?P<sign>:?[-=?]|%%?|##?)(?P<word>.*))?", re.DOTALL
)
_ENVSUBST_REFERENCE: Final = re.compile(r"\$[A-Za-z_]\w*|\$\{[A-Za-z_]\w*\}", re.ASCII)
_FILE_CONTENTS: Final = re.compile(r"(?:\$\(|`)\s*(?:cat\s|<)\s*([^\s|;]+)\s*[)`]")


@dataclass(slots=True)
class Trace:
    """What a container would run."""

    commands: list[list[str]] = field(default_factory=list)
    """The arguments of each command, in order."""
    exported: dict[str, str] = field(default_factory=dict)
    """The variables that the commands export before they start a broker."""
    is_complete: bool = True


class _TooLong(Exception):
    """Raised when the scripts need more work than is allowed."""


class Tracer:
    """Traces the services of one project, with a shared limit on the work."""

    def __init__(self) -> None:
        self._work = 0

    def trace(self, command_lines: Sequence[Sequence[str]], variables: Mapping[str, str], files: ContainerFiles) -> Trace:
        """Trace a service's command lines. The files that they would create are noted in ``files``."""
        shell = _Shell(self, variables, files)
        try:
            for words in filter(None, command_lines):
                shell.read(_as_script(words), [], _shell_of(words))
        except _TooLong:
            shell.trace.is_complete = False
        return shell.trace

    def spend(self, text: str) -> str:
        """Count a text towards the limit, and return it."""
        self._work += len(text) + _STEP_COST
        if self._work > WORK_MAX:
            raise _TooLong
        return text


def _as_script(words: Sequence[str]) -> str:
    if len(words) == 1:
        return words[0]
    if (index := _script_index(words)) is not None:
        return " ".join(words[index:])
    # No shell reads these words, unless the image's entrypoint has one. That is assumed, except for a password.
    return " ".join(
        word if _SHELL_WORD.fullmatch(word) and not _PASSWORD_OPTION.search(f"{before} {word}") else shlex.quote(word)
        for before, word in pairwise(["", *words])
    )


def _shell_of(words: Sequence[str]) -> str:
    """Return the name of the shell in a command line, if any."""
    return next((name for name in map(posixpath.basename, words) if name in _SHELLS), "")


def _script_index(words: Sequence[str]) -> int | None:
    """Return the position of the script in a command line such as ``bash -ec SCRIPT``."""
    has_shell = words[0].startswith("-")  # The image's entrypoint is a shell.
    for index, word in enumerate(words[:-1]):
        if has_shell and re.fullmatch(r"-[a-z]*c[a-z]*", word):
            return index + 1
        has_shell = has_shell or posixpath.basename(word) in _SHELLS
    return None


class _Shell:
    """The state of one container's scripts. All of them share their variables, each of which is a list, as arrays are."""

    def __init__(self, tracer: Tracer, variables: Mapping[str, str], files: ContainerFiles) -> None:
        self.trace = Trace()
        self._spend = tracer.spend
        self._files = files
        self._variables = {name: [value] for name, value in variables.items()}
        self._functions: dict[str, tuple[list[Statement], int, int]] = {}
        self._arguments: list[str] = []
        self._depth = 0
        self._shell = ""
        self._has_started_broker = False

    def read(self, script: str, arguments: list[str], shell: str = "") -> None:
        """Trace a script. ``shell`` is the program that runs it, if that is not the current shell."""
        statements = parse_script(self._spend(script))
        outer = self._shell
        self._shell = shell or outer
        self._block(statements, 0, len(statements), arguments)
        self._shell = outer

    def _block(self, statements: list[Statement], index: int, end: int, arguments: list[str]) -> None:
        if self._depth > DEPTH_MAX:
            raise _TooLong
        self._depth += 1
        outer, self._arguments = self._arguments, arguments
        conditional_until = 0
        while index < end:
            statement = statements[index]
            keyword, *rest = statement.words
            index += 1
            self._spend("")
            if statement.defines_function and index < end and statements[index].end:
                self._functions[keyword] = statements, index + 1, statements[index].end
                index = statements[index].end
            elif keyword == "for":
                for item in self._fields(rest[2:]) if rest[1:2] == ["in"] else [UNKNOWN]:
                    self._variables["".join(rest[:1])] = [item]
                    self._block(statements, index, statement.end, arguments)
                index = statement.end
            elif keyword in ("if", "case"):
                conditional_until = max(conditional_until, statement.end)
            else:
                self._statement(statement, is_conditional=index <= conditional_until)
        self._arguments = outer
        self._depth -= 1

    def _statement(self, statement: Statement, *, is_conditional: bool) -> None:
        declares = statement.words[0] in ("export", "local", "readonly", "declare")
        assignments = [_ASSIGNMENT.fullmatch(word) for word in statement.words]
        if declares or all(assignments):
            for assignment in filter(None, assignments):
                self._assign(*assignment.groups(), is_conditional=is_conditional)
                name, value = assignment[1], " ".join(self._variables[assignment[1]])
                if statement.words[0] == "export" and not self._has_started_broker and UNKNOWN not in value:
                    self.trace.exported[name] = value
            return
        words = self._fields(statement.words[assignments.index(None) :])
        while words[:1] in (["exec"], ["sudo"], ["nohup"], ["time"], ["command"]):
            del words[0]
        if words:
            self._redirect(statement, words)
            if words[0] == "read":
                self._read_variables(statement, words)
            self._command(words)

    def _assign(self, name: str, plus: str, word: str, *, is_conditional: bool) -> None:
        old, is_array = self._variables.get(name, []), word.startswith("(")
        new = self._fields(words_in(word[1:-1], POSIX_IN_YAML)) if is_array else [self._string(word)]
        if plus:
            new = [*old, *new] if is_array else ["".join([*old, *new])]
        self._spend(" ".join(new))
        self._variables[name] = [UNKNOWN] if is_conditional and any(old) and old != new else new

    def _read_variables(self, statement: Statement, words: list[str]) -> None:
        """Apply ``read``. The values are known only if the input is a here-string."""
        names = [word for word in words[1:] if not word.startswith("-")]
        line = self._string(statement.redirections.get("<<<", "$?")).partition("\n")[0]
        own = [self._string(word.removeprefix("IFS=")) for word in statement.words[:1] if word.startswith("IFS=")]
        has_escapes = "\\" in line and not any(re.fullmatch(r"-\w*r\w*", word) for word in words)
        if UNKNOWN in line or has_escapes or not names:
            self._variables |= {name: [UNKNOWN] for name in names}
        elif any(re.fullmatch("-r?ar?", word) for word in words):
            self._variables[names[0]] = self._separator(*own).split(line)
        else:
            values = [line] if len(names) == 1 else self._separator(*own).split(line, len(names) - 1)
            self._variables |= {name: [value] for name, value in zip_longest(names, values, fillvalue="")}

    def _separator(self, characters: str = "") -> re.Pattern[str]:
        characters = characters or "".join(self._variables.get("IFS", ()))
        return re.compile(f"[{re.escape(characters)}]" if characters.strip() and UNKNOWN not in characters else r"\s+")

    def _command(self, words: list[str]) -> None:
        name, operands = posixpath.basename(words[0]), [word for word in words[1:] if not word.startswith("-")]
        if name in self._functions:
            self._block(*self._functions[name], words[1:])
        elif name == "eval":
            self.read(" ".join(words[1:]), self._arguments)
        elif name in _SHELLS and (index := _script_index(words)) is not None:
            self.read(words[index], words[index + 2 :], name)
        elif name in (*_SHELLS, "source", ".") and operands and self._files.has(operands[0]):
            self.read(self._contents(operands[0]), operands[1:], _shell_of([name]))
        elif (script := self._script_at(words[0])) is not None:
            self.read(script, words[1:], _shell_of(script[:100].partition("\n")[0].split()))
        else:
            self.trace.commands.append(words)
            self._has_started_broker |= bool(START_COMMAND.search(words[0])) or name.startswith("kafka-server-start")
            self._apply_effects(name, words, operands)

    def _script_at(self, path: str) -> str | None:
        paths = [path] if "/" in path else [f"{directory}/{path}" for directory in ("/usr/local/bin", "/usr/bin")]
        for text in map(self._contents, filter(self._files.has, paths)):
            if path.endswith(".sh") or re.match(r"#!.*sh\b", text[:100]):
                return text
        return None

    def _apply_effects(self, name: str, words: list[str], operands: list[str]) -> None:
        if name == "cd" and operands:
            self._files.directory = self._files.absolute(operands[0])
        elif name == "shift":
            del self._arguments[: int(operands[0]) if operands and re.fullmatch("[0-9]", operands[0]) else 1]
        elif name in ("cp", "mv", "ln"):
            for source in operands[:-1]:
                self._files.note_copied(source, operands[-1])
        elif name == "sed" and "-i" in words and not any("\\r" in word or "\r" in word for word in words):
            # The edited text is unknown, unless the command only converts line endings.
            for path in filter(self._files.has, operands):
                self._files.note_written(path, UNKNOWN)

    def _redirect(self, statement: Statement, words: list[str]) -> None:
        redirections = statement.redirections
        path = self._string(redirections.get(">") or redirections.get(">>") or "/dev/null")
        if not path.startswith("/dev/"):
            # A file that is appended to may belong to the image. Its earlier lines are then left out.
            before = self._contents(path) if ">>" in redirections and self._files.is_mounted(path) else ""
            self._files.note_written(path, self._spend(before + self._output(statement, words)))

    def _output(self, statement: Statement, words: list[str]) -> str:
        name, *operands = words
        if name == "echo":
            option = operands.pop(0) if operands[:1] in (["-e"], ["-n"], ["-ne"], ["-en"]) else ""
            text = " ".join(operands)
            if "e" in option:
                text = _with_escapes(text, "\\")
            elif self._shell != "bash" and _ECHO_ESCAPE.search(text):
                return UNKNOWN
            return text if "n" in option else text + "\n"
        if name == "printf" and operands and not re.search("%[^s]", operands[0]):
            parts = _with_escapes(operands[0], "\\\"'?").split("%s")
            count = len(parts) - 1
            rows = [operands[start : start + count] for start in range(1, len(operands), count)] if count else [[]]
            filled = (part + value for row in rows for part, value in zip(parts, [*row, *[""] * len(parts)], strict=False))
            return "".join(map(self._spend, filled))
        if name not in ("cat", "envsubst"):
            return UNKNOWN
        if delimiter := statement.redirections.get("<<"):
            return statement.document if delimiter[0] in "'\"\\" else self._quoted(statement.document, _DOCUMENT_PIECE)
        text = "".join(map(self._contents, (name == "cat" and operands) or [self._string(statement.redirections.get("<", ""))]))
        return text if name == "cat" else self._substituted(text, operands)

    def _substituted(self, text: str, operands: list[str]) -> str:
        """Apply ``envsubst``. If it has an operand, only the variables named there are replaced."""
        chosen = {reference.strip("${}") for reference in _ENVSUBST_REFERENCE.findall(" ".join(operands))}

        def value(reference: re.Match[str]) -> str:
            return self._expansion(reference[0]) if not operands or reference[0].strip("${}") in chosen else reference[0]

        return _ENVSUBST_REFERENCE.sub(value, text)

    def _contents(self, path: str) -> str:
        try:
            return self._spend(self._files.text(path))
        except Unreadable:
            return UNKNOWN

    # --- expansion -----------------------------------------------------------------------------------

    def _fields(self, words: Sequence[str]) -> list[str]:
        fields: list[str] = []
        for word in words:
            if _BRACE_LIST.search(_PIECE.sub("", self._spend(word))):
                fields.append(UNKNOWN)
                continue
            parts = _PIECE.sub(lambda piece: self._piece(piece[0], splits=True), word).split(_BREAK)
            fields += parts if word in ("''", '""') else filter(None, parts)
        return fields

    def _string(self, word: str) -> str:
        return _PIECE.sub(lambda piece: self._piece(piece[0], splits=False), self._spend(word)).replace(_BREAK, " ")

    def _piece(self, text: str, *, splits: bool) -> str:
        if text[0] == "'":
            return text[1:].removesuffix("'")
        if text.startswith("$'"):
            return _with_escapes(text[2:-1], "\\\"'?")
        if text.startswith('$"'):
            return UNKNOWN  # Only some shells remove the dollar sign.
        if text[0] == '"':
            return self._quoted(text[1:].removesuffix('"'))
        if text[0] == "\\":
            return text[1:]
        return self._separator().sub(_BREAK, self._expansion(text)) if splits else self._expansion(text)

    def _quoted(self, text: str, pieces: re.Pattern[str] = _QUOTED_PIECE) -> str:
        return pieces.sub(lambda piece: piece[0][1:].strip("\n") if piece[0][0] == "\\" else self._expansion(piece[0]), text)

    def _expansion(self, text: str) -> str:
        if file := _FILE_CONTENTS.fullmatch(text):
            return self._contents(self._string(file[1])).rstrip("\n")
        if text.startswith(("$(", "`")):
            self.read(text.removeprefix("$")[1:-1], self._arguments)
            return UNKNOWN
        if (parameter := _PARAMETER.fullmatch(text[2:-1] if text.startswith("${") else text.removeprefix("$"))) is None:
            return UNKNOWN
        values = self._values(parameter["name"], parameter["index"], keys=bool(parameter["keys"]))
        sign = parameter["sign"] or ""
        if sign.endswith(("-", "=")) and (values is None or (sign[0] == ":" and not any(values))):
            values = [self._string(parameter["word"])]
            if sign.endswith("="):
                self._variables[parameter["name"]] = values
        elif sign.startswith(("%", "#")) and values is not None:
            values = [_trimmed(value, sign, self._string(parameter["word"])) for value in values]
        # A variable that the Compose file does not set may be set by the image.
        return self._spend(UNKNOWN if values is None else _BREAK.join(values))

    def _values(self, name: str, index: str | None, *, keys: bool) -> list[str] | None:
        if name in ("@", "*"):
            return self._arguments
        if re.fullmatch("[1-9]", name):
            return self._arguments[int(name) - 1 : int(name)] or None
        if (values := self._variables.get(name)) is None:
            return None
        if index in ("@", "*"):
            return [str(number) for number in range(len(values))] if keys else values
        position = "".join(self._variables.get((index or "").strip("${}"), [index or "0"]))
        return values[int(position) : int(position) + 1] if re.fullmatch("[0-9]{1,5}", position) and not keys else [UNKNOWN]


def _trimmed(value: str, sign: str, pattern: str) -> str:
    """Apply ``${value%:*}``, ``${value#*:}`` or their longest-match forms."""
    separator = pattern.removesuffix("*") if sign[0] == "%" else pattern.removeprefix("*")
    if UNKNOWN in value + pattern or separator in ("", pattern) or re.search(r"[*?[]", separator):
        return UNKNOWN
    parts = value.split(separator, 1) if sign in ("%%", "#") else value.rsplit(separator, 1)
    return parts[0] if sign[0] == "%" else parts[-1]


def _with_escapes(text: str, literals: str) -> str:
    """Decode the common backslash escapes. ``literals`` lists the characters that stand for themselves after a backslash."""
    known = {"n": "\n", "t": "\t", "r": "\r"} | {character: character for character in literals}

    def decoded(escape: re.Match[str]) -> str:
        return known.get(escape[1], UNKNOWN if escape[1] in "abceEfuUvx01234567" else escape[0])

    return re.sub(r"\\(.)", decoded, text)

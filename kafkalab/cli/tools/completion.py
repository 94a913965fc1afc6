"""Tab completion for bash, zsh, fish and PowerShell.

The completion script runs ``kafkalab __complete SHELL``. To avoid shell-specific quoting, the text before the cursor is passed in an
environment variable. Each output line contains a candidate, a tab and a description. If there are no candidates, the shell completes file
names.
"""

import os
import re
import shlex
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from itertools import pairwise
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cli.tools.launchers import own_command
from kafkalab.cli.tools.table import TOOLS, load, script_of, tool_of_program
from kafkalab.client.errors import ClientError

LINE_VARIABLE: Final = "KAFKALAB_COMPLETE"
LOOK_UP_TIMEOUT_MS: Final = 1000
_SCRIPTS: Final = {
    "bash": """\
_kafkalab() {
    local candidate
    COMPREPLY=()
    while IFS= read -r candidate; do
        [ -n "$candidate" ] && COMPREPLY+=("$(printf %q "${candidate%%$'\\t'*}")")
    done <<< "$(KAFKALAB_COMPLETE="${COMP_LINE:0:COMP_POINT}" @ASK 2>/dev/null)"
}
complete -o default -F _kafkalab @PROGRAMS
""",
    "zsh": """\
_kafkalab() {
    local -a candidates
    candidates=(${(f)"$(KAFKALAB_COMPLETE="${words[1,CURRENT-1]} $PREFIX" @ASK 2>/dev/null)"})
    candidates=(${${candidates//:/\\\\:}/$'\\t'/:})
    candidates=(${candidates%:})
    if (( $#candidates )); then _describe kafkalab candidates; else _files; fi
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _kafkalab @PROGRAMS
""",
    "fish": """\
function __kafkalab_complete
    set -lx KAFKALAB_COMPLETE (commandline -cp | string collect)
    @ASK 2>/dev/null | string match '*'; or __fish_complete_path (commandline -ct)
end
for program in @PROGRAMS
    complete -c $program -f -a '(__kafkalab_complete)'
end
""",
    "powershell": """\
Register-ArgumentCompleter -Native -CommandName ('@PROGRAMS' -split ' ') -ScriptBlock {
    param($word, $command, $cursor)
    $length = $cursor - $command.Extent.StartOffset
    $env:KAFKALAB_COMPLETE = $command.ToString().PadRight($length).Substring(0, $length)
    & @ASK 2>$null | ForEach-Object {
        $name, $description = $_ -split "`t", 2
        $text = [Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($name)
        if ($name -match '[^\\w.=:-]') { $text = "'$text'" }
        [Management.Automation.CompletionResult]::new($text, $name, 'ParameterValue', "$description ")
    }
    $env:KAFKALAB_COMPLETE = $null
}
""",
}
SHELLS: Final = tuple(_SCRIPTS)


def script(shell: str) -> str:
    """Return the shell script that enables tab completion for ``kafkalab`` and the Kafka tools."""
    words, is_powershell = [*own_command(), "__complete", shell], shell == "powershell"
    ask = " ".join("'" + word.replace("'", "''") + "'" for word in words) if is_powershell else shlex.join(words)
    endings = ("", ".sh", ".bat", ".exe") if is_powershell else ("", ".sh")
    programs = ["kafkalab", *(f"{script_of(name)}{ending}" for name in TOOLS for ending in endings)]
    return _SCRIPTS[shell].replace("@PROGRAMS", " ".join(programs)).replace("@ASK", ask)


def reply(shell: str, line: str, own_commands: Callable[[], ToolCommand]) -> str:
    """Return the completion candidates for the last word of a command line.

    :param own_commands: builds the command definition of ``kafkalab`` itself. This is slow, so it is not called when completing a Kafka
        tool.
    """
    # shlex cannot be used here, because the line may have an unclosed quote and Windows paths contain backslashes. A NUL character is
    # appended to mark the cursor position.
    found = re.findall(r"""(?:"[^"]*"?|'[^']*'?|\S)+""", line.replace("\\\n", " ") + "\0")
    *words, typed = (re.sub(r"[\"'\0]", "", word) for word in found)
    name = tool_of_program(words.pop(0)) if words else None
    if name is None and words and words[0] in TOOLS:
        name = words.pop(0)
    tool = own_commands() if name is None else load(name)
    command = next((tool.subcommands[word] for word in words if word in tool.subcommands), tool)
    candidates = _candidates(command, [*command.options, *(tool.all_options if name else ())], words, typed)
    # bash treats "=" and ":" as word separators, so complete only the text after the last separator.
    skipped = max(map(typed.rfind, "=:")) + 1 if shell == "bash" else 0
    return "".join(
        f"{word[skipped:]}\t{text}\n" for word, text in sorted(candidates.items()) if word.startswith(typed) and word.isprintable()
    )


def _candidates(command: ToolCommand, options: Sequence[Option], words: Sequence[str], typed: str) -> Mapping[str, str]:
    by_flag = {f"{'-' if len(name) == 1 else '--'}{name}": option for option in options for name in (option.name, *option.aliases)}
    parts = [part for word in words for part in (word.split("=", 1) if word.startswith("-") else [word])]
    given = {by_flag[flag].name: value for flag, value in pairwise(parts) if flag in by_flag}
    flag, equals, _ = typed.partition("=")
    if equals and flag in by_flag:
        return {f"{flag}={value}": "" for value in _values(by_flag[flag], given)}
    if words and (option := by_flag.get(words[-1])) and option.value and not typed.startswith("-"):
        return dict.fromkeys(_values(option, given), "")
    if command.subcommands and not typed.startswith("-"):
        return {name: subcommand.summary for name, subcommand in command.subcommands.items()}
    return {f"--{option.name}": option.help for option in options}


def _values(option: Option, given: Mapping[str, str]) -> Sequence[str]:
    """Return the completion candidates for an option's value. They are either the option's fixed choices or names fetched from the cluster.
    The cluster's address is taken from the command line typed so far.
    """
    kind = given.get("entity-type", "").upper()[:-1] if option.name == "entity-name" else option.value.strip("[].")
    if kind not in ("TOPIC", "GROUP") or "bootstrap-server" not in given:
        return option.choices
    from kafkalab.client.group_descriptions import list_groups

    with closing(ToolCall("kafkalab")) as call:
        call.given = [(name, os.path.expanduser(os.path.expandvars(value))) for name, value in given.items()]
        try:
            call.properties["default.api.timeout.ms"] = str(LOOK_UP_TIMEOUT_MS)
            return list(call.client.metadata().topics) if kind == "TOPIC" else [listing.group_id for listing in list_groups(call.client)]
        except ToolError, ClientError:
            return ()

"""Writes ``kafkalab ctl help`` from the docstrings of the Python API, in the syntax of the command line."""

import re
from typing import Final

from kafkalab.common.help_layout import entry, paragraph
from kafkalab.lab.control.arguments import operation_named, usage
from kafkalab.lab.control.ctl_tasks import TASKS
from kafkalab.lab.control.operations import OPERATIONS, Operation

ENV_SUMMARY: Final = "Print the environment variables for connecting to the cluster"
EXAMPLES: Final = (
    "create-topic invoices --partitions 3",
    "create-topic users 3 cleanup.policy=compact",
    "alter-topic orders retention.ms=3600000",
    "produce orders hello key=alice",
    """produce orders '{"id": 7, "total": 120}' key=o-7""",
    "find-records orders",
    "find-records orders 'key = alice' limit=10",
    "find-records orders last=5",
    "find-fields orders key,value.total last=5",
    "count-records orders value.status",
    "trace ORD-10212",
    "reset-offsets billing to=earliest",
    "wait-for-no-lag billing timeout=60",
    "kill 2",
    "isolate 3",
    "delay clients 1 200",
    "break-client lost-response",
    "add-rule Produce topic=orders drop=response times=1",
    "add-rule Fetch delay-ms=500",
)
"""A command's help shows the lines that start with its name."""
_REWORDINGS: Final = (
    (r"an \(offset, metadata\) pair, or ", ""),
    (r"\bIf None\b", "If omitted"),
    (r"\bNone\b", "`none`"),
    (r"`seed`", "`POST /v1/seed`"),
)


def command_list() -> str:
    blocks = []
    for task, verbs in TASKS.items():
        rows = [entry(verb, f"{_summary(verb)}.") for verb in verbs]
        blocks.append("\n".join([f"{task}:", *rows]))
    return "\n\n".join([*blocks, "For a command's arguments: kafkalab ctl help COMMAND"])


def command_help(verb: str) -> str:
    """Return one command's help.

    :raises InvalidRequest: if there is no such command.
    """
    operation = operation_named(verb)
    blocks = [f"Usage: kafkalab ctl {usage(operation)}"]
    blocks += [paragraph(_as_typed(text, operation)) for text in operation.description.split("\n\n")]
    if examples := [f"  kafkalab ctl {line}" for line in EXAMPLES if line.split()[0] == operation.verb]:
        blocks.append("\n".join(["Examples:", *examples]))
    arguments = [f"{name.replace('_', '-')}: {_as_typed(text, operation)}" for name, text in operation.argument_descriptions.items()]
    if arguments:
        blocks.append("\n".join(["Arguments:", *(paragraph(text, indent=2, hanging=4) for text in arguments)]))
    return "\n\n".join(blocks)


def _summary(verb: str) -> str:
    if verb == "env":
        return ENV_SUMMARY
    operation = operation_named(verb)
    return _as_typed(operation.summary, operation)


def _as_typed(text: str, operation: Operation) -> str:
    """Rewrite a docstring's Python names, calls and literals as they are typed in a shell."""

    def code(found: re.Match[str]) -> str:
        if call := re.fullmatch(r"(\w+)\((.*)\)", found[1]):
            words = [call[1].replace("_", "-"), *re.findall(r'"(.*?)"', call[2])]
            return f"`{' '.join(words)}`"
        if pair := re.fullmatch(r'\{"([\w-]+)": \[?([\d, ]+)\]?\}', found[1]):
            return f"`{pair[1]}={pair[2].replace(' ', '')}`"
        is_name = found[1] in OPERATIONS or found[1] in operation.fields
        return found[0].replace("_", "-") if is_name else found[0]

    text = re.sub(r"`([^`]+)`", code, " ".join(text.split()))
    for pattern, replacement in _REWORDINGS:
        text = re.sub(pattern, replacement, text)
    # Without a result, the word has its other meaning, as in "Return a cluster to ZooKeeper mode".
    if operation.result_type not in (None, type(None)):
        text = re.sub(r"\b(and|[Oo]nly) return\b(?! early)", r"\1 print", text.replace("Return ", "Print "))
    return text

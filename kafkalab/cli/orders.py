"""Text commands for ``kafkalab serve --commands``. Each line holds one command. All :class:`kafkalab.Lab` commands are supported.

Examples are ``isolate 1 2``, ``cut 1 clients``, ``delay 1 2 100 20``, ``kill 3`` and ``heal``. The response is one line: either ``OK``
followed by the command, or ``ERROR`` followed by the command and the reason. A command that creates a rule appends the rule's number to the
response, and ``ledger TOPIC`` appends the counts.
"""

from collections.abc import Callable, Iterable

from kafkalab.cluster.commands.cluster import parse_order
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes.rule_control import AddedRule
from kafkalab.common.text_files import input_lines
from kafkalab.lab.cluster import LocalCluster


def obey(cluster: LocalCluster, lines: Iterable[str], answer: Callable[[str], None]) -> None:
    """Execute each line as a text command and print its result, until the input ends."""
    for line in input_lines(lines):
        text = " ".join(line.split())
        if not text or text.startswith("#"):
            continue
        try:
            result = _execute(cluster, line.strip())
        except (ValueError, HostError) as e:
            answer(f"ERROR {text}: {e}")
        else:
            answer(f"OK {text}: {result}" if result else f"OK {text}")


def _execute(cluster: LocalCluster, text: str) -> str:
    verb, *topics = text.split()
    if verb == "ledger":
        if len(topics) != 1:
            raise ValueError("Usage: ledger TOPIC")
        return "; ".join(line.strip() for line in str(cluster.ledger(topics[0])).splitlines()).removeprefix(f"{topics[0]}: ")
    result = parse_order(text).execute(cluster)
    return str(result) if isinstance(result, AddedRule) else ""

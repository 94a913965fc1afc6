"""Tests for recognizing a debugger from the way in which a process was started."""

import pytest

from kafkalab.cluster.watchers.debuggers import DebugSetup, debug_setup

ATTACHED = DebugSetup(is_attached=True)
JDWP = "-agentlib:jdwp=transport=dt_socket"


@pytest.mark.parametrize(
    ("command", "setup"),
    [
        ("python -m pdb billing.py", ATTACHED),
        ("python /ide/pydev/pydevd.py --port 5 --file billing.py", ATTACHED),
        ("python -m coverage run billing.py", DebugSetup()),
        ("python billing.py --inspect pdb", DebugSetup()),
        (f"java {JDWP},address=127.0.0.1:50123,suspend=y,server=n Billing", ATTACHED),
        (f"/jdk/bin/java {JDWP},server=y,address=*:5005 Billing", DebugSetup(port=5005)),
        ("java -Xrunjdwp:server=y,address=8000 Billing", DebugSetup(port=8000)),
        (f"java {JDWP},server=y,address=name Billing", DebugSetup()),
        ("java -jar billing.jar", DebugSetup()),
        ("node --inspect index.js", DebugSetup(port=9229)),
        ("node --inspect-brk=0.0.0.0:9300 index.js", DebugSetup(port=9300)),
        ("node --inspect-port=9400 --inspect index.js", DebugSetup(port=9400)),
        ("node index.js", DebugSetup()),
        ("", DebugSetup()),
    ],
)
def test_the_command_line_shows_a_debugger(command: str, setup: DebugSetup) -> None:
    assert debug_setup(command.split(), {}, "/shop") == setup


@pytest.mark.parametrize(("runtime", "port"), [("java", 5005), ("node", 9229), ("python", None)])
def test_a_variable_counts_only_for_its_own_runtime(runtime: str, port: int | None) -> None:
    environment = {"JAVA_TOOL_OPTIONS": f"-Xmx1g {JDWP},server=y,address=5005", "NODE_OPTIONS": "--inspect"}
    assert debug_setup([runtime, "billing"], environment, "/shop") == DebugSetup(port=port)

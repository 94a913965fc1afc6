"""A build tool's exception about a program's exit status is not the program's."""

import pytest

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.telemetry.runs import OutputLine


@pytest.mark.parametrize(
    ("kind", "caller", "count"),
    [
        ("org.apache.commons.exec.ExecuteException", "org.codehaus.mojo.exec.ExecMojo.execute(ExecMojo.java:9)", 0),
        ("org.gradle.process.internal.ExecException", "org.gradle.api.tasks.JavaExec.exec(JavaExec.java:9)", 0),
        ("org.apache.commons.exec.ExecuteException", "shop.Invoices.render(Invoices.java:9)", 1),
    ],
)
def test_a_failed_child_counts_only_in_the_users_code(kind, caller, count):
    reader = ExceptionReader()
    reader.feed(OutputLine(0, f"{kind}: Process exited with an error: 1"))
    reader.feed(OutputLine(0, f"\tat {caller}"))
    assert len(reader.flush()) == count

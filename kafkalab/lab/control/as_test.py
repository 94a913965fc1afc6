"""Generates test code that reproduces a fault injection rule. The generated tests control the cluster through its HTTP API.

The generated tests follow the same steps as the pytest version in :mod:`kafkalab.lab.control.as_pytest`. Names supplied by Kafka clients
appear in the generated code only as JSON string literals.
"""

import json
import shlex
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from string import Template
from typing import Final

from kafkalab.common.resources import resources_dir
from kafkalab.lab.control.as_pytest import FaultTestPlan


class _SourceTemplate(Template):
    delimiter = "%"


@dataclass(frozen=True, kw_only=True)
class _Language:
    """The code templates for a generated test in one programming language."""

    extension: str
    indent: str
    literal: Callable[[str], str]
    """Converts JSON text to an expression in the target language."""
    comment: str = "//"
    call: str
    check_empty: str
    check_writes: str
    run: str
    run_with_hold: str
    """The code template for a fault rule that holds a request. The generated code runs the client, and then removes the rule to release the
    request.
    """


LANGUAGES: Final = {
    "JUnit": _Language(
        extension="java",
        indent=" " * 8,
        literal=json.dumps,
        call='lab("%operation", %arguments);',
        check_empty='assertEquals("[]", lab("%operation", %arguments), "%operation records");',
        check_writes='checkWrites(lab("ledger", %arguments), %expected);',
        run='runClient(System.getenv("KAFKA_BOOTSTRAP_SERVERS"));\nlab("wait_for_hits", rule);',
        run_with_hold="""\
var release = CompletableFuture.runAsync(() -> {
    lab("wait_until_held", "{}");
    lab("commands/remove_rule", rule);
});
runClient(System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
release.join();""",
    ),
    "Go": _Language(
        extension="go",
        indent="\t",
        literal=lambda text: json.dumps(text) if "`" in text else f"`{text}`",
        call='lab("%operation", %arguments)',
        check_empty='if records := string(lab("%operation", %arguments)); records != "[]" {\n\tt.Error("%operation records:", records)\n}',
        check_writes='checkWrites(t, lab("ledger", %arguments), %expected)',
        run='runClient(t, os.Getenv("KAFKA_BOOTSTRAP_SERVERS"))\nlab("wait_for_hits", rule)',
        run_with_hold="""\
released := make(chan struct{})
go func() {
\tlab("wait_until_held", `{}`)
\tlab("commands/remove_rule", rule)
\tclose(released)
}()
runClient(t, os.Getenv("KAFKA_BOOTSTRAP_SERVERS"))
<-released""",
    ),
    "Node.js": _Language(
        extension="mjs",
        indent="  ",
        literal=str,
        call='await lab("%operation", %arguments);',
        check_empty='assert.deepEqual(await lab("%operation", %arguments), [], "%operation records");',
        check_writes='checkWrites(await lab("ledger", %arguments), %expected);',
        run='await runClient(process.env.KAFKA_BOOTSTRAP_SERVERS);\nawait lab("wait_for_hits", rule);',
        run_with_hold="""\
const release = lab("wait_until_held").then(() => lab("commands/remove_rule", rule));
await Promise.all([runClient(process.env.KAFKA_BOOTSTRAP_SERVERS), release]);""",
    ),
    "curl": _Language(
        extension="sh",
        indent="",
        literal=shlex.quote,
        comment="#",
        call="lab %operation %arguments",
        check_empty='lab %operation %arguments\n[ "$result" = "[]" ] || fail "%operation records: $result"',
        check_writes="lab ledger %arguments\ncheck_writes %expected",
        run='run_client "$KAFKA_BOOTSTRAP_SERVERS"\nlab wait_for_hits "$rule"',
        run_with_hold="""\
run_client "$KAFKA_BOOTSTRAP_SERVERS" &
lab wait_until_held '{}'
lab commands/remove_rule "$rule"
wait $!""",
    ),
}


def as_http_test(language_name: str, plan: FaultTestPlan, *, brokers: int = 1) -> str:
    """Generate the source code of a test that injects the fault described by ``plan``. The plan must contain a single rule."""
    language = LANGUAGES[language_name]
    (rule,) = plan.rules

    def step(template: str, operation: str, arguments: Mapping[str, object]) -> str:
        expected = plan.values * len(plan.inputs) if plan.forwards_input else 1
        return _SourceTemplate(template).substitute(
            operation=operation, arguments=language.literal(json.dumps(arguments)), expected=expected
        )

    def block(*steps: str) -> str:
        return "\n".join(steps).replace("\n", "\n" + language.indent)

    setup = [step(language.call, "reset", {}), *(f"{language.comment} {note}" for note in plan.notes)]
    setup += [step(language.call, "commands/create_topic", {"name": topic, "partitions": count}) for topic, count in plan.topics.items()]
    checks = []
    if plan.inputs:
        setup.append(f"{language.comment} Replace these values with valid input. Your consumer must start at the earliest offset.")
        values = [str(number) for number in range(plan.values)]
        setup += [step(language.call, "seed", {"topic": topic, "values": values}) for topic in plan.inputs]
        checks.append(step(language.check_empty, "unfetched", {}))
        if plan.commit_rule is not None:
            checks.append(step(language.check_empty, "uncommitted", {"group": plan.commit_rule.group}))
    if plan.outputs:
        checks.append(f"{language.comment} Adjust the expected number of records to match your application.")
        checks += [step(language.check_writes, "ledger", {"topic": topic}) for topic in plan.outputs]
    resources = resources_dir()
    assert resources is not None, "the app is installed with its resources"
    return _SourceTemplate((resources / "snippets" / f"test.{language.extension}.txt").read_text(encoding="utf-8")).substitute(
        brokers=brokers,
        name=plan.name.replace("_", " "),
        camel_name=plan.name.title().replace("_", ""),
        setup=block(*setup),
        rule=language.literal(json.dumps(rule.arguments)),
        run=block(language.run_with_hold if rule.hold else language.run),
        checks=block(*checks),
    )

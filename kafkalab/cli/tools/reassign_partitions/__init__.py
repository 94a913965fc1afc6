"""kafka-reassign-partitions.sh: moves replicas between brokers and between log directories. Start in this file, and go on to moves.py."""

from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import UsageError
from kafkalab.cli.tools.frame.options import BOOTSTRAP_CONTROLLER, BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.reassign_partitions.moves import MoveRefused, cancel, execute, list_in_progress, verify
from kafkalab.cli.tools.reassign_partitions.plans import PLAN_EXAMPLE, TOPICS_EXAMPLE, generate

_PLAN: Final = "reassignment-json-file"


class _Action(NamedTuple):
    run: Callable[[ToolCall], None]
    required: Sequence[str]
    permitted: Sequence[str]


_ACTIONS: Final = {
    "generate": _Action(generate, ["topics-to-move-json-file", "broker-list"], ["disable-rack-aware"]),
    "execute": _Action(
        execute, [_PLAN], ["additional", "throttle", "replica-alter-log-dirs-throttle", "timeout", "disallow-replication-factor-change"]
    ),
    "verify": _Action(verify, [_PLAN], ["preserve-throttles"]),
    "cancel": _Action(cancel, [_PLAN], ["bootstrap-controller", "preserve-throttles", "timeout"]),
    "list": _Action(list_in_progress, [], ["bootstrap-controller"]),
}


def _run(call: ToolCall) -> None:
    name = call.one_of(*_ACTIONS, message=f"Command must include exactly one action: --{', --'.join(_ACTIONS)}")
    if call.has("bootstrap-server") and call.has("bootstrap-controller"):
        raise UsageError("Please don't specify both --bootstrap-server and --bootstrap-controller")
    call.one_of("bootstrap-server", "bootstrap-controller", message="Please specify either --bootstrap-server or --bootstrap-controller")
    action = _ACTIONS[name]
    call.require(*action.required)
    for option, _ in call.given:
        if option not in (name, "bootstrap-server", "command-config", "json", *action.required, *action.permitted):
            raise UsageError(f'Option "[{option}]" can\'t be used with action "[{name}]"')
    call.properties.setdefault("client.id", "reassign-partitions-tool")
    action.run(call)


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER,
        BOOTSTRAP_CONTROLLER,
        COMMAND_CONFIG,
        Option("generate", "Propose a plan that spreads topics evenly with little data movement. With --json, print only the plan."),
        Option("execute", "Start the reassignments in a plan."),
        Option("verify", "Show a plan's progress, and remove the throttles when all reassignments are complete."),
        Option("cancel", "Cancel the reassignments in a plan, and remove the throttles."),
        Option("list", "List the reassignments in progress."),
        Option(_PLAN, f'The plan: {PLAN_EXAMPLE}. An entry may add "log_dirs", with a path or "any" for each replica.', "FILE"),
        Option("topics-to-move-json-file", f"The topics for --generate: {TOPICS_EXAMPLE}", "FILE"),
        Option("broker-list", "The ids of the brokers that --generate may use, separated by commas.", "IDS"),
        Option("disable-rack-aware", "With --generate: ignore racks."),
        Option("throttle", "Throttle for moving replicas between brokers, in bytes per second.", "BYTES"),
        Option(
            "replica-alter-log-dirs-throttle",
            "Throttle for moving replicas between a broker's log directories, in bytes per second.",
            "BYTES",
        ),
        Option("timeout", "Time to wait for log directory moves to start, in milliseconds (default: 10000).", "MS"),
        Option("additional", "Execute even if reassignments are in progress. Can also be used to change their throttle."),
        Option("preserve-throttles", "With --verify or --cancel: keep the throttles."),
        Option("disallow-replication-factor-change", "Reject entries that change the number of replicas."),
    ],
    _run,
    report=lambda call, error: call.print(error.message if isinstance(error, MoveRefused) else f"Error: {error.java_text}", style="bad"),
    examples=[
        "--bootstrap-server localhost:9092 --generate --topics-to-move-json-file topics.json --broker-list 1,2,3 --json > plan.json",
        "--bootstrap-server localhost:9092 --execute --reassignment-json-file plan.json --throttle 5000000",
    ],
)

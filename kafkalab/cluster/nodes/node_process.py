"""The entry point of a process that runs a single node.

:class:`~kafkalab.cluster.nodes.process_runner.ProcessRunner` starts this process and controls its node runner through RPC.
"""

import itertools
import signal
import sys
from collections.abc import Callable
from functools import partial
from typing import Any, Final

from kafkalab.cluster.nodes.batch_relay import BatchRelay
from kafkalab.cluster.processes.frames import RemoteCall
from kafkalab.cluster.processes.parent_link import LinkEnd, ParentLink, parent_link
from kafkalab.common.processes.collector import collect_rarely
from kafkalab.engine.faults.rule_book import RuleVerdict
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry import running_clock
from kafkalab.engine.telemetry.hub import TelemetryHub

START_TIMEOUT_S: Final = 60.0
ORPHAN_STOP_TIMEOUT_S: Final = 2.0
TERMINATED_STOP_TIMEOUT_S: Final = 30.0
TELEMETRY_INTERVAL_S: Final = 0.005
SWITCH_INTERVAL_S: Final = 0.0005
ENDING_CALLS: Final = frozenset({"stop", "power_loss"})
"""Each of these RPC calls runs in its own thread. All other calls are handled one at a time.

Separate threads are used because stopping a node and simulating a power loss are slow. They also allow a power loss to interrupt a shutdown
that is in progress.
"""


class _RemoteRuleSelector:
    """Asks the parent process which fault injection rule to apply to a request. A node cannot decide this itself, because only the parent
    knows how often each rule has matched across all nodes.
    """

    def __init__(self, link: ParentLink) -> None:
        self._link = link
        self._numbers = itertools.count()
        self._open: dict[int, Callable[[RuleVerdict], None]] = {}

    def ask(self, rule_ids: tuple[int, ...], take: Callable[[RuleVerdict], None]) -> None:
        question = next(self._numbers)
        self._open[question] = take
        self._link.send("matched", (question, rule_ids))

    def verdict(self, question: int, verdict: RuleVerdict) -> None:
        self._open.pop(question)(verdict)


def main() -> int:
    """Run one node until the node is stopped, the node exits on its own, or the parent process dies."""
    with parent_link() as link:
        start = link.take()
        return _run(link, start, *start.args) if isinstance(start, RemoteCall) else 0


def _run(link: ParentLink, start: RemoteCall, spec: NodeSpec, clock: running_clock.SharedClock) -> int:
    running_clock.join(clock)
    sys.setswitchinterval(SWITCH_INTERVAL_S)
    collect_rarely()
    hub = TelemetryHub()
    link.report(hub.open_reader(), interval_s=TELEMETRY_INTERVAL_S)
    relay = BatchRelay(spec.node_id, link.send)
    hub.on_capture = relay.add
    hub.on_tally = relay.add_report
    runner = NodeRunner(spec, hub)

    def act(call: RemoteCall) -> Any:
        result = getattr(runner, call.name)(*call.args, **call.named)
        # Send the captured requests before the RPC reply, so that they are visible to the caller when the call returns.
        relay.send_now()
        return result

    runner.on_exit = lambda _reason: link.end(LinkEnd.WORK_ENDED)
    referee = _RemoteRuleSelector(link)
    runner.referee = referee.ask
    runner.start()
    # Wait in a separate thread, so that faults can be injected while the node is starting.
    link.execute_in_thread(start, partial(runner.wait_ready, START_TIMEOUT_S))
    while isinstance(message := link.take(), RemoteCall):
        if message.name == "verdict":
            link.execute(message, partial(referee.verdict, *message.args))
            continue
        execute = link.execute_in_thread if message.name in ENDING_CALLS else link.execute
        execute(message, partial(act, message))
    if message is LinkEnd.TERMINATED:
        runner.stop(TERMINATED_STOP_TIMEOUT_S)
    elif message is LinkEnd.PARENT_GONE:
        # Skip the leadership transfer, because all other nodes are shutting down too.
        runner.stop(ORPHAN_STOP_TIMEOUT_S, hands_over=False)
    relay.close()
    link.send("exit", (runner.failure, int(signal.SIGTERM) if message is LinkEnd.TERMINATED else None))
    return 1 if message is LinkEnd.WORK_ENDED and runner.failure is not None else 0


if __name__ == "__main__":
    sys.exit(main())

"""The entry point of a built-in client's process, started by :class:`~kafkalab.lab.workload.programs.program.ClientProgram`."""

import logging
import os
import threading
from collections.abc import Callable
from functools import partial
from typing import Final

from confluent_kafka import KafkaException

from kafkalab.client.errors import ClientError
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.processes.frames import RemoteCall
from kafkalab.cluster.processes.parent_link import LinkEnd, ParentLink, parent_link
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError
from kafkalab.lab.workload.programs.consumer import RunningConsumer
from kafkalab.lab.workload.programs.manual_consumer import ManualConsumer
from kafkalab.lab.workload.programs.producer import FLUSH_TIMEOUT_S, RunningProducer
from kafkalab.lab.workload.programs.running import RunningProgram
from kafkalab.lab.workload.programs.spec import ProgramSpec

_log = logging.getLogger(__name__)

STOP_TIMEOUT_S: Final = FLUSH_TIMEOUT_S + 5.0


def main() -> None:
    """Run the client specified in the first message from the parent process. Stop when the parent asks for it or exits."""
    with parent_link() as link:
        start = link.take()
        if isinstance(start, RemoteCall):
            _supervise(link, *start.args)
    # Exit immediately. During a normal exit, librdkafka would wait for brokers that may no longer be running.
    os._exit(0)


def _supervise(link: ParentLink, spec: ProgramSpec, bootstrap_servers: str, security: ClientSecurity, first_number: int) -> None:
    make: Callable[..., RunningProgram] = (
        partial(RunningProducer, first_number=first_number) if spec.kind == "producer" else RunningConsumer
    )
    if spec.is_manual:
        make = ManualConsumer
    elif spec.is_shared:
        # Import lazily, because only the share consumer needs the protocol schemas.
        from kafkalab.lab.workload.programs.share_consumer import RunningShareConsumer

        make = RunningShareConsumer
    program = make(spec, bootstrap_servers, partial(link.send, "report"))
    try:
        program.secure(security)
    except ConfigError as e:
        link.send("failure", str(e))
        return
    threading.Thread(target=_work, args=(link, program), name="kafkalab-program", daemon=True).start()
    while isinstance(call := link.take(), RemoteCall) and call.name != "stop":
        if call.name == "step" and isinstance(program, ManualConsumer):
            program.steps.put(*call.args)
        elif call.name == "hang" and isinstance(program, RunningConsumer):
            program.hanging.set()
        elif call.name == "resume" and isinstance(program, RunningConsumer):
            program.hanging.clear()
    if call in (LinkEnd.PARENT_GONE, LinkEnd.WORK_ENDED):
        return
    program.stopping.set()
    threading.Timer(STOP_TIMEOUT_S, _give_up, (link,)).start()
    link.take()


def _work(link: ParentLink, program: RunningProgram) -> None:
    try:
        program.run()
    except KafkaException as e:
        link.send("failure", e.args[0].str())
    except ClientError as e:
        link.send("failure", str(e))
    except Exception as e:
        _log.exception("the built-in client failed")
        link.send("failure", f"{type(e).__name__}: {e}")
    link.end(LinkEnd.WORK_ENDED)


def _give_up(link: ParentLink) -> None:
    link.send("failure", translatable("The cluster did not respond, so the client exited without closing cleanly."))
    link.end(LinkEnd.WORK_ENDED)


if __name__ == "__main__":
    main()

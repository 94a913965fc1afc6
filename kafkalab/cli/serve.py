"""``kafkalab serve``: runs a headless cluster.

The command prints one line per node to stdout, followed by ``READY`` once a test record has been produced and fetched.
"""

import logging
import os
import queue
import signal
import sys
import tempfile
import textwrap
import threading
import time
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.client.login import ADMIN, CODE_LINES, USERS, language_title, languages_for
from kafkalab.cluster.errors import ClusterStartError, HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.listeners import OWN_TLS_LISTENER
from kafkalab.common.processes.collector import collect_rarely
from kafkalab.common.processes.session_end import handle_session_end
from kafkalab.common.processes.signals import end_signals, handle_signals
from kafkalab.lab.cluster import ClusterHost

if TYPE_CHECKING:
    from kafkalab.cluster.containers.docker.up import UpPlan
    from kafkalab.runner.compose.up import UpResult

_log = logging.getLogger(__name__)

READY_TIMEOUT_S: Final = 60.0
EXIT_OK: Final = 0
EXIT_FAILED: Final = 1
EXIT_INVALID: Final = 2


def run(
    options: ClusterOptions,
    *,
    takes_orders: bool = False,
    captures: bool = False,
    traces: bool = False,
    requests_file: Path | None = None,
    overwrite: bool = False,
    on_ready: Callable[[ClusterHost], None] = lambda host: None,
    command: str = "serve",
    containers: UpPlan | None = None,
) -> int:
    """Run a cluster until a signal arrives, and return the exit status.

    :param takes_orders: whether to read text commands from stdin.
    :param captures: whether to capture requests from the start.
    :param traces: whether to print a line for each request.
    :param requests_file: the file to which the captured requests are written on exit.
    :param overwrite: whether an existing ``requests_file`` may be replaced.
    :param on_ready: called just before ``READY`` is printed.
    :param command: the name of the command in error messages.
    :param containers: the containers to run once the cluster is ready. If they end for good, the cluster stops with the status of ``up``.
    """
    started_at = time.monotonic() - _process_age_s()
    host = ClusterHost(options, has_own_process=True)
    if captures or traces or requests_file is not None or options.record is not None:
        host.capture()
    if requests_file is not None and (complaint := _unwritable_reason(requests_file, overwrite=overwrite)):
        _say(f"kafkalab serve: --save-requests: {complaint}")
        return EXIT_INVALID
    collect_rarely()
    # The queue receives an error message if serving fails, or None if a signal arrives.
    ends: queue.SimpleQueue[str | None] = queue.SimpleQueue()
    signals: list[int] = []
    attached = None if containers is None else _Containers(containers, host, ends)

    def stop(number: int) -> None:
        signals.append(number)
        if len(signals) == 1:
            ends.put(None)
        elif len(signals) == 2 and attached is not None:
            threading.Thread(target=partial(attached.run.stop, at_once=True), name="kafkalab-compose-kill", daemon=True).start()
        elif len(signals) == 3:
            # On the third signal, kill the nodes instead of waiting for their controlled shutdown.
            threading.Thread(target=host.kill_all, name="kafkalab-kill", daemon=True).start()

    with handle_signals(end_signals(), stop), handle_session_end(partial(stop, signal.SIGTERM)), _traced(host, traces):
        # A Compose project often has only one node, and must outlast a kill of that node.
        ends_with_nodes = options.relay is None
        arguments = (host, started_at, ends, takes_orders, on_ready, attached, ends_with_nodes)
        threading.Thread(target=_serve, args=arguments, name="kafkalab-serve", daemon=True).start()
        failure = ends.get()
        if failure is None:
            _log.info("stopping")
        if attached is not None:
            attached.run.stop()
        host.close()
    status = EXIT_OK
    if requests_file is not None and host.node_ids:
        try:
            _log.info("wrote %d rows to %s", host.export_requests(requests_file, overwrite=overwrite), requests_file)
        except HostError as e:
            _say(f"kafkalab serve: {e}")
            status = EXIT_FAILED
    if failure is not None:
        # The error is printed last, so that the shutdown log does not bury it.
        _say(f"kafkalab {command}: {failure}")
        status = EXIT_FAILED
    elif attached is not None and not signals:
        _say("docker compose up has ended, so KafkaLab has stopped the cluster.")
    return status if attached is None else attached.status or status


class _Containers:
    """Ends the command when ``docker compose up`` ends. If that leaves the containers in use, ends it after ``down``."""

    def __init__(self, plan: UpPlan, host: ClusterHost, ends: queue.SimpleQueue[str | None]) -> None:
        from kafkalab.runner.compose.up import UpRun

        def call(method: str, *arguments: object, **named: object) -> object:
            return getattr(host, method)(*arguments, **named)

        self.run = UpRun(plan, call, ends_with_down=True)
        self.status = EXIT_OK
        self._ends = ends

    def start(self) -> None:
        self.run.start(self._ended)

    def _ended(self, result: UpResult) -> None:
        self.status = result.status
        if result.is_detached:
            _print("CONTAINERS started")
            _say("The containers need the cluster, so this command keeps running. Ctrl+C stops both.")
        else:
            self._ends.put(result.problem or None)


def _traced(host: ClusterHost, traces: bool) -> AbstractContextManager[None]:
    if not traces:
        return nullcontext()
    from kafkalab.cli.trace import tracing

    return tracing(host, _print)


def _unwritable_reason(path: Path, *, overwrite: bool) -> str:
    """Explain why captured requests cannot be saved to a path, or return an empty string if they can.

    The path is checked at startup. If an unusable path were not detected until exit, all the captured requests would be lost.
    """
    from kafkalab.analysis.requests.export import writer_for

    try:
        writer_for(path)
        if not path.parent.is_dir() or path.is_dir():
            return f"{path} must be a file in an existing directory."
        if path.exists() and not overwrite:
            return f"{path} exists. Use --overwrite to replace it, or choose another name."
        tempfile.TemporaryFile(dir=path.resolve().parent).close()
    except ValueError as e:
        return str(e)
    except OSError as e:
        return f"{path} cannot be written: {e.strerror or e}."
    return ""


def _serve(
    host: ClusterHost,
    started_at: float,
    ends: queue.SimpleQueue[str | None],
    orders: bool,
    on_ready: Callable[[ClusterHost], None],
    containers: _Containers | None,
    ends_with_nodes: bool,
) -> None:
    try:
        try:
            host.start()
        except ClusterStartError as e:
            # Keep the remaining nodes running. Each failure has already been logged.
            _log.error("%s of %s nodes did not start", len(e.failures), len(host.node_ids))
        snapshot = host.describe()
        running = [node for node in snapshot.nodes if node.is_running]
        for node in sorted(running, key=lambda node: ("broker" in node.roles, node.node_id)):
            _print(f"NODE {','.join(sorted(node.roles))} {node.node_id} {node.address} pid={node.pid}")
        if len(host.listeners) > 1:
            for name, addresses in host.listeners.items():
                _print(f"LISTENER {name} {addresses}")
        ready_at = host.wait_until_ready(READY_TIMEOUT_S)
        bootstrap = ",".join(node.address for node in running if "broker" in node.roles)
        for worker in host.java_programs.values():
            _print(f"CONNECT {worker.name} {worker.url} pid={worker.pid}")
        if host.schema_registry_url:
            _print(f"SCHEMA_REGISTRY {host.schema_registry_url}")
        _print_security_info(host)
        on_ready(host)
        _print(f"READY bootstrap={bootstrap} seconds={ready_at - started_at:.2f}")
        if containers is not None:
            containers.start()
        if orders:
            from kafkalab.cli.orders import obey

            threading.Thread(target=obey, args=(host, sys.stdin, _print), name="kafkalab-orders", daemon=True).start()
        if ends_with_nodes:
            host.wait_until_all_gone()
            ends.put("no node is left running")
    except HostError as e:
        ends.put(str(e))
    except Exception:
        _log.exception("serving failed")
        ends.put("an internal error occurred. See the log above for details.")


def _print_security_info(host: ClusterHost) -> None:
    access = host.access
    if access.login is None:
        if access.security.tls is not None:
            _print(f"LISTENER {OWN_TLS_LISTENER} {access.bootstrap_servers}")
        return
    _print(f"SECURITY protocol={access.protocol} users={','.join(USERS)} folder={access.login.folder}")
    _say(f"\nTo connect as the super user {ADMIN}, add these lines to a client. The other users need ACLs first.\n")
    for language in languages_for(access.protocol):
        lines = str(CODE_LINES[language](access.login))
        _say(f"{language_title(language)}\n{textwrap.indent(lines, '    ')}\n")


def _process_age_s() -> float:
    """Return the time since this process started, including import time, or 0 on systems without ``/proc``."""
    if sys.platform != "linux":
        return 0.0
    try:
        # The process name (the second field) may contain spaces and parentheses. The start time is field 22.
        ticks = int(Path("/proc/self/stat").read_text(encoding="utf-8").rpartition(")")[2].split()[19])
        return time.clock_gettime(time.CLOCK_BOOTTIME) - ticks / os.sysconf("SC_CLK_TCK")
    except OSError, ValueError, IndexError:
        return 0.0


def _print(line: str) -> None:
    with suppress(OSError):  # Keep the cluster running even if the process that reads the output has closed the pipe.
        sys.stdout.write(line + "\n")
        sys.stdout.flush()


def _say(text: str) -> None:
    # If stderr is a pipe, earlier log lines may still be queued for a background thread.
    for handler in logging.root.handlers:
        handler.flush()
    sys.stderr.write(text + "\n")
    sys.stderr.flush()

"""``kafkalab run``: run a command, or follow a log file, for a cluster that is already running."""

import os
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Annotated, Final, Literal, NoReturn

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE
from kafkalab.cli.exec import (
    EXIT_CANNOT_RUN,
    EXIT_NO_CLUSTER,
    Quiet,
    ReadOutput,
    Stacks,
    UntilFailure,
    Variables,
    check_command,
    check_until_failure,
    exit_with,
    fail,
    with_stepping,
)
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.shell_lines import shell_line

if TYPE_CHECKING:
    from kafkalab.analysis.output.repeats import RepeatedLine
    from kafkalab.analysis.telemetry.applications import ApplicationSummary
    from kafkalab.runner.foreground import ForegroundRun
    from kafkalab.runner.remote import RemoteCluster
    from kafkalab.runner.step_progress import StepProgress

DISCONNECT_WAIT_S: Final = 2.0
POLL_S: Final = 0.1
NOTHING_CONNECTED: Final = "no application connected. Does the command read KAFKA_BOOTSTRAP_SERVERS?"
UNTRACED: Final = "no connection was traced to the command. It may be one of these applications, whose process is unknown: {names}."
UNTRACED_NAMED_MAX: Final = 5

Stepping = Literal["", "by-hand", "until-failure"]


def run(
    command: Annotated[
        list[str] | None,
        typer.Argument(metavar="-- COMMAND…", help="Command to run. {bootstrap} in an argument is replaced with the bootstrap servers."),
    ] = None,
    lab: Annotated[
        str | None,
        typer.Option(
            "--lab",
            metavar="NAME",
            help="Cluster to use, as a name, process ID or URL from kafkalab ps (default: KAFKALAB_URL, or the only one running).",
        ),
    ] = None,
    env: Variables = None,
    stacks: Stacks = False,
    stay: Annotated[bool, typer.Option("--stay", help="When the command exits, wait for Start in the app.")] = False,
    step: Annotated[
        bool, typer.Option("--step", help="Make the command's records wait until you deliver them, in the app or with kafkalab ctl step.")
    ] = False,
    until_failure: UntilFailure = False,
    read_output: ReadOutput = True,
    quiet: Quiet = False,
    log: Annotated[
        str | None, typer.Option("--log", metavar="FILE", help="Log file to follow instead of running a command. Needs --app.")
    ] = None,
    app: Annotated[str | None, typer.Option("--app", metavar="NAME", help="With --log: the application that writes the file.")] = None,
) -> None:
    """Run a command against the cluster that is already running, and return the command's exit status.

    The cluster address is passed in KAFKA_BOOTSTRAP_SERVERS. The app shows the command's output and exceptions, and can stop and restart
    it. When the command exits, a summary of its applications is printed to stderr.
    """
    from kafkalab.cluster.errors import HostError
    from kafkalab.common.processes.log_format import log_to_stderr

    log_to_stderr("kafkalab run: %(message)s")
    try:
        if log is None and app is None:
            if not command:
                fail("run", "The command is missing. For example: kafkalab run -- python billing.py", EXIT_USAGE)
            check_until_failure("run", until_failure=until_failure, reads_output=read_output)
            stepping: Stepping = "until-failure" if until_failure else "by-hand" if step else ""
            _run_command(lab, command, env, has_python_hook=stacks, stays=stay, stepping=stepping, reads_output=read_output, is_quiet=quiet)
        if not log or not (app and app.strip()):
            fail("run", "--log and --app go together. For example: kafkalab run --log app.log --app billing", EXIT_USAGE)
        if command or env or stacks or stay or not read_output:
            fail("run", "--log only follows a file. Remove the command, --env, --stacks, --stay and --no-read-output.", EXIT_USAGE)
        if step or until_failure:
            verb = "step-until-failure" if until_failure else "start-stepping"
            fail("run", f"--log only follows a file. To step its application, run: kafkalab ctl {verb} {app.strip()}", EXIT_USAGE)
        if os.path.exists(log) and not os.path.isfile(log):
            fail("run", f"{log} is not a regular file.", EXIT_USAGE)
        _follow_log(lab, log, app.strip(), is_quiet=quiet)
    except HostError as e:
        fail("run", str(e), EXIT_NO_CLUSTER)


def _connect(lab: str | None) -> RemoteCluster:
    from kafkalab.lab.control.ctl import select_cluster
    from kafkalab.runner.remote import RemoteCluster

    return RemoteCluster(select_cluster("run", lab, status_if_none=EXIT_NO_CLUSTER))


def _run_command(
    lab: str | None,
    command: list[str],
    env: list[str] | None,
    *,
    has_python_hook: bool,
    stays: bool,
    stepping: Stepping,
    reads_output: bool,
    is_quiet: bool,
) -> NoReturn:
    from kafkalab.cluster.errors import HostError
    from kafkalab.runner.foreground import ForegroundRun
    from kafkalab.runner.naming import stepped_name
    from kafkalab.runner.routes import routes_to_own_streams
    from kafkalab.runner.runner import LEFTOVERS_NOTICE, RunOptions, cannot_run

    templates = check_command("run", command, env)
    cluster = _connect(lab)
    started_ms = time.time() * 1000
    foreground = ForegroundRun(cluster, stays=stays, say=_say)
    ctl = ("kafkalab", "ctl", *(("--lab", lab) if lab else ()))
    name = stepped_name(command, templates) if stepping else ""
    progress = _start_stepping(cluster, name, stepping, ctl, foreground) if stepping else None
    try:
        options = RunOptions(
            name=name,
            command=tuple(command),
            directory=os.getcwd(),
            origin="run",
            routes=routes_to_own_streams(command) if reads_output else (),
            has_python_hook=has_python_hook,
            can_restart=True,
        )
        outcome = foreground.run(options, templates)
    except OSError as e:
        fail("run", cannot_run(command, e), EXIT_CANNOT_RUN)
    finally:
        if progress is not None:
            progress.close()
        if stepping:
            with suppress(HostError):
                _stop_stepping_if_last(cluster, name)

    def again(application: str, *words: str) -> str:
        """The first command moves the group back, and removes a crashed member, for which the next start would have to wait."""
        rewind = shell_line(*ctl, "step-through", application, *words)
        return f"{rewind} && {with_stepping('run', command)}"

    if outcome.has_stopped_leftovers and not is_quiet:
        _say(LEFTOVERS_NOTICE)
    if outcome.run_id and not is_quiet:
        advice = again if progress is None else None
        has_quit = outcome.status == 0 and foreground.end_requests.first is None
        _print_summary(cluster, outcome.run_id, started_ms=started_ms, repeated=outcome.repeating_warning, again=advice, has_quit=has_quit)
    if progress is not None and not is_quiet:
        for text in progress.results_without_error:
            _say(text)
    if progress is not None and progress.failure is not None and progress.failure.slower_pause:
        _say(own_secrets().mask(f"for a slower pass over the last records, run: {again(name, 'slower')}"))
    exit_with(outcome.status, foreground.end_requests)


def _start_stepping(
    cluster: RemoteCluster, name: str, stepping: Stepping, ctl: Sequence[str], foreground: ForegroundRun
) -> StepProgress | None:
    """:param ctl: the words that begin a command for this cluster."""
    hint = "its records wait for a step."
    if stepping == "by-hand":
        cluster.start_stepping(name)
        _say(f"{hint} Use the app's Steps tab, or run: {shell_line(*ctl, 'step', name)}")
        return None
    from kafkalab.runner.step_progress import StepProgress

    cluster.step_until_failure(name)
    return StepProgress(
        lambda: cluster.steps(name),
        _say,
        lambda: _say(f"{hint} To go on to the next failure, run: {shell_line(*ctl, 'step-until-failure', name)}"),
        lambda: foreground.end_requests.first is not None,
    )


def _stop_stepping_if_last(cluster: RemoteCluster, name: str) -> None:
    """Leave it to another instance of the program, if there is one."""
    if not any(run.name == name and run.origin == "run" and run.can_restart for run in cluster.runs()):
        cluster.stop_stepping(name)


def _follow_log(lab: str | None, path: str, app: str, *, is_quiet: bool) -> None:
    from kafkalab.runner.foreground import follow_log

    cluster = _connect(lab)
    if not (run_id := follow_log(cluster, app, path, _say)):
        raise typer.Exit(EXIT_NO_CLUSTER)
    if not is_quiet:
        _print_summary(cluster, run_id, started_ms=None)


def _print_summary(
    cluster: RemoteCluster,
    run_id: str,
    *,
    started_ms: float | None,
    repeated: RepeatedLine | None = None,
    again: Callable[[str], str] | None = None,
    has_quit: bool = False,
) -> None:
    """Print the summaries of a run's applications. A failure does not change the exit status.

    :param started_ms: when the command was first started. None for a log file, whose application may still be running.
    :param again: returns the command that steps an application through its records again.
    :param has_quit: whether the command has exited with status 0, without being asked to.
    """
    from kafkalab.cluster.errors import HostError
    from kafkalab.testing.report import application_lines, for_terminal, needs_connection_hint, repeat_lines

    deadline = time.monotonic() + (0 if started_ms is None else DISCONNECT_WAIT_S)
    try:
        while True:
            applications = cluster.applications()
            own = [summary for summary in applications if run_id in summary.run_ids]
            # The brokers may still be reading the command's last requests.
            if not any(summary.is_running for summary in own) or time.monotonic() >= deadline:
                break
            time.sleep(POLL_S)
    except HostError as e:
        _say(f"no summary: {e}")
        return
    findings = [finding for summary in own for finding in summary.findings]
    if started_ms is not None:
        findings = [finding for finding in findings if finding.last_ms >= started_ms or not finding.is_resolved]
    reader = next((summary for summary in own if summary.reads), None)
    stepping_command = "" if again is None or reader is None else again(reader.part_of or reader.name)
    lines = [*application_lines(own, findings, stepping_command), *repeat_lines(repeated, own)]
    stepping_command = own_secrets().mask(stepping_command)
    if has_quit and reader is not None and reader.lag and not any(stepping_command in line for line in lines):
        lines.append(f"If it should have read on instead of exiting, run: {stepping_command}")
    lines = for_terminal(lines)
    if started_ms is not None and needs_connection_hint(own):
        _say("\n".join([why_none_connected(applications, started_ms), *lines]))
    elif lines:
        _say("\n".join(["summary", *lines]))


def why_none_connected(applications: Sequence[ApplicationSummary], since_ms: float) -> str:
    """Say that a command has not connected, unless it may be one of the clients whose process was not found."""
    untraced = [
        summary.name
        for summary in applications
        if any(instance.known_by != "process" and instance.started_ms >= since_ms for instance in summary.instances)
    ]
    return UNTRACED.format(names=", ".join(untraced[:UNTRACED_NAMED_MAX])) if untraced else NOTHING_CONNECTED


def _say(text: str) -> None:
    # Return the command's status even if stderr is closed.
    with suppress(OSError):
        print(f"kafkalab run: {text}", file=sys.stderr, flush=True)  # noqa: T201

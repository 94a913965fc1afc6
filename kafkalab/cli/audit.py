"""The options, report files and exit statuses of ``kafkalab audit``. The implementation is in :mod:`kafkalab.testing.audit`."""

import logging
import shlex
import sys
import threading
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated, Final

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE, Given, takes_cluster_options
from kafkalab.cli.exec import EXIT_CANNOT_RUN, EXIT_NO_CLUSTER, Command, Variables, fail, prepare
from kafkalab.cli.recording import RecordContents, RecordFile, RecordOutput, check_record_file
from kafkalab.cli.report_files import STANDARD_OUTPUT, JsonFile, JUnitFile, check_destinations, clear_reports, write_report
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.shell_lines import shell_line
from kafkalab.common.terminal_output import unescaped

if TYPE_CHECKING:
    from kafkalab.testing.audit.faults import AnyFault
    from kafkalab.testing.audit.plans import AuditSetup
    from kafkalab.testing.audit.reports import Report

EXIT_FAILED: Final = 1
EXIT_NOT_AUDITED: Final = 3
SECONDS_MAX: Final = 86_400
RECORDS_MAX: Final = 100_000
JOBS_MAX: Final = 16
NOT_FOR_RERUNS: Final = ("--fault", "--jobs", "--json", "--junit")


@takes_cluster_options
def audit(
    given: Given,
    command: Command,
    env: Variables = None,
    fault: Annotated[
        list[str] | None,
        typer.Option(
            "--fault",
            metavar="NAME,…",
            help="Faults to inject, such as lost-response, default or all. The default omits rejected-write, malformed-record and "
            "tombstone. Can be repeated.",
        ),
    ] = None,
    feed: Annotated[
        list[str] | None,
        typer.Option(
            "--feed",
            metavar="TOPIC[=FILE]",
            help="Topic to fill with test records for your consumer: numbers, or the lines, JSON array or exported records in FILE. "
            "Can be repeated.",
        ),
    ] = None,
    records: Annotated[
        int | None,
        typer.Option(
            metavar="N",
            min=1,
            max=RECORDS_MAX,
            help="Number of test records per --feed topic (default: 120, or all records in FILE).",
        ),
    ] = None,
    expect: Annotated[
        str | None,
        typer.Option(
            metavar="GUARANTEE",
            help="Guarantee to require: at-least-once, exactly-once or recovery. By default, at-least-once is checked where possible.",
        ),
    ] = None,
    match: Annotated[
        list[str] | None,
        typer.Option(
            metavar="[TOPIC=]FIELD",
            help="Field that identifies an output record: key, value, value.PATH, key.PATH, header.NAME or count. Can be repeated.",
        ),
    ] = None,
    output: Annotated[
        list[str] | None, typer.Option(metavar="TOPIC", help="Output topic to compare (default: all). Can be repeated.")
    ] = None,
    verify: Annotated[
        str | None, typer.Option(metavar="COMMAND", help="Shell command that checks effects outside Kafka after each run.")
    ] = None,
    reset: Annotated[
        str | None, typer.Option(metavar="COMMAND", help="Shell command that clears the application's state before each run.")
    ] = None,
    jobs: Annotated[int, typer.Option(metavar="N", min=1, max=JOBS_MAX, help="Number of cases to run in parallel.")] = 1,
    time_limit: Annotated[
        float,
        typer.Option(metavar="SECONDS", help="Time allowed for the application to start, to recover, and to consume the test records."),
    ] = 90,
    watch: Annotated[
        float,
        typer.Option(
            metavar="SECONDS",
            help="Idle time after which the test records are considered fully consumed. Without --feed, the maximum duration of the "
            "fault-free run.",
        ),
    ] = 15,
    strict: Annotated[bool, typer.Option("--strict", help="Treat warnings as failures.")] = False,
    json: JsonFile = None,
    junit: JUnitFile = None,
    record: RecordFile = None,
    record_contents: RecordContents = True,
    record_output: RecordOutput = True,
) -> None:
    """Run an application under each standard fault, and check that it recovers without losing records.

    The application gets the cluster address in KAFKA_BOOTSTRAP_SERVERS. This command defaults to three brokers, one controller and free
    ports. The exit status is 1 if a case fails, and 3 if the application fails without a fault, no fault could be applied,
    or the result is inconclusive.
    """
    if given["data_dir"] is not None:
        fail("audit", "Each run uses a new cluster in a temporary directory. Remove --data-dir.", EXIT_USAGE)
    for option, seconds in (("--time-limit", time_limit), ("--watch", watch)):
        if not 0 < seconds <= SECONDS_MAX:
            fail("audit", f"{option} was {seconds:g}; it must be more than 0 and at most {SECONDS_MAX:,} seconds.", EXIT_USAGE)
    check_destinations("audit", json, junit)
    if records is not None and not feed:
        fail("audit", "--records sets the size of a feed. Add --feed TOPIC.", EXIT_USAGE)
    if expect == "recovery" and (records or match or output):
        fail("audit", "--expect recovery does not compare records. Remove --records, --match and --output.", EXIT_USAGE)
    # In combined mode, default to three controllers. With a single controller, stopping the broker that hosts it would take down the whole
    # cluster.
    options, templates = prepare("audit", given, command, env, controllers=3 if given["combined"] else 1)
    if jobs > 1 and (options.port != 0 or options.zookeeper_port):
        fail(
            "audit", f"--jobs {jobs} runs several clusters at once, so they cannot use fixed ports. Remove the ports or --jobs.", EXIT_USAGE
        )
    check_record_file("audit", record)
    from kafkalab.cluster.options import RecordOptions
    from kafkalab.common.processes.collector import collect_rarely
    from kafkalab.testing.audit.comparison import Expectation
    from kafkalab.testing.audit.faults import DEFAULT_FAULTS, FAULTS, faults_named, names_in
    from kafkalab.testing.audit.feed import parse_feeds
    from kafkalab.testing.audit.matching import parse_matchers
    from kafkalab.testing.audit.plans import NO_FAULT, AuditSetup
    from kafkalab.testing.audit.reports import Report, as_json, as_junit, is_report

    if expect not in (None, *Expectation):
        fail("audit", f"Unknown guarantee {expect!r} for --expect. Use one of: {', '.join(Expectation)}.", EXIT_USAGE)
    try:
        faults = faults_named(fault or (), FAULTS if expect == "recovery" else DEFAULT_FAULTS)
        feeds, matchers = parse_feeds(feed or (), records), parse_matchers(match or ())
    except ValueError as e:
        fail("audit", str(e), EXIT_USAGE)
    for note in (note for parsed in feeds for note in parsed.notes):
        typer.echo(f"kafkalab audit: {note}", err=True)
    if record is not None:
        from kafkalab.analysis.recording.file import path_of_part

        for name in (NO_FAULT, *(selected.name for selected in faults)):
            check_record_file("audit", path_of_part(record, name))
    files = {path: form for path, form in ((json, as_json), (junit, as_junit)) if path is not None}
    clear_reports("audit", files, is_report)
    collect_rarely()
    setup = AuditSetup(
        options=replace(options, record=RecordOptions(path=record, has_contents=record_contents, has_output=record_output, source="audit")),
        command=command,
        templates=templates,
        feeds=feeds,
        watch_s=watch,
        time_limit_s=time_limit,
        expectation=None if expect is None else Expectation(expect),
        matchers=matchers,
        output_topics=output or (),
        verify=verify or "",
        reset=reset or "",
        jobs=jobs,
        named_faults=names_in(fault or ()),
    )
    report = Report(command, secrets=setup.secrets)
    status = _run(setup, faults, report, lambda line: typer.echo(line, err=STANDARD_OUTPUT in files), is_strict=strict)
    for path, form in files.items():
        write_report("audit", path, form(report))
    if report.error:
        fail("audit", report.secrets.mask(report.error), status)
    raise typer.Exit(status)


def _run(setup: AuditSetup, faults: Sequence[AnyFault], report: Report, say: Callable[[str], None], *, is_strict: bool) -> int:
    """Run the audit and return the exit status. The result for each fault is printed and added to the report."""
    from kafkalab.analysis.masking import masked
    from kafkalab.cluster.errors import HostError
    from kafkalab.common.processes.signals import end_signals, handle_signals
    from kafkalab.runner.runner import cannot_run
    from kafkalab.testing.audit.auditor import audit_cases
    from kafkalab.testing.audit.instances import Interrupted
    from kafkalab.testing.audit.plans import NO_FAULT
    from kafkalab.testing.audit.reports import case_lines, closing_lines, is_folded
    from kafkalab.testing.audit.trial import ResetFailed
    from kafkalab.testing.audit.verdicts import AuditVerdict

    signals: list[int] = []
    interrupted = threading.Event()

    def heard(number: int) -> None:
        signals.append(number)
        interrupted.set()

    runs: Counter[str] = Counter()

    def show_progress(name: str) -> None:
        runs[name] += 1
        repeat = f" (run {runs[name]})" if runs[name] > 1 else ""
        names = [NO_FAULT, *(fault.name for fault in faults)]
        text = f"[{names.index(name) + 1}/{len(names)}] Running {name}{repeat}..."
        typer.secho(text, file=unescaped(sys.stderr), color=sys.stderr.isatty(), dim=True)

    # Suppress node warnings, which would only describe the injected faults again.
    logging.getLogger("kafkalab.engine.events").setLevel(logging.ERROR)
    say(f"Audit of {shlex.join(own_secrets().mask_command(setup.command))}\n")
    cases = audit_cases(setup, faults, interrupted, is_strict=is_strict, on_start=show_progress)
    try:
        with handle_signals(end_signals(), heard), closing(cases):
            for result in cases:
                case = result
                if case.verdict is AuditVerdict.FAILED:
                    selected = faults[0].name if case.name == NO_FAULT else case.name
                    case = replace(case, rerun=rerun_line(sys.argv[2 : -len(setup.command)], setup.command, selected))
                if not is_folded(case, setup.named_faults):
                    say("\n".join(case_lines(masked(case, report.secrets), report.cases)))
                report.cases.append(case)
    except Interrupted:
        report.error = "The audit was interrupted."
        return 128 + signals[0]
    except ResetFailed as e:
        report.error = str(e)
        return EXIT_NOT_AUDITED
    except HostError as e:
        report.error = str(e)
        return EXIT_NO_CLUSTER
    except BrokenPipeError:
        raise  # Let Typer handle a broken pipe by exiting silently.
    except OSError as e:
        report.error = cannot_run(setup.command, e)
        return EXIT_CANNOT_RUN
    say("\n".join(closing_lines(report, setup.named_faults)))
    if (record := setup.options.record) is not None and record.path is not None:
        from kafkalab.analysis.recording.file import path_of_part

        say(f"Recordings: {path_of_part(record.path, '*')}")
    if not any(case.run and case.run.strike for case in report.cases):
        report.error = "No fault was applied, so the application's recovery was not tested."
        return EXIT_NOT_AUDITED
    if report.count(AuditVerdict.FAILED):
        return EXIT_FAILED
    if report.count(AuditVerdict.INCONCLUSIVE):
        report.error = "The result is inconclusive, as explained under no-fault. To check only recovery, use --expect recovery."
        return EXIT_NOT_AUDITED
    return 0


def rerun_line(options: Sequence[str], command: Sequence[str], fault: str) -> str:
    """Build a command line that reruns the audit for a single fault without overwriting the existing reports."""
    words = ["kafkalab", "audit"]
    remaining = iter(options)
    for word in remaining:
        if word in NOT_FOR_RERUNS:
            next(remaining, None)
        elif word != "--" and word.partition("=")[0] not in NOT_FOR_RERUNS:
            words.append(word)
    words += ["--fault", fault, "--", *command]
    return shell_line(*words)

"""Declares the commands: ``kafkalab`` opens the app, ``kafkalab serve`` runs a headless cluster.

Each command imports its modules when it runs, so that ``serve`` does not load Qt.
"""

import os
import sys
from copy import copy
from pathlib import Path
from typing import Annotated

import typer

from kafkalab import __version__
from kafkalab.cli.app_start import open_app
from kafkalab.cli.audit import audit
from kafkalab.cli.cluster_options import EXIT_USAGE, Given, has_cluster_options, read_attachment, read_options, takes_cluster_options
from kafkalab.cli.command_classes import OwnGroup, RootGroup, use_own_classes
from kafkalab.cli.compose_commands import compose_commands
from kafkalab.cli.control import CtlCommand, ctl, ps
from kafkalab.cli.copying import copy_command
from kafkalab.cli.docs import docs
from kafkalab.cli.exec import execute
from kafkalab.cli.exercise import exercise_commands
from kafkalab.cli.help_command import show_help
from kafkalab.cli.imports import long_lived_imports
from kafkalab.cli.kafka_tools import add_tools
from kafkalab.cli.lesson import lesson
from kafkalab.cli.log_level import LogLevel, set_up_log
from kafkalab.cli.open_file import open_file
from kafkalab.cli.record_files import add_record_files
from kafkalab.cli.recording import RecordContents, RecordFile, RecordOutput, check_record_file, with_recording
from kafkalab.cli.run import run as run_command
from kafkalab.cli.up import up
from kafkalab.common.missing_parts import require_window

commands = typer.Typer(
    name="kafkalab",
    cls=RootGroup,
    rich_markup_mode=None,
    add_completion=False,
    # Rich's tracebacks would bypass the escaping of control characters.
    pretty_exceptions_enable=False,
    no_args_is_help=False,
    # Without "color", Typer would delete escape sequences from piped text, where they should be shown escaped.
    context_settings={"help_option_names": ["-h", "--help"], "color": True},
)

Config = Annotated[list[str] | None, typer.Option("--config", metavar="KEY=VALUE", help="Broker config. Can be repeated.")]


@commands.callback(invoke_without_command=True)
def _default(
    context: typer.Context,
    version: Annotated[bool, typer.Option("--version", help="Print the version and exit.")] = False,
) -> None:
    if version:
        typer.echo(f"kafkalab {__version__}")
        raise typer.Exit
    if context.invoked_subcommand is None:
        context.invoke(app)


@commands.command()
@takes_cluster_options
def app(
    given: Given,
    attach: Annotated[
        str | None,
        typer.Option(
            "--attach", metavar="HOST:PORT", help="Address of an existing Kafka cluster to inspect instead of starting a new cluster."
        ),
    ] = None,
    read_only: Annotated[
        bool | None,
        typer.Option(
            "--read-only/--allow-changes",
            help="With --attach: forbid or allow changes. By default, only a running KafkaLab cluster can be changed.",
        ),
    ] = None,
    command_config: Annotated[
        Path | None, typer.Option("--command-config", metavar="FILE", help="With --attach: client properties for TLS and SASL.")
    ] = None,
    reset_window: Annotated[
        bool,
        typer.Option(
            "--reset-window",
            help="Reset the layout and preferences. Saved clusters, filters, templates, formats and built-in clients are kept.",
        ),
    ] = False,
    first_lesson: Annotated[
        str | None,
        typer.Option("--lesson", metavar="NAME|FILE", help="Lesson or puzzle to open. Run kafkalab lesson for a list."),
    ] = None,
    follows_command: Annotated[
        bool, typer.Option("--follow-command", help="With --attach: open the page of the first application, as exec --open does.")
    ] = False,
    log_level: LogLevel = "info",
) -> None:
    """Open the desktop app with the last cluster. If you set cluster options, the cluster is in --data-dir or your user data directory."""
    from kafkalab.cli.log_file import default_log_file, redirect_lost_stderr
    from kafkalab.cluster.saved.library import default_data_dir
    from kafkalab.common.processes.login_shell import note_app_start

    require_window()
    note_app_start()
    log_file = redirect_lost_stderr(default_log_file())
    set_up_log(log_level)
    attaches = attach is not None or read_only is not None or command_config is not None
    options = (
        read_attachment(attach, read_only, given, command_config)
        if attaches
        else read_options("app", given, os.environ, default_folder=default_data_dir())
    )
    if first_lesson is not None:
        _check_lesson(first_lesson)
    raise typer.Exit(
        open_app(
            "app",
            options,
            follows_command=follows_command,
            log_file=log_file,
            resets_window=reset_window,
            lesson=first_lesson,
            reopens_last=not attaches and not has_cluster_options(given, os.environ),
        )
    )


def _check_lesson(name: str) -> None:
    from kafkalab.learn.lessons.catalogue import find_lesson
    from kafkalab.learn.lessons.errors import LessonError
    from kafkalab.learn.puzzles.catalogue import find_puzzle

    if find_puzzle(name) is not None:
        return
    try:
        find_lesson(name).read()
    except (ValueError, LessonError) as error:
        typer.echo(f"kafkalab app: {error}", err=True)
        raise typer.Exit(EXIT_USAGE) from None


@commands.command()
@takes_cluster_options
def serve(
    given: Given,
    orders: Annotated[bool, typer.Option("--commands", help="Read text commands from stdin, such as: isolate 1 2, kill 3, heal.")] = False,
    capture: Annotated[
        bool,
        typer.Option(
            "--capture", help="Start capturing requests at startup. By default, capture starts when the control API is first used."
        ),
    ] = False,
    trace: Annotated[bool, typer.Option("--trace", help="Print one line for each client request and its response.")] = False,
    save_requests: Annotated[
        Path | None, typer.Option(metavar="FILE", help="File (.jsonl or .pcapng) in which to save the most recent client requests on exit.")
    ] = None,
    overwrite: Annotated[bool, typer.Option("--overwrite", help="Overwrite the --save-requests file if it exists.")] = False,
    record: RecordFile = None,
    record_contents: RecordContents = True,
    record_output: RecordOutput = True,
    log_level: LogLevel = "info",
) -> None:
    """Run a headless cluster. SIGTERM or Ctrl+C shuts it down gracefully. Without --data-dir, its data is then deleted."""
    set_up_log(log_level)
    with long_lived_imports():
        from kafkalab.cli.serve import run

    options = with_recording("serve", read_options("serve", given), record, record_contents, has_output=record_output)
    raise typer.Exit(run(options, takes_orders=orders, captures=capture, traces=trace, requests_file=save_requests, overwrite=overwrite))


commands.command(name="open")(open_file)
commands.command(name="exec", context_settings={"allow_interspersed_args": False})(execute)
commands.command(name="run", context_settings={"allow_interspersed_args": False})(run_command)
commands.command(context_settings={"allow_interspersed_args": False})(audit)
commands.command()(up)
commands.add_typer(compose_commands, name="compose")
commands.command()(ps)
commands.command(cls=CtlCommand, context_settings={"ignore_unknown_options": True})(ctl)


@commands.command(name="dump-log", add_help_option=False, context_settings={"allow_extra_args": True, "ignore_unknown_options": True})
def dump_log(context: typer.Context) -> None:
    """Print log and index files, like kafka-dump-log.sh. The files are only read, so the node can keep running."""
    from kafkalab.cli.tools import launch
    from kafkalab.cli.tools.dump_log import OWN_PROGRAM, is_usage_error

    status = launch.run("dump-log", context.args, OWN_PROGRAM)
    # Use a separate exit status for usage errors. Unlike kafka-dump-log.sh, this command reserves status 1 for damaged files.
    raise typer.Exit(EXIT_USAGE if status and is_usage_error(context.args) else status)


@commands.command(name="format")
def format_directories(
    cluster_id: Annotated[str, typer.Option("--cluster-id", "-t", help="Cluster ID. Generate one with kafkalab random-uuid.")],
    config: Annotated[Path, typer.Option("--config", "-c", metavar="FILE", help="The node's server.properties.")],
    standalone: Annotated[bool, typer.Option("--standalone", "-s", help="Make this controller the only initial voter.")] = False,
    no_initial_controllers: Annotated[
        bool, typer.Option("--no-initial-controllers", "-N", help="Format the node without initial voters, to join an existing quorum.")
    ] = False,
    initial_controllers: Annotated[
        str | None,
        typer.Option(
            "--initial-controllers", "-I", metavar="ID@HOST:PORT:DIRECTORY,…", help="Initial voters. Use the same list on all nodes."
        ),
    ] = None,
    ignore_formatted: Annotated[
        bool, typer.Option("--ignore-formatted", "-g", help="Skip directories that are already formatted.")
    ] = False,
    feature: Annotated[
        list[str] | None, typer.Option("--feature", "-f", metavar="FEATURE=LEVEL", help="Kafka feature. Can be repeated.")
    ] = None,
    release_version: Annotated[
        str | None, typer.Option("--release-version", "-r", help="Initial metadata.version (default: latest).")
    ] = None,
    add_scram: Annotated[
        list[str] | None,
        typer.Option("--add-scram", "-S", metavar="MECHANISM=[name=…,password=…]", help="Initial SCRAM credential. Can be repeated."),
    ] = None,
) -> None:
    """Format a node's storage directories, like kafka-storage.sh. Apache Kafka nodes can also use them."""
    from kafkalab.cli.tools.storage.format import FormatOptions, run

    options = FormatOptions(
        cluster_id=cluster_id,
        config=config,
        standalone=standalone,
        no_initial_controllers=no_initial_controllers,
        initial_controllers=initial_controllers,
        ignore_formatted=ignore_formatted,
        features=tuple(feature or ()),
        release_version=release_version,
        scram=tuple(add_scram or ()),
    )
    raise typer.Exit(run(options, tell=typer.echo, complain=lambda text: typer.echo(text, err=True)))


@commands.command(name="random-uuid")
def random_uuid() -> None:
    """Generate a cluster ID or directory ID."""
    from kafkalab.cli.tools.storage.format import random_uuid_text

    typer.echo(random_uuid_text())


@commands.command()
def simulate(
    seeds: Annotated[int, typer.Option(help="Number of consecutive seeds to run, starting at --first.")] = 100,
    minutes: Annotated[float, typer.Option(help="Duration of each run's workload, in simulated minutes.")] = 5.0,
    seed: Annotated[int | None, typer.Option(help="Single seed to run, for example to reproduce a failure.")] = None,
    first: Annotated[int, typer.Option(help="First seed to run.")] = 1,
    trace: Annotated[Path | None, typer.Option(metavar="FILE", help="Output file for the timeline of the first failure.")] = None,
    show: Annotated[Path | None, typer.Option(metavar="FILE", help="Print a timeline that was written by --trace.")] = None,
    faults: Annotated[
        str | None, typer.Option(metavar="KIND,…", help="Fault types to inject (default: a random selection for each seed).")
    ] = None,
    brokers: Annotated[int, typer.Option(help="Number of brokers.")] = 3,
    controllers: Annotated[int, typer.Option(help="Number of KRaft controllers.")] = 3,
    zookeeper: Annotated[
        int, typer.Option(metavar="N", help="Number of ZooKeeper nodes (1, 3 or 5) to use instead of KRaft controllers.")
    ] = 0,
    migration: Annotated[
        str | None,
        typer.Option(
            metavar="forwards|back", help="With --zookeeper: migrate to KRaft while faults are injected, or roll back halfway through."
        ),
    ] = None,
    partitions: Annotated[int, typer.Option(help="Number of partitions to write to.")] = 20,
    config: Config = None,
    wide: Annotated[
        bool,
        typer.Option(
            "--wide/--narrow",
            help="Also test topics with compaction, short retention and unclean leader election. --narrow leaves them out.",
        ),
    ] = True,
    fast: Annotated[bool, typer.Option("--fast", help="Simulate fast mode, in which killed brokers are fenced at once.")] = False,
    group_protocol: Annotated[str, typer.Option(help="Group protocol: classic, consumer, streams or share.")] = "classic",
    transactors: Annotated[
        int | None,
        typer.Option(help="Number of transactional producers (default: with --wide, half of the runs use one to three; otherwise none)."),
    ] = None,
    jobs: Annotated[int, typer.Option(help="Number of parallel processes (0 = one per CPU).")] = 0,
    seconds: Annotated[float, typer.Option(help="Time in seconds after which no new seed is started (0 = no limit).")] = 0.0,
    shrink: Annotated[bool, typer.Option(help="Reduce the first failing seed to a minimal set of faults.")] = True,
    record: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE", help="Output file for a recording of the run. With several seeds, the first failing seed is recorded."
        ),
    ] = None,
) -> None:
    """Run deterministic cluster simulations with random faults, and check for data loss."""
    with long_lived_imports():
        from kafkalab.cli.simulate import run

    check_record_file("simulate", record)
    raise typer.Exit(
        run(
            seeds=seeds,
            minutes=minutes,
            seed=seed,
            first=first,
            trace=trace,
            show=show,
            faults=faults,
            brokers=brokers,
            controllers=controllers,
            partitions=partitions,
            config=tuple(config or ()),
            is_wide=wide,
            is_fast=fast,
            group_protocol=group_protocol,
            transactors=transactors,
            zookeeper=zookeeper,
            migration=migration,
            jobs=jobs,
            seconds=seconds,
            shrinks=shrink,
            record=record,
            say=typer.echo,
        )
    )


@commands.command()
def scenario(
    scenario_id: Annotated[
        str | None, typer.Argument(metavar="[ID]", help="Scenario ID, such as R1, or all. Omit it to list the scenarios.")
    ] = None,
    live: Annotated[bool, typer.Option("--live", help="Run on a real cluster instead of the simulator.")] = False,
    seed: Annotated[int, typer.Option(help="Random seed for the simulator.")] = 1,
    keep: Annotated[bool, typer.Option("--keep", help="Keep the nodes' data directories and print their location.")] = False,
    record: RecordFile = None,
) -> None:
    """Run a well-known Kafka failure scenario step by step, and check that Kafka's guarantees hold."""
    from kafkalab.cli.scenario import run

    check_record_file("scenario", record)
    raise typer.Exit(run(scenario_id, live=live, seed=seed, keep=keep, record=record, say=typer.echo))


commands.command()(lesson)
commands.add_typer(exercise_commands, name="exercise", cls=OwnGroup)
add_record_files(commands)
commands.command(name="copy")(copy_command)
commands.command(name="help")(show_help)
commands.command()(docs)
add_tools(commands)
use_own_classes(commands)


def _single_command_app(names: list[str]) -> typer.Typer:
    """Build the CLI with only the named command, because Typer takes 25 ms to set up all commands. If the name is unknown, include all
    commands.
    """
    narrowed = copy(commands)
    named = [command for command in commands.registered_commands if (command.name or getattr(command.callback, "__name__", "")) in names]
    groups = [group for group in commands.registered_groups if group.name in names]
    if named or groups:
        narrowed.registered_commands = named
        narrowed.registered_groups = groups
    return narrowed


def main() -> None:
    """The entry point of the console script."""
    names = [name for name in sys.argv[1:2] if name != "help"]
    _single_command_app(names)(prog_name="kafkalab")

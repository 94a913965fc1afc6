"""``kafkalab copy``. The plan and the report go to stdout, and progress goes to stderr."""

import shutil
import sys
import time
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from kafkalab.cli.signals import EXIT_STOPPED, stopped_by_signals
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.terminal_output import unescaped
from kafkalab.common.texts import one_line

if TYPE_CHECKING:
    from kafkalab.copy import CopyProgress, CopySide

EXIT_FAILED: Final = 1
_LOG_EVERY_S: Final = 5.0


def copy_command(
    source: Annotated[
        str, typer.Option("--from", metavar="HOST:PORT", help="Source bootstrap servers. The source cluster is never modified.")
    ],
    target: Annotated[str, typer.Option("--to", metavar="HOST:PORT", help="Target bootstrap servers.")],
    from_config: Annotated[Path | None, typer.Option(metavar="FILE", help="The source's client properties for TLS and SASL.")] = None,
    to_config: Annotated[Path | None, typer.Option(metavar="FILE", help="The target's client properties.")] = None,
    from_schema_registry: Annotated[
        str, typer.Option(metavar="URL", help="The source's schema registry. Detected automatically for local KafkaLab clusters.")
    ] = "",
    to_schema_registry: Annotated[
        str, typer.Option(metavar="URL", help="The target's schema registry. Detected automatically for local KafkaLab clusters.")
    ] = "",
    schemas: Annotated[
        bool, typer.Option(help="Copy the topics' subjects and the schemas that the records need, keeping their IDs.")
    ] = True,
    topic: Annotated[
        list[str] | None,
        typer.Option(
            "--topic",
            "-t",
            metavar="NAME,…",
            help="Topics to copy (default: all except service topics such as _schemas); * and ? are wildcards.",
        ),
    ] = None,
    records: Annotated[bool, typer.Option("--records", help="Also copy all records.")] = False,
    last: Annotated[int | None, typer.Option(min=0, metavar="N", help="Copy the last N records of each partition.")] = None,
    since: Annotated[str | None, typer.Option(metavar="TIME", help="Copy records since a time, such as 2h or 2026-03-01 13:50.")] = None,
    groups: Annotated[
        bool,
        typer.Option(
            "--groups", help="Copy the committed offsets of all groups that read the selected topics, translated to the target's offsets."
        ),
    ] = False,
    group: Annotated[
        list[str] | None,
        typer.Option(metavar="NAME", help="Group whose committed offsets are translated and copied to the target. Can be repeated."),
    ] = None,
    acls: Annotated[bool, typer.Option("--acls", help="Copy ACLs. With --topic, only ACLs for the selected topics and groups.")] = False,
    replication_factor: Annotated[
        int | None, typer.Option(min=1, max=2**15 - 1, metavar="N", help="Replication factor of new topics.")
    ] = None,
    config: Annotated[list[str] | None, typer.Option(metavar="KEY=VALUE", help="Topic config for new topics. Can be repeated.")] = None,
    drop_config: Annotated[
        list[str] | None, typer.Option(metavar="KEY,…", help="Topic configs to leave at the target's default; * and ? are wildcards.")
    ] = None,
    into_existing: Annotated[bool, typer.Option("--into-existing", help="Append records to existing target topics.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show the plan and exit.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Run the plan without asking for confirmation.")] = False,
) -> None:
    """Copy topics, and optionally records, schemas, group offsets and ACLs, to another cluster. Run it again to resume a copy."""
    from kafkalab.copy import CopyError, CopyOptions, plan_copy, run_copy
    from kafkalab.engine.common.config import ConfigError
    from kafkalab.engine.common.config.properties import parse_key_value
    from kafkalab.records.times import parse_time

    sides = _side(source, from_config, from_schema_registry, "--from"), _side(target, to_config, to_schema_registry, "--to")
    try:
        options = CopyOptions(
            topics=_names(topic),
            records=records,
            last=last,
            since_ms=None if since is None else parse_time(since, time.time_ns() // 1_000_000),
            groups=["*"] if groups else group or (),
            acls=acls,
            replication_factor=replication_factor,
            into_existing=into_existing,
            config=dict(map(parse_key_value, config or ())),
            drop_config=_names(drop_config),
            schemas=schemas,
        )
    except (ValueError, ConfigError) as error:
        raise typer.BadParameter(str(error)) from None
    try:
        with closing(_CopyMeter()) as meter:
            plan = plan_copy(*sides, options, on_progress=meter.show)
    except CopyError as error:
        typer.echo(f"kafkalab copy: {own_secrets().mask(str(error))}", err=True)
        raise typer.Exit(EXIT_FAILED) from None
    _print(plan.lines())
    if plan.problems or dry_run or not (yes or (sys.stdin.isatty() and typer.confirm("Copy?"))):
        has_problems = bool(plan.problems)
        typer.echo("Nothing was copied." if has_problems or dry_run else "Nothing was copied. Use --yes to run the plan without asking.")
        raise typer.Exit(0 if dry_run and not has_problems else EXIT_FAILED)
    with closing(_CopyMeter()) as meter, stopped_by_signals() as cancel:
        report = run_copy(plan, meter.show, cancel)
    _print(["", *report.lines()])
    raise typer.Exit(0 if not report.problems else EXIT_STOPPED if cancel.is_set() else EXIT_FAILED)


def _names(values: list[str] | None) -> list[str]:
    return [name.strip() for names in values or () for name in names.split(",")]


def _side(address: str, properties: Path | None, registry_url: str, flag: str) -> CopySide:
    from kafkalab.cli.lab_registry import registry_of
    from kafkalab.client.security import ClientSecurity
    from kafkalab.cluster.errors import HostError
    from kafkalab.cluster.saved.library import bootstrap_address
    from kafkalab.copy import CopySide
    from kafkalab.copy.sides import registry_address
    from kafkalab.engine.common.config import ConfigError
    from kafkalab.records.formats import FormatError

    try:
        bootstrap, file = bootstrap_address(address, has_properties=properties is not None), str(properties or "")
        registry = registry_address(registry_url, file) if registry_url else registry_of(bootstrap)
        return CopySide(bootstrap, ClientSecurity.of_file(file), registry)
    except FormatError as error:
        raise typer.BadParameter(str(error), param_hint=f"{flag}-schema-registry") from None
    except (ConfigError, HostError) as error:
        raise typer.BadParameter(str(error), param_hint=flag if isinstance(error, HostError) else f"{flag}-config") from None


def _print(lines: Iterable[str]) -> None:
    for line in lines:
        typer.echo(one_line(line))


class _CopyMeter:
    """Shows copy progress. On a terminal, a single line is updated in place. Otherwise, a new line is printed every few seconds and
    whenever the stage changes.
    """

    def __init__(self) -> None:
        self._width, self._stage, self._due_s = 0, "", 0.0

    def show(self, progress: CopyProgress) -> None:
        text = one_line(str(progress))
        if sys.stderr.isatty():
            text = text[: shutil.get_terminal_size().columns - 1]
            _redraw(f"{text:{self._width}}")
            self._width = len(text)
        elif progress.stage != self._stage or time.monotonic() >= self._due_s:
            self._stage, self._due_s = progress.stage, time.monotonic() + _LOG_EVERY_S
            typer.echo(text, err=True)

    def close(self) -> None:
        if self._width:
            _redraw(" " * self._width)
            _redraw("")


def _redraw(line: str) -> None:
    unescaped(sys.stderr).write("\r")
    typer.echo(line, nl=False, err=True)

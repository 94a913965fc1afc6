"""``kafkalab copy``. Plan and report go to standard output, and progress to standard error."""

from __future__ import annotations

import shutil
import sys
import time
from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from kafkalab.cli.signals import EXIT_STOPPED, stopped_by_signals
from kafkalab.engine.common.texts import one_line

if TYPE_CHECKING:
    from kafkalab.copy import CopyProgress, CopySide

EXIT_FAILED: Final = 1
_LOG_EVERY_S: Final = 5.0


def copy_command(
    source: Annotated[str, typer.Option("--from", metavar="HOST:PORT", help="Brokers of the source, where nothing is changed.")],
    target: Annotated[str, typer.Option("--to", metavar="HOST:PORT", help="Brokers of the target.")],
    from_config: Annotated[Path | None, typer.Option(metavar="FILE", help="The source's client properties for TLS and SASL.")] = None,
    to_config: Annotated[Path | None, typer.Option(metavar="FILE", help="The target's client properties.")] = None,
    topic: Annotated[
        list[str] | None, typer.Option("--topic", "-t", metavar="NAME,…", help="These topics instead of all; * and ? are wildcards.")
    ] = None,
    records: Annotated[bool, typer.Option("--records", help="Copy all records too.")] = False,
    last: Annotated[int | None, typer.Option(min=0, metavar="N", help="Copy the last N records of each partition.")] = None,
    since: Annotated[str | None, typer.Option(metavar="TIME", help="Copy the records since a time, like 2h or 2026-03-01 13:50.")] = None,
    groups: Annotated[bool, typer.Option("--groups", help="Translate the offsets of all groups in these topics.")] = False,
    group: Annotated[list[str] | None, typer.Option(metavar="NAME", help="Translate this group's offsets; may be repeated.")] = None,
    acls: Annotated[bool, typer.Option("--acls", help="Copy ACLs: with --topic, those for the chosen topics and groups.")] = False,
    replication_factor: Annotated[int | None, typer.Option(min=1, max=2**15 - 1, metavar="N", help="For all new topics.")] = None,
    into_existing: Annotated[bool, typer.Option("--into-existing", help="Append records to topics that the target has.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show the plan, and end.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Carry out the plan without asking.")] = False,
) -> None:
    """Copy topics, and on request records, offsets and ACLs, to another cluster. The same command continues an interrupted copy."""
    from kafkalab.copy import CopyError, CopyWish, plan_copy, run_copy
    from kafkalab.records.times import parse_time

    sides = _side(source, from_config, "--from"), _side(target, to_config, "--to")
    topics = [name.strip() for names in topic or () for name in names.split(",")]
    try:
        wish = CopyWish(
            topics=topics,
            records=records,
            last=last,
            since_ms=None if since is None else parse_time(since, time.time_ns() // 1_000_000),
            groups=["*"] if groups else group or (),
            acls=acls,
            replication_factor=replication_factor,
            into_existing=into_existing,
        )
    except ValueError as error:
        raise typer.BadParameter(str(error)) from None
    try:
        plan = plan_copy(*sides, wish)
    except CopyError as error:
        typer.echo(f"kafkalab copy: {one_line(str(error))}", err=True)
        raise typer.Exit(EXIT_FAILED) from None
    _print(plan.lines())
    if plan.problems or dry_run or not (yes or (sys.stdin.isatty() and typer.confirm("Copy?"))):
        is_refused = bool(plan.problems)
        typer.echo("Nothing was copied." if is_refused or dry_run else "Nothing was copied. --yes carries out the plan without asking.")
        raise typer.Exit(0 if dry_run and not is_refused else EXIT_FAILED)
    meter = _CopyMeter()
    with stopped_by_signals() as cancel:
        report = run_copy(plan, meter.show, cancel)
    meter.end()
    _print(["", *report.lines()])
    raise typer.Exit(0 if not report.problems else EXIT_STOPPED if cancel.is_set() else EXIT_FAILED)


def _side(address: str, properties: Path | None, flag: str) -> CopySide:
    from kafkalab.copy import CopySide
    from kafkalab.engine.client.security import ClientSecurity
    from kafkalab.engine.cluster.errors import HostError
    from kafkalab.engine.cluster.saved.library import bootstrap_address
    from kafkalab.engine.common.config import ConfigError

    try:
        return CopySide(bootstrap_address(address, has_properties=properties is not None), ClientSecurity.of_file(str(properties or "")))
    except (ConfigError, HostError) as error:
        raise typer.BadParameter(str(error), param_hint=flag if isinstance(error, HostError) else f"{flag}-config") from None


def _print(lines: Iterable[str]) -> None:
    for line in lines:
        typer.echo(one_line(line))


class _CopyMeter:
    """One line that is overwritten on a terminal. A log gets a line for each stage, and then one every few seconds."""

    def __init__(self) -> None:
        self._width, self._stage, self._due_s = 0, "", 0.0

    def show(self, progress: CopyProgress) -> None:
        text = one_line(str(progress))
        if sys.stderr.isatty():
            text = text[: shutil.get_terminal_size().columns - 1]
            typer.echo(f"\r{text:{self._width}}", nl=False, err=True)
            self._width = len(text)
        elif progress.stage != self._stage or time.monotonic() >= self._due_s:
            self._stage, self._due_s = progress.stage, time.monotonic() + _LOG_EVERY_S
            typer.echo(text, err=True)

    def end(self) -> None:
        if self._width:
            typer.echo(f"\r{'':{self._width}}\r", nl=False, err=True)

"""``kafkalab simulate``: for each seed, runs a simulated cluster and injects faults.

The exit status is 1 if a run failed. A run depends only on its seed and the options, not on the machine.
"""

import gc
import math
import multiprocessing
import os
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from kafkalab.analysis.recording.file import open_command_line
from kafkalab.client.config_providers import is_provider_setting
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.loggers import SILENT, set_cluster_log_level, silent_cluster
from kafkalab.cluster.plan.ensemble import EnsembleOptions
from kafkalab.cluster.plan.layout import roles_of_nodes
from kafkalab.cluster.plan.settings import ensemble_settings, node_settings
from kafkalab.common.processes.collector import collect_rarely
from kafkalab.common.texts import counted
from kafkalab.engine.common.config import ConfigError, parse_key_value
from kafkalab.engine.zookeeper.ensemble.server.settings import ZooKeeperSettings
from kafkalab.simulator.faults.nemesis import KINDS
from kafkalab.simulator.faults.wide import WIDE_KINDS
from kafkalab.simulator.run import MEMBER_KINDS, RunOutcomes, RunSettings, run_seed
from kafkalab.simulator.shrink import shrink
from kafkalab.simulator.timeline import TimelineError, lines, read_timeline, write_timeline
from kafkalab.simulator.zookeeper.faults import ZOOKEEPER_KINDS
from kafkalab.simulator.zookeeper.load import MIGRATIONS

EXIT_OK: Final = 0
EXIT_WRONG: Final = 1
EXIT_USAGE: Final = 2
GROUP_PROTOCOLS: Final = tuple(MEMBER_KINDS)
ALL_KINDS: Final = (*KINDS, *WIDE_KINDS, *ZOOKEEPER_KINDS)
PROGRESS_S: Final = 10.0
DETAIL_LENGTH_MAX: Final = 1_000

Say = Callable[[str], None]


@dataclass(frozen=True, slots=True, kw_only=True)
class SimulateOptions:
    """The command-line options of ``kafkalab simulate``."""

    first_seed: int
    seeds: int
    settings: RunSettings
    jobs: int = 0
    """The number of processes; 0 means one per CPU."""
    seconds_max: float = 0.0
    """No new simulation is started after this many seconds. 0 means no limit."""
    trace: Path | None = None
    shrinks: bool = True
    record: Path | None = None


@dataclass(slots=True)
class _Totals:
    seeds: int = 0
    virtual_ms: float = 0.0
    steps: int = 0
    failovers: int = 0
    kills: int = 0
    acknowledged: int = 0
    lost_lawfully: int = 0
    zookeeper_writes: int = 0
    wrong: int = 0

    def add(self, outcomes: RunOutcomes) -> None:
        self.seeds += 1
        self.virtual_ms += outcomes.virtual_ms
        self.steps += outcomes.steps
        self.failovers += outcomes.failovers
        self.kills += outcomes.kills
        self.acknowledged += outcomes.acknowledged
        self.lost_lawfully += outcomes.lost_lawfully
        self.zookeeper_writes += outcomes.zookeeper_writes
        self.wrong += not outcomes.is_right

    def line(self, wall_s: float) -> str:
        writes = f"{counted(self.zookeeper_writes, 'write')} acknowledged by ZooKeeper, " if self.zookeeper_writes else ""
        return (
            f"{counted(self.seeds, 'seed')}, {self.wrong} failed; {self.virtual_ms / 60000:.1f} minutes in {wall_s:.1f} s "
            f"({self.virtual_ms / 1000 / max(wall_s, 1e-09):.0f}x real time); {counted(self.kills, 'node')} killed, "
            f"{counted(self.failovers, 'partition')} failed over, {counted(self.acknowledged, 'record')} acknowledged, "
            f"{self.lost_lawfully} of them lost where Kafka permits it, {writes}{self.steps} steps"
        )


def run(
    *,
    seeds: int,
    minutes: float,
    seed: int | None,
    first: int,
    trace: Path | None,
    show: Path | None,
    faults: str | None,
    brokers: int,
    controllers: int,
    partitions: int,
    config: tuple[str, ...],
    is_wide: bool = True,
    is_fast: bool = False,
    group_protocol: str = "classic",
    transactors: int | None = None,
    zookeeper: int = 0,
    migration: str | None = None,
    jobs: int,
    seconds: float,
    shrinks: bool,
    record: Path | None = None,
    say: Say,
) -> int:
    """Run the command and return the exit status."""
    try:
        if show is not None:
            return show_timeline(show, say)
        roles_of_nodes(brokers, controllers, combined=False)
        _check_numbers(seeds=seeds, minutes=minutes, partitions=partitions, jobs=jobs, seconds=seconds, transactors=transactors or 0)
        if trace is not None:
            _check_writable(trace)
        kinds = tuple(kind for kind in (faults or "").split(",") if kind)
        _check_zookeeper(zookeeper, migration, kinds, group_protocol)
        unknown = [kind for kind in kinds if kind not in ALL_KINDS]
        if unknown:
            say(f"Unknown fault {unknown[0]!r}. Valid faults: {', '.join(ALL_KINDS)}.")
            return EXIT_USAGE
        if group_protocol not in GROUP_PROTOCOLS:
            say(f"Unknown group protocol {group_protocol!r}. Valid protocols: {', '.join(GROUP_PROTOCOLS)}.")
            return EXIT_USAGE
        settings = RunSettings(
            minutes=minutes,
            brokers=brokers,
            controllers=controllers,
            partitions=partitions,
            kinds=kinds,
            is_wide=is_wide,
            is_fast=is_fast,
            group_protocol=group_protocol,
            transactors=transactors,
            config=_checked(dict(map(parse_key_value, config)), brokers, on_zookeeper=bool(zookeeper)),
            zookeeper=zookeeper,
            migration=migration or "",
        )
    except OSError as e:
        say(f"{e.filename}: {e.strerror or e}")
        return EXIT_USAGE
    except (ConfigError, HostError, TimelineError, ValueError) as e:
        say(str(e))
        return EXIT_USAGE
    return simulate(
        SimulateOptions(
            first_seed=first if seed is None else seed,
            seeds=seeds if seed is None else 1,
            settings=settings,
            jobs=jobs,
            seconds_max=seconds,
            trace=trace,
            shrinks=shrinks,
            record=record,
        ),
        say,
    )


# The timeline already contains the relevant events, and logging thousands of lines would slow down the runs.
@silent_cluster()
def simulate(options: SimulateOptions, say: Say) -> int:
    """Run a simulation for each seed, report failures, and return the exit status."""
    started_s = told_s = time.monotonic()
    totals = _Totals()
    for outcomes in _run_all(options):
        totals.add(outcomes)
        if not outcomes.is_right:
            _report_failure(outcomes, options, say, is_first=totals.wrong == 1)
        elif options.seeds == 1:
            say(_format_timeline(outcomes))
            if options.trace is not None:
                write_timeline(options.trace, outcomes, options.settings)
        if options.record is not None and options.seeds > 1 and not outcomes.is_right and totals.wrong == 1:
            # Rerun this seed with recording enabled. Simulations are deterministic, so there is no need to record each one up front.
            _run_one((outcomes.seed, options.settings), options.record)
        now_s = time.monotonic()
        if now_s - told_s >= PROGRESS_S:
            told_s = now_s
            say(totals.line(now_s - started_s))
    say(totals.line(time.monotonic() - started_s))
    if options.record is not None:
        is_recorded = totals.wrong or totals.seeds == options.seeds == 1
        say(
            f"recording: {open_command_line(options.record)}"
            if is_recorded
            else "No seed failed, so nothing was recorded. Use --seed N to record a specific seed."
        )
    return EXIT_WRONG if totals.wrong else EXIT_OK


def show_timeline(path: Path, say: Say) -> int:
    """Print a timeline from a file."""
    for line in lines(read_timeline(path)):
        say(line)
    return EXIT_OK


def _check_numbers(*, seeds: int, minutes: float, partitions: int, jobs: int, seconds: float, transactors: int) -> None:
    """Validate the numeric options.

    :raises ValueError: if a number is out of range.
    """
    lowest = {
        "seeds": (seeds, 1),
        "partitions": (partitions, 1),
        "jobs": (jobs, 0),
        "seconds": (seconds, 0),
        "transactors": (transactors, 0),
    }
    for name, (value, low) in lowest.items():
        if not low <= value < math.inf:
            raise ValueError(f"--{name} must be at least {low}, not {value:g}.")
    if not 0 < minutes < math.inf:
        raise ValueError(f"--minutes must be greater than 0, not {minutes:g}.")


def _check_zookeeper(servers: int, migration: str | None, kinds: tuple[str, ...], group_protocol: str) -> None:
    """Validate the ZooKeeper-related options.

    :raises HostError: if the ensemble size is invalid.
    :raises ValueError: if an option is not supported in the selected mode.
    """
    EnsembleOptions(servers).check(combined=False)
    if migration is not None and migration not in MIGRATIONS:
        raise ValueError(f"Unknown migration {migration!r}. Valid values: {', '.join(MIGRATIONS)}.")
    needing = ["--migration"] if migration else [f"The fault {kind}" for kind in kinds if kind in ZOOKEEPER_KINDS]
    if needing and not servers:
        raise ValueError(f"{needing[0]} requires ZooKeeper: add --zookeeper 1, 3 or 5.")
    if servers and group_protocol in GROUP_PROTOCOLS[1:]:
        raise ValueError("ZooKeeper mode supports only the classic group protocol.")


def _check_writable(path: Path) -> None:
    """Check that the timeline file is writable before starting the simulations, which take a long time.

    :raises OSError: if the file cannot be written.
    """
    is_new = not path.exists() and not path.is_symlink()
    with path.open("ab"):
        pass
    if is_new:
        path.unlink()


def _checked(config: dict[str, str], brokers: int, *, on_zookeeper: bool) -> dict[str, str]:
    """Validate the node configs and return them.

    :raises ConfigError: when a config is unknown or invalid.
    """
    for key in filter(is_provider_setting, config):
        raise ConfigError(
            key, None, f"{key} cannot be set: config providers are not supported in simulations. Specify the values directly."
        )
    node_settings(config, brokers, on_zookeeper=on_zookeeper)
    ZooKeeperSettings.parse(ensemble_settings(config))
    return config


def _run_all(options: SimulateOptions) -> Iterator[RunOutcomes]:
    jobs = min(options.seeds, options.jobs or os.cpu_count() or 1)
    seeds = range(options.first_seed, options.first_seed + options.seeds)
    due_s = time.monotonic() + options.seconds_max if options.seconds_max else float("inf")
    if jobs == 1:
        for seed in seeds:
            if time.monotonic() >= due_s:
                return
            yield _run_one((seed, options.settings), options.record if options.seeds == 1 else None)
        return

    def asked() -> Iterator[tuple[int, RunSettings]]:
        for seed in seeds:
            if time.monotonic() >= due_s:
                return
            yield seed, options.settings

    context = multiprocessing.get_context("spawn")
    with context.Pool(jobs, initializer=_init_worker) as pool:
        if options.seconds_max:
            # Submit the seeds gradually. imap_unordered would consume all seeds immediately and bypass the time limit.
            todo = asked()
            under_way = [pool.apply_async(_run_one, (task,)) for _, task in zip(range(2 * jobs), todo, strict=False)]
            while under_way:
                outcomes = under_way.pop(0).get()
                if (task := next(todo, None)) is not None:
                    under_way.append(pool.apply_async(_run_one, (task,)))
                yield outcomes
        else:
            yield from pool.imap_unordered(_run_one, asked())


def _init_worker() -> None:
    # Imported modules are never freed, so the garbage collector does not need to scan them after each simulation.
    collect_rarely()
    set_cluster_log_level(SILENT)
    threading.Thread(target=_exit_with_parent, name="kafkalab-parent", daemon=True).start()


def _exit_with_parent() -> None:
    """Exit when the parent dies. Otherwise, orphaned workers would keep every core busy until they finished their simulations."""
    if (parent := multiprocessing.parent_process()) is not None:
        parent.join()
        os._exit(EXIT_WRONG)


def _run_one(task: tuple[int, RunSettings], record: Path | None = None) -> RunOutcomes:
    seed, settings = task
    outcomes = run_seed(seed, settings, record=record)
    if outcomes.is_right:
        # If the simulation passed, keep only its last event. The other events are not used, and sending them to the parent process takes
        # time.
        outcomes.events = outcomes.events[-1:]
    if outcomes.failure is not None:
        outcomes.failure.__cause__ = None
        outcomes.failure.__traceback__ = None
    gc.collect()
    return outcomes


def _report_failure(outcomes: RunOutcomes, options: SimulateOptions, say: Say, *, is_first: bool) -> None:
    say(f"seed {outcomes.seed} failed: {outcomes.detail[:DETAIL_LENGTH_MAX]}")
    say(f"  to reproduce: kafkalab simulate --seed {outcomes.seed} {_format_options(options.settings)}".rstrip())
    if not is_first or not options.shrinks:
        if options.trace is not None and is_first:
            write_timeline(options.trace, outcomes, options.settings)
        return
    smallest = shrink(outcomes, options.settings, tell=lambda what: say(f"  {what}"), run=run_seed)
    say("  minimal set of faults:")
    for episode in smallest.episodes:
        say(f"    {episode}")
    if options.trace is not None:
        write_timeline(options.trace, smallest, options.settings)
        say(f"  its timeline is in {options.trace}: kafkalab simulate --show {options.trace}")


def _format_timeline(outcomes: RunOutcomes) -> str:
    notes = [f"{at_ms:12.3f} {what}" for at_ms, what in outcomes.notes]
    return "\n".join([*notes, f"seed {outcomes.seed}: passed; {outcomes.sent} records sent, {outcomes.read} read"])


def _format_options(settings: RunSettings) -> str:
    standard = RunSettings()
    said = [f"--minutes {settings.minutes:g}"]
    for name in ("brokers", "controllers", "partitions", "zookeeper", "migration"):
        if getattr(settings, name) != getattr(standard, name):
            said.append(f"--{name} {getattr(settings, name)}")
    if not settings.is_wide:
        said.append("--narrow")
    if settings.is_fast:
        said.append("--fast")
    if settings.group_protocol != standard.group_protocol:
        said.append(f"--group-protocol {settings.group_protocol}")
    if settings.transactors is not None:
        said.append(f"--transactors {settings.transactors}")
    if settings.kinds:
        said.append(f"--faults {','.join(settings.kinds)}")
    said += [f"--config {key}={value}" for key, value in settings.config.items()]
    return " ".join(said)

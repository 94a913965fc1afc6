"""Reads and writes timeline files. A timeline file records how a simulation run failed, which faults were injected, and which events the
nodes emitted.

The file contains one JSON object with the keys ``seed``, ``settings``, ``verdict``, ``detail``, ``episodes``, ``notes`` and ``events``.
Each event has two timestamps: ``at_ms`` comes from the node's wall clock, and ``time_ms`` is the simulated time that has elapsed since the
start of the run.
"""

import dataclasses
import json
import uuid
from collections import ChainMap
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final, NamedTuple

from kafkalab.analysis.telemetry import ledger, membership
from kafkalab.common.text_files import decode_text
from kafkalab.engine.telemetry import elections, migration, rules, zookeeper
from kafkalab.engine.telemetry import events as event_types
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped
from kafkalab.simulator.faults.nemesis import Episode
from kafkalab.simulator.run import RunOutcomes, RunSettings

FORMAT: Final = "kafkalab-timeline"
VERSION: Final = 1


class TimelineError(Exception):
    """A file is not a valid timeline. The message gives the reason."""


class RecordedRun(NamedTuple):
    """The content of a timeline file."""

    seed: int
    settings: RunSettings
    verdict: str
    detail: str
    episodes: list[Episode]
    notes: list[tuple[float, str]]
    events: list[tuple[float, Event]]


def write_timeline(path: Path, outcomes: RunOutcomes, settings: RunSettings) -> None:
    """Write a simulation's timeline to a file.

    :raises OSError: if the file cannot be written.
    """
    content = {
        "format": FORMAT,
        "version": VERSION,
        "seed": outcomes.seed,
        "settings": dataclasses.asdict(settings),
        "verdict": outcomes.verdict,
        "detail": outcomes.detail,
        "virtual_ms": round(outcomes.virtual_ms, 3),
        "digest": outcomes.digest,
        "episodes": [episode.as_json() for episode in outcomes.episodes],
        "notes": [{"time_ms": round(at_ms, 3), "what": what} for at_ms, what in outcomes.notes],
        "events": [
            {"time_ms": round(timed.at_ms, 3), "event": type(timed.event).__name__, **_to_json(dataclasses.asdict(timed.event))}
            for timed in outcomes.events
        ],
    }
    path.write_text(json.dumps(content, indent=1) + "\n", encoding="utf-8")


def read_timeline(path: Path) -> RecordedRun:
    """Read a recorded simulation from a timeline file.

    :raises TimelineError: if the file is not a valid timeline.
    :raises OSError: if the file cannot be read.
    """
    try:
        content = json.loads(decode_text(path.read_bytes()))
        if content["format"] != FORMAT or content["version"] != VERSION:
            raise TimelineError(
                f"{path} has the format {content['format']} version {content['version']}; only {FORMAT} version {VERSION} is supported"
            )
        settings = dict(content["settings"])
        settings["kinds"] = tuple(settings["kinds"])
        return RecordedRun(
            seed=int(content["seed"]),
            settings=RunSettings(**settings),
            verdict=str(content["verdict"]),
            detail=str(content["detail"]),
            episodes=[Episode(**{**episode, "nodes": tuple(episode["nodes"])}) for episode in content["episodes"]],
            notes=[(float(note["time_ms"]), str(note["what"])) for note in content["notes"]],
            events=[(float(entry["time_ms"]), _event(entry)) for entry in content["events"]],
        )
    except (ValueError, KeyError, TypeError, RecursionError) as e:
        raise TimelineError(f"{path} is not a simulation timeline: {type(e).__name__} {e}") from None


def lines(timeline: RecordedRun) -> Iterator[str]:
    """Format the timeline as lines of text. Faults are interleaved with the events and marked with ``>``."""
    entries: list[tuple[float, int, str]] = [(at_ms, 0, f"> {what}") for at_ms, what in timeline.notes]
    entries += [(at_ms, 1, _format_event(event)) for at_ms, event in timeline.events]
    for at_ms, _, what in sorted(entries, key=lambda entry: entry[:2]):
        yield f"{at_ms:12.3f} {what}"
    yield f"seed {timeline.seed}: {timeline.detail or 'no failure'}"


def _format_event(event: Event) -> str:
    fields = {key: value for key, value in dataclasses.asdict(event).items() if key not in ("at_ms", "node_id")}
    told = " ".join(f"{key}={value}" for key, value in fields.items() if value not in ("", None, ()))
    return f"  node {event.node_id} {type(event).__name__} {told}"


def _event(entry: dict[str, Any]) -> Event:
    fields = {key: _to_tuples(value) for key, value in entry.items() if key not in ("event", "time_ms")}
    if entry["event"] == RebalanceStepped.__name__:
        fields["members"] = tuple(MemberStep(*member) for member in fields["members"])
        return RebalanceStepped(**fields)
    modules = (event_types, elections, ledger, membership, migration, rules, zookeeper)
    kind = ChainMap(*map(vars, modules)).get(str(entry["event"]))
    if not isinstance(kind, type) or not issubclass(kind, Event):
        raise ValueError(f"unknown event {entry['event']}")
    return kind(**fields)


def _to_json(value: Any) -> Any:
    """Convert a value to a JSON-serializable form."""
    if isinstance(value, dict):
        return {str(key): _to_json(item) for key, item in value.items()}
    if isinstance(value, (list, tuple, set, frozenset)):
        return [_to_json(item) for item in (sorted(value) if isinstance(value, (set, frozenset)) else value)]
    if isinstance(value, (str, int, float, bool)) or value is None:
        return value
    return str(value) if isinstance(value, (uuid.UUID, Path)) else repr(value)


def _to_tuples(value: Any) -> Any:
    return tuple(map(_to_tuples, value)) if isinstance(value, list) else value

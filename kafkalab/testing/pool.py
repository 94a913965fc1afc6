"""A per-process pool of test clusters, keyed by their options."""

import inspect
from collections.abc import Mapping
from typing import Any, Final

from kafkalab.cluster.new_topics import parse_topic
from kafkalab.lab.api import Lab
from kafkalab.testing.defaults import TEST_SETTINGS
from kafkalab.testing.reusable_lab import ReusableLab

Options = Mapping[str, Any]
"""The keyword arguments for :class:`kafkalab.Lab`, plus ``topics``."""

IDLE_MAX: Final = 3
"""The maximum number of idle clusters to keep, one per set of options. Each holds threads and open files."""


def start_lab(options: Options, *, is_recorded: bool = False) -> ReusableLab:
    """Start a new cluster.

    :param is_recorded: see :meth:`ReusableLab.prepare`.
    :raises ValueError: when an option is unknown.
    """
    known = [*inspect.signature(Lab).parameters, "topics"]
    for name in sorted(options.keys() - known):
        raise ValueError(f"Unknown option {name!r}. The options are {', '.join(known)} and fresh.")
    # Configs given to Lab would override those in a Compose file.
    defaults = {} if options.get("compose") else TEST_SETTINGS
    arguments = {**options, "config": {**defaults, **options.get("config", {})}}
    given = arguments.pop("topics", ())
    if isinstance(given, Mapping):
        given = [f"{name}:{partitions}" for name, partitions in given.items()]
    on_zookeeper = bool(options.get("zookeeper"))
    topics = [parse_topic(text, on_zookeeper=on_zookeeper) for text in (given.split() if isinstance(given, str) else given)]
    lab = ReusableLab(**arguments)
    lab.prepare(topics, is_recorded=is_recorded)
    return lab


class LabPool:
    """Caches the most recently used clusters."""

    def __init__(self, *, is_recorded: bool = False) -> None:
        self._is_recorded = is_recorded
        self._idle: list[tuple[Options, ReusableLab]] = []

    def take(self, options: Options) -> ReusableLab:
        """Take a clean cluster from the pool.

        The pool resets a cluster when a test acquires it, not when a test releases it. At release time, other fixtures may still have open
        clients.
        """
        for entry in [entry for entry in self._idle if entry[0] == options]:
            lab = entry[1]
            is_clean = lab.reset()
            self._idle.remove(entry)
            if is_clean:
                return lab
            discard(lab)
        return start_lab(options, is_recorded=self._is_recorded)

    def give_back(self, options: Options, lab: ReusableLab) -> None:
        """Return a cluster to the pool for the next test that uses the same options."""
        self._idle.append((options, lab))
        if len(self._idle) > IDLE_MAX:
            discard(self._idle.pop(0)[1])

    def close(self) -> None:
        """Stop all clusters."""
        while self._idle:
            discard(self._idle.pop()[1])


def discard(lab: Lab) -> None:
    """Stop a cluster whose data is temporary. Controlled shutdown is skipped, because it is unnecessary and faults could delay it."""
    lab.kill_all()
    lab.close()

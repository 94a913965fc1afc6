"""Runs the instances of one service, and reads what they report about themselves.

Every program in ``services`` follows the same contract:

- It reads ``BOOTSTRAP_SERVERS``, ``SERVICE`` and ``MODE`` from the environment.
- It consumes JSON from ``SERVICE-orders`` in the group ``SERVICE``, and writes to ``SERVICE-invoices``, with its library's defaults.
- It prints ``processed ID`` for each order. In the modes ``hang`` and ``stops``, an unusual order makes it print ``hanging`` or
  ``stopping`` and do so. The modes ``crash`` and ``rejected`` need no code: an order is not JSON, or the output topic has a small limit.
- In the mode ``dead-letters``, which only the Spring and Streams services have, an unusual order fails until the file ``fixed`` exists.
- In the mode ``partition-hangs``, an unusual order makes it print ``hanging`` and process no more orders of that partition.
- In the mode ``exactly-once``, which only the Streams service has, it uses transactions.
- ``handles-errors`` writes no invoices, and has modes of its own, which its source describes.
- The mode ``first-hang`` reaches the program as ``hang``. Its very first order is the unusual one.
- If it does not stay in a group, it prints ``ready`` when it has started. A tool, for which no order waits, prints ``finished a task``
  whenever it has. See ``habits.py``.
- It closes its clients and exits when its standard input ends.
"""

import os
import re
import shutil
import subprocess
import sys
from abc import ABC, abstractmethod
from contextlib import suppress
from pathlib import Path

import psutil

from kafkalab import Lab
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from tests.conformance.status.builds import build, program, toolchain_of
from tests.conformance.status.habits import habits_of


class Service(ABC):
    writes_invoices = True

    def __init__(self, lab: Lab, library: str, mode: str, name: str = "") -> None:
        self._lab = lab
        self.library, self.mode = library, mode
        self.habits = habits_of(library)
        self.name = name or f"{library}-{mode}"
        self.orders, self.invoices = f"{self.name}-orders", f"{self.name}-invoices"

    @property
    def group(self) -> str:
        return self.name

    def is_described_by(self, summary: ApplicationSummary) -> bool:
        return self.name in summary.name

    @property
    def has_exited_instance(self) -> bool:
        return self.exit_status is not None

    @property
    def finished_tasks(self) -> int:
        return self.output.count("finished a task")

    @abstractmethod
    def start_instance(self) -> None: ...

    @abstractmethod
    def close_last_instance(self) -> None: ...

    @abstractmethod
    def kill(self) -> None: ...

    @property
    @abstractmethod
    def has_closed_last_instance(self) -> bool: ...

    @property
    @abstractmethod
    def exit_status(self) -> int | None:
        """The exit status of the first instance, or of the one that has replaced it. None while it runs."""

    @property
    @abstractmethod
    def output(self) -> str: ...

    @property
    @abstractmethod
    def processed(self) -> set[int]: ...


class Program(Service):
    """Each instance is a process.

    :param uses_runner: start it with ``kafkalab run --stacks``.
    """

    def __init__(
        self, lab: Lab, library: str, mode: str, parent: Path, *, proxy: str = "", name: str = "", uses_runner: bool = False
    ) -> None:
        super().__init__(lab, library, mode, name)
        self._uses_runner = uses_runner
        self._pids: set[str] = set()
        self._restarts = 0
        self._servers = proxy or lab.bootstrap_servers
        self.instances: list[subprocess.Popen[bytes]] = []
        self._toolchain = toolchain_of(library)
        self._build = build(library)
        self._directory = parent / self.name
        self._directory.mkdir()
        self._program = self._directory / self._toolchain.installed_as.format(name=self.name)
        shutil.copy(program(library), self._program)

    def is_described_by(self, summary: ApplicationSummary) -> bool:
        if self.habits.is_hidden:
            return self.group in summary.groups
        if self._toolchain.connects_from_child:
            self._pids.update(str(child.pid) for child in self._children())
        # An application can be named after its launcher, such as pytest.
        is_named = re.search(rf"(?<![\w-]){self.name}", summary.name) is not None
        return is_named or any(instance.id in self._pids for instance in summary.instances)

    def _children(self) -> list[psutil.Process]:
        running = [instance for instance in self.instances if instance.poll() is None]
        return [child for instance in running for child in psutil.Process(instance.pid).children(recursive=True)]

    @property
    def has_exited_instance(self) -> bool:
        # A runner outlives its program for a moment.
        has_lost_program = self._uses_runner and not self._children() and bool(self.processed)
        return has_lost_program or any(instance.poll() is not None for instance in self.instances)

    def start_instance(self) -> None:
        scratch = self._directory / f"instance-{len(self.instances)}"
        scratch.mkdir()
        variables = {**os.environ, "BOOTSTRAP_SERVERS": self._servers, "SERVICE": self.name, "MODE": self.mode.removeprefix("first-")}
        if self._toolchain.search_path is not None:
            variable, directory = self._toolchain.search_path
            variables[variable] = str(self._build / directory)
        command = [*(word.replace("{scratch}", str(scratch)) for word in self._toolchain.launcher), str(self._program)]
        if self._uses_runner:
            variables |= {"KAFKALAB_URL": self._lab.control_url, "KAFKALAB_TOKEN": self._lab.control_token}
            command = [sys.executable, "-m", "kafkalab", "run", "--stacks", "--quiet", "--", *command]
        with (scratch / "output.log").open("wb") as log:
            self.instances.append(
                subprocess.Popen(command, cwd=self._directory, env=variables, stdin=subprocess.PIPE, stdout=log, stderr=log)
            )
        self._pids.add(str(self.instances[-1].pid))

    def fix_and_restart(self) -> None:
        """Replace the only instance, which has exited."""
        (self._directory / "fixed").touch()
        self.start_instance()
        self._restarts += 1

    def close_last_instance(self) -> None:
        self.instances[-1].stdin.close()

    def close_first_instance(self) -> None:
        self.instances[0].stdin.close()

    def kill(self) -> None:
        for child in self._children():
            with suppress(psutil.NoSuchProcess):
                child.kill()
        for instance in self.instances:
            instance.kill()
            instance.wait()
            instance.stdin.close()

    @property
    def has_closed_last_instance(self) -> bool:
        return self.instances[-1].poll() == 0

    @property
    def exit_status(self) -> int | None:
        return self.instances[self._restarts].poll()

    @property
    def output(self) -> str:
        return "".join(log.read_text(errors="replace", encoding="utf-8") for log in sorted(self._directory.glob("instance-*/output.log")))

    @property
    def processed(self) -> set[int]:
        return set(map(int, re.findall(r"processed (\d+)", self.output)))

"""Works out from Compose's output how far each service has come, and why a command has failed."""

import re
from collections import deque
from collections.abc import Mapping, Sequence
from typing import Any, Final, Literal, NamedTuple

from kafkalab.cluster.containers.docker.docker_cli import Container
from kafkalab.cluster.runs.limits import shortened
from kafkalab.runner.buffer import BufferedOutput, Chunk
from kafkalab.runner.lines import LineSplitter

Step = Literal["waiting", "pulling", "building", "ready", "created", "running", "finished", "failed"]

NAMES_MAX: Final = 2_000
QUOTED_LINES: Final = 3
QUOTED_LENGTH_MAX: Final = 400
_STEPS: Final[dict[str, Step]] = {"Pulling": "pulling", "Building": "building", "Pulled": "ready", "Built": "ready", "Error": "failed"}
_PROGRESS: Final = re.compile(r" \W*(?:Image |Service )?(\S+) +(?:\[.*\].* )?(Pulling|Building|Pulled|Built|Error)\b")
"""Compose 2 names the service, and Compose 5 its image."""
_BUILD_STEP: Final = re.compile(r"(?:#\d+| =>) \[([\w.-]+) ")
_CLASSIC_STEP: Final = re.compile(r"Step \d+/\d+ : |Sending build context ")
"""The classic builder does not say which service it builds, and its parallel builds share lines."""
_CLASSIC_END: Final = re.compile(r"Successfully tagged (\S+?)(?::latest)?\s*$")
_CONTAINER_LOG: Final = re.compile(r"[\w.-]+ +\|")
_NO_ERROR: Final = re.compile(
    r"\s|\[\+\]|#\d|-+$|Attaching to |View build details|Successfully (?:built|tagged) "
    r"|(?:Container|Image|Network|Volume) \S+ [A-Z]"  # Compose 5 does not indent these on a terminal, once it has attached.
    r'|WARN\[|time="[^"]*" level=warning '
)


class ServiceImage(NamedTuple):
    name: str
    is_built: bool = False

    @classmethod
    def of(cls, project: str, service: str, definition: Mapping[str, Any]) -> ServiceImage:
        """Read a service in the output of ``docker compose config``."""
        return cls(definition.get("image", f"{project}-{service}"), "build" in definition)


class ServiceProgress(NamedTuple):
    service: str
    step: Step
    is_relay: bool = False

    @property
    def has_started(self) -> bool:
        return self.step in ("running", "finished", "failed")


class ComposeOutput:
    """A sink for the output of one command."""

    def __init__(self) -> None:
        self.latest_line = ""
        self._splitter = LineSplitter("stdout")
        self._messages: deque[str] = deque(maxlen=QUOTED_LINES)
        self._steps: dict[str, Step] = {}
        self._has_classic_build = False

    def append(self, data: bytes) -> None:
        for line in self._splitter.split(BufferedOutput(0, [Chunk(0.0, data)])):
            if line.text.strip() and not _CONTAINER_LOG.match(line.text):
                self._read(shortened(line.text, QUOTED_LENGTH_MAX))

    @property
    def error(self) -> str:
        """Compose's last messages, without its progress and the containers' logs."""
        return "\n".join(self._messages.copy()) or self.latest_line

    def step_of(self, service: str, image: ServiceImage, containers: Sequence[Container]) -> Step:
        own = [each for each in containers if each.service == service]
        if not own:
            unnamed: Step = "building" if image.is_built and self._has_classic_build else "waiting"
            return self._steps.get(image.name.removesuffix(":latest")) or self._steps.get(service, unnamed)
        if any(each.is_running for each in own):
            return "running"
        if any(each.exit_status for each in own):
            return "failed"
        return "finished" if all(each.started_at for each in own) else "created"

    def _read(self, text: str) -> None:
        self.latest_line = " ".join(text.split())
        if _CLASSIC_STEP.match(text):
            self._has_classic_build = True
        elif not _NO_ERROR.match(text):
            self._messages.append(text)
        if len(self._steps) >= NAMES_MAX:
            return
        if match := _BUILD_STEP.match(text):
            self._steps[match[1]] = "building"
        elif match := _CLASSIC_END.match(text):
            self._steps[match[1]] = "ready"
        elif match := _PROGRESS.match(text):
            self._steps[match[1].removesuffix(":latest")] = _STEPS[match[2]]

"""The stand-in's containers, with their states and events."""

import json
import secrets
import signal
import subprocess
import threading
import time
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, Final

import psutil

from tests.support.namespaces.network import ProjectNetwork

NEVER: Final = "0001-01-01T00:00:00Z"
STOP_GRACE_S: Final = 2
RESTART_DELAY_S: Final = 0.1


def now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%f001Z")


class Engine:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.network = ProjectNetwork("engine", directory)
        self.containers: dict[str, ServiceContainer] = {}  # keyed by service
        self.images: dict[str, Path] = {}
        self.prefixes: dict[str, list[str]] = {}
        self.events: list[str] = []


class ServiceContainer:
    """A container. One that replaces another keeps its address."""

    def __init__(self, engine: Engine, name: str, service: str, definition: dict[str, Any], image: Path) -> None:
        self.id = secrets.token_hex(32)
        self.name = name
        self.service = service
        self.definition = definition
        self.image = image
        self.state = {"Status": "created", "Running": False, "Restarting": False, "ExitCode": 0, "StartedAt": NEVER, "FinishedAt": NEVER}
        self.state["OOMKilled"] = False
        self.log: list[tuple[str, int, str]] = []  # the time, the descriptor and the line
        self._engine = engine
        self._is_stopped = False
        self._was_asked_to_stop = False
        if name not in engine.prefixes:
            aliases = [alias for each in definition.get("networks", {}).values() for alias in (each or {}).get("aliases", ())]
            aliases.append(definition.get("hostname", name))
            engine.prefixes[name] = (
                engine.network.add("", name=name) if self.is_one_off else engine.network.add(service, aliases, name=name)
            ).prefix
        self.emit("create")

    @property
    def is_one_off(self) -> bool:
        return "-run-" in self.name

    def inspect(self) -> dict[str, Any]:
        labels = {"com.docker.compose.service": self.service, "com.docker.compose.oneoff": "False", **self.definition.get("labels", {})}
        return {"Id": self.id, "Name": f"/{self.name}", "State": self.state, "Config": {"Labels": labels}, "Mounts": []}

    def emit(self, action: str, **attributes: str) -> None:
        event = {"action": action, "id": self.id, "service": self.service, "time": now(), "type": "container"}
        if not self.is_one_off:
            self._engine.events.append(json.dumps(event | {"attributes": {"name": self.name, **attributes}}))

    def start(self) -> None:
        if not self.state["Running"]:
            self._is_stopped = False
            self._spawn()
            self._waiter = threading.Thread(target=self._await_exits, daemon=True)
            self._waiter.start()

    def stop(self) -> None:
        if self.state["Running"]:
            self._was_asked_to_stop = True
            self._signal(signal.SIGTERM)
            self._waiter.join(STOP_GRACE_S)
            self.kill()

    def kill(self) -> None:
        while self.state["Running"]:
            self._signal(signal.SIGKILL)
            self._waiter.join(STOP_GRACE_S)

    def restart(self) -> None:
        self.stop()
        self.start()
        self.emit("restart")

    def remove(self) -> None:
        self.stop()
        del self._engine.containers[self.service]
        self.emit("destroy")

    def is_healthy(self) -> bool:
        kind, *words = self.definition.get("healthcheck", {}).get("test", ["CMD", "true"])
        # Each start has its own /dev/shm.
        words = [word.replace("/dev/shm/", f"{self._engine.directory}/{self.id}-{self.state['StartedAt']}-") for word in words]
        command = self._inside("sh", "-c", *words) if kind == "CMD-SHELL" else self._inside(*words)
        return subprocess.run(command, capture_output=True, check=False).returncode == 0

    def _inside(self, *command: str) -> list[str]:
        variables = [f"{name}={value}" for name, value in self.definition.get("environment", {}).items()]
        words = [word.replace("/relay.py", f"{self._engine.directory}/relay.py").replace("$$", "$") for word in (*variables, *command)]
        return [*self._engine.prefixes[self.name], "env", "-C", str(self.image), *words]

    def _spawn(self) -> None:
        command = [*(self.definition.get("entrypoint") or ()), *(self.definition.get("command") or ())] or ["sleep", "infinity"]
        started_at = now()
        words = self._inside("unshare", "--pid", "--fork", "--kill-child", *command)
        pipe = subprocess.PIPE
        self._process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe, start_new_session=True)
        self._set(Status="running", Running=True, Restarting=False, ExitCode=0, StartedAt=started_at)
        self.emit("start")

    def _set(self, **fields: object) -> None:
        self.state = self.state | fields

    def _signal(self, number: int) -> None:
        self._is_stopped = True
        self.emit("kill", signal=str(int(number)))
        if number == signal.SIGKILL:
            self._process.kill()
            return
        with suppress(psutil.Error):
            for child in psutil.Process(self._process.pid).children():
                child.send_signal(number)

    def _copy(self, descriptor: int, stream: Any) -> None:
        with stream:
            for line in stream:
                self.log.append((now(), descriptor, line.decode(errors="replace")))

    def _await_exits(self) -> None:
        while True:
            errors = threading.Thread(target=self._copy, args=(2, self._process.stderr), daemon=True)
            errors.start()
            self._copy(1, self._process.stdout)
            errors.join()
            status = self._process.wait()
            status = 128 - status if status < 0 else status
            policy = self.definition.get("restart", "no")
            restarts = not self._is_stopped and policy != "no" and (status != 0 or not policy.startswith("on-failure"))
            self._set(
                Status="restarting" if restarts else "exited", Running=restarts, Restarting=restarts, ExitCode=status, FinishedAt=now()
            )
            if self._was_asked_to_stop:
                # The engine reports the stop before the exit.
                self._was_asked_to_stop = False
                self.emit("stop")
            self.emit("die", exitCode=str(status))
            if not restarts:
                return
            time.sleep(RESTART_DELAY_S)
            self._spawn()

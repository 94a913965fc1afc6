"""The stand-in's commands. They run in the process that owns the network, one thread for each call."""

import graphlib
import json
import os
import secrets
import select
import shutil
import socketserver
import subprocess
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from kafkalab.cluster.containers.docker.tools_image import source_digest
from tests.support.namespaces.docker.containers import Engine, ServiceContainer
from tests.support.namespaces.network import ENGINE_HOST

POLL_S: Final = 0.05


class Failure(Exception):
    """A command's error message."""


def install(directory: Path) -> None:
    """Put ``docker`` on this process's PATH, and keep KafkaLab's files in the directory. Call this only in new namespaces."""
    (directory / "bin").mkdir()
    script = directory / "bin" / "docker"
    script.write_text(
        f'#!/bin/sh\nexec "{sys.executable}" -IS "{Path(__file__).with_name("client.py")}" stand-in-docker "$@"\n', encoding="utf-8"
    )
    script.chmod(0o755)
    os.environ["PATH"] = os.pathsep.join([str(script.parent), str(Path(sys.executable).parent), os.environ["PATH"]])
    for name in ("XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME", "KAFKALAB_LABS"):
        os.environ[name] = str(directory / name.lower())
    # An abstract socket belongs to the network namespace.
    server = socketserver.ThreadingUnixStreamServer("\0stand-in-docker", Call)
    server.daemon_threads = True
    server.engine = Engine(directory)
    threading.Thread(target=server.serve_forever, daemon=True).start()


class Call(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        self.engine: Engine = self.server.engine
        with suppress(ConnectionError, json.JSONDecodeError):
            words, self.directory, self.environment = json.loads(self.rfile.readline())
            try:
                self._send(None, self._docker(words) or 0)
            except Failure as e:
                self._send(None, str(e))

    def _send(self, descriptor: int | None, value: object) -> None:
        self.wfile.write(json.dumps([descriptor, value]).encode() + b"\n")

    def _print(self, text: str) -> None:
        self._send(1, f"{text}\n")

    def _progress(self, resource: str, status: str) -> None:
        self._send(2, f" {resource} {status} \n")

    def _pause(self) -> None:
        if select.select([self.connection], [], [], POLL_S)[0]:
            raise ConnectionError

    def _wait(self, condition: Callable[[], object]) -> None:
        while not condition():
            self._pause()

    def _find(self, name: str) -> ServiceContainer:
        for container in list(self.engine.containers.values()):
            if name in (container.id, container.name):
                return container
        raise Failure(f"Error response from daemon: No such container: {name}")

    def _docker(self, words: list[str]) -> int | None:
        match words:
            case ["--version" | "version"] | ["compose", "version", *_]:
                self._print("5.5.0")
            case ["info", *_]:
                self._print(json.dumps({"OperatingSystem": "Debian"}))
            case ["network", "inspect", *_]:
                self._print(json.dumps([{"Subnet": "172.17.0.0/16", "Gateway": ENGINE_HOST}]))
            case ["image", "inspect", _]:
                # Every image is this machine's Python.
                self._print(json.dumps([{"Config": {"Labels": {"kafkalab.tools": source_digest()}}}]))
            case ["container", *rest]:
                return self._docker(rest)
            case ["inspect", *names]:
                self._print(json.dumps([self._find(name).inspect() for name in names]))
            case ["diff", name]:
                self._find(name)
            case ["stop", "-t", _, *names]:
                return self._docker(["stop", *names])
            case ["start" | "stop" | "restart" | "kill" as action, *names]:
                for name in names:
                    getattr(self._find(name), action)()
            case ["logs", *options, name]:
                self._logs(self._find(name), options)
            case ["compose", *rest]:
                self.options = []
                while rest[0].startswith("-"):
                    self.options += [rest.pop(0), rest.pop(0)]
                return self._compose(*rest)
            case _:
                raise Failure(f"The stand-in has no docker {' '.join(words)}")
        return None

    def _logs(self, container: ServiceContainer, options: list[str]) -> None:
        since = options[options.index("--since") + 1] if "--since" in options else ""
        position = len(container.log) if "--tail" in options else 0
        state = container.state
        while True:
            is_last = "--follow" not in options or container.state is not state or state["Status"] != "running"
            for time, descriptor, line in container.log[position:]:
                position += 1
                if time >= since:
                    self._send(descriptor, line)
            if is_last:
                return
            self._pause()

    def _config(self, *arguments: str) -> str:
        command = ["docker-compose", *self.options, "config", *arguments]
        done = subprocess.run(command, cwd=self.directory, env=self.environment, capture_output=True, text=True, check=False)
        if done.returncode:
            raise Failure(done.stderr.strip())
        return done.stdout

    def _compose(self, command: str, *words: str) -> int | None:
        named = [word for word in words if not (word.startswith("-") or word.isdigit() or word == "running")]
        containers = [each for each in list(self.engine.containers.values()) if each.service in named or not named]
        match command:
            case "config":
                self._print(self._config(*words))
            case "ps":
                for each in containers:
                    if each.state["Running"] or {"--all", "-a"} & set(words):
                        row = each.service if "--services" in words else f"{each.name} {each.state['Status']}"
                        self._print(each.id if "--quiet" in words else row)
            case "events":
                self._events()
            case "logs":
                for each in containers:
                    self._send(1, "".join(f"{each.service}-1  | {line}" for _, _, line in each.log))
            case "start" | "stop" | "restart" | "kill" | "down":
                for each in reversed(containers):
                    getattr(each, command.replace("down", "remove"))()
            case "up":
                self._up(named, set(words))
            case "run":
                return self._run(list(words))
            case _:
                raise Failure(f"The stand-in has no docker compose {command}")
        return None

    def _events(self) -> None:
        position = len(self.engine.events)
        while True:
            for event in self.engine.events[position:]:
                position += 1
                self._print(event)
            self._pause()

    def _image(self, name: str, definition: dict[str, Any], *, rebuilds: bool = False) -> Path:
        images = self.engine.images
        name = definition.get("image", name)
        if "build" in definition and (rebuilds or name not in images):
            self._progress(f"Image {name}", "Building")
            images[name] = shutil.copytree(definition["build"]["context"], self.engine.directory / secrets.token_hex(4) / "app")
            self._progress(f"Image {name}", "Built")
        elif name not in images:
            self._progress(f"Image {name}", "Pulling")
            self._wait(lambda: name.startswith(("python:", "kafkalab-relay:")) or not Path(self.directory, "hold-pulls").exists())
            if name == "missing":
                self._progress(f"Image {name}", "Error")
                raise Failure("Error response from daemon: pull access denied for missing, repository does not exist")
            images[name] = Path(self.directory)
            self._progress(f"Image {name}", "Pulled")
        return images[name]

    def _up(self, named: list[str], flags: set[str], *, without: str = "") -> None:
        project = json.loads(self._config("--format", "json", *named))
        services = {name: each for name, each in project["services"].items() if "--no-deps" not in flags or name in named}
        needs = {name: each.pop("depends_on", {}) for name, each in services.items()}
        order = [name for name in graphlib.TopologicalSorter(needs).static_order() if name in services and name != without]
        images = {name: self._image(f"{project['name']}-{name}", services[name], rebuilds="--build" in flags) for name in order}
        containers = self.engine.containers
        for service in order:
            old = containers.get(service)
            if old is not None and (old.definition != services[service] or old.image != images[service]):
                old.remove()
            if service not in containers:
                name = services[service].get("container_name", f"{project['name']}-{service}-1")
                containers[service] = ServiceContainer(self.engine, name, service, services[service], images[service])
                self._progress(f"Container {name}", "Created")
        for service in order:
            for needed in needs[service].keys() & services.keys():
                self._await_condition(containers[needed], needs[service][needed]["condition"])
            containers[service].start()
            self._progress(f"Container {containers[service].name}", "Started")
        if not flags & {"-d", "--detach", "--wait"}:
            self._wait(lambda: not any(each.state["Running"] for each in list(containers.values())))

    def _await_condition(self, container: ServiceContainer, condition: str) -> None:
        if condition == "service_healthy":
            self._wait(container.is_healthy)
        elif condition == "service_completed_successfully":
            self._wait(lambda: not container.state["Running"])
            if status := container.state["ExitCode"]:
                raise Failure(f'service "{container.service}" didn\'t complete successfully: exit {status}')

    def _run(self, words: list[str]) -> int:
        flags = {"-d"}
        changes: dict[str, object] = {"restart": "no"}
        while words[0].startswith("-"):
            flags.add(flag := words.pop(0))
            if flag == "--entrypoint":
                changes["entrypoint"] = [words.pop(0)]
        service, *command = words
        self._up([service], flags, without=service)
        project = json.loads(self._config("--format", "json", service))
        definition = project["services"][service] | changes | ({"command": command} if command else {})
        name = f"{project['name']}-{service}"
        container = ServiceContainer(self.engine, f"{name}-run-{secrets.token_hex(6)}", service, definition, self._image(name, definition))
        container.start()
        self._logs(container, ["--follow"])
        return container.state["ExitCode"]

"""A stand-in for the ``docker`` command. It logs its calls, and answers from a JSON file. Run as a script, this module is that command."""

import json
import os
import signal
import sys
import time
from pathlib import Path
from typing import Any

DEFAULTS: dict[str, Any] = {
    "compose_version": "2.29.1-desktop.1",
    "is_running": True,
    "info": {"OperatingSystem": "Docker Desktop"},
    "bridge": [],
    "containers": [],
    "diff": "",
    "services": ["kafka", "billing", "db"],
    "mounts": [],
    "tools_image": None,
    "can_build": True,
    "run_status": 0,
    "has_host_gateway": True,
    "up_status": None,
}
"""An ``up_status`` of None makes ``up`` run until it is killed. ``tools_image`` is the image's label, or None if there is no image."""


def container(service: str, *, is_running: bool, volumes: tuple[str, ...] = (), is_relay: bool = False) -> dict[str, Any]:
    """Describe a container as ``docker inspect`` does."""
    labels = {"com.docker.compose.service": service} | ({"kafkalab.relay": "1"} if is_relay else {})
    mounts = [{"Type": "volume", "Destination": path} for path in volumes]
    return {"Id": f"id-{service}", "Config": {"Labels": labels}, "State": {"Running": is_running}, "Mounts": mounts}


class FakeDocker:
    """Installs the command in a directory, which the test puts on the ``PATH``."""

    def __init__(self, directory: Path, **defaults: object) -> None:
        self.directory = directory
        directory.mkdir()
        if sys.platform == "win32":
            (directory / "docker.cmd").write_text(f'@"{sys.executable}" -I "{__file__}" "{directory}" %*\n', encoding="utf-8")
        else:
            (directory / "docker").write_text(f'#!/bin/sh\nexec "{sys.executable}" -I "{__file__}" "{directory}" "$@"\n', encoding="utf-8")
            (directory / "docker").chmod(0o755)
        (directory / "calls").touch()
        self._defaults = DEFAULTS | defaults
        self.answer()

    def answer(self, **answers: object) -> None:
        _save(self.directory, self._defaults | answers)

    def calls(self, subcommand: str) -> list[list[str]]:
        """Return the arguments of each call that has this word."""
        lines = (self.directory / "calls").read_text(encoding="utf-8").split("\n")[:-1]
        return [words for words in map(json.loads, lines) if subcommand in words]

    def arguments(self, subcommand: str) -> list[list[str]]:
        """Like :meth:`calls`, but only the words after the subcommand."""
        return [words[words.index(subcommand) + 1 :] for words in self.calls(subcommand)]


def _save(directory: Path, answers: dict[str, Any]) -> None:
    """Append the answers, because a command may be reading the file."""
    with (directory / "answers").open("a", encoding="utf-8") as file:
        file.write(json.dumps(answers) + "\n")


def _main(directory: Path, words: list[str]) -> int | str:
    def log(entry: list[str]) -> None:
        with (directory / "calls").open("a", encoding="utf-8") as file:
            file.write(json.dumps(entry) + "\n")

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: log(["signal"]))
    answers = json.loads((directory / "answers").read_text(encoding="utf-8").split("\n")[-2])
    if "up" in words:
        log(["pid", str(os.getpid())])
    log(words)
    if words == ["version"]:
        return 0 if answers["is_running"] else "Cannot connect to the Docker daemon"
    if words[:2] == ["image", "inspect"]:
        sys.stdout.write(json.dumps([{"Config": {"Labels": {"kafkalab.tools": answers["tools_image"]}}}]))
        return 0 if answers["tools_image"] else "Error response from daemon: No such image"
    if words[0] == "build":
        return 0 if answers["can_build"] else "ERROR: failed to solve"
    if "up" in words:
        while answers["up_status"] is None:
            time.sleep(1)
        if "-d" in words:
            _save(directory, answers | {"containers": [container("kafka", is_running=True, is_relay=True)]})
        sys.stdout.write("last words of up\n")
        return answers["up_status"]
    if "down" in words:
        _save(directory, answers | {"containers": []})
    if "run" in words:
        is_misled = not answers["has_host_gateway"] and "extra_hosts: " in Path(words[4]).read_text(encoding="utf-8")
        return 113 if is_misled else answers["run_status"]
    if "--short" in words and not answers["compose_version"]:
        return "unknown command"
    outputs = {
        "--short": answers["compose_version"],
        "info": json.dumps(answers["info"]),
        "network": json.dumps(answers["bridge"]),
        "ps": "\n".join(details["Id"] for details in answers["containers"]),
        "inspect": json.dumps(answers["containers"]),
        "diff": answers["diff"],
        "config": json.dumps({"services": {name: {"volumes": answers["mounts"]} for name in answers["services"]}}),
    }
    sys.stdout.write(next((output for word, output in outputs.items() if word in words), ""))
    return 0


if __name__ == "__main__":
    sys.exit(_main(Path(sys.argv[1]), sys.argv[2:]))

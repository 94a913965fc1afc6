"""A new user's way through an installed package, from the installation to the removal. It is the same on every system."""

import json
import re
import shutil
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, Final, NamedTuple, Protocol

import try_program
from keyboard import MAIN_WINDOW, Keyboard
from trial import EXERCISE, Screen, done, require, solve_exercise, until

USER: Final = "김민준"
LESSON: Final = "first-record"
LESSON_TITLE: Final = "Your first record"
LAST_STEP: Final = "task"
ORDERS: Final = ('{"customer": "김민준", "total": 12}', '{"customer": "ann"}')
CONSUMER: Final = """\
import json, os, sys
from confluent_kafka import Consumer

print("Python", sys.version.split()[0], "at", sys.executable)
servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
consumer = Consumer({"bootstrap.servers": servers, "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
while True:
    if (message := consumer.poll(1.0)) is not None and not message.error():
        order = json.loads(message.value())
        print(order["customer"], order["total"])
"""
FAILURE: Final = r"KeyError: 'total'.* billing\.py:11"
PAINTING_S: Final = 3.0
"""Files and commands show a change before the window does. Only the screenshots depend on this time."""
RETRY_INTERVAL_S: Final = 2.0
COMMAND_TIMEOUT_S: Final = 600.0
"""Checking an exercise starts several clusters, which takes minutes under Wine on a busy machine."""


class Ended(NamedTuple):
    """The result of a command."""

    status: int
    output: str


class Places(NamedTuple):
    """The user's files, as paths on the machine that runs the trial."""

    home: Path
    log: Path
    lesson_progress: Path
    cluster: Path


class Computer(Protocol):
    """A system on which :data:`USER` works. Each method exits with an error if it fails."""

    places: Places
    tool_suffix: str
    """What the user types after a name such as ``kafka-topics``."""

    def install(self) -> None:
        """Install the package, with its commands on PATH."""

    def update(self) -> None:
        """Install the package over itself."""

    def uninstall(self) -> None:
        """Remove the package, and check that nothing of it remains."""

    def install_python(self) -> str:
        """Install another Python with confluent-kafka, and return the path of its interpreter."""

    def open_app(self, screen: Screen) -> None:
        """Start the app as the desktop's menu does."""

    def close_app(self, keyboard: Keyboard) -> None:
        """Close the app, and wait until it has exited."""

    def run(self, line: str, folder: Path) -> Ended:
        """Run a line in a new shell."""


def run(computer: Computer, pictures: Path) -> None:
    """Run all steps, and save screenshots in a directory."""
    shutil.rmtree(pictures, ignore_errors=True)
    pictures.mkdir(parents=True)
    computer.install()
    with Screen() as screen:
        journey = _Journey(computer, screen, pictures)
        try:
            journey.run()
        except SystemExit:
            journey.save_picture("failure")
            raise
        finally:
            print(f"The screenshots are in {pictures}", flush=True)


class _Journey:
    def __init__(self, computer: Computer, screen: Screen, pictures: Path) -> None:
        self._computer = computer
        self._places = computer.places
        self._screen = screen
        self._keyboard = Keyboard(screen)
        self._pictures = pictures

    def run(self) -> None:
        self._open_app()
        until(lambda: try_program.commits(self._places.cluster) > 0, "the app's demo traffic did not start")
        self.save_picture("opened")
        self._finish_lesson()
        self._use_tools()
        self._pass_exercise()
        self._see_exception()
        self._kill_broker()
        self._computer.close_app(self._keyboard)
        self._keeping_data(self._computer.update, "the update")
        self._open_app()
        self._read_orders()
        self.save_picture("updated")
        self._computer.close_app(self._keyboard)
        self._keeping_data(self._computer.uninstall, "the removal")
        require(self._computer.run("kafkalab --version", self._places.home).status != 0, "kafkalab still runs after the removal")

    def save_picture(self, name: str) -> None:
        time.sleep(PAINTING_S)
        number = len(list(self._pictures.iterdir())) + 1
        self._screen.picture().save(self._pictures / f"{number}-{name}.png")

    def _open_app(self) -> None:
        self._computer.open_app(self._screen)
        until(self._screen.is_painted, "the window did not appear")
        is_healthy = "kafkalab ctl wait-until-healthy"
        until(lambda: self._computer.run(is_healthy, self._places.home).status == 0, "the app's cluster did not start")
        done("the app opened, and its cluster is healthy")

    def _finish_lesson(self) -> None:
        keyboard = self._keyboard
        keyboard.use_palette(LESSON_TITLE)
        keyboard.focus(LESSON_TITLE)
        until(self._advance_lesson, "the lesson did not reach its last step", interval_s=RETRY_INTERVAL_S)
        self.save_picture("lesson")
        keyboard.use_palette("Do it for me")
        until(lambda: LESSON in self._progress().get("done", ()), "the lesson was not finished")
        self.save_picture("lesson-finished")
        keyboard.use_palette("Back to my cluster")
        until(lambda: not keyboard.windows(LESSON_TITLE), "the lesson's window did not close")
        done("lesson 1 was finished in the app")

    def _advance_lesson(self) -> bool:
        """Choose an answer or press the step's main button. Returns True, and does nothing, in the last step."""
        if self._progress().get("steps", {}).get(LESSON) == LAST_STEP:
            return True
        self._keyboard.press("ctrl+shift+l", "space")
        return False

    def _progress(self) -> dict[str, Any]:
        path = self._places.lesson_progress
        return dict(json.loads(path.read_bytes())) if path.exists() else {}

    def _use_tools(self) -> None:
        (self._places.home / "orders.txt").write_text("".join(f"{order}\n" for order in ORDERS), encoding="utf-8")
        self._tool("kafka-topics", "--create --topic orders --partitions 1")
        self._tool("kafka-console-producer", "--topic orders < orders.txt")
        self._read_orders()

    def _read_orders(self) -> None:
        output = self._tool("kafka-console-consumer", f"--topic orders --from-beginning --max-messages {len(ORDERS)}")
        require(set(ORDERS) <= set(output.splitlines()), f"the consumer did not print the orders:\n{output}")
        done("Kafka's tools ran from PATH, and read the orders in the app's cluster")

    def _pass_exercise(self) -> None:
        self._succeed(f"kafkalab exercise start {EXERCISE}")
        folder = self._places.home / "kafka-exercises" / EXERCISE
        solve_exercise(folder)
        self._succeed("kafkalab exercise check", folder)
        done("an exercise passed with the bundled Python and its sqlite3")

    def _see_exception(self) -> None:
        python = self._computer.install_python()
        (self._places.home / "billing.py").write_text(CONSUMER, encoding="utf-8")
        self._keyboard.use_palette("Run a program")
        self._keyboard.focus("^Run a program")
        self._keyboard.type(f"{python} billing.py")
        self.save_picture("run")
        self._keyboard.press("Return")
        until(lambda: bool(re.search(FAILURE, self._succeed("kafkalab ctl findings"))), "no finding has the consumer's exception")
        output = self._succeed("kafkalab ctl output billing.py")
        require(f" at {python}" in output, f"the consumer did not run on {python}:\n{output}")
        require(f"{USER} 12" in output, f"the consumer's Korean output is missing:\n{output}")
        self.save_picture("exception")
        done(f"Run… started a consumer on {python}, and the app found its exception")

    def _kill_broker(self) -> None:
        log_before = len(self._places.log.read_bytes())
        self._keyboard.use_palette("kill broker 2")
        until(lambda: b"broker 2 fenced" in self._places.log.read_bytes()[log_before:], "broker 2 was not killed and fenced")
        self._read_orders()
        self._keyboard.focus(MAIN_WINDOW)
        self.save_picture("broker-killed")
        done("the command palette killed a broker")

    def _keeping_data(self, change: Callable[[], None], what: str) -> None:
        before = self._data()
        change()
        require(self._data() == before, f"{what} changed the cluster or the lesson progress")
        done(f"{what} kept all {len(before)} files of the cluster and the lesson progress")

    def _data(self) -> dict[Path, bytes]:
        files = [path for path in self._places.cluster.rglob("*") if path.is_file()]
        return {path: path.read_bytes() for path in (*files, self._places.lesson_progress)}

    def _tool(self, name: str, options: str) -> str:
        (cluster,) = json.loads(self._succeed("kafkalab ps --json"))
        return self._succeed(f"{name}{self._computer.tool_suffix} --bootstrap-server {cluster['bootstrap_servers']} {options}")

    def _succeed(self, line: str, folder: Path | None = None) -> str:
        ended = self._computer.run(line, folder or self._places.home)
        require(ended.status == 0, f"{line} exited with status {ended.status}:\n{ended.output}")
        return ended.output

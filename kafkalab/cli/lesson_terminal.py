"""Runs a lesson in the terminal. Prints each step, and waits until the cluster state shows that the step is complete."""

import difflib
import queue
import shutil
import textwrap
import threading
import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import closing, suppress
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.common.text_files import input_lines
from kafkalab.common.texts import one_line
from kafkalab.lab.control.guesses import command_line
from kafkalab.learn.lessons.catalogue import LessonEntry
from kafkalab.learn.lessons.equivalents import ORDER_COMMENT
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.play import LOOK_INTERVAL_S, LessonPlay
from kafkalab.learn.lessons.progress import LessonProgress
from kafkalab.learn.lessons.stage import own_stage
from kafkalab.learn.lessons.text import Text, plain
from kafkalab.learn.lessons.view import LessonView, Listing, Phase, StepView

WIDTH_MAX: Final = 100
HELP: Final = "Type hint, do (do it for me), tools, python, quit, a command (such as kill 1), or a query (such as show isr orders-0)."
QUIT: Final = "quit"
_WORDS: Final = ("hint", "do", "tools", "python", "help", "show", QUIT)

Say = Callable[[str], None]


class LessonPrinter:
    """Prints a lesson in the terminal. On each update, it prints only what has changed.

    :param app_command: the command that opens the lesson in the app.
    """

    def __init__(self, say: Say, app_command: str = "") -> None:
        self._say = say
        self._app_command = app_command
        self._page: tuple[str, ...] = ()
        self._last: LessonView | None = None

    def text(self, text: Text | str, label: str = "") -> None:
        """Print paragraphs, wrapped to the terminal."""
        width = min(WIDTH_MAX, shutil.get_terminal_size().columns - 1)
        for paragraph in (label + (text if isinstance(text, str) else plain(text))).splitlines():
            for line in textwrap.wrap(paragraph, max(width, 20), break_long_words=False, break_on_hyphens=False):
                self._say(one_line(line))

    def _print_listings(self, listings: Sequence[Listing]) -> None:
        for listing in listings:
            self.text(listing.title)
            for line in listing.lines or [listing.absent or "(empty)"]:
                self._say(f"    {one_line(line)}")

    def code(self, code: str) -> None:
        """Print a code snippet for the user to copy."""
        for line in code.splitlines():
            self._say(f"    {one_line(line.expandtabs(4))}")
        if ORDER_COMMENT in code:
            self.text("You can type KafkaLab commands in this terminal.")

    def show(self, view: LessonView) -> None:
        last, self._last = self._last or LessonView(title="", steps=view.steps), view
        step = view.step
        before = last.step if last.index == view.index and last.title else StepView(id="", title="")
        if view.intro != last.intro:
            self.text(view.intro)
        if last.phase is Phase.PREPARING and view.phase is not Phase.PREPARING:
            self._begin(view)
        if step.wait and step.wait_ends_ms is not None and step.wait_ends_ms != before.wait_ends_ms:
            self.text(step.wait, f"Waiting about {max(1, round(step.wait_ends_ms / 1000 - time.time()))} s: ")
        if before.chosen is None and step.chosen is not None and step.can_do and not step.button:
            self._print_commands(step)
        if view.surprise and view.surprise != last.surprise:
            self.text(view.surprise, "Unexpected: ")
        for remark in view.detours:
            if remark not in last.detours:
                self.text(remark, "Unexpected: ")
        if view.problem and view.problem != last.problem:
            self.text(view.problem, "A command failed: ")
        if step.failure and step.failure != before.failure:
            self.text(step.failure, "Not yet: ")
        if step.is_done and not before.is_done:
            self._end(step)

    def _begin(self, view: LessonView) -> None:
        step = view.step
        self._say("")
        self.text(step.title, f"Step {view.index + 1} of {len(view.steps)}: ")
        self.text(step.text)
        self._mention_page(step)
        self._print_listings(step.listings)
        self.text(step.question)
        for number, choice in enumerate(step.choices, 1):
            self.text(choice, f"  {number}) ")
        if step.choices:
            action = f" The lesson will then do this: {step.button}" if step.button else ""
            self.text(f"Type the number of your answer.{action}")
        elif step.can_do:
            self._print_commands(step)
        if step.can_test:
            self.text(step.button, "Press Enter when you are ready: ")
        elif step.can_go_on:
            self._say("Press Enter to continue.")

    def _mention_page(self, step: StepView) -> None:
        if self._app_command and step.page and step.page != self._page:
            self._page = step.page
            self._say(one_line(f"(Pages and diagrams are only in the app: {self._app_command})"))

    def _print_commands(self, step: StepView) -> None:
        # Do not print the CLI commands for a step that the learner has to solve, because they would reveal the solution.
        if not step.is_task:
            self.code(step.tools)

    def _end(self, step: StepView) -> None:
        if step.right is None:
            self._say("Done.")
        elif step.chosen == step.right:
            self._say("Correct.")
        else:
            self.text(step.choices[step.right], "The correct answer is: ")
        self._print_listings([listing for listing in step.listings if listing.title])
        self.text(step.explanation)
        if step.can_go_on:
            self._say("Press Enter to continue.")


def learn(entry: LessonEntry, lines: Iterable[str], say: Say) -> bool:
    """Run a lesson until it is finished or the input ends. Returns whether it was finished.

    :raises LessonError: when the lesson file is invalid.
    """
    lesson = entry.read()
    printer = LessonPrinter(say, command_line(["app", "--lesson", entry.id if entry.part else str(entry.path)]))
    typed: queue.SimpleQueue[str] = queue.SimpleQueue()
    threading.Thread(target=_read_lines, args=(input_lines(lines), typed), name="kafkalab-lesson-input", daemon=True).start()
    printer.text(lesson.title)
    try:
        with own_stage(lesson.options) as stage, closing(LessonPlay(lesson, stage, printer.show, threading.Event())) as play:
            say(f"The lesson's cluster is at {stage.cluster.bootstrap_servers}")
            printer.text(f"Use Kafka's tools or your own code in another terminal. {HELP}")
            say("")
            play.set_up()
            shown_hints: set[tuple[int, int]] = set()
            while play.view.phase is not Phase.FINISHED:
                play.poll()
                if play.view.step.is_done and not play.view.step.can_go_on:
                    continue
                with suppress(queue.Empty):
                    if (line := typed.get(timeout=LOOK_INTERVAL_S)) == QUIT:
                        return False
                    _handle_input(line, play, printer, shown_hints)
    except HostError as e:
        printer.text(str(e), "The lesson cannot continue: ")
        return False
    LessonProgress().mark_done(entry.key)
    say("\nYou have finished this lesson.")
    return True


def _read_lines(lines: Iterable[str], typed: queue.SimpleQueue[str]) -> None:
    with suppress(OSError, ValueError):
        for line in lines:
            typed.put(_clean_input(line.strip()))
    typed.put(QUIT)


def _clean_input(line: str) -> str:
    """Strip stray characters that the learner may have pasted along with a command or an answer number."""
    if line.lower() in _WORDS:
        return line.lower()
    return number if (number := line.rstrip(").")).isdigit() else line.removeprefix(ORDER_COMMENT)


def _handle_input(line: str, play: LessonPlay, printer: LessonPrinter, shown_hints: set[tuple[int, int]]) -> None:
    view, step = play.view, play.view.step
    if view.phase is Phase.ASKING and line in map(str, range(1, len(step.choices) + 1)):
        play.answer(int(line) - 1)
    elif not line and step.can_test:
        play.test()
    elif not line and step.can_go_on:
        play.next()
    elif line == "do" and step.can_do:
        play.do_it()
        if step.can_test and not play.view.problem:
            printer.text(step.button, "The change was applied. Press Enter: ")
    elif line == "hint":
        number = next((number for number in range(len(step.hints)) if (view.index, number) not in shown_hints), len(step.hints) - 1)
        shown_hints.add((view.index, number))
        printer.text(step.hints[number] if step.hints else "This step has no hint.")
    elif line in ("tools", "python"):
        printer.code((step.tools if line == "tools" else step.python) or "This step has no example code.")
    elif line == "help":
        printer.text(HELP)
    elif line in ("", "do") or line.isdigit():
        printer.text(_next_prompt(view))
    else:
        try:
            if line.split()[0] == "show":
                printer.text(play.read(line.removeprefix("show")))
            else:
                play.give(line)
                printer.text("" if play.view.problem else "OK")
        except ValueError as e:
            near = [] if line in _WORDS else difflib.get_close_matches(line.lower(), _WORDS, cutoff=0.75)
            printer.text(f"{unknown_word(line, near) if near else e} {HELP}")


def _next_prompt(view: LessonView) -> str:
    if view.phase is Phase.ASKING:
        return f"Type a number from 1 to {len(view.step.choices)}."
    if view.step.can_test:
        return f"Press Enter when you are ready: {view.step.button}"
    if view.step.is_running:
        return "This step is already running."
    return "Press Enter to continue." if view.step.can_go_on else f"The cluster is not yet in the state that this step requires. {HELP}"

"""Runs a lesson in a background thread. Used by both the desktop app and the CLI."""

import logging
import queue
import threading
from collections.abc import Callable, Mapping
from contextlib import closing, suppress
from dataclasses import replace

from kafkalab.cluster.command import Call
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.running_clock import kept_running
from kafkalab.learn.lessons.lesson import Lesson
from kafkalab.learn.lessons.play import LOOK_INTERVAL_S, LessonEnded, LessonPlay, first_view
from kafkalab.learn.lessons.remarks import remark_on
from kafkalab.learn.lessons.stage import LessonStage
from kafkalab.learn.lessons.view import LessonView, Phase

_log = logging.getLogger(__name__)

Wish = Callable[[LessonPlay], None]


class LessonRun:
    """A non-blocking wrapper around :class:`~kafkalab.learn.lessons.play.LessonPlay`. See that class for the methods' documentation.

    :param on_change: called on the lesson thread whenever the display state changes. The calls stop after :meth:`close`.
    :param first_step: the id of the step to open. If there is no such step, the lesson starts from the beginning.
    """

    def __init__(self, lesson: Lesson, stage: LessonStage, on_change: Callable[[LessonView], None], first_step: str = "") -> None:
        self.view = first_view(lesson)
        self._lesson = lesson
        self._skips_to = next((index for index, step in enumerate(lesson.steps) if step.id == first_step), 0)
        self._stage = stage
        self._on_change = on_change
        self._ending = threading.Event()
        self._pending_actions: queue.SimpleQueue[tuple[int, Wish]] = queue.SimpleQueue()
        self._noted: queue.SimpleQueue[Call] = queue.SimpleQueue()
        self._thread = threading.Thread(target=self._work, name="kafkalab-lesson", daemon=True)

    def start(self) -> None:
        self._thread.start()

    def answer(self, choice: int) -> None:
        self._enqueue_action(lambda play: play.answer(choice))

    def do_it(self) -> None:
        self._enqueue_action(LessonPlay.do_it)

    def submit(self, edits: Mapping[str, str]) -> None:
        self._enqueue_action(lambda play: play.submit(edits))

    def undo_detours(self) -> None:
        self._enqueue_action(LessonPlay.undo_detours)

    def note(self, call: Call) -> None:
        self._noted.put(call)

    def test(self) -> None:
        self._enqueue_action(LessonPlay.test)

    def next(self) -> None:
        self._enqueue_action(LessonPlay.next)

    def close(self) -> None:
        """Stop the lesson. This does not interrupt a running command. To interrupt it, close the lesson's cluster and clients."""
        self._ending.set()

    def join(self, timeout_s: float | None = None) -> None:
        """Wait for the thread to exit."""
        if self._thread.is_alive():
            self._thread.join(timeout_s)

    def _enqueue_action(self, wish: Wish) -> None:
        # Ignore this action if another action is running or queued, so that a double click does not run the commands twice.
        if not self.view.is_busy and self._pending_actions.empty():
            self._pending_actions.put((self.view.index, wish))

    def _work(self) -> None:
        try:
            with kept_running(), closing(LessonPlay(self._lesson, self._stage, self._set_view, self._ending)) as play:
                play.set_up()
                play.skip_to(self._skips_to)
                while play.view.phase is not Phase.FINISHED and not self._ending.is_set():
                    while not self._noted.empty():
                        play.note(self._noted.get())
                    play.poll()
                    with suppress(queue.Empty):
                        index, wish = self._pending_actions.get(timeout=LOOK_INTERVAL_S)
                        if index == play.view.index:
                            wish(play)
        except LessonEnded:
            pass
        except HostError as e:
            self._fail(str(e), remark_on(e))
        except Exception:
            _log.exception("the lesson %s has failed", self._lesson.id)
            text = translatable("An internal error occurred in this lesson. See the KafkaLab log for details.")
            self._fail(text, text)

    def _fail(self, problem: str, remark: str) -> None:
        self._set_view(replace(self.view, phase=Phase.BROKEN, is_busy=False, problem=problem, remark=remark))

    def _set_view(self, view: LessonView) -> None:
        if view.index < self._skips_to and view.phase is not Phase.BROKEN:
            # Show only the progress while earlier steps are being solved.
            view = replace(view, phase=Phase.PREPARING, is_busy=True, surprise=(), detours=(), problem="", remark="")
        if view.problem and view.problem != self.view.problem:
            _log.info("a command of the lesson %s failed: %s", self._lesson.id, view.problem)
        self.view = view
        if not self._ending.is_set():
            self._on_change(view)

"""Draws a web page one frame at a time, so that the window stays responsive, and then saves it."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import QObject, Signal

from kafkalab.analysis.masking import add_marked
from kafkalab.common.known_secrets import own_secrets
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.sharing.narration import lines_of
from kafkalab.ui.features.sharing.story import Frame, Moment, Story
from kafkalab.ui.features.sharing.web_page import WebPage
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.flow import FlowPage, Still
from kafkalab.ui.theme.formats import format_clock_second
from kafkalab.ui.widgets.form import reason_of
from kafkalab.ui.widgets.saving import write_failure


class PageExport(QObject):
    """One export of a story. Nothing is written before the last frame has been drawn."""

    progressed = Signal(int, int)  # the number of finished frames, and the number of all frames
    saved = Signal()
    failed = Signal(str)

    def __init__(self, context: WindowContext, flow: FlowPage, story: Story, path: Path, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._frames = story.frames
        self._path = path
        self._stills = flow.stills(story.topics, has_contents=story.has_contents)
        self._secrets = own_secrets()
        self._page = WebPage(story.title, context.theme)
        self._drawn = 0
        self._job: Job | None = None

    def start(self) -> None:
        self._continue()

    def cancel(self) -> None:
        if self._job is not None:
            self._job.cancel()

    def _continue(self) -> None:
        self.progressed.emit(self._drawn, len(self._frames))
        if self._drawn < len(self._frames):
            frame = self._frames[self._drawn]
            self._run(lambda _: self._stills.load(frame.moment.at_ms), lambda: self._draw(frame))
        else:
            self._page.set_legend(self._stills.legend())
            self._run(self._write, self.saved.emit)

    def _run(self, work: Callable[[Job], None], then: Callable[[], None]) -> None:
        text = tr("Saving {path}").format(path=self._path)
        self._job = self._context.jobs.start(work, text=text, only_reads=True, owner=self, on_result=lambda _: then(), on_error=self._fail)

    def _draw(self, frame: Frame) -> None:
        moment = frame.moment
        history = self._context.player.history
        if moment.at_ms < history.start_ms:
            # A full history drops its oldest part while the cluster runs.
            self.failed.emit(tr("{time} is outside the recording's time range.").format(time=format_clock_second(moment.at_ms)))
            return
        self._add_secrets(moment)
        still = Still(self._stills.draw(moment.at_ms), self._secrets.mask(frame.caption))
        self._page.add(moment.at_ms, still, [self._secrets.mask(line) for line in lines_of(moment, history.live)])
        self._drawn += 1
        self._continue()

    def _add_secrets(self, moment: Moment) -> None:
        """Add the secrets in the exceptions that a frame can quote."""
        with self._context.player.peek(moment.at_ms):
            cluster = self._context.cluster
            summaries = [application.summary for application in cluster.applications.values()]
            add_marked((moment.events, cluster.findings, summaries), self._secrets)

    def _write(self, job: Job) -> None:
        content = self._page.html().encode()
        job.check()
        replace_file(self._path, content)

    def _fail(self, error: Exception) -> None:
        self.failed.emit(write_failure(self._path, error) if isinstance(error, OSError) else reason_of(error))

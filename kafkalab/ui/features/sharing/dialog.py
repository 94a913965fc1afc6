"""Asks which period to export as a web page, lets the user edit its frames, and shows the progress of the export."""

from functools import partial
from math import ceil, floor
from pathlib import Path
from typing import Final

from PySide6.QtCore import QDateTime, QSignalBlocker
from PySide6.QtWidgets import QCheckBox, QDateTimeEdit, QLineEdit, QPlainTextEdit

from kafkalab.ui.features.sharing.export import PageExport
from kafkalab.ui.features.sharing.frame_list import FrameList
from kafkalab.ui.features.sharing.narration import lines_of
from kafkalab.ui.features.sharing.story import Moment, Occurrence, Period, Story, moments_of, occurrences_of, suggested_period
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.flow import flow_page
from kafkalab.ui.theme.formats import format_clock_second, format_count
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.form import FormDialog
from kafkalab.ui.widgets.saving import ask_path

FRAMES_MAX: Final = 200
"""The most frames in one page. A browser lays out all of them when it opens the page."""
TITLE_LENGTH_MAX: Final = 200
CAPTION_HEIGHT: Final = 64


class WebPageDialog(FormDialog):
    """The dialog for exporting a web page. It offers the history up to the moment at which it was opened."""

    def __init__(self, context: WindowContext) -> None:
        note = tr("The page needs no network. It always includes broker addresses, and the names of topics, groups and clients.")
        super().__init__(context.window, tr("Export as web page"), tr("Export…"), note, width=620)
        history = context.player.history
        assert history.recording is not None, "the action is off until there is a recording"
        self._context = context
        self._flow = flow_page(context)
        self._recorded = Period(history.start_ms, history.end_ms)
        self._occurrences: list[Occurrence] = []
        self._export: PageExport | None = None
        self._choices: list[tuple[str, ...]] = [(topic.name,) for topic in context.cluster.sorted_topics if not topic.internal]
        if self._flow.topics and self._flow.topics not in self._choices:
            self._choices.insert(0, self._flow.topics)

        self.topics = Chooser(tr("Topic"))
        self.topics.addItems([visible(", ".join(names)) for names in self._choices])
        self.topics.setCurrentIndex(self._choices.index(self._flow.topics) if self._flow.topics else 0)
        self.topics.currentIndexChanged.connect(self._suggest_period)
        self.form.addRow(tr("Topic"), self.topics)
        self.start_time = self._add_time(tr("From", "the start of a period"))
        self.end_time = self._add_time(tr("To", "the end of a period"))
        self.title = QLineEdit(maxLength=TITLE_LENGTH_MAX)
        self.form.addRow(tr("Title"), self.title)
        self.frames = FrameList(self._caption_of, lambda moment: "\n".join(lines_of(moment, history.live)))
        self.frames.completed.connect(self.check)
        self.frames.edited.connect(self.check)
        self.frames.currentRowChanged.connect(self._show_caption)
        self.form.addRow(tr("Frames"), self.frames)
        self.caption = QPlainTextEdit(tabChangesFocus=True)
        self.caption.setFixedHeight(CAPTION_HEIGHT)
        self.caption.textChanged.connect(self._edit_caption)
        self.form.addRow(tr("Caption"), self.caption)
        self.contents = QCheckBox(tr("Include the keys and values of records"))
        self.contents.setEnabled(history.recording.about.has_contents and context.cluster.can("see_requests"))
        self.contents.toggled.connect(self._list_frames)
        self.form.addRow(self.contents)
        self._suggest_period()

    def _add_time(self, title: str) -> QDateTimeEdit:
        field = QDateTimeEdit()
        field.setDisplayFormat("yyyy-MM-dd HH:mm:ss")
        field.setCurrentSection(QDateTimeEdit.Section.SecondSection)
        field.dateTimeChanged.connect(self._list_frames)
        self.form.addRow(title, field)
        return field

    @property
    def _chosen_topics(self) -> tuple[str, ...]:
        return self._choices[self.topics.currentIndex()]

    def _suggest_period(self) -> None:
        player = self._context.player
        self._occurrences = occurrences_of(player.history, player.shown, self._chosen_topics)
        period = suggested_period(self._occurrences, self._recorded, player.at_ms)
        with QSignalBlocker(self.start_time), QSignalBlocker(self.end_time):
            self.start_time.setDateTime(QDateTime.fromSecsSinceEpoch(floor(period.start_ms / 1000)))
            self.end_time.setDateTime(QDateTime.fromSecsSinceEpoch(ceil(period.end_ms / 1000)))
        self.title.setPlaceholderText(visible(", ".join(self._chosen_topics)))
        self.frames.forget_changes()
        self._list_frames()

    def _list_frames(self) -> None:
        try:
            moments = self.moments()
        except ValueError:
            moments = []
        self.frames.offer(moments)
        self.check()

    def _caption_of(self, moment: Moment) -> str:
        # A full history drops its oldest part while the cluster runs.
        at_ms = max(moment.at_ms, self._context.player.history.start_ms)
        return self._flow.caption_at(at_ms, self._chosen_topics, has_contents=self.contents.isChecked())

    def _show_caption(self, row: int) -> None:
        with QSignalBlocker(self.caption):
            self.caption.setPlainText(visible(self.frames.caption(row)) if row >= 0 else "")

    def _edit_caption(self) -> None:
        if (row := self.frames.currentRow()) >= 0:
            self.frames.set_caption(row, self.caption.toPlainText())

    def moments(self) -> list[Moment]:
        asked = Period(self.start_time.dateTime().toMSecsSinceEpoch(), self.end_time.dateTime().toMSecsSinceEpoch())
        recorded = self._recorded._replace(start_ms=self._context.player.history.start_ms)
        if asked.end_ms <= asked.start_ms:
            raise ValueError(tr("The period must end after it starts."))
        period = Period(max(asked.start_ms, recorded.start_ms), min(asked.end_ms, recorded.end_ms))
        if period.end_ms < period.start_ms:
            text = tr("Choose a period between {start} and {end}.")
            raise ValueError(text.format(start=format_clock_second(recorded.start_ms), end=format_clock_second(recorded.end_ms)))
        moments = moments_of(self._occurrences, period)
        if len(moments) > FRAMES_MAX:
            text = tr("This period needs {count} frames, but a page can have at most {limit}. Choose a shorter period.")
            raise ValueError(text.format(count=format_count(len(moments)), limit=FRAMES_MAX))
        return moments

    def read(self) -> Story:
        self.moments()
        if not self.frames.is_complete:
            raise ValueError
        if not (frames := self.frames.chosen()):
            raise ValueError(tr("Select at least one frame."))
        title = self.title.text().strip() or ", ".join(self._chosen_topics)
        return Story(title, self._chosen_topics, frames, self.contents.isChecked())

    def check(self) -> None:
        """Also count the chosen frames."""
        super().check()
        if self.problem() is None:
            self.say(trn("{n} frame", "{n} frames", len(self.frames.chosen())))

    def execute(self, asked: Story) -> None:
        name = f"kafkalab-{self.start_time.dateTime().toString('yyyy-MM-dd-HHmm')}.html"
        ask_path(self, name, "HTML (*.html)", partial(self.save, asked))

    def save(self, story: Story, path: Path) -> None:
        """Export a story, and close the dialog once the file has been written."""
        self._export = PageExport(self._context, self._flow, story, path, self)
        self._export.progressed.connect(self.progressed)
        self._export.saved.connect(lambda: self._show_success(path))
        self._export.failed.connect(self._show_failure)
        self.finished.connect(self._export.cancel)
        self._show_running(True)
        self._export.start()

    def _show_success(self, path: Path) -> None:
        self._context.tell(tr("Saved to {path}").format(path=path))
        self.succeed(path)

    def _show_failure(self, message: str) -> None:
        self._show_running(False)
        self.say(f"✕ {message}", "error")

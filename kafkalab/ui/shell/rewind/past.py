"""Provides the rewind and playback actions, the recording limits, and the bar that appears when the user has rewound to an earlier time."""

from functools import partial
from typing import Final, NamedTuple

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.player import SPEEDS, Player
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.language import tr
from kafkalab.ui.model.rewind.history import MINUTES, SIZE_MB
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.eliding import fit_sentences
from kafkalab.ui.theme.formats import format_ago, format_clock, format_date
from kafkalab.ui.widgets.actions import Action, ActionButton
from kafkalab.ui.widgets.basic import ElidedLabel, announce, label
from kafkalab.ui.widgets.boxes import hbox, set_background

BAR_HEIGHT: Final = 36
COMPARE_FROM: Final = 800


class Bound(NamedTuple):
    """A preference that limits how much history is recorded for rewinding."""

    key: str
    default: int
    low: int
    high: int

    def read(self, settings: WindowSettings) -> int:
        """Read the current value."""
        return int(settings.number(self.key, self.default, self.low, self.high))


LENGTH: Final = Bound("recording/minutes", MINUTES, 1, 24 * 60)
SIZE: Final = Bound("recording/size_mb", SIZE_MB, 10, 1_000)


def apply_bounds(context: WindowContext) -> None:
    """Apply the recording limits from the preferences."""
    context.player.history.set_bounds(LENGTH.read(context.settings), SIZE.read(context.settings))


def speed_words(speed: float) -> str:
    """Format a playback speed, such as ``1/10×`` or ``2×``."""
    return f"{speed:.0f}×" if speed >= 1 else f"1/{1 / speed:.0f}×"


def speed_action(speed: float) -> str:
    """Return the id of the action that selects this playback speed."""
    return f"time.speed_{round(speed * 100)}"


def add_time_actions(context: WindowContext) -> None:
    """Register the playback actions, which the time strip and the palette offer."""
    player, registry = context.player, context.registry

    def why_not() -> str:
        return tr("Nothing has been recorded yet.") if player.history.is_empty else ""

    def why_not_on() -> str:
        return why_not() if player.is_past else tr("You are already viewing live data.")

    action = partial(Action, why_not=why_not)
    registry.add(
        action(
            "time.play",
            tr("Pause or play"),
            lambda: player.pause() if player.pace else player.play(),
            shortcut="F8",
            label=lambda: tr("Pause the view") if player.pace else tr("Play"),
            tip=tr("The cluster keeps running.") if player.has_cluster else "",
        ),
        action("time.previous", tr("Previous event"), partial(player.step, -1), shortcut="F7"),
        action("time.next", tr("Next event"), partial(player.step, 1), shortcut="F9", why_not=why_not_on),
        action(
            "time.live",
            tr("Back to live") if player.has_cluster else tr("Go to the end"),
            player.go_live,
            shortcut="Shift+F8",
            why_not=why_not_on,
        ),
        action("time.slower", tr("Play slower"), partial(_change_speed, player, -1), shortcut="Shift+F7"),
        action("time.faster", tr("Play faster"), partial(_change_speed, player, 1), shortcut="Shift+F9"),
    )
    for speed in SPEEDS:
        title = tr("Speed {speed}").format(speed=speed_words(speed))
        registry.add(Action(speed_action(speed), title, partial(player.set_speed, speed), checkable=True, only_shows=True))

    def check_speed() -> None:
        for speed in SPEEDS:
            registry[speed_action(speed)].setChecked(speed == player.speed)

    player.pace_changed.connect(check_speed)
    player.pace_changed.connect(registry.refresh)
    check_speed()


def _change_speed(player: Player, step: int) -> None:
    player.set_speed(SPEEDS[min(max(SPEEDS.index(player.speed) + step, 0), len(SPEEDS) - 1)])


class PastBar(QWidget):
    """The bar that appears while the user is viewing the history. It also shows a note when the current tab does not support rewinding.

    For a running cluster, this widget is embedded in the top bar, so that the page does not shift when a replay starts. For a recording
    file, the widget has its own row and is always visible.
    """

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        set_background(self, "past")
        self.setFixedHeight(BAR_HEIGHT)
        self.clock = label("", "mono")
        self.sentence = ElidedLabel(fit=fit_sentences)
        title = label(tr("Replay") if context.has_cluster else tr("Recording"), "strong")
        self._compare, live = ActionButton(context.registry["recordings.compare"]), ActionButton(context.registry["time.live"])
        live.setProperty("role", "primary")
        hbox(title, self.clock, (self.sentence, 1), self._compare, live, on=self, margins=(14, 0, 14, 0), spacing=10)
        live.setVisible(context.has_cluster)
        self.hide()
        context.stage.tab_changed.connect(self.refresh)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """If the bar is narrow, hide the compare button to leave room for the text. The action remains available in the View menu."""
        super().resizeEvent(event)
        self._compare.setVisible(self.width() >= COMPARE_FROM)

    def refresh(self) -> None:
        """Update the time shown in the bar, or hide the bar if the UI is live."""
        context, player = self._context, self._context.player
        was_hidden = self.isHidden()
        context.top_bar.set_replaying(player.is_past and context.has_cluster)
        self.setVisible(player.is_past)
        if not player.is_past or player.history.is_empty:
            return
        self.clock.setText((format_clock if context.has_cluster else format_date)(player.at_ms))
        if not context.has_cluster:
            text = context.recording_words
        elif context.stage.tab.asks_cluster:
            text = "▲ " + context.live_only_message()
        else:
            text = tr("{ago}. The cluster is still running. Click Live to return to the present and run commands.").format(
                ago=format_ago(player.history.end_ms - player.at_ms)
            )
        self.sentence.set_text(text)
        if was_hidden:
            announce(self, text)

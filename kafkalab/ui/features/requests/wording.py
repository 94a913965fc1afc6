"""Formats captured requests for the request list and the sequence diagram."""

from collections.abc import Callable
from functools import lru_cache
from typing import Final, NamedTuple

from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.wording import answered, asked, tone_of
from kafkalab.engine.telemetry.ring import Delivery
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.client_names import full_client_name
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.theme.formats import format_count

ROWS_KEPT_MAX: Final = 512
CHARACTERS_MAX: Final = 1_000
_TONES: Final = {"plain": Tone.TEXT, "quiet": Tone.MUTED, "warning": Tone.WARN, "error": Tone.ERROR}


class RowWords(NamedTuple):
    """The display text for one captured request, covering every column except the time. Also holds the color used for the response."""

    client: str
    node: str
    api: str
    asked: str
    answered: str
    latency: str
    tone: Tone


class RowWording:
    """Formats captured requests for display. The text is cached, because formatting requires decoding both the request and the response.
    Thread-safe.
    """

    def __init__(self, node_name: Callable[[int], str], label_of: Callable[[str], str]) -> None:
        self.say = WindowVoice(node_name, label_of)
        self.of = lru_cache(ROWS_KEPT_MAX)(self._format_row)

    def _format_row(self, row: Row) -> RowWords:
        say, tone, peer = self.say, _TONES[tone_of(row)], row.connection.peer_node_id
        is_timed = row.kind == "request" and row.delivery is not Delivery.NOT_EXPECTED
        client = say.node(peer) if peer >= 0 else full_client_name(row.application, row.client_id, say.client(row.application))
        return RowWords(
            client[:CHARACTERS_MAX],
            str(row.node_id),
            row.title or tr("connection"),
            asked(row, say)[:CHARACTERS_MAX],
            f"{MARKS.get(tone, '')} {answered(row, say)}".lstrip()[:CHARACTERS_MAX],
            "" if not is_timed else f"{row.latency_ms:.1f}" if row.latency_ms < 1_000 else format_count(round(row.latency_ms)),
            Tone.MUTED if tone is Tone.TEXT and not row.is_finished else tone,
        )

"""Formats event text for the UI, in the user's language and with the same number formats as the other views."""

from collections.abc import Callable, Sequence

from kafkalab.engine.telemetry.voice import Voice
from kafkalab.ui import language
from kafkalab.ui.model.core.faults import describe_offset, party_list
from kafkalab.ui.terms import unmarked
from kafkalab.ui.theme.formats import format_bytes, format_count, format_ms, format_span, join_names


class WindowVoice(Voice):
    """Formats event text for the UI: translates it, adds thousands separators and shortens long lists."""

    def __init__(self, name_of: Callable[[int], str] = "node {}".format, label_of: Callable[[str], str] = str) -> None:
        super().__init__(name_of)
        self._label_of = label_of

    def client(self, application: str, logged: str = "") -> str:
        return self._label_of(application) if application else logged

    def tr(self, text: str) -> str:
        # Strip the glossary markup to save memory. There are many timeline rows, and they are kept for a long time.
        return unmarked(language.tr(text))

    def trn(self, singular: str, plural: str, n: int, /, **values: object) -> str:
        return str(language.trn(singular, plural, n, **values))

    def message(self, message: str) -> str:
        return language.tr_message(message)

    def number(self, value: int) -> str:
        return format_count(value)

    def span(self, value_ms: float) -> str:
        return format_ms(value_ms)

    def long_span(self, value_ms: float) -> str:
        return format_span(round(value_ms, -3))

    def size(self, size_bytes: int) -> str:
        return format_bytes(size_bytes)

    def clock_offset(self, seconds: float) -> str:
        return describe_offset(seconds)

    def parties(self, ids: Sequence[int]) -> str:
        return party_list(ids, self.node)

    def names(self, names: Sequence[str]) -> str:
        return join_names(list(names))

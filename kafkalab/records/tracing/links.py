"""Connects the dead letters of a trace with their originals."""

from kafkalab.analysis.dead_letters import DeadLetter, Origin
from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.records.record import ListedRecord
from kafkalab.records.tracing.originals import Evidence, Verdict, evidence_of, match_original


class Links:
    """The records of one trace, and what :func:`match_original` has said about them."""

    def __init__(self) -> None:
        self._records: dict[Origin, Evidence] = {}
        self._verdicts: dict[Origin, dict[Origin, Verdict | None]] = {}
        """Keyed by a position that dead letters name, and then by dead letter. None until the record there has been read."""

    def __contains__(self, position: Origin) -> bool:
        return position in self._records

    def add(self, record: ListedRecord) -> set[Origin]:
        """Add a record to the trace. Return the positions that it names and that have yet to be read."""
        added = evidence_of(record)
        self._records[added.position] = added
        self._check_as_original(added)
        named = _named(added.letter)
        for position in named:
            candidate = self._records.get(position)
            verdict = None if candidate is None else match_original(added, candidate).verdict
            self._verdicts.setdefault(position, {})[added.position] = verdict
        return {position for position in named if position not in self._records}

    def may_be_original(self, record: ListedRecord) -> bool:
        """Whether a record may be the original of a dead letter in the trace."""
        return any(verdict != "other" for verdict in self._check_as_original(evidence_of(record)))

    def may_have_original(self, record: ListedRecord, letter: DeadLetter) -> bool:
        """Whether a record in the trace may be the original of a dead letter."""
        candidates = (self._records[position] for position in _named(letter) if position in self._records)
        return any(match_original(evidence_of(record), candidate).verdict != "other" for candidate in candidates)

    def marked(self, record: TracedRecord) -> TracedRecord:
        """Return a dead letter with the positions that do not, or may not, hold its original."""
        if record.dead_letter is None:
            return record

        def having(verdict: Verdict) -> tuple[Origin, ...]:
            named = _named(record.dead_letter)
            return tuple(position for position in named if self._verdicts.get(position, {}).get(record.position) == verdict)

        return record._replace(uncertain_originals=having("uncertain"), replaced_originals=having("other"))

    def forget(self, topic: str) -> None:
        """Drop the records of a deleted topic."""
        self._records = {position: record for position, record in self._records.items() if position.topic != topic}
        for position, verdicts in self._verdicts.items():
            kept = {letter: verdict for letter, verdict in verdicts.items() if letter.topic != topic}
            self._verdicts[position] = dict.fromkeys(kept) if position.topic == topic else kept

    def _check_as_original(self, candidate: Evidence) -> list[Verdict | None]:
        verdicts = self._verdicts.get(candidate.position, {})
        for position in verdicts:
            verdicts[position] = match_original(self._records[position], candidate).verdict
        return list(verdicts.values())


def _named(letter: DeadLetter | None) -> list[Origin]:
    return [] if letter is None else list(dict.fromkeys(filter(None, (letter.origin, letter.source))))

"""The wording of the reasons for which Kafka Streams drops a record. Findings, summaries, traces and the app share it."""

from typing import Final, NamedTuple

from kafkalab.analysis.telemetry import drops
from kafkalab.common.texts import translatable


class ReasonWords(NamedTuple):
    cause: str
    """A phrase that fits one record or several."""
    advice: str


_WORDS: Final = {
    drops.EXPIRED_WINDOW: ReasonWords(
        translatable("too late for a closed window"),
        translatable(
            "Increase the grace period, or look for a timestamp that is too far ahead. Overlapping windows may still count a late record."
        ),
    ),
    drops.EXPIRED_IN_STORE: ReasonWords(
        translatable("too old for a state store"),
        translatable(
            "Increase the grace period or the store's retention, or check the timestamps. A record that was not stored may still have "
            "produced a result."
        ),
    ),
    drops.NULL_KEY: ReasonWords(
        translatable("null key"),
        translatable("Tables, joins and aggregations need a key. Set it in the producer, or read a stream and call selectKey() first."),
    ),
    drops.NULL_KEY_OR_VALUE: ReasonWords(
        translatable("null key or value"),
        translatable("This step needs both a key and a value. Set them, or remove such records with filter() first."),
    ),
    drops.NULL_JOIN_KEY_OR_VALUE: ReasonWords(
        translatable("null join key or value"),
        translatable(
            "A join needs a value and a key. For a global table, that is the key which your key mapper returns. If a left join drops a "
            "record only because that is null, upgrade Kafka Streams."
        ),
    ),
    drops.NULL_FOREIGN_KEY: ReasonWords(
        translatable("null foreign key"),
        translatable("Check the join's foreign key extractor, or use leftJoin() to keep rows without a foreign key."),
    ),
    drops.NEGATIVE_TIMESTAMP: ReasonWords(
        translatable("negative timestamp"),
        translatable("Check the timestamp extractor, and the field that it reads."),
    ),
    drops.DESERIALIZATION_ERROR: ReasonWords(
        translatable("deserialization error"),
        translatable("Check that the serdes match what the producer writes. The exception is in the application's output."),
    ),
    drops.NO_PARTITION: ReasonWords(
        translatable("no partition chosen"),
        translatable("Unless it is meant to drop records, make the StreamPartitioner return at least one partition."),
    ),
    drops.OTHER: ReasonWords(
        translatable("reason in the log"),
        translatable("Search the application's output for “Skipping record”."),
    ),
}


def reason_words(reason: str) -> ReasonWords:
    """Describe a reason. A recording from a later version may have one that is unknown here."""
    return _WORDS.get(reason, _WORDS[drops.OTHER])

"""Tells a write that failed from a write that may have happened."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from kafkalab.client.errors import ClientError
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import joined, translatable
from kafkalab.records.writing.producer import Producer

NOTHING_WRITTEN: Final = translatable("Nothing was written.")


def outcome_text(producer: Producer, count: int) -> str:
    """Say how many of ``count`` records were written, and how many are in doubt."""
    if not producer.may_have_written:
        return NOTHING_WRITTEN
    if count == 1 and producer.in_doubt:
        return translatable("The record may have been written.")
    written = translatable("{done} of {total} records written.").format(done=f"{producer.acknowledged:,}", total=f"{count:,}")
    in_doubt = translatable("Additional records that may have been written: {count}.").format(count=f"{producer.in_doubt:,}")
    return joined((written, in_doubt if producer.in_doubt else ""), " ")


@contextmanager
def reporting_outcome(producer: Producer, count: int) -> Iterator[None]:
    """Set ``may_have_written`` on an error that stops a write, and add the outcome to its message. The error keeps its type."""
    try:
        yield
    except (HostError, ClientError) as error:
        if producer.may_have_written:
            error.may_have_written = True
            if isinstance(error, HostError):
                error.args = (_followed_by(error, outcome_text(producer, count)),)
            else:
                error.add_note(outcome_text(producer, count))
        raise


def as_host_error(error: ClientError) -> HostError:
    """Convert a client's error, keeping the outcome of a write."""
    notes = getattr(error, "__notes__", ())
    converted = HostError(_followed_by(error, " ".join(notes)) if notes else str(error))
    converted.may_have_written = error.may_have_written
    return converted


def _followed_by(error: Exception, sentence: str) -> str:
    return joined((error, sentence), " " if str(error).endswith(".") else ". ")

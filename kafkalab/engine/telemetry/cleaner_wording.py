"""Messages that explain why the log cleaner cannot compact a log. They cover every cause except a low dirty ratio."""

from kafkalab.engine.telemetry.outlines import CleanerFacts, CleanerLimit, CleanerState
from kafkalab.engine.telemetry.voice import Voice


def why_stopped(facts: CleanerFacts, say: Voice) -> str:
    """Explain why the log cleaner is skipping this log entirely. Return an empty string if it is not."""
    match facts.state:
        case CleanerState.OFF:
            return say.tr("The broker's log cleaner is disabled (log.cleaner.enable, log.cleaner.threads).")
        case CleanerState.FAILED:
            return say.tr("The log will not be compacted until the broker restarts: {cause}").format(cause=say.message(facts.cause))
        case CleanerState.MOVING:
            return say.tr("Compaction is paused while the log is being moved to another directory.")
        case _:
            return ""


def why_limited(facts: CleanerFacts, now_ms: float, say: Voice) -> str:
    """Explain why some closed segments cannot be compacted yet. Return an empty string if all of them are eligible."""
    offset = say.number(facts.first_uncleanable_offset)
    match facts.limit:
        case CleanerLimit.OPEN_TRANSACTION:
            return say.tr("An open transaction is blocking compaction at offset {offset}.").format(offset=offset)
        case CleanerLimit.HIGH_WATERMARK:
            return say.tr("Compaction stops at offset {offset} because the segment there is not fully replicated.").format(offset=offset)
        case CleanerLimit.MIN_LAG if facts.limit_ends_ms > now_ms:
            text = say.tr("Records from offset {offset} onward cannot be compacted for another {span} (min.compaction.lag.ms).")
            return text.format(offset=offset, span=say.span(facts.limit_ends_ms - now_ms))
        case CleanerLimit.MIN_LAG:
            return say.tr("Records from offset {offset} onward have just become eligible for compaction (min.compaction.lag.ms).").format(
                offset=offset
            )
        case _:
            return ""

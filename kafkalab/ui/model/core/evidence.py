"""Words an exception or a stack sample in one line."""

from typing import Final

from kafkalab.analysis.telemetry.evidence import CodeLocation, ExceptionSummary, OffsetRange, PrintedException, StackSample
from kafkalab.ui.language import tr

HEADLINE_MAX: Final = 120

Evidence = ExceptionSummary | StackSample


def short_headline(exception: PrintedException) -> str:
    """Return an exception's type, and the start and end of its message."""
    return exception.shortened(title_of(exception), HEADLINE_MAX)


def is_untyped(exception: PrintedException) -> bool:
    """Whether it is the error with which a program ended, and has neither a stack trace nor a type."""
    return exception.language is None and exception.type == "error"


def title_of(exception: PrintedException) -> str:
    return exception.message.partition("\n")[0] if is_untyped(exception) and exception.message else exception.headline


def offsets_words(offsets: OffsetRange) -> str:
    """Return a text such as ``10-13``."""
    last = offsets.end_offset - 1
    return str(last) if offsets.start_offset == last else f"{offsets.start_offset}-{last}"


def exception_words(exception: PrintedException) -> str:
    """Return a text such as ``KeyError: 'seats' at main.py:42``."""
    if exception.location is None:
        return short_headline(exception)
    return tr("{exception} at {location}").format(exception=short_headline(exception), location=str(exception.location))


def location_words(location: CodeLocation) -> str:
    """Return a text such as ``billing.py:16 in charge``."""
    if not location.function:
        return str(location)
    return tr("{location} in {function}").format(location=str(location), function=location.function)


def stack_words(sample: StackSample) -> str:
    """Return a text such as ``billing.py:16 in charge, waiting in requests.post``."""
    place = location_words(sample.location)
    return tr("{place}, waiting in {function}").format(place=place, function=sample.waiting_in) if sample.waiting_in else place


def without_message(evidence: Evidence) -> Evidence:
    """Leave out an exception's message, which may quote a record or a secret."""
    return evidence if isinstance(evidence, StackSample) else evidence._replace(latest=evidence.latest._replace(message=""))


def evidence_words(evidence: Evidence) -> str:
    return stack_words(evidence) if isinstance(evidence, StackSample) else exception_words(evidence.latest)

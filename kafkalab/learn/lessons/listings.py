"""The source code and the live values that a step lists in its card."""

from typing import Final

from kafkalab.learn.lessons.lesson import LessonStep
from kafkalab.learn.lessons.quantities import QUANTITIES
from kafkalab.learn.lessons.readings import Situation, as_text
from kafkalab.learn.lessons.view import Listing

LINES_MAX: Final = 8
LINE_LENGTH_MAX: Final = 200


def listings_of(step: LessonStep, situation: Situation) -> tuple[Listing, ...]:
    """Return the step's code, and the last lines of each value that it shows."""
    listings = [Listing("", step.code)] if step.code else []
    for reading in step.listings:
        value = reading.take(situation)
        items = value if isinstance(value, tuple) else (value,)
        lines = [as_text(item)[:LINE_LENGTH_MAX] for item in items[-LINES_MAX:] if item is not None]
        if len(items) > LINES_MAX:
            lines[0] = "…"
        title = reading.arguments[0].fill(situation) if reading.arguments else reading.name
        listings.append(Listing(title, tuple(lines), "" if reading.is_remembered else QUANTITIES[reading.name].absent))
    return tuple(listings)

"""Translates the error explanations in :mod:`kafkalab.analysis.error_catalog` into the user's language."""

from kafkalab.analysis import error_catalog
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.language import tr, tr_message


def reason_of(given: GivenError) -> str:
    """Return the translated cause of an error. The result may be an empty string."""
    return tr_message(error_catalog.reason_of(given))


def error_words(given: GivenError) -> str:
    """Format an error and its cause, such as ``NOT_ENOUGH_REPLICAS: 1 in sync, min.insync.replicas is 2``."""
    return ": ".join(filter(None, (given.error, reason_of(given))))


def advice_of(given: GivenError) -> str:
    """The translated advice for an error."""
    return tr(error_catalog.advice_of(given))

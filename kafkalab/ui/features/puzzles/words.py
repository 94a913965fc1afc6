"""Translates the texts that come from :mod:`kafkalab.learn.puzzles`."""

from kafkalab.ui.language import tr_message, with_particles


def shown(text: str) -> str:
    return with_particles(tr_message(text))

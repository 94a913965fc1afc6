"""Marks the sentences that only guess at a cause, so that they can be left out once an exception gives it."""

from typing import Final

from kafkalab.common.texts import Translatable, joined, translatable

_GUESS: Final = translatable("{guess}")


def guess(sentence: str) -> str:
    """Mark a sentence. The mark survives in a text that is built with ``joined(sentences, " ")``."""
    return _GUESS.format(guess=sentence)


def without_guesses(text: str) -> str:
    if not isinstance(text, Translatable) or text.values is None:
        return text
    if text.template == _GUESS:
        return ""
    if text.template != " ".join(f"{{{name}}}" for name in text.values):
        return text
    return joined((without_guesses(str(sentence)) for sentence in text.values.values()), " ")

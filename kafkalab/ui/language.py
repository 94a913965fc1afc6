"""Translates UI text. This module does not depend on Qt, so the model can use it too.

The catalogs are Qt Linguist files, ``resources/translations/<area>_<language>.ts``. They are read directly, so there is no compiled copy
that could be out of date. Text is in English until :func:`use_language` is called.
"""

import logging
import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from string import Formatter
from typing import Final

from kafkalab.common.resources import resources_dir
from kafkalab.common.texts import Translatable, translatable
from kafkalab.ui.terms import TermedText, with_terms

__all__ = [
    "LANGUAGES",
    "SYSTEM",
    "chosen_language",
    "current_language",
    "tr",
    "tr_message",
    "translatable",
    "trn",
    "use_language",
    "with_particles",
]

_log = logging.getLogger(__name__)

ENGLISH: Final = "en"
SYSTEM: Final = "system"
"""The preference value that selects the operating system's language."""
MARKED_KEPT_MAX: Final = 8_192
"""The size limit for the cache of labels that have glossary markup. It is large enough to hold every UI string."""


@dataclass(frozen=True, slots=True)
class Language:
    """A supported UI language."""

    name: str
    """The language's native name."""
    plural_form: Callable[[int], int]
    """Maps a count to the index of the plural form to use from the catalog."""


LANGUAGES: Final[Mapping[str, Language]] = {
    ENGLISH: Language("English", lambda count: int(count != 1)),
    "ko": Language("한국어", lambda count: 0),
}

_language = ENGLISH
_forms: dict[tuple[str, str], list[str]] = {}
"""Translations, keyed by (English text, disambiguation hint). Each value holds a single translation, or one translation per plural form."""


def tr(text: str, meaning: str = "") -> str:
    """Translate text into the user's language, for example ``tr("Kill {node}").format(node=name)``.

    A label that contains a Kafka term is marked so that widgets can explain the term. See :mod:`kafkalab.ui.terms`.

    :param meaning: disambiguates identical English strings that need different translations.
    """
    if isinstance(text, TermedText):
        return text
    translated = _translated(text, meaning or (text.meaning if isinstance(text, Translatable) else ""))
    return _mark_terms(text, translated) or translated


@lru_cache(maxsize=MARKED_KEPT_MAX)
def _mark_terms(english: str, translated: str) -> TermedText | None:
    text = with_terms(english, translated, _language)
    return text if isinstance(text, TermedText) else None


def _translated(text: str, meaning: str) -> str:
    forms = _forms.get((text, meaning))
    return text if forms is None else forms[0]


def trn(singular: str, plural: str, n: int, /, **values: object) -> str:
    """Translate and format text that depends on a count, for example ``trn("{n} record in {topic}", "{n} records in {topic}", 3,
    topic=name)``.
    """
    forms = _forms.get((plural, ""))
    if forms is None:
        template = singular if n == 1 else plural
    else:
        template = forms[min(LANGUAGES[_language].plural_form(n), len(forms) - 1)]
    return (_mark_terms(plural if forms else template, template) or template).format(n=f"{n:,}", **values)


def tr_message(message: str) -> str:
    """Translate a message from a lower layer or another process.

    The message's template is translated, as are any templates nested in its values. A message without a template, such as a broker's error
    message, is returned unchanged.
    """
    if not _forms or not isinstance(message, Translatable):
        return message
    template = _translated(message.template, message.meaning)
    if message.values is None:
        return template
    return template.format(**{name: tr_message(value) if isinstance(value, str) else value for name, value in message.values.items()})


def placeholders(text: str) -> frozenset[str]:
    """Return the named placeholders in a template, including their format specs. The result is empty if the template is invalid."""
    try:
        return frozenset(f"{name}:{spec}" for _, name, spec, _ in Formatter().parse(text) if name and name.isidentifier())
    except ValueError:
        return frozenset()


def current_language() -> str:
    """The code of the language in use."""
    return _language


def chosen_language(preference: str, system_languages: Iterable[str]) -> str:
    """Resolve the language preference. :data:`SYSTEM` resolves to the first system language (such as ``ko-KR``) that the app supports."""
    codes = (re.split(r"[-_.]", name)[0].lower() for name in (preference, *system_languages))
    return next((code for code in codes if code in LANGUAGES), ENGLISH)


def use_language(code: str) -> None:
    """Load the catalogs for a language. Strings that were translated earlier are not updated."""
    global _language
    _language = code
    _forms.clear()
    _mark_terms.cache_clear()
    if (folder := resources_dir()) is not None:
        for path in sorted((folder / "translations").glob(f"*_{code}.ts")):
            _load(path)


def _load(path: Path) -> None:
    from xml.etree import ElementTree  # Import lazily, because English does not need the XML parser.

    try:
        catalog = ElementTree.parse(path)
    except (OSError, ElementTree.ParseError) as error:
        _log.warning("could not load translations from %s, using English: %s", path, error)
        return
    for message in catalog.iter("message"):
        source, translation = message.findtext("source", ""), message.find("translation")
        if translation is None or translation.get("type"):
            continue
        forms = [form.text or "" for form in list(translation) or [translation]]
        if all(forms):
            _forms[source, message.findtext("comment", "")] = [_KoreanTemplate(f) if _OPEN_PARTICLE.search(f) else f for f in forms]


# --- Korean particles ----------------------------------------------------------------------------------------

_PARTICLES: Final = {"이(가)": "이가", "을(를)": "을를", "은(는)": "은는", "과(와)": "과와", "(으)로": ("으로", "로")}
"""Maps each Korean particle to (form after a consonant, form after a vowel). The keys combine both forms, as in ``이(가)``. Translation
catalogs use this spelling after a placeholder.
"""
_ANY_PARTICLE: Final = "|".join(map(re.escape, _PARTICLES))
_OPEN_PARTICLE: Final = re.compile(rf"\}}['\"’”]?(?:{_ANY_PARTICLE})")
_DIGITS_SPOKEN: Final = dict(zip("0123456789", "영일이삼사오육칠팔구", strict=True))
_FINALS: Final = 28
"""The number of choices for the final consonant of a Hangul syllable, including none (index 0). Syllables that differ only in their final
consonant have consecutive code points.
"""
_FINAL_RIEUL: Final = 8


class _KoreanTemplate(str):
    """A template that contains a Korean particle. The correct form of the particle depends on the value of the preceding placeholder."""

    def format(self, /, *args: object, **values: object) -> str:
        return with_particles(super().format(*args, **values))


def with_particles(text: str) -> str:
    """Resolve Korean particles, for example ``브로커 2이(가)`` → ``브로커 2가``.

    If the preceding word is written in Latin letters, its pronunciation is unknown, so both forms of the particle are kept.
    """

    def choose(found: re.Match[str]) -> str:
        last, quote, particle = found.groups()
        final = (ord(_DIGITS_SPOKEN.get(last, last)) - ord("가")) % _FINALS
        after_vowel = final == 0 or (final == _FINAL_RIEUL and particle == "(으)로")
        return f"{last}{quote}{_PARTICLES[particle][after_vowel]}"

    return re.sub(rf"([0-9가-힣])(['\"’”]?)({_ANY_PARTICLE})", choose, text)

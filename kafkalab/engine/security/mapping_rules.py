"""``ssl.principal.mapping.rules``: from the subject of a client's certificate to a user name (KIP-371)."""

from __future__ import annotations

from typing import Final, NamedTuple

# Unlike re, it reads Java's named groups and character properties, and can give up.
import regex

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.failures import HandshakeError, Reason, shown

RULES: Final = "ssl.principal.mapping.rules"
MATCH_TIMEOUT_S: Final = 1.0
_RULE: Final = regex.compile(r"(?:DEFAULT|RULE:((?:\\.|[^\\/])*)/((?:\\.|[^\\/])*)/([LU]?)[^,]*)\s*(?:,[\s,]*|$)")
_REFERENCE: Final = regex.compile(r"\\(.)|\$\{(\w+)\}|\$([0-9]+)")


class _Rule(NamedTuple):
    pattern: regex.Pattern[str]
    replacement: str
    case: str

    def apply(self, subject: str) -> str | None:
        if not self.pattern.fullmatch(subject, timeout=MATCH_TIMEOUT_S):
            return None
        name = self.pattern.sub(self._expand, subject, timeout=MATCH_TIMEOUT_S)
        return {"L": name.lower(), "U": name.upper()}.get(self.case, name)

    def _expand(self, match: regex.Match[str]) -> str:
        def value(reference: regex.Match[str]) -> str:
            escaped, name, digits = reference.groups("")
            if name in self.pattern.groupindex:
                return match[name] or ""
            # Java takes as many digits as name a group; Kafka keeps a reference to a missing group as text.
            for end in range(len(digits), 0, -1):
                if int(digits[:end]) <= self.pattern.groups:
                    return (match[int(digits[:end])] or "") + digits[end:]
            return escaped or reference[0]

        return _REFERENCE.sub(value, self.replacement)


_DEFAULT: Final = _Rule(regex.compile(r"(?s)\A.*"), "$0", "")


class MappingRules:
    """The rules of a listener.

    :raises ConfigError: when one cannot be read.
    """

    def __init__(self, text: str) -> None:
        self._rules: list[_Rule] = []
        rest = text.strip() or "DEFAULT"
        while rest:
            rule = _RULE.match(rest)
            if rule is None:
                raise ConfigError(RULES, text, f"{RULES}: {rest} begins with neither DEFAULT nor RULE:pattern/replacement/")
            try:
                self._rules.append(_DEFAULT if rule[1] is None else _Rule(regex.compile(rule[1]), rule[2], rule[3]))
            except regex.error as e:
                raise ConfigError(RULES, text, f"{RULES}: {rule[1]} is not a regular expression: {e}") from None
            rest = rest[rule.end() :]

    def user_of(self, subject: str) -> str:
        """The name by the first rule that matches.

        :raises HandshakeError: when none does.
        """
        try:
            for rule in self._rules:
                if (name := rule.apply(subject)) is not None:
                    return name
        except TimeoutError:
            raise HandshakeError(Reason.NO_MAPPING_RULE, f"A rule of {RULES} takes too long for {shown(subject)}. Simplify it.") from None
        detail = f"No rule of {RULES} matches the certificate of {shown(subject)}. Add a rule, or DEFAULT as the last one."
        raise HandshakeError(Reason.NO_MAPPING_RULE, detail, user=subject)

"""Maps a client certificate's subject to a user name using ``ssl.principal.mapping.rules`` (KIP-371)."""

from typing import Final, NamedTuple

# Unlike re, the regex package supports timeouts and Java's syntax for named groups and character properties.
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
            # In a group reference such as $12, Java uses the longest run of digits that forms a valid group number. If no such group
            # exists, Kafka keeps the reference as literal text.
            for end in range(len(digits), 0, -1):
                if int(digits[:end]) <= self.pattern.groups:
                    return (match[int(digits[:end])] or "") + digits[end:]
            return escaped or reference[0]

        return _REFERENCE.sub(value, self.replacement)


_DEFAULT: Final = _Rule(regex.compile(r"(?s)\A.*"), "$0", "")


class MappingRules:
    """A listener's principal mapping rules.

    :raises ConfigError: if a rule cannot be parsed.
    """

    def __init__(self, text: str) -> None:
        self._rules: list[_Rule] = []
        rest = text.strip() or "DEFAULT"
        while rest:
            rule = _RULE.match(rest)
            if rule is None:
                raise ConfigError(RULES, text, f"{RULES}: {rest} must start with DEFAULT or RULE:pattern/replacement/")
            try:
                self._rules.append(_DEFAULT if rule[1] is None else _Rule(regex.compile(rule[1]), rule[2], rule[3]))
            except regex.error as e:
                raise ConfigError(RULES, text, f"{RULES}: {rule[1]} is not a regular expression: {e}") from None
            rest = rest[rule.end() :]

    def user_of(self, subject: str) -> str:
        """Return the user name from the first matching rule.

        :raises HandshakeError: if no rule matches.
        """
        try:
            for rule in self._rules:
                if (name := rule.apply(subject)) is not None:
                    return name
        except TimeoutError:
            raise HandshakeError(
                Reason.NO_MAPPING_RULE, f"A rule in {RULES} took too long to match {shown(subject)}. Simplify the rule."
            ) from None
        detail = f"No rule in {RULES} matches the certificate of {shown(subject)}. Add a matching rule, or add DEFAULT as the last rule."
        raise HandshakeError(Reason.NO_MAPPING_RULE, detail, user=subject)

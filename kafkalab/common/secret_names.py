"""The words that make a name that of a secret, whether it names a variable, an option, a config or a field in a program's output.

The patterns are meant to be used with ``re.IGNORECASE``, with or without ``re.VERBOSE``.
"""

import re
from typing import Final

_WORDS: Final = "password|passwd|passphrase|secret|token|apikey"
"""These need no separator, as in ``PGPASSWORD``, and may be followed by more words."""
_RECORD_KEYS: Final = ("partition", "message", "record", "shard", "sort", "idempotency")
"""``PARTITION_KEY`` and the like name a field of the data. Hiding it would hide the cause of a ``KeyError``."""
_KEY: Final = "[._-]" + "".join(f"(?<!(?<![a-z]){word}[._-])" for word in _RECORD_KEYS) + "key"
_ENDINGS: Final = (
    rf"{_WORDS}|(?:api|access|account|secret|private)[._-]?key(?:[._-]base)?|[._-](?:pass|pwd?|pat|dsn|credentials?|user.info)"
)
_ABOUT_SECRET: Final = re.compile(r"[._-](?:file|path|dir|location|url|uri|endpoint|name|type|topic|ms|seconds|ttl)$", re.IGNORECASE)

NAME_END: Final = rf"(?:{_ENDINGS}|{_KEY})"
"""Matches the end of a secret's name."""
NAME_END_IN_TEXT: Final = rf"(?:{_ENDINGS}|pwd|(?=.(?-i:KEY)){_KEY})"
"""The same in free text. There, ``STRIPE_KEY=`` comes from a list of variables, but ``order_key=`` is a record's key."""
OPTION: Final = rf"(?!--?key(?![\w.-]))(?=-)[\w.-]{{0,62}}(?:{NAME_END}|pwd)"
"""Matches a whole option. ``--key`` takes a record's key."""
STEMS: Final = "passw|passphrase|secret|token|jaas"
"""Match anywhere in a name. They are for places in which hiding too much costs little."""
PARTS: Final = ("pass", "pw", "secret", "token", "key", "credential", "info", "dsn", ".pat", "_pat", "-pat")
"""Every match of these patterns contains one of these. Looking for them is much faster than a pattern."""

_VARIABLE: Final = re.compile(rf"(?:{_WORDS})(?![a-z])|(?:{NAME_END}|.pwd(?<!oldpwd))$|^KAFKALAB_PYTHON_HOOK$", re.IGNORECASE)
_WEBHOOK: Final = re.compile(r"webhook(?:[._-]ur[il])?$", re.IGNORECASE)
"""A webhook's URL is a secret, because a caller needs nothing else to post to it."""
_OPTION: Final = re.compile(OPTION, re.IGNORECASE)


def is_secret_variable(name: str) -> bool:
    """Whether a variable holds a secret. ``PASSWORD_FILE`` only describes one, and ``PWD`` is a directory."""
    if _WEBHOOK.search(name):
        return True
    return _VARIABLE.search(name) is not None and _ABOUT_SECRET.search(name) is None


def is_password_option(word: str) -> bool:
    """Whether a command's argument is an option such as ``--db-password``."""
    return _OPTION.fullmatch(word) is not None

"""Finds the variables besides ``KAFKA_BOOTSTRAP_SERVERS`` from which services take their brokers, and points them at the own cluster."""

import re
from collections.abc import Mapping
from typing import Final

from kafkalab.cluster.runs.environment import BOOTSTRAP

_HOST: Final = "{host}"
_PORT: Final = "{port}"
_BOOTSTRAP_NAME: Final = re.compile(r".*BOOTSTRAP_?SERVERS?|BROKER_?LIST")
_KAFKA: Final = r"(?:.*_)?(?:KAFKA|REDPANDA)_"
_ADDRESS_NAME: Final = re.compile(
    rf"""{_KAFKA} (?:
        (?:.*_)? (?:BROKERS?|BOOTSTRAP) (?:_?(?:LIST|STRING))?
      | (?:(?:BROKERS?|BOOTSTRAP|SERVER)_?)? (?:SERVERS?|SEEDS|ENDPOINTS?|UR[LI]S?|HOSTS?|HOSTNAME|ADDRS?|ADDRESS(?:ES)?)
    )""",
    re.VERBOSE,
)
"""It leaves out the addresses of other services, such as ``KAFKA_CONNECT_URL``."""
_PORT_NAME: Final = re.compile(rf"{_KAFKA}(?:(?:BROKER|BOOTSTRAP|SERVER)_?)?PORT")
_KAFKA_URL: Final = re.compile(r"(?:aio)?kafka(?:\+\w+)?://")
_ADDRESS: Final = re.compile(r"""(?:\[[\w:.%]+\]|(?<![\w.-])[\w.-]+):\d{1,5}(?![^\s,;"']*@)(?!\w)""")
"""A host with its port, and not a user with a password."""
_HOST_NAME: Final = re.compile(r"""(?<![\w.-])[\w.-]+(?=["']?(?:[\s,;\]]|/?$))""")
_PLAIN_LIST: Final = re.compile(r"[\w.:, -]+")
_SETTING: Final = re.compile(r"""(bootstrap[._-]?servers["']?\s*[=:]\s*["']?)[\w.-]+:\d+(?:,[\w.-]+:\d+)*""", re.IGNORECASE)
"""Brokers among other settings, as in ``JAVA_TOOL_OPTIONS`` or ``SPRING_APPLICATION_JSON``."""
_NO_ADDRESS: Final = re.compile(r"\d*|true|false|none|null", re.IGNORECASE)


def broker_templates(variables: Mapping[str, str]) -> dict[str, str]:
    """Return a template for each variable that names brokers. It has the form of the value, because the service parses that form."""
    names = {name: re.sub(r"[\W_]+", "_", name.upper()) for name in variables}
    templates = {name: _PORT for name, value in variables.items() if _PORT_NAME.fullmatch(names[name]) and value.isdecimal()}
    has_port_variable = bool(templates)
    for name, value in variables.items():
        if template := _template(names[name], value.strip(), has_port_variable=has_port_variable):
            templates[name] = template
    return templates


def _template(name: str, value: str, *, has_port_variable: bool) -> str:
    is_bootstrap = _BOOTSTRAP_NAME.fullmatch(name) is not None
    if not (is_bootstrap or _ADDRESS_NAME.fullmatch(name) or _KAFKA_URL.match(value)):
        return _SETTING.sub(rf"\1{BOOTSTRAP}", value) if _SETTING.search(value) else ""
    if _NO_ADDRESS.fullmatch(value) or BOOTSTRAP in value or value.startswith(("http://", "https://")):
        return ""
    has_port = _ADDRESS.search(value) is not None
    if not has_port and (has_port_variable or "HOST" in name):
        return _HOST_NAME.sub(_HOST, value)
    if _PLAIN_LIST.fullmatch(value) and (is_bootstrap or "," in value):
        return BOOTSTRAP
    return (_ADDRESS if has_port else _HOST_NAME).sub(f"{_HOST}:{_PORT}", value)

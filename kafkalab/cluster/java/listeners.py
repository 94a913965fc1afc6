"""Builds the ``listeners`` config of a Connect worker that serves only this machine."""

from typing import Final

from kafkalab.cluster.java.guard import guard_jar
from kafkalab.cluster.java.runtime import JavaRuntime, short_run_output, user_options
from kafkalab.common.bind_addresses import bind_addresses
from kafkalab.common.endpoints import LOCALHOST, address_text

_PROBE_CLASS: Final = "kafkalab.BindProbe"
_AGENT_OPTIONS: Final = ("-agentlib", "-agentpath", "-javaagent", "-Xrun")
"""Prefixes of the options that the probe omits. An agent could have side effects, or wait for a debugger."""


def loopback_listeners(java: JavaRuntime, port: int) -> str:
    """Return a listener for each address of ``localhost``. Connect advertises the first, which is the IPv4 address.

    A worker exits if it cannot bind a listener, and a JVM can lack IPv6 even if the machine has it (``java.net.preferIPv4Stack``). The
    other addresses are therefore tested in a JVM first.
    """
    first, *others = bind_addresses(LOCALHOST)
    addresses = [first, *(address for address in others if _can_bind(java, address))]
    return ",".join(f"http://{address_text(address, port)}" for address in addresses)


def _can_bind(java: JavaRuntime, address: str) -> bool:
    options = [option for option in user_options() if not option.startswith(_AGENT_OPTIONS)]
    return short_run_output([java.path, *options, "-cp", str(guard_jar()), _PROBE_CLASS, address]) is not None

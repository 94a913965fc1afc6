"""Plans the listeners of all nodes, based on Kafka's listener configs and the cluster options.

All brokers share one configuration. Broker 1 uses the configured ports, and the ports increase by 1 for each subsequent broker. A larger
increment is used if two listeners would otherwise get the same port. Port 0 means any free port.

Local clients, including built-in clients, must always be able to connect. If no configured listener advertises a loopback address, each
broker gets an extra listener, :data:`OWN_LISTENER`.

If TLS, SASL or an authorizer is enabled, nodes and built-in clients connect through :data:`OWN_TLS_LISTENER`. Controllers then use mutual
TLS as well. The config can override these defaults by specifying other listeners.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from kafkalab.client.config_providers import fill_variables
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.own_addresses import is_own_address, network_address
from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.common.endpoints import (
    BROKER_LISTENER,
    CONTROLLER_LISTENER,
    LOCALHOST,
    LOOPBACK,
    Address,
    Endpoint,
    address_text,
    is_wildcard,
)
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.config.lists import list_items, split_like_java

LISTENERS: Final = "listeners"
ADVERTISED: Final = "advertised.listeners"
PROTOCOLS: Final = "listener.security.protocol.map"
BETWEEN_BROKERS: Final = "inter.broker.listener.name"
PROTOCOL_BETWEEN_BROKERS: Final = "security.inter.broker.protocol"
OF_CONTROLLERS: Final = "controller.listener.names"
AUTHORIZER: Final = "authorizer.class.name"
LISTENER_KEYS: Final = frozenset({LISTENERS, ADVERTISED, PROTOCOLS, BETWEEN_BROKERS, PROTOCOL_BETWEEN_BROKERS, OF_CONTROLLERS})

DEFAULT_PORT: Final = 9092
OWN_LISTENER: Final = "KAFKALAB"
OWN_TLS_LISTENER: Final = "KAFKALAB_TLS"
NEIGHBOURS_MAX: Final = 99
"""The maximum number of brokers, not counting broker 1. Each broker needs its own port, so this also limits how many ports a listener can
use across the cluster.
"""
PLAINTEXT: Final = "PLAINTEXT"
SSL: Final = "SSL"
SASL_SSL: Final = "SASL_SSL"
KNOWN_PROTOCOLS: Final = (PLAINTEXT, SSL, "SASL_PLAINTEXT", SASL_SSL)
_HOST: Final = re.compile(r"[\w.%-]*|[0-9a-fA-F:.]*:[0-9a-fA-F:.%\w-]*")


@dataclass(frozen=True, slots=True)
class ListenerPlans:
    """The listeners that a cluster will open. The port numbers are for broker 1 and the first controller. Port 0 means any free port."""

    brokers: tuple[Endpoint, ...]
    """The broker listeners. The first listener's address is shown to users and is used by local clients."""
    controller: Endpoint
    inter_broker: str
    protocols: Mapping[str, str] = field(default_factory=dict)
    """The security protocols, keyed by listener name. Empty if the cluster does not use TLS, SASL or an authorizer."""
    is_secure: bool = False
    """Whether KafkaLab generates the keys and users for all listeners."""
    controller_alias: str = ""
    """The configured name of the controller listener, if any."""

    @property
    def first_protocol(self) -> str:
        """The security protocol of the first broker listener, whose address is shown to users."""
        return self.protocols.get(self.brokers[0].name, PLAINTEXT)

    @property
    def step(self) -> int:
        """The port offset between consecutive brokers."""
        ports = [endpoint.port for endpoint in self.brokers if endpoint.port]
        distances = {high - low for low in ports for high in ports if low < high <= low + NEIGHBOURS_MAX}
        return next(step for step in range(1, NEIGHBOURS_MAX + 2) if all(distance % step for distance in distances))

    @property
    def main(self) -> Endpoint:
        """The listener that ``--port`` applies to."""
        return next(endpoint for endpoint in self.brokers if endpoint.name != OWN_LISTENER)


@dataclass(frozen=True, slots=True)
class Named:
    """A ``NAME://HOST:PORT`` entry in a listener config."""

    name: str
    host: str
    port: int


def default_port(config: Mapping[str, str]) -> int | None:
    """Return the default port for broker 1. This is Kafka's default port, or None if the ``listeners`` config is set.

    :raises ConfigError: if the listener configs are invalid.
    """
    return None if configured_listeners(fill_variables(config))[0] else DEFAULT_PORT


def plan_listeners(
    config: Mapping[str, str], *, port: int | None = None, host: str | None = None, advertised_host: str | None = None, secure: bool = False
) -> ListenerPlans:
    """Plan the listeners from the broker config and the cluster options.

    :param port: the port of broker 1. If 0, all listeners get free ports. If None, the ports come from the config.
    :param secure: if True, listeners default to SASL_SSL, and PLAINTEXT is not allowed.
    :raises ConfigError: if a config is invalid.
    :raises HostError: if an option is invalid.
    """
    named, controller = configured_listeners(config)
    brokers = named or [Named(SASL_SSL if secure else BROKER_LISTENER, LOCALHOST, 0)]
    protocols = protocols_of(config, named, controller, secure=secure)
    if not named:
        protocols[brokers[0].name] = SASL_SSL if secure else PLAINTEXT
    told = advertised_addresses(config, [*brokers, *controller])
    if not named and host is None and told is None:
        told = {brokers[0].name: (LOOPBACK, 0)}
    if host is not None or advertised_host is not None:
        brokers, told = _with_options(brokers, told, host=host, advertised_host=advertised_host)
    plans = [planned(listener, told) for listener in brokers]
    if port is not None:
        plans = _with_port(plans, port)
    here = next((plan for plan in plans if plan.serves_this_machine), None)
    is_guarded = set(protocols.values()) != {PLAINTEXT} or bool(config.get(AUTHORIZER, "").strip())
    # Do not add a plaintext listener if there are secured listeners, because clients could use it to bypass security.
    if here is None and (secure or all(protocols[plan.name] == PLAINTEXT for plan in plans)):
        here = Endpoint.on_loopback(OWN_LISTENER, 0)
        plans.append(here)
        protocols[OWN_LISTENER] = SASL_SSL if secure else PLAINTEXT
    if here is None or is_guarded:
        here = Endpoint.on_loopback(OWN_TLS_LISTENER, 0)
        plans.append(here)
    quorum = planned(controller[0], None) if controller else Endpoint.on_loopback(CONTROLLER_LISTENER, 0)
    return ListenerPlans(
        brokers=tuple(sorted(plans, key=_preference)),
        controller=replace(quorum, name=CONTROLLER_LISTENER),
        inter_broker=inter_broker_name(config, plans, default=here.name),
        protocols={CONTROLLER_LISTENER: SSL, **protocols, OWN_TLS_LISTENER: SSL} if is_guarded else {},
        is_secure=secure,
        controller_alias=controller[0].name if controller else "",
    )


def _with_port(plans: Sequence[Endpoint], port: int) -> list[Endpoint]:
    """Assign ``port`` to the listener for local clients. If several listeners qualify, prefer a listener that already uses that port."""
    if not port:
        return [plan.moved_to(0) for plan in plans]
    main, *others = sorted(plans, key=lambda plan: (_preference(plan), plan.port != port))
    for other in others:
        if other.port == port and _hosts_overlap(main.host, other.host):
            raise HostError(
                translatable(
                    "Listener {listener} cannot use port {port} because listener {other} already uses it. Choose another port."
                ).format(port=port, listener=main.name, other=other.name)
            )
    return [main.moved_to(port), *others]


def _hosts_overlap(host: str, other: str) -> bool:
    return host == other or is_wildcard(host) or is_wildcard(other)


def _with_options(
    brokers: Sequence[Named], told: dict[str, Address] | None, *, host: str | None, advertised_host: str | None
) -> tuple[list[Named], dict[str, Address] | None]:
    """Apply the ``host`` and ``advertised_host`` options. These options can be used only if the config has exactly one broker listener."""
    if len(brokers) > 1:
        names = " and ".join(listener.name for listener in brokers)
        raise HostError(
            translatable(
                "--host and --advertised-host only work with a single listener, but {setting} defines {names}. Set each "
                "listener's host in that config."
            ).format(setting=LISTENERS, names=names)
        )
    (only,) = brokers
    if host is not None:
        only = replace(only, host=checked_host(translatable("host"), host))
    if advertised_host is not None:
        address = checked_host(translatable("advertised host"), advertised_host)
        if is_wildcard(address):
            raise HostError(
                translatable("Clients cannot connect to the advertised host {host!r}. Specify a host that they can reach.").format(
                    host=advertised_host
                )
            )
        port = told[only.name][1] if told is not None and only.name in told else only.port
        told = {**(told or {}), only.name: (address, port)}
    return [only], told


def _preference(plan: Endpoint) -> int:
    """Sort key that ranks listeners for local clients: loopback first, then this machine's other addresses."""
    if plan.serves_this_machine:
        return {OWN_LISTENER: 2, OWN_TLS_LISTENER: 5}.get(plan.name, 0)
    if plan.advertised is None:
        return 4
    host, port = plan.advertised
    is_reached = port == plan.port and is_own_address(host) and (is_wildcard(plan.host) or plan.host == host)
    return 1 if is_reached else 3


def planned(listener: Named, told: Mapping[str, Address] | None) -> Endpoint:
    """Resolve a listener's advertised address.

    The configured address is used if there is one, and otherwise the bind address. A wildcard is replaced with this machine's address,
    and port 0 with the listener's port.
    """
    advertised = (listener.host, listener.port) if told is None else told.get(listener.name)
    if advertised is not None and advertised[1] == 0:
        advertised = advertised[0], listener.port
    if advertised is not None and is_wildcard(advertised[0]):
        # Advertise this machine's address, because clients cannot connect to a wildcard address. This differs from Kafka, which rejects
        # 0.0.0.0 and replaces an empty host with the machine's host name.
        advertised = network_address() or LOOPBACK, advertised[1]
    return Endpoint(listener.name, listener.host, listener.port, advertised)


# --- settings --------------------------------------------------------------------------------------


def controller_names(config: Mapping[str, str]) -> list[str]:
    """Return the controller listener names. Brokers connect to the first listener in the list."""
    return [name.strip().upper() for name in config.get(OF_CONTROLLERS, CONTROLLER_LISTENER).split(",")]


def listener_prefix(name: str) -> str:
    """The prefix of a listener's config keys."""
    return f"listener.name.{name.lower()}."


def with_controller_prefix(config: Mapping[str, str], alias: str) -> dict[str, str]:
    """Rewrite the controller listener's config keys to use KafkaLab's fixed name for that listener."""
    old, new = listener_prefix(alias or CONTROLLER_LISTENER), listener_prefix(CONTROLLER_LISTENER)
    return {new + key.removeprefix(old) if key.startswith(old) else key: value for key, value in config.items()}


def configured_listeners(config: Mapping[str, str]) -> tuple[list[Named], list[Named]]:
    """Split ``listeners`` into broker listeners and controller listeners."""
    if LISTENERS not in config:
        return [], []
    named = endpoints_in(config, LISTENERS)
    of_controllers = controller_names(config)
    brokers = [listener for listener in named if listener.name not in of_controllers]
    controllers = [listener for listener in named if listener.name in of_controllers]
    for listener in brokers:
        if listener.name in (OWN_LISTENER, OWN_TLS_LISTENER, CONTROLLER_LISTENER):
            raise refusal(config, LISTENERS, f"the listener name {listener.name} is reserved by KafkaLab: choose another name")
    if len(controllers) > 1:
        names = " and ".join(listener.name for listener in controllers)
        raise refusal(config, LISTENERS, f"{names} are controller listeners, but KafkaLab supports only one: remove the others")
    _check_no_conflicts(config, named)
    return brokers, controllers


def protocols_of(config: Mapping[str, str], brokers: Sequence[Named], controllers: Sequence[Named], *, secure: bool) -> dict[str, str]:
    """Return the security protocol of each configured listener, keyed by the listener name that KafkaLab uses."""
    found = {}
    for listener in (*brokers, *controllers):
        default = (SSL if secure else PLAINTEXT) if listener in controllers else (SASL_SSL if secure else "")
        protocol = protocol_map(config).get(listener.name, default)
        if not protocol:
            raise refusal(
                config,
                LISTENERS,
                f"no security protocol is defined for listener {listener.name}: add {PROTOCOLS}={listener.name}:PLAINTEXT",
            )
        if secure and protocol == PLAINTEXT:
            way_out = f"map it to SASL_SSL or SSL in {PROTOCOLS}, or start with --no-secure"
            raise refusal(config, LISTENERS, f"listener {listener.name} would allow insecure access to a secure cluster: {way_out}")
        found[CONTROLLER_LISTENER if listener in controllers else listener.name] = protocol
    return found


def _check_no_conflicts(config: Mapping[str, str], named: Sequence[Named]) -> None:
    for i, listener in enumerate(named):
        for other in named[:i]:
            if listener.name == other.name:
                raise refusal(config, LISTENERS, f"two listeners are named {listener.name}: listener names must be unique")
            if listener.port and listener.port == other.port and _hosts_overlap(listener.host, other.host):
                raise refusal(
                    config, LISTENERS, f"{other.name} and {listener.name} both use port {listener.port}: each listener needs its own port"
                )


def advertised_addresses(config: Mapping[str, str], listeners: Sequence[Named]) -> dict[str, Address] | None:
    """Return the addresses in ``advertised.listeners``, keyed by listener name, or None if that config is not set."""
    if not config.get(ADVERTISED, "").strip():
        return None
    told = endpoints_in(config, ADVERTISED)
    names = [listener.name for listener in listeners]
    for listener in told:
        if listener.name not in names:
            line = listeners_text(replace(each, host=LOCALHOST) for each in told)
            remedy = "" if LISTENERS in config else f" by default. Add {LISTENERS}={line}"
            raise refusal(config, ADVERTISED, f"{listener.name} is not a listener; {LISTENERS} defines {', '.join(names)}{remedy}")
        if listener.host and is_wildcard(listener.host):
            raise refusal(config, ADVERTISED, f"clients cannot connect to {listener.host}: specify an address that they can reach")
    return {listener.name: (listener.host, listener.port) for listener in told}


def inter_broker_name(config: Mapping[str, str], plans: Sequence[Endpoint], *, default: str) -> str:
    """Return the name of the configured inter-broker listener.

    :raises ConfigError: if that listener is not advertised.
    """
    name, protocol = config.get(BETWEEN_BROKERS, "").strip().upper(), config.get(PROTOCOL_BETWEEN_BROKERS, "").strip()
    if name and protocol:
        raise refusal(config, BETWEEN_BROKERS, f"it cannot be combined with {PROTOCOL_BETWEEN_BROKERS}")
    key = BETWEEN_BROKERS
    if protocol and protocol != PLAINTEXT:
        key, name = PROTOCOL_BETWEEN_BROKERS, protocol.upper()
    names = [plan.name for plan in plans if plan.advertised is not None]
    if name and name not in names:
        raise refusal(config, key, f"the brokers do not advertise this listener: use one of {', '.join(names)}")
    return name or default


def listeners_text(listeners: Iterable[Named]) -> str:
    """Format listeners as a value for ``listeners`` or ``advertised.listeners``."""
    return ",".join(f"{listener.name}://{address_text(listener.host, listener.port)}" for listener in listeners)


def endpoints_in(config: Mapping[str, str], key: str) -> list[Named]:
    """Parse ``listeners`` or ``advertised.listeners``.

    :raises ConfigError: if an entry is malformed.
    """
    found = []
    for text in list_items(config[key]) or ("",):
        name, separator, address = text.strip().partition("://")
        host, colon, port = address.rpartition(":")
        host = host.removeprefix("[").removesuffix("]")
        if not (name and separator and colon and port.isascii() and port.isdigit() and int(port) <= PORT_MAX and _HOST.fullmatch(host)):
            raise refusal(config, key, f"{text.strip()!r} is not of the form NAME://HOST:PORT, such as PLAINTEXT://127.0.0.1:9092")
        found.append(Named(name.upper(), host, int(port)))
    return found


def protocol_map(config: Mapping[str, str]) -> dict[str, str]:
    """Return the security protocols, keyed by listener name. By default, a listener named after a protocol uses that protocol."""
    if not config.get(PROTOCOLS, "").strip():
        return {name: name for name in KNOWN_PROTOCOLS}
    protocols = {}
    for text in split_like_java(config[PROTOCOLS].strip(), r"\s*,\s*"):
        name, _, protocol = (part.strip() for part in text.partition(":"))
        if not name or protocol.upper() not in KNOWN_PROTOCOLS:
            raise refusal(
                config,
                PROTOCOLS,
                f"{text.strip()!r} is not of the form NAME:PROTOCOL, where PROTOCOL is one of {', '.join(KNOWN_PROTOCOLS)}",
            )
        protocols[name.upper()] = protocol.upper()
    return protocols


def refusal(config: Mapping[str, str], key: str, why: str) -> ConfigError:
    """Build the error for an invalid config. The error includes the offending value."""
    return ConfigError(key, config[key], f"{key}={config[key]}: {why}.")


def checked_host(what: str, host: str) -> str:
    """Validate the value of a host option, and return it without IPv6 brackets.

    :raises HostError: if the value is neither a host name nor an IP address.
    """
    bare = host.strip().removeprefix("[").removesuffix("]")
    if not _HOST.fullmatch(bare) or re.fullmatch(r"[\w.-]+:\d+", bare):
        raise HostError(
            translatable("Invalid {what} {host!r}. Use a host name or an IP address, without a port.").format(what=what, host=host)
        )
    return bare

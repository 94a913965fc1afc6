"""Uses a node's config to set up security for its listeners and outbound connections."""

import logging
import secrets
import time
from collections.abc import Callable, Mapping
from functools import partial
from typing import Final

from kafkalab.common.endpoints import CONTROLLER_LISTENER, Endpoint
from kafkalab.engine.broker.sasl_gate import EnabledMechanism
from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.metadata.image import CONFIG_BROKER, MetadataDelta, MetadataImage
from kafkalab.engine.protocol.releases import release_named
from kafkalab.engine.security.accounts import Accounts
from kafkalab.engine.security.failure_log import FailureLog
from kafkalab.engine.security.jaas import JAAS_CONFIG, LoginModule, module_of
from kafkalab.engine.security.mechanism import OAUTHBEARER, PLAIN, SaslClient, SaslServer
from kafkalab.engine.security.oauthbearer import OAuthBearerServer
from kafkalab.engine.security.plain import PlainServer
from kafkalab.engine.security.sasl_client import sasl_client
from kafkalab.engine.security.scram import ScramServer
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.server.secured.accepted import ListenerSecurity
from kafkalab.engine.server.secured.dialled import NodeLogin, PeerSecurity
from kafkalab.engine.server.secured.keys import ListenerKeys
from kafkalab.engine.server.secured.settings import ListenerSettings

log = logging.getLogger(__name__)

RANDOM_BYTES: Final = 16


class NodeSecurity:
    """A node's TLS and SASL state.

    It is also a metadata publisher, so that it can reload key stores and trust stores on dynamic config updates (KIP-226).
    """

    def __init__(self, context: NodeContext) -> None:
        self.listeners: dict[str, ListenerSecurity] = {}
        self.peers: dict[str, PeerSecurity] = {}
        self._context = context
        self._clock = context.machine.clock
        self._keys: dict[str, ListenerKeys] = {}
        context.config.change_checks.append(self._check_change)

    async def add(self, name: str, endpoint: Endpoint | None, *, dials: bool) -> None:
        """Set up TLS and SASL for a listener. This node may accept connections on the listener, connect to the same listener on other
        nodes, or both.

        :raises ConfigError: if the listener's configs are invalid.
        """
        settings = ListenerSettings(self._context.config, name)
        try:
            await self._add(settings, endpoint, dials)
        except ConfigError as e:
            raise settings.with_listener_name(e) from None

    async def _add(self, settings: ListenerSettings, endpoint: Endpoint | None, dials: bool) -> None:
        name, node_id = settings.name, self._context.spec.node_id
        keys = login = None
        if settings.protocol.has_tls:
            keys = self._keys[name] = ListenerKeys(settings.tls(), endpoint, dials=dials)
        if dials:
            if settings.protocol.has_sasl:
                login = await self._login(settings, settings.inter_node_mechanism(is_served_here=endpoint is not None))
            failures = FailureLog(node_id, name, self._clock, self._context.sink, is_outgoing=True)
            self.peers[name] = PeerSecurity(keys, login, self._clock, failures)
        if endpoint is None:
            return
        if keys is not None and (out_of_date := keys.certificate.out_of_date(time.time())) is not None:
            log.warning("node %d, %s: %s", node_id, name, out_of_date)
        mechanisms = {}
        for mechanism in settings.mechanisms() if settings.protocol.has_sasl else ():
            new_server = await self._server(settings, mechanism, is_of_nodes=login is not None and login.mechanism == mechanism)
            mechanisms[mechanism] = EnabledMechanism(new_server, settings.resolved(mechanism).get_int("connections.max.reauth.ms"))
        self.listeners[name] = ListenerSecurity(settings, keys, mechanisms)

    async def _server(self, settings: ListenerSettings, mechanism: str, *, is_of_nodes: bool) -> Callable[[], SaslServer]:
        context = self._context
        options, source = settings.login_options(mechanism)
        if mechanism == PLAIN:
            if not any(option.startswith("user_") for option in options):
                example = LoginModule(module_of(PLAIN), {"user_NAME": "PASSWORD"}).text()
                raise ConfigError(source, None, f"No PLAIN users are defined. Add them to {source}, as in {example}")
            if is_of_nodes and options.get(own := f"user_{options['username']}") != options["password"]:
                raise ConfigError(
                    source,
                    None,
                    f"nodes would be unable to authenticate on this listener. In {source}, set {own} to the same value as password",
                )
            return partial(PlainServer, options, source)
        if mechanism == OAUTHBEARER:
            # Imported lazily, because the JOSE and HTTP modules are slow to import and most listeners do not need them.
            from kafkalab.engine.server.secured.oauth import token_validator

            return partial(OAuthBearerServer, await token_validator(context, settings.name, settings.resolved(mechanism), options))
        accounts = Accounts(context.image, context.config, self._clock, options if is_of_nodes else {}, secrets.token_bytes(RANDOM_BYTES))
        version = context.spec.kafka_version
        is_before_4 = context.spec.mode is not MetadataMode.KRAFT or (
            version is not None and release_named(version).name.startswith(("2.", "3."))
        )
        return lambda: ScramServer(mechanism, accounts.find, secrets.token_hex(RANDOM_BYTES), allows_nonce_prefix=is_before_4)

    async def _login(self, settings: ListenerSettings, mechanism: str) -> NodeLogin:
        options, source = settings.login_options(mechanism)
        token = await self._token(settings, mechanism, options)

        def new_client() -> SaslClient:
            return sasl_client(mechanism, options, nonce=secrets.token_hex(RANDOM_BYTES), now_ms=self._clock.wall_ms(), token=token())

        try:
            new_client()
        except ConfigError as e:
            problem = f"nodes cannot authenticate on this listener. {e.message.replace(JAAS_CONFIG, source)}"
            if mechanism != OAUTHBEARER or options or settings.name == CONTROLLER_LISTENER:
                raise ConfigError(source, None, problem) from None
            # As in Kafka, a login module without options only validates tokens. That is enough for a single broker.
            log.warning("node %d, %s: %s", self._context.spec.node_id, settings.name, problem)
        return NodeLogin(mechanism, new_client, source)

    async def _token(self, settings: ListenerSettings, mechanism: str, options: Mapping[str, str]) -> Callable[[], str | None]:
        if mechanism != OAUTHBEARER:
            return lambda: None
        from kafkalab.engine.server.secured.oauth import own_token

        return await own_token(self._context, settings.resolved(mechanism), options)

    # --- new certificates ----------------------------------------------------------------------

    def _check_change(self, candidate: BrokerConfig) -> None:
        for name in self.listeners:
            ListenerSettings(candidate, name).check_change_from(self._context.config)
        for name, keys in self._keys.items():
            if (settings := ListenerSettings(candidate, name).tls()) != ListenerSettings(self._context.config, name).tls():
                ListenerKeys(settings, keys.endpoint, dials=keys.dials)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Reload the key stores and trust stores after a config update, even if no value changed.

        This matches Kafka: after replacing a store file, a user can trigger a reload by setting the location config to the same path again.
        """
        node_id = self._context.spec.node_id
        if any(resource.type == CONFIG_BROKER and resource.name == str(node_id) for resource in delta.changed_configs):
            for name, keys in self._keys.items():
                try:
                    keys.load(ListenerSettings(self._context.config, name).tls())
                except ConfigError as error:
                    log.error("node %d, %s: keeping the previous certificates: %s", node_id, name, error)

package kafkalab;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;
import scala.jdk.javaapi.CollectionConverters;

/** Turns the config that a test gives to a Kafka node into a server.properties with real ports. */
final class NodeConfig {
    private static final String PRINCIPAL_BUILDER = "principal.builder.class";
    private static final String VOTERS = "controller.quorum.voters";

    final Properties properties = new Properties();
    final Map<String, Integer> ports = new LinkedHashMap<>();
    /** The user of each listener, if the test has a principal builder that can be replaced by such a table. */
    final Map<String, String> users = new HashMap<>();

    private final SharedServer shared;
    private final KafkaConfig config;
    private final List<Endpoint> listeners;

    NodeConfig(SharedServer shared, KafkaConfig config) throws Exception {
        this.shared = shared;
        this.config = config;
        listeners = CollectionConverters.asJava(config.listeners());
        config.originals().forEach(this::copy);
        for (Endpoint listener : listeners) {
            ports.put(listener.listener(), Ports.claim(shared, listener));
        }
        if (!properties.containsKey("log.dirs") && !properties.containsKey("log.dir")) {
            properties.put("log.dirs", config.metadataLogDir()); // A real process would also look in the default directory.
        }
        fillInListenerPorts();
        fillInVoterPort();
        replacePrincipalBuilder();
        replaceSharePersister();
    }

    private void copy(String key, Object value) {
        if (value == null) {
            return;
        }
        if (key.startsWith("unstable.")) {
            properties.put(key, "false");
        } else if (value instanceof Password password) {
            properties.put(key, password.value());
        } else if (value instanceof List<?>) {
            properties.put(key, ConfigDef.convertToString(value, ConfigDef.Type.LIST));
        } else if (value instanceof Class<?> type) {
            properties.put(key, type.getName());
        } else {
            properties.put(key, value.toString());
        }
    }

    private void fillInListenerPorts() {
        List<String> filled = new ArrayList<>();
        for (Endpoint listener : listeners) {
            String host = listener.host() == null ? "localhost" : listener.host();
            filled.add(listener.listener() + "://" + Utils.formatAddress(host, ports.get(listener.listener())));
        }
        properties.put("listeners", String.join(",", filled));
    }

    /** Some tests configure a single voter with port 0, and tell the brokers its port once it has started. */
    private void fillInVoterPort() {
        if (!properties.getProperty(VOTERS, "").endsWith(":0")) {
            return;
        }
        Map<Integer, InetSocketAddress> voters = shared.controllerQuorumVotersFuture().getNow(Map.of());
        int id = config.nodeId();
        Integer port = ports.get(config.controllerListenerNames().get(0));
        if (port == null) {
            id = voters.keySet().iterator().next();
            port = voters.get(id).getPort();
        }
        properties.put(VOTERS, id + "@localhost:" + port);
    }

    /** Some tests turn off the persistence of share groups. Ours needs a topic that their brokers suffice for. */
    private void replaceSharePersister() {
        if (properties.remove("group.share.persister.class.name", "")) {
            properties.put("share.coordinator.state.topic.num.partitions", "1");
            properties.put("share.coordinator.state.topic.replication.factor", "1");
            properties.put("share.coordinator.state.topic.min.isr", "1");
        }
    }

    private void replacePrincipalBuilder() {
        boolean isPlaintext = listeners.stream().allMatch(listener -> listener.securityProtocol() == SecurityProtocol.PLAINTEXT);
        if (!isPlaintext || !properties.keySet().removeIf(key -> key.toString().endsWith(PRINCIPAL_BUILDER))) {
            return;
        }
        for (String name : ports.keySet()) {
            Map<String, Object> ofListener = config.valuesWithPrefixOverride(new ListenerName(name).configPrefix());
            KafkaPrincipalBuilder builder = ChannelBuilders.createPrincipalBuilder(ofListener, null, null);
            users.put(name, builder.build(new PlaintextAuthenticationContext(InetAddress.getLoopbackAddress(), name)).getName());
        }
    }
}

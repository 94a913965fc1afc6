package kafkalab;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kafka.network.SocketServer;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.test.TestUtils;
import scala.Option;

/**
 * Answers the calls to Kafka's BrokerServer and ControllerServer that they have in common. The public methods of this class, its subclasses
 * and their inner objects have the names of Kafka's methods. A call to any other method throws {@link NeedsJavaObject}.
 */
public abstract class Server {
    private static final Map<Object, Server> ALL = new ConcurrentHashMap<>();

    final KafkaConfig config;
    final Node node;

    Server(SharedServer shared, KafkaConfig config) {
        this.config = config;
        node = Node.of(shared);
    }

    /** The entry point of the methods that {@link Patches} has replaced. */
    public static Object call(Object kafkaServer, String name, Object[] arguments) throws Throwable {
        Server server = ALL.computeIfAbsent(kafkaServer, Server::replacing);
        return StandIn.call(server, kafkaServer.getClass().getSimpleName(), name, arguments);
    }

    private static Server replacing(Object kafkaServer) {
        return kafkaServer instanceof BrokerServer broker ? new Broker(broker) : new Controller((ControllerServer) kafkaServer);
    }

    /** Tests poll a broker's config to learn that a dynamic change has reached it. */
    public static void refreshConfig(Object kafkaServer) {
        if (ALL.get(kafkaServer) instanceof Broker broker) {
            broker.applyDynamicConfigs();
        }
    }

    static List<Server> all() {
        return List.copyOf(ALL.values());
    }

    static void forgetAll() {
        ALL.clear();
    }

    public void shutdown() throws Exception {
        shutdown(Duration.ofMinutes(5));
    }

    public void shutdown(Duration timeout) throws Exception {
        node.stop(timeout);
    }

    public void awaitShutdown() throws InterruptedException {
        TestUtils.waitForCondition(() -> !node.isAlive(), "The node is still running");
    }

    public SocketServer socketServer() {
        return StandIn.of(SocketServer.class, new Object() {
            public int boundPort(ListenerName listener) {
                return node.port(listener.value());
            }

            public KafkaConfig config() {
                return config;
            }
        });
    }

    /** Tests keep the cache and poll it, so every call reads the node's current metadata. */
    public KRaftMetadataCache metadataCache() {
        KRaftMetadataCache cache = new KRaftMetadataCache(config.nodeId(), () -> KRaftVersion.KRAFT_VERSION_0);
        return StandIn.answering(KRaftMetadataCache.class, call -> {
            cache.setImage(node.image());
            return StandIn.invoke(call.getMethod(), cache, call.getRawArguments());
        });
    }

    public Option<Plugin<Authorizer>> authorizerPlugin() {
        if (config.originals().getOrDefault("authorizer.class.name", "").equals("")) {
            return Option.empty();
        }
        return Option.apply(Plugin.wrapInstance(StandIn.of(Authorizer.class, new Acls(node)), null, "authorizer.class.name"));
    }
}

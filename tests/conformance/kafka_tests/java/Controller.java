package kafkalab;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kafka.server.ControllerServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.controller.ResultOrError;
import org.apache.kafka.test.TestUtils;

/** Answers the calls to Kafka's ControllerServer. */
public final class Controller extends Server {
    private final ControllerServer kafkaServer;

    Controller(ControllerServer kafkaServer) {
        super(kafkaServer.sharedServer(), kafkaServer.config());
        this.kafkaServer = kafkaServer;
    }

    /** Returns a client of the quorum, for the changes that tests make by calling the controller's objects. */
    static Admin admin() {
        Server controller = Server.all().stream().filter(Controller.class::isInstance).findFirst().orElseThrow();
        return Admin.create(Map.of("bootstrap.controllers", "localhost:" + ((Controller) controller).port()));
    }

    private int port() {
        return node.port(config.controllerListenerNames().get(0));
    }

    public void startup() throws Exception {
        node.start(config);
        kafkaServer.socketServerFirstBoundPortFuture().complete(port());
    }

    public QuorumController controller() {
        return StandIn.of(QuorumController.class, new Object() {
            public int nodeId() {
                return config.nodeId();
            }

            public boolean isActive() {
                return node.isAlive() && node.quorum().get("isActiveController").asBoolean();
            }

            public CompletableFuture<Void> waitForReadyBrokers(int count) throws InterruptedException {
                TestUtils.waitForCondition(() -> unfencedBrokers() >= count, "Fewer than " + count + " brokers are unfenced");
                return CompletableFuture.completedFuture(null);
            }

            public CompletableFuture<Map<String, Uuid>> findAllTopicIds(Object context) {
                return CompletableFuture.completedFuture(new HashMap<>(node.image().topics().topicNameToIdView()));
            }

            public CompletableFuture<Map<String, ResultOrError<Uuid>>> findTopicIds(Object context, Collection<String> names) {
                Map<String, ResultOrError<Uuid>> ids = new HashMap<>();
                for (String name : names) {
                    ids.put(name, ResultOrError.of(node.image().topics().getTopic(name).id()));
                }
                return CompletableFuture.completedFuture(ids);
            }
        });
    }

    private long unfencedBrokers() {
        return node.image().cluster().brokers().values().stream().filter(broker -> !broker.fenced()).count();
    }
}

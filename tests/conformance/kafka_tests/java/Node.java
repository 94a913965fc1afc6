package kafkalab;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.properties.PropertiesUtils;

/** The KafkaLab node that runs in place of a Kafka node. The broker and the controller of a combined node share it. */
final class Node {
    private static final Map<SharedServer, Node> ALL = new ConcurrentHashMap<>();
    private static final long POLL_MS = 20;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final SharedServer shared;
    private final Map<TopicPartition, JsonNode> replicas = new ConcurrentHashMap<>();
    private volatile NodeProcess process;
    private volatile NodeConfig config;
    private volatile JsonNode quorum;
    private MetadataImage image = MetadataImage.EMPTY;

    private Node(SharedServer shared) {
        this.shared = shared;
    }

    static Node of(SharedServer shared) {
        return ALL.computeIfAbsent(shared, Node::new);
    }

    /** Kills the nodes that a test has left running. */
    static void killAll() throws IOException {
        for (Node node : ALL.values()) {
            node.kill();
        }
        ALL.clear();
    }

    synchronized void start(KafkaConfig kafkaConfig) throws Exception {
        if (isAlive()) {
            return;
        }
        Runner.clusterStarted();
        if (config == null) {
            writeDirectoryIds();
        }
        config = new NodeConfig(shared, kafkaConfig);
        Path file = Runner.outputDirectory().resolve("node-" + kafkaConfig.nodeId() + ".properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            config.properties.store(writer, null);
        }
        String jaas = System.getProperty("java.security.auth.login.config");
        NodeProcess started = new NodeProcess();
        try {
            started.call("start", Map.of(
                "properties", file.toString(),
                "log", file.resolveSibling("nodes.log").toString(),
                "kafka_opts", jaas == null || Files.notExists(Path.of(jaas)) ? "" : "-Djava.security.auth.login.config=" + jaas,
                "users", config.users));
        } catch (RuntimeException e) {
            started.kill();
            throw e;
        }
        process = started;
    }

    /** The test kit formats the directories with random ids, and then gives Kafka's node other ids in memory. */
    private void writeDirectoryIds() throws IOException {
        for (var directory : shared.metaPropsEnsemble().logDirProps().entrySet()) {
            Path file = Path.of(directory.getKey(), "meta.properties");
            if (Files.exists(file)) {
                PropertiesUtils.writePropertiesFile(directory.getValue().toProperties(), file.toString(), false);
            }
        }
    }

    void awaitServing() throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!process.call("is_serving").asBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("The broker did not start serving within " + START_TIMEOUT);
            }
            Thread.sleep(POLL_MS);
        }
    }

    synchronized void stop(Duration timeout) throws IOException {
        if (isAlive()) {
            image();
            System.out.println("Stopping node " + shared.nodeId() + ": " + quorum);
            process.call("stop", Map.of("timeout_ms", timeout.toMillis()));
        }
        kill();
    }

    private void kill() throws IOException {
        NodeProcess killed = process;
        process = null;
        if (killed != null) {
            killed.kill();
        }
    }

    boolean isAlive() {
        NodeProcess asked = process;
        return asked != null && asked.call("is_alive").asBoolean();
    }

    int port(String listener) {
        return config.ports.get(listener);
    }

    /** Returns the node's view of the quorum. A stopped node keeps its last view, as Kafka's objects do. */
    JsonNode quorum() {
        if (isAlive()) {
            quorum = process.call("quorum");
        }
        return quorum;
    }

    /** Returns the metadata that the node has applied, as Kafka's classes read it. */
    synchronized MetadataImage image() {
        long offset = isAlive() ? quorum().get("appliedOffset").asLong() : image.offset();
        if (offset != image.offset()) {
            MetadataDelta delta = new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
            for (JsonNode record : process.call("metadata")) {
                byte[] value = Base64.getDecoder().decode(record.asText());
                delta.replay(MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(ByteBuffer.wrap(value)), value.length).message());
            }
            image = delta.apply(new MetadataProvenance(offset, 0, 0, true));
        }
        return image;
    }

    void upkeep(TopicPartition partition, String action) {
        process.call("upkeep", Map.of("topic", partition.topic(), "partition", partition.partition(), "action", action));
    }

    /** Returns the state of the node's replica of a partition, or null if it has none. A stopped node keeps the last known state. */
    JsonNode replica(TopicPartition partition) {
        if (isAlive()) {
            replicas.put(partition, process.call("replica", Map.of("topic", partition.topic(), "partition", partition.partition())));
        }
        JsonNode replica = replicas.get(partition);
        return replica == null || replica.isNull() ? null : replica;
    }
}

package kafkalab;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import kafka.cluster.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** Answers the calls to Kafka's Partition and UnifiedLog, from the current state of the node's replica. */
public record Replica(Node node, TopicPartition topicPartition) {
    static Optional<Replica> of(Node node, TopicPartition partition) {
        return node.replica(partition) == null ? Optional.empty() : Optional.of(new Replica(node, partition));
    }

    Partition asPartition() {
        return StandIn.of(Partition.class, this);
    }

    UnifiedLog asLog() {
        return StandIn.of(UnifiedLog.class, this);
    }

    private JsonNode get(String field) {
        return node.replica(topicPartition).get(field);
    }

    public Option<UnifiedLog> leaderLogIfLocal() {
        return Option.apply(get("isLeader").asBoolean() ? asLog() : null);
    }

    public Option<Integer> leaderReplicaIdOpt() {
        int leader = get("leaderId").asInt();
        return Option.apply(leader < 0 ? null : leader);
    }

    public int getLeaderEpoch() {
        return get("leaderEpoch").asInt();
    }

    public scala.collection.Set<Integer> inSyncReplicaIds() {
        Set<Integer> ids = new HashSet<>();
        get("isr").forEach(id -> ids.add(id.asInt()));
        return CollectionConverters.asScala(ids).toSet();
    }

    public long highWatermark() {
        return get("highWatermark").asLong();
    }

    public long logStartOffset() {
        return get("logStartOffset").asLong();
    }

    public long logEndOffset() {
        return get("logEndOffset").asLong();
    }

    public int numberOfSegments() {
        return get("segments").asInt();
    }

    public long size() {
        return get("size").asLong();
    }

    public LogSegment roll() {
        node.upkeep(topicPartition, "roll");
        return StandIn.of(LogSegment.class, new Object());
    }

    public File dir() {
        return new File(get("directory").asText());
    }

    public String parentDir() {
        return dir().getParent();
    }
}

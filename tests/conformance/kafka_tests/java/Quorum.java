package kafkalab;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import kafka.raft.KafkaRaftManager;
import kafka.server.SharedServer;
import org.apache.kafka.image.loader.MetadataLoader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;

/** Answers the calls with which tests wait for a quorum leader, stop it, or wait for a node to catch up with the metadata log. */
public final class Quorum {
    private Quorum() {}

    public static MetadataLoader loader(SharedServer shared) {
        Node node = Node.of(shared);
        if (!node.isAlive()) {
            return null;
        }
        return StandIn.of(MetadataLoader.class, new Object() {
            public long lastAppliedOffset() {
                return node.quorum().get("appliedOffset").asLong();
            }
        });
    }

    public static KafkaRaftManager<?> raftManager(SharedServer shared) {
        Node node = Node.of(shared);
        RaftLog log = StandIn.of(RaftLog.class, new Object() {
            public LogOffsetMetadata endOffset() {
                return new LogOffsetMetadata(node.quorum().get("endOffset").asLong());
            }
        });
        KafkaRaftClient<?> client = StandIn.of(KafkaRaftClient.class, new Object() {
            public CompletableFuture<Void> shutdown(int timeoutMs) throws IOException {
                node.stop(Duration.ofMillis(timeoutMs));
                return CompletableFuture.completedFuture(null);
            }

            public LeaderAndEpoch leaderAndEpoch() {
                var quorum = node.quorum();
                int leader = quorum.get("leaderId").asInt();
                return new LeaderAndEpoch(leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader), quorum.get("leaderEpoch").asInt());
            }
        });
        return StandIn.of(KafkaRaftManager.class, new Object() {
            public void shutdown() throws IOException {
                node.stop(Duration.ofMinutes(1));
            }

            public RaftLog raftLog() {
                return log;
            }

            public KafkaRaftClient<?> client() {
                return client;
            }
        });
    }
}

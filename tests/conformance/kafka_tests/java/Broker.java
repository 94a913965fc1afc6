package kafkalab;

import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import kafka.cluster.Partition;
import kafka.coordinator.transaction.TransactionCoordinator;
import kafka.server.BrokerServer;
import kafka.server.KafkaApis;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.share.ShareCoordinator;
import org.apache.kafka.metadata.BrokerState;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.security.CredentialProvider;
import org.apache.kafka.server.BrokerLifecycleManager;
import org.apache.kafka.server.HostedPartition;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.test.TestCondition;
import org.apache.kafka.test.TestUtils;
import scala.Option;

/** Answers the calls to Kafka's BrokerServer. */
public final class Broker extends Server {
    private List<Properties> appliedConfigs = List.of();

    Broker(BrokerServer kafkaServer) {
        super(kafkaServer.sharedServer(), kafkaServer.config());
        config.dynamicConfig().initialize(Option.empty());
    }

    synchronized void applyDynamicConfigs() {
        var configs = node.image().configs();
        Properties ofCluster = configs.configProperties(new ConfigResource(ConfigResource.Type.BROKER, ""));
        Properties ofBroker = configs.configProperties(new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(config.nodeId())));
        if (!appliedConfigs.equals(List.of(ofCluster, ofBroker))) {
            appliedConfigs = List.of(ofCluster, ofBroker);
            config.dynamicConfig().updateDefaultConfig(ofCluster, false);
            config.dynamicConfig().updateBrokerConfig(config.nodeId(), ofBroker, false);
        }
    }

    public void startup() throws Exception {
        node.start(config);
        node.awaitServing();
    }

    public boolean isShutdown() {
        return !node.isAlive();
    }

    public BrokerState brokerState() {
        return node.isAlive() ? BrokerState.RUNNING : BrokerState.NOT_RUNNING;
    }

    public int boundPort(ListenerName listener) {
        return node.port(listener.value());
    }

    public BrokerLifecycleManager lifecycleManager() {
        return StandIn.of(BrokerLifecycleManager.class, new Object() {
            public long brokerEpoch() {
                return node.quorum().get("brokerEpoch").asLong();
            }
        });
    }

    public KafkaApis dataPlaneRequestProcessor() {
        return StandIn.of(KafkaApis.class, new Object() {
            public int brokerId() {
                return config.nodeId();
            }

            public MetadataCache metadataCache() {
                return Broker.this.metadataCache();
            }

            public Option<?> authorizerPlugin() {
                return Broker.this.authorizerPlugin();
            }

            public boolean isConsumerGroupProtocolEnabled() {
                boolean isConfigured = config.getList("group.coordinator.rebalance.protocols").contains("consumer");
                return isConfigured && node.image().features().finalizedVersions().getOrDefault("group.version", (short) 0) > 0;
            }
        });
    }

    public GroupCoordinator groupCoordinator() {
        return StandIn.of(GroupCoordinator.class, new InternalTopic("offsets.topic"));
    }

    public TransactionCoordinator transactionCoordinator() {
        return StandIn.of(TransactionCoordinator.class, new InternalTopic("transaction.state.log"));
    }

    public ShareCoordinator shareCoordinator() {
        return StandIn.of(ShareCoordinator.class, new InternalTopic("share.coordinator.state.topic"));
    }

    /** Tests ask a coordinator how to create its topic, and which partition has a key. */
    public final class InternalTopic {
        private final String configPrefix;

        InternalTopic(String configPrefix) {
            this.configPrefix = configPrefix;
        }

        public int partitionFor(String key) {
            return Utils.abs(key.hashCode()) % config.getInt(configPrefix + ".num.partitions");
        }

        public Map<String, String> groupMetadataTopicConfigs() {
            return topicConfigs("compact");
        }

        public Map<String, String> transactionStateTopicConfigs() {
            return topicConfigs("compact");
        }

        public Map<String, String> shareGroupStateTopicConfigs() {
            return topicConfigs("delete");
        }

        private Map<String, String> topicConfigs(String cleanupPolicy) {
            String segmentBytes = config.getInt(configPrefix + ".segment.bytes").toString();
            return new HashMap<>(Map.of("cleanup.policy", cleanupPolicy, "segment.bytes", segmentBytes));
        }
    }

    /** Tests poll the credentials and tokens to learn that the broker has received them. */
    public CredentialProvider credentialProvider() {
        CredentialProvider provider = new CredentialProvider(ScramMechanism.mechanismNames(), tokenCache());
        node.image().scram().mechanisms().forEach((mechanism, users) -> {
            var cache = provider.credentialCache.cache(mechanism.mechanismName(), ScramCredential.class);
            users.forEach((user, credential) -> cache.put(user, credential.toCredential()));
        });
        return provider;
    }

    public DelegationTokenCache tokenCache() {
        DelegationTokenCache cache = new DelegationTokenCache(ScramMechanism.mechanismNames());
        node.image().delegationTokens().tokens().forEach((id, token) -> cache.addToken(id, token.tokenInformation()));
        return cache;
    }

    public ReplicaManager replicaManager() {
        return StandIn.of(ReplicaManager.class, new Object() {
            public Option<Partition> onlinePartition(TopicPartition partition) {
                return Option.apply(Replica.of(node, partition).filter(replica -> node.isAlive()).map(Replica::asPartition).orElse(null));
            }

            public HostedPartition<Partition> getPartition(TopicPartition partition) {
                Option<Partition> online = onlinePartition(partition);
                return online.isDefined() ? new HostedPartition.Online<>(online.get()) : new HostedPartition.None<>();
            }

            public Option<UnifiedLog> localLog(TopicPartition partition) {
                return Option.apply(log(partition).orElse(null));
            }

            public UnifiedLog localLogOrException(TopicPartition partition) {
                return log(partition).orElseThrow();
            }

            public LogManager logManager() {
                return Broker.this.logManager();
            }

            public MetadataCache metadataCache() {
                return Broker.this.metadataCache();
            }
        });
    }

    public LogManager logManager() {
        return StandIn.of(LogManager.class, new Object() {
            public Optional<UnifiedLog> getLog(TopicPartition partition) {
                return log(partition);
            }

            public Optional<UnifiedLog> getLog(TopicPartition partition, boolean isFuture) {
                if (isFuture) {
                    throw new NeedsJavaObject("LogManager.getLog of a future replica");
                }
                return log(partition);
            }

            public LogCleaner cleaner() {
                return Broker.this.cleaner();
            }

            public List<File> liveLogDirs() {
                return config.logDirs().stream().map(File::new).toList();
            }
        });
    }

    private LogCleaner cleaner() {
        return StandIn.of(LogCleaner.class, new Object() {
            public boolean awaitCleaned(TopicPartition partition, long offset, long timeoutMs) throws InterruptedException {
                node.upkeep(partition, "clean");
                TestCondition isCleaned = () -> node.replica(partition).get("firstDirtyOffset").asLong() >= offset;
                TestUtils.waitForCondition(isCleaned, timeoutMs, "The log was not cleaned");
                return true;
            }
        });
    }

    private Optional<UnifiedLog> log(TopicPartition partition) {
        return Replica.of(node, partition).map(Replica::asLog);
    }
}

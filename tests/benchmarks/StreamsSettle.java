import java.nio.file.Files;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/**
 * {@code StreamsSettle.java INSTANCES TASKS STATE_FOLDER}: for each line "BOOTSTRAP APPLICATION" of its input, it starts the instances of a
 * word count and then closes one. It prints the seconds until all tasks ran, evenly spread, after each of the two.
 */
public class StreamsSettle {
    private static final long WAIT_NS = Duration.ofSeconds(120).toNanos();
    private static final CloseOptions LEAVING = CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
    private static final CloseOptions STAYING = CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP);

    static KafkaStreams instance(String servers, String application, String folder) throws Exception {
        var builder = new StreamsBuilder();
        builder.stream(application).groupBy((key, value) -> value).count();
        var settings = new Properties();
        settings.putAll(Map.of(
            "bootstrap.servers", servers, "application.id", application, "group.protocol", "streams",
            "state.dir", Files.createTempDirectory(java.nio.file.Path.of(folder), "state").toString(),
            "dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class,
            "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class));
        return new KafkaStreams(builder.build(), settings);
    }

    static double settle(List<KafkaStreams> instances, int tasks, long started) throws Exception {
        while (System.nanoTime() - started < WAIT_NS) {
            var running = new HashSet<Object>();
            var isEven = true;
            for (var instance : instances) {
                var own = instance.metadataForLocalThreads().stream().flatMap(thread -> thread.activeTasks().stream()).toList();
                own.forEach(task -> running.add(task.taskId()));
                isEven &= instance.state() == KafkaStreams.State.RUNNING && own.size() >= tasks / instances.size();
            }
            if (isEven && running.size() == tasks) return (System.nanoTime() - started) / 1e9;
            Thread.sleep(20);
        }
        var states = instances.stream().map(one -> one.state() + " " + one.metadataForLocalThreads().stream().mapToInt(thread -> thread.activeTasks().size()).sum());
        throw new IllegalStateException("the instances have not settled: " + states.toList());
    }

    static void measure(String servers, String application, int count, int tasks, String folder) throws Exception {
        try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic(application, tasks / 2, (short) 1))).all().get();
            // An instance gives up if the coordinator has not heard of its source within two heartbeats.
            while (!admin.listTopics().names().get().contains(application)) Thread.sleep(20);
            var ends = new HashMap<TopicPartition, OffsetSpec>();
            while (ends.size() < tasks / 2) ends.put(new TopicPartition(application, ends.size()), OffsetSpec.latest());
            admin.listOffsets(ends).all().get();
        }
        var instances = new ArrayList<KafkaStreams>();
        while (instances.size() < count) instances.add(instance(servers, application, folder));
        var started = System.nanoTime();
        instances.forEach(KafkaStreams::start);
        var first = settle(instances, tasks, started);
        started = System.nanoTime();
        instances.remove(0).close(LEAVING);
        var second = settle(instances, tasks, started);
        // They stay in the group, so that none has to follow a rebalance while it closes.
        var closing = instances.stream().map(instance -> new Thread(() -> instance.close(STAYING))).toList();
        closing.forEach(Thread::start);
        for (var thread : closing) thread.join();
        System.out.println(first + " " + second);
    }

    public static void main(String[] args) {
        try {
            for (var input = new Scanner(System.in); input.hasNext(); ) {
                measure(input.next(), input.next(), Integer.parseInt(args[0]), Integer.parseInt(args[1]), args[2]);
            }
        } catch (Exception error) {
            error.printStackTrace();
        }
        // Stream threads would keep the process alive.
        Runtime.getRuntime().halt(0);
    }
}

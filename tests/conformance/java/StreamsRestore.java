import java.util.Properties;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.processor.StateRestoreListener;

/**
 * Writes one invoice for each order, from its state. It prints its states, what it has restored, and the orders that it receives.
 * Usage: StreamsRestore BOOTSTRAP STATE_DIR TOPOLOGY CONFIG=VALUE...
 */
public class StreamsRestore {
    public static void main(String[] args) {
        Properties config = new Properties();
        config.put("bootstrap.servers", args[0]);
        config.put("state.dir", args[1]);
        config.put("application.id", "billing");
        config.put("commit.interval.ms", 200);
        config.put("statestore.cache.max.bytes", 0);
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);
        for (int i = 3; i < args.length; i++) {
            String[] pair = args[i].split("=", 2);
            config.put(pair[0], pair[1]);
        }
        KafkaStreams streams = new KafkaStreams(topology(args[2]).build(config), config);
        streams.setStateListener((state, previous) -> System.out.println("state " + state));
        streams.setGlobalStateRestoreListener(new RestorePrinter());
        // By default, a classic member stays in its group until its session expires.
        CloseOptions leaving = CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> streams.close(leaving)));
        streams.start();
    }

    static StreamsBuilder topology(String name) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.<String, String>stream("orders").peek((key, value) -> System.out.println("received " + value));
        ValueJoiner<String, String, String> priced = (order, price) -> order + " at " + price;
        Reducer<String> listed = (earlier, order) -> earlier + " " + order;
        KStream<String, String> invoices = switch (name) {
            case "aggregate" -> orders.groupByKey().reduce(listed).toStream();
            case "repartition" -> orders.groupBy((key, order) -> key.toUpperCase(), Grouped.as("upper")).reduce(listed).toStream();
            case "table" -> orders.leftJoin(builder.table("prices"), priced);
            case "global" -> orders.leftJoin(builder.globalTable("prices"), (key, order) -> key, priced);
            default -> throw new IllegalArgumentException(name);
        };
        invoices.to("invoices");
        return builder;
    }

    static class RestorePrinter implements StateRestoreListener {
        public void onRestoreStart(TopicPartition partition, String store, long startOffset, long endOffset) {}

        public void onBatchRestored(TopicPartition partition, String store, long endOffset, long count) {}

        public void onRestoreEnd(TopicPartition partition, String store, long count) {
            System.out.println("restored " + count + " from " + partition);
        }
    }
}

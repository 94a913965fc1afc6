import java.time.Duration;
import java.util.*;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.state.*;

/**
 * Runs five applications with the streams protocol, one after the other, and prints their descriptions. Then the first one runs as
 * "classic" with that protocol. They read the topics a to f: {@code StreamsTopologies.java BOOTSTRAP STATE_FOLDER}.
 */
public class StreamsTopologies {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    public static void main(String[] args) throws Exception {
        Map<String, Topology> topologies = new LinkedHashMap<>();
        topologies.put("count", dsl(StreamsTopologies::count));
        topologies.put("joins", dsl(StreamsTopologies::joins));
        topologies.put("windows", dsl(StreamsTopologies::windows));
        topologies.put("global", dsl(StreamsTopologies::global));
        topologies.put("processors", processors());
        topologies.put("classic", dsl(StreamsTopologies::count));
        for (var entry : topologies.entrySet()) {
            var name = entry.getKey();
            var settings = new Properties();
            settings.putAll(Map.of(
                "application.id", name,
                "bootstrap.servers", args[0],
                "state.dir", args[1],
                "group.protocol", name.equals("classic") ? "classic" : "streams",
                "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", Serdes.StringSerde.class,
                "dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class,
                "commit.interval.ms", 200));
            System.out.println("BEGIN " + name + "\n" + entry.getValue().describe() + "\nEND " + name);
            var streams = new KafkaStreams(entry.getValue(), settings);
            streams.start();
            while (streams.state() != KafkaStreams.State.RUNNING) {
                Thread.sleep(50);
            }
        }
    }

    private static Topology dsl(Consumer<StreamsBuilder> build) {
        var builder = new StreamsBuilder();
        build.accept(builder);
        return builder.build();
    }

    private static void count(StreamsBuilder builder) {
        builder.<String, String>stream("a").flatMapValues(line -> List.of(line.split(" "))).groupBy((key, word) -> word)
            .count().toStream().mapValues(count -> count.toString()).to("out");
    }

    /** Of two streams, of a stream and a table, and of two tables by a foreign key, whose internal topics form a cycle. */
    private static void joins(StreamsBuilder builder) {
        KTable<String, String> customers = builder.table("c");
        builder.<String, String>stream("a").selectKey((key, value) -> value)
            .outerJoin(builder.<String, String>stream("b"), (one, other) -> one + other, JoinWindows.ofTimeDifferenceWithNoGrace(MINUTE))
            .leftJoin(customers, (one, other) -> one + other).to("out");
        builder.<String, String>table("d").join(customers, value -> value, (one, other) -> one + other).toStream().to("out");
    }

    private static void windows(StreamsBuilder builder) {
        var grouped = builder.<String, String>stream(List.of("a", "b")).groupByKey();
        var tumbling = grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE)).count()
            .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())).toStream((window, count) -> window.key());
        var sessions = grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE)).count().toStream((window, count) -> window.key());
        tumbling.merge(sessions).mapValues(count -> "" + count).to("out");
    }

    private static void global(StreamsBuilder builder) {
        GlobalKTable<String, String> rates = builder.globalTable("e", Materialized.as("rates"));
        builder.<String, String>stream("a").join(rates, (key, value) -> key, (one, other) -> one + other).split()
            .branch((key, value) -> value.isEmpty(), Branched.withConsumer(empty -> empty.to("out")))
            .defaultBranch(Branched.withConsumer(other -> other.to((key, value, context) -> "out")));
    }

    /** A store that two processors share, one without a changelog, and a sink that feeds the application's own source. */
    private static Topology processors() {
        return new Topology().addSource("in", "a").addSource("again", "f")
            .addProcessor("check", Drop::new, "in", "again")
            .addProcessor("enrich", Drop::new, "check")
            .addStateStore(store("shared"), "check", "enrich").addStateStore(store("scratch").withLoggingDisabled(), "enrich")
            .addSink("retry", "f", "check").addSink("done", "out", "enrich", "in");
    }

    private static class Drop implements Processor<String, String, String, String> {
        @Override
        public void process(org.apache.kafka.streams.processor.api.Record<String, String> record) { }
    }

    private static StoreBuilder<?> store(String name) {
        return Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), Serdes.String(), Serdes.String());
    }
}

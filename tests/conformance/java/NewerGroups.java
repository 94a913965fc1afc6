import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;

/** Keeps the share group "workers" and the streams group "counts" alive, and leaves the streams groups "AaAa" and "BBBB" empty. */
public class NewerGroups {
    static KafkaStreams start(String name, String servers, String folder) {
        var builder = new StreamsBuilder();
        builder.stream("orders").groupBy((key, value) -> value).count();
        var settings = new Properties();
        settings.putAll(Map.of(
            "bootstrap.servers", servers, "application.id", name, "group.protocol", "streams", "state.dir", folder,
            "commit.interval.ms", 100, "dsl.store.suppliers.class", "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers",
            "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class));
        var streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }

    public static void main(String[] args) throws Exception {
        Map<String, Object> common = Map.of("bootstrap.servers", args[0]);
        var admin = Admin.create(common);
        admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1))).all().get();
        try (var producer = new KafkaProducer<>(common, new StringSerializer(), new StringSerializer())) {
            for (int n = 0; n < 10; n++) producer.send(new ProducerRecord<>("orders", n % 2, "key", "value-" + n)).get();
        }
        admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("orders", 0), 0L, new TopicPartition("orders", 1), 0L)).all().get();
        var worker = new KafkaShareConsumer<>(
            Map.<String, Object>of("bootstrap.servers", args[0], "group.id", "workers"), new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of("orders"));
        var applications = new HashMap<String, KafkaStreams>();
        for (var name : List.of("counts", "AaAa", "BBBB")) applications.put(name, start(name, args[0], args[1]));
        for (var name : applications.keySet()) {
            // Each record is read twice: from its topic, and from the repartition topic.
            while (admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get().values().stream().mapToLong(one -> one.offset()).sum() < 20) {
                worker.poll(Duration.ofMillis(100));
            }
            if (!name.equals("counts")) {
                applications.get(name).close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
            }
        }
        System.out.println("ready");
        while (true) worker.poll(Duration.ofSeconds(1));
    }
}

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes and reads with the default settings until a file exists. Arguments: servers, topic and group, that file. */
public class Healthy {
    public static void main(String[] args) throws Exception {
        String topic = args[1];
        Map<String, Object> producing = Map.of("bootstrap.servers", args[0]);
        Map<String, Object> consuming = Map.of("bootstrap.servers", args[0], "group.id", topic);
        try (var producer = new KafkaProducer<>(producing, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(consuming, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            for (int number = 0; !Files.exists(Path.of(args[2])); number++) {
                producer.send(new ProducerRecord<>(topic, "key-" + number, "value"));
                consumer.poll(Duration.ofMillis(50));
                Thread.sleep(50);
            }
        }
    }
}

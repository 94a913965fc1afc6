import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Copies one topic to another with default client ids: {@code Step BOOTSTRAP GROUP SOURCE TARGET}. */
public class Step {
    public static void main(String[] arguments) throws Exception {
        var config = new Properties();
        config.put("bootstrap.servers", arguments[0]);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        config.put("group.id", arguments[1]);
        config.put("auto.offset.reset", "earliest");
        config.put("auto.commit.interval.ms", "500");
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(arguments[2]));
        while (true) {
            for (var record : consumer.poll(Duration.ofMillis(500))) {
                producer.send(new ProducerRecord<>(arguments[3], record.value())).get();
            }
        }
    }
}

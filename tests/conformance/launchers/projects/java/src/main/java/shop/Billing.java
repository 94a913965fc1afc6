package shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads numbers, and commits only during a slow shutdown. */
public class Billing {
    private static volatile boolean isClosing;

    public static void main(String[] arguments) throws Exception {
        String topic = System.getenv("TOPIC");
        Map<String, Object> config = Map.of(
            "bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
            "group.id", topic,
            "enable.auto.commit", "false",
            "auto.offset.reset", "earliest");
        var closed = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            isClosing = true;
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (!isClosing) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    int amount = Integer.parseInt(record.value()); // crashes here
                    System.out.println("charged " + amount + " in process " + ProcessHandle.current().pid() + ".");
                }
            }
            Thread.sleep(1500);
            consumer.commitSync();
        } finally {
            closed.countDown();
        }
    }
}

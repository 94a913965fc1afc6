package orders;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Skips tombstones and malformed orders, and stops on an unknown currency or customer. Arguments: library, way of committing, topic.
 * With SURVIVES, Spring retries the order, and the fourth attempt succeeds.
 */
@SpringBootApplication
public class Crashing {
    private static final JsonMapper JSON = new JsonMapper();
    private static final boolean SURVIVES = System.getenv("SURVIVES") != null;
    private final Map<Long, Integer> attempts = new HashMap<>();

    public static void main(String[] arguments) {
        var application = new SpringApplication(Crashing.class);
        application.setDefaultProperties(Map.of(
            "topic", arguments[2],
            "spring.kafka.bootstrap-servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
            "spring.kafka.consumer.auto-offset-reset", "earliest",
            "spring.kafka.consumer.max-poll-records", 4,
            "spring.kafka.consumer.enable-auto-commit", arguments[1].equals("auto"),
            "spring.kafka.listener.ack-mode", arguments[1].equals("after-each") ? "record" : "batch"));
        application.run();
    }

    @Bean
    CommonErrorHandler errorHandler() {
        return SURVIVES ? new DefaultErrorHandler() : new CommonContainerStoppingErrorHandler();
    }

    @KafkaListener(topics = "${topic}", groupId = "${topic}")
    void handle(ConsumerRecord<String, String> record) {
        if (record.value() == null || attempts.merge(record.offset(), 1, Integer::sum) > 3) {
            return;
        }
        JsonNode order;
        try {
            order = JSON.readTree(record.value());
        } catch (JacksonException e) {
            return;
        }
        JSON.readTree(order.get("customer").asInt() == 13 ? "<html>" : "{}");
        String currency = order.get("currency").asString();
        if (!currency.equals("EUR")) {
            throw new IllegalArgumentException("No rate for '" + currency + "'");
        }
    }
}

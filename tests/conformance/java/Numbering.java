import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Producers that number their records. The orders and answers are those of tests/support/clients/numbering.py. */
public class Numbering {
    static final int TICK_MS = 40;
    static final Queue<String> outcomes = new ConcurrentLinkedQueue<>();

    static class Writer {
        final Map<String, Object> config = new HashMap<>();
        final String topic;
        final int partitions;
        KafkaProducer<String, String> producer;
        int next;

        Writer(String[] words) {
            topic = words[1];
            partitions = Integer.parseInt(words[2]);
            for (int index = 3; index < words.length; index++) {
                String[] setting = words[index].split("=", 2);
                config.put(setting[0], setting[1]);
            }
            open();
        }

        void open() {
            producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            producer.partitionsFor(topic);
        }

        void send(int partition) {
            String value = config.get("client.id") + " " + next++;
            try {
                producer.send(new ProducerRecord<>(topic, partition, null, value), (written, error) -> {
                    if (error == null) outcomes.add(value + " " + partition + " " + written.offset());
                    else outcomes.add(value + " " + partition + " -1 " + error.getClass().getSimpleName());
                });
            } catch (KafkaException fatal) {
                producer.close();
                open();
            }
        }
    }

    public static void main(String[] args) throws Exception {
        var orders = new BufferedReader(new InputStreamReader(System.in));
        List<Writer> writers = new ArrayList<>();
        int tick = 0;
        for (String line; (line = orders.readLine()) != null; ) {
            String[] words = line.split(" ");
            switch (words[0]) {
                case "open" -> writers.add(new Writer(words));
                case "write" -> {
                    System.out.println("done");
                    do {
                        tick++;
                        for (Writer writer : writers)
                            for (int count = 0; count <= tick % 4; count++) writer.send(tick % writer.partitions);
                        Thread.sleep(TICK_MS);
                    } while (!orders.ready());
                    continue;
                }
                case "settle" -> {
                    for (Writer writer : writers) writer.producer.flush();
                    while (!outcomes.isEmpty()) System.out.println(outcomes.remove());
                }
                case "close" -> {
                    for (Writer writer : writers) writer.producer.close();
                    writers.clear();
                }
                default -> throw new IllegalArgumentException(line);
            }
            System.out.println("done");
        }
    }
}

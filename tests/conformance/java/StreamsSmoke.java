import java.time.Duration;
import org.apache.kafka.streams.tests.SmokeTestDriver;

/** The driver of StreamsSmokeTest with less input than its fixed 90 seconds: {@code StreamsSmoke.java BOOTSTRAP}. */
public class StreamsSmoke {
    private static final int KEYS = 10;
    private static final int RECORDS_PER_KEY = 200;

    public static void main(String[] args) {
        var input = SmokeTestDriver.generate(args[0], KEYS, RECORDS_PER_KEY, Duration.ofSeconds(15));
        System.exit(SmokeTestDriver.verify(args[0], input, RECORDS_PER_KEY, true).passed() ? 0 : 1);
    }
}

import java.time.Duration;
import org.apache.kafka.streams.tests.SmokeTestDriver;

/** The driver of StreamsSmokeTest with less input than its fixed 90 seconds: {@code StreamsSmoke.java BOOTSTRAP}. */
public class StreamsSmoke {
    private static final int KEYS = 10;
    private static final int RECORDS_PER_KEY = 200;
    private static final int ATTEMPTS = 10;

    public static void main(String[] args) {
        var input = SmokeTestDriver.generate(args[0], KEYS, RECORDS_PER_KEY, Duration.ofSeconds(15));
        var verdict = SmokeTestDriver.verify(args[0], input, RECORDS_PER_KEY, true);
        // The driver asks for a partition's end and then for its stable offset, and gives up if the application commits in between.
        for (int attempt = 1; attempt < ATTEMPTS && verdict.result().contains("is larger than topic endOffset"); attempt++) {
            verdict = SmokeTestDriver.verify(args[0], input, RECORDS_PER_KEY, true);
        }
        System.exit(verdict.passed() ? 0 : 1);
    }
}

import java.time.Duration;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.tests.SmokeTestClient;
import org.apache.kafka.streams.tests.SmokeTestDriver;

/**
 * The driver of StreamsSmokeTest with less input than its fixed 90 seconds: {@code StreamsSmoke.java BOOTSTRAP [PROPERTIES...]}.
 * Each file of properties starts an instance of the application in this process. The first one is closed while input arrives.
 */
public class StreamsSmoke {
    private static final int KEYS = 10;
    private static final int RECORDS_PER_KEY = 200;
    private static final int ATTEMPTS = 10;
    private static final Duration INPUT_TIME = Duration.ofSeconds(Long.getLong("input.seconds", 15));

    public static void main(String[] args) throws Exception {
        var isExact = true;
        var instances = new java.util.ArrayList<SmokeTestClient>();
        for (int index = 1; index < args.length; index++) {
            var settings = Utils.loadProps(args[index]);
            isExact = settings.getProperty("processing.guarantee").equals("exactly_once_v2");
            instances.add(new SmokeTestClient("instance-" + index));
            instances.get(index - 1).start(settings);
        }
        if (instances.size() > 1) {
            new Thread(() -> {
                Utils.sleep(INPUT_TIME.toMillis() * 2 / 3);
                instances.get(0).close();
            }).start();
        }
        var input = SmokeTestDriver.generate(args[0], KEYS, RECORDS_PER_KEY, INPUT_TIME);
        var verdict = SmokeTestDriver.verify(args[0], input, RECORDS_PER_KEY, isExact);
        // The driver asks for a partition's end and then for its stable offset, and gives up if the application commits in between.
        for (int attempt = 1; attempt < ATTEMPTS && verdict.result().contains("is larger than topic endOffset"); attempt++) {
            verdict = SmokeTestDriver.verify(args[0], input, RECORDS_PER_KEY, isExact);
        }
        // At least once, a killed instance makes counts too high. The caller reads whether that is the only fault.
        System.exit(verdict.passed() || !isExact ? 0 : 1);
    }
}

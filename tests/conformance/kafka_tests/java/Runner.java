package kafkalab;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Reads lines with a test's CLASS#METHOD, a tab and its output directory. Runs the test, and prints its outcome as a line of JSON. */
public final class Runner implements TestExecutionListener {
    static final LauncherConfig LAUNCHER = LauncherConfig.builder().enablePostDiscoveryFilterAutoRegistration(false).build();
    private static volatile Runner current;

    private final Path outputDirectory;
    private volatile boolean hasCluster;
    private boolean hasPassed;
    private final Set<String> failures = new LinkedHashSet<>();

    private Runner(Path outputDirectory) {
        this.outputDirectory = outputDirectory;
    }

    public static void main(String[] arguments) throws IOException {
        PrintStream outcomes = System.out;
        BufferedReader tests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        for (String line = tests.readLine(); line != null; line = tests.readLine()) {
            String[] fields = line.split("[#\t]", 3);
            current = new Runner(Path.of(fields[2]));
            outcomes.println(new ObjectMapper().writeValueAsString(current.run(fields[0], fields[1])));
        }
        Runtime.getRuntime().halt(0); // Tests leave threads behind.
    }

    static Path outputDirectory() {
        return current.outputDirectory;
    }

    public static void clusterStarted() {
        current.hasCluster = true;
    }

    private Map<String, String> run(String className, String method) throws IOException {
        PostDiscoveryFilter filter = test -> FilterResult.includedIf(isMethod(test, className, method));
        var request = LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectClass(className))
            .filters(filter)
            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
            .configurationParameter("junit.jupiter.execution.timeout.default", "120s")
            .build();
        try (PrintStream output = new PrintStream(outputDirectory.resolve("test.log").toFile(), StandardCharsets.UTF_8)) {
            System.setOut(output);
            System.setErr(output);
            LauncherFactory.create(LAUNCHER).execute(request, this);
        }
        if (!failures.isEmpty()) {
            return Map.of("status", "failed", "message", String.join("\n", failures));
        }
        return Map.of("status", !hasPassed ? "disabled" : hasCluster ? "passed" : "no cluster");
    }

    private static boolean isMethod(TestDescriptor test, String className, String method) {
        return test.getSource().orElse(null) instanceof MethodSource source
            && source.getClassName().equals(className)
            && source.getMethodName().equals(method);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        NeedsJavaObject missing = NeedsJavaObject.takeFirst();
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            Throwable error = result.getThrowable().orElseThrow();
            System.out.println("FAILED " + test.getDisplayName());
            error.printStackTrace(System.out);
            failures.add(describe(missing == null ? error : missing).replaceAll("\\s+", " "));
        }
        if (test.isTest()) {
            hasPassed |= result.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
            Server.forgetAll();
            try {
                Node.killAll();
                Ports.releaseAll();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static String describe(Throwable error) {
        return error.getCause() == null ? error.toString() : error + ", caused by " + describe(error.getCause());
    }
}

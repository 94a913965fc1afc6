package kafkalab;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.NotFoundException;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Prints CLASS#METHOD for each test in the classes that use one of Kafka's cluster harnesses. The arguments are JAR files. */
public final class ClusterTests {
    private static final String HARNESSES = ".*\\.(QuorumTestHarness|ClusterInstance|KafkaClusterTestKit)";

    public static void main(String[] jars) throws Exception {
        for (String path : jars) {
            try (JarFile jar = new JarFile(path)) {
                for (JarEntry entry : jar.stream().filter(file -> file.getName().endsWith("Test.class")).toList()) {
                    String name = entry.getName().replaceFirst("\\.class$", "").replace('/', '.');
                    CtClass type = ClassPool.getDefault().get(name);
                    if (!Modifier.isAbstract(type.getModifiers()) && usesCluster(type)) {
                        printTests(name);
                    }
                }
            }
        }
    }

    private static boolean usesCluster(CtClass type) {
        Collection<String> references = type.getRefClasses();
        if (references.stream().anyMatch(name -> name.matches(HARNESSES))) {
            return true;
        }
        try {
            return type.getSuperclass() != null && usesCluster(type.getSuperclass());
        } catch (NotFoundException e) {
            return false; // Some plugins for tests extend classes that are not published.
        }
    }

    private static void printTests(String name) {
        var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(name)).build();
        TestPlan plan = LauncherFactory.create(Runner.LAUNCHER).discover(request);
        for (TestIdentifier root : plan.getRoots()) {
            for (TestIdentifier test : plan.getDescendants(root)) {
                if (test.getSource().orElse(null) instanceof MethodSource source) {
                    System.out.println(source.getClassName() + "#" + source.getMethodName());
                }
            }
        }
    }
}

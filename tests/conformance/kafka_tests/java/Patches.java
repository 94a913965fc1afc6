package kafkalab;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMethod;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.expr.ExprEditor;
import javassist.expr.MethodCall;
import org.apache.kafka.common.protocol.ApiKeys;

/** Writes changed copies of some of Kafka's classes. Usage: {@code Patches DIRECTORY kafkalab|kafka}. */
public final class Patches {
    private static final String METADATA_VERSION = "org.apache.kafka.server.common.MetadataVersion";
    /** Besides these, the getters of the parts that a server creates at startup are replaced. */
    private static final Set<String> SERVER_METHODS = Set.of(
        "startup", "shutdown", "awaitShutdown", "isShutdown", "brokerState", "boundPort", "replicaManager", "metrics");

    private final Set<CtClass> changed = new HashSet<>();

    public static void main(String[] arguments) throws Exception {
        Patches patches = new Patches();
        patches.useReleasedVersions();
        patches.skipUnusedKeys();
        if (arguments[1].equals("kafkalab")) {
            patches.replaceServer("kafka.server.BrokerServer");
            patches.replaceServer("kafka.server.ControllerServer");
            patches.method("kafka.server.SharedServer", "loader").setBody("return kafkalab.Quorum.loader($0);");
            patches.method("kafka.server.SharedServer", "raftManager").setBody("return kafkalab.Quorum.raftManager($0);");
            patches.method("kafka.server.BrokerServer", "config").insertBefore("kafkalab.Server.refreshConfig($0);");
            patches.allowMessagesWhereKafkaSendsNone();
            // A stand-in is a subclass, so these must not be final.
            patches.load("org.apache.kafka.raft.KafkaRaftClient").setModifiers(Modifier.PUBLIC);
            patches.load("org.apache.kafka.controller.QuorumController").setModifiers(Modifier.PUBLIC);
        } else {
            patches.method("kafka.server.ControllerServer", "startup").insertBefore("kafkalab.Runner.clusterStarted();");
        }
        for (CtClass type : patches.changed) {
            type.writeFile(arguments[0]);
        }
    }

    /** Kafka's tests turn on the API and metadata versions of the next release, which no released client or broker uses. */
    private void useReleasedVersions() throws Exception {
        String latest = METADATA_VERSION + ".latestProduction()";
        method(METADATA_VERSION, "latestTesting").setBody("return " + latest + ";");
        method("org.apache.kafka.common.test.api.ClusterConfig", "metadataVersion")
            .insertAfter("if (!$_.isProduction()) $_ = " + latest + ";");
        method("kafka.server.KafkaConfig", "unstableApiVersionsEnabled").setBody("return ($r) Boolean.FALSE;");
        method("kafka.server.KafkaConfig", "unstableFeatureVersionsEnabled").setBody("return ($r) Boolean.FALSE;");
    }

    /** The test kit generates RSA keys for every cluster, which takes longer than a typical test. */
    private void skipUnusedKeys() throws Exception {
        method("org.apache.kafka.common.test.KafkaClusterTestKit$Builder", "build").instrument(new ExprEditor() {
            @Override
            public void edit(MethodCall call) throws CannotCompileException {
                if (call.getMethodName().equals("createSslConfig")) {
                    call.replace("$_ = (brokerSecurityProtocol + controllerSecurityProtocol).contains(\"SSL\")"
                        + " ? $proceed() : java.util.Collections.EMPTY_MAP;");
                }
            }
        });
    }

    /** KafkaLab explains some errors that Kafka sends without a message. Tests that compare whole responses should check all the rest. */
    private void allowMessagesWhereKafkaSendsNone() throws Exception {
        for (ApiKeys api : ApiKeys.brokerApis()) {
            if (!api.hasValidVersion()) {
                continue;
            }
            CtClass response = ClassPool.getDefault().get(api.messageType.newResponse().getClass().getName());
            List<CtClass> structs = new ArrayList<>(List.of(response.getNestedClasses()));
            structs.add(response);
            for (CtClass struct : structs) {
                List<String> fields = Arrays.stream(struct.getDeclaredFields()).map(CtField::getName).toList();
                if (fields.containsAll(List.of("errorCode", "errorMessage"))) {
                    String name = struct.getName();
                    method(name, "equals").insertBefore("if (errorCode != 0 && errorMessage == null && $1 instanceof " + name + ")"
                        + " $1 = ((" + name + ") $1).duplicate().setErrorMessage(null);");
                }
            }
        }
    }

    private void replaceServer(String name) throws Exception {
        CtClass type = load(name);
        List<String> names = Arrays.stream(type.getDeclaredMethods()).map(CtMethod::getName).toList();
        for (CtMethod method : type.getDeclaredMethods()) {
            boolean isPart = names.contains(method.getName() + "_$eq") && !method.getName().equals("logIdent");
            if (Modifier.isPublic(method.getModifiers()) && (isPart || SERVER_METHODS.contains(method.getName()))) {
                method.setBody("return ($r) kafkalab.Server.call($0, \"" + method.getName() + "\", $args);");
            }
        }
    }

    private CtMethod method(String type, String name) throws NotFoundException {
        return load(type).getDeclaredMethod(name);
    }

    private CtClass load(String name) throws NotFoundException {
        CtClass type = ClassPool.getDefault().get(name);
        changed.add(type);
        return type;
    }
}

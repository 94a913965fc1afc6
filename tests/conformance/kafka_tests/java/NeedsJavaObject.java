package kafkalab;

/** A test has used a part of Kafka's server that KafkaLab has no counterpart of. It is an Error, so that retry loops do not wait for it. */
public class NeedsJavaObject extends Error {
    private static volatile NeedsJavaObject first;

    public NeedsJavaObject(String member) {
        super(member);
        if (first == null) {
            first = this;
        }
    }

    /** Returns the first one since the previous call, or null. A test may have caught it and failed for another reason. */
    static NeedsJavaObject takeFirst() {
        NeedsJavaObject taken = first;
        first = null;
        return taken;
    }
}

package kafkalab;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips a test's variants with combined nodes if it also has variants with separate controllers. Kafka's tests stop the broker of a
 * combined node and leave its controller running, which no real process can do.
 */
public final class SeparateControllers implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        ExtensionContext.Store store = context.getParent().orElse(context).getStore(ExtensionContext.Namespace.create(getClass()));
        if (context.getDisplayName().contains("Type=Raft-Isolated")) {
            store.put("isolated", true);
        }
        if (context.getDisplayName().contains("Type=Raft-Combined") && store.get("isolated") != null) {
            return ConditionEvaluationResult.disabled("has run with separate controllers");
        }
        return ConditionEvaluationResult.enabled(null);
    }
}

package kafkalab;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.mockito.MockMakers;
import org.mockito.Mockito;
import org.mockito.stubbing.Answer;

/** Makes objects of Kafka's server classes whose calls are answered by the methods of the same name in another object. */
final class StandIn {
    private StandIn() {}

    static <T> T of(Class<T> type, Object answers) {
        return answering(type, call -> call(answers, type.getSimpleName(), call.getMethod().getName(), call.getRawArguments()));
    }

    static <T> T answering(Class<T> type, Answer<?> answer) {
        return Mockito.mock(type, Mockito.withSettings().mockMaker(MockMakers.SUBCLASS).stubOnly().defaultAnswer(answer));
    }

    static Object call(Object answers, String type, String name, Object[] arguments) throws Throwable {
        for (Method method : answers.getClass().getMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
                return invoke(method, answers, arguments);
            }
        }
        throw new NeedsJavaObject(type + "." + name);
    }

    static Object invoke(Method method, Object target, Object[] arguments) throws Throwable {
        method.setAccessible(true);
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}

package kafkalab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.KafkaException;

/** A connection to node_server.py, which runs one KafkaLab node for as long as the connection is open. */
final class NodeProcess {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final SocketChannel channel;
    private final BufferedReader replies;
    private final Writer calls;

    NodeProcess() throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(System.getProperty("kafkalab.socket")));
        replies = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        calls = Channels.newWriter(channel, StandardCharsets.UTF_8);
    }

    JsonNode call(String method) {
        return call(method, Map.of());
    }

    JsonNode call(String method, Map<String, ?> arguments) {
        Map<String, Object> call = new HashMap<>(arguments);
        call.put("method", method);
        JsonNode reply = exchange(call);
        if (reply.has("error")) {
            throw new KafkaException("KafkaLab's node failed in " + method + ": " + reply.get("error").asText());
        }
        return reply.get("result");
    }

    private synchronized JsonNode exchange(Map<String, Object> call) {
        try {
            calls.write(JSON.writeValueAsString(call) + "\n");
            calls.flush();
            String line = replies.readLine();
            if (line == null) {
                throw new IOException("The node's process has ended");
            }
            return JSON.readTree(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void kill() throws IOException {
        channel.close();
    }
}

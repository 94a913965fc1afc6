import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A client for KafkaLab's control API. Copy this class into your project. */
final class KafkaLab {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final ObjectMapper JSON = new ObjectMapper();

    static JsonNode call(String operation, Map<String, ?> arguments) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(System.getenv("KAFKALAB_URL") + "/v1/" + operation))
                .header("Authorization", "Bearer " + System.getenv("KAFKALAB_TOKEN"))
                .timeout(Duration.ofMinutes(2))
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(arguments)))
                .build();
        var response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        var result = JSON.readTree(response.body());
        if (response.statusCode() != 200) {
            throw new IOException(result.get("message").asString());
        }
        return result;
    }
}

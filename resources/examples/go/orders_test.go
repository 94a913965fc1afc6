// Run with: kafkalab exec --brokers 3 -- go test
package example

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

type args map[string]any

func TestOrdersSurviveALostResponseAndAFailover(t *testing.T) {
	lab[any](t, "reset", args{})
	lab[any](t, "commands/create_topic", args{"name": "orders", "partitions": 1, "replication_factor": 3})
	// The producer is idempotent unless you add kgo.DisableIdempotentWrite().
	producer, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.DefaultProduceTopic("orders"),
		kgo.ProduceRequestTimeout(time.Second),
		kgo.RequestTimeoutOverhead(time.Second),
	)
	check(t, err)
	defer producer.Close()

	rule := lab[struct{ ID int }](t, "commands/add_rule", args{"api": "Produce", "drop": "response", "times": 1})
	check(t, producer.ProduceSync(t.Context(), kgo.StringRecord("order-1")).FirstErr())
	lab[any](t, "wait_for_hits", args{"rule_id": rule.ID})

	leader := lab[int](t, "wait_for_leader", args{"topic": "orders"})
	lab[any](t, "commands/kill", args{"node_id": leader})
	check(t, producer.ProduceSync(t.Context(), kgo.StringRecord("order-2")).FirstErr())

	type count struct{ Records int }
	ledger := lab[struct{ Acknowledged, Lost, Duplicated count }](t, "ledger", args{"topic": "orders"})
	if ledger.Acknowledged.Records != 2 || ledger.Lost.Records != 0 || ledger.Duplicated.Records != 0 {
		t.Errorf("got %+v, want 2 acknowledged and no lost or duplicated records", ledger)
	}
}

// lab calls KafkaLab's control API and returns the result.
func lab[T any](t *testing.T, operation string, arguments args) (result T) {
	t.Helper()
	body, err := json.Marshal(arguments)
	check(t, err)
	request, err := http.NewRequest("POST", os.Getenv("KAFKALAB_URL")+"/v1/"+operation, bytes.NewReader(body))
	check(t, err)
	request.Header.Set("Authorization", "Bearer "+os.Getenv("KAFKALAB_TOKEN"))
	client := http.Client{Timeout: 2 * time.Minute}
	response, err := client.Do(request)
	check(t, err)
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	check(t, err)
	if response.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s", operation, content)
	}
	check(t, json.Unmarshal(content, &result))
	return result
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

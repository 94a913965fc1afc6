// Skips tombstones and malformed orders, and crashes on an unknown currency or customer. Arguments: library, way of committing, topic.
// With SURVIVES, it logs the failure and carries on.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/segmentio/kafka-go"
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func logPanic() {
	if cause := recover(); cause != nil {
		fmt.Printf("panic: %v\n\n%s", cause, debug.Stack())
	}
}

func handle(value []byte) {
	if os.Getenv("SURVIVES") != "" {
		defer logPanic()
	}
	var order struct {
		Customer int
		Currency string
	}
	if json.Unmarshal(value, &order) != nil {
		return
	}
	if order.Customer == 13 {
		must(json.Unmarshal([]byte("<html>"), &order))
	}
	if order.Currency != "EUR" {
		panic(fmt.Errorf("no rate for %q", order.Currency))
	}
}

func main() {
	commits := os.Args[2]
	topic := os.Args[3]
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	config := kafka.ReaderConfig{Brokers: brokers, GroupID: topic, Topic: topic, MaxWait: time.Second}
	if commits == "auto" {
		config.CommitInterval = time.Second
	}
	reader := kafka.NewReader(config)
	defer reader.Close()
	next := reader.ReadMessage
	if commits == "after-each" {
		next = reader.FetchMessage
	}
	for {
		record, err := next(context.Background())
		must(err)
		handle(record.Value)
		if commits == "after-each" {
			must(reader.CommitMessages(context.Background(), record))
		}
	}
}

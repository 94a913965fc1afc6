// Reads numbers, and commits only during a slow shutdown.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/segmentio/kafka-go"
)

func main() {
	running, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	topic := os.Getenv("TOPIC")
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: brokers, GroupID: topic, Topic: topic, MaxWait: time.Second})
	defer reader.Close()
	var charged []kafka.Message
	for {
		record, err := reader.FetchMessage(running)
		if err != nil {
			break
		}
		amount, err := strconv.Atoi(string(record.Value))
		if err != nil {
			panic(err) // crashes here
		}
		fmt.Printf("charged %d in process %d.\n", amount, os.Getpid())
		charged = append(charged, record)
	}
	time.Sleep(1500 * time.Millisecond)
	if err := reader.CommitMessages(context.Background(), charged...); err != nil {
		panic(err)
	}
}

// The connected clients that all of the Node applications use.
import { setTimeout } from "node:timers/promises";
import kafkajs from "kafkajs";

const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","),
  logLevel: kafkajs.logLevel.ERROR,
  connectionTimeout: 10_000,
  requestTimeout: 15_000,
  retry: { retries: 30, maxRetryTime: 2000 },
});

export const isBuggy = process.argv[2] === "buggy";
export const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 500, retry: { retries: 30 } });
await consumer.connect();

const newProducer = () => kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner, retry: { retries: 0 } });
let producer = newProducer();

export async function sendOnce(record) {
  await producer.connect();
  return await producer.send(record);
}

// After a timeout, KafkaJS retries on the same connection even if that connection is dead, so each retry uses a new producer.
export async function send(record) {
  for (;;) {
    try {
      return await sendOnce(record);
    } catch (error) {
      console.error("Retrying:", error.message);
      producer.disconnect().catch(console.error);
      producer = newProducer();
      await setTimeout(500);
    }
  }
}

// Writes and reads with the default settings until a file exists. Arguments: servers, topic and group, that file.
const { existsSync } = require('node:fs')
const { setTimeout: sleep } = require('node:timers/promises')
const { Kafka } = require('kafkajs')

async function main(servers, topic, stopFile) {
  const kafka = new Kafka({ brokers: servers.split(',') })
  const producer = kafka.producer()
  const consumer = kafka.consumer({ groupId: topic })
  await producer.connect()
  await consumer.connect()
  await consumer.subscribe({ topics: [topic] })
  await consumer.run({ eachMessage: async () => {} })
  for (let number = 0; !existsSync(stopFile); number++) {
    // The test recognizes a duplicate by its timestamp, which KafkaJS would otherwise set again for each retry.
    const message = { key: `key-${number}`, value: 'value', timestamp: String(Date.now()) }
    await producer.send({ topic, messages: [message] }).catch(console.error)
    await sleep(50)
  }
  await consumer.disconnect()
  await producer.disconnect()
}

main(...process.argv.slice(2))

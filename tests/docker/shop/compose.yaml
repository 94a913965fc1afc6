# test_compose.py runs this project with our image as its broker, and with kafkalab compose.
services:
  kafka:
    image: kafkalab-test
    environment:
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:9092,HOST://localhost:${HOST_PORT}
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_NUM_PARTITIONS: 1
    ports: ["127.0.0.1:${HOST_PORT}:${HOST_PORT}"]
    volumes: ["./scripts:/scripts:ro"]
  shop:
    image: kafkalab-test
    command: [sh, -c, "echo order-1 | kafka-console-producer --bootstrap-server kafka:9092 --topic orders"]
    healthcheck: {disable: true}
    depends_on: {kafka: {condition: service_healthy}}
  billing:
    build: {context: ., dockerfile_inline: FROM kafkalab-test}
    # KafkaLab's own tools are named after their client IDs, so they would not show that a container gets its service's name.
    command:
      - python
      - -c
      - |
        from confluent_kafka import Consumer, TopicPartition
        consumer = Consumer({"bootstrap.servers": "kafka:9092", "group.id": "readers"})
        consumer.assign([TopicPartition("orders", 0, 0)])
        while True:
            print(consumer.poll().value(), flush=True)
    healthcheck: {disable: true}
    depends_on: {shop: {condition: service_completed_successfully}}
  bystander:
    image: python:3.15-alpine
    command: sleep infinity
    init: true
  hog:
    image: python:3.15-alpine
    command: [python, -c, "print(len(b'x' * 2**30))"]
    mem_limit: 32m
    memswap_limit: 32m
    profiles: [hog]

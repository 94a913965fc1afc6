name: Advisory

# A release does not wait for these jobs.
on:
  push:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  workflows:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: go run github.com/rhysd/actionlint/cmd/actionlint@latest

  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        python: ["3.11", "3.15"]  # The oldest and newest supported versions
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    env:
      QT_QPA_PLATFORM: offscreen
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: ${{ matrix.python }}
          cache: pip
      - run: python -m pip install --constraint packaging/constraints.txt --editable ".[dev]"
      - if: runner.os == 'Linux'
        run: python packaging/linux/qt_system_packages.py
      - run: >-
          python -m pytest -q -m "not oracle and not thorough and not real_timeouts" -n 4 --dist worksteal
          --ignore=tests/conformance/oracle --ignore=tests/conformance/interop
      - run: python -m pytest -q -m "not oracle and not thorough and real_timeouts" -n 2 --dist worksteal

  image:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - run: docker build --file packaging/image/Dockerfile --tag kafkalab .
      - name: Start the container and wait until it is healthy
        timeout-minutes: 3
        run: |
          docker run --detach --name kafka -p 127.0.0.1:8081:8081 -p 127.0.0.1:9900:9900 \
            -e KAFKALAB_SCHEMA_REGISTRY_PORT=8081 -e KAFKALAB_CONTROL_PORT=9900 kafkalab
          until [ "$(docker inspect --format '{{.State.Health.Status}}' kafka)" = healthy ]; do sleep 1; done
      - name: Test the tools, the schema registry, the control API and shutdown
        run: |
          test "$(docker exec kafka id -u)" = 1000
          docker exec kafka nc -z localhost 9092
          topic=(--bootstrap-server localhost:9092 --topic orders)
          docker exec kafka /opt/kafka/bin/kafka-topics.sh "${topic[@]}" --create
          echo first | docker exec -i kafka kafka-console-producer "${topic[@]}"
          docker exec kafka kafka-console-consumer "${topic[@]}" --from-beginning --max-messages 1 | grep -x first
          curl --fail --max-time 60 http://localhost:8081/subjects
          token=$(docker exec kafka kafkalab ctl env --json | jq -r .KAFKALAB_TOKEN)
          curl --fail --max-time 60 -H "Authorization: Bearer $token" http://localhost:9900/v1/ledger/orders
          docker stop kafka
          test "$(docker wait kafka)" = 0
      - name: Test with Testcontainers
        working-directory: packaging/image/testcontainers
        run: |
          mvn --batch-mode --quiet dependency:build-classpath -Dmdep.outputFile="$RUNNER_TEMP/classpath"
          java --class-path "$(cat "$RUNNER_TEMP/classpath")" RoundTrip.java kafkalab
      - if: failure()
        run: docker logs kafka

  compose:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
        working-directory: packaging/image/compose
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.13"
      - run: python -m pip install "../../headless[compose,tools]"
      - run: docker build --file ../Dockerfile --tag kafkalab ../../..
      - name: Write a record to our image's anonymous volume, and leave one service running
        run: |
          docker compose up --detach --wait kafka bystander
          echo before | docker compose exec -T kafka kafka-console-producer --bootstrap-server kafka:9092 --topic kept
          docker compose stop kafka
      - name: Run the project with KafkaLab on the host, and rebuild a service both ways
        timeout-minutes: 10
        run: |
          kafkalab compose up --headless --detach > "$RUNNER_TEMP/log" 2>&1 &
          lab=$!
          until grep -q "^CONTAINERS started" "$RUNNER_TEMP/log"; do kill -0 "$lab"; sleep 1; done
          until docker compose logs billing | grep order-1; do sleep 1; done
          until kafkalab ctl applications | grep billing; do sleep 1; done

          # A rebuild through KafkaLab keeps the relay.
          relay=$(docker compose ps --quiet kafka)
          kafkalab compose up --detach --build --force-recreate billing
          test "$(docker compose ps --quiet kafka)" = "$relay"
          echo order-2 | kafkalab console-producer --bootstrap-server localhost:29092 --topic orders
          until kafkalab ctl output billing | grep order-2; do sleep 1; done

          # A plain rebuild replaces it. The original broker may then fail to start, because KafkaLab has its port.
          timeout 60 docker compose up --detach --build billing || true
          until kafkalab ctl findings | grep relay-lost; do sleep 1; done
          kafkalab ctl start_application relays
          kafkalab compose up --detach billing
          echo order-3 | kafkalab console-producer --bootstrap-server localhost:29092 --topic orders
          until kafkalab ctl output billing | grep order-3; do sleep 1; done

          kill "$lab"
          wait "$lab"
          test "$(docker compose ps --services --status running)" = bystander
      - name: Run the project as before
        run: |
          docker compose up --detach --wait kafka
          docker compose exec -T kafka kafka-console-consumer --bootstrap-server kafka:9092 --topic kept \
            --from-beginning --max-messages 1 --timeout-ms 60000 | grep -x before
          docker compose down --volumes
      - name: Run the project with the printed override
        timeout-minutes: 10
        run: |
          kafkalab compose override > "$RUNNER_TEMP/override.yaml"
          kafkalab compose cluster --headless &
          lab=$!
          docker compose -f compose.yaml -f "$RUNNER_TEMP/override.yaml" up --detach
          until docker compose logs billing | grep order-1; do sleep 1; done
          kill "$lab"
          wait "$lab"
      - if: failure()
        run: |
          docker compose logs
          cat "$RUNNER_TEMP/log"

# Build from the repository root: docker build --file packaging/image/Dockerfile --tag kafkalab .
FROM python:3.15-slim

# Compose files written for apache/kafka often check its health with nc -z.
RUN apt-get update \
    && apt-get install --yes --no-install-recommends netcat-openbsd \
    && rm -rf /var/lib/apt/lists/*
RUN --mount=type=bind,target=/source \
    pip install --no-cache-dir "/source/packaging/headless[fast,schemas,secure,tools]" \
    && kafkalab launchers /opt/kafka/bin \
    && useradd --uid 1000 --create-home appuser \
    && install -d -o appuser -g root -m 775 /var/lib/kafka/data /etc/kafka/secrets
COPY --chmod=755 packaging/image/run packaging/image/healthcheck /etc/kafka/docker/

# The data is in a subdirectory, so that Apache Kafka's files in a reused volume are not touched.
ENV PATH=/opt/kafka/bin:$PATH \
    KAFKALAB_HOST=0.0.0.0 \
    KAFKALAB_DATA_DIR=/var/lib/kafka/data/kafkalab \
    KAFKALAB_LABS=/tmp/kafkalab-labs
USER 1000
WORKDIR /home/appuser
VOLUME /var/lib/kafka/data
EXPOSE 9092
HEALTHCHECK --interval=5s --start-period=60s CMD ["/etc/kafka/docker/healthcheck"]
# There is no ENTRYPOINT, because Testcontainers replaces only the command.
CMD ["/etc/kafka/docker/run"]

"""Runs a Compose project in Docker, with relays in place of the Kafka services that KafkaLab starts.

Docker is used only through its command line, never through its socket. Links that start with ``/`` refer to https://docs.docker.com.
"""

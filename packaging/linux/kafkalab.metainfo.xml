<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>kafkalab</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <name>KafkaLab</name>
  <summary>Run a real Kafka cluster on your desktop</summary>
  <description>
    <p>
      Brokers and KRaft controllers that speak Kafka's wire protocol run on your own machine. Connect any Kafka client, kill a
      broker, partition the network, and watch the cluster recover.
    </p>
  </description>
  <launchable type="desktop-id">kafkalab.desktop</launchable>
  <provides>
    <binary>kafkalab</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="VERSION" date="DATE"/>
  </releases>
</component>

<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-kafkalab-recording">
    <comment>KafkaLab recording</comment>
    <icon name="kafkalab"/>
    <glob pattern="*.kafkalab"/>
    <magic>
      <match type="string" offset="0" value="KafkaLab recording, format "/>
    </magic>
  </mime-type>
</mime-info>

<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/java/feature.py</name>
    <message>
      <source>Start a Connect worker</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Start a word count</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Java programs</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/java/jars_dialog.py</name>
    <message>
      <source>Looking for Java</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>They are fetched once from {server}, checked against known checksums, and kept in {folder}.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Download {size} MB</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Apache Kafka's jars</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Kafka Connect is a Java program, and KafkaLab runs Apache's own. That needs {size} MB of jars.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Kafka's word count is a Java program, and KafkaLab runs Apache's own. That needs {size} MB of jars.</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Use a Kafka folder…</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Fetching jars</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>{done} of {size} MB</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The folder into which Apache Kafka was unpacked</source>
      <translation type="unfinished" />
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/java/view.py</name>
    <message>
      <source>starting</source>
      <translation>시작 중</translation>
    </message>
    <message>
      <source>running</source>
      <translation>실행 중</translation>
    </message>
    <message>
      <source>stopping</source>
      <translation>중지 중</translation>
    </message>
    <message>
      <source>stopped</source>
      <translation>중지됨</translation>
    </message>
    <message>
      <source>killed</source>
      <translation>강제 종료됨</translation>
    </message>
    <message>
      <source>failed</source>
      <translation>실패</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>REST address</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Process</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Java programs</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Kill</source>
      <translation>강제 종료</translation>
    </message>
    <message>
      <source>Stop</source>
      <translation>중지</translation>
    </message>
    <message>
      <source>Restart</source>
      <translation>재시작</translation>
    </message>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>Plug-in folder</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>File folder</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Put each plug-in into a subfolder, and restart the worker</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>File connectors look here for files that are named without a folder</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Filter the log</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>The program's log</source>
      <translation type="unfinished" />
    </message>
    <message>
      <source>Only the running cluster has the log.</source>
      <translation type="unfinished" />
    </message>
  </context>
</TS>

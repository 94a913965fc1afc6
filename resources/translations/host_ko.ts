<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/lab/api.py</name>
    <message>
      <source>The record argument must be a file path, such as run.kafkalab, but {path!r} is a directory.</source>
      <translation>record에는 디렉터리 {path!r} 대신 run.kafkalab 같은 파일을 지정하세요.</translation>
    </message>
    <message>
      <source>Pass kafka_version as a string, such as "3.9". As a number, 3.10 would be read as 3.1.</source>
      <translation>kafka_version은 "3.9"처럼 문자열로 지정하세요. 숫자로는 3.10이 3.1과 같습니다.</translation>
    </message>
    <message>
      <source>The arguments compose_service, compose_root and kafka_defaults need compose.</source>
      <translation>compose_service, compose_root, kafka_defaults 인수를 사용하려면 compose가 필요합니다.</translation>
    </message>
    <message>
      <source>the script</source>
      <translation>스크립트</translation>
    </message>
    <message>
      <source>The Compose file defines the listeners. Remove the argument secure.</source>
      <translation>리스너는 Compose 파일에서 정의합니다. secure 인수를 제거하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/lab/cluster.py</name>
    <message>
      <source>The schema registry is off. Pass schema_registry=True, or call start_schema_registry().</source>
      <translation>스키마 레지스트리가 꺼져 있습니다. schema_registry=True를 전달하거나 start_schema_registry()를 호출하세요.</translation>
    </message>
    <message>
      <source>The cluster is stopping.</source>
      <translation>클러스터가 중지되는 중입니다.</translation>
    </message>
    <message>
      <source>The cluster has not been started.</source>
      <translation>클러스터가 시작되지 않았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/lab/remote_host.py</name>
    <message>
      <source>The cluster was closed.</source>
      <translation>클러스터가 닫혔습니다.</translation>
    </message>
    <message>
      <source>The cluster process exited ({reason}).</source>
      <translation>클러스터 프로세스가 종료되었습니다({reason}).</translation>
    </message>
    <message>
      <source>The cluster has not been started.</source>
      <translation>클러스터가 시작되지 않았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/lab/step_through.py</name>
    <message>
      <source>{application} is still running in group {group}, and KafkaLab cannot stop it. Stop it first.</source>
      <translation>{application}이(가) 아직 그룹 {group}에서 실행 중이며 KafkaLab이 중지할 수 없습니다. 먼저 중지하세요.</translation>
    </message>
    <message>
      <source>No application named {app} has read a topic. To step from its start, use start-stepping.</source>
      <translation>토픽을 읽은 애플리케이션 중에 {app}이(가) 없습니다. 시작부터 단계 실행하려면 start-stepping을 사용하세요.</translation>
    </message>
    <message>
      <source>{app} has not read {partition}.</source>
      <translation>{app}은(는) {partition}을(를) 읽지 않았습니다.</translation>
    </message>
    <message>
      <source>Group {group} has committed offset {offset} of {partition}. Starting after it would skip records.</source>
      <translation>그룹 {group}이(가) {partition}의 오프셋 {offset}을(를) 커밋했습니다. 그 뒤에서 시작하면 레코드를 건너뜁니다.</translation>
    </message>
  </context>
</TS>

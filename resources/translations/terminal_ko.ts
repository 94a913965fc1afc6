<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/terminal/feature.py</name>
    <message>
      <source>Open terminal</source>
      <translation>터미널 열기</translation>
    </message>
    <message>
      <source>Opens a terminal with Kafka's tools on PATH and this cluster's address in KAFKA_BOOTSTRAP_SERVERS</source>
      <translation>Kafka 도구가 PATH에 있고 이 클러스터의 주소가 KAFKA_BOOTSTRAP_SERVERS에 설정된 터미널을 엽니다</translation>
    </message>
    <message>
      <source>The cluster is not running.</source>
      <translation>클러스터가 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>Shell commands…</source>
      <translation>셸 명령…</translation>
    </message>
    <message>
      <source>Installs or removes the links that put kafkalab and Kafka's tools on PATH</source>
      <translation>kafkalab과 Kafka 도구를 PATH에 추가하는 링크를 설치하거나 제거합니다</translation>
    </message>
    <message>
      <source>KafkaLab's commands were not found. Install KafkaLab with pip or uv, and start it from there.</source>
      <translation>KafkaLab의 명령을 찾지 못했습니다. pip 또는 uv로 KafkaLab을 설치한 뒤, 설치된 KafkaLab을 실행하세요.</translation>
    </message>
    <message>
      <source>kafkalab and Kafka's tools are on PATH in this terminal.</source>
      <translation>이 터미널의 PATH에는 kafkalab과 Kafka 도구가 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/terminal/links_dialog.py</name>
    <message>
      <source>Shell commands</source>
      <translation>셸 명령</translation>
    </message>
    <message>
      <source>Links in {directory} make kafkalab and Kafka's tools, such as kafka-topics.sh, available in every terminal. macOS may ask for an administrator's password.</source>
      <translation>{directory}에 링크를 만들면 kafkalab과 kafka-topics.sh 같은 Kafka 도구를 모든 터미널에서 사용할 수 있습니다. macOS가 관리자 암호를 요청할 수 있습니다.</translation>
    </message>
    <message>
      <source>Install links</source>
      <translation>링크 설치</translation>
    </message>
    <message>
      <source>Remove links</source>
      <translation>링크 제거</translation>
    </message>
    <message>
      <source>Linked commands: {linked} of {total}</source>
      <translation>링크된 명령: {total}개 중 {linked}개</translation>
    </message>
    <message>
      <source>KafkaLab is running from a temporary location. Move it to Applications and open it again.</source>
      <translation>KafkaLab이 임시 위치에서 실행 중입니다. 응용 프로그램 폴더로 옮긴 뒤 다시 여세요.</translation>
    </message>
    <message>
      <source>Other files already have these names, and are left unchanged: {names}</source>
      <translation>다음 이름은 다른 파일이 이미 사용하고 있어 그대로 둡니다: {names}</translation>
    </message>
  </context>
</TS>

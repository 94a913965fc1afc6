<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/learn/exercises/exercise.py</name>
    <message>
      <source>The file does not exist.</source>
      <translation>그런 파일이 없습니다.</translation>
    </message>
    <message>
      <source>A task must have at least one paragraph, and no code blocks.</source>
      <translation>과제에는 문단이 하나 이상 있어야 하며, 코드 블록은 넣을 수 없습니다.</translation>
    </message>
    <message>
      <source>Each case needs a title. Add this heading: {heading}</source>
      <translation>케이스마다 제목이 필요합니다. 다음 제목을 추가하세요: {heading}</translation>
    </message>
    <message>
      <source>This version of KafkaLab reads only exercises with format = {format}.</source>
      <translation>이 버전의 KafkaLab은 format = {format}인 실습만 읽을 수 있습니다.</translation>
    </message>
    <message>
      <source>Set both input.topic and input.group, or neither.</source>
      <translation>input.topic과 input.group은 둘 다 설정하거나 둘 다 생략하세요.</translation>
    </message>
    <message>
      <source>The input, output and dead-letter topics must have different names.</source>
      <translation>입력, 출력, 데드 레터 토픽의 이름은 서로 달라야 합니다.</translation>
    </message>
    <message>
      <source>The first case must not have a fault.</source>
      <translation>첫 번째 케이스에는 장애가 없어야 합니다.</translation>
    </message>
    <message>
      <source>Each case must have a different name.</source>
      <translation>케이스의 이름은 서로 달라야 합니다.</translation>
    </message>
    <message>
      <source>The case {name} needs {setting}.</source>
      <translation>{name} 케이스에는 {setting} 설정이 필요합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/exercises/folders.py</name>
    <message>
      <source>A starter must be a directory with 1 to {count} files of at most {size} KiB each.</source>
      <translation>시작 코드는 {size} KiB 이하의 파일이 1개에서 {count}개까지 있는 디렉터리여야 합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/exercises/inputs.py</name>
    <message>
      <source>The field in output.id must differ for each record. Use the seq generator for it.</source>
      <translation>output.id의 필드는 레코드마다 달라야 합니다. 이 필드에 seq 생성기를 사용하세요.</translation>
    </message>
    <message>
      <source>An input record can have at most {count} characters.</source>
      <translation>입력 레코드는 최대 {count}자입니다.</translation>
    </message>
    <message>
      <source>input.value must give a JSON object, but it gave: {text}</source>
      <translation>input.value의 결과는 JSON 객체여야 하지만 다음과 같았습니다: {text}</translation>
    </message>
    <message>
      <source>output.value cannot be evaluated: {reason}</source>
      <translation>output.value를 계산할 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>output.value must give an object with the field {name}.</source>
      <translation>output.value의 결과는 {name} 필드가 있는 객체여야 합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/exercises/process.py</name>
    <message>
      <source>The check ended unexpectedly: {reason}.</source>
      <translation>검사가 예기치 않게 끝났습니다: {reason}.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/exercises/runtimes.py</name>
    <message>
      <source>The Java starter needs a JDK {least} or newer. Install one, then add it to PATH or set JAVA_HOME.</source>
      <translation>Java 시작 코드에는 JDK {least} 이상이 필요합니다. 설치한 뒤 PATH에 추가하거나 JAVA_HOME을 설정하세요.</translation>
    </message>
    <message>
      <source>The Java client's JARs ({size} MB) must be downloaded first.</source>
      <translation>먼저 Java 클라이언트의 JAR({size} MB)를 다운로드해야 합니다.</translation>
    </message>
  </context>
</TS>

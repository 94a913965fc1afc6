<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/nodes/feature.py</name>
    <message>
      <source>Node</source>
      <translation>노드</translation>
    </message>
    <message>
      <source>active controller</source>
      <translation>활성 컨트롤러</translation>
    </message>
    <message>
      <source>{node} is not in service: {state}.</source>
      <translation>{node}: 서비스 중이 아닙니다({state}).</translation>
    </message>
    <message>
      <source>Show the failover</source>
      <translation>장애 조치 보기</translation>
    </message>
    <message>
      <source>Why?</source>
      <translation>원인 보기</translation>
    </message>
    <message>
      <source>Resume {node}</source>
      <translation>{node} 재개</translation>
    </message>
    <message>
      <source>Heal</source>
      <translation>복구</translation>
    </message>
  </context>
</TS>

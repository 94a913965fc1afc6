<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/history/feature.py</name>
    <message>
      <source>History</source>
      <comment>of Kafka</comment>
      <translation>역사</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/history/panel.py</name>
    <message>
      <source>Previous step</source>
      <translation>이전 단계</translation>
    </message>
    <message>
      <source>You are already at the first step of the scenario.</source>
      <translation>첫 번째 단계입니다.</translation>
    </message>
    <message>
      <source>Play all steps</source>
      <translation>단계 재생</translation>
    </message>
    <message>
      <source>Pause</source>
      <translation>일시 정지</translation>
    </message>
    <message>
      <source>Play</source>
      <translation>재생</translation>
    </message>
    <message>
      <source>Next step</source>
      <translation>다음 단계</translation>
    </message>
    <message>
      <source>You are already at the last step of the scenario.</source>
      <translation>시나리오가 끝났습니다.</translation>
    </message>
    <message>
      <source>Scenario</source>
      <translation>시나리오</translation>
    </message>
    <message>
      <source>Guarantee</source>
      <translation>보장</translation>
    </message>
    <message>
      <source>Scenario steps</source>
      <translation>시나리오의 단계</translation>
    </message>
    <message>
      <source>Back</source>
      <translation>뒤로</translation>
    </message>
    <message>
      <source>Result</source>
      <translation>결과</translation>
    </message>
    <message>
      <source>The guarantee held.</source>
      <translation>보장이 지켜졌습니다.</translation>
    </message>
    <message>
      <source>The guarantee was violated: {violation}</source>
      <translation>보장이 깨졌습니다: {violation}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/history/shelf.py</name>
    <message>
      <source>Replay failures that influenced Kafka's design. Each scenario runs on a simulated cluster and opens in a new window where you can step through it.</source>
      <translation>Kafka를 만들어 온 장애들입니다. 각 장애를 시뮬레이션 클러스터에서 재현한 뒤, 단계별로 살펴볼 수 있는 창을 엽니다.</translation>
    </message>
    <message>
      <source>Could not run scenario {name}: {reason}</source>
      <translation>시나리오 {name}을(를) 재현하지 못했습니다: {reason}</translation>
    </message>
    <message>
      <source>Running scenario {name}</source>
      <translation>시나리오 {name} 재현 중</translation>
    </message>
  </context>
</TS>

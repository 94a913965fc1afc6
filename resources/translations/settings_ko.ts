<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/settings/cluster_tab.py</name>
    <message>
      <source>Feature</source>
      <translation>기능</translation>
    </message>
    <message>
      <source>Level</source>
      <translation>레벨</translation>
    </message>
    <message>
      <source>Use kafka-features.sh to change the level</source>
      <translation>kafka-features.sh로 변경합니다</translation>
    </message>
    <message>
      <source>Supported levels</source>
      <translation>지원 레벨</translation>
    </message>
    <message>
      <source>Features</source>
      <translation>기능</translation>
    </message>
    <message>
      <source>This cluster's feature levels can be upgraded.</source>
      <translation>이 클러스터의 기능 레벨을 업그레이드할 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/settings/editor.py</name>
    <message>
      <source>this topic</source>
      <translation>이 토픽</translation>
    </message>
    <message>
      <source>one broker</source>
      <translation>개별 브로커</translation>
    </message>
    <message>
      <source>all brokers</source>
      <translation>모든 브로커</translation>
    </message>
    <message>
      <source>static config</source>
      <translation>정적 설정</translation>
    </message>
    <message>
      <source>Kafka's default</source>
      <translation>Kafka 기본값</translation>
    </message>
    <message>
      <source>Config</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Default</source>
      <translation>기본값</translation>
    </message>
    <message>
      <source>Source</source>
      <translation>출처</translation>
    </message>
    <message>
      <source>Description</source>
      <translation>설명</translation>
    </message>
    <message>
      <source>Apply</source>
      <translation>적용</translation>
    </message>
    <message>
      <source>Use default</source>
      <translation>기본값 사용</translation>
    </message>
    <message>
      <source>Configs</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>If applied: {effect}</source>
      <translation>적용할 경우: {effect}</translation>
    </message>
    <message>
      <source>Select a topic first.</source>
      <translation>먼저 토픽을 선택하세요.</translation>
    </message>
    <message>
      <source>Querying the cluster…</source>
      <translation>클러스터에 조회 중…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/settings/feature.py</name>
    <message>
      <source>Configs</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>Cluster-wide broker configs</source>
      <translation>클러스터 전체 브로커 설정</translation>
    </message>
    <message>
      <source>Upgrade the cluster…</source>
      <translation>클러스터 업그레이드…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/settings/questions.py</name>
    <message>
      <source>This change may delete records. KafkaLab cannot check because it could not read the current configs: {reason}</source>
      <translation>레코드가 삭제될 수 있습니다. 현재 설정을 알 수 없습니다: {reason}</translation>
    </message>
    <message>
      <source>Undo restores the config, but cannot recover deleted records.</source>
      <translation>실행 취소는 설정만 복원하며 레코드는 복원하지 않습니다.</translation>
    </message>
    <message>
      <source>Apply</source>
      <translation>적용</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/settings/topic_tab.py</name>
    <message>
      <source>Segment</source>
      <translation>세그먼트</translation>
    </message>
    <message>
      <source>The segment's partition and base offset</source>
      <translation>파티션과 기준 오프셋</translation>
    </message>
    <message>
      <source>Deleted</source>
      <translation>삭제 시점</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Newest record</source>
      <translation>최신 레코드</translation>
    </message>
    <message>
      <source>Before the change</source>
      <translation>변경하지 않을 때</translation>
    </message>
    <message>
      <source>Segments in order of deletion</source>
      <translation>세그먼트(삭제될 순서)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/settings/upgrade.py</name>
    <message>
      <source>ACLs for IP address ranges</source>
      <translation>주소 범위에 대한 ACL</translation>
    </message>
    <message>
      <source>support for unregistering removed controllers</source>
      <translation>제거된 컨트롤러의 등록 해제</translation>
    </message>
    <message>
      <source>safe election of leaders that are not in the ISR</source>
      <translation>ISR 밖에서의 안전한 리더 선출</translation>
    </message>
    <message>
      <source>the KIP-848 consumer protocol</source>
      <translation>KIP-848의 컨슈머 프로토콜</translation>
    </message>
    <message>
      <source>share groups</source>
      <translation>공유 그룹</translation>
    </message>
    <message>
      <source>dead-letter queues</source>
      <translation>데드 레터 큐</translation>
    </message>
    <message>
      <source>streams groups</source>
      <translation>Streams 그룹</translation>
    </message>
    <message>
      <source>a new producer epoch for each transaction</source>
      <translation>트랜잭션마다 새 프로듀서 에포크</translation>
    </message>
    <message>
      <source>Upgrade the cluster</source>
      <translation>클러스터 업그레이드</translation>
    </message>
    <message>
      <source>This cluster's feature levels are already up to date.</source>
      <translation>이 클러스터의 기능 레벨은 이미 최신입니다.</translation>
    </message>
    <message>
      <source>This cannot be undone. Earlier versions of KafkaLab and Apache Kafka will not be able to open the data directory. Nodes and clients keep running, and all records are kept.</source>
      <translation>되돌릴 수 없습니다. 업그레이드하면 이전 버전의 KafkaLab과 Apache Kafka는 이 클러스터의 디렉터리를 열 수 없습니다. 노드와 클라이언트는 계속 실행되고 모든 레코드는 그대로 남습니다.</translation>
    </message>
    <message>
      <source>Upgrade</source>
      <translation>업그레이드</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/settings/values.py</name>
    <message>
      <source>no limit</source>
      <translation>제한 없음</translation>
    </message>
    <message>
      <source>Allowed: {values}</source>
      <translation>허용되는 값: {values}</translation>
    </message>
  </context>
</TS>

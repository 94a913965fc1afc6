<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/migration/feature.py</name>
    <message>
      <source>In the last step, the controllers stop writing to ZooKeeper and ZooKeeper shuts down. This step cannot be rolled back.</source>
      <translation>마지막에는 컨트롤러가 주키퍼에 쓰기를 멈추고 주키퍼가 중지됩니다. 이 단계는 롤백할 수 없습니다.</translation>
    </message>
    <message>
      <source>Migrate</source>
      <translation>마이그레이션 실행</translation>
    </message>
    <message>
      <source>This cluster is not in ZooKeeper mode.</source>
      <translation>이 클러스터는 주키퍼로 실행되지 않습니다.</translation>
    </message>
    <message>
      <source>Next migration step</source>
      <translation>마이그레이션의 다음 단계</translation>
    </message>
    <message>
      <source>Migrate to KRaft…</source>
      <translation>KRaft로 마이그레이션…</translation>
    </message>
    <message>
      <source>Roll back the migration</source>
      <translation>마이그레이션 롤백</translation>
    </message>
    <message>
      <source>Migration</source>
      <translation>마이그레이션</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/migration/panel.py</name>
    <message>
      <source>source of truth</source>
      <translation>원본</translation>
    </message>
    <message>
      <source>copy</source>
      <comment>of the metadata</comment>
      <translation>사본</translation>
    </message>
    <message>
      <source>The cluster is starting.</source>
      <translation>클러스터를 시작하고 있습니다.</translation>
    </message>
    <message>
      <source>ZooKeeper</source>
      <translation>주키퍼</translation>
    </message>
    <message>
      <source>Run next step</source>
      <translation>한 단계 마이그레이션</translation>
    </message>
    <message>
      <source>Run all steps…</source>
      <translation>모든 단계…</translation>
    </message>
    <message>
      <source>Roll back</source>
      <translation>롤백</translation>
    </message>
    <message>
      <source>done</source>
      <translation>완료</translation>
    </message>
    <message>
      <source>next</source>
      <translation>다음</translation>
    </message>
    <message>
      <source>later</source>
      <translation>나중</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/migration/stages.py</name>
    <message>
      <source>The migration is complete.</source>
      <translation>마이그레이션이 끝났습니다.</translation>
    </message>
    <message>
      <source>The migration has already been finalized. Metadata changes are no longer written to ZooKeeper.</source>
      <translation>마이그레이션이 확정되었습니다. 주키퍼는 더 이상 메타데이터 변경을 받지 않습니다.</translation>
    </message>
    <message>
      <source>The migration has not started.</source>
      <translation>마이그레이션이 시작되지 않았습니다.</translation>
    </message>
    <message>
      <source>A step is in progress.</source>
      <translation>단계가 진행 중입니다.</translation>
    </message>
    <message>
      <source>Now: {step}</source>
      <translation>현재: {step}</translation>
    </message>
    <message>
      <source>waiting because {reason}</source>
      <translation>대기 중: {reason}</translation>
    </message>
    <message>
      <source>Stopped: {reason}. Click one of the migration buttons to continue.</source>
      <translation>중지됨: {reason}. 계속하려면 마이그레이션 버튼 중 하나를 누르세요.</translation>
    </message>
    <message>
      <source>Next: restart the controllers without the migration flag, and stop ZooKeeper</source>
      <translation>다음: 마이그레이션 플래그 없이 컨트롤러를 재시작하고 주키퍼 중지</translation>
    </message>
    <message>
      <source>Next: {step}</source>
      <translation>다음: {step}</translation>
    </message>
    <message>
      <source>Metadata is stored in KRaft</source>
      <translation>메타데이터는 KRaft에 있습니다</translation>
    </message>
    <message>
      <source>Metadata is stored in KRaft, with a copy in ZooKeeper</source>
      <translation>메타데이터는 KRaft에 있고, 주키퍼에 사본이 있습니다</translation>
    </message>
    <message>
      <source>Metadata is stored in ZooKeeper</source>
      <translation>메타데이터는 주키퍼에 있습니다</translation>
    </message>
    <message>
      <source>ZooKeeper no longer receives metadata updates.</source>
      <translation>더 이상 기록되지 않습니다.</translation>
    </message>
    <message>
      <source>ZooKeeper is stopped. Its files are still in the cluster's data directory.</source>
      <translation>중지되었습니다. 파일은 클러스터 디렉터리에 남아 있습니다.</translation>
    </message>
    <message>
      <source>Stores the metadata. One of the brokers acts as the controller.</source>
      <translation>메타데이터를 보관합니다. 브로커 하나가 컨트롤러입니다.</translation>
    </message>
    <message>
      <source>Stores a copy of the metadata, which may be missing the latest changes.</source>
      <translation>사본이 있지만 최근 변경이 빠져 있을 수 있습니다.</translation>
    </message>
    <message>
      <source>Synchronized up to offset {offset} (latest: {latest}).</source>
      <translation>오프셋 {latest} 중 {offset}까지 동기화되었습니다.</translation>
    </message>
    <message>
      <source>Holds the metadata in __cluster_metadata.</source>
      <translation>메타데이터를 __cluster_metadata에 보관합니다.</translation>
    </message>
    <message>
      <source>The quorum has no leader.</source>
      <translation>쿼럼에 리더가 없습니다.</translation>
    </message>
    <message>
      <source>No controllers yet.</source>
      <translation>아직 컨트롤러가 없습니다.</translation>
    </message>
    <message>
      <source>missing: {ids}</source>
      <translation>미등록: {ids}</translation>
    </message>
    <message>
      <source>Brokers in this mode: {ids}</source>
      <translation>이 모드의 브로커: {ids}</translation>
    </message>
    <message>
      <source>{done} of {count}</source>
      <translation>{count}개 중 {done}개</translation>
    </message>
    <message>
      <source>Controllers join</source>
      <translation>컨트롤러 합류</translation>
    </message>
    <message>
      <source>KRaft controllers start with migration enabled and an empty log. They do not manage the cluster yet.</source>
      <translation>KRaft 컨트롤러가 마이그레이션 플래그와 빈 로그로 시작합니다. 아직 아무것도 바꾸지 않습니다.</translation>
    </message>
    <message>
      <source>Brokers register</source>
      <translation>브로커 등록</translation>
    </message>
    <message>
      <source>Each broker restarts with migration enabled. It stays in ZooKeeper mode and also sends heartbeats to the controllers.</source>
      <translation>각 브로커가 마이그레이션을 켜고 재시작합니다. 주키퍼 모드를 유지하면서 컨트롤러에도 하트비트를 보냅니다.</translation>
    </message>
    <message>
      <source>The metadata is copied</source>
      <translation>메타데이터 복사</translation>
    </message>
    <message>
      <source>The active KRaft controller takes over the /controller znode and copies the metadata from ZooKeeper to the metadata log in a single transaction.</source>
      <translation>활성 컨트롤러가 /controller를 영구히 차지하고, znode를 트랜잭션 하나로 자신의 로그에 씁니다.</translation>
    </message>
    <message>
      <source>Dual-write mode</source>
      <translation>이중 쓰기 모드</translation>
    </message>
    <message>
      <source>Each change is committed in KRaft, then written to ZooKeeper and pushed to brokers in ZooKeeper mode.</source>
      <translation>모든 변경은 KRaft에서 커밋된 다음 주키퍼에 기록되고, 주키퍼 모드의 브로커에 전달됩니다.</translation>
    </message>
    <message>
      <source>Brokers restart in KRaft mode</source>
      <translation>브로커를 KRaft로 재시작</translation>
    </message>
    <message>
      <source>Brokers restart one at a time and keep their logs. Each restart waits until all partitions are in sync. You can still roll back.</source>
      <translation>모든 파티션이 동기화되면 로그를 유지한 채 하나씩 재시작합니다. 아직 롤백할 수 있습니다.</translation>
    </message>
    <message>
      <source>Stop ZooKeeper</source>
      <translation>주키퍼 중지</translation>
    </message>
    <message>
      <source>The controllers restart with migration disabled, and ZooKeeper stops. This step cannot be rolled back.</source>
      <translation>컨트롤러가 마이그레이션을 끄고 재시작하며 주키퍼가 중지됩니다. 이 단계는 롤백할 수 없습니다.</translation>
    </message>
  </context>
</TS>

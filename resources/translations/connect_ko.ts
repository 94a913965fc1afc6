<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/connect/actions.py</name>
    <message>
      <source>New connector…</source>
      <translation>새 커넥터…</translation>
    </message>
    <message>
      <source>Edit connector…</source>
      <translation>커넥터 편집…</translation>
    </message>
    <message>
      <source>Tasks stay assigned but stop processing records</source>
      <translation>태스크 할당은 유지되고 레코드 처리만 멈춥니다</translation>
    </message>
    <message>
      <source>Shuts down the tasks and keeps the config and offsets</source>
      <translation>태스크는 종료되고 설정과 오프셋은 남습니다</translation>
    </message>
    <message>
      <source>Pause connector</source>
      <translation>커넥터 일시 정지</translation>
    </message>
    <message>
      <source>Resume connector</source>
      <translation>커넥터 재개</translation>
    </message>
    <message>
      <source>Stop connector</source>
      <translation>커넥터 중지</translation>
    </message>
    <message>
      <source>Restart connector</source>
      <translation>커넥터 재시작</translation>
    </message>
    <message>
      <source>Reset the connector's offsets…</source>
      <translation>커넥터 오프셋 재설정…</translation>
    </message>
    <message>
      <source>Delete connector…</source>
      <translation>커넥터 삭제…</translation>
    </message>
    <message>
      <source>Select a connector first.</source>
      <translation>먼저 커넥터를 선택하세요.</translation>
    </message>
    <message>
      <source>Not available in the connector's current state.</source>
      <translation>커넥터의 현재 상태에서는 할 수 없습니다.</translation>
    </message>
    <message>
      <source>No Connect worker is running.</source>
      <translation>실행 중인 커넥트 워커가 없습니다.</translation>
    </message>
    <message>
      <source>No worker is reachable. See the Workers tab for details.</source>
      <translation>연결할 수 있는 워커가 없습니다. 이유는 워커 탭에 있습니다.</translation>
    </message>
    <message>
      <source>Changing the connector…</source>
      <translation>커넥터를 변경하는 중…</translation>
    </message>
    <message>
      <source>{name} will read its topics again from the beginning. The target system may receive every record twice.</source>
      <translation>{name}이(가) 토픽을 처음부터 다시 읽습니다. 대상 시스템이 모든 레코드를 두 번 받을 수 있습니다.</translation>
    </message>
    <message>
      <source>{name} will read its source again from the beginning. Its topics may receive every record twice.</source>
      <translation>{name}이(가) 소스를 처음부터 다시 읽습니다. 토픽에 모든 레코드가 두 번 들어갈 수 있습니다.</translation>
    </message>
    <message>
      <source>The connector stops during the reset and then returns to its previous state.</source>
      <translation>커넥터는 재설정하는 동안 중지되었다가 이전 상태로 돌아갑니다.</translation>
    </message>
    <message>
      <source>Reset offsets</source>
      <translation>오프셋 재설정</translation>
    </message>
    <message>
      <source>Deletes {name} and its config. Topics and offsets are kept, so a new connector with the same name resumes where it left off.</source>
      <translation>{name}과(와) 그 설정이 삭제됩니다. 토픽과 오프셋은 남으므로 같은 이름의 새 커넥터는 그 위치부터 이어 갑니다.</translation>
    </message>
    <message>
      <source>Delete connector</source>
      <translation>커넥터 삭제</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/connectors_tab.py</name>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>task {number}</source>
      <translation>태스크 {number}</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Worker</source>
      <translation>워커</translation>
    </message>
    <message>
      <source>Kind</source>
      <translation>종류</translation>
    </message>
    <message>
      <source>sink</source>
      <translation>싱크</translation>
    </message>
    <message>
      <source>source</source>
      <comment>a connector</comment>
      <translation>소스</translation>
    </message>
    <message>
      <source>Plugin</source>
      <translation>플러그인</translation>
    </message>
    <message>
      <source>Connectors</source>
      <translation>커넥터</translation>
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
      <source>Offset</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Offsets</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>Topics used</source>
      <translation>사용한 토픽</translation>
    </message>
    <message>
      <source>Kafka Connect copies data between Kafka topics and external systems, such as files and databases. Connect workers appear here.</source>
      <translation>Kafka Connect는 토픽과 파일, 데이터베이스 등 다른 시스템 사이에서 레코드를 복사합니다. 워커가 여기에 나타납니다.</translation>
    </message>
    <message>
      <source>No connectors yet.</source>
      <translation>워커에 아직 커넥터가 없습니다.</translation>
    </message>
    <message>
      <source>Waiting for the worker…</source>
      <translation>워커를 기다리는 중…</translation>
    </message>
    <message>
      <source>Edit…</source>
      <translation>편집…</translation>
    </message>
    <message>
      <source>Pause</source>
      <translation>일시 정지</translation>
    </message>
    <message>
      <source>Resume</source>
      <translation>재개</translation>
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
      <source>Stack trace</source>
      <translation>스택 트레이스</translation>
    </message>
    <message>
      <source>Configs</source>
      <translation>설정</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/feature.py</name>
    <message>
      <source>Worker group</source>
      <translation>워커 그룹</translation>
    </message>
    <message>
      <source>Connect</source>
      <comment>Kafka Connect</comment>
      <translation>커넥트</translation>
    </message>
    <message>
      <source>Connectors</source>
      <translation>커넥터</translation>
    </message>
    <message>
      <source>Workers</source>
      <translation>워커</translation>
    </message>
    <message>
      <source>History</source>
      <translation>이력</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/form.py</name>
    <message>
      <source>Changing the connector…</source>
      <translation>커넥터를 변경하는 중…</translation>
    </message>
    <message>
      <source>New connector</source>
      <translation>새 커넥터</translation>
    </message>
    <message>
      <source>Edit {name}</source>
      <translation>{name} 편집</translation>
    </message>
    <message>
      <source>Create</source>
      <translation>만들기</translation>
    </message>
    <message>
      <source>Save</source>
      <translation>저장</translation>
    </message>
    <message>
      <source>Plugin</source>
      <translation>플러그인</translation>
    </message>
    <message>
      <source>Find a config, or type a name to add one</source>
      <translation>설정 검색 또는 추가할 설정 이름 입력</translation>
    </message>
    <message>
      <source>Find a config</source>
      <translation>설정 찾기</translation>
    </message>
    <message>
      <source>Add config</source>
      <translation>설정 추가</translation>
    </message>
    <message>
      <source>All configs</source>
      <translation>모든 설정</translation>
    </message>
    <message>
      <source>Contacting the worker…</source>
      <translation>워커에 요청하는 중…</translation>
    </message>
    <message>
      <source>source</source>
      <comment>a connector</comment>
      <translation>소스</translation>
    </message>
    <message>
      <source>sink</source>
      <translation>싱크</translation>
    </message>
    <message>
      <source>The worker has no connector plugins. Add a plugin to its plugin.path and restart the worker.</source>
      <translation>워커에 커넥터 플러그인이 없습니다. plugin.path에 추가하고 워커를 재시작하세요.</translation>
    </message>
    <message numerus="yes">
      <source>{n} configs need your attention.</source>
      <translation>
        <numerusform>설정 {n}개를 확인해야 합니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>Invalid value.</source>
      <translation>잘못된 값입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/lists.py</name>
    <message>
      <source>Address</source>
      <translation>주소</translation>
    </message>
    <message>
      <source>Version</source>
      <translation>버전</translation>
    </message>
    <message>
      <source>REST API</source>
      <translation>REST API</translation>
    </message>
    <message>
      <source>Assignments</source>
      <translation>할당</translation>
    </message>
    <message>
      <source>No Connect worker is running.</source>
      <translation>실행 중인 커넥트 워커가 없습니다.</translation>
    </message>
    <message>
      <source>Workers</source>
      <translation>워커</translation>
    </message>
    <message>
      <source>Connect to this address</source>
      <translation>이 주소에 연결</translation>
    </message>
    <message>
      <source>{name} task {number}</source>
      <translation>{name} 태스크 {number}</translation>
    </message>
    <message>
      <source>remote, not contacted</source>
      <translation>원격, 연결하지 않음</translation>
    </message>
    <message>
      <source>reachable</source>
      <translation>연결 가능</translation>
    </message>
    <message>
      <source>starting</source>
      <translation>시작 중</translation>
    </message>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Connector</source>
      <translation>커넥터</translation>
    </message>
    <message>
      <source>Task</source>
      <translation>태스크</translation>
    </message>
    <message>
      <source>Change</source>
      <translation>변경</translation>
    </message>
    <message>
      <source>Record</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Details</source>
      <translation>세부 정보</translation>
    </message>
    <message>
      <source>This list shows the changes that Connect records in its internal topics. It is empty until a connector is created and KafkaLab detects those topics.</source>
      <translation>커넥터가 있고 내부 토픽을 찾으면 워커가 내부 토픽에 쓰는 내용이 여기에 나타납니다.</translation>
    </message>
    <message>
      <source>History</source>
      <translation>이력</translation>
    </message>
    <message>
      <source>from {topics}</source>
      <translation>출처: {topics}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/setting_field.py</name>
    <message>
      <source>default: {value}</source>
      <translation>기본값: {value}</translation>
    </message>
    <message>
      <source>Re-enter the full password for {name}.</source>
      <translation>{name}의 비밀번호 전체를 다시 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/connect/words.py</name>
    <message>
      <source>running</source>
      <translation>실행 중</translation>
    </message>
    <message>
      <source>paused</source>
      <translation>일시 정지됨</translation>
    </message>
    <message>
      <source>stopped</source>
      <translation>중지됨</translation>
    </message>
    <message>
      <source>failed</source>
      <translation>실패</translation>
    </message>
    <message>
      <source>unassigned</source>
      <translation>할당되지 않음</translation>
    </message>
    <message>
      <source>restarting</source>
      <translation>재시작 중</translation>
    </message>
    <message>
      <source>worker unavailable</source>
      <translation>워커 사용 불가</translation>
    </message>
    <message numerus="yes">
      <source>{n} tasks failed</source>
      <translation>
        <numerusform>태스크 {n}개 실패</numerusform>
      </translation>
    </message>
    <message>
      <source>Kafka Connect</source>
      <translation>Kafka Connect</translation>
    </message>
    <message numerus="yes">
      <source>{n} workers</source>
      <translation>
        <numerusform>워커 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} connectors</source>
      <translation>
        <numerusform>커넥터 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} tasks</source>
      <translation>
        <numerusform>태스크 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Show connector</source>
      <translation>커넥터 보기</translation>
    </message>
    <message>
      <source>The connector {name} has failed.</source>
      <translation>커넥터 {name}이(가) 실패했습니다.</translation>
    </message>
    <message>
      <source>Task {number} of {name} has failed.</source>
      <translation>{name}의 태스크 {number}이(가) 실패했습니다.</translation>
    </message>
    <message>
      <source>Restart failed instances</source>
      <translation>실패한 인스턴스 재시작</translation>
    </message>
    <message>
      <source>A worker running {name} has left the group.</source>
      <translation>{name}의 워커 하나가 그룹을 떠났습니다.</translation>
    </message>
    <message>
      <source>If the worker does not rejoin, other workers take over its tasks after scheduled.rebalance.max.delay.ms (10 s in KafkaLab, 5 min in Apache Kafka).</source>
      <translation>돌아오지 않으면 scheduled.rebalance.max.delay.ms(KafkaLab: 10초, Kafka: 5분)가 지난 뒤 다른 워커가 넘겨받습니다.</translation>
    </message>
    <message>
      <source>{group} has no workers, so no connectors are running.</source>
      <translation>{group}에 워커가 없어 실행되는 커넥터가 없습니다.</translation>
    </message>
    <message>
      <source>The connector list is currently unavailable.</source>
      <translation>지금은 커넥터를 읽을 수 없습니다.</translation>
    </message>
    <message>
      <source>No worker is responding, so connectors cannot be changed.</source>
      <translation>응답하는 워커가 없어 커넥터를 변경할 수 없습니다.</translation>
    </message>
    <message>
      <source>Open {application}</source>
      <translation>{application} 열기</translation>
    </message>
    <message>
      <source>KafkaLab needs your permission to contact this worker. Until you grant it, connectors are read-only, and passwords are masked only if KafkaLab can recognize them by their config names.</source>
      <translation>이 주소에 연결하려면 허용이 필요합니다. 그전에는 커넥터가 읽기 전용이며, 비밀번호는 설정 이름으로만 판별합니다.</translation>
    </message>
    <message>
      <source>Connect to this address</source>
      <translation>이 주소에 연결</translation>
    </message>
    <message>
      <source>The worker at {url} is on another machine.</source>
      <translation>{url}의 워커는 다른 컴퓨터에 있습니다.</translation>
    </message>
  </context>
</TS>

<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/programs/dialog.py</name>
    <message>
      <source>The name is sent to brokers as client.id.</source>
      <translation>브로커에는 이 이름이 client.id로 보입니다.</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>The topic to produce to or consume from.</source>
      <translation>쓰거나 읽을 토픽입니다.</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Restart</source>
      <translation>재시작</translation>
    </message>
    <message>
      <source>Start</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>Producer</source>
      <translation>프로듀서</translation>
    </message>
    <message>
      <source>Consumer</source>
      <translation>컨슈머</translation>
    </message>
    <message>
      <source>A built-in client with this name already exists.</source>
      <translation>같은 이름의 내장 클라이언트가 있습니다.</translation>
    </message>
    <message>
      <source>This topic does not exist.</source>
      <translation>클러스터에 이 이름의 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>The topic's highest partition number is {partition}.</source>
      <translation>이 토픽의 마지막 파티션은 {partition}입니다.</translation>
    </message>
    <message>
      <source>The topic will be created with {count} partitions.</source>
      <translation>파티션 {count}개로 토픽을 생성합니다.</translation>
    </message>
    <message>
      <source>This group already exists. The new consumer will take over partitions from its members and change its committed offsets.</source>
      <translation>이미 있는 그룹입니다. 새 컨슈머가 기존 멤버의 파티션을 넘겨받고 커밋된 오프셋을 변경합니다.</translation>
    </message>
    <message>
      <source>The client writes the copied records to the cluster at {address}.</source>
      <translation>클라이언트가 {address}의 클러스터에 복사본을 씁니다.</translation>
    </message>
    <message>
      <source>The client writes generated records to the cluster at {address}.</source>
      <translation>이 클라이언트는 생성한 레코드를 {address} 클러스터에 씁니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/feature.py</name>
    <message>
      <source>A producer's records cannot be taken back. A consumer commits offsets, so its group's other members skip what it reads.</source>
      <translation>프로듀서가 쓴 레코드는 되돌릴 수 없습니다. 컨슈머는 오프셋을 커밋하므로 그룹의 다른 멤버는 이 컨슈머가 읽은 레코드를 건너뜁니다.</translation>
    </message>
    <message>
      <source>Start a built-in client</source>
      <translation>내장 클라이언트 시작</translation>
    </message>
    <message>
      <source>Operate a built-in client</source>
      <translation>내장 클라이언트 조작</translation>
    </message>
    <message>
      <source>Built-in clients</source>
      <translation>내장 클라이언트</translation>
    </message>
    <message>
      <source>Add producer…</source>
      <translation>프로듀서 추가…</translation>
    </message>
    <message>
      <source>Add consumer…</source>
      <translation>컨슈머 추가…</translation>
    </message>
    <message>
      <source>Example: {title}</source>
      <translation>예제: {title}</translation>
    </message>
    <message>
      <source>Example clients</source>
      <translation>예제 클라이언트</translation>
    </message>
    <message>
      <source>A producer flushes its buffer; a consumer commits its offsets and leaves its group</source>
      <translation>프로듀서는 버퍼의 레코드를 전송하고, 컨슈머는 커밋한 뒤 그룹을 떠납니다</translation>
    </message>
    <message>
      <source>Kills the process: buffered records are lost, and the consumer group is not notified</source>
      <translation>프로세스를 강제 종료합니다. 버퍼의 레코드는 유실되고 그룹에는 알리지 않습니다</translation>
    </message>
    <message>
      <source>Start client</source>
      <translation>클라이언트 시작</translation>
    </message>
    <message>
      <source>Stop client</source>
      <translation>클라이언트 중지</translation>
    </message>
    <message>
      <source>Crash client</source>
      <translation>클라이언트 강제 종료</translation>
    </message>
    <message>
      <source>Client settings…</source>
      <translation>클라이언트 설정…</translation>
    </message>
    <message>
      <source>Duplicate client</source>
      <translation>클라이언트 사본 만들기</translation>
    </message>
    <message>
      <source>Remove client</source>
      <translation>클라이언트 제거</translation>
    </message>
    <message>
      <source>Show the client's requests</source>
      <translation>클라이언트의 요청 보기</translation>
    </message>
    <message>
      <source>Stop all built-in clients</source>
      <translation>모든 내장 클라이언트 중지</translation>
    </message>
    <message>
      <source>No built-in clients are running.</source>
      <translation>실행 중인 내장 클라이언트가 없습니다.</translation>
    </message>
    <message>
      <source>Select a client under Applications ▸ Built-in clients.</source>
      <translation>애플리케이션 ▸ 내장 클라이언트에서 클라이언트를 선택하세요.</translation>
    </message>
    <message>
      <source>The client is running.</source>
      <translation>클라이언트가 실행 중입니다.</translation>
    </message>
    <message>
      <source>The client is not running.</source>
      <translation>클라이언트가 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>Only available on clusters managed by KafkaLab.</source>
      <translation>KafkaLab에서 실행되는 클러스터가 필요합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/gauges.py</name>
    <message>
      <source>Records held</source>
      <translation>보유한 레코드</translation>
    </message>
    <message>
      <source>Failed</source>
      <translation>실패</translation>
    </message>
    <message>
      <source>released, rejected, or not confirmed</source>
      <translation>반납됨, 거부됨 또는 확정되지 않음</translation>
    </message>
    <message>
      <source>{used} of {limit}</source>
      <translation>{limit} 중 {used}</translation>
    </message>
    <message>
      <source>Records in the buffer</source>
      <translation>버퍼의 레코드</translation>
    </message>
    <message>
      <source>Records per batch</source>
      <translation>배치당 레코드</translation>
    </message>
    <message>
      <source>{count} left to fetch</source>
      <translation>아직 읽지 않은 레코드 {count}개</translation>
    </message>
    <message>
      <source>nothing left to fetch</source>
      <translation>더 가져올 레코드 없음</translation>
    </message>
    <message>
      <source>Consumed but uncommitted</source>
      <translation>읽었으나 커밋 전</translation>
    </message>
    <message>
      <source>throttled by up to {time}</source>
      <translation>최대 {time} 속도 제한</translation>
    </message>
    <message>
      <source>round trip {time}</source>
      <translation>왕복 {time}</translation>
    </message>
    <message>
      <source>Requests in flight</source>
      <translation>응답 대기 요청</translation>
    </message>
    <message>
      <source>librdkafka statistics for the last 15 seconds</source>
      <translation>librdkafka 통계로 본 최근 15초</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/lanes.py</name>
    <message>
      <source>Latest records by partition</source>
      <translation>파티션별 최근 레코드</translation>
    </message>
    <message>
      <source>No partitions are assigned to this member.</source>
      <translation>그룹이 이 멤버에 파티션을 할당하지 않았습니다.</translation>
    </message>
    <message>
      <source>Delivered records in the order they were sent (newest on the right)</source>
      <translation>전달된 레코드(보낸 순서, 오른쪽이 최신)</translation>
    </message>
    <message>
      <source>Records in the order they were read (newest on the right)</source>
      <translation>레코드(읽은 순서, 오른쪽이 최신)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/view.py</name>
    <message>
      <source>writes to {topics}</source>
      <translation>{topics} 쓰기</translation>
    </message>
    <message>
      <source>copies {topics} to {topic}</source>
      <translation>{topics} → {topic} 복사</translation>
    </message>
    <message>
      <source>reads {topics} in group {group}</source>
      <translation>{topics} 읽기({group} 그룹)</translation>
    </message>
    <message>
      <source>Start</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>Stop</source>
      <translation>중지</translation>
    </message>
    <message>
      <source>Crash</source>
      <translation>강제 종료</translation>
    </message>
    <message>
      <source>Settings…</source>
      <translation>설정…</translation>
    </message>
    <message>
      <source>Requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>Duplicate</source>
      <translation>사본 만들기</translation>
    </message>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>Client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>State</source>
      <translation>상태</translation>
    </message>
    <message>
      <source>Activity</source>
      <translation>활동</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Failed</source>
      <translation>실패</translation>
    </message>
    <message>
      <source>Lost</source>
      <comment>records</comment>
      <translation>유실</translation>
    </message>
    <message>
      <source>These records were acknowledged but are missing from the current leader's log.</source>
      <translation>확인 응답을 받았지만 현재 리더의 로그에 없습니다.</translation>
    </message>
    <message>
      <source>Buffer</source>
      <translation>버퍼</translation>
    </message>
    <message>
      <source>Avg. batch size</source>
      <translation>평균 배치</translation>
    </message>
    <message>
      <source>Records per batch</source>
      <translation>배치당 레코드</translation>
    </message>
    <message>
      <source>Add real producers and consumers, or start from an example. You can then watch their buffers and batches, and simulate crashes.</source>
      <translation>실제 프로듀서와 컨슈머를 추가해 버퍼와 배치를 관찰하고 강제 종료해 보세요. 예제로 시작할 수도 있습니다.</translation>
    </message>
    <message>
      <source>Built-in clients</source>
      <translation>내장 클라이언트</translation>
    </message>
    <message>
      <source>Examples</source>
      <comment>sets of programs</comment>
      <translation>예제</translation>
    </message>
    <message>
      <source>Selected client</source>
      <translation>선택한 클라이언트</translation>
    </message>
    <message>
      <source>{running} of {total} running</source>
      <translation>{total}개 중 {running}개 실행 중</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/words.py</name>
    <message numerus="yes">
      <source>At its last report, the client had {n} records in its buffer. Any records that had not reached a broker are lost.</source>
      <translation>
        <numerusform>마지막 보고 때 버퍼에 레코드 {n}개가 있었습니다. 브로커에 도달하지 못한 레코드는 유실됩니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>At its last report, the client held {n} records. When the connection closed, they were released for redelivery to other members.</source>
      <translation>
        <numerusform>마지막 보고 때 레코드 {n}개를 보유하고 있었습니다. 연결이 끊기면서 다른 멤버에게 반납되었습니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>The group detects the crash only when the session times out. According to its last report, the client had {n} uncommitted records. Those records will be read again.</source>
      <translation>
        <numerusform>그룹은 세션 시간이 초과되어야 알아챕니다. 마지막 보고 때 커밋되지 않은 레코드 {n}개는 다시 읽힙니다.</numerusform>
      </translation>
    </message>
  </context>
</TS>

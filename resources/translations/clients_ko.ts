<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/bridge/programs.py</name>
    <message>
      <source>At most {count} programs are possible. Remove some first.</source>
      <translation>프로그램은 최대 {count}개까지 가능합니다. 먼저 일부를 제거하세요.</translation>
    </message>
    <message>
      <source>The cluster is not running.</source>
      <translation>클러스터가 실행 중이 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/connections.py</name>
    <message>
      <source>Client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>Software</source>
      <translation>소프트웨어</translation>
    </message>
    <message>
      <source>Address</source>
      <translation>주소</translation>
    </message>
    <message>
      <source>Node</source>
      <translation>노드</translation>
    </message>
    <message>
      <source>Produces</source>
      <translation>전송</translation>
    </message>
    <message>
      <source>Fetches</source>
      <translation>페치</translation>
    </message>
    <message>
      <source>Received</source>
      <translation>수신</translation>
    </message>
    <message>
      <source>Sent</source>
      <translation>송신</translation>
    </message>
    <message>
      <source>Requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>In flight</source>
      <translation>응답 대기</translation>
    </message>
    <message>
      <source>Producer id</source>
      <translation>프로듀서 ID</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>APIs</source>
      <translation>API</translation>
    </message>
    <message>
      <source>Most used APIs and their versions</source>
      <translation>가장 많이 사용한 API와 버전</translation>
    </message>
    <message>
      <source>Last error</source>
      <translation>마지막 오류</translation>
    </message>
    <message>
      <source>Connections</source>
      <translation>연결</translation>
    </message>
    <message>
      <source>No connection is open.</source>
      <translation>열린 연결이 없습니다.</translation>
    </message>
    <message>
      <source>All, with those of nodes and of this window</source>
      <translation>노드와 이 창의 연결까지 모두</translation>
    </message>
    <message numerus="yes">
      <source>{n} connections</source>
      <translation>
        <numerusform>연결 {n}개</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/errors.py</name>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>Error</source>
      <translation>오류</translation>
    </message>
    <message>
      <source>Concerns</source>
      <translation>대상</translation>
    </message>
    <message>
      <source>Times</source>
      <translation>횟수</translation>
    </message>
    <message>
      <source>Reason</source>
      <translation>이유</translation>
    </message>
    <message>
      <source>No errors. Those that a broker gives appear here with the rule and the numbers behind them.</source>
      <translation>오류가 없습니다. 브로커가 반환한 오류는 그 규칙, 수치와 함께 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Errors</source>
      <translation>오류</translation>
    </message>
    <message>
      <source>Include routine answers</source>
      <translation>일상적인 응답 포함</translation>
    </message>
    <message>
      <source>Errors that healthy clients get too, such as MEMBER_ID_REQUIRED</source>
      <translation>MEMBER_ID_REQUIRED처럼 정상 클라이언트도 받는 오류</translation>
    </message>
    <message>
      <source>All clients</source>
      <translation>모든 클라이언트</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/feature.py</name>
    <message>
      <source>{count} connected</source>
      <translation>{count}개 연결됨</translation>
    </message>
    <message>
      <source>Clients</source>
      <translation>클라이언트</translation>
    </message>
    <message numerus="yes">
      <source>{n} groups</source>
      <translation>
        <numerusform>그룹 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Programs</source>
      <translation>프로그램</translation>
    </message>
    <message>
      <source>Errors</source>
      <translation>오류</translation>
    </message>
    <message>
      <source>Connections</source>
      <translation>연결</translation>
    </message>
    <message>
      <source>Client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>Summary</source>
      <translation>요약</translation>
    </message>
    <message>
      <source>Requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>Copy as a program…</source>
      <translation>프로그램으로 복사…</translation>
    </message>
    <message>
      <source>A producer or consumer for this cluster in Python, Java, Go, JavaScript or a shell</source>
      <translation>이 클러스터용 프로듀서 또는 컨슈머(Python, Java, Go, JavaScript, 셸)</translation>
    </message>
    <message>
      <source>The cluster is not running.</source>
      <translation>클러스터가 실행 중이 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/heading.py</name>
    <message>
      <source>writes {topics}</source>
      <translation>{topics} 쓰기</translation>
    </message>
    <message>
      <source>reads {topics} for {group}</source>
      <translation>{topics} 읽기({group} 그룹)</translation>
    </message>
    <message>
      <source>reads {topics}</source>
      <translation>{topics} 읽기</translation>
    </message>
    <message>
      <source>has no partition in {group}</source>
      <translation>할당된 파티션 없음({group} 그룹)</translation>
    </message>
    <message>
      <source>Client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>connected</source>
      <translation>연결됨</translation>
    </message>
    <message>
      <source>left {ago}</source>
      <translation>{ago} 종료</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/overview.py</name>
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
      <source>Rate</source>
      <translation>속도</translation>
    </message>
    <message>
      <source>In flight</source>
      <translation>응답 대기</translation>
    </message>
    <message>
      <source>Last error</source>
      <translation>마지막 오류</translation>
    </message>
    <message>
      <source>Programs appear here when they connect to the bootstrap address.</source>
      <translation>프로그램이 부트스트랩 주소에 연결하면 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Programs</source>
      <translation>프로그램</translation>
    </message>
    <message>
      <source>{connected} connected · {gone} gone</source>
      <translation>연결됨 {connected}개 · 종료됨 {gone}개</translation>
    </message>
    <message numerus="yes">
      <source>{n} with errors</source>
      <translation>
        <numerusform>오류 발생 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>connected</source>
      <translation>연결됨</translation>
    </message>
    <message>
      <source>left {ago}</source>
      <translation>{ago} 종료</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/requests.py</name>
    <message>
      <source>no error</source>
      <translation>오류 없음</translation>
    </message>
    <message>
      <source>no response</source>
      <translation>응답 없음</translation>
    </message>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Broker</source>
      <translation>브로커</translation>
    </message>
    <message>
      <source>Latency</source>
      <translation>지연 시간</translation>
    </message>
    <message>
      <source>The time in the broker, including the wait for replicas, records or other members</source>
      <translation>복제본, 레코드, 다른 멤버를 기다린 시간을 포함한 브로커 내 처리 시간</translation>
    </message>
    <message>
      <source>Request</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>Response</source>
      <translation>응답</translation>
    </message>
    <message>
      <source>Result</source>
      <translation>결과</translation>
    </message>
    <message>
      <source>Select a program to see its last requests.</source>
      <translation>최근 요청을 보려면 프로그램을 선택하세요.</translation>
    </message>
    <message>
      <source>Requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>Follow new requests</source>
      <translation>새 요청 따라가기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/snippet_dialog.py</name>
    <message>
      <source>Copy as a program</source>
      <translation>프로그램으로 복사</translation>
    </message>
    <message>
      <source>Where the program runs</source>
      <translation>프로그램 실행 위치</translation>
    </message>
    <message>
      <source>Kind of program</source>
      <translation>프로그램 종류</translation>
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
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>Copy</source>
      <translation>복사</translation>
    </message>
    <message>
      <source>The cluster has no topic of this name.</source>
      <translation>클러스터에 이 이름의 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>This group exists: the program will take partitions from its members and move its offsets.</source>
      <translation>이미 있는 그룹입니다. 이 프로그램이 기존 멤버의 파티션을 가져가고 오프셋을 옮깁니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/snippets.py</name>
    <message>
      <source>This copy of KafkaLab was installed without its examples.</source>
      <translation>이 KafkaLab은 예제 없이 설치되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clients/summary.py</name>
    <message>
      <source>Property</source>
      <translation>속성</translation>
    </message>
    <message>
      <source>Value</source>
      <translation>값</translation>
    </message>
    <message>
      <source>Served</source>
      <translation>지원</translation>
    </message>
    <message>
      <source>The versions that brokers offer</source>
      <translation>브로커가 지원하는 버전</translation>
    </message>
    <message>
      <source>Requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>software</source>
      <translation>소프트웨어</translation>
    </message>
    <message>
      <source>principal</source>
      <translation>주체</translation>
    </message>
    <message>
      <source>address</source>
      <translation>주소</translation>
    </message>
    <message>
      <source>writes</source>
      <translation>쓰기</translation>
    </message>
    <message>
      <source>{id}, epoch {epoch}</source>
      <translation>{id}, 에포크 {epoch}</translation>
    </message>
    <message>
      <source>producer id</source>
      <translation>프로듀서 ID</translation>
    </message>
    <message>
      <source>none: not idempotent</source>
      <translation>없음: 멱등성 미사용</translation>
    </message>
    <message>
      <source>a connection quota made it wait {time}</source>
      <translation>연결 쿼터로 {time} 대기</translation>
    </message>
    <message>
      <source>reads</source>
      <translation>읽기</translation>
    </message>
    <message>
      <source>group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>in flight</source>
      <translation>응답 대기</translation>
    </message>
    <message>
      <source>throttling</source>
      <translation>속도 제한</translation>
    </message>
    <message>
      <source>never throttled</source>
      <translation>제한된 적 없음</translation>
    </message>
    <message>
      <source>Summary</source>
      <translation>요약</translation>
    </message>
    <message>
      <source>APIs used</source>
      <translation>사용한 API</translation>
    </message>
    <message>
      <source>Select a program to see what it writes and reads, and which versions of the protocol it uses.</source>
      <translation>무엇을 쓰고 읽는지, 어떤 프로토콜 버전을 쓰는지 보려면 프로그램을 선택하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/dialog.py</name>
    <message>
      <source>Brokers see the name as client.id.</source>
      <translation>브로커에는 이 이름이 client.id로 보입니다.</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>The topic to write or read.</source>
      <translation>쓰거나 읽을 토픽입니다.</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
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
      <source>Restart</source>
      <translation>재시작</translation>
    </message>
    <message>
      <source>Start</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>Cancel</source>
      <translation>취소</translation>
    </message>
    <message>
      <source>Another program has this name.</source>
      <translation>같은 이름의 프로그램이 있습니다.</translation>
    </message>
    <message>
      <source>The cluster has no topic of this name.</source>
      <translation>클러스터에 이 이름의 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>The topic's last partition is {partition}.</source>
      <translation>이 토픽의 마지막 파티션은 {partition}입니다.</translation>
    </message>
    <message>
      <source>The topic will be created with {count} partitions.</source>
      <translation>파티션 {count}개로 토픽을 생성합니다.</translation>
    </message>
    <message>
      <source>This group exists: the program will take partitions from its members and move its offsets.</source>
      <translation>이미 있는 그룹입니다. 이 프로그램이 기존 멤버의 파티션을 가져가고 오프셋을 옮깁니다.</translation>
    </message>
    <message>
      <source>The program writes generated records to the cluster at {address}.</source>
      <translation>이 프로그램은 생성한 레코드를 {address} 클러스터에 씁니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/feature.py</name>
    <message>
      <source>Own programs</source>
      <translation>내장 프로그램</translation>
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
      <source>A producer sends what it has buffered; a consumer commits and leaves its group</source>
      <translation>프로듀서는 버퍼의 레코드를 전송하고, 컨슈머는 커밋한 뒤 그룹을 떠납니다</translation>
    </message>
    <message>
      <source>Kills the process: buffered records are lost, and the group is not told</source>
      <translation>프로세스를 강제 종료합니다. 버퍼의 레코드는 유실되고 그룹에는 알리지 않습니다</translation>
    </message>
    <message>
      <source>Start program</source>
      <translation>프로그램 시작</translation>
    </message>
    <message>
      <source>Stop program</source>
      <translation>프로그램 중지</translation>
    </message>
    <message>
      <source>Crash program</source>
      <translation>프로그램 강제 종료</translation>
    </message>
    <message>
      <source>Program settings…</source>
      <translation>프로그램 설정…</translation>
    </message>
    <message>
      <source>Duplicate program</source>
      <translation>프로그램 사본 만들기</translation>
    </message>
    <message>
      <source>Remove program</source>
      <translation>프로그램 제거</translation>
    </message>
    <message>
      <source>Show the program's requests</source>
      <translation>프로그램의 요청 보기</translation>
    </message>
    <message>
      <source>Stop all programs</source>
      <translation>모든 프로그램 중지</translation>
    </message>
    <message>
      <source>No program is running.</source>
      <translation>실행 중인 프로그램이 없습니다.</translation>
    </message>
    <message>
      <source>Select a program under Clients ▸ Own programs.</source>
      <translation>클라이언트 ▸ 내장 프로그램에서 프로그램을 선택하세요.</translation>
    </message>
    <message>
      <source>The program is running.</source>
      <translation>프로그램이 실행 중입니다.</translation>
    </message>
    <message>
      <source>The program is not running.</source>
      <translation>프로그램이 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>This needs a cluster that runs in KafkaLab.</source>
      <translation>KafkaLab에서 실행되는 클러스터가 필요합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/gauges.py</name>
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
      <source>{count} more are not read yet</source>
      <translation>아직 읽지 않은 레코드 {count}개</translation>
    </message>
    <message>
      <source>Read, not committed</source>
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
      <source>The last 15 seconds, from librdkafka's statistics</source>
      <translation>librdkafka 통계로 본 최근 15초</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/lanes.py</name>
    <message>
      <source>The last records by partition</source>
      <translation>파티션별 최근 레코드</translation>
    </message>
    <message>
      <source>The group has assigned no partition to this member.</source>
      <translation>그룹이 이 멤버에 파티션을 할당하지 않았습니다.</translation>
    </message>
    <message>
      <source>Delivered records in the order of sending, the newest at the right</source>
      <translation>전달된 레코드(보낸 순서, 오른쪽이 최신)</translation>
    </message>
    <message>
      <source>Records in the order of reading, the newest at the right</source>
      <translation>레코드(읽은 순서, 오른쪽이 최신)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/view.py</name>
    <message>
      <source>writes {topics}</source>
      <translation>{topics} 쓰기</translation>
    </message>
    <message>
      <source>reads {topics} for {group}</source>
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
      <source>Program</source>
      <translation>프로그램</translation>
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
      <source>Buffer</source>
      <translation>버퍼</translation>
    </message>
    <message>
      <source>Average batch</source>
      <translation>평균 배치</translation>
    </message>
    <message>
      <source>Records per batch</source>
      <translation>배치당 레코드</translation>
    </message>
    <message>
      <source>Add real producers and consumers, watch their buffers and batches, and crash them. Or begin with an example.</source>
      <translation>실제 프로듀서와 컨슈머를 추가해 버퍼와 배치를 관찰하고 강제 종료해 보세요. 예제로 시작할 수도 있습니다.</translation>
    </message>
    <message>
      <source>Programs</source>
      <translation>프로그램</translation>
    </message>
    <message>
      <source>Examples</source>
      <comment>sets of programs</comment>
      <translation>예제</translation>
    </message>
    <message>
      <source>The selected program</source>
      <translation>선택한 프로그램</translation>
    </message>
    <message>
      <source>{running} of {total} running</source>
      <translation>{total}개 중 {running}개 실행 중</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/programs/words.py</name>
    <message>
      <source>stopped</source>
      <translation>중지됨</translation>
    </message>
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
      <source>crashed</source>
      <translation>비정상 종료됨</translation>
    </message>
    <message>
      <source>failed</source>
      <translation>실패</translation>
    </message>
    <message>
      <source>buffer full</source>
      <translation>버퍼 가득 참</translation>
    </message>
    <message>
      <source>idle</source>
      <translation>유휴</translation>
    </message>
    <message>
      <source>joining</source>
      <translation>참여 중</translation>
    </message>
    <message numerus="yes">
      <source>At its last report {n} records were in the buffer. What had not reached a broker is lost.</source>
      <translation>
        <numerusform>마지막 보고 때 버퍼에 레코드 {n}개가 있었습니다. 브로커에 도달하지 못한 레코드는 유실됩니다.</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>The group notices only when the session times out. {n} records were not committed at the last report, and are read again.</source>
      <translation>
        <numerusform>그룹은 세션 시간이 초과되어야 알아챕니다. 마지막 보고 때 커밋되지 않은 레코드 {n}개는 다시 읽힙니다.</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/inspected_clients.py</name>
    <message>
      <source>since</source>
      <translation>시작 시각</translation>
    </message>
    <message>
      <source>cause</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>broker {id}, away</source>
      <translation>브로커 {id}, 응답 없음</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>members</source>
      <translation>멤버</translation>
    </message>
    <message>
      <source>coordinator</source>
      <translation>코디네이터</translation>
    </message>
    <message>
      <source>lag</source>
      <translation>랙</translation>
    </message>
    <message>
      <source>rebalancing for</source>
      <translation>리밸런스 경과</translation>
    </message>
    <message>
      <source>last rebalance</source>
      <translation>마지막 리밸런스</translation>
    </message>
    <message>
      <source>Members</source>
      <translation>멤버</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Open</source>
      <translation>열기</translation>
    </message>
    <message>
      <source>type</source>
      <translation>유형</translation>
    </message>
    <message>
      <source>consumer protocol (KIP-848)</source>
      <translation>consumer 프로토콜(KIP-848)</translation>
    </message>
    <message>
      <source>epoch</source>
      <translation>에포크</translation>
    </message>
    <message>
      <source>assignment epoch</source>
      <translation>할당 에포크</translation>
    </message>
    <message>
      <source>assignor</source>
      <translation>할당 전략</translation>
    </message>
    <message>
      <source>classic protocol</source>
      <translation>classic 프로토콜</translation>
    </message>
    <message>
      <source>generation</source>
      <translation>세대</translation>
    </message>
    <message>
      <source>protocol</source>
      <translation>프로토콜</translation>
    </message>
    <message numerus="yes">
      <source>{n} connections</source>
      <translation>
        <numerusform>연결 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>kind</source>
      <translation>종류</translation>
    </message>
    <message>
      <source>software</source>
      <translation>소프트웨어</translation>
    </message>
    <message>
      <source>group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>programs</source>
      <translation>프로그램</translation>
    </message>
    <message>
      <source>several share this client id: set a client.id for each to tell them apart</source>
      <translation>여러 프로그램이 이 클라이언트 ID를 씁니다. 구분하려면 각각 client.id를 설정하세요</translation>
    </message>
    <message>
      <source>producer id</source>
      <translation>프로듀서 ID</translation>
    </message>
    <message>
      <source>produces</source>
      <translation>전송</translation>
    </message>
    <message>
      <source>fetches</source>
      <translation>페치</translation>
    </message>
    <message>
      <source>Connections</source>
      <translation>연결</translation>
    </message>
    <message>
      <source>{address} · {count} in flight</source>
      <translation>{address} · 응답 대기 {count}개</translation>
    </message>
    <message>
      <source>last error</source>
      <translation>마지막 오류</translation>
    </message>
    <message>
      <source>connection {id}</source>
      <translation>연결 {id}</translation>
    </message>
    <message>
      <source>address</source>
      <translation>주소</translation>
    </message>
    <message>
      <source>listener</source>
      <translation>리스너</translation>
    </message>
    <message>
      <source>requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>in flight</source>
      <translation>응답 대기</translation>
    </message>
    <message>
      <source>received</source>
      <translation>수신</translation>
    </message>
    <message>
      <source>sent</source>
      <translation>송신</translation>
    </message>
    <message>
      <source>APIs used</source>
      <translation>사용한 API</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/pushed_metrics.py</name>
    <message>
      <source>Client metrics, pushed at {time}</source>
      <translation>클라이언트 메트릭({time} 수신)</translation>
    </message>
    <message>
      <source>not shown</source>
      <translation>표시 안 됨</translation>
    </message>
    <message numerus="yes">
      <source>{n} more metrics</source>
      <translation>
        <numerusform>메트릭 {n}개 더</numerusform>
      </translation>
    </message>
    <message>
      <source>Client metrics</source>
      <translation>클라이언트 메트릭</translation>
    </message>
    <message numerus="yes">
      <source>{n} metrics</source>
      <translation>
        <numerusform>메트릭 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>{metric}: the change since the previous push</source>
      <translation>{metric}: 이전 보고 이후의 변화량</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/client_entries.py</name>
    <message>
      <source>unnamed client</source>
      <translation>이름 없는 클라이언트</translation>
    </message>
    <message numerus="yes">
      <source>{name} ({n} members)</source>
      <translation>
        <numerusform>{name} (멤버 {n}개)</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/clients.py</name>
    <message>
      <source>producer</source>
      <translation>프로듀서</translation>
    </message>
    <message>
      <source>consumer</source>
      <translation>컨슈머</translation>
    </message>
    <message>
      <source>group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>client</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>unnamed client</source>
      <translation>이름 없는 클라이언트</translation>
    </message>
    <message>
      <source>{name} ({count} producers)</source>
      <translation>{name} (프로듀서 {count}개)</translation>
    </message>
    <message>
      <source>{name} ({count} consumers)</source>
      <translation>{name} (컨슈머 {count}개)</translation>
    </message>
    <message numerus="yes">
      <source>{name} ({n} members)</source>
      <translation>
        <numerusform>{name} (멤버 {n}개)</numerusform>
      </translation>
    </message>
    <message>
      <source>producer {id}</source>
      <translation>프로듀서 {id}</translation>
    </message>
    <message>
      <source>{least} or {most}</source>
      <translation>{least} 또는 {most}</translation>
    </message>
    <message>
      <source>{least} to {most}</source>
      <translation>{least}~{most}</translation>
    </message>
    <message>
      <source>unknown software</source>
      <translation>알 수 없는 소프트웨어</translation>
    </message>
    <message>
      <source>producer id {id}</source>
      <translation>프로듀서 ID {id}</translation>
    </message>
    <message>
      <source>reads for group {groups} or no group</source>
      <translation>{groups} 그룹으로 또는 그룹 없이 읽음</translation>
    </message>
    <message>
      <source>reads for group {groups}</source>
      <translation>{groups} 그룹으로 읽음</translation>
    </message>
    <message>
      <source>or</source>
      <translation>또는</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/entities.py</name>
    <message>
      <source>node {id}</source>
      <translation>노드 {id}</translation>
    </message>
    <message>
      <source>controller {id}</source>
      <translation>컨트롤러 {id}</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>generation {generation}</source>
      <translation>세대 {generation}</translation>
    </message>
    <message>
      <source>epoch {epoch}</source>
      <translation>에포크 {epoch}</translation>
    </message>
    <message>
      <source>epoch {epoch}, assignment of epoch {assigned}</source>
      <translation>에포크 {epoch}, 할당 에포크 {assigned}</translation>
    </message>
    <message>
      <source>waiting</source>
      <translation>대기 중</translation>
    </message>
    <message>
      <source>idle</source>
      <translation>유휴</translation>
    </message>
    <message>
      <source>No coordinator</source>
      <translation>코디네이터 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/error_rules.py</name>
    <message>
      <source>{in_sync} in sync, min.insync.replicas is {min_insync_replicas}</source>
      <translation>동기화된 복제본 {in_sync}개, min.insync.replicas는 {min_insync_replicas}</translation>
    </message>
    <message>
      <source>{coordinator_topic} does not exist yet; brokers in service: {brokers}</source>
      <translation>{coordinator_topic} 토픽이 아직 없음, 서비스 중인 브로커 {brokers}개</translation>
    </message>
    <message>
      <source>This is usual after a change of leader. Clients ask for metadata and try again.</source>
      <translation>리더가 바뀐 뒤에 흔히 발생합니다. 클라이언트는 메타데이터를 요청한 뒤 재시도합니다.</translation>
    </message>
    <message>
      <source>the leader is broker {leader}, in epoch {leader_epoch}</source>
      <translation>리더는 브로커 {leader}, 에포크 {leader_epoch}</translation>
    </message>
    <message>
      <source>broker {own_leader} is the elected leader, but is not serving the partition at this moment</source>
      <translation>브로커 {own_leader}이(가) 선출된 리더이지만 지금은 파티션을 처리하지 않음</translation>
    </message>
    <message>
      <source>the partition has no leader; its replicas are {replicas}</source>
      <translation>파티션에 리더 없음, 복제본은 {replicas}</translation>
    </message>
    <message>
      <source>the client sent leader epoch {sent_leader_epoch}, the broker has {leader_epoch}</source>
      <translation>클라이언트가 보낸 리더 에포크는 {sent_leader_epoch}, 브로커의 값은 {leader_epoch}</translation>
    </message>
    <message>
      <source>the member sent generation or epoch {sent_generation}, the coordinator has {generation}</source>
      <translation>멤버가 보낸 세대 또는 에포크는 {sent_generation}, 코디네이터의 값은 {generation}</translation>
    </message>
    <message>
      <source>The group has rebalanced meanwhile. Records whose offsets were not committed may be read again.</source>
      <translation>그사이 그룹이 리밸런스되었습니다. 오프셋이 커밋되지 않은 레코드는 다시 읽힐 수 있습니다.</translation>
    </message>
    <message>
      <source>the producer sent epoch {sent_producer_epoch}, the coordinator has {producer_epoch}</source>
      <translation>프로듀서가 보낸 에포크는 {sent_producer_epoch}, 코디네이터의 값은 {producer_epoch}</translation>
    </message>
    <message>
      <source>A newer producer has the same transactional.id, or the transaction has outlasted transaction.timeout.ms.</source>
      <translation>새 프로듀서가 같은 transactional.id를 쓰거나 트랜잭션이 transaction.timeout.ms를 넘겼습니다.</translation>
    </message>
    <message>
      <source>the broker's fetch session was evicted or is at another epoch</source>
      <translation>브로커의 페치 세션이 제거되었거나 에포크가 다름</translation>
    </message>
    <message>
      <source>Nothing was written. acks=all needs that many replicas in sync: bring the missing brokers back, or lower min.insync.replicas.</source>
      <translation>아무것도 기록되지 않았습니다. acks=all에는 그만큼의 동기화된 복제본이 필요합니다. 빠진 브로커를 복구하거나 min.insync.replicas를 낮추세요.</translation>
    </message>
    <message>
      <source>The ISR shrank after the batch was written. Without idempotence, a retry writes it twice.</source>
      <translation>배치가 기록된 뒤 ISR이 줄었습니다. 멱등성이 없으면 재시도할 때 두 번 기록됩니다.</translation>
    </message>
    <message>
      <source>after {timeout_ms} ms, in-sync replicas were still behind the leader: {awaited}</source>
      <translation>{timeout_ms} ms 후에도 리더보다 뒤처진 ISR 복제본: {awaited}</translation>
    </message>
    <message>
      <source>The request may still take effect. Look for a node that is down, paused or cut off, or a busy machine.</source>
      <translation>요청이 나중에 반영될 수도 있습니다. 다운되었거나 일시 정지되었거나 연결이 끊긴 노드가 있는지, 컴퓨터가 너무 바쁘지 않은지 확인하세요.</translation>
    </message>
    <message>
      <source>the batch has {batch_bytes} bytes, max.message.bytes is {max_message_bytes}</source>
      <translation>배치는 {batch_bytes}바이트, max.message.bytes는 {max_message_bytes}</translation>
    </message>
    <message>
      <source>Send smaller records or batches, compress them, or raise the topic's max.message.bytes.</source>
      <translation>레코드나 배치를 줄이거나 압축하세요. 또는 토픽의 max.message.bytes를 높이세요.</translation>
    </message>
    <message>
      <source>the batch has {batch_bytes} bytes, segment.bytes is {segment_bytes}</source>
      <translation>배치는 {batch_bytes}바이트, segment.bytes는 {segment_bytes}</translation>
    </message>
    <message>
      <source>acks is {acks}, and must be 0, 1 or all</source>
      <translation>acks는 {acks}, 허용되는 값은 0, 1, all</translation>
    </message>
    <message>
      <source>offset {fetch_offset} was asked for, the log starts at {log_start_offset} and ends at {log_end_offset}</source>
      <translation>요청한 오프셋은 {fetch_offset}, 로그의 시작은 {log_start_offset}, 끝은 {log_end_offset}</translation>
    </message>
    <message>
      <source>The records were deleted, truncated or never written. The consumer continues as auto.offset.reset says.</source>
      <translation>레코드가 삭제되었거나 잘렸거나 기록된 적이 없습니다. 컨슈머는 auto.offset.reset에 따라 계속합니다.</translation>
    </message>
    <message>
      <source>the number of partitions of {topic} is {partitions}</source>
      <translation>{topic} 토픽의 파티션은 {partitions}개</translation>
    </message>
    <message>
      <source>no such topic; auto.create.topics.enable is {broker_creates_topics}, allow.auto.create.topics is {client_creates_topics}</source>
      <translation>토픽 없음, auto.create.topics.enable은 {broker_creates_topics}, allow.auto.create.topics는 {client_creates_topics}</translation>
    </message>
    <message>
      <source>the broker knows no such topic</source>
      <translation>브로커가 모르는 토픽</translation>
    </message>
    <message>
      <source>Check the name, or create the topic. Brokers learn of a new topic a moment after its creation.</source>
      <translation>이름을 확인하거나 토픽을 생성하세요. 브로커는 생성 후 잠시 뒤에 새 토픽을 알게 됩니다.</translation>
    </message>
    <message>
      <source>the topic with this id was deleted, or the broker does not know it yet</source>
      <translation>이 ID의 토픽이 삭제되었거나 브로커가 아직 모름</translation>
    </message>
    <message>
      <source>the new leader's high watermark, {high_watermark}, has not reached the start of its epoch</source>
      <translation>새 리더의 하이 워터마크({high_watermark})가 아직 에포크 시작 위치에 도달하지 않음</translation>
    </message>
    <message>
      <source>the broker cannot use the partition's log directory</source>
      <translation>브로커가 파티션의 로그 디렉터리를 사용할 수 없음</translation>
    </message>
    <message>
      <source>An earlier batch of this producer was refused, or was lost in an unclean election.</source>
      <translation>이 프로듀서의 이전 배치가 거부되었거나 언클린 선출로 유실되었습니다.</translation>
    </message>
    <message>
      <source>the coordinator is broker {coordinator}, the leader of {coordinator_partition}</source>
      <translation>코디네이터는 {coordinator_partition}의 리더인 브로커 {coordinator}</translation>
    </message>
    <message>
      <source>{coordinator_partition} has no leader</source>
      <translation>{coordinator_partition}에 리더 없음</translation>
    </message>
    <message>
      <source>writes to {coordinator_partition} wait for in-sync replicas that are behind: {coordinator_awaited}</source>
      <translation>{coordinator_partition} 쓰기가 뒤처진 ISR 복제본을 기다리는 중: {coordinator_awaited}</translation>
    </message>
    <message>
      <source>broker {coordinator} cannot serve {coordinator_partition}, whose ISR is {coordinator_isr}</source>
      <translation>브로커 {coordinator}이(가) {coordinator_partition} 파티션을 처리할 수 없음, ISR은 {coordinator_isr}</translation>
    </message>
    <message>
      <source>Clients try again. The internal topic is created at its first use, and its replicas must be in service.</source>
      <translation>클라이언트가 재시도합니다. 내부 토픽은 처음 사용할 때 생성되며 그 복제본이 서비스 중이어야 합니다.</translation>
    </message>
    <message>
      <source>the broker is still loading {coordinator_partition}</source>
      <translation>브로커가 아직 {coordinator_partition} 파티션을 불러오는 중</translation>
    </message>
    <message>
      <source>the broker is not ready for this request yet</source>
      <translation>브로커가 아직 이 요청을 처리할 준비가 되지 않음</translation>
    </message>
    <message>
      <source>a new member first gets its id, and then joins with it</source>
      <translation>새 멤버는 먼저 ID를 받은 뒤 그 ID로 참여함</translation>
    </message>
    <message>
      <source>group {group} is rebalancing after generation {generation}, and members must join again</source>
      <translation>{group} 그룹이 세대 {generation} 이후 리밸런스 중이므로 다시 참여해야 함</translation>
    </message>
    <message>
      <source>the client is no member of group {group}, which has {members}</source>
      <translation>클라이언트가 {group} 그룹(멤버 {members}개)의 멤버가 아님</translation>
    </message>
    <message>
      <source>the coordinator knows no group {group}</source>
      <translation>코디네이터가 {group} 그룹을 모름</translation>
    </message>
    <message>
      <source>A member is removed after session.timeout.ms without a heartbeat. Only members commit for a group that has any.</source>
      <translation>session.timeout.ms 동안 하트비트가 없는 멤버는 제거됩니다. 멤버가 있는 그룹에는 멤버만 커밋할 수 있습니다.</translation>
    </message>
    <message>
      <source>another member has joined with the same group.instance.id</source>
      <translation>다른 멤버가 같은 group.instance.id로 참여함</translation>
    </message>
    <message>
      <source>session.timeout.ms is {session_timeout_ms}, the broker allows {min_session_timeout_ms} to {max_session_timeout_ms}</source>
      <translation>session.timeout.ms는 {session_timeout_ms}, 브로커의 허용 범위는 {min_session_timeout_ms}~{max_session_timeout_ms}</translation>
    </message>
    <message>
      <source>The limits are group.min.session.timeout.ms and group.max.session.timeout.ms.</source>
      <translation>범위는 group.min.session.timeout.ms와 group.max.session.timeout.ms가 정합니다.</translation>
    </message>
    <message>
      <source>the member offers {sent_assignors}, the group uses {assignor}</source>
      <translation>멤버가 제시한 전략은 {sent_assignors}, 그룹의 전략은 {assignor}</translation>
    </message>
    <message>
      <source>All members need one partition.assignment.strategy in common.</source>
      <translation>모든 멤버에 공통된 partition.assignment.strategy가 하나는 있어야 합니다.</translation>
    </message>
    <message>
      <source>group {group} is full with {members} members</source>
      <translation>{group} 그룹이 멤버 {members}개로 가득 참</translation>
    </message>
    <message>
      <source>the group still has members</source>
      <translation>그룹에 아직 멤버가 있음</translation>
    </message>
    <message>
      <source>transaction.timeout.ms is {transaction_timeout_ms}, transaction.max.timeout.ms is {max_transaction_timeout_ms}</source>
      <translation>transaction.timeout.ms는 {transaction_timeout_ms}, transaction.max.timeout.ms는 {max_transaction_timeout_ms}</translation>
    </message>
    <message>
      <source>the transaction is in state {transaction_state}</source>
      <translation>트랜잭션이 {transaction_state} 상태임</translation>
    </message>
    <message>
      <source>the previous change of the transaction is still being written</source>
      <translation>트랜잭션의 이전 변경을 아직 기록하는 중</translation>
    </message>
    <message>
      <source>an open transaction has committed an offset for this partition</source>
      <translation>진행 중인 트랜잭션이 이 파티션의 오프셋을 커밋함</translation>
    </message>
    <message>
      <source>the ACLs do not allow it</source>
      <translation>ACL이 허용하지 않음</translation>
    </message>
    <message>
      <source>The Access view shows the rule, and the command that would allow it.</source>
      <translation>접근 보기에서 해당 규칙과 이를 허용하는 명령을 확인할 수 있습니다.</translation>
    </message>
    <message>
      <source>the client has created or deleted more partitions than controller_mutation_rate allows</source>
      <translation>클라이언트가 controller_mutation_rate 한도보다 많은 파티션을 생성하거나 삭제함</translation>
    </message>
    <message>
      <source>The broker sent no response, so the client saw only a lost connection.</source>
      <translation>브로커가 응답을 보내지 않았으므로 클라이언트에는 연결 끊김만 보였습니다.</translation>
    </message>
    <message>
      <source>This is a normal step of the protocol, which the client library handles.</source>
      <translation>프로토콜의 정상적인 단계이며 클라이언트 라이브러리가 처리합니다.</translation>
    </message>
    <message>
      <source>Clients try again after this error.</source>
      <translation>클라이언트는 이 오류 후에 재시도합니다.</translation>
    </message>
    <message>
      <source>Clients do not repeat a request after this error.</source>
      <translation>클라이언트는 이 오류 후에 요청을 반복하지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/dialogs/connect.py</name>
    <message>
      <source>Connect a client</source>
      <translation>클라이언트 연결</translation>
    </message>
    <message>
      <source>○ not available</source>
      <translation>○ 사용 불가</translation>
    </message>
    <message>
      <source>Address for {origin}</source>
      <translation>{origin}용 주소</translation>
    </message>
    <message>
      <source>Example</source>
      <translation>예시</translation>
    </message>
    <message>
      <source>Addresses appear here when the cluster is running.</source>
      <translation>클러스터가 실행되면 여기에 주소가 표시됩니다.</translation>
    </message>
    <message>
      <source>{name}, {words}: copy</source>
      <translation>{name}, {words}: 복사</translation>
    </message>
    <message>
      <source>Click to copy</source>
      <translation>클릭하여 복사</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/dialogs/traffic.py</name>
    <message>
      <source>Sample traffic</source>
      <translation>샘플 트래픽</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/traffic.py</name>
    <message>
      <source>Records per second</source>
      <translation>초당 레코드</translation>
    </message>
    <message>
      <source>rate</source>
      <translation>속도</translation>
    </message>
    <message>
      <source>Real clients over TCP: one producer with keys and a group of three consumers, on topic orders.</source>
      <translation>TCP로 연결된 실제 클라이언트입니다. orders 토픽에 키를 쓰는 프로듀서 하나와 컨슈머 세 개의 그룹이 있습니다.</translation>
    </message>
    <message>
      <source>{done} acknowledged · {failed} failed · {read} read</source>
      <translation>확인됨 {done} · 실패 {failed} · 읽음 {read}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/workload/programs/presets.py</name>
    <message>
      <source>Keys choose partitions</source>
      <translation>키가 파티션을 결정</translation>
    </message>
    <message>
      <source>Each key always goes to the same partition. The two producers use different hashes, so they disagree on which.</source>
      <translation>같은 키는 항상 같은 파티션으로 갑니다. 두 프로듀서는 해시가 달라 서로 다른 파티션을 고릅니다.</translation>
    </message>
    <message>
      <source>Sticky batches</source>
      <translation>스티키 배치</translation>
    </message>
    <message>
      <source>Without keys, sticky fills one partition's batch at a time. scattered spreads the same records over smaller batches.</source>
      <translation>키가 없을 때 sticky는 한 번에 한 파티션의 배치를 채웁니다. scattered는 같은 레코드를 더 작은 배치로 흩뜨립니다.</translation>
    </message>
    <message>
      <source>An idle consumer</source>
      <translation>유휴 컨슈머</translation>
    </message>
    <message>
      <source>Four members share three partitions, so one is idle. It takes over when another stops, or 10 s after a crash.</source>
      <translation>멤버 네 개가 파티션 세 개를 나누므로 하나는 유휴 상태입니다. 다른 멤버가 중지되면 바로, 강제 종료되면 10초 뒤에 이어받습니다.</translation>
    </message>
    <message>
      <source>A buffer at risk</source>
      <translation>유실될 수 있는 버퍼</translation>
    </message>
    <message>
      <source>Records linger in the buffer for 5 s. Stop sends them first; Crash loses them. Pause a broker to see the buffer fill up.</source>
      <translation>레코드가 버퍼에 5초간 머뭅니다. 중지하면 먼저 전송되고 강제 종료하면 유실됩니다. 브로커를 일시 정지하면 버퍼가 차오릅니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/workload/programs/process.py</name>
    <message>
      <source>The cluster did not answer, so the program ended without closing its client.</source>
      <translation>클러스터가 응답하지 않아 클라이언트를 닫지 못한 채 프로그램이 종료되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/workload/programs/program.py</name>
    <message>
      <source>The program's process could not be started: {reason}</source>
      <translation>프로그램의 프로세스를 시작하지 못했습니다: {reason}</translation>
    </message>
    <message>
      <source>The program's process has ended with status {status}.</source>
      <translation>프로그램의 프로세스가 상태 {status}(으)로 종료되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/workload/programs/settings.py</name>
    <message>
      <source>While the buffer is full, the program waits.</source>
      <translation>버퍼가 가득 찬 동안에는 프로그램이 기다립니다.</translation>
    </message>
    <message>
      <source>Records per second</source>
      <translation>초당 레코드</translation>
    </message>
    <message>
      <source>Each value is JSON with the record's number, padded to this size.</source>
      <translation>각 값은 레코드 번호가 담긴 JSON이며 이 크기까지 채워집니다.</translation>
    </message>
    <message>
      <source>Bytes per value</source>
      <translation>값 크기(바이트)</translation>
    </message>
    <message>
      <source>The keys are used in turn. With 0, records have no key.</source>
      <translation>키를 차례로 사용합니다. 0이면 레코드에 키가 없습니다.</translation>
    </message>
    <message>
      <source>Different keys</source>
      <translation>키 개수</translation>
    </message>
    <message>
      <source>All records go to this partition. With -1, the partitioner chooses.</source>
      <translation>모든 레코드가 이 파티션으로 갑니다. -1이면 파티셔너가 고릅니다.</translation>
    </message>
    <message>
      <source>Fixed partition</source>
      <translation>고정 파티션</translation>
    </message>
    <message>
      <source>The hash of the key: murmur2 as in Java, consistent (CRC32) as in librdkafka, fnv1a as in Sarama. random ignores keys.</source>
      <translation>키의 해시입니다. murmur2는 Java, consistent(CRC32)는 librdkafka, fnv1a는 Sarama와 같습니다. random은 키를 무시합니다.</translation>
    </message>
    <message>
      <source>How long records without a key stay with one partition. With 0, each goes to a random one.</source>
      <translation>키 없는 레코드를 한 파티션으로 계속 보내는 시간입니다. 0이면 매번 무작위로 고릅니다.</translation>
    </message>
    <message>
      <source>A batch is sent when it has this many bytes.</source>
      <translation>배치가 이 바이트 수에 이르면 전송합니다.</translation>
    </message>
    <message>
      <source>A batch that is not full is sent after this time.</source>
      <translation>가득 차지 않은 배치는 이 시간이 지나면 전송합니다.</translation>
    </message>
    <message>
      <source>Each batch is compressed as a whole.</source>
      <translation>배치 단위로 압축합니다.</translation>
    </message>
    <message>
      <source>The buffer for records that are not acknowledged yet, in KiB. Java calls it buffer.memory.</source>
      <translation>아직 확인되지 않은 레코드의 버퍼(KiB)입니다. Java의 buffer.memory에 해당합니다.</translation>
    </message>
    <message>
      <source>A write waits for all in-sync replicas, for the leader alone (1), or for nothing (0).</source>
      <translation>쓰기는 동기화된 모든 복제본(all) 또는 리더만(1) 기다리거나, 기다리지 않습니다(0).</translation>
    </message>
    <message>
      <source>Batches are numbered, so that a retry neither repeats nor reorders records.</source>
      <translation>배치에 번호를 붙여 재시도해도 레코드가 중복되거나 순서가 바뀌지 않습니다.</translation>
    </message>
    <message>
      <source>How often a batch is sent again after a passing error.</source>
      <translation>일시적 오류 후 배치를 다시 전송하는 횟수입니다.</translation>
    </message>
    <message>
      <source>How many requests may be unanswered on one connection.</source>
      <translation>한 연결에서 응답을 기다릴 수 있는 요청 수입니다.</translation>
    </message>
    <message>
      <source>A record fails if it is not acknowledged within this time.</source>
      <translation>이 시간 안에 확인되지 않은 레코드는 실패합니다.</translation>
    </message>
    <message>
      <source>Consumers with the same group id share the partitions.</source>
      <translation>그룹 ID가 같은 컨슈머끼리 파티션을 나눕니다.</translation>
    </message>
    <message>
      <source>With classic a member assigns the partitions; with consumer the coordinator does (KIP-848).</source>
      <translation>classic에서는 멤버가, consumer에서는 코디네이터가 파티션을 할당합니다(KIP-848).</translation>
    </message>
    <message>
      <source>With cooperative-sticky, members keep their other partitions during a rebalance.</source>
      <translation>cooperative-sticky에서는 리밸런스 중에도 멤버가 나머지 파티션을 유지합니다.</translation>
    </message>
    <message>
      <source>The assignor that the coordinator uses.</source>
      <translation>코디네이터가 사용하는 할당 전략입니다.</translation>
    </message>
    <message>
      <source>A crashed member keeps its partitions for this long.</source>
      <translation>강제 종료된 멤버는 이 시간 동안 파티션을 유지합니다.</translation>
    </message>
    <message>
      <source>A member learns of a rebalance with its next heartbeat.</source>
      <translation>멤버는 다음 하트비트에서 리밸런스를 알게 됩니다.</translation>
    </message>
    <message>
      <source>The time that the program spends on each record. A slow consumer builds up lag.</source>
      <translation>레코드 하나를 처리하는 시간입니다. 느린 컨슈머에는 랙이 쌓입니다.</translation>
    </message>
    <message>
      <source>Work per record (ms)</source>
      <translation>레코드당 처리 시간(ms)</translation>
    </message>
    <message>
      <source>read_committed skips aborted transactions and waits for open ones.</source>
      <translation>read_committed는 중단된 트랜잭션을 건너뛰고 진행 중인 트랜잭션을 기다립니다.</translation>
    </message>
    <message>
      <source>The broker holds back its response until it has this many bytes.</source>
      <translation>브로커는 이 바이트 수가 모일 때까지 응답을 미룹니다.</translation>
    </message>
    <message>
      <source>The longest wait for fetch.min.bytes. Java calls it fetch.max.wait.ms.</source>
      <translation>fetch.min.bytes를 기다리는 최대 시간입니다. Java의 fetch.max.wait.ms에 해당합니다.</translation>
    </message>
    <message>
      <source>The most bytes in one response. The first batch is returned even if it is larger.</source>
      <translation>응답 하나의 최대 바이트 수입니다. 첫 배치는 더 커도 반환됩니다.</translation>
    </message>
    <message>
      <source>The most bytes of one partition in one response.</source>
      <translation>응답 하나에 담기는 파티션당 최대 바이트 수입니다.</translation>
    </message>
    <message>
      <source>Fetching pauses while this many KiB wait for the program.</source>
      <translation>처리를 기다리는 데이터가 이 크기(KiB)에 이르면 페치를 멈춥니다.</translation>
    </message>
    <message>
      <source>With false, the program commits each time it has handled the records of a poll.</source>
      <translation>false이면 poll로 받은 레코드를 처리할 때마다 프로그램이 커밋합니다.</translation>
    </message>
    <message>
      <source>After a crash, the records since the last commit are read again.</source>
      <translation>강제 종료되면 마지막 커밋 이후의 레코드를 다시 읽습니다.</translation>
    </message>
    <message>
      <source>Where reading begins if the group has no valid offset.</source>
      <translation>그룹에 유효한 오프셋이 없을 때 읽기 시작하는 위치입니다.</translation>
    </message>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Batches and buffer</source>
      <translation>배치와 버퍼</translation>
    </message>
    <message>
      <source>Choice of partition</source>
      <translation>파티션 선택</translation>
    </message>
    <message>
      <source>Delivery</source>
      <translation>전달</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Fetching</source>
      <translation>페치</translation>
    </message>
    <message>
      <source>Handling</source>
      <translation>처리</translation>
    </message>
    <message>
      <source>Offsets</source>
      <translation>오프셋</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/workload/programs/spec.py</name>
    <message>
      <source>Enter up to 249 Latin letters, digits, dots, hyphens and underscores.</source>
      <translation>영문자, 숫자, 마침표, 하이픈, 밑줄로 249자까지 입력하세요.</translation>
    </message>
    <message>
      <source>Enter a whole number from {low} to {high}.</source>
      <translation>{low}부터 {high}까지의 정수를 입력하세요.</translation>
    </message>
    <message>
      <source>Choose one of {choices}.</source>
      <translation>{choices} 중 하나를 선택하세요.</translation>
    </message>
    <message>
      <source>Enter a name of up to 249 printable characters.</source>
      <translation>표시 가능한 문자로 249자 이내의 이름을 입력하세요.</translation>
    </message>
    <message>
      <source>Idempotence needs {condition}. Change this, or set enable.idempotence to false.</source>
      <translation>멱등성에는 {condition} 조건이 필요합니다. 이 값을 바꾸거나 enable.idempotence를 false로 설정하세요.</translation>
    </message>
    <message>
      <source>Not even one value fits. Enlarge the buffer, or make the values smaller.</source>
      <translation>값 하나도 들어가지 않습니다. 버퍼를 늘리거나 값을 줄이세요.</translation>
    </message>
    <message>
      <source>Enter less than {setting}, which is {value}.</source>
      <translation>{setting}({value})보다 작은 값을 입력하세요.</translation>
    </message>
  </context>
</TS>

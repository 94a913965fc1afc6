<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/bridge/command_gateway.py</name>
    <message>
      <source>Choose another name, or delete the topic first.</source>
      <translation>다른 이름을 선택하거나 토픽을 먼저 삭제하세요.</translation>
    </message>
    <message>
      <source>Choose no more replicas than there are brokers in service, or restart the brokers that are down.</source>
      <translation>복제본 수를 서비스 중인 브로커 수 이하로 정하거나 다운된 브로커를 재시작하세요.</translation>
    </message>
    <message>
      <source>Choose at least one partition.</source>
      <translation>파티션을 하나 이상 선택하세요.</translation>
    </message>
    <message>
      <source>Use at most 249 letters, digits, dots, hyphens and underscores.</source>
      <translation>영문자, 숫자, 점, 하이픈, 밑줄을 249자까지 사용하세요.</translation>
    </message>
    <message>
      <source>Correct the config that the message names.</source>
      <translation>메시지에 나온 설정을 수정하세요.</translation>
    </message>
    <message>
      <source>It has already been deleted.</source>
      <translation>이미 삭제되었습니다.</translation>
    </message>
    <message>
      <source>Restart the broker of the first replica, or heal its links.</source>
      <translation>첫 번째 복제본의 브로커를 재시작하거나 링크를 복구하세요.</translation>
    </message>
    <message>
      <source>Restart a broker of the ISR or ELR, or run an unclean election, which takes any live replica.</source>
      <translation>ISR 또는 ELR의 브로커를 재시작하거나, 살아 있는 아무 복제본이나 뽑는 언클린 선출을 실행하세요.</translation>
    </message>
    <message>
      <source>Enter registered brokers only, each of them once.</source>
      <translation>등록된 브로커만 한 번씩 입력하세요.</translation>
    </message>
    <message>
      <source>The move is already complete.</source>
      <translation>이동이 이미 완료되었습니다.</translation>
    </message>
    <message>
      <source>The quorum has no leader. Restart controllers until a majority is running.</source>
      <translation>쿼럼에 리더가 없습니다. 과반수가 실행될 때까지 컨트롤러를 재시작하세요.</translation>
    </message>
    <message>
      <source>Find the node that does not answer in the timeline, restart it, and try again.</source>
      <translation>타임라인에서 응답하지 않는 노드를 찾아 재시작한 뒤 다시 시도하세요.</translation>
    </message>
    <message>
      <source>Could not {action}.</source>
      <translation>실패했습니다: {action}</translation>
    </message>
    <message>
      <source>Start the cluster</source>
      <translation>클러스터 시작</translation>
    </message>
    <message>
      <source>Start the sample traffic</source>
      <translation>샘플 트래픽 시작</translation>
    </message>
    <message>
      <source>Stop the sample traffic</source>
      <translation>샘플 트래픽 중지</translation>
    </message>
    <message>
      <source>Change the rate of the sample traffic</source>
      <translation>샘플 트래픽 속도 변경</translation>
    </message>
    <message>
      <source>Change acks of the sample traffic</source>
      <translation>샘플 트래픽 acks 변경</translation>
    </message>
    <message>
      <source>This window has no sample traffic.</source>
      <translation>이 창에는 샘플 트래픽이 없습니다.</translation>
    </message>
    <message>
      <source>The window is closing.</source>
      <translation>창을 닫는 중입니다.</translation>
    </message>
    <message>
      <source>This is a bug in KafkaLab. The log has the details.</source>
      <translation>KafkaLab의 버그입니다. 자세한 내용은 로그에 있습니다.</translation>
    </message>
    <message>
      <source>Start with port {port}, or stop the other program.</source>
      <translation>{port} 포트로 시작하거나 다른 프로그램을 중지하세요.</translation>
    </message>
    <message>
      <source>The rest of the cluster keeps running.</source>
      <translation>클러스터의 나머지는 계속 실행됩니다.</translation>
    </message>
    <message>
      <source>Check that the folder is writable and that the disk has free space.</source>
      <translation>폴더에 쓸 수 있는지, 디스크에 여유 공간이 있는지 확인하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/bridge/fault_undo.py</name>
    <message>
      <source>Undo: {change}</source>
      <translation>실행 취소: {change}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/bridge/saved_items.py</name>
    <message>
      <source>it is damaged in line {line}; correct it or move it away</source>
      <translation>{line}번째 줄이 손상되었습니다. 고치거나 다른 곳으로 옮기세요</translation>
    </message>
    <message>
      <source>a newer KafkaLab wrote it, in format {version}</source>
      <translation>더 새로운 KafkaLab이 형식 {version}(으)로 쓴 파일입니다</translation>
    </message>
    <message>
      <source>it is damaged; correct it or move it away</source>
      <translation>파일이 손상되었습니다. 고치거나 다른 곳으로 옮기세요</translation>
    </message>
    <message>
      <source>another window is writing it</source>
      <translation>다른 창이 파일을 쓰고 있습니다</translation>
    </message>
    <message>
      <source>its folder cannot be written</source>
      <translation>폴더에 쓸 수 없습니다</translation>
    </message>
    <message>
      <source>{path} cannot be used: {reason}. The file is left as it is; what you save now lasts only while this window is open.</source>
      <translation>{path} 파일을 사용할 수 없습니다: {reason}. 파일은 그대로 두며, 지금 저장하는 내용은 이 창이 열려 있는 동안만 유지됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/bridge/undo.py</name>
    <message>
      <source>Redone: {change}</source>
      <translation>다시 실행함: {change}</translation>
    </message>
    <message>
      <source>Undone: {change}</source>
      <translation>실행 취소함: {change}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/failover/feature.py</name>
    <message>
      <source>Failover</source>
      <translation>장애 조치</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/feature.py</name>
    <message>
      <source>1 client</source>
      <translation>클라이언트 1개</translation>
    </message>
    <message>
      <source>{count} clients</source>
      <translation>클라이언트 {count}개</translation>
    </message>
    <message numerus="yes">
      <source>{n} brokers</source>
      <translation>
        <numerusform>브로커 {n}개</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>active controller {id}</source>
      <translation>활성 컨트롤러 {id}</translation>
    </message>
    <message>
      <source>Cluster</source>
      <translation>클러스터</translation>
    </message>
    <message>
      <source>Map</source>
      <translation>지도</translation>
    </message>
    <message>
      <source>Metadata</source>
      <translation>메타데이터</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/rates.py</name>
    <message>
      <source>in</source>
      <comment>traffic</comment>
      <translation>수신</translation>
    </message>
    <message>
      <source>Record bytes from producers</source>
      <translation>프로듀서에게서 받은 레코드 바이트</translation>
    </message>
    <message>
      <source>out</source>
      <comment>traffic</comment>
      <translation>송신</translation>
    </message>
    <message>
      <source>Record bytes to consumers</source>
      <translation>컨슈머에게 보낸 레코드 바이트</translation>
    </message>
  </context>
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
  <context>
    <name>kafkalab/ui/features/transactions/feature.py</name>
    <message>
      <source>Transactions</source>
      <translation>트랜잭션</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/inspection.py</name>
    <message>
      <source>cluster</source>
      <translation>클러스터</translation>
    </message>
    <message>
      <source>brokers</source>
      <translation>브로커</translation>
    </message>
    <message>
      <source>{count} of {total} in service</source>
      <translation>{total}개 중 {count}개 서비스 중</translation>
    </message>
    <message>
      <source>topics</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>partitions</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>under-replicated</source>
      <translation>복제 부족</translation>
    </message>
    <message>
      <source>leaderless</source>
      <translation>리더 없음</translation>
    </message>
    <message>
      <source>acks=all waits on</source>
      <translation>acks=all 대기</translation>
    </message>
    <message>
      <source>groups</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>controller</source>
      <translation>컨트롤러</translation>
    </message>
    <message>
      <source>{id} · epoch {epoch}</source>
      <translation>{id} · 에포크 {epoch}</translation>
    </message>
    <message>
      <source>none</source>
      <translation>없음</translation>
    </message>
    <message>
      <source>Injected faults</source>
      <translation>주입된 장애</translation>
    </message>
    <message>
      <source>one way</source>
      <translation>단방향</translation>
    </message>
    <message>
      <source>differs by direction</source>
      <translation>방향마다 다름</translation>
    </message>
    <message>
      <source>Heal</source>
      <translation>복구</translation>
    </message>
    <message>
      <source>Create topic…</source>
      <translation>토픽 생성…</translation>
    </message>
    <message>
      <source>Heal all links</source>
      <translation>모든 링크 복구</translation>
    </message>
    <message>
      <source>{count} · {internal} internal</source>
      <translation>{count} · 내부 {internal}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/row_filter.py</name>
    <message>
      <source>There is no column “{name}”. Use one of: {columns}</source>
      <translation>“{name}” 열이 없습니다. 다음 중 하나를 사용하세요: {columns}</translation>
    </message>
    <message>
      <source>“{text}” is not a number. Write 1500, 1.5k or 20MB.</source>
      <translation>“{text}” 값은 숫자가 아닙니다. 1500, 1.5k, 20MB처럼 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/sidebar.py</name>
    <message>
      <source>active</source>
      <translation>활성</translation>
    </message>
    <message>
      <source>{state} {ago}</source>
      <translation>{state} · {ago}</translation>
    </message>
    <message>
      <source>its clock is {offset}</source>
      <translation>시계가 {offset}</translation>
    </message>
    <message>
      <source>clock</source>
      <translation>시계</translation>
    </message>
    <message numerus="yes">
      <source>{n} cuts</source>
      <translation>
        <numerusform>차단 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>lag {lag}</source>
      <translation>랙 {lag}</translation>
    </message>
    <message numerus="yes">
      <source>{n} members</source>
      <translation>
        <numerusform>멤버 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>in sync {brokers}</source>
      <translation>동기화됨 {brokers}</translation>
    </message>
    <message>
      <source>eligible to lead {brokers}</source>
      <translation>리더 후보 {brokers}</translation>
    </message>
    <message>
      <source>adding {brokers}</source>
      <translation>추가 중 {brokers}</translation>
    </message>
    <message>
      <source>removing {brokers}</source>
      <translation>제거 중 {brokers}</translation>
    </message>
    <message>
      <source>acks=all waits for {brokers}: in the ISR, but not answering</source>
      <translation>acks=all이 {brokers}을(를) 기다림: ISR에 있지만 응답 없음</translation>
    </message>
    <message>
      <source>leader {id}</source>
      <translation>리더 {id}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/timeline.py</name>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>What happened</source>
      <translation>일어난 일</translation>
    </message>
    <message>
      <source>Why, and how much</source>
      <translation>원인과 규모</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/main_window.py</name>
    <message>
      <source>Close the inspector</source>
      <translation>상세 정보 닫기</translation>
    </message>
    <message>
      <source>Command palette…</source>
      <translation>명령 팔레트…</translation>
    </message>
    <message>
      <source>Addresses for clients on this machine, in containers and elsewhere</source>
      <translation>이 컴퓨터, 컨테이너, 다른 곳의 클라이언트용 주소</translation>
    </message>
    <message>
      <source>Connect a client…</source>
      <translation>클라이언트 연결…</translation>
    </message>
    <message>
      <source>Show internal topics</source>
      <translation>내부 토픽 표시</translation>
    </message>
    <message>
      <source>Table</source>
      <translation>표</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/cluster.py</name>
    <message>
      <source>the cluster</source>
      <translation>클러스터</translation>
    </message>
    <message>
      <source>node {id}</source>
      <translation>노드 {id}</translation>
    </message>
    <message>
      <source>link between {one} and {other}</source>
      <translation>{one}과(와) {other} 사이의 링크</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/links.py</name>
    <message>
      <source>cluster</source>
      <translation>클러스터</translation>
    </message>
    <message>
      <source>quorum</source>
      <translation>쿼럼</translation>
    </message>
    <message>
      <source>failover</source>
      <translation>장애 조치</translation>
    </message>
    <message>
      <source>node {id}</source>
      <translation>노드 {id}</translation>
    </message>
    <message>
      <source>{name}-{partition} on broker {id}</source>
      <translation>브로커 {id}의 {name}-{partition}</translation>
    </message>
    <message>
      <source>topic {name}</source>
      <translation>토픽 {name}</translation>
    </message>
    <message>
      <source>group {name}</source>
      <translation>그룹 {name}</translation>
    </message>
    <message>
      <source>transaction {name}</source>
      <translation>트랜잭션 {name}</translation>
    </message>
    <message>
      <source>client {name}</source>
      <translation>클라이언트 {name}</translation>
    </message>
    <message>
      <source>connection {connection} of node {id}</source>
      <translation>노드 {id}의 연결 {connection}</translation>
    </message>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>link between {one} and {other}</source>
      <translation>{one}과(와) {other} 사이의 링크</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/commands.py</name>
    <message>
      <source>Kill</source>
      <translation>강제 종료</translation>
    </message>
    <message>
      <source>Stop</source>
      <translation>중지</translation>
    </message>
    <message>
      <source>Pause</source>
      <translation>일시 정지</translation>
    </message>
    <message>
      <source>Restart</source>
      <translation>재시작</translation>
    </message>
    <message>
      <source>Restart all nodes that are down</source>
      <translation>다운된 노드 모두 재시작</translation>
    </message>
    <message>
      <source>Controllers start first, so that brokers find a quorum.</source>
      <translation>브로커가 쿼럼을 찾을 수 있도록 컨트롤러를 먼저 시작합니다.</translation>
    </message>
    <message>
      <source>All nodes are running.</source>
      <translation>모든 노드가 실행 중입니다.</translation>
    </message>
    <message>
      <source>Start sample traffic</source>
      <translation>샘플 트래픽 시작</translation>
    </message>
    <message>
      <source>One producer with keys and a group of three consumers, on topic orders.</source>
      <translation>orders 토픽에 키를 쓰는 프로듀서 하나와 컨슈머 세 개의 그룹입니다.</translation>
    </message>
    <message>
      <source>Stop sample traffic</source>
      <translation>샘플 트래픽 중지</translation>
    </message>
    <message>
      <source>Copy bootstrap address</source>
      <translation>부트스트랩 주소 복사</translation>
    </message>
    <message>
      <source>The bootstrap address is not known yet.</source>
      <translation>부트스트랩 주소를 아직 알 수 없습니다.</translation>
    </message>
    <message>
      <source>In progress: {command}.</source>
      <translation>진행 중: {command}.</translation>
    </message>
    <message>
      <source>{node} is already {state}.</source>
      <translation>{node}은(는) 이미 {state} 상태입니다.</translation>
    </message>
    <message>
      <source>Select a broker, a controller or a partition first.</source>
      <translation>먼저 브로커, 컨트롤러 또는 파티션을 선택하세요.</translation>
    </message>
    <message>
      <source>{action} (leader)</source>
      <translation>{action} (리더)</translation>
    </message>
    <message>
      <source>Kill {node}</source>
      <translation>{node} 강제 종료</translation>
    </message>
    <message>
      <source>Stop {node}</source>
      <translation>{node} 중지</translation>
    </message>
    <message>
      <source>Restart {node}</source>
      <translation>{node} 재시작</translation>
    </message>
    <message>
      <source>Resume {node}</source>
      <translation>{node} 재개</translation>
    </message>
    <message>
      <source>Pause {node}</source>
      <translation>{node} 일시 정지</translation>
    </message>
    <message>
      <source>The sample traffic is starting or stopping.</source>
      <translation>샘플 트래픽을 시작하거나 중지하는 중입니다.</translation>
    </message>
    <message>
      <source>The cluster is still starting.</source>
      <translation>클러스터가 아직 시작 중입니다.</translation>
    </message>
    <message>
      <source>The sample traffic is already running.</source>
      <translation>샘플 트래픽이 이미 실행 중입니다.</translation>
    </message>
    <message>
      <source>action</source>
      <translation>동작</translation>
    </message>
    <message>
      <source>Faults</source>
      <translation>장애</translation>
    </message>
    <message>
      <source>topic</source>
      <translation>토픽</translation>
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
      <source>leader {id}</source>
      <translation>리더 {id}</translation>
    </message>
    <message>
      <source>partition, {leader}</source>
      <translation>파티션, {leader}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/context_menus.py</name>
    <message>
      <source>Records</source>
      <translation>레코드</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>Copy “{name}”</source>
      <translation>“{name}” 복사</translation>
    </message>
    <message>
      <source>Isolate {node} from</source>
      <translation>{node} 격리 대상</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/details.py</name>
    <message>
      <source>Time</source>
      <translation>시각</translation>
    </message>
    <message>
      <source>Change</source>
      <translation>변경</translation>
    </message>
    <message>
      <source>Why</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>Details</source>
      <translation>세부 정보</translation>
    </message>
    <message>
      <source>Events</source>
      <translation>이벤트</translation>
    </message>
    <message>
      <source>No events since the window opened.</source>
      <translation>창을 연 뒤로 이벤트가 없습니다.</translation>
    </message>
    <message>
      <source>Facts</source>
      <translation>정보</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/dialogs/manual.py</name>
    <message>
      <source>KafkaLab manual</source>
      <translation>KafkaLab 설명서</translation>
    </message>
    <message>
      <source>Manual</source>
      <translation>설명서</translation>
    </message>
    <message>
      <source>Contents</source>
      <translation>목차</translation>
    </message>
    <message>
      <source>Back</source>
      <translation>뒤로</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/docks.py</name>
    <message>
      <source>Sidebar</source>
      <translation>사이드바</translation>
    </message>
    <message>
      <source>Inspector</source>
      <translation>상세 정보</translation>
    </message>
    <message>
      <source>Timeline</source>
      <translation>타임라인</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/drops.py</name>
    <message>
      <source>Could not read what was dropped: {error}</source>
      <translation>끌어다 놓은 항목을 읽을 수 없습니다: {error}</translation>
    </message>
    <message>
      <source>KafkaLab cannot use {file}. Dropping is for: {uses}</source>
      <translation>{file} 파일은 사용할 수 없습니다. 끌어다 놓기로 할 수 있는 일: {uses}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/exports.py</name>
    <message>
      <source>Export view as image…</source>
      <translation>보기를 이미지로 내보내기…</translation>
    </message>
    <message>
      <source>Export view as table…</source>
      <translation>보기를 표로 내보내기…</translation>
    </message>
    <message>
      <source>Export timeline…</source>
      <translation>타임라인 내보내기…</translation>
    </message>
    <message>
      <source>Show view as table</source>
      <translation>보기를 표로 표시</translation>
    </message>
    <message>
      <source>The facts of a picture as rows, which a screen reader can read</source>
      <translation>그림의 내용을 화면 낭독기가 읽을 수 있는 행으로 표시합니다</translation>
    </message>
    <message>
      <source>This view is a table already.</source>
      <translation>이 보기는 이미 표입니다.</translation>
    </message>
    <message>
      <source>Saved to {path}</source>
      <translation>{path}에 저장했습니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/fact_row.py</name>
    <message>
      <source>Copy value</source>
      <translation>값 복사</translation>
    </message>
    <message>
      <source>Copy name and value</source>
      <translation>이름과 값 복사</translation>
    </message>
    <message>
      <source>Go to {thing}</source>
      <translation>이동: {thing}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/help.py</name>
    <message>
      <source>Help on the selection</source>
      <translation>선택 항목 도움말</translation>
    </message>
    <message>
      <source>Manual</source>
      <translation>설명서</translation>
    </message>
    <message>
      <source>Open data folder</source>
      <translation>데이터 폴더 열기</translation>
    </message>
    <message>
      <source>The cluster has no data folder.</source>
      <translation>클러스터에 데이터 폴더가 없습니다.</translation>
    </message>
    <message>
      <source>Open log file</source>
      <translation>로그 파일 열기</translation>
    </message>
    <message>
      <source>The log goes to the terminal from which KafkaLab was started.</source>
      <translation>로그는 KafkaLab을 시작한 터미널에 출력됩니다.</translation>
    </message>
    <message>
      <source>About KafkaLab</source>
      <translation>KafkaLab 정보</translation>
    </message>
    <message>
      <source>This copy was installed without the manual.</source>
      <translation>설명서 없이 설치되었습니다.</translation>
    </message>
    <message>
      <source>Cluster</source>
      <translation>클러스터</translation>
    </message>
    <message>
      <source>Settings</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>Log</source>
      <translation>로그</translation>
    </message>
    <message>
      <source>standard error</source>
      <translation>표준 오류</translation>
    </message>
    <message>
      <source>A real Kafka cluster in a window.</source>
      <translation>창 안의 진짜 Kafka 클러스터입니다.</translation>
    </message>
    <message>
      <source>No program can open {path}.</source>
      <translation>{path} 경로를 열 수 있는 프로그램이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/inspector.py</name>
    <message>
      <source>Select a broker, partition, topic, group or client to see its facts and actions.</source>
      <translation>정보와 동작을 보려면 브로커, 파티션, 토픽, 그룹 또는 클라이언트를 선택하세요.</translation>
    </message>
    <message>
      <source>Can a write succeed now?</source>
      <translation>지금 쓰기가 가능합니까?</translation>
    </message>
    <message>
      <source>Facts</source>
      <translation>정보</translation>
    </message>
    <message>
      <source>{thing} has left, or has joined a group.</source>
      <translation>{thing}: 연결을 끊었거나 그룹에 참여했습니다.</translation>
    </message>
    <message>
      <source>{thing} no longer exists.</source>
      <translation>{thing} 항목이 더 이상 없습니다.</translation>
    </message>
    <message>
      <source>Copy all facts</source>
      <translation>모든 정보 복사</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/layouts.py</name>
    <message>
      <source>Layout</source>
      <translation>레이아웃</translation>
    </message>
    <message>
      <source>Reset layout</source>
      <translation>레이아웃 재설정</translation>
    </message>
    <message>
      <source>Restores the original docks</source>
      <translation>패널을 원래대로 되돌립니다</translation>
    </message>
    <message>
      <source>Layout: browse</source>
      <translation>레이아웃: 탐색</translation>
    </message>
    <message>
      <source>Hides the timeline, so that tables show more rows</source>
      <translation>타임라인을 숨겨 표에 더 많은 행을 표시합니다</translation>
    </message>
    <message>
      <source>Layout: debug</source>
      <translation>레이아웃: 디버그</translation>
    </message>
    <message>
      <source>Gives the timeline more room</source>
      <translation>타임라인을 넓힙니다</translation>
    </message>
    <message>
      <source>Layout: present</source>
      <translation>레이아웃: 발표</translation>
    </message>
    <message>
      <source>Shows only the stage</source>
      <translation>스테이지만 표시합니다</translation>
    </message>
    <message>
      <source>Save layout as…</source>
      <translation>레이아웃을 다른 이름으로 저장…</translation>
    </message>
    <message>
      <source>Save layout</source>
      <translation>레이아웃 저장</translation>
    </message>
    <message>
      <source>Delete layout</source>
      <translation>레이아웃 삭제</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/menus.py</name>
    <message>
      <source>File</source>
      <translation>파일</translation>
    </message>
    <message>
      <source>Edit</source>
      <translation>편집</translation>
    </message>
    <message>
      <source>View</source>
      <translation>보기</translation>
    </message>
    <message>
      <source>Cluster</source>
      <translation>클러스터</translation>
    </message>
    <message>
      <source>Faults</source>
      <translation>장애</translation>
    </message>
    <message>
      <source>Help</source>
      <translation>도움말</translation>
    </message>
    <message>
      <source>Go to</source>
      <translation>이동</translation>
    </message>
    <message>
      <source>Theme</source>
      <translation>테마</translation>
    </message>
    <message>
      <source>Example programs</source>
      <translation>예제 프로그램</translation>
    </message>
    <message>
      <source>Menu bar</source>
      <translation>메뉴 모음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/navigation.py</name>
    <message>
      <source>Back</source>
      <translation>뒤로</translation>
    </message>
    <message>
      <source>There is no earlier selection.</source>
      <translation>이전 선택이 없습니다.</translation>
    </message>
    <message>
      <source>Forward</source>
      <translation>앞으로</translation>
    </message>
    <message>
      <source>There is no later selection.</source>
      <translation>다음 선택이 없습니다.</translation>
    </message>
    <message>
      <source>Cluster health</source>
      <translation>클러스터 상태</translation>
    </message>
    <message>
      <source>Next tab of the page</source>
      <translation>페이지의 다음 탭</translation>
    </message>
    <message>
      <source>Previous tab of the page</source>
      <translation>페이지의 이전 탭</translation>
    </message>
    <message>
      <source>Next pane</source>
      <translation>다음 영역</translation>
    </message>
    <message>
      <source>Previous pane</source>
      <translation>이전 영역</translation>
    </message>
    <message>
      <source>Find</source>
      <translation>찾기</translation>
    </message>
    <message>
      <source>Goes to the filter of the current pane</source>
      <translation>현재 영역의 필터로 이동합니다</translation>
    </message>
    <message>
      <source>Show node</source>
      <translation>노드 보기</translation>
    </message>
    <message>
      <source>Show topic</source>
      <translation>토픽 보기</translation>
    </message>
    <message>
      <source>Show group</source>
      <translation>그룹 보기</translation>
    </message>
    <message>
      <source>Show transactions</source>
      <translation>트랜잭션 보기</translation>
    </message>
    <message>
      <source>Show client</source>
      <translation>클라이언트 보기</translation>
    </message>
    <message>
      <source>Open</source>
      <translation>열기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/page_head.py</name>
    <message>
      <source>More actions</source>
      <translation>더 많은 작업</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/palette.py</name>
    <message>
      <source>Command palette</source>
      <translation>명령 팔레트</translation>
    </message>
    <message>
      <source>Run a command, or go to a broker, topic, partition, group or client</source>
      <translation>명령 실행 또는 브로커, 토픽, 파티션, 그룹, 클라이언트로 이동</translation>
    </message>
    <message>
      <source>Command, or name of a thing</source>
      <translation>명령 또는 항목 이름</translation>
    </message>
    <message>
      <source>Matches</source>
      <translation>일치 항목</translation>
    </message>
    <message>
      <source>No matches</source>
      <translation>일치 항목 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/preferences.py</name>
    <message>
      <source>Action</source>
      <translation>동작</translation>
    </message>
    <message>
      <source>Keys</source>
      <comment>of the keyboard</comment>
      <translation>단축키</translation>
    </message>
    <message>
      <source>Menu</source>
      <translation>메뉴</translation>
    </message>
    <message>
      <source>Keyboard shortcuts</source>
      <translation>키보드 단축키</translation>
    </message>
    <message>
      <source>New keys</source>
      <translation>새 단축키</translation>
    </message>
    <message>
      <source>Assign</source>
      <translation>할당</translation>
    </message>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>Default</source>
      <translation>기본값</translation>
    </message>
    <message>
      <source>Select an action, press its new keys in the field, then choose Assign.</source>
      <translation>동작을 선택하고 입력란에서 새 단축키를 누른 다음 할당을 선택하세요.</translation>
    </message>
    <message>
      <source>✕ These keys are needed for typing. Add Ctrl or Alt, or use a function key.</source>
      <translation>✕ 입력에 필요한 키입니다. Ctrl 또는 Alt를 함께 누르거나 기능 키를 사용하세요.</translation>
    </message>
    <message>
      <source>▲ “{action}” has these keys, and will lose them.</source>
      <translation>▲ “{action}” 동작의 단축키이며, 할당하면 그 동작에서 해제됩니다.</translation>
    </message>
    <message>
      <source>Preferences</source>
      <translation>환경 설정</translation>
    </message>
    <message>
      <source>Appearance</source>
      <translation>모양</translation>
    </message>
    <message>
      <source>Restore defaults</source>
      <translation>기본값 복원</translation>
    </message>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>Language</source>
      <translation>언어</translation>
    </message>
    <message>
      <source>Scale</source>
      <translation>배율</translation>
    </message>
    <message>
      <source>Theme</source>
      <translation>테마</translation>
    </message>
    <message>
      <source>Reduce motion</source>
      <translation>움직임 줄이기</translation>
    </message>
    <message>
      <source>Language and scale take effect at the next start.</source>
      <translation>언어와 배율은 다음에 시작할 때 적용됩니다.</translation>
    </message>
    <message>
      <source>Saved in</source>
      <translation>저장 위치</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/sample_traffic.py</name>
    <message>
      <source>Sample traffic…</source>
      <translation>샘플 트래픽…</translation>
    </message>
    <message>
      <source>Sets the rate and acks of the producer</source>
      <translation>프로듀서의 속도와 acks를 설정합니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/showing.py</name>
    <message>
      <source>Inspector</source>
      <translation>상세 정보</translation>
    </message>
    <message>
      <source>The facts of what is selected</source>
      <translation>선택한 항목의 정보</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/sidebar.py</name>
    <message>
      <source>Sidebar</source>
      <translation>사이드바</translation>
    </message>
    <message>
      <source>Matches names of topics, partitions, groups and clients: orders, orders-12, billing</source>
      <translation>토픽, 파티션, 그룹, 클라이언트의 이름을 찾습니다: orders, orders-12, billing</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/stage.py</name>
    <message>
      <source>Tabs</source>
      <translation>탭</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/table_panel.py</name>
    <message numerus="yes">
      <source>{n} rows</source>
      <translation>
        <numerusform>{n}행</numerusform>
      </translation>
    </message>
    <message>
      <source>{shown} of {total} shown</source>
      <translation>{total}개 중 {shown}개 표시</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/time_strip.py</name>
    <message>
      <source>Events that arrived faster than the window could take them. Rates and offsets are never dropped.</source>
      <translation>창이 처리할 수 있는 것보다 빨리 도착한 이벤트입니다. 속도와 오프셋은 누락되지 않습니다.</translation>
    </message>
    <message>
      <source>Frames per second while something moves, and the 99th percentile of the time that a frame takes.</source>
      <translation>움직임이 있을 때의 초당 프레임 수와 프레임 시간의 99번째 백분위수입니다.</translation>
    </message>
    <message>
      <source>Cancel</source>
      <translation>취소</translation>
    </message>
    <message>
      <source>Timeline</source>
      <translation>타임라인</translation>
    </message>
    <message numerus="yes">
      <source>{n} events dropped</source>
      <translation>
        <numerusform>누락된 이벤트 {n}개</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/timeline.py</name>
    <message>
      <source>Timeline</source>
      <translation>타임라인</translation>
    </message>
    <message>
      <source>Shows rows with all these words; !word hides rows</source>
      <translation>모든 단어가 들어 있는 행을 표시합니다. !단어는 행을 숨깁니다</translation>
    </message>
    <message>
      <source>Follow</source>
      <translation>따라가기</translation>
    </message>
    <message>
      <source>Keeps the newest row in view. Scrolling up turns it off.</source>
      <translation>최신 행을 계속 보여 줍니다. 위로 스크롤하면 꺼집니다.</translation>
    </message>
    <message>
      <source>Follow the newest row</source>
      <translation>최신 행 따라가기</translation>
    </message>
    <message>
      <source>Events appear here with their causes: elections, fencing, rebalances, kills.</source>
      <translation>선출, 펜싱, 리밸런스, 강제 종료 같은 이벤트가 원인과 함께 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>{shown} of {total}</source>
      <translation>{total}개 중 {shown}개</translation>
    </message>
    <message>
      <source>None of {count} events matches “{text}”.</source>
      <translation>이벤트 {count}개 중 “{text}” 필터에 맞는 것이 없습니다.</translation>
    </message>
    <message>
      <source>Go to {thing}</source>
      <translation>이동: {thing}</translation>
    </message>
    <message>
      <source>Show only {thing}</source>
      <translation>{thing}만 표시</translation>
    </message>
    <message>
      <source>Show only events of this kind</source>
      <translation>이 종류의 이벤트만 표시</translation>
    </message>
    <message>
      <source>Hide events of this kind</source>
      <translation>이 종류의 이벤트 숨기기</translation>
    </message>
    <message>
      <source>Clear filter</source>
      <translation>필터 지우기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/top_bar.py</name>
    <message>
      <source>Starting</source>
      <translation>시작 중</translation>
    </message>
    <message>
      <source>Cluster: {health}</source>
      <translation>클러스터: {health}</translation>
    </message>
    <message>
      <source>{health}. Click to see the cause.</source>
      <translation>{health}. 원인을 보려면 클릭하세요.</translation>
    </message>
    <message>
      <source>starting…</source>
      <translation>시작 중…</translation>
    </message>
    <message>
      <source>Bootstrap address {address}: copy</source>
      <translation>부트스트랩 주소 {address}: 복사</translation>
    </message>
    <message>
      <source>Bootstrap address: not known yet</source>
      <translation>부트스트랩 주소: 아직 알 수 없음</translation>
    </message>
    <message>
      <source>Click to copy</source>
      <translation>클릭하여 복사</translation>
    </message>
    <message>
      <source>The bootstrap address appears here when the brokers have started.</source>
      <translation>브로커가 시작되면 부트스트랩 주소가 여기에 표시됩니다.</translation>
    </message>
    <message>
      <source>Connect a client</source>
      <translation>클라이언트 연결</translation>
    </message>
    <message>
      <source>Addresses for clients on this machine, in containers and elsewhere</source>
      <translation>이 컴퓨터, 컨테이너, 다른 곳의 클라이언트용 주소</translation>
    </message>
    <message>
      <source>▲ open to other machines</source>
      <translation>▲ 다른 컴퓨터에 열려 있음</translation>
    </message>
    <message>
      <source>Find a thing or a command</source>
      <translation>항목 또는 명령 찾기</translation>
    </message>
    <message>
      <source>Run a command, or go to a thing, by part of its name</source>
      <translation>이름 일부로 명령을 실행하거나 항목으로 이동합니다</translation>
    </message>
    <message>
      <source>Command palette</source>
      <translation>명령 팔레트</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/window_actions.py</name>
    <message>
      <source>Quit</source>
      <translation>종료</translation>
    </message>
    <message>
      <source>Preferences…</source>
      <translation>환경 설정…</translation>
    </message>
    <message>
      <source>Keyboard shortcuts</source>
      <translation>키보드 단축키</translation>
    </message>
    <message>
      <source>Copies the selected row, or the facts about the selected thing</source>
      <translation>선택한 행 또는 선택한 항목의 정보를 복사합니다</translation>
    </message>
    <message>
      <source>Copy</source>
      <translation>복사</translation>
    </message>
    <message>
      <source>Full screen</source>
      <translation>전체 화면</translation>
    </message>
    <message>
      <source>The previous step is still in progress.</source>
      <translation>이전 단계가 아직 진행 중입니다.</translation>
    </message>
    <message>
      <source>Undo</source>
      <translation>실행 취소</translation>
    </message>
    <message>
      <source>Undo: {change}</source>
      <translation>실행 취소: {change}</translation>
    </message>
    <message>
      <source>There is nothing to undo.</source>
      <translation>실행 취소할 것이 없습니다.</translation>
    </message>
    <message>
      <source>Redo</source>
      <translation>다시 실행</translation>
    </message>
    <message>
      <source>Redo: {change}</source>
      <translation>다시 실행: {change}</translation>
    </message>
    <message>
      <source>There is nothing to redo.</source>
      <translation>다시 실행할 것이 없습니다.</translation>
    </message>
    <message>
      <source>Shows arrowheads instead of moving dots; changes are instant</source>
      <translation>움직이는 점 대신 화살표를 표시하고 변화를 즉시 반영합니다</translation>
    </message>
    <message>
      <source>Reduce motion</source>
      <translation>움직임 줄이기</translation>
    </message>
    <message>
      <source>Theme: {name}</source>
      <translation>테마: {name}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/theme/style.py</name>
    <message>
      <source>System</source>
      <translation>시스템</translation>
    </message>
    <message>
      <source>Light</source>
      <translation>밝게</translation>
    </message>
    <message>
      <source>Dark</source>
      <translation>어둡게</translation>
    </message>
    <message>
      <source>High contrast, light</source>
      <translation>고대비, 밝게</translation>
    </message>
    <message>
      <source>High contrast, dark</source>
      <translation>고대비, 어둡게</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/basic.py</name>
    <message>
      <source>Copy</source>
      <translation>복사</translation>
    </message>
    <message>
      <source>Copy details</source>
      <translation>세부 정보 복사</translation>
    </message>
    <message>
      <source>Dismiss</source>
      <translation>닫기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/filter_field.py</name>
    <message>
      <source>Filter…</source>
      <translation>필터…</translation>
    </message>
    <message>
      <source>Filter: {table}</source>
      <translation>필터: {table}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/row_table.py</name>
    <message>
      <source>Shows rows with all these words. Also: !word, column:part, column=text, column!=text, column&gt;1.5k</source>
      <translation>모든 단어가 들어 있는 행을 표시합니다. 그 밖에: !단어, 열:일부, 열=텍스트, 열!=텍스트, 열&gt;1.5k</translation>
    </message>
    <message>
      <source>Clear filter</source>
      <translation>필터 지우기</translation>
    </message>
    <message>
      <source>Columns</source>
      <translation>열</translation>
    </message>
    <message>
      <source>Sort ascending</source>
      <translation>오름차순 정렬</translation>
    </message>
    <message>
      <source>Sort descending</source>
      <translation>내림차순 정렬</translation>
    </message>
    <message>
      <source>Fit columns to their content</source>
      <translation>열 너비를 내용에 맞추기</translation>
    </message>
    <message>
      <source>Reset columns</source>
      <translation>열 재설정</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/saving.py</name>
    <message>
      <source>Export</source>
      <translation>내보내기</translation>
    </message>
    <message>
      <source>{path} exists already. Replace it?</source>
      <translation>{path} 파일이 이미 있습니다. 바꾸시겠습니까?</translation>
    </message>
    <message>
      <source>Replace</source>
      <translation>바꾸기</translation>
    </message>
    <message>
      <source>Cancel</source>
      <translation>취소</translation>
    </message>
    <message>
      <source>Could not write {path}.
{error}
Choose another folder, or free some disk space.</source>
      <translation>{path} 파일을 쓸 수 없습니다.
{error}
다른 폴더를 선택하거나 디스크 공간을 확보하세요.</translation>
    </message>
    <message>
      <source>Reading the rows…</source>
      <translation>행을 읽는 중…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/table_menu.py</name>
    <message>
      <source>Copy table as</source>
      <translation>표 복사</translation>
    </message>
    <message>
      <source>Copy cell</source>
      <translation>셀 복사</translation>
    </message>
    <message>
      <source>Copy row as</source>
      <translation>행 복사</translation>
    </message>
    <message>
      <source>Text</source>
      <translation>텍스트</translation>
    </message>
    <message>
      <source>Export table…</source>
      <translation>표 내보내기…</translation>
    </message>
    <message>
      <source>Open row in a window</source>
      <translation>행을 새 창에서 열기</translation>
    </message>
    <message>
      <source>Show only rows with this value</source>
      <translation>이 값이 있는 행만 표시</translation>
    </message>
    <message>
      <source>Hide rows with this value</source>
      <translation>이 값이 있는 행 숨기기</translation>
    </message>
  </context>
</TS>

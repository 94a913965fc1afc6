<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/app/hosts.py</name>
    <message>
      <source>The window is closing.</source>
      <translation>창을 닫는 중입니다.</translation>
    </message>
    <message>
      <source>The cluster runs already.</source>
      <translation>클러스터가 이미 실행 중입니다.</translation>
    </message>
    <message>
      <source>The cluster is not running.</source>
      <translation>클러스터가 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>The cluster is not attached.</source>
      <translation>클러스터에 연결되어 있지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/app/own_session.py</name>
    <message>
      <source>Start the cluster</source>
      <translation>클러스터 시작</translation>
    </message>
    <message>
      <source>Start on port {port}</source>
      <translation>포트 {port}에서 시작</translation>
    </message>
    <message>
      <source>Try again</source>
      <translation>다시 시도</translation>
    </message>
    <message>
      <source>Start again</source>
      <translation>다시 시작</translation>
    </message>
    <message>
      <source>{reason} Its nodes are gone with it.</source>
      <translation>{reason} 노드도 함께 종료되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/app/second_start.py</name>
    <message>
      <source>A folder for another cluster</source>
      <translation>다른 클러스터에 사용할 폴더</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/app/session.py</name>
    <message>
      <source>unnamed client</source>
      <translation>이름 없는 클라이언트</translation>
    </message>
    <message>
      <source>Copying {name}…</source>
      <translation>{name} 복사 중…</translation>
    </message>
    <message>
      <source>The cluster was not copied: {reason}</source>
      <translation>클러스터를 복사하지 못했습니다: {reason}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/attached/host.py</name>
    <message>
      <source>No broker is running.</source>
      <translation>실행 중인 브로커가 없습니다.</translation>
    </message>
    <message>
      <source>The cluster answers, but its brokers cannot be reached at their advertised.listeners. {reason}</source>
      <translation>클러스터는 응답하지만 advertised.listeners의 주소로 브로커에 연결할 수 없습니다. {reason}</translation>
    </message>
    <message>
      <source>This cluster is attached read-only.</source>
      <translation>이 클러스터는 읽기 전용으로 연결되어 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/attached/sightings.py</name>
    <message>
      <source>It has replicas, but the cluster does not list it as in service.</source>
      <translation>복제본은 있지만 서비스 중인 브로커 목록에 없습니다.</translation>
    </message>
    <message>
      <source>The active controller does not hear from it.</source>
      <translation>활성 컨트롤러가 이 노드의 요청을 받지 못하고 있습니다.</translation>
    </message>
    <message>
      <source>No active controller answers.</source>
      <translation>응답하는 활성 컨트롤러가 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/broker_removal.py</name>
    <message>
      <source>Node {node} is a controller, and cannot be removed as a broker.</source>
      <translation>노드 {node}은(는) 컨트롤러이므로 브로커로서 제거할 수 없습니다.</translation>
    </message>
    <message>
      <source>It is the only broker. Add another one first.</source>
      <translation>유일한 브로커입니다. 먼저 다른 브로커를 추가하세요.</translation>
    </message>
    <message>
      <source>{setting} is {value}, so topics could not be created with fewer brokers. Add a broker first.</source>
      <translation>{setting} 값이 {value}이므로 브로커가 줄면 토픽을 생성할 수 없습니다. 먼저 브로커를 추가하세요.</translation>
    </message>
    <message>
      <source>The quorum has no leader.</source>
      <translation>쿼럼에 리더가 없습니다.</translation>
    </message>
    <message>
      <source>Replicas are still moving away from broker {node} ({count} left). Remove it again when they have moved.</source>
      <translation>브로커 {node}의 복제본이 아직 이동 중입니다({count}개 남음). 이동이 끝나면 다시 제거하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/evacuation.py</name>
    <message>
      <source>No running broker has all records of {partition}. Restart its brokers first, or delete the topic.</source>
      <translation>실행 중인 브로커 중 {partition}의 레코드를 모두 가진 것이 없습니다. 해당 브로커를 재시작하거나 토픽을 삭제하세요.</translation>
    </message>
    <message>
      <source>No other broker in service can take the replica of {partition}. Add or restart a broker first.</source>
      <translation>{partition}의 복제본을 받을 수 있는 다른 브로커가 없습니다. 먼저 브로커를 추가하거나 재시작하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/host.py</name>
    <message>
      <source>Broker {node} was started, but is not in service yet. It needs a quorum with a leader.</source>
      <translation>브로커 {node}을(를) 시작했지만 아직 서비스 중이 아닙니다. 리더가 있는 쿼럼이 필요합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/saved/folders.py</name>
    <message>
      <source>{path} is a link. Move its files into the cluster's folder first.</source>
      <translation>{path} 경로는 링크입니다. 먼저 파일을 클러스터 폴더로 옮기세요.</translation>
    </message>
    <message>
      <source>Apache Kafka wrote {folder}. KafkaLab neither copies nor deletes it.</source>
      <translation>{folder} 폴더는 Apache Kafka가 기록했습니다. KafkaLab은 이를 복사하거나 삭제하지 않습니다.</translation>
    </message>
    <message>
      <source>The cluster in {folder} is in use by process {pid}. Stop it first.</source>
      <translation>{folder}의 클러스터를 프로세스 {pid}이(가) 사용 중입니다. 먼저 중지하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/saved/library.py</name>
    <message>
      <source>{path} is not a saved cluster: {reason}. Correct or delete it.</source>
      <translation>{path} 파일은 저장된 클러스터가 아닙니다: {reason}. 수정하거나 삭제하세요.</translation>
    </message>
    <message>
      <source>Enter a name.</source>
      <translation>이름을 입력하세요.</translation>
    </message>
    <message>
      <source>A name has at most {count} characters.</source>
      <translation>이름은 최대 {count}자입니다.</translation>
    </message>
    <message>
      <source>Another cluster is called {name}.</source>
      <translation>이름이 {name}인 클러스터가 이미 있습니다.</translation>
    </message>
    <message>
      <source>Enter the address of a broker, such as localhost:9092.</source>
      <translation>localhost:9092와 같은 브로커 주소를 입력하세요.</translation>
    </message>
    <message>
      <source>A listener with TLS or SASL needs a file of client properties.</source>
      <translation>TLS나 SASL을 사용하는 리스너에는 클라이언트 설정 파일이 필요합니다.</translation>
    </message>
    <message>
      <source>{folder} contains no cluster. Choose a folder with cluster.json, or a log directory of Apache Kafka.</source>
      <translation>{folder}에 클러스터가 없습니다. cluster.json이 있는 폴더나 Apache Kafka의 로그 디렉터리를 선택하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/cluster/saved/presets.py</name>
    <message>
      <source>Learn</source>
      <translation>학습용</translation>
    </message>
    <message>
      <source>Short timeouts and small segments: failovers, retention and compaction take seconds.</source>
      <translation>짧은 제한 시간과 작은 세그먼트로 장애 조치, 보존, 컴팩션이 몇 초 만에 일어납니다.</translation>
    </message>
    <message>
      <source>Kafka's defaults</source>
      <translation>Kafka 기본값</translation>
    </message>
    <message>
      <source>Three brokers and three controllers, with every setting as in Apache Kafka.</source>
      <translation>브로커 3개와 컨트롤러 3개이며 모든 설정이 Apache Kafka와 같습니다.</translation>
    </message>
    <message>
      <source>One node</source>
      <translation>단일 노드</translation>
    </message>
    <message>
      <source>Broker and controller in one. The lightest cluster to develop against.</source>
      <translation>브로커와 컨트롤러가 하나입니다. 개발용으로 가장 가볍습니다.</translation>
    </message>
    <message>
      <source>Secure</source>
      <translation>보안</translation>
    </message>
    <message>
      <source>TLS, users and ACLs. Certificates and passwords are made for you.</source>
      <translation>TLS, 사용자, ACL을 사용합니다. 인증서와 비밀번호는 자동으로 생성됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/bridge/saved_clusters.py</name>
    <message>
      <source>That is the cluster of this window, which would stop. Enter the address of another one.</source>
      <translation>이 창의 클러스터이므로 연결하면 중지됩니다. 다른 클러스터의 주소를 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/attached.py</name>
    <message>
      <source>A client does not learn when and why leaders change. The timeline lists the changes that it sees.</source>
      <translation>클라이언트는 리더가 언제, 왜 바뀌는지 알 수 없습니다. 관찰된 변경은 타임라인에 표시됩니다.</translation>
    </message>
    <message>
      <source>Brokers do not tell a client about other clients. The members of consumer groups are under Groups.</source>
      <translation>브로커는 클라이언트에게 다른 클라이언트의 정보를 알려 주지 않습니다. 컨슈머 그룹의 멤버는 그룹 보기에 있습니다.</translation>
    </message>
    <message>
      <source>The sample traffic runs only in KafkaLab's own clusters.</source>
      <translation>샘플 트래픽은 KafkaLab 자체 클러스터에서만 실행됩니다.</translation>
    </message>
    <message>
      <source>Clients use the address in the top bar. Other listeners of this cluster are unknown.</source>
      <translation>클라이언트는 상단 표시줄의 주소를 사용합니다. 이 클러스터의 다른 리스너는 알 수 없습니다.</translation>
    </message>
    <message>
      <source>No connection. {reason} KafkaLab keeps trying.</source>
      <translation>연결되지 않았습니다. {reason} 연결을 계속 시도합니다.</translation>
    </message>
    <message>
      <source>The connection is lost, and all figures are those of {time}. {reason} KafkaLab keeps trying.</source>
      <translation>연결이 끊겼으며 모든 수치는 {time} 기준입니다. {reason} 연결을 계속 시도합니다.</translation>
    </message>
    <message>
      <source>Not available for an attached cluster.</source>
      <translation>외부 클러스터에서는 사용할 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/columns.py</name>
    <message>
      <source>attached, read-only</source>
      <translation>외부, 읽기 전용</translation>
    </message>
    <message>
      <source>attached</source>
      <translation>외부</translation>
    </message>
    <message>
      <source>folder of Apache Kafka</source>
      <translation>Apache Kafka 폴더</translation>
    </message>
    <message>
      <source>local</source>
      <translation>로컬</translation>
    </message>
    <message>
      <source>in this window</source>
      <translation>이 창에 열림</translation>
    </message>
    <message>
      <source>in use elsewhere</source>
      <translation>다른 곳에서 사용 중</translation>
    </message>
    <message>
      <source>cannot be read</source>
      <translation>읽을 수 없음</translation>
    </message>
    <message>
      <source>folder is missing</source>
      <translation>폴더 없음</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>Kind</source>
      <translation>종류</translation>
    </message>
    <message>
      <source>Opened</source>
      <translation>최근 사용</translation>
    </message>
    <message>
      <source>Brokers</source>
      <translation>브로커</translation>
    </message>
    <message>
      <source>Size</source>
      <translation>크기</translation>
    </message>
    <message>
      <source>Folder or address</source>
      <translation>폴더 또는 주소</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/feature.py</name>
    <message>
      <source>The quorum has no leader.</source>
      <translation>쿼럼에 리더가 없습니다.</translation>
    </message>
    <message>
      <source>Select a broker first.</source>
      <translation>먼저 브로커를 선택하세요.</translation>
    </message>
    <message>
      <source>Node {node} is a controller, and cannot be removed as a broker.</source>
      <translation>노드 {node}은(는) 컨트롤러이므로 브로커로서 제거할 수 없습니다.</translation>
    </message>
    <message>
      <source>It is the only broker. Add another one first.</source>
      <translation>유일한 브로커입니다. 먼저 다른 브로커를 추가하세요.</translation>
    </message>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>Add broker</source>
      <translation>브로커 추가</translation>
    </message>
    <message>
      <source>Remove broker…</source>
      <translation>브로커 제거…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/forms.py</name>
    <message>
      <source>New cluster</source>
      <translation>새 클러스터</translation>
    </message>
    <message>
      <source>Create and open</source>
      <translation>생성 후 열기</translation>
    </message>
    <message>
      <source>Name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>Preset</source>
      <translation>프리셋</translation>
    </message>
    <message>
      <source>Brokers</source>
      <translation>브로커</translation>
    </message>
    <message>
      <source>Controllers</source>
      <translation>컨트롤러</translation>
    </message>
    <message>
      <source>Port of broker 1</source>
      <translation>브로커 1의 포트</translation>
    </message>
    <message>
      <source>any free port</source>
      <translation>임의의 빈 포트</translation>
    </message>
    <message>
      <source>The other brokers take the next ports. 0 takes any free ports.</source>
      <translation>나머지 브로커는 그다음 포트를 사용합니다. 0이면 임의의 빈 포트를 사용합니다.</translation>
    </message>
    <message>
      <source>Secure: TLS, users and ACLs</source>
      <translation>보안: TLS, 사용자, ACL</translation>
    </message>
    <message>
      <source>Edit attached cluster</source>
      <translation>외부 클러스터 편집</translation>
    </message>
    <message>
      <source>Save</source>
      <translation>저장</translation>
    </message>
    <message>
      <source>Attach to a cluster</source>
      <translation>외부 클러스터에 연결</translation>
    </message>
    <message>
      <source>Attach</source>
      <translation>연결</translation>
    </message>
    <message>
      <source>Bootstrap servers</source>
      <translation>부트스트랩 서버</translation>
    </message>
    <message>
      <source>the address</source>
      <translation>주소와 같음</translation>
    </message>
    <message>
      <source>Client properties</source>
      <translation>클라이언트 설정 파일</translation>
    </message>
    <message>
      <source>only for TLS or SASL</source>
      <translation>TLS 또는 SASL에만 필요</translation>
    </message>
    <message>
      <source>The file that Kafka's tools take with --command-config. KafkaLab keeps only its path.</source>
      <translation>Kafka 도구의 --command-config에 지정하는 파일입니다. KafkaLab은 경로만 저장합니다.</translation>
    </message>
    <message>
      <source>Read-only: change nothing in this cluster</source>
      <translation>읽기 전용: 이 클러스터를 변경하지 않음</translation>
    </message>
    <message>
      <source>KafkaLab connects as a client. It creates and writes nothing unless you ask it to.</source>
      <translation>KafkaLab은 클라이언트로 연결합니다. 요청하지 않으면 아무것도 생성하거나 쓰지 않습니다.</translation>
    </message>
    <message>
      <source>Connecting to {address}…</source>
      <translation>{address}에 연결 중…</translation>
    </message>
    <message>
      <source>Rename cluster</source>
      <translation>클러스터 이름 바꾸기</translation>
    </message>
    <message>
      <source>Rename</source>
      <translation>이름 바꾸기</translation>
    </message>
    <message>
      <source>Its folder stays where it is.</source>
      <translation>폴더는 그대로 유지됩니다.</translation>
    </message>
    <message>
      <source>Duplicate cluster</source>
      <translation>클러스터 사본 만들기</translation>
    </message>
    <message>
      <source>Duplicate</source>
      <translation>사본 만들기</translation>
    </message>
    <message>
      <source>Name of the copy</source>
      <translation>사본 이름</translation>
    </message>
    <message>
      <source>The cluster is stopped and copied with all its records. Then the copy opens.</source>
      <translation>클러스터를 중지하고 모든 레코드와 함께 복사한 뒤 사본을 엽니다.</translation>
    </message>
    <message>
      <source>Only the address is copied.</source>
      <translation>주소만 복사됩니다.</translation>
    </message>
    <message>
      <source>The copy has all topics, records and groups.</source>
      <translation>사본에는 모든 토픽, 레코드, 그룹이 포함됩니다.</translation>
    </message>
    <message>
      <source>{done} of {total} copied</source>
      <translation>{total} 중 {done} 복사됨</translation>
    </message>
    <message>
      <source>Delete cluster</source>
      <translation>클러스터 삭제</translation>
    </message>
    <message>
      <source>Delete</source>
      <translation>삭제</translation>
    </message>
    <message>
      <source>Delete {name}?</source>
      <translation>{name} 클러스터를 삭제할까요?</translation>
    </message>
    <message>
      <source>Also delete its topics and records ({size}) for good</source>
      <translation>토픽과 레코드({size})도 영구 삭제</translation>
    </message>
    <message>
      <source>The default cluster stays in the list, and starts empty next time.</source>
      <translation>기본 클러스터는 목록에 남으며 다음에는 빈 상태로 시작합니다.</translation>
    </message>
    <message>
      <source>Files in the folder that the cluster did not write are kept.</source>
      <translation>폴더 안에서 클러스터가 기록하지 않은 파일은 유지됩니다.</translation>
    </message>
    <message>
      <source>Only its entry in this list is deleted.</source>
      <translation>이 목록의 항목만 삭제됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/remove_broker.py</name>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>Replace by a new broker</source>
      <translation>새 브로커로 교체</translation>
    </message>
    <message>
      <source>Remove {node}</source>
      <translation>{node} 제거</translation>
    </message>
    <message>
      <source>Replicas to move</source>
      <translation>이동할 복제본</translation>
    </message>
    <message>
      <source>Replace {node}</source>
      <translation>{node} 교체</translation>
    </message>
    <message>
      <source>Topic {topic} has a replica on every broker, so another broker must take this one's place.</source>
      <translation>{topic} 토픽의 복제본이 모든 브로커에 있으므로 이 브로커를 대신할 새 브로커가 필요합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/start_page.py</name>
    <message>
      <source>Clusters</source>
      <translation>클러스터 목록</translation>
    </message>
    <message>
      <source>Saved clusters</source>
      <translation>저장된 클러스터</translation>
    </message>
    <message>
      <source>Any Kafka cluster by its address: records, topics, groups and lag.</source>
      <translation>주소로 Kafka 클러스터에 연결해 레코드, 토픽, 그룹, 랙을 봅니다.</translation>
    </message>
    <message>
      <source>Attach to a cluster</source>
      <translation>외부 클러스터에 연결</translation>
    </message>
    <message>
      <source>New cluster</source>
      <translation>새 클러스터</translation>
    </message>
    <message>
      <source>Duplicate…</source>
      <translation>사본 만들기…</translation>
    </message>
    <message>
      <source>Rename…</source>
      <translation>이름 바꾸기…</translation>
    </message>
    <message>
      <source>Delete…</source>
      <translation>삭제…</translation>
    </message>
    <message>
      <source>Open a folder…</source>
      <translation>폴더 열기…</translation>
    </message>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>Open cluster</source>
      <translation>클러스터 열기</translation>
    </message>
    <message>
      <source>Opening a cluster closes the one in this window. Its records are kept.</source>
      <translation>클러스터를 열면 이 창의 클러스터는 닫힙니다. 레코드는 유지됩니다.</translation>
    </message>
    <message>
      <source>Select a cluster first.</source>
      <translation>먼저 클러스터를 선택하세요.</translation>
    </message>
    <message>
      <source>Another process uses this cluster. Stop it there first.</source>
      <translation>다른 프로세스가 이 클러스터를 사용 중입니다. 먼저 그쪽에서 중지하세요.</translation>
    </message>
    <message>
      <source>Only the intact folder of a KafkaLab cluster can be copied.</source>
      <translation>손상되지 않은 KafkaLab 클러스터 폴더만 복사할 수 있습니다.</translation>
    </message>
    <message>
      <source>This cluster is open. Open another one first.</source>
      <translation>이 클러스터는 열려 있습니다. 먼저 다른 클러스터를 여세요.</translation>
    </message>
    <message>
      <source>Edit…</source>
      <translation>편집…</translation>
    </message>
    <message>
      <source>The folder of a cluster</source>
      <translation>클러스터 폴더</translation>
    </message>
    <message>
      <source>{folder} has no cluster any more. Connect its disk, or delete the entry.</source>
      <translation>{folder}에 더 이상 클러스터가 없습니다. 디스크를 연결하거나 항목을 삭제하세요.</translation>
    </message>
    <message>
      <source>{folder} stays, because it contains files that the cluster did not write.</source>
      <translation>{folder} 폴더는 클러스터가 기록하지 않은 파일이 있어 남겨 두었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/switching.py</name>
    <message>
      <source>{name} (read-only)</source>
      <translation>{name} (읽기 전용)</translation>
    </message>
    <message>
      <source>Clusters; {name} is open</source>
      <translation>클러스터 목록, {name} 열림</translation>
    </message>
    <message>
      <source>Opens, creates and attaches clusters</source>
      <translation>클러스터를 열거나 생성하거나 연결합니다</translation>
    </message>
    <message>
      <source>Clusters…</source>
      <translation>클러스터 목록…</translation>
    </message>
    <message>
      <source>New cluster…</source>
      <translation>새 클러스터…</translation>
    </message>
    <message>
      <source>Attach to a cluster…</source>
      <translation>외부 클러스터에 연결…</translation>
    </message>
    <message>
      <source>Open as a cluster</source>
      <translation>클러스터로 열기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/map/broker_cards.py</name>
    <message numerus="yes">
      <source>and {n} more topics</source>
      <translation>
        <numerusform>외 토픽 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>clock {offset}</source>
      <translation>시계 {offset}</translation>
    </message>
    <message>
      <source>fenced {time}</source>
      <translation>{time} 펜싱됨</translation>
    </message>
    <message>
      <source>not fenced yet</source>
      <translation>아직 펜싱 전</translation>
    </message>
    <message>
      <source>no replicas yet</source>
      <translation>아직 복제본 없음</translation>
    </message>
    <message>
      <source>leads {count} of {total}</source>
      <translation>리더 {count}/{total}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/itemmodels/inspected_nodes.py</name>
    <message>
      <source>since</source>
      <translation>시작 시각</translation>
    </message>
    <message>
      <source>seen so since</source>
      <translation>관찰 시점</translation>
    </message>
    <message>
      <source>cause</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>A broker serves clients only after it has registered with the active controller.</source>
      <translation>브로커는 활성 컨트롤러에 등록한 뒤에만 클라이언트 요청을 처리합니다.</translation>
    </message>
    <message>
      <source>start</source>
      <translation>시작</translation>
    </message>
    <message>
      <source>the broker did not close its logs cleanly: each is read from its recovery point on</source>
      <translation>브로커가 로그를 정상적으로 닫지 않아 각 로그를 복구 지점부터 읽습니다</translation>
    </message>
    <message>
      <source>logs</source>
      <translation>로그</translation>
    </message>
    <message>
      <source>address</source>
      <translation>주소</translation>
    </message>
    <message>
      <source>process id</source>
      <translation>프로세스 ID</translation>
    </message>
    <message>
      <source>broker epoch</source>
      <translation>브로커 에포크</translation>
    </message>
    <message>
      <source>registration</source>
      <translation>등록</translation>
    </message>
    <message>
      <source>fenced</source>
      <translation>펜싱됨</translation>
    </message>
    <message>
      <source>unfenced</source>
      <translation>펜싱 해제됨</translation>
    </message>
    <message>
      <source>leads</source>
      <translation>리더 담당</translation>
    </message>
    <message>
      <source>in the ISR of</source>
      <translation>ISR 참여</translation>
    </message>
    <message>
      <source>it is cut off and does not know that it lost them: clients with old metadata still read from it and write to it</source>
      <translation>차단되어 리더 자격을 잃은 것을 모릅니다. 이전 메타데이터를 가진 클라이언트는 여전히 여기에서 읽고 씁니다</translation>
    </message>
    <message>
      <source>acts as leader of</source>
      <translation>리더로 동작 중</translation>
    </message>
    <message numerus="yes">
      <source>{n} partitions</source>
      <translation>
        <numerusform>파티션 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>rack</source>
      <translation>랙(rack)</translation>
    </message>
    <message numerus="yes">
      <source>{n} segments</source>
      <translation>
        <numerusform>세그먼트 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>data</source>
      <translation>데이터</translation>
    </message>
    <message>
      <source>traffic</source>
      <translation>트래픽</translation>
    </message>
    <message>
      <source>Nodes do not tell a client about their traffic.</source>
      <translation>노드는 클라이언트에게 트래픽 정보를 알려 주지 않습니다.</translation>
    </message>
    <message>
      <source>Traffic</source>
      <translation>트래픽</translation>
    </message>
    <message>
      <source>produced</source>
      <translation>쓰기</translation>
    </message>
    <message>
      <source>fetched</source>
      <translation>페치</translation>
    </message>
    <message>
      <source>peers in</source>
      <translation>노드 간 수신</translation>
    </message>
    <message>
      <source>from other nodes: replication and the metadata log</source>
      <translation>다른 노드에서 수신: 복제와 메타데이터 로그</translation>
    </message>
    <message>
      <source>peers out</source>
      <translation>노드 간 송신</translation>
    </message>
    <message>
      <source>to other nodes: replication and the metadata log</source>
      <translation>다른 노드로 송신: 복제와 메타데이터 로그</translation>
    </message>
    <message>
      <source>requests</source>
      <translation>요청</translation>
    </message>
    <message>
      <source>connections</source>
      <translation>연결</translation>
    </message>
    <message>
      <source>Kill</source>
      <translation>강제 종료</translation>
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
      <source>Isolate…</source>
      <translation>격리…</translation>
    </message>
    <message>
      <source>Heal</source>
      <translation>복구</translation>
    </message>
    <message>
      <source>{count} of {total}</source>
      <translation>{total}개 중 {count}개</translation>
    </message>
    <message>
      <source>epoch {epoch}</source>
      <translation>에포크 {epoch}</translation>
    </message>
    <message>
      <source>quorum role</source>
      <translation>쿼럼 역할</translation>
    </message>
    <message>
      <source>voter</source>
      <translation>투표자</translation>
    </message>
    <message>
      <source>observer</source>
      <translation>옵저버</translation>
    </message>
    <message>
      <source>epoch</source>
      <translation>에포크</translation>
    </message>
    <message>
      <source>{epoch} (the quorum: {newest})</source>
      <translation>{epoch} (쿼럼: {newest})</translation>
    </message>
    <message>
      <source>in this role since</source>
      <translation>역할 시작</translation>
    </message>
    <message>
      <source>because</source>
      <translation>원인</translation>
    </message>
    <message>
      <source>high watermark</source>
      <translation>하이 워터마크</translation>
    </message>
    <message>
      <source>log end</source>
      <translation>로그 끝</translation>
    </message>
    <message>
      <source>to {offset} · epoch {epoch}</source>
      <translation>{offset}까지 · 에포크 {epoch}</translation>
    </message>
    <message>
      <source>newest snapshot</source>
      <translation>최신 스냅샷</translation>
    </message>
    <message>
      <source>directory id</source>
      <translation>디렉터리 ID</translation>
    </message>
    <message>
      <source>last won</source>
      <translation>최근 당선</translation>
    </message>
    <message>
      <source>stood because</source>
      <translation>입후보 이유</translation>
    </message>
    <message>
      <source>quorum</source>
      <translation>쿼럼</translation>
    </message>
    <message>
      <source>not described by the cluster</source>
      <translation>클러스터가 알려 주지 않음</translation>
    </message>
    <message>
      <source>leader {id}</source>
      <translation>리더 {id}</translation>
    </message>
    <message>
      <source>no leader</source>
      <translation>리더 없음</translation>
    </message>
    <message>
      <source>voters</source>
      <translation>투표자</translation>
    </message>
    <message>
      <source>{state} · end {end} · hw {watermark}</source>
      <translation>{state} · 끝 {end} · HW {watermark}</translation>
    </message>
    <message>
      <source>controller {id}</source>
      <translation>컨트롤러 {id}</translation>
    </message>
    <message>
      <source>last election</source>
      <translation>최근 선출</translation>
    </message>
    <message>
      <source>votes from</source>
      <translation>찬성한 노드</translation>
    </message>
    <message>
      <source>no leader for</source>
      <translation>리더 부재 시간</translation>
    </message>
    <message>
      <source>Latest votes</source>
      <translation>최근 투표</translation>
    </message>
    <message>
      <source>pre-vote</source>
      <translation>사전 투표</translation>
    </message>
    <message>
      <source>✓ granted</source>
      <translation>✓ 찬성</translation>
    </message>
    <message>
      <source>✕ refused</source>
      <translation>✕ 거부</translation>
    </message>
    <message>
      <source>Resume</source>
      <translation>재개</translation>
    </message>
    <message>
      <source>Pause</source>
      <translation>일시 정지</translation>
    </message>
    <message>
      <source>{count} behind</source>
      <translation>{count} 뒤처짐</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/attached_cluster.py</name>
    <message>
      <source>No connection</source>
      <translation>연결 없음</translation>
    </message>
    <message>
      <source>Connecting</source>
      <translation>연결 중</translation>
    </message>
    <message>
      <source>Degraded · no controller answers</source>
      <translation>저하됨 · 컨트롤러 응답 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/attachment.py</name>
    <message>
      <source>This cluster is attached read-only. To allow changes, edit it on the page of clusters.</source>
      <translation>이 클러스터는 읽기 전용으로 연결되어 있습니다. 변경을 허용하려면 클러스터 목록에서 편집하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/model/states.py</name>
    <message>
      <source>starting</source>
      <translation>시작 중</translation>
    </message>
    <message>
      <source>in service</source>
      <translation>서비스 중</translation>
    </message>
    <message>
      <source>fenced</source>
      <translation>펜싱됨</translation>
    </message>
    <message>
      <source>stopping</source>
      <translation>중지 중</translation>
    </message>
    <message>
      <source>stopped</source>
      <translation>중지됨</translation>
    </message>
    <message>
      <source>killed</source>
      <translation>강제 종료됨</translation>
    </message>
    <message>
      <source>crashed</source>
      <translation>비정상 종료됨</translation>
    </message>
    <message>
      <source>paused</source>
      <translation>일시 정지됨</translation>
    </message>
    <message>
      <source>not reached</source>
      <translation>응답 없음</translation>
    </message>
    <message>
      <source>leader</source>
      <translation>리더</translation>
    </message>
    <message>
      <source>in sync</source>
      <translation>동기화됨</translation>
    </message>
    <message>
      <source>behind</source>
      <translation>뒤처짐</translation>
    </message>
    <message>
      <source>offline</source>
      <translation>오프라인</translation>
    </message>
    <message>
      <source>empty</source>
      <translation>비어 있음</translation>
    </message>
    <message>
      <source>rebalancing</source>
      <translation>리밸런스 중</translation>
    </message>
    <message>
      <source>assigning</source>
      <translation>할당 중</translation>
    </message>
    <message>
      <source>reconciling</source>
      <translation>조정 중</translation>
    </message>
    <message>
      <source>stable</source>
      <translation>안정</translation>
    </message>
    <message>
      <source>dead</source>
      <translation>소멸됨</translation>
    </message>
    <message>
      <source>no coordinator</source>
      <translation>코디네이터 없음</translation>
    </message>
    <message>
      <source>ongoing</source>
      <translation>진행 중</translation>
    </message>
    <message>
      <source>committing</source>
      <translation>커밋 중</translation>
    </message>
    <message>
      <source>aborting</source>
      <translation>중단 중</translation>
    </message>
    <message>
      <source>committed</source>
      <translation>커밋됨</translation>
    </message>
    <message>
      <source>aborted</source>
      <translation>중단됨</translation>
    </message>
    <message>
      <source>no leader</source>
      <translation>리더 없음</translation>
    </message>
    <message>
      <source>no leader yet</source>
      <translation>아직 리더 없음</translation>
    </message>
    <message>
      <source>Starting</source>
      <translation>시작 중</translation>
    </message>
    <message>
      <source>Healthy</source>
      <translation>정상</translation>
    </message>
    <message>
      <source>Degraded</source>
      <translation>저하됨</translation>
    </message>
    <message>
      <source>Offline</source>
      <translation>오프라인</translation>
    </message>
    <message>
      <source>No quorum</source>
      <translation>쿼럼 없음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/dialogs/any_command.py</name>
    <message>
      <source>{text} is not a valid {field}.</source>
      <translation>{text} 값은 올바른 {field}이(가) 아닙니다.</translation>
    </message>
    <message>
      <source>The {field} is missing.</source>
      <translation>{field} 항목을 입력하세요.</translation>
    </message>
    <message>
      <source>clients</source>
      <translation>클라이언트</translation>
    </message>
    <message>
      <source>One setting per line. Leave the value empty to restore the default.</source>
      <translation>한 줄에 설정 하나씩 입력하세요. 값을 비우면 기본값으로 돌아갑니다.</translation>
    </message>
    <message>
      <source>node id</source>
      <translation>노드 ID</translation>
    </message>
    <message>
      <source>rack</source>
      <translation>랙(rack)</translation>
    </message>
    <message>
      <source>name</source>
      <translation>이름</translation>
    </message>
    <message>
      <source>config</source>
      <translation>설정</translation>
    </message>
    <message>
      <source>{text} does not have the form key=value.</source>
      <translation>{text} 줄은 key=value 형식이 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/dialogs/folder_in_use.py</name>
    <message>
      <source>Process {pid} is using this cluster's files</source>
      <translation>프로세스 {pid}이(가) 이 클러스터의 파일을 사용 중입니다</translation>
    </message>
    <message>
      <source>Another process is using this cluster's files</source>
      <translation>다른 프로세스가 이 클러스터의 파일을 사용 중입니다</translation>
    </message>
    <message>
      <source>This cluster is open in another window</source>
      <translation>이 클러스터는 다른 창에 열려 있습니다</translation>
    </message>
    <message>
      <source>Two clusters cannot share a data folder. Continue in that window, or choose another folder for a new cluster.</source>
      <translation>두 클러스터가 데이터 폴더를 공유할 수 없습니다. 그 창에서 계속하거나 새 클러스터에 사용할 다른 폴더를 선택하세요.</translation>
    </message>
    <message>
      <source>It has no window; it may be kafkalab serve. Stop it and try again, or choose another folder.</source>
      <translation>창이 없는 프로세스이며 kafkalab serve일 수 있습니다. 중지한 뒤 다시 시도하거나 다른 폴더를 선택하세요.</translation>
    </message>
    <message>
      <source>Choose another folder…</source>
      <translation>다른 폴더 선택…</translation>
    </message>
    <message>
      <source>Show that window</source>
      <translation>해당 창 표시</translation>
    </message>
    <message>
      <source>Try again</source>
      <translation>다시 시도</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/fault_actions.py</name>
    <message>
      <source>Select a broker, a controller or a link first.</source>
      <translation>먼저 브로커, 컨트롤러 또는 링크를 선택하세요.</translation>
    </message>
    <message>
      <source>Select a partition first.</source>
      <translation>먼저 파티션을 선택하세요.</translation>
    </message>
    <message>
      <source>Isolate {node}…</source>
      <translation>{node} 격리…</translation>
    </message>
    <message>
      <source>Cut traffic from {node}…</source>
      <translation>{node}의 송신 차단…</translation>
    </message>
    <message>
      <source>Delay a link of {node}…</source>
      <translation>{node}의 링크 지연…</translation>
    </message>
    <message>
      <source>Slow down a link of {node}…</source>
      <translation>{node}의 링크 속도 제한…</translation>
    </message>
    <message>
      <source>Lose packets on a link of {node}…</source>
      <translation>{node}의 링크에서 패킷 유실…</translation>
    </message>
    <message>
      <source>Set the clock of {node}…</source>
      <translation>{node}의 시계 변경…</translation>
    </message>
    <message>
      <source>Break the disk of {node}…</source>
      <translation>{node}의 디스크 고장…</translation>
    </message>
    <message>
      <source>Heal the disk of {node}</source>
      <translation>{node}의 디스크 복구</translation>
    </message>
    <message>
      <source>Cut the power of {node}</source>
      <translation>{node}의 전원 차단</translation>
    </message>
    <message>
      <source>Heal</source>
      <translation>복구</translation>
    </message>
    <message>
      <source>Heal all links</source>
      <translation>모든 링크 복구</translation>
    </message>
    <message>
      <source>No link has a fault.</source>
      <translation>장애가 있는 링크가 없습니다.</translation>
    </message>
    <message>
      <source>Add controller</source>
      <translation>컨트롤러 추가</translation>
    </message>
    <message>
      <source>The quorum has no leader.</source>
      <translation>쿼럼에 리더가 없습니다.</translation>
    </message>
    <message>
      <source>Remove controller</source>
      <translation>컨트롤러 제거</translation>
    </message>
    <message>
      <source>Remove {node}</source>
      <translation>{node} 제거</translation>
    </message>
    <message>
      <source>Elect preferred leaders</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>Makes the first replica of each partition its leader, if it is in sync.</source>
      <translation>각 파티션의 첫 번째 복제본이 동기화되어 있으면 리더로 만듭니다.</translation>
    </message>
    <message>
      <source>There are no partitions yet.</source>
      <translation>아직 파티션이 없습니다.</translation>
    </message>
    <message>
      <source>Elect any leader (unclean)</source>
      <translation>임의 리더 선출(언클린)</translation>
    </message>
    <message>
      <source>Elect preferred leader</source>
      <translation>선호 리더 선출</translation>
    </message>
    <message>
      <source>Move replicas…</source>
      <translation>복제본 이동…</translation>
    </message>
    <message>
      <source>Move replicas of {partition}…</source>
      <translation>{partition}의 복제본 이동…</translation>
    </message>
    <message>
      <source>Cancel move</source>
      <translation>이동 취소</translation>
    </message>
    <message>
      <source>Removes the replicas that were being added, and keeps those that were being removed.</source>
      <translation>추가 중이던 복제본은 제거하고 제거 중이던 복제본은 유지합니다.</translation>
    </message>
    <message>
      <source>Isolate {node} from the controllers</source>
      <translation>{node}을(를) 컨트롤러로부터 격리</translation>
    </message>
    <message>
      <source>Isolate {node} from the other controllers</source>
      <translation>{node}을(를) 다른 컨트롤러로부터 격리</translation>
    </message>
    <message>
      <source>Isolate {node} from the brokers</source>
      <translation>{node}을(를) 브로커로부터 격리</translation>
    </message>
    <message>
      <source>Isolate {node} from the other brokers</source>
      <translation>{node}을(를) 다른 브로커로부터 격리</translation>
    </message>
    <message>
      <source>{node} is not running.</source>
      <translation>{node}이(가) 실행 중이 아닙니다.</translation>
    </message>
    <message>
      <source>Select a controller first.</source>
      <translation>먼저 컨트롤러를 선택하세요.</translation>
    </message>
    <message>
      <source>{node} is also a broker.</source>
      <translation>{node}은(는) 브로커이기도 합니다.</translation>
    </message>
    <message>
      <source>It is the only controller.</source>
      <translation>유일한 컨트롤러입니다.</translation>
    </message>
    <message>
      <source>a node</source>
      <translation>노드</translation>
    </message>
    <message>
      <source>The links of {node} have no faults.</source>
      <translation>{node}의 링크에는 장애가 없습니다.</translation>
    </message>
    <message>
      <source>This link has no fault.</source>
      <translation>이 링크에는 장애가 없습니다.</translation>
    </message>
    <message>
      <source>a partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>Elect any leader of {partition} (unclean)</source>
      <translation>{partition}의 임의 리더 선출(언클린)</translation>
    </message>
    <message>
      <source>Elect preferred leader of {partition}</source>
      <translation>{partition}의 선호 리더 선출</translation>
    </message>
    <message>
      <source>Makes any live replica the leader. Records that it lacks are lost.</source>
      <translation>살아 있는 임의의 복제본을 리더로 만듭니다. 그 복제본에 없는 레코드는 유실됩니다.</translation>
    </message>
    <message>
      <source>Makes the first replica the leader, if it is in sync.</source>
      <translation>첫 번째 복제본이 동기화되어 있으면 리더로 만듭니다.</translation>
    </message>
    <message>
      <source>Broker {id} leads. Unclean elections are for partitions without a leader.</source>
      <translation>브로커 {id}이(가) 리더입니다. 언클린 선출은 리더가 없는 파티션에만 사용합니다.</translation>
    </message>
    <message>
      <source>Broker {id}, the preferred leader, already leads.</source>
      <translation>선호 리더인 브로커 {id}이(가) 이미 리더입니다.</translation>
    </message>
    <message>
      <source>The replicas of {partition} are not being moved.</source>
      <translation>{partition}의 복제본은 이동 중이 아닙니다.</translation>
    </message>
  </context>
</TS>

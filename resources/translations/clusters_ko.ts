<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/clusters/attached.py</name>
    <message>
      <source>Not connected. {reason} Retrying…</source>
      <translation>연결되지 않았습니다. {reason} 연결을 계속 시도합니다.</translation>
    </message>
    <message>
      <source>Connection lost. Showing data from {time}. {reason} Retrying…</source>
      <translation>연결이 끊겼으며 모든 수치는 {time} 기준입니다. {reason} 연결을 계속 시도합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/columns.py</name>
    <message>
      <source>running locally</source>
      <translation>로컬에서 실행 중</translation>
    </message>
    <message>
      <source>attached, read-only</source>
      <translation>외부, 읽기 전용</translation>
    </message>
    <message>
      <source>attached</source>
      <translation>외부</translation>
    </message>
    <message>
      <source>Kafka data directory</source>
      <translation>Kafka 데이터 디렉터리</translation>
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
      <source>directory missing</source>
      <translation>디렉터리 없음</translation>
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
      <source>Directory or address</source>
      <translation>디렉터리 또는 주소</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/compose_form.py</name>
    <message>
      <source>KafkaLab runs these services itself, without Docker. Stop their containers first, so that their ports are free.</source>
      <translation>KafkaLab은 Docker 없이 이 서비스를 직접 실행합니다. 포트를 사용할 수 있도록 먼저 해당 컨테이너를 중지하세요.</translation>
    </message>
    <message>
      <source>Start a cluster from {name}</source>
      <translation>{name} 파일로 시작</translation>
    </message>
    <message>
      <source>Start the cluster</source>
      <translation>클러스터 시작</translation>
    </message>
    <message>
      <source>Report</source>
      <translation>보고서</translation>
    </message>
    <message>
      <source>Other services</source>
      <translation>다른 서비스</translation>
    </message>
    <message>
      <source>Do not start them</source>
      <translation>시작하지 않음</translation>
    </message>
    <message>
      <source>Start them with docker compose up</source>
      <translation>docker compose up으로 시작</translation>
    </message>
    <message>
      <source>Start them myself, with an override file</source>
      <translation>오버라이드 파일로 직접 시작</translation>
    </message>
    <message>
      <source>Use the containers' default configs</source>
      <translation>컨테이너의 기본 설정 사용</translation>
    </message>
    <message>
      <source>Delete the data and start</source>
      <translation>데이터 삭제 후 시작</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/feature.py</name>
    <message>
      <source>Only an application that is not running can be forgotten.</source>
      <translation>실행 중이 아닌 애플리케이션만 목록에서 지울 수 있습니다.</translation>
    </message>
    <message>
      <source>Forget application</source>
      <translation>애플리케이션을 목록에서 지우기</translation>
    </message>
    <message>
      <source>Removes the application from Flow and the lists until it connects again. No records or offsets are deleted.</source>
      <translation>애플리케이션이 다시 연결될 때까지 흐름과 목록에서 지웁니다. 레코드와 오프셋은 삭제되지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/folder_in_use.py</name>
    <message>
      <source>Switch to that window</source>
      <translation>해당 창으로 전환</translation>
    </message>
    <message>
      <source>Try again</source>
      <translation>다시 시도</translation>
    </message>
    <message>
      <source>This cluster is open in another window</source>
      <translation>이 클러스터는 다른 창에 열려 있습니다</translation>
    </message>
    <message>
      <source>Two clusters cannot share a data directory. Switch to the other window, or start a new cluster in a different directory.</source>
      <translation>두 클러스터가 데이터 디렉터리를 공유할 수 없습니다. 그 창에서 계속하거나 새 클러스터에 사용할 다른 디렉터리를 선택하세요.</translation>
    </message>
    <message>
      <source>Process {pid} is using this cluster's files</source>
      <translation>프로세스 {pid}이(가) 이 클러스터의 파일을 사용 중입니다</translation>
    </message>
    <message>
      <source>Another process is using this cluster's files</source>
      <translation>다른 프로세스가 이 클러스터의 파일을 사용 중입니다</translation>
    </message>
    <message>
      <source>The process is running headless (for example, kafkalab serve). Stop it and try again, or choose another directory.</source>
      <translation>창이 없는 프로세스이며 kafkalab serve일 수 있습니다. 중지한 뒤 다시 시도하거나 다른 디렉터리를 선택하세요.</translation>
    </message>
    <message>
      <source>Choose another directory…</source>
      <translation>다른 디렉터리 선택…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/forgetting.py</name>
    <message>
      <source>Forget application</source>
      <translation>애플리케이션을 목록에서 지우기</translation>
    </message>
    <message>
      <source>Forget</source>
      <translation>지우기</translation>
    </message>
    <message>
      <source>Application</source>
      <translation>애플리케이션</translation>
    </message>
    <message>
      <source>Only an application that is not running can be forgotten.</source>
      <translation>실행 중이 아닌 애플리케이션만 목록에서 지울 수 있습니다.</translation>
    </message>
    <message>
      <source>Forget {name}</source>
      <translation>목록에서 {name} 지우기</translation>
    </message>
    <message>
      <source>Forgot {name}.</source>
      <translation>{name} 애플리케이션을 목록에서 지웠습니다.</translation>
    </message>
    <message>
      <source>Forgot {name}. Its group {group} still exists.</source>
      <translation>{name} 애플리케이션을 목록에서 지웠습니다. {group} 그룹은 남아 있습니다.</translation>
    </message>
    <message>
      <source>Delete group…</source>
      <translation>그룹 삭제…</translation>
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
      <source>Metadata</source>
      <translation>메타데이터</translation>
    </message>
    <message numerus="yes">
      <source>{n} ZooKeeper nodes</source>
      <translation>
        <numerusform>주키퍼 노드 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Controllers</source>
      <translation>컨트롤러</translation>
    </message>
    <message>
      <source>ZooKeeper port</source>
      <translation>주키퍼 포트</translation>
    </message>
    <message>
      <source>Additional ZooKeeper nodes use consecutive ports. Enter 0 to use any free ports.</source>
      <translation>나머지 주키퍼 노드는 그다음 포트를 씁니다. 0이면 비어 있는 아무 포트나 씁니다.</translation>
    </message>
    <message>
      <source>First broker port</source>
      <translation>첫 브로커 포트</translation>
    </message>
    <message>
      <source>Additional brokers use consecutive ports. Enter 0 to use any free ports.</source>
      <translation>나머지 브로커는 그다음 포트를 사용합니다. 0이면 임의의 빈 포트를 사용합니다.</translation>
    </message>
    <message>
      <source>Kafka version</source>
      <translation>Kafka 버전</translation>
    </message>
    <message>
      <source>unrestricted</source>
      <translation>제한 없음</translation>
    </message>
    <message>
      <source>Brokers advertise only the APIs and versions that this Kafka release supports.</source>
      <translation>클라이언트에 이 릴리스의 API와 버전만 제공합니다.</translation>
    </message>
    <message>
      <source>Secure: TLS, users and ACLs</source>
      <translation>보안: TLS, 사용자, ACL</translation>
    </message>
    <message>
      <source>any free port</source>
      <translation>임의의 빈 포트</translation>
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
      <source>defaults to the address</source>
      <translation>기본값은 주소</translation>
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
      <source>The file you pass to Kafka's tools with --command-config. KafkaLab stores only its path.</source>
      <translation>Kafka 도구의 --command-config에 지정하는 파일입니다. KafkaLab은 경로만 저장합니다.</translation>
    </message>
    <message>
      <source>Read-only: prevent changes to this cluster</source>
      <translation>읽기 전용: 이 클러스터를 변경하지 않음</translation>
    </message>
    <message>
      <source>KafkaLab connects as a client and only makes changes that you request.</source>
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
      <source>The data directory is not renamed or moved.</source>
      <translation>데이터 디렉터리의 이름과 위치는 바뀌지 않습니다.</translation>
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
      <source>Stops the cluster, copies it with all its records, and opens the copy.</source>
      <translation>클러스터를 중지하고 모든 레코드와 함께 복사한 뒤 사본을 엽니다.</translation>
    </message>
    <message>
      <source>Only the address is copied.</source>
      <translation>주소만 복사됩니다.</translation>
    </message>
    <message>
      <source>The copy includes all topics, records and groups.</source>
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
      <source>Also permanently delete its topics and records ({size})</source>
      <translation>토픽과 레코드({size})도 영구 삭제</translation>
    </message>
    <message>
      <source>The default cluster stays in the list and will be empty the next time you start it.</source>
      <translation>기본 클러스터는 목록에 남으며 다음에는 빈 상태로 시작합니다.</translation>
    </message>
    <message>
      <source>Only files created by the cluster are deleted. Other files in the directory are kept.</source>
      <translation>디렉터리 안에서 클러스터가 기록하지 않은 파일은 유지됩니다.</translation>
    </message>
    <message>
      <source>This only removes the cluster from the list.</source>
      <translation>이 목록의 항목만 삭제됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/start_page.py</name>
    <message>
      <source>Clusters</source>
      <translation>클러스터 목록</translation>
    </message>
    <message>
      <source>Open cluster</source>
      <translation>클러스터 열기</translation>
    </message>
    <message>
      <source>Close</source>
      <translation>닫기</translation>
    </message>
    <message>
      <source>Saved clusters</source>
      <translation>저장된 클러스터</translation>
    </message>
    <message>
      <source>Connect to any Kafka cluster to browse its records, topics, groups and lag.</source>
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
      <source>Saved and running clusters</source>
      <translation>저장된 클러스터와 실행 중인 클러스터</translation>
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
      <source>Open directory…</source>
      <translation>디렉터리 열기…</translation>
    </message>
    <message>
      <source>Open Compose file…</source>
      <translation>Compose 파일 열기…</translation>
    </message>
    <message>
      <source>Your cluster keeps running unless you start another local cluster in this window.</source>
      <translation>이 창에서 다른 로컬 클러스터를 시작하지 않는 한 클러스터는 계속 실행됩니다.</translation>
    </message>
    <message>
      <source>Select a cluster first.</source>
      <translation>먼저 클러스터를 선택하세요.</translation>
    </message>
    <message>
      <source>Another process is using this cluster. Stop the cluster in that process first.</source>
      <translation>다른 프로세스가 이 클러스터를 사용 중입니다. 먼저 그쪽에서 중지하세요.</translation>
    </message>
    <message>
      <source>You can only copy KafkaLab clusters whose data directory is intact.</source>
      <translation>손상되지 않은 KafkaLab 클러스터 디렉터리만 복사할 수 있습니다.</translation>
    </message>
    <message>
      <source>This cluster is open. Switch to another cluster first.</source>
      <translation>이 클러스터는 열려 있습니다. 먼저 다른 클러스터를 여세요.</translation>
    </message>
    <message>
      <source>This cluster is managed by another process.</source>
      <translation>이 클러스터는 다른 프로세스가 관리합니다.</translation>
    </message>
    <message>
      <source>Edit…</source>
      <translation>편집…</translation>
    </message>
    <message>
      <source>Choose a cluster's data directory</source>
      <translation>클러스터의 데이터 디렉터리 선택</translation>
    </message>
    <message>
      <source>Compose files</source>
      <translation>Compose 파일</translation>
    </message>
    <message>
      <source>All files</source>
      <translation>모든 파일</translation>
    </message>
    <message>
      <source>Open Compose file</source>
      <translation>Compose 파일 열기</translation>
    </message>
    <message>
      <source>No cluster was found in {folder}. If it is on a disconnected drive, reconnect the drive. Otherwise, delete this entry.</source>
      <translation>{folder}에 더 이상 클러스터가 없습니다. 디스크를 연결하거나 항목을 삭제하세요.</translation>
    </message>
    <message>
      <source>{folder} was not deleted because it contains files that the cluster did not create.</source>
      <translation>{folder} 디렉터리는 클러스터가 기록하지 않은 파일이 있어 남겨 두었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/clusters/switching.py</name>
    <message>
      <source>{name} (attached, read-only)</source>
      <translation>{name} (외부, 읽기 전용)</translation>
    </message>
    <message>
      <source>{name} (attached)</source>
      <translation>{name} (외부)</translation>
    </message>
    <message>
      <source>Clusters (current: {name})</source>
      <translation>클러스터 목록, {name} 열림</translation>
    </message>
    <message>
      <source>Open, create or attach to a cluster</source>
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
    <message>
      <source>Open Compose file…</source>
      <translation>Compose 파일 열기…</translation>
    </message>
    <message>
      <source>Open as a Compose file</source>
      <translation>Compose 파일로 열기</translation>
    </message>
  </context>
</TS>

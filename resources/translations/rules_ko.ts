<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/ui/features/rules/breaking.py</name>
    <message>
      <source>producer</source>
      <translation>프로듀서</translation>
    </message>
    <message>
      <source>consumer</source>
      <translation>컨슈머</translation>
    </message>
    <message>
      <source>Specific client</source>
      <translation>특정 클라이언트만</translation>
    </message>
    <message>
      <source>Hold the next Produce</source>
      <translation>다음 Produce 보류</translation>
    </message>
    <message>
      <source>Hold the next commit</source>
      <translation>다음 커밋 보류</translation>
    </message>
    <message>
      <source>Hold the next Fetch</source>
      <translation>다음 Fetch 보류</translation>
    </message>
    <message>
      <source>Hold the next ShareFetch</source>
      <translation>다음 ShareFetch 보류</translation>
    </message>
    <message>
      <source>Custom rule…</source>
      <translation>사용자 지정 규칙…</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/rules/cards.py</name>
    <message>
      <source>Rule {rule}</source>
      <translation>규칙 {rule}</translation>
    </message>
    <message>
      <source>Copy as a test</source>
      <translation>테스트로 복사</translation>
    </message>
    <message>
      <source>Copies test code that adds this rule. You can choose the programming language.</source>
      <translation>이 규칙을 추가하는 테스트를 선택한 언어로 복사합니다.</translation>
    </message>
    <message>
      <source>Edit…</source>
      <translation>편집…</translation>
    </message>
    <message>
      <source>Remove</source>
      <translation>제거</translation>
    </message>
    <message>
      <source>done</source>
      <translation>완료</translation>
    </message>
    <message>
      <source>off</source>
      <translation>꺼짐</translation>
    </message>
    <message numerus="yes">
      <source>{n} connections are still blocked</source>
      <translation>
        <numerusform>연결 {n}개가 아직 응답을 받지 못함</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} hits</source>
      <translation>
        <numerusform>{n}번 적용</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} requests have matched</source>
      <translation>
        <numerusform>조건에 맞은 요청 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Add again</source>
      <translation>다시 추가</translation>
    </message>
    <message>
      <source>Disable</source>
      <translation>끄기</translation>
    </message>
    <message>
      <source>Enable</source>
      <translation>켜기</translation>
    </message>
    <message>
      <source>Copied a {language} test for rule {rule}. Paste the test into a file, then add your client code to the first function.</source>
      <translation>규칙 {rule}의 {language} 테스트를 복사했습니다. 파일에 붙여 넣고 첫 번째 함수에 클라이언트 코드를 추가하세요.</translation>
    </message>
    <message>
      <source>No rules yet. Rules can fail, drop, delay or hold individual requests. Add a rule here, or right-click a request to create one.</source>
      <translation>규칙이 없습니다. 규칙은 개별 요청을 실패시키거나 버리거나 지연하거나 보류합니다. 요청을 오른쪽 클릭하거나 여기서 추가하세요.</translation>
    </message>
    <message numerus="yes">
      <source>{n} more rules are active</source>
      <translation>
        <numerusform>켜진 규칙 {n}개 더 있음</numerusform>
      </translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/rules/dialog.py</name>
    <message>
      <source>Return an error</source>
      <translation>오류로 응답</translation>
    </message>
    <message>
      <source>Drop the response</source>
      <translation>응답 버리기</translation>
    </message>
    <message>
      <source>Drop the request</source>
      <translation>요청 버리기</translation>
    </message>
    <message>
      <source>Delay the request</source>
      <translation>요청 지연</translation>
    </message>
    <message>
      <source>Throttle the connection</source>
      <translation>연결 속도 제한</translation>
    </message>
    <message>
      <source>Close the connection</source>
      <translation>연결 닫기</translation>
    </message>
    <message>
      <source>Hold the request until you release it</source>
      <translation>해제할 때까지 보류</translation>
    </message>
    <message>
      <source>Corrupt a fetched batch</source>
      <translation>페치한 배치 손상</translation>
    </message>
    <message>
      <source>Expire the member's session</source>
      <translation>멤버의 세션 만료</translation>
    </message>
    <message>
      <source>Fence the producer</source>
      <translation>프로듀서 펜싱</translation>
    </message>
    <message>
      <source>Add rule</source>
      <translation>규칙 추가</translation>
    </message>
    <message>
      <source>The edited rule keeps its position in the list but gets a new ID. Its counters are reset, and its held requests are released.</source>
      <translation>바뀐 규칙은 순서를 유지합니다. 번호와 횟수는 새로 시작하며, 보류된 요청은 계속 진행됩니다.</translation>
    </message>
    <message>
      <source>Edit rule {rule}</source>
      <translation>규칙 {rule} 편집</translation>
    </message>
    <message>
      <source>Update rule</source>
      <translation>규칙 변경</translation>
    </message>
    <message>
      <source>Action</source>
      <translation>동작</translation>
    </message>
    <message>
      <source>Error</source>
      <translation>오류</translation>
    </message>
    <message>
      <source>Duration</source>
      <translation>시간</translation>
    </message>
    <message>
      <source>Handle the request first</source>
      <translation>요청을 먼저 처리</translation>
    </message>
    <message>
      <source>Max hits (0 = no limit)</source>
      <translation>최대 적용 횟수(0: 무제한)</translation>
    </message>
    <message>
      <source>Matches to skip</source>
      <translation>건너뛸 요청 수</translation>
    </message>
    <message>
      <source>Probability</source>
      <translation>확률</translation>
    </message>
    <message>
      <source>Seed</source>
      <translation>시드</translation>
    </message>
    <message>
      <source>random</source>
      <translation>무작위</translation>
    </message>
    <message>
      <source>any API</source>
      <translation>모든 API</translation>
    </message>
    <message>
      <source>API</source>
      <translation>API</translation>
    </message>
    <message>
      <source>Application</source>
      <translation>애플리케이션</translation>
    </message>
    <message>
      <source>Client ID</source>
      <translation>클라이언트 ID</translation>
    </message>
    <message>
      <source>Topic</source>
      <translation>토픽</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>any</source>
      <translation>모두</translation>
    </message>
    <message>
      <source>Group</source>
      <translation>그룹</translation>
    </message>
    <message>
      <source>Transactional id</source>
      <translation>트랜잭션 ID</translation>
    </message>
    <message>
      <source>Node</source>
      <translation>노드</translation>
    </message>
    <message>
      <source>Match requests from nodes, not clients</source>
      <translation>클라이언트가 아닌 노드의 요청</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/rules/feature.py</name>
    <message>
      <source>{count} active</source>
      <translation>{count}개 켜짐</translation>
    </message>
    <message>
      <source>if several rules match a request, only the first rule that triggers is applied</source>
      <translation>먼저 적용되는 규칙이 우선</translation>
    </message>
    <message>
      <source>Rules</source>
      <translation>규칙</translation>
    </message>
    <message numerus="yes">
      <source>{n} rules</source>
      <translation>
        <numerusform>규칙 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>later requests on the same connection are also blocked</source>
      <translation>같은 연결의 이후 요청도 대기</translation>
    </message>
    <message>
      <source>Held</source>
      <translation>보류</translation>
    </message>
    <message numerus="yes">
      <source>{n} requests</source>
      <translation>
        <numerusform>요청 {n}개</numerusform>
      </translation>
    </message>
    <message>
      <source>Add rule…</source>
      <translation>규칙 추가…</translation>
    </message>
    <message>
      <source>Show held requests</source>
      <translation>보류된 요청 보기</translation>
    </message>
    <message>
      <source>No requests are being held.</source>
      <translation>보류된 요청이 없습니다.</translation>
    </message>
    <message>
      <source>Remove all rules</source>
      <translation>모든 규칙 제거</translation>
    </message>
    <message>
      <source>There are no rules.</source>
      <translation>규칙이 없습니다.</translation>
    </message>
    <message>
      <source>Inject fault…</source>
      <translation>장애 주입…</translation>
    </message>
    <message>
      <source>Select an application or a group first.</source>
      <translation>먼저 애플리케이션이나 그룹을 선택하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/rules/held.py</name>
    <message>
      <source>in about {span} ({setting})</source>
      <translation>약 {span} 후({setting})</translation>
    </message>
    <message>
      <source>at any moment ({setting})</source>
      <translation>곧({setting})</translation>
    </message>
    <message>
      <source>Application</source>
      <translation>애플리케이션</translation>
    </message>
    <message>
      <source>API</source>
      <translation>API</translation>
    </message>
    <message>
      <source>Client times out</source>
      <translation>클라이언트 시간 초과</translation>
    </message>
    <message>
      <source>Most requests do not include the client's timeout, so this value is estimated from the client library's default.</source>
      <translation>추정치입니다. 대부분의 클라이언트는 제한 시간을 보내지 않으므로 라이브러리의 기본값을 가정합니다.</translation>
    </message>
    <message>
      <source>Applies to</source>
      <translation>대상</translation>
    </message>
    <message>
      <source>Node</source>
      <translation>노드</translation>
    </message>
    <message>
      <source>Rule</source>
      <translation>규칙</translation>
    </message>
    <message>
      <source>Held for</source>
      <translation>보류 시간</translation>
    </message>
    <message>
      <source>Release</source>
      <translation>해제</translation>
    </message>
    <message>
      <source>Return an error</source>
      <translation>오류로 응답</translation>
    </message>
    <message>
      <source>Change any field, then release the request.</source>
      <translation>필요한 필드를 바꾼 뒤 요청을 해제하세요.</translation>
    </message>
    <message>
      <source>The request has no editable fields.</source>
      <translation>요청에 편집할 수 있는 필드가 없습니다.</translation>
    </message>
    <message>
      <source>Show more fields ({count} hidden)</source>
      <translation>필드 더 보기({count}개 남음)</translation>
    </message>
    <message numerus="yes">
      <source>Apply {n} changes and release</source>
      <translation>
        <numerusform>{n}개 변경하여 해제</numerusform>
      </translation>
    </message>
    <message>
      <source>Held requests</source>
      <translation>보류된 요청</translation>
    </message>
    <message>
      <source>No requests are being held. To hold one, right-click a captured request and choose “Hold the next similar request”.</source>
      <translation>보류된 요청이 없습니다. 요청을 오른쪽 클릭해 같은 종류의 다음 요청을 보류하세요. 그 요청은 해제할 때까지 여기서 대기합니다.</translation>
    </message>
    <message>
      <source>Waiting for a request that matches:</source>
      <translation>조건에 맞는 요청을 기다리는 중:</translation>
    </message>
    <message>
      <source>The {api} request from {client} is no longer held. Your changes were not applied.</source>
      <translation>{client}의 {api} 요청은 더 이상 보류 중이 아닙니다. 변경 내용은 적용되지 않았습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/rules/like_this.py</name>
    <message>
      <source>Fail the next similar request</source>
      <translation>같은 종류의 다음 요청 실패시키기</translation>
    </message>
    <message>
      <source>Drop the next similar request</source>
      <translation>같은 종류의 다음 요청 버리기</translation>
    </message>
    <message>
      <source>Drop the response to the next similar request</source>
      <translation>같은 종류의 다음 요청의 응답 버리기</translation>
    </message>
    <message>
      <source>Delay the next similar request</source>
      <translation>같은 종류의 다음 요청 지연</translation>
    </message>
    <message>
      <source>Hold the next similar request</source>
      <translation>같은 종류의 다음 요청 보류</translation>
    </message>
    <message>
      <source>Custom rule…</source>
      <translation>사용자 지정 규칙…</translation>
    </message>
    <message>
      <source>Select a request first.</source>
      <translation>먼저 요청을 선택하세요.</translation>
    </message>
    <message>
      <source>Rules do not apply to ZooKeeper requests.</source>
      <translation>규칙은 주키퍼 요청에는 적용되지 않습니다.</translation>
    </message>
    <message>
      <source>A request with acks=0 has no response.</source>
      <translation>acks=0인 요청에는 응답이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/rules/signs.py</name>
    <message numerus="yes">
      <source>{n} requests held</source>
      <translation>
        <numerusform>요청 {n}개 보류 중</numerusform>
      </translation>
    </message>
    <message numerus="yes">
      <source>{n} rules active</source>
      <translation>
        <numerusform>규칙 {n}개 켜짐</numerusform>
      </translation>
    </message>
    <message>
      <source>Rule {rule} is holding the {api} request from {client}.</source>
      <translation>규칙 {rule}이(가) {client}의 {api} 요청을 보류하고 있습니다.</translation>
    </message>
  </context>
</TS>

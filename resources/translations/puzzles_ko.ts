<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/learn/puzzles/cards.py</name>
    <message>
      <source>order {order} is still to send</source>
      <translation>주문 {order} 전송 대기 중</translation>
    </message>
    <message>
      <source>order {order} is on its way</source>
      <translation>주문 {order} 전송 중</translation>
    </message>
    <message>
      <source>order {order} is safe</source>
      <translation>주문 {order} 안전함</translation>
    </message>
    <message>
      <source>order {order} failed</source>
      <translation>주문 {order} 실패함</translation>
    </message>
    <message>
      <source>its commit is on its way</source>
      <translation>커밋 전송 중</translation>
    </message>
    <message>
      <source>its commit is stored</source>
      <translation>커밋 저장됨</translation>
    </message>
    <message>
      <source>its commit failed</source>
      <translation>커밋 실패함</translation>
    </message>
    <message>
      <source>the next offset is {offset}</source>
      <translation>다음 오프셋은 {offset}</translation>
    </message>
    <message>
      <source>Producer ID {id}</source>
      <translation>프로듀서 ID {id}</translation>
    </message>
    <message>
      <source>Retries after an error</source>
      <translation>오류가 나면 재시도</translation>
    </message>
    <message>
      <source>Gives up after an error</source>
      <translation>오류가 나면 포기</translation>
    </message>
    <message>
      <source>It will not send again</source>
      <translation>다시 전송하지 않음</translation>
    </message>
    <message>
      <source>killed</source>
      <translation>강제 종료됨</translation>
    </message>
    <message>
      <source>no power</source>
      <translation>전원 차단됨</translation>
    </message>
    <message>
      <source>leader</source>
      <translation>리더</translation>
    </message>
    <message>
      <source>still the leader</source>
      <translation>아직 리더</translation>
    </message>
    <message>
      <source>follower, in ISR</source>
      <translation>팔로워, ISR 포함</translation>
    </message>
    <message>
      <source>follower, out of ISR</source>
      <translation>팔로워, ISR 밖</translation>
    </message>
    <message>
      <source>still in ISR</source>
      <translation>아직 ISR</translation>
    </message>
    <message>
      <source>offline, out of ISR</source>
      <translation>오프라인, ISR 제외</translation>
    </message>
    <message>
      <source>no committed offset yet</source>
      <translation>커밋된 오프셋 없음</translation>
    </message>
    <message>
      <source>committed offset {offset}</source>
      <translation>커밋된 오프셋 {offset}</translation>
    </message>
    <message>
      <source>If you wait, the controller notices that {brokers} is down (broker.session.timeout.ms)</source>
      <translation>기다리면 컨트롤러가 {brokers}의 다운을 감지합니다 (broker.session.timeout.ms)</translation>
    </message>
    <message>
      <source>If you wait, the leader removes {brokers} from the ISR (replica.lag.time.max.ms)</source>
      <translation>기다리면 리더가 {brokers}을(를) ISR에서 제외합니다 (replica.lag.time.max.ms)</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/catalogue/billing.py</name>
    <message>
      <source>Never bill an order</source>
      <translation>청구 누락시키기</translation>
    </message>
    <message>
      <source>This consumer commits an order's offset, and then bills it. After a restart, it continues at the committed offset.</source>
      <translation>이 컨슈머는 주문의 오프셋을 커밋한 다음 청구합니다. 재시작하면 커밋된 오프셋부터 이어서 읽습니다.</translation>
    </message>
    <message>
      <source>There is a moment when the broker has the commit, but the consumer has not billed yet.</source>
      <translation>브로커에는 커밋이 있지만 컨슈머는 아직 청구하지 않은 순간이 있습니다.</translation>
    </message>
    <message>
      <source>Bill first, and then commit</source>
      <translation>먼저 청구하고 나서 커밋하기</translation>
    </message>
    <message>
      <source>The bill exists before the commit is sent. The next puzzle shows what that can cost.</source>
      <translation>커밋을 보내기 전에 이미 청구가 끝나 있습니다. 그 대가는 다음 퍼즐에서 확인하세요.</translation>
    </message>
    <message>
      <source>Store the order's ID with its bill, and skip known IDs</source>
      <translation>주문 ID를 청구와 함께 저장하고, 이미 있는 ID는 건너뛰기</translation>
    </message>
    <message>
      <source>That prevents a second bill. It cannot bring back an order that the consumer never receives again.</source>
      <translation>중복 청구는 막을 수 있습니다. 하지만 컨슈머가 다시 받지 못하는 주문을 되살리지는 못합니다.</translation>
    </message>
    <message>
      <source>If you commit before the work is done, a crash skips the record: this is at-most-once delivery. Commit only what you have finished.</source>
      <translation>작업이 끝나기 전에 커밋하면 비정상 종료 시 레코드를 건너뜁니다. 이것이 최대 한 번(at-most-once) 전달이므로, 끝낸 작업만 커밋하세요.</translation>
    </message>
    <message>
      <source>Bill an order twice</source>
      <translation>두 번 청구하기</translation>
    </message>
    <message>
      <source>This consumer bills an order, and then commits its offset. After a restart, it continues at the committed offset.</source>
      <translation>이 컨슈머는 주문을 청구한 다음 오프셋을 커밋합니다. 재시작하면 커밋된 오프셋부터 이어서 읽습니다.</translation>
    </message>
    <message>
      <source>There is a moment when the bill exists, but the broker does not have the commit yet.</source>
      <translation>청구는 끝났지만 브로커에는 아직 커밋이 없는 순간이 있습니다.</translation>
    </message>
    <message>
      <source>Commit first, and then bill</source>
      <translation>먼저 커밋하고 나서 청구하기</translation>
    </message>
    <message>
      <source>A crash between the two steps now loses the bill instead of repeating it.</source>
      <translation>두 단계 사이에 비정상 종료되면 이번에는 청구가 중복되는 대신 누락됩니다.</translation>
    </message>
    <message>
      <source>The order still arrives twice, but the second time its ID is already in the database.</source>
      <translation>주문은 여전히 두 번 도착하지만, 두 번째에는 ID가 이미 데이터베이스에 있습니다.</translation>
    </message>
    <message>
      <source>Make the producer idempotent (enable.idempotence=true)</source>
      <translation>프로듀서의 멱등성 켜기 (enable.idempotence=true)</translation>
    </message>
    <message>
      <source>The log had the order only once. It is the consumer that reads it twice.</source>
      <translation>로그에는 주문이 한 번만 있었습니다. 두 번 읽는 쪽은 컨슈머입니다.</translation>
    </message>
    <message>
      <source>If you commit after the work, a crash repeats the record: this is at-least-once delivery. Make the work safe to repeat, for example with a unique key on the order's ID.</source>
      <translation>작업 후에 커밋하면 비정상 종료 시 레코드를 다시 처리합니다. 이것이 최소 한 번(at-least-once) 전달이므로, 주문 ID에 고유 키를 두는 등 반복해도 안전하게 만드세요.</translation>
    </message>
    <message>
      <source>Cancel a good bill</source>
      <translation>정상 청구 취소시키기</translation>
    </message>
    <message>
      <source>If its commit fails, this consumer cancels the bill. It expects to receive the order again.</source>
      <translation>이 컨슈머는 커밋이 실패하면 청구를 취소합니다. 주문을 다시 받을 것이라고 기대하기 때문입니다.</translation>
    </message>
    <message>
      <source>To the consumer, a lost commit and a lost response look the same.</source>
      <translation>컨슈머는 커밋이 유실된 것과 응답이 유실된 것을 구별할 수 없습니다.</translation>
    </message>
    <message>
      <source>Keep the bill, and go back to the committed offset</source>
      <translation>청구는 유지하고, 커밋된 오프셋으로 돌아가기</translation>
    </message>
    <message>
      <source>If the commit really was lost, the order arrives again and gets a second bill.</source>
      <translation>커밋이 정말 유실되었다면 주문이 다시 도착해 한 번 더 청구됩니다.</translation>
    </message>
    <message>
      <source>Keep the bill, and send the commit again</source>
      <translation>청구는 유지하고, 커밋을 다시 보내기</translation>
    </message>
    <message>
      <source>Committing the same offset twice does no harm, so it does not matter which message was lost.</source>
      <translation>같은 오프셋은 두 번 커밋해도 문제가 없으므로, 어느 메시지가 유실되었든 상관없습니다.</translation>
    </message>
    <message>
      <source>A commit that times out may still have been stored. Do not undo finished work because of it: commit again, and keep the work safe to repeat.</source>
      <translation>시간이 초과된 커밋도 저장되었을 수 있습니다. 끝낸 작업을 되돌리지 말고 다시 커밋하며, 작업은 반복해도 안전하게 만드세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/catalogue/replication.py</name>
    <message>
      <source>Lose a confirmed order</source>
      <translation>확인된 주문 유실시키기</translation>
    </message>
    <message>
      <source>The leader writes each order, and two followers copy it. If the leader dies, a follower takes over.</source>
      <translation>리더가 주문을 기록하면 두 팔로워가 복제합니다. 리더가 다운되면 팔로워가 이어받습니다.</translation>
    </message>
    <message>
      <source>You do not have to deliver every message. Which of them does the producer wait for?</source>
      <translation>모든 메시지를 전달할 필요는 없습니다. 프로듀서가 기다리는 메시지는 무엇일까요?</translation>
    </message>
    <message>
      <source>Require three in-sync replicas (min.insync.replicas=3)</source>
      <translation>동기화된 복제본 3개 요구하기 (min.insync.replicas=3)</translation>
    </message>
    <message>
      <source>With acks=1, the leader acknowledges without waiting for copies, whatever min.insync.replicas is.</source>
      <translation>acks=1이면 min.insync.replicas와 상관없이 리더는 복제를 기다리지 않고 확인 응답을 보냅니다.</translation>
    </message>
    <message>
      <source>Flush every record to disk (flush.messages=1)</source>
      <translation>레코드마다 디스크에 플러시하기 (flush.messages=1)</translation>
    </message>
    <message>
      <source>The order is on the old leader's disk, but the new leader's log is the one that counts.</source>
      <translation>주문은 이전 리더의 디스크에 있지만, 기준이 되는 것은 새 리더의 로그입니다.</translation>
    </message>
    <message>
      <source>Wait for all in-sync replicas (acks=all)</source>
      <translation>동기화된 복제본을 모두 기다리기 (acks=all)</translation>
    </message>
    <message>
      <source>The leader sends no acknowledgment until every in-sync replica has the order.</source>
      <translation>동기화된 모든 복제본에 주문이 기록될 때까지 리더는 확인 응답을 보내지 않습니다.</translation>
    </message>
    <message>
      <source>With acks=1, an acknowledgment means only that the leader has the record. Use acks=all for records that you cannot afford to lose.</source>
      <translation>acks=1의 확인 응답은 리더에 레코드가 있다는 뜻일 뿐입니다. 유실되면 안 되는 레코드에는 acks=all을 사용하세요.</translation>
    </message>
    <message>
      <source>Stop the shop</source>
      <translation>상점 멈추기</translation>
    </message>
    <message>
      <source>To be extra safe, this topic requires three in-sync replicas. Here, copies flow without your help.</source>
      <translation>이 토픽은 더 안전하도록 동기화된 복제본 3개를 요구합니다. 여기서는 복제가 자동으로 진행됩니다.</translation>
    </message>
    <message>
      <source>The leader counts the in-sync replicas (ISR) when an order arrives. When does a dead broker leave the ISR?</source>
      <translation>리더는 주문이 도착할 때 동기화된 복제본(ISR)의 수를 셉니다. 다운된 브로커는 언제 ISR에서 제외될까요?</translation>
    </message>
    <message>
      <source>Require two in-sync replicas (min.insync.replicas=2)</source>
      <translation>동기화된 복제본 2개 요구하기 (min.insync.replicas=2)</translation>
    </message>
    <message>
      <source>The two remaining replicas are enough, so the leader accepts the order.</source>
      <translation>남은 복제본 2개로 충분하므로 리더가 주문을 받아들입니다.</translation>
    </message>
    <message>
      <source>Let any replica become the leader (unclean.leader.election.enable=true)</source>
      <translation>어떤 복제본이든 리더로 허용하기 (unclean.leader.election.enable=true)</translation>
    </message>
    <message>
      <source>The partition has a leader. What it lacks is a third in-sync replica.</source>
      <translation>파티션에 리더는 있습니다. 부족한 것은 세 번째 동기화된 복제본입니다.</translation>
    </message>
    <message>
      <source>If min.insync.replicas equals the replication factor, losing any replica stops all writes with acks=all. With three replicas, require two.</source>
      <translation>min.insync.replicas가 복제 계수와 같으면 복제본 하나만 잃어도 acks=all 쓰기가 모두 멈춥니다. 복제본이 3개라면 2로 설정하세요.</translation>
    </message>
    <message>
      <source>Elect a stale leader</source>
      <translation>뒤처진 리더 선출하기</translation>
    </message>
    <message>
      <source>This producer uses acks=all. If no in-sync replica is left, this topic lets any replica become the leader.</source>
      <translation>이 프로듀서는 acks=all을 사용합니다. 이 토픽은 동기화된 복제본이 없으면 어떤 복제본이든 리더로 허용합니다.</translation>
    </message>
    <message>
      <source>acks=all waits only for the in-sync replicas (ISR). A follower that stays behind leaves the ISR.</source>
      <translation>acks=all은 동기화된 복제본(ISR)만 기다립니다. 계속 뒤처진 팔로워는 ISR에서 제외됩니다.</translation>
    </message>
    <message>
      <source>Never elect a stale replica (unclean.leader.election.enable=false)</source>
      <translation>뒤처진 복제본은 선출하지 않기 (unclean.leader.election.enable=false)</translation>
    </message>
    <message>
      <source>The partition has no leader until broker 1 returns. The order is unavailable, but not lost.</source>
      <translation>브로커 1이 돌아올 때까지 파티션에 리더가 없습니다. 주문을 읽을 수는 없지만 유실되지는 않습니다.</translation>
    </message>
    <message>
      <source>An unclean election brings a partition back sooner, but can lose acknowledged records. It is off by default: turn it on only where availability matters more than the data.</source>
      <translation>언클린 선출은 파티션을 더 빨리 복구하지만 확인된 레코드를 유실할 수 있습니다. 기본값은 꺼짐이며, 데이터보다 가용성이 중요한 경우에만 켜세요.</translation>
    </message>
    <message>
      <source>Beat acks=all</source>
      <translation>acks=all 뚫기</translation>
    </message>
    <message>
      <source>Unclean elections are off. But a broker does not flush each record to disk, and a power cut erases its memory.</source>
      <translation>언클린 선출은 꺼져 있습니다. 하지만 브로커는 레코드마다 디스크에 플러시하지 않으며, 전원이 차단되면 메모리가 지워집니다.</translation>
    </message>
    <message>
      <source>acks=all waits only for the in-sync replicas (ISR). How small can the ISR become here?</source>
      <translation>acks=all은 동기화된 복제본(ISR)만 기다립니다. 여기서 ISR은 얼마나 작아질 수 있을까요?</translation>
    </message>
    <message>
      <source>Number the orders (enable.idempotence=true)</source>
      <translation>주문에 번호 매기기 (enable.idempotence=true)</translation>
    </message>
    <message>
      <source>Idempotence makes retries safe, but a producer never retries an acknowledged order.</source>
      <translation>멱등성은 재시도를 안전하게 하지만, 프로듀서는 확인 응답을 받은 주문을 재시도하지 않습니다.</translation>
    </message>
    <message>
      <source>The leader does not acknowledge an order that no other broker has.</source>
      <translation>리더는 다른 브로커에 없는 주문에 확인 응답을 보내지 않습니다.</translation>
    </message>
    <message>
      <source>acks=all means all in-sync replicas, and by default that can be the leader alone. With three replicas, set min.insync.replicas=2.</source>
      <translation>acks=all은 동기화된 모든 복제본을 뜻하며, 기본 설정에서는 리더 하나뿐일 수도 있습니다. 복제본이 3개라면 min.insync.replicas=2로 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/catalogue/sending.py</name>
    <message>
      <source>Fake a failure</source>
      <translation>실패로 착각하게 하기</translation>
    </message>
    <message>
      <source>A shop (the producer) sends an order to a Kafka server (the broker). You are the network: every message waits until you deliver it or drop it.</source>
      <translation>상점(프로듀서)이 Kafka 서버(브로커)로 주문을 보냅니다. 여러분이 네트워크입니다. 모든 메시지는 전달하거나 버릴 때까지 기다립니다.</translation>
    </message>
    <message>
      <source>The producer cannot see the broker. It knows only the messages that reach it.</source>
      <translation>프로듀서는 브로커를 볼 수 없습니다. 자신에게 도착한 메시지만 압니다.</translation>
    </message>
    <message>
      <source>Add two more brokers</source>
      <translation>브로커 두 대 추가하기</translation>
    </message>
    <message>
      <source>More brokers store more copies, but the producer still depends on one acknowledgment.</source>
      <translation>브로커가 많으면 복제본도 많아지지만, 프로듀서는 여전히 확인 응답 하나에 의존합니다.</translation>
    </message>
    <message>
      <source>Send the order again if no acknowledgment arrives (retries)</source>
      <translation>확인 응답이 오지 않으면 주문 다시 보내기 (retries)</translation>
    </message>
    <message>
      <source>The producer no longer gives up: it sends the order again. The next puzzle shows what that can cost.</source>
      <translation>프로듀서가 이제 포기하지 않고 주문을 다시 보냅니다. 그 대가는 다음 퍼즐에서 확인하세요.</translation>
    </message>
    <message>
      <source>A send that times out may still have been written. Treat its outcome as unknown, and leave the producer's retries on.</source>
      <translation>시간이 초과된 전송도 기록되었을 수 있습니다. 결과를 알 수 없는 것으로 취급하고, 프로듀서의 재시도를 켜 두세요.</translation>
    </message>
    <message>
      <source>Write an order twice</source>
      <translation>주문 두 번 기록하기</translation>
    </message>
    <message>
      <source>This producer sends an order again whenever its connection breaks before the acknowledgment arrives.</source>
      <translation>이 프로듀서는 확인 응답이 오기 전에 연결이 끊어지면 주문을 다시 보냅니다.</translation>
    </message>
    <message>
      <source>To the producer, a lost order and a lost acknowledgment look the same.</source>
      <translation>프로듀서는 주문이 유실된 것과 확인 응답이 유실된 것을 구별할 수 없습니다.</translation>
    </message>
    <message>
      <source>Send one request at a time (max.in.flight.requests.per.connection=1)</source>
      <translation>요청을 한 번에 하나씩 보내기 (max.in.flight.requests.per.connection=1)</translation>
    </message>
    <message>
      <source>Only one request was in flight anyway. The broker still cannot tell a retry from a new order.</source>
      <translation>응답을 기다리는 요청은 원래 하나뿐이었습니다. 브로커는 여전히 재시도와 새 주문을 구별하지 못합니다.</translation>
    </message>
    <message>
      <source>Number the orders (enable.idempotence=true)</source>
      <translation>주문에 번호 매기기 (enable.idempotence=true)</translation>
    </message>
    <message>
      <source>The retry has the same producer ID and sequence number, so the broker acknowledges it without writing it.</source>
      <translation>재시도는 프로듀서 ID와 시퀀스 번호가 같으므로, 브로커는 기록하지 않고 확인 응답만 보냅니다.</translation>
    </message>
    <message>
      <source>Never send an order again (retries=0)</source>
      <translation>주문을 다시 보내지 않기 (retries=0)</translation>
    </message>
    <message>
      <source>There is no duplicate now, but the producer reports a failure for an order that was stored.</source>
      <translation>중복은 없어졌지만, 프로듀서가 저장된 주문을 실패로 보고합니다.</translation>
    </message>
    <message>
      <source>Retries without idempotence can write duplicates. The Java producer enables idempotence by default, but in librdkafka you must set enable.idempotence=true.</source>
      <translation>멱등성 없이 재시도하면 중복이 기록될 수 있습니다. Java 프로듀서는 멱등성이 기본으로 켜져 있지만, librdkafka에서는 enable.idempotence=true를 설정해야 합니다.</translation>
    </message>
    <message>
      <source>Write it twice anyway</source>
      <translation>그래도 두 번 기록하기</translation>
    </message>
    <message>
      <source>This producer is idempotent. When the shop starts, it sends every order for which it has no acknowledgment.</source>
      <translation>이 프로듀서는 멱등성이 켜져 있습니다. 상점은 시작할 때 확인 응답을 받지 못한 주문을 모두 보냅니다.</translation>
    </message>
    <message>
      <source>The broker recognizes a retry by its producer ID. How long does a producer keep its ID?</source>
      <translation>브로커는 프로듀서 ID로 재시도를 알아봅니다. 프로듀서는 ID를 언제까지 유지할까요?</translation>
    </message>
    <message>
      <source>Idempotence covers one producer's own retries, but not an order that your code sends again. Give each order an ID, and make consumers skip the IDs that they have handled, as in “Bill an order twice”.</source>
      <translation>멱등성은 한 프로듀서의 자체 재시도에만 적용되고, 코드가 다시 보낸 주문에는 적용되지 않습니다. “두 번 청구하기”에서처럼 주문마다 ID를 붙이고 컨슈머가 처리한 ID는 건너뛰게 하세요.</translation>
    </message>
    <message>
      <source>Swap two orders</source>
      <translation>주문 순서 바꾸기</translation>
    </message>
    <message>
      <source>Two orders are on one connection, where neither can overtake the other. Broker 2 is down.</source>
      <translation>두 주문이 한 연결에 있어서 서로 앞지를 수 없습니다. 브로커 2는 다운되어 있습니다.</translation>
    </message>
    <message>
      <source>A retry goes to the back of the queue. What would make the broker reject only the first order?</source>
      <translation>재시도는 대기열의 맨 뒤로 갑니다. 어떻게 하면 브로커가 첫 번째 주문만 거부할까요?</translation>
    </message>
    <message>
      <source>Give both orders the same key</source>
      <translation>두 주문에 같은 키 지정하기</translation>
    </message>
    <message>
      <source>A key only chooses the partition. Both orders were already going to the same one.</source>
      <translation>키는 파티션을 정할 뿐입니다. 두 주문은 원래 같은 파티션으로 가고 있었습니다.</translation>
    </message>
    <message>
      <source>The broker sees a gap in the sequence numbers, and rejects order 2 until it has order 1.</source>
      <translation>브로커는 시퀀스 번호가 비어 있음을 알고, 주문 1을 받을 때까지 주문 2를 거부합니다.</translation>
    </message>
    <message>
      <source>Order 2 is not sent until order 1 is acknowledged. This costs throughput, and still allows duplicates.</source>
      <translation>주문 1의 확인 응답이 올 때까지 주문 2를 보내지 않습니다. 처리량이 줄고, 중복은 여전히 생길 수 있습니다.</translation>
    </message>
    <message>
      <source>With several requests in flight, a retry can change the order within a partition. Idempotence keeps the order with up to five requests in flight.</source>
      <translation>여러 요청이 응답을 기다리는 중이면 재시도가 파티션 안의 순서를 바꿀 수 있습니다. 멱등성은 응답 대기 요청 5개까지 순서를 유지합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/fields.py</name>
    <message>
      <source>{api} request, version {version}</source>
      <translation>{api} 요청, 버전 {version}</translation>
    </message>
    <message>
      <source>{api} response, version {version}</source>
      <translation>{api} 응답, 버전 {version}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/goals.py</name>
    <message>
      <source>The broker has stored order 1</source>
      <translation>브로커가 주문 1을 저장함</translation>
    </message>
    <message>
      <source>Make the producer believe that order 1 failed, although the broker has stored it.</source>
      <translation>브로커가 주문 1을 저장했는데도 프로듀서는 실패했다고 믿게 하세요.</translation>
    </message>
    <message>
      <source>The producer believes that it failed</source>
      <translation>프로듀서는 실패했다고 믿음</translation>
    </message>
    <message>
      <source>Make the broker store order 1 twice.</source>
      <translation>브로커가 주문 1을 두 번 저장하게 하세요.</translation>
    </message>
    <message>
      <source>It has stored it a second time</source>
      <translation>한 번 더 저장함</translation>
    </message>
    <message>
      <source>Make the producer believe that order 1 is safe, and then lose it.</source>
      <translation>프로듀서가 주문 1이 안전하다고 믿게 한 다음, 주문을 유실시키세요.</translation>
    </message>
    <message>
      <source>The producer believes that it is safe</source>
      <translation>프로듀서는 안전하다고 믿음</translation>
    </message>
    <message>
      <source>After that, a running leader does not have it</source>
      <translation>그 후 실행 중인 리더에 주문이 없음</translation>
    </message>
    <message>
      <source>Make the cluster reject order 1, although two of its three brokers run.</source>
      <translation>브로커 세 대 중 두 대가 실행 중인데도 클러스터가 주문 1을 거부하게 하세요.</translation>
    </message>
    <message>
      <source>The leader rejects order 1</source>
      <translation>리더가 주문 1을 거부함</translation>
    </message>
    <message>
      <source>The producer has sent order 1 before order 2. Make the log store them the other way around.</source>
      <translation>프로듀서는 주문 1을 주문 2보다 먼저 보냈습니다. 로그에는 반대 순서로 저장되게 하세요.</translation>
    </message>
    <message>
      <source>Order 2 is in the log</source>
      <translation>주문 2가 로그에 있음</translation>
    </message>
    <message>
      <source>Order 1 first appears after it</source>
      <translation>주문 1이 그 뒤에 처음 나옴</translation>
    </message>
    <message>
      <source>Get order 1 for free: make the consumer move past it without a bill.</source>
      <translation>주문 1을 공짜로 받으세요. 컨슈머가 청구 없이 지나가게 하면 됩니다.</translation>
    </message>
    <message>
      <source>The committed offset is past order 1</source>
      <translation>커밋된 오프셋이 주문 1을 지남</translation>
    </message>
    <message>
      <source>There is no bill, and none will follow</source>
      <translation>청구가 없고, 앞으로도 없음</translation>
    </message>
    <message>
      <source>Make the consumer bill order 1 twice.</source>
      <translation>컨슈머가 주문 1을 두 번 청구하게 하세요.</translation>
    </message>
    <message>
      <source>Order 1 has a bill</source>
      <translation>주문 1이 청구됨</translation>
    </message>
    <message>
      <source>It has a second bill</source>
      <translation>한 번 더 청구됨</translation>
    </message>
    <message>
      <source>Make the consumer bill order 1 twice, or never.</source>
      <translation>컨슈머가 주문 1을 두 번 청구하거나 아예 청구하지 않게 하세요.</translation>
    </message>
    <message>
      <source>Order 1 has two bills, or will never get one</source>
      <translation>주문 1이 두 번 청구되거나 끝내 청구되지 않음</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/narration.py</name>
    <message>
      <source>Broker {broker} rejected order {order}, because the ISR is smaller than min.insync.replicas.</source>
      <translation>ISR이 min.insync.replicas보다 작아서 브로커 {broker}이(가) 주문 {order}을(를) 거부했습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} rejected order {order}, because an earlier sequence number is missing.</source>
      <translation>앞선 시퀀스 번호가 빠져 있어서 브로커 {broker}이(가) 주문 {order}을(를) 거부했습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} responded to order {order} with {error}.</source>
      <translation>브로커 {broker}이(가) 주문 {order}에 {error} 오류로 응답했습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} was elected leader from the ISR.</source>
      <translation>브로커 {broker}이(가) ISR에서 리더로 선출되었습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} was elected leader, although it was not in the ISR.</source>
      <translation>브로커 {broker}이(가) ISR에 없는데도 리더로 선출되었습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} was elected again, because it was the last known leader.</source>
      <translation>브로커 {broker}이(가) 마지막으로 알려진 리더여서 다시 선출되었습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} was elected leader.</source>
      <translation>브로커 {broker}이(가) 리더로 선출되었습니다.</translation>
    </message>
    <message>
      <source>The message was lost, and its connection broke.</source>
      <translation>메시지가 유실되고 연결이 끊어졌습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} crashed.</source>
      <translation>브로커 {broker}이(가) 비정상 종료되었습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} lost power, and with it the order that it had not flushed.</source>
      <translation>브로커 {broker}의 전원이 차단되어, 플러시하지 않은 주문이 사라졌습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} lost power.</source>
      <translation>브로커 {broker}의 전원이 차단되었습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} restarted.</source>
      <translation>브로커 {broker}이(가) 재시작했습니다.</translation>
    </message>
    <message>
      <source>The consumer crashed, and forgot everything.</source>
      <translation>컨슈머가 비정상 종료되어 메모리의 내용을 모두 잃었습니다.</translation>
    </message>
    <message>
      <source>The producer crashed, and forgot its producer ID.</source>
      <translation>프로듀서가 비정상 종료되어 프로듀서 ID를 잃었습니다.</translation>
    </message>
    <message>
      <source>The consumer restarted, asked for the committed offset, and continues at offset {offset}.</source>
      <translation>컨슈머가 재시작해 커밋된 오프셋을 조회하고, 오프셋 {offset}부터 이어서 읽습니다.</translation>
    </message>
    <message>
      <source>The producer restarted, and got the new producer ID {id}.</source>
      <translation>프로듀서가 재시작해 새 프로듀서 ID {id}을(를) 받았습니다.</translation>
    </message>
    <message>
      <source>The controller noticed that {brokers} is down.</source>
      <translation>컨트롤러가 {brokers}의 다운을 감지했습니다.</translation>
    </message>
    <message>
      <source>The leader stopped waiting for copies.</source>
      <translation>리더가 더 이상 복제를 기다리지 않습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} wrote its copy of order {order}.</source>
      <translation>브로커 {broker}이(가) 주문 {order}의 사본을 기록했습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} ignored an outdated copy.</source>
      <translation>브로커 {broker}이(가) 오래된 사본을 무시했습니다.</translation>
    </message>
    <message>
      <source>The producer received the rejection.</source>
      <translation>프로듀서가 거부 응답을 받았습니다.</translation>
    </message>
    <message>
      <source>The consumer received order {order}.</source>
      <translation>컨슈머가 주문 {order}을(를) 받았습니다.</translation>
    </message>
    <message>
      <source>The broker stored the committed offset {offset}. The consumer does not know that yet.</source>
      <translation>브로커가 커밋된 오프셋 {offset}을(를) 저장했습니다. 컨슈머는 아직 모릅니다.</translation>
    </message>
    <message>
      <source>The consumer now knows that its commit is stored.</source>
      <translation>컨슈머는 이제 커밋이 저장되었음을 압니다.</translation>
    </message>
    <message>
      <source>Broker {broker} wrote order {order} at offset {offset}.</source>
      <translation>브로커 {broker}이(가) 주문 {order}을(를) 오프셋 {offset}에 기록했습니다.</translation>
    </message>
    <message>
      <source>With acks=all, it waits for the in-sync replicas before it acknowledges.</source>
      <translation>acks=all이므로 확인 응답 전에 동기화된 복제본을 기다립니다.</translation>
    </message>
    <message>
      <source>Broker {broker} recognized the sequence number of order {order}, and did not write it again.</source>
      <translation>브로커 {broker}이(가) 주문 {order}의 시퀀스 번호를 알아보고 다시 기록하지 않았습니다.</translation>
    </message>
    <message>
      <source>What waited on its connections is lost.</source>
      <translation>그 연결에서 기다리던 메시지는 유실되었습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} deleted the order that the leader does not have.</source>
      <translation>브로커 {broker}이(가) 리더에 없는 주문을 삭제했습니다.</translation>
    </message>
    <message>
      <source>No other replica may become the leader, so the partition is unavailable.</source>
      <translation>리더가 될 수 있는 다른 복제본이 없어서 파티션을 사용할 수 없습니다.</translation>
    </message>
    <message>
      <source>The ISR is now {brokers}.</source>
      <translation>이제 ISR은 {brokers}입니다.</translation>
    </message>
    <message>
      <source>The acknowledgment is on its way.</source>
      <translation>확인 응답이 가는 중입니다.</translation>
    </message>
    <message>
      <source>With acks=1, it sent the acknowledgment without waiting for copies.</source>
      <translation>acks=1이므로 복제를 기다리지 않고 확인 응답을 보냈습니다.</translation>
    </message>
    <message>
      <source>The producer received the acknowledgment, and now believes that order {order} is safe.</source>
      <translation>프로듀서가 확인 응답을 받았고, 이제 주문 {order}이(가) 안전하다고 믿습니다.</translation>
    </message>
    <message>
      <source>The producer gave up, and reports that order {order} failed.</source>
      <translation>프로듀서가 포기하고 주문 {order}이(가) 실패했다고 보고합니다.</translation>
    </message>
    <message>
      <source>It sent order {order} next.</source>
      <translation>이어서 주문 {order}을(를) 보냈습니다.</translation>
    </message>
    <message>
      <source>The producer sent order {order} again.</source>
      <translation>프로듀서가 주문 {order}을(를) 다시 보냈습니다.</translation>
    </message>
    <message>
      <source>It billed the order again.</source>
      <translation>주문을 다시 청구했습니다.</translation>
    </message>
    <message>
      <source>It billed the order.</source>
      <translation>주문을 청구했습니다.</translation>
    </message>
    <message>
      <source>The consumer believes that its commit failed, and canceled the bill.</source>
      <translation>컨슈머는 커밋이 실패했다고 믿고 청구를 취소했습니다.</translation>
    </message>
    <message>
      <source>The consumer believes that its commit failed.</source>
      <translation>컨슈머는 커밋이 실패했다고 믿습니다.</translation>
    </message>
    <message>
      <source>It found the order's ID in the database, and did not bill it again.</source>
      <translation>데이터베이스에 주문 ID가 있어서 다시 청구하지 않았습니다.</translation>
    </message>
    <message>
      <source>Its commit is on its way.</source>
      <translation>커밋이 가는 중입니다.</translation>
    </message>
    <message>
      <source>The consumer sent its commit again.</source>
      <translation>컨슈머가 커밋을 다시 보냈습니다.</translation>
    </message>
    <message>
      <source>The broker sent the order again.</source>
      <translation>브로커가 주문을 다시 보냈습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/play.py</name>
    <message>
      <source>You found a way that is longer than any that our search has played.</source>
      <translation>탐색한 어떤 순서보다 긴 방법을 찾았습니다.</translation>
    </message>
    <message>
      <source>Your move {number}, “{move}”, is no longer possible.</source>
      <translation>{number}번째 수(“{move}”)는 이제 둘 수 없습니다.</translation>
    </message>
    <message>
      <source>Your moves reach neither the original goal nor the new one.</source>
      <translation>같은 수로는 원래 목표에도 새 목표에도 도달하지 못합니다.</translation>
    </message>
    <message>
      <source>Your moves no longer reach the goal.</source>
      <translation>같은 수로는 이제 목표에 도달하지 못합니다.</translation>
    </message>
    <message>
      <source>The goal can no longer be reached from here.</source>
      <translation>여기서는 목표에 도달할 수 없습니다.</translation>
    </message>
    <message>
      <source>But there is another way. Go back, and try a different move.</source>
      <translation>하지만 다른 방법이 있습니다. 돌아가서 다른 수를 두어 보세요.</translation>
    </message>
    <message>
      <source>But there is another way. Can you find it?</source>
      <translation>하지만 다른 방법이 있습니다. 찾아보세요.</translation>
    </message>
    <message>
      <source>Replay your winning moves, and watch what is different.</source>
      <translation>성공한 수를 재생하고 무엇이 달라지는지 보세요.</translation>
    </message>
    <message>
      <source>Try this next: {move}.</source>
      <translation>다음 수: {move}.</translation>
    </message>
    <message>
      <source>Undo your last move.</source>
      <translation>마지막 수를 실행 취소하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/terms.py</name>
    <message>
      <source>Acknowledgment</source>
      <translation>확인 응답</translation>
    </message>
    <message>
      <source>The broker's response that it has stored an order.</source>
      <translation>주문을 저장했다는 브로커의 응답입니다.</translation>
    </message>
    <message>
      <source>Offset</source>
      <translation>오프셋</translation>
    </message>
    <message>
      <source>A position in the broker's log, from 0. The log is a list of records, one for each order.</source>
      <translation>브로커의 로그 안의 위치로, 0부터 셉니다. 로그는 레코드의 목록이며, 주문 하나가 레코드 하나입니다.</translation>
    </message>
    <message>
      <source>Idempotence</source>
      <translation>멱등성</translation>
    </message>
    <message>
      <source>Each order carries a producer ID and a sequence number, so the broker recognizes a retry.</source>
      <translation>주문마다 프로듀서 ID와 시퀀스 번호가 붙어서, 브로커가 재시도를 알아봅니다.</translation>
    </message>
    <message>
      <source>In flight</source>
      <translation>응답 대기</translation>
    </message>
    <message>
      <source>A request that has been sent, and has no response yet.</source>
      <translation>보냈지만 아직 응답을 받지 못한 요청입니다.</translation>
    </message>
    <message>
      <source>Key</source>
      <translation>키</translation>
    </message>
    <message>
      <source>An optional part of a record, such as a customer's ID.</source>
      <translation>고객 ID처럼 레코드에 선택적으로 붙이는 값입니다.</translation>
    </message>
    <message>
      <source>Consumer</source>
      <translation>컨슈머</translation>
    </message>
    <message>
      <source>An application that reads the orders from the broker.</source>
      <translation>브로커에서 주문을 읽는 애플리케이션입니다.</translation>
    </message>
    <message>
      <source>Commit</source>
      <translation>커밋</translation>
    </message>
    <message>
      <source>The consumer asks the broker to save the offset of the next order that it has to read.</source>
      <translation>컨슈머가 다음에 읽을 주문의 오프셋을 저장해 달라고 브로커에 요청하는 것입니다.</translation>
    </message>
    <message>
      <source>Partition</source>
      <translation>파티션</translation>
    </message>
    <message>
      <source>One log of a topic, which is a named stream of records.</source>
      <translation>토픽을 이루는 로그 하나입니다. 토픽은 이름이 있는 레코드 스트림입니다.</translation>
    </message>
    <message>
      <source>Replica</source>
      <translation>복제본</translation>
    </message>
    <message>
      <source>One broker's copy of the log. The leader receives the orders, and the followers copy them.</source>
      <translation>한 브로커가 가진 로그의 사본입니다. 리더가 주문을 받고, 팔로워가 복제합니다.</translation>
    </message>
    <message>
      <source>The in-sync replicas: the leader, and the followers that keep up with it.</source>
      <translation>동기화된 복제본(in-sync replicas), 즉 리더와 리더를 잘 따라가는 팔로워입니다.</translation>
    </message>
    <message>
      <source>Who must have an order before it is acknowledged: the leader (1), or the whole ISR (all).</source>
      <translation>확인 응답 전에 누가 주문을 가져야 하는지 정합니다: 리더(1) 또는 ISR 전체(all).</translation>
    </message>
    <message>
      <source>With acks=all, the leader rejects orders while the ISR is smaller than this.</source>
      <translation>acks=all일 때 ISR이 이 값보다 작으면 리더가 주문을 거부합니다.</translation>
    </message>
    <message>
      <source>Replication factor</source>
      <translation>복제 계수</translation>
    </message>
    <message>
      <source>The number of replicas.</source>
      <translation>복제본의 수입니다.</translation>
    </message>
    <message>
      <source>Unclean election</source>
      <translation>언클린 선출</translation>
    </message>
    <message>
      <source>A replica that is not in the ISR becomes the leader.</source>
      <translation>ISR에 없는 복제본이 리더가 되는 것입니다.</translation>
    </message>
    <message>
      <source>Flush</source>
      <translation>플러시</translation>
    </message>
    <message>
      <source>To write records from the broker's memory to its disk.</source>
      <translation>브로커의 메모리에 있는 레코드를 디스크에 쓰는 것입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/puzzles/wording.py</name>
    <message>
      <source>A fix must not trade one error for another, so the goal has changed.</source>
      <translation>해결책이 한 오류를 다른 오류로 바꾸기만 해서는 안 되므로, 목표가 바뀌었습니다.</translation>
    </message>
    <message>
      <source>order {order}</source>
      <translation>주문 {order}</translation>
    </message>
    <message>
      <source>acknowledgment of order {order}</source>
      <translation>주문 {order}의 확인 응답</translation>
    </message>
    <message>
      <source>rejection of order {order}</source>
      <translation>주문 {order}의 거부 응답</translation>
    </message>
    <message>
      <source>copy of order {order} to broker {follower}</source>
      <translation>주문 {order} 사본 → 브로커 {follower}</translation>
    </message>
    <message>
      <source>commit of order {order}</source>
      <translation>주문 {order}의 커밋</translation>
    </message>
    <message>
      <source>response to the commit</source>
      <translation>커밋의 응답</translation>
    </message>
    <message>
      <source>Deliver {message}</source>
      <translation>{message} 전달</translation>
    </message>
    <message>
      <source>Drop {message}</source>
      <translation>{message} 버리기</translation>
    </message>
    <message>
      <source>Kill broker {broker}</source>
      <translation>브로커 {broker} 강제 종료</translation>
    </message>
    <message>
      <source>Cut the power of broker {broker}</source>
      <translation>브로커 {broker} 전원 차단</translation>
    </message>
    <message>
      <source>Restart broker {broker}</source>
      <translation>브로커 {broker} 재시작</translation>
    </message>
    <message>
      <source>Kill the producer</source>
      <translation>프로듀서 강제 종료</translation>
    </message>
    <message>
      <source>Restart the producer</source>
      <translation>프로듀서 재시작</translation>
    </message>
    <message>
      <source>Wait for the session timeout</source>
      <translation>세션 시간 초과 기다리기</translation>
    </message>
    <message>
      <source>Wait for the lag timeout</source>
      <translation>복제 지연 시간 초과 기다리기</translation>
    </message>
    <message>
      <source>Kill the consumer</source>
      <translation>컨슈머 강제 종료</translation>
    </message>
    <message>
      <source>Restart the consumer</source>
      <translation>컨슈머 재시작</translation>
    </message>
    <message>
      <source>broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>brokers {others} and {last}</source>
      <translation>브로커 {others}, {last}</translation>
    </message>
    <message>
      <source>{count} replicas</source>
      <translation>복제본 {count}개</translation>
    </message>
    <message>
      <source>drop {count} messages</source>
      <translation>메시지 {count}개 버리기</translation>
    </message>
    <message>
      <source>drop one message</source>
      <translation>메시지 1개 버리기</translation>
    </message>
    <message>
      <source>kill one broker</source>
      <translation>브로커 한 대 강제 종료</translation>
    </message>
    <message>
      <source>cut one broker's power</source>
      <translation>브로커 한 대 전원 차단</translation>
    </message>
    <message>
      <source>kill the producer once</source>
      <translation>프로듀서 한 번 강제 종료</translation>
    </message>
    <message>
      <source>kill the consumer once</source>
      <translation>컨슈머 한 번 강제 종료</translation>
    </message>
    <message>
      <source>{first} and {second}</source>
      <comment>two faults</comment>
      <translation>{first}과(와) {second}</translation>
    </message>
    <message>
      <source>Make any move that is still offered. You cannot drop or kill anything more.</source>
      <translation>남아 있는 수는 무엇이든 둘 수 있습니다. 버리기와 강제 종료는 더 할 수 없습니다.</translation>
    </message>
    <message>
      <source>Deliver any message. You can also {faults}.</source>
      <translation>어떤 메시지든 전달할 수 있습니다. {faults}도 할 수 있습니다.</translation>
    </message>
    <message>
      <source>A search played every sequence of up to {moves} moves in which you may {faults}. None reaches the goal.</source>
      <translation>{faults}을(를) 허용하고 {moves}수 이하의 모든 순서를 탐색했습니다. 목표에 도달하는 순서는 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/puzzles/board.py</name>
    <message>
      <source>Puzzle diagram</source>
      <translation>퍼즐 다이어그램</translation>
    </message>
    <message>
      <source>Click to see the protocol's name for this message, and its fields</source>
      <translation>클릭하면 이 메시지의 프로토콜 이름과 필드가 표시됩니다</translation>
    </message>
    <message>
      <source>Show the fields of {message}</source>
      <translation>{message}의 필드 보기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/puzzles/feature.py</name>
    <message>
      <source>Puzzles</source>
      <translation>퍼즐</translation>
    </message>
    <message>
      <source>How puzzles work</source>
      <translation>퍼즐 사용법</translation>
    </message>
    <message>
      <source>{done} of {total}</source>
      <translation>{done}/{total}</translation>
    </message>
    <message>
      <source>Puzzle: {title}</source>
      <translation>퍼즐: {title}</translation>
    </message>
    <message>
      <source>puzzle</source>
      <translation>퍼즐</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/puzzles/guide.py</name>
    <message>
      <source>Puzzle {number} of {total} · you are the network</source>
      <translation>퍼즐 {number}/{total} · 여러분이 네트워크입니다</translation>
    </message>
    <message>
      <source>Your fix: {fix}</source>
      <translation>선택한 해결책: {fix}</translation>
    </message>
    <message>
      <source>Can you still reach the goal? Replay your moves, or play by hand.</source>
      <translation>그래도 목표에 도달할 수 있을까요? 성공한 수를 재생하거나 직접 두어 보세요.</translation>
    </message>
    <message>
      <source>YOU MAY</source>
      <translation>할 수 있는 일</translation>
    </message>
    <message numerus="yes">
      <source>It can be done in {n} moves.</source>
      <translation>
        <numerusform>{n}수 만에 풀 수 있습니다.</numerusform>
      </translation>
    </message>
    <message>
      <source>You have made {count}.</source>
      <translation>지금까지 {count}수를 두었습니다.</translation>
    </message>
    <message>
      <source>Click Deliver or Drop in the diagram, and watch what the producer believes. Undo takes back any move.</source>
      <translation>다이어그램에서 전달 또는 버리기를 클릭하고 프로듀서가 무엇을 믿는지 보세요. 어떤 수든 실행 취소할 수 있습니다.</translation>
    </message>
    <message>
      <source>Next: pick a fix, and try again</source>
      <translation>다음: 해결책을 골라 다시 도전</translation>
    </message>
    <message>
      <source>Go back</source>
      <comment>in a puzzle</comment>
      <translation>돌아가기</translation>
    </message>
    <message>
      <source>Undo the wrong turn</source>
      <translation>잘못 둔 수 되돌리기</translation>
    </message>
    <message>
      <source>Replay my winning moves</source>
      <translation>성공한 수 재생</translation>
    </message>
    <message>
      <source>Hint</source>
      <translation>힌트</translation>
    </message>
    <message>
      <source>Start again</source>
      <translation>다시 시작</translation>
    </message>
    <message>
      <source>Pick another fix</source>
      <translation>다른 해결책 선택</translation>
    </message>
    <message>
      <source>You reached the goal</source>
      <translation>목표에 도달했습니다</translation>
    </message>
    <message>
      <source>This fix allows a different error</source>
      <translation>이 해결책은 다른 오류를 허용합니다</translation>
    </message>
    <message>
      <source>You beat this fix</source>
      <translation>이 해결책을 뚫었습니다</translation>
    </message>
    <message>
      <source>NOW PREVENT IT</source>
      <translation>이제 막아 보세요</translation>
    </message>
    <message>
      <source>Pick a fix, and then play against it.</source>
      <translation>해결책을 고른 다음, 그 해결책에 도전하세요.</translation>
    </message>
    <message>
      <source>✕ Beaten: {fix}</source>
      <translation>✕ 뚫림: {fix}</translation>
    </message>
    <message>
      <source>The fix holds</source>
      <translation>해결책이 통합니다</translation>
    </message>
    <message>
      <source>No producer config prevents this.</source>
      <translation>어떤 프로듀서 설정으로도 막을 수 없습니다.</translation>
    </message>
    <message>
      <source>New goal: {goal}</source>
      <translation>새 목표: {goal}</translation>
    </message>
    <message>
      <source>IN REAL CODE</source>
      <translation>실제 코드에서는</translation>
    </message>
    <message>
      <source>Next puzzle</source>
      <translation>다음 퍼즐</translation>
    </message>
    <message>
      <source>Open the lesson</source>
      <translation>레슨 열기</translation>
    </message>
    <message>
      <source>Play again</source>
      <translation>다시 풀기</translation>
    </message>
    <message>
      <source>ORIGINAL GOAL: NOT REACHED</source>
      <translation>원래 목표: 도달하지 않음</translation>
    </message>
    <message>
      <source>NEW GOAL: REACHED</source>
      <translation>새 목표: 도달함</translation>
    </message>
    <message>
      <source>NEW GOAL</source>
      <translation>새 목표</translation>
    </message>
    <message>
      <source>GOAL</source>
      <translation>목표</translation>
    </message>
    <message>
      <source>done</source>
      <translation>완료</translation>
    </message>
    <message>
      <source>not yet</source>
      <translation>대기 중</translation>
    </message>
    <message>
      <source>WHAT JUST HAPPENED</source>
      <translation>방금 일어난 일</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/puzzles/layout.py</name>
    <message>
      <source>next: {messages}</source>
      <translation>다음: {messages}</translation>
    </message>
    <message>
      <source>Deliver</source>
      <translation>전달</translation>
    </message>
    <message>
      <source>Drop</source>
      <comment>a message</comment>
      <translation>버리기</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/puzzles/legend.py</name>
    <message>
      <source>Terms in this puzzle</source>
      <translation>이 퍼즐의 용어</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/puzzles/page.py</name>
    <message>
      <source>Undo</source>
      <translation>실행 취소</translation>
    </message>
    <message>
      <source>Undo the last move</source>
      <translation>마지막 수 실행 취소</translation>
    </message>
    <message>
      <source>Time is stopped until you make a move.</source>
      <translation>수를 둘 때까지 시간이 멈춰 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/features/puzzles/party_cards.py</name>
    <message>
      <source>Broker {id}</source>
      <translation>브로커 {id}</translation>
    </message>
    <message>
      <source>HAS STORED</source>
      <translation>저장한 내용</translation>
    </message>
    <message>
      <source>order {order}</source>
      <translation>주문 {order}</translation>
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
      <source>ITS CODE</source>
      <translation>코드</translation>
    </message>
    <message>
      <source>waits here</source>
      <translation>여기서 대기</translation>
    </message>
    <message>
      <source>Billing database</source>
      <translation>청구 데이터베이스</translation>
    </message>
    <message>
      <source>bill: order {order}</source>
      <translation>청구: 주문 {order}</translation>
    </message>
    <message>
      <source>Wait for the timeout</source>
      <translation>시간 초과 기다리기</translation>
    </message>
    <message>
      <source>Controller</source>
      <translation>컨트롤러</translation>
    </message>
    <message>
      <source>elects the leader · receives heartbeats from {running} of {total} brokers</source>
      <translation>리더 선출 담당 · 브로커 {total}대 중 {running}대의 하트비트 수신</translation>
    </message>
    <message>
      <source>No timeout is running</source>
      <translation>진행 중인 시간 초과 없음</translation>
    </message>
    <message>
      <source>BELIEVES</source>
      <translation>믿고 있는 것</translation>
    </message>
    <message>
      <source>Cut power</source>
      <translation>전원 차단</translation>
    </message>
    <message>
      <source>Kill</source>
      <translation>강제 종료</translation>
    </message>
    <message>
      <source>Restart</source>
      <translation>재시작</translation>
    </message>
    <message>
      <source>empty</source>
      <translation>비어 있음</translation>
    </message>
  </context>
</TS>

<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/learn/grading/advice.py</name>
    <message>
      <source>Wait until the producer has reported a result for every record that you sent.</source>
      <translation>보낸 모든 레코드의 결과를 프로듀서가 알려 줄 때까지 기다리세요.</translation>
    </message>
    <message>
      <source>Commit only after that, once for each poll that returned records, and turn automatic commits off.</source>
      <translation>그다음에, 레코드를 받은 폴링마다 한 번만 커밋하고 자동 커밋은 끄세요.</translation>
    </message>
    <message>
      <source>Make the producer wait for all in-sync replicas (acks=all).</source>
      <translation>프로듀서가 ISR의 모든 레플리카를 기다리게 하세요(acks=all).</translation>
    </message>
    <message>
      <source>Turn on the producer's idempotence.</source>
      <translation>프로듀서의 멱등성을 켜세요.</translation>
    </message>
    <message>
      <source>Make a new group start at the earliest offset.</source>
      <translation>새 그룹이 가장 앞의 오프셋부터 읽게 하세요.</translation>
    </message>
    <message>
      <source>In the producer's config, set {setting}.</source>
      <translation>프로듀서 설정에 {setting} 값을 지정하세요.</translation>
    </message>
    <message>
      <source>In the consumer's config, set {setting}.</source>
      <translation>컨슈머 설정에 {setting} 값을 지정하세요.</translation>
    </message>
    <message>
      <source>After sending the records, call {flush} without a timeout.</source>
      <translation>레코드를 보낸 뒤 타임아웃 없이 {flush} 함수를 호출하세요.</translation>
    </message>
    <message>
      <source>Only then call {commit}, once for each poll that returned records. In the consumer's config, set {setting}.</source>
      <translation>그다음에, 레코드를 받은 폴링마다 {commit} 함수를 한 번만 호출하세요. 컨슈머 설정에 {setting} 값을 지정하세요.</translation>
    </message>
    <message>
      <source>Put await before every {send}, and use a plain for loop, so that your code waits for each write.</source>
      <translation>모든 {send} 앞에 await를 붙이고 일반 for 문을 사용해서, 코드가 각 쓰기를 기다리게 하세요.</translation>
    </message>
    <message>
      <source>Leave autoCommit on, and do not commit yourself: KafkaJS commits a record after eachMessage has finished.</source>
      <translation>autoCommit을 켜 두고 직접 커밋하지 마세요. KafkaJS는 eachMessage가 끝난 뒤에 레코드를 커밋합니다.</translation>
    </message>
    <message>
      <source>Pass {option} to {function}.</source>
      <translation>{function}에 {option} 옵션을 넘기세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/causes.py</name>
    <message>
      <source>Your program was still running, but did not send it again.</source>
      <translation>프로그램은 실행 중이었지만 이 레코드를 다시 보내지 않았습니다.</translation>
    </message>
    <message>
      <source>A commit, automatic or not, may cover a record only after the write for that record is confirmed.</source>
      <translation>자동이든 아니든, 커밋은 쓰기가 확인된 레코드까지만 포함해야 합니다.</translation>
    </message>
    <message>
      <source>Your program wrote to {other} instead of {topic}.</source>
      <translation>프로그램이 {topic} 토픽이 아니라 {other} 토픽에 썼습니다.</translation>
    </message>
    <message>
      <source>Your program began a transaction, but did not commit it, so its records are hidden.</source>
      <translation>프로그램이 트랜잭션을 시작하고 커밋하지 않아 레코드가 보이지 않습니다.</translation>
    </message>
    <message>
      <source>After a BufferError, the record is not in the queue. Your program must send it again, or exit with status 1.</source>
      <translation>BufferError가 나면 그 레코드는 큐에 들어가지 않은 것입니다. 프로그램은 레코드를 다시 보내거나 종료 코드 1로 끝나야 합니다.</translation>
    </message>
    <message>
      <source>A write counts as done only when it is confirmed.</source>
      <translation>쓰기는 확인을 받아야만 끝난 것입니다.</translation>
    </message>
    <message>
      <source>{label} is malformed, and your program did not keep it. Send its original value to {topic}.</source>
      <translation>{label} 레코드는 형식이 잘못되었는데 프로그램이 보관하지 않았습니다. 원래 값을 {topic} 토픽에 보내세요.</translation>
    </message>
    <message>
      <source>With acks=0, your producer never learns that a write was lost.</source>
      <translation>acks=0이면 프로듀서는 쓰기가 유실되어도 알 수 없습니다.</translation>
    </message>
    <message>
      <source>With acks=1, the leader confirmed records that no follower had, and they were lost with it.</source>
      <translation>acks=1이어서 어느 팔로워에도 없는 레코드를 리더가 확인해 주었고, 그 레코드는 리더와 함께 유실되었습니다.</translation>
    </message>
    <message>
      <source>It was not sent again. Aborting a transaction does not move the consumer back. After an abort, exit with status 1, or seek every partition back to the first record of the aborted poll.</source>
      <translation>이 레코드는 다시 전송되지 않았습니다. 트랜잭션을 중단해도 컨슈머는 되돌아가지 않습니다. 중단한 뒤에는 종료 코드 1로 끝내거나, 모든 파티션을 중단된 폴링의 첫 레코드로 되돌리세요(seek).</translation>
    </message>
    <message>
      <source>When a write fails, your program must exit with status 1, or send the record until it is confirmed.</source>
      <translation>쓰기가 실패하면 종료 코드 1로 끝내거나, 확인될 때까지 레코드를 다시 보내야 합니다.</translation>
    </message>
    <message>
      <source>When a write fails, your program must exit without committing, or send the record until it is confirmed.</source>
      <translation>쓰기가 실패하면 커밋하지 않고 종료하거나, 확인될 때까지 레코드를 다시 보내야 합니다.</translation>
    </message>
    <message>
      <source>After a failed write, nothing may commit that record on the way out: not the loop, not a finally block, and not close() with automatic commits.</source>
      <translation>쓰기가 실패한 뒤에는 종료 과정에서 그 레코드를 커밋하면 안 됩니다. 반복문에서도, finally 블록에서도, 자동 커밋이 켜진 close()에서도 마찬가지입니다.</translation>
    </message>
    <message>
      <source>That commit was not part of the transaction with the result. Do not let the consumer commit. Send its offsets to the producer's transaction instead.</source>
      <translation>그 커밋은 결과가 든 트랜잭션에 속하지 않았습니다. 컨슈머가 직접 커밋하게 하지 말고, 오프셋을 프로듀서의 트랜잭션에 보내세요.</translation>
    </message>
    <message>
      <source>The consumer's position is after the whole poll. Write all results of a poll in one transaction.</source>
      <translation>컨슈머의 위치는 폴링한 레코드 전체의 뒤에 있습니다. 한 폴링의 결과는 모두 한 트랜잭션에 쓰세요.</translation>
    </message>
    <message>
      <source>That commit covered records that your program had fetched but not yet sent. Commit only when the writes for all records of a poll are confirmed.</source>
      <translation>그 커밋에는 가져오기만 하고 아직 보내지 않은 레코드가 포함되었습니다. 폴링한 모든 레코드의 쓰기가 확인된 뒤에만 커밋하세요.</translation>
    </message>
    <message>
      <source>Later records with its key were written.</source>
      <translation>같은 키의 이후 레코드는 기록되었습니다.</translation>
    </message>
    <message>
      <source>Your program was still running, but was not writing.</source>
      <translation>프로그램은 실행 중이었지만 쓰고 있지 않았습니다.</translation>
    </message>
    <message>
      <source>A sleep or a timeout confirms nothing. Exit with status 0 only when every write is confirmed.</source>
      <translation>sleep이나 시간 초과는 아무것도 확인해 주지 않습니다. 모든 쓰기가 확인되었을 때만 종료 코드 0으로 끝내세요.</translation>
    </message>
    <message>
      <source>Exit with status 0 only when every record is sent and confirmed.</source>
      <translation>모든 레코드를 보내고 확인받았을 때만 종료 코드 0으로 끝내세요.</translation>
    </message>
    <message>
      <source>Your program exited before these records were written. Send each one. Sending only queues a record.</source>
      <translation>이 레코드들이 쓰이기 전에 프로그램이 종료되었습니다. 빠짐없이 보내세요. 전송 호출은 레코드를 큐에 넣기만 합니다.</translation>
    </message>
    <message>
      <source>Your consumer started after {label}, which was already waiting.</source>
      <translation>컨슈머가 이미 들어와 있던 {label} 뒤에서부터 읽기 시작했습니다.</translation>
    </message>
    <message>
      <source>Your program never fetched {label} from partition {partition}. It must read all partitions of {topic}.</source>
      <translation>프로그램이 파티션 {partition}에서 {label} 레코드를 가져오지 않았습니다. {topic} 토픽의 모든 파티션을 읽어야 합니다.</translation>
    </message>
    <message>
      <source>Your consumer fetched these records, but nothing was written to {topic}. Send a record for each of them.</source>
      <translation>컨슈머가 이 레코드를 페치했지만 {topic} 토픽에는 아무것도 쓰이지 않았습니다. 레코드마다 결과를 보내세요.</translation>
    </message>
    <message>
      <source>Your program moved on without a result for it.</source>
      <translation>프로그램이 이 레코드의 결과를 남기지 않고 넘어갔습니다.</translation>
    </message>
    <message>
      <source>Your consumer fetched {label}, but had neither written its result nor committed it at the time limit.</source>
      <translation>컨슈머가 {label} 레코드를 가져왔지만, 제한 시간까지 결과를 쓰지도 커밋하지도 않았습니다.</translation>
    </message>
    <message>
      <source>Nothing had failed, so your program itself sends these records more than once.</source>
      <translation>실패한 것이 없었으므로 프로그램이 스스로 이 레코드를 여러 번 보내고 있습니다.</translation>
    </message>
    <message>
      <source>The copy was sent as a new record, which idempotence cannot detect. Leave the retries to the producer.</source>
      <translation>사본이 새 레코드로 전송되어 멱등성으로는 걸러낼 수 없습니다. 재시도는 프로듀서에 맡기세요.</translation>
    </message>
    <message>
      <source>Your producer got no response and sent the batch again. The broker could not tell that it was a retry.</source>
      <translation>프로듀서가 응답을 받지 못해 배치를 다시 보냈습니다. 브로커는 그것이 재시도임을 알 수 없었습니다.</translation>
    </message>
    <message>
      <source>Without a transaction, a write stays even if its input is read again.</source>
      <translation>트랜잭션이 없으면 입력을 다시 읽더라도 이전 쓰기가 그대로 남습니다.</translation>
    </message>
    <message>
      <source>Your program committed the output without its offsets, so the input was read again. For every partition, send the offset after the last handled record to the transaction that has its output.</source>
      <translation>프로그램이 오프셋 없이 출력만 커밋해 입력을 다시 읽었습니다. 파티션마다 마지막으로 처리한 레코드의 다음 오프셋을, 그 출력이 든 트랜잭션에 보내세요.</translation>
    </message>
    <message>
      <source>Your program had written these records but had not committed their input, so it was read again. Write them in a transaction, and send the consumer's offsets to that transaction instead of committing them.</source>
      <translation>프로그램이 이 레코드를 썼지만 입력을 커밋하지 못해 다시 읽었습니다. 레코드를 트랜잭션 안에서 쓰고, 컨슈머의 오프셋은 직접 커밋하지 말고 그 트랜잭션에 보내세요.</translation>
    </message>
    <message>
      <source>Use the value of each record's “{field}” field as its key, such as {expected} for {label}.</source>
      <translation>각 레코드의 “{field}” 필드 값을 키로 쓰세요. 예를 들어 {label}의 키는 {expected}입니다.</translation>
    </message>
    <message>
      <source>{label} has no key, so the producer may choose any partition.</source>
      <translation>{label} 레코드에 키가 없어 프로듀서가 아무 파티션이나 고를 수 있습니다.</translation>
    </message>
    <message>
      <source>The key decides the partition, and {label} has the key {key}.</source>
      <translation>파티션은 키로 정해지는데, {label}의 키는 {key}입니다.</translation>
    </message>
    <message>
      <source>The keys are right, but the partition was not chosen from them. Use a partitioner that hashes the key.</source>
      <translation>키는 맞지만 파티션이 키에 따라 선택되지 않았습니다. 키를 해시하는 파티셔너를 사용하세요.</translation>
    </message>
    <message>
      <source>They were not both members of the group {group}.</source>
      <translation>두 인스턴스가 함께 {group} 그룹의 멤버였던 적이 없습니다.</translation>
    </message>
    <message>
      <source>Subscribe to the topic instead of assigning its partitions.</source>
      <translation>파티션을 직접 할당하지 말고 토픽을 구독하세요.</translation>
    </message>
    <message>
      <source>They have the same group.instance.id. Remove that config.</source>
      <translation>두 인스턴스의 group.instance.id가 같습니다. 이 설정을 제거하세요.</translation>
    </message>
    <message>
      <source>The first instance committed {label} and gave up its partition before the result was confirmed, so the second instance overtook it. Before a partition is given up, the writes for all of its committed records must be confirmed, however long that takes. Wait for them before the next poll, or in the callback for revoked partitions.</source>
      <translation>첫 인스턴스가 결과를 확인받기 전에 {label} 레코드를 커밋하고 파티션을 넘겨, 두 번째 인스턴스가 앞질렀습니다. 파티션을 넘기기 전에는 아무리 오래 걸려도 커밋한 모든 레코드의 쓰기가 확인되어야 합니다. 다음 폴링 전이나 파티션 회수 콜백에서 기다리세요.</translation>
    </message>
    <message>
      <source>A later batch overtook the retry. Idempotence keeps their order.</source>
      <translation>뒤의 배치가 재시도를 앞질렀습니다. 멱등성을 켜면 순서가 유지됩니다.</translation>
    </message>
    <message>
      <source>The later record was written first.</source>
      <translation>뒤의 레코드가 먼저 기록되었습니다.</translation>
    </message>
    <message>
      <source>Nothing had failed, so your program itself sent them in that order.</source>
      <translation>장애가 없었으므로 프로그램이 직접 그 순서로 보낸 것입니다.</translation>
    </message>
    <message>
      <source>Your consumer uses the group {other}. Set group.id={group}.</source>
      <translation>컨슈머가 {other} 그룹을 사용합니다. group.id={group} 설정을 사용하세요.</translation>
    </message>
    <message>
      <source>Your program made no commit, so a restart would repeat all of its work.</source>
      <translation>프로그램이 커밋을 하지 않아서, 재시작하면 모든 작업을 반복하게 됩니다.</translation>
    </message>
    <message>
      <source>Send the consumer's offsets to each transaction before you commit it.</source>
      <translation>트랜잭션을 커밋하기 전에 매번 컨슈머의 오프셋을 트랜잭션에 보내세요.</translation>
    </message>
    <message>
      <source>Your program committed other partitions, but never {topic}-{partition}. Each partition has its own offset.</source>
      <translation>프로그램이 다른 파티션은 커밋했지만 {topic}-{partition} 파티션은 커밋하지 않았습니다. 오프셋은 파티션마다 따로 있습니다.</translation>
    </message>
    <message>
      <source>In {topic}-{partition}, the committed offset is still {committed}, but it must be {end}.</source>
      <translation>{topic}-{partition}의 커밋된 오프셋이 아직 {committed}입니다. 올바른 값은 {end}입니다.</translation>
    </message>
    <message>
      <source>A committed offset is the next record to read: the last handled offset plus one.</source>
      <translation>커밋된 오프셋은 다음에 읽을 레코드, 즉 마지막으로 처리한 오프셋에 1을 더한 값입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/check.py</name>
    <message>
      <source>The check was canceled.</source>
      <translation>검사가 취소되었습니다.</translation>
    </message>
    <message>
      <source>Your program could not be started.</source>
      <translation>프로그램을 시작할 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/comparison.py</name>
    <message>
      <source>The value {value} is not a JSON object like {example}.</source>
      <translation>{value} 값은 {example} 같은 JSON 객체가 아닙니다.</translation>
    </message>
    <message>
      <source>The value {value} needs the field “{field}” with the id of an input record, such as {label}.</source>
      <translation>{value} 값에는 {label} 같은 입력 레코드의 ID가 담긴 “{field}” 필드가 필요합니다.</translation>
    </message>
    <message>
      <source>{label} is malformed, so it belongs only in {topic}.</source>
      <translation>{label} 레코드는 형식이 잘못되었으므로 {topic} 토픽에만 있어야 합니다.</translation>
    </message>
    <message>
      <source>A dead letter must have the original value, byte for byte, but its value is {value}.</source>
      <translation>데드 레터의 값은 원래 값과 바이트 단위로 같아야 하지만 {value}입니다.</translation>
    </message>
    <message>
      <source>{label} is valid. Send a record to {topic} only if that record itself cannot be parsed.</source>
      <translation>{label} 레코드는 정상입니다. 그 레코드 자체를 파싱할 수 없을 때만 {topic} 토픽에 보내세요.</translation>
    </message>
    <message>
      <source>The record for {label} has no field “{field}”, which must be {expected}.</source>
      <translation>{label}의 레코드에 “{field}” 필드가 없습니다. 올바른 값은 {expected}입니다.</translation>
    </message>
    <message>
      <source>For {label}, “{field}” is {actual}, but it must be {expected}, because this run's input was {input}.</source>
      <translation>{label}의 “{field}” 필드가 {actual}입니다. 이번 실행의 입력은 {input}이므로 올바른 값은 {expected}입니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/faults.py</name>
    <message>
      <source>A broker delayed your program's writes.</source>
      <translation>브로커가 프로그램의 쓰기를 지연시켰습니다.</translation>
    </message>
    <message>
      <source>The brokers delayed your program's writes. The check cannot shorten this producer's queue.</source>
      <translation>브로커가 프로그램의 쓰기를 지연시켰습니다. 검사는 이 프로듀서의 큐를 줄일 수 없습니다.</translation>
    </message>
    <message>
      <source>The brokers delayed your program's writes, and the producer's queue had room for only {count} records.</source>
      <translation>브로커가 프로그램의 쓰기를 지연시켰고, 프로듀서의 큐에는 레코드 {count}개만 들어갈 수 있었습니다.</translation>
    </message>
    <message>
      <source>The broker stored a batch, but the connection broke before its response arrived.</source>
      <translation>브로커가 배치를 저장했지만 응답이 도착하기 전에 연결이 끊겼습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} was killed while only it had the latest records.</source>
      <translation>최신 레코드가 브로커 {broker}에만 있을 때 그 브로커가 강제 종료되었습니다.</translation>
    </message>
    <message>
      <source>The broker rejected your program's first write to {topic} with {error}, which a producer does not retry.</source>
      <translation>브로커가 {topic} 토픽에 대한 프로그램의 첫 쓰기를 {error} 오류로 거부했습니다. 프로듀서는 이 오류를 재시도하지 않습니다.</translation>
    </message>
    <message>
      <source>The broker rejected a write to {topic} with {error}, which a producer does not retry.</source>
      <translation>브로커가 {topic} 토픽에 대한 쓰기를 {error} 오류로 거부했습니다. 프로듀서는 이 오류를 재시도하지 않습니다.</translation>
    </message>
    <message>
      <source>Your program was killed just after a commit, and restarted.</source>
      <translation>프로그램이 커밋 직후 강제 종료되었다가 재시작되었습니다.</translation>
    </message>
    <message>
      <source>Your program was killed while it waited for a write, and restarted.</source>
      <translation>프로그램이 쓰기를 기다리는 동안 강제 종료되었다가 재시작되었습니다.</translation>
    </message>
    <message>
      <source>Your program was killed just before a commit took effect, and restarted.</source>
      <translation>프로그램이 커밋이 적용되기 직전에 강제 종료되었다가 재시작되었습니다.</translation>
    </message>
    <message>
      <source>A second instance joined while the writes of the first were delayed, and left again.</source>
      <translation>첫 번째 인스턴스의 쓰기가 지연되는 동안 두 번째 인스턴스가 들어왔다가 다시 나갔습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/judge.py</name>
    <message>
      <source>{records} and {count} more</source>
      <translation>{records} 외 {count}개</translation>
    </message>
    <message>
      <source>{first} to {last}</source>
      <translation>{first}~{last}</translation>
    </message>
    <message>
      <source>The record at offset {offset} of {topic}-{partition} matches no input record.</source>
      <translation>{topic}-{partition}의 오프셋 {offset}에 있는 레코드가 어느 입력 레코드와도 맞지 않습니다.</translation>
    </message>
    <message>
      <source>The topic {topic} has a wrong record for {records}.</source>
      <translation>{topic} 토픽에서 {records}의 레코드가 잘못되었습니다.</translation>
    </message>
    <message>
      <source>Your program exited, but it must keep running.</source>
      <translation>프로그램이 종료되었지만 계속 실행되어야 합니다.</translation>
    </message>
    <message>
      <source>The topic {topic} has no record for {records}.</source>
      <translation>{topic} 토픽에 {records}의 레코드가 없습니다.</translation>
    </message>
    <message>
      <source>It printed this exception: {error}</source>
      <translation>프로그램이 다음 예외를 출력했습니다: {error}</translation>
    </message>
    <message>
      <source>The topic {topic} has more than one record for {records}.</source>
      <translation>{topic} 토픽에 {records}의 레코드가 두 번 이상 있습니다.</translation>
    </message>
    <message>
      <source>{first} and {second} have the same “{field}”, but are in different partitions of {topic}.</source>
      <translation>{first}, {second} 레코드는 “{field}” 필드가 같지만 {topic} 토픽의 서로 다른 파티션에 있습니다.</translation>
    </message>
    <message>
      <source>All records are in one partition of {topic}, so only one consumer could work on them.</source>
      <translation>모든 레코드가 {topic} 토픽의 한 파티션에 있어 컨슈머 하나만 처리할 수 있습니다.</translation>
    </message>
    <message>
      <source>The two instances did not divide the partitions of {topic}.</source>
      <translation>두 인스턴스가 {topic} 토픽의 파티션을 나누지 않았습니다.</translation>
    </message>
    <message>
      <source>In {topic}, {later} comes before {earlier}, which has the same “{field}”.</source>
      <translation>{topic} 토픽에서 {later} 레코드가 “{field}” 필드가 같은 {earlier} 레코드보다 앞에 있습니다.</translation>
    </message>
    <message>
      <source>The group {group} has not committed {records}.</source>
      <translation>{group} 그룹이 {records} 레코드를 커밋하지 않았습니다.</translation>
    </message>
    <message>
      <source>All records are written. Your program must then exit with status 0.</source>
      <translation>모든 레코드가 기록되었습니다. 그 뒤에는 프로그램이 종료 코드 0으로 끝나야 합니다.</translation>
    </message>
    <message>
      <source>Your program did not exit.</source>
      <translation>프로그램이 종료되지 않았습니다.</translation>
    </message>
    <message>
      <source>Your program wrote {written} records for {count} input records, so the check stopped it.</source>
      <translation>프로그램이 입력 레코드 {count}개에 대해 레코드 {written}개를 써서 검사가 프로그램을 중지했습니다.</translation>
    </message>
    <message>
      <source>The time limit passed while the check was waiting for your program's next write or commit.</source>
      <translation>프로그램의 다음 쓰기나 커밋을 기다리는 동안 제한 시간이 지났습니다.</translation>
    </message>
    <message>
      <source>The case could not be completed.</source>
      <translation>케이스를 끝까지 실행하지 못했습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/overload.py</name>
    <message>
      <source>This machine is overloaded: the check waited up to {seconds:.1f} s at a time for a CPU. This says nothing about your program. Close other programs, and check again.</source>
      <translation>이 컴퓨터가 과부하 상태입니다. 검사가 CPU를 한 번에 최대 {seconds:.1f}초 기다렸습니다. 프로그램에 대한 판정은 아닙니다. 다른 프로그램을 닫고 다시 검사하세요.</translation>
    </message>
    <message>
      <source>The computer slept during the check. This says nothing about your program. Check again.</source>
      <translation>검사 중에 컴퓨터가 절전 상태였습니다. 프로그램의 문제가 아닙니다. 다시 검사하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/program_errors.py</name>
    <message>
      <source>Your program printed {error}, and exited with status {status}.</source>
      <translation>프로그램이 {error} 오류를 출력하고 종료 코드 {status}(으)로 끝났습니다.</translation>
    </message>
    <message>
      <source>Your program printed {error} at {location}, and exited with status {status}.</source>
      <translation>프로그램이 {location}에서 발생한 {error} 오류를 출력하고 종료 코드 {status}(으)로 끝났습니다.</translation>
    </message>
    <message>
      <source>Your program exited with status {status}.</source>
      <translation>프로그램이 종료 코드 {status}(으)로 끝났습니다.</translation>
    </message>
    <message>
      <source>Your program does not compile.</source>
      <translation>프로그램이 컴파일되지 않습니다.</translation>
    </message>
    <message>
      <source>Your program crashed: {error}</source>
      <translation>프로그램이 비정상 종료되었습니다: {error}</translation>
    </message>
    <message>
      <source>Your program never connected to Kafka.</source>
      <translation>프로그램이 Kafka에 연결하지 않았습니다.</translation>
    </message>
    <message>
      <source>It was still running at the time limit, and the cluster had received no request from it. The cluster's address is in KAFKA_BOOTSTRAP_SERVERS, and differs for each case.</source>
      <translation>제한 시간까지 프로그램이 실행 중이었지만 클러스터는 아무 요청도 받지 못했습니다. 클러스터 주소는 KAFKA_BOOTSTRAP_SERVERS에 있으며 케이스마다 다릅니다.</translation>
    </message>
    <message>
      <source>Your program exited before it connected to Kafka.</source>
      <translation>프로그램이 Kafka에 연결하기 전에 종료되었습니다.</translation>
    </message>
    <message>
      <source>Send the records to the address in KAFKA_BOOTSTRAP_SERVERS, and wait until they are confirmed before exiting, because sending only queues a record.</source>
      <translation>KAFKA_BOOTSTRAP_SERVERS의 주소로 레코드를 보내고, 확인될 때까지 기다린 뒤 종료하세요. 전송 호출은 레코드를 큐에 넣기만 합니다.</translation>
    </message>
    <message>
      <source>More records can arrive at any time. Subscribe to {topic}, and keep polling until the check stops your program.</source>
      <translation>레코드는 언제든 더 올 수 있습니다. {topic} 토픽을 구독하고, 검사가 프로그램을 중지할 때까지 계속 폴링하세요.</translation>
    </message>
    <message>
      <source>The command “python” is KafkaLab's own, which has confluent-kafka. For other packages, create a .venv in the folder.</source>
      <translation>“python” 명령은 confluent-kafka가 들어 있는 KafkaLab의 Python입니다. 다른 패키지를 쓰려면 폴더에 .venv를 만드세요.</translation>
    </message>
    <message>
      <source>There was nothing new to commit. A commit covers the whole poll, so commit once, after its last record, and not after an empty poll.</source>
      <translation>새로 커밋할 것이 없었습니다. 커밋은 폴링 전체에 적용되므로 마지막 레코드 뒤에 한 번만 커밋하고, 빈 폴링 뒤에는 커밋하지 마세요.</translation>
    </message>
    <message>
      <source>It had fetched {label}, which is malformed and probably caused this. Catch the parser's error, send the record to {topic}, and continue.</source>
      <translation>페치한 {label} 레코드의 형식이 잘못된 것이 원인으로 보입니다. 파서의 오류를 잡아 레코드를 {topic} 토픽에 보내고 계속 진행하세요.</translation>
    </message>
    <message>
      <source>It did not recover from the fault.</source>
      <translation>프로그램이 장애에서 복구하지 못했습니다.</translation>
    </message>
    <message>
      <source>See what your program printed for the details.</source>
      <translation>자세한 내용은 프로그램의 출력을 확인하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/story.py</name>
    <message>
      <source>{label} ({topic}-{partition}, offset {offset})</source>
      <translation>{label}({topic}-{partition}, 오프셋 {offset})</translation>
    </message>
    <message>
      <source>Fetched.</source>
      <translation>가져왔습니다.</translation>
    </message>
    <message>
      <source>No write for it reached a broker.</source>
      <translation>이 레코드의 쓰기는 브로커에 도달하지 않았습니다.</translation>
    </message>
    <message>
      <source>The program was killed.</source>
      <translation>프로그램이 강제 종료되었습니다.</translation>
    </message>
    <message>
      <source>The program exited with status {status}.</source>
      <translation>프로그램이 종료되었습니다(종료 코드 {status}).</translation>
    </message>
    <message>
      <source>Sent to {topic}.</source>
      <translation>{topic} 토픽에 보냈습니다.</translation>
    </message>
    <message>
      <source>Sent again.</source>
      <translation>다시 보냈습니다.</translation>
    </message>
    <message>
      <source>The program aborted the transaction.</source>
      <translation>프로그램이 트랜잭션을 중단했습니다.</translation>
    </message>
    <message>
      <source>The write was confirmed again.</source>
      <translation>쓰기가 다시 확인되었습니다.</translation>
    </message>
    <message>
      <source>The write was confirmed.</source>
      <translation>쓰기가 확인되었습니다.</translation>
    </message>
    <message>
      <source>The write was rejected with {error}.</source>
      <translation>쓰기가 {error} 오류로 거부되었습니다.</translation>
    </message>
    <message>
      <source>The write asked for no confirmation.</source>
      <translation>쓰기가 확인을 요청하지 않았습니다.</translation>
    </message>
    <message>
      <source>The write got no response.</source>
      <translation>쓰기가 응답을 받지 못했습니다.</translation>
    </message>
    <message>
      <source>Offset {offset} was committed as the program exited.</source>
      <translation>프로그램이 종료되면서 오프셋이 커밋되었습니다({offset}).</translation>
    </message>
    <message>
      <source>Offset {offset} was committed in a transaction.</source>
      <translation>트랜잭션에서 오프셋이 커밋되었습니다({offset}).</translation>
    </message>
    <message>
      <source>Offset {offset} was committed.</source>
      <translation>오프셋이 커밋되었습니다({offset}).</translation>
    </message>
    <message>
      <source>The write for {label}, a later record of that partition, was confirmed.</source>
      <translation>같은 파티션의 뒤 레코드인 {label}의 쓰기가 확인되었습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/learn/grading/trial.py</name>
    <message>
      <source>Your program exited by itself, and was restarted.</source>
      <translation>프로그램이 스스로 종료되어 재시작되었습니다.</translation>
    </message>
  </context>
</TS>

<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/client/client.py</name>
    <message>
      <source>Topic {topic!r} does not exist.</source>
      <translation>{topic} 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>Partition {partition} does not exist.</source>
      <translation>{partition} 파티션이 없습니다.</translation>
    </message>
    <message>
      <source>{partition} has no leader.</source>
      <translation>{partition}에 리더가 없습니다.</translation>
    </message>
    <message>
      <source>The request did not succeed within {seconds} s: {reason}</source>
      <translation>{seconds}초 안에 성공하지 못했습니다: {reason}</translation>
    </message>
    <message>
      <source>Broker {broker} is not online.</source>
      <translation>브로커 {broker}이(가) 온라인이 아닙니다.</translation>
    </message>
    <message>
      <source>No broker is running.</source>
      <translation>실행 중인 브로커가 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/connection.py</name>
    <message>
      <source>Nothing is listening on {address}. Check the port and make sure that the broker is running.</source>
      <translation>{address}에서 수신 중인 프로세스가 없습니다. 포트와 브로커 실행 여부를 확인하세요.</translation>
    </message>
    <message>
      <source>Cannot resolve the host name in {address}. Check the spelling.</source>
      <translation>{address}의 호스트를 찾을 수 없습니다. 철자를 확인하세요.</translation>
    </message>
    <message>
      <source>{address} did not respond in time.</source>
      <translation>{address}에서 제시간에 응답하지 않았습니다.</translation>
    </message>
    <message>
      <source>{address} closed the connection.</source>
      <translation>{address}에서 연결을 닫았습니다.</translation>
    </message>
    <message>
      <source>The connection to {address} failed: {reason}</source>
      <translation>{address} 연결에 실패했습니다: {reason}</translation>
    </message>
    <message>
      <source>KafkaLab and the broker at {address} have no {api} version in common.</source>
      <translation>{address}의 브로커가 {api} 요청을 지원하지 않거나, KafkaLab이 지원하지 않는 버전만 지원합니다.</translation>
    </message>
    <message>
      <source>A number is out of range or a string is too long for the {api} request.</source>
      <translation>숫자나 텍스트가 {api} 요청의 허용 범위를 벗어납니다.</translation>
    </message>
    <message>
      <source>{address} closed the connection. If it needs SASL, set security.protocol and sasl.mechanism.</source>
      <translation>{address}에서 연결을 닫았습니다. SASL이 필요하다면 security.protocol과 sasl.mechanism을 설정하세요.</translation>
    </message>
    <message>
      <source>{address} closed the connection during the TLS handshake. If it does not use TLS, change security.protocol.</source>
      <translation>{address}에서 TLS 핸드셰이크 중에 연결을 끊었습니다. TLS를 사용하지 않는다면 security.protocol을 바꾸세요.</translation>
    </message>
    <message>
      <source>The server at {address} is not a Kafka broker. Check the port.</source>
      <translation>{address}의 서버는 Kafka 브로커가 아닙니다. 포트를 확인하세요.</translation>
    </message>
    <message>
      <source>{address} expects TLS. Set security.protocol to SSL or SASL_SSL.</source>
      <translation>{address}에는 TLS가 필요합니다. security.protocol을 SSL 또는 SASL_SSL로 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/groups.py</name>
    <message>
      <source>Kafka does not support removing members from a share group.</source>
      <translation>Kafka는 공유 그룹의 멤버 제거를 지원하지 않습니다.</translation>
    </message>
    <message>
      <source>Group {group} has no member {member}.</source>
      <translation>{group} 그룹에 {member} 멤버가 없습니다.</translation>
    </message>
    <message>
      <source>Group {group} has active members ({error}). Stop its consumers first.</source>
      <translation>{group} 그룹에 활성 멤버가 있습니다({error}). 먼저 컨슈머를 중지하세요.</translation>
    </message>
    <message>
      <source>Group {group} does not exist ({error}).</source>
      <translation>{group} 그룹이 없습니다({error}).</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/metadata.py</name>
    <message>
      <source>{text} is not a valid address. Use host:port, such as localhost:9092.</source>
      <translation>올바른 주소가 아닙니다: {text}. localhost:9092처럼 호스트:포트 형식으로 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/offset_lists.py</name>
    <message>
      <source>Line {line} is invalid. Use topic,partition,offset, such as orders,0,500.</source>
      <translation>{line}번째 줄이 orders,0,500과 같은 토픽,파티션,오프셋 형식이 아닙니다.</translation>
    </message>
    <message>
      <source>Line {line} is a duplicate entry for {partition}.</source>
      <translation>{line}번째 줄에 {partition}의 오프셋이 중복됩니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/placement.py</name>
    <message>
      <source>Cannot place {replicas} replicas on {brokers} brokers. Change the replication factor or the number of brokers.</source>
      <translation>복제본 {replicas}개를 브로커 {brokers}개에 배치할 수 없습니다. 복제 계수나 브로커 수를 바꾸세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/quorum.py</name>
    <message>
      <source>Controller {node_id} did not catch up with the quorum within {seconds:g} s.</source>
      <translation>컨트롤러 {node_id}이(가) {seconds:g}초 안에 쿼럼을 따라잡지 못했습니다.</translation>
    </message>
    <message>
      <source>Controller {node_id} is not a voter. Current voters: {ids}.</source>
      <translation>컨트롤러 {node_id}은(는) 투표자({ids})가 아닙니다.</translation>
    </message>
    <message>
      <source>This controller is the only voter. Add another controller first.</source>
      <translation>유일한 투표자입니다. 먼저 다른 컨트롤러를 추가하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/reassignments.py</name>
    <message>
      <source>{partition} needs at least one broker, and no broker may be listed twice.</source>
      <translation>{partition}에는 브로커가 하나 이상 필요하며 중복될 수 없습니다.</translation>
    </message>
    <message>
      <source>Broker {broker} is not online.</source>
      <translation>브로커 {broker}이(가) 온라인이 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/resets.py</name>
    <message>
      <source>Group {group} has no committed offsets. Specify a topic.</source>
      <translation>{group} 그룹에 커밋된 오프셋이 없습니다. 토픽을 지정하세요.</translation>
    </message>
    <message>
      <source>{partition} has no committed offset to shift.</source>
      <translation>{partition}에는 이동할 커밋된 오프셋이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/sasl.py</name>
    <message>
      <source>KafkaLab cannot run Java classes, so the callback handler {name} in {setting} is not supported.</source>
      <translation>KafkaLab은 Java 클래스를 실행할 수 없으므로 {setting}의 콜백 핸들러 {name}을(를) 지원하지 않습니다.</translation>
    </message>
    <message>
      <source>Authentication with {address} failed: {reason}</source>
      <translation>{address} 인증에 실패했습니다: {reason}</translation>
    </message>
    <message>
      <source>{mechanism} is not enabled on {address}. Set sasl.mechanism to one of: {offered}.</source>
      <translation>{address}에서는 {mechanism} 메커니즘을 제공하지 않습니다. sasl.mechanism을 다음 중 하나로 설정하세요: {offered}.</translation>
    </message>
    <message>
      <source>{address} does not use SASL. Set security.protocol to PLAINTEXT or SSL.</source>
      <translation>{address}에서는 SASL을 사용하지 않습니다. security.protocol을 PLAINTEXT 또는 SSL로 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/throttles.py</name>
    <message>
      <source>This client is throttled by a quota. {address} will accept the next request in {seconds} s.</source>
      <translation>쿼터 때문에 이 클라이언트가 제한됩니다. {address}에서 {seconds}초 뒤에야 다음 요청을 받습니다.</translation>
    </message>
    <message>
      <source>This client is throttled by a quota. Waiting {seconds} s for {address}.</source>
      <translation>쿼터 때문에 이 클라이언트가 느려집니다. {address}에 보내기 전에 {seconds}초 기다립니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/tls_failures.py</name>
    <message>
      <source>The certificate presented by {address} does not match the host name. Connect using a name listed in the certificate.</source>
      <translation>{address}의 인증서는 다른 호스트용입니다. 인증서에 있는 이름으로 연결하세요.</translation>
    </message>
    <message>
      <source>The certificate presented by {address} was issued by an unknown CA. Add the CA to the trust store (ssl.truststore.location).</source>
      <translation>{address}의 인증서는 알 수 없는 CA에서 발급했습니다. ssl.truststore.location에 그 CA를 추가하세요.</translation>
    </message>
    <message>
      <source>The certificate presented by {address} is signed with SHA-1 or MD5, or its key is too short. Unlike Java 17, KafkaLab requires at least a SHA-256 signature and a 2048-bit key.</source>
      <translation>{address}의 인증서가 SHA-1 또는 MD5로 서명되었거나 키가 짧습니다. Java 17과 달리 KafkaLab에는 SHA-256과 2048비트가 필요합니다.</translation>
    </message>
    <message>
      <source>{address} does not use TLS. Set security.protocol to PLAINTEXT or SASL_PLAINTEXT.</source>
      <translation>{address}에서는 TLS를 사용하지 않습니다. security.protocol을 PLAINTEXT 또는 SASL_PLAINTEXT로 설정하세요.</translation>
    </message>
    <message>
      <source>{address} does not accept this client's certificate ({reason}). Check ssl.keystore.location.</source>
      <translation>{address}에서 이 클라이언트의 인증서를 거부했습니다({reason}). ssl.keystore.location을 확인하세요.</translation>
    </message>
    <message>
      <source>The TLS handshake with {address} failed: {reason}</source>
      <translation>{address} TLS 핸드셰이크에 실패했습니다: {reason}</translation>
    </message>
    <message>
      <source>The certificate presented by {address} is not valid yet. Check the system clocks.</source>
      <translation>{address}의 인증서가 아직 유효하지 않습니다. 시계를 확인하세요.</translation>
    </message>
    <message>
      <source>Either the certificate presented by {address} or its CA certificate has expired. Unlike Java, KafkaLab also checks expiration dates in the trust store.</source>
      <translation>{address}의 인증서 또는 그 CA의 인증서가 만료되었습니다. Java와 달리 KafkaLab은 트러스트스토어의 유효 기간도 확인합니다.</translation>
    </message>
    <message>
      <source>{address} requires a client certificate. Set ssl.keystore.location.</source>
      <translation>{address}에는 클라이언트 인증서가 필요합니다. ssl.keystore.location을 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/topics.py</name>
    <message>
      <source>The broker returned the same DescribeTopicPartitions page twice.</source>
      <translation>브로커가 DescribeTopicPartitions의 같은 페이지를 되풀이합니다.</translation>
    </message>
    <message>
      <source>Topic {topic!r} does not exist.</source>
      <translation>{topic} 토픽이 없습니다.</translation>
    </message>
    <message>
      <source>{topic} already has 1 partition. The partition count can only be increased.</source>
      <translation>{topic} 토픽의 파티션은 1개이며, Kafka에서는 늘릴 수만 있습니다.</translation>
    </message>
    <message>
      <source>{topic} already has {count} partitions. The partition count can only be increased.</source>
      <translation>{topic} 토픽의 파티션은 {count}개이며, Kafka에서는 늘릴 수만 있습니다.</translation>
    </message>
    <message>
      <source>The offset for {partition} must be between 0 and the high watermark ({end}).</source>
      <translation>{partition}의 오프셋은 0부터 하이 워터마크인 {end}까지여야 합니다.</translation>
    </message>
    <message>
      <source>Records can only be deleted from {topic} if its cleanup.policy includes delete.</source>
      <translation>{topic} 토픽의 레코드는 cleanup.policy에 delete가 있을 때만 삭제할 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/transactions.py</name>
    <message>
      <source>{name} has no open transaction.</source>
      <translation>{name}에는 열린 트랜잭션이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/client/transport.py</name>
    <message>
      <source>The request was canceled.</source>
      <translation>요청이 취소되었습니다.</translation>
    </message>
  </context>
</TS>

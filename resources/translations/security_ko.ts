<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/engine/client/sasl.py</name>
    <message>
      <source>The login at {address} failed: {reason}</source>
      <translation>{address} 로그인에 실패했습니다: {reason}</translation>
    </message>
    <message>
      <source>{address} does not offer {mechanism}. Set sasl.mechanism to one of: {offered}.</source>
      <translation>{address}에서는 {mechanism} 메커니즘을 제공하지 않습니다. sasl.mechanism을 다음 중 하나로 설정하세요: {offered}.</translation>
    </message>
    <message>
      <source>{address} does not use SASL. Set security.protocol to PLAINTEXT or SSL.</source>
      <translation>{address}에서는 SASL을 사용하지 않습니다. security.protocol을 PLAINTEXT 또는 SSL로 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/engine/client/tls_failures.py</name>
    <message>
      <source>The certificate of {address} is for another host. Connect by a name that is in the certificate.</source>
      <translation>{address}의 인증서는 다른 호스트용입니다. 인증서에 있는 이름으로 연결하세요.</translation>
    </message>
    <message>
      <source>The certificate of {address} is from an unknown authority. Add that authority to ssl.truststore.location.</source>
      <translation>{address}의 인증서는 알 수 없는 인증 기관에서 발급했습니다. ssl.truststore.location에 그 인증 기관을 추가하세요.</translation>
    </message>
    <message>
      <source>The certificate of {address} is signed with SHA-1 or MD5, or has a short key. Unlike Java 17, KafkaLab needs SHA-256 and 2048 bits.</source>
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
      <source>The certificate of {address} is not valid yet. Check the clocks.</source>
      <translation>{address}의 인증서가 아직 유효하지 않습니다. 시계를 확인하세요.</translation>
    </message>
    <message>
      <source>The certificate of {address} has expired, or that of its authority. Unlike Java, KafkaLab checks the trust store's dates too.</source>
      <translation>{address}의 인증서 또는 그 인증 기관의 인증서가 만료되었습니다. Java와 달리 KafkaLab은 트러스트 스토어의 유효 기간도 확인합니다.</translation>
    </message>
    <message>
      <source>{address} requires a client certificate. Set ssl.keystore.location.</source>
      <translation>{address}에는 클라이언트 인증서가 필요합니다. ssl.keystore.location을 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/shell/dialogs/login_lines.py</name>
    <message>
      <source>Language</source>
      <translation>언어</translation>
    </message>
    <message>
      <source>User</source>
      <translation>사용자</translation>
    </message>
    <message>
      <source>Show keys and passwords</source>
      <translation>키와 비밀번호 폴더 열기</translation>
    </message>
    <message>
      <source>Log in with {protocol}</source>
      <translation>{protocol} 로그인</translation>
    </message>
    <message>
      <source>{user} may do everything.</source>
      <translation>{user} 사용자는 모든 작업을 할 수 있습니다.</translation>
    </message>
    <message>
      <source>{user} may do only what ACLs allow.</source>
      <translation>{user} 사용자는 ACL이 허용하는 작업만 할 수 있습니다.</translation>
    </message>
    <message>
      <source>Clients elsewhere need copies of the files that these lines read.</source>
      <translation>다른 곳의 클라이언트에는 이 코드가 읽는 파일의 사본이 필요합니다.</translation>
    </message>
    <message>
      <source>Copy</source>
      <translation>복사</translation>
    </message>
    <message>
      <source>Copied</source>
      <translation>복사됨</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/widgets/code_view.py</name>
    <message>
      <source>Code</source>
      <translation>코드</translation>
    </message>
  </context>
</TS>

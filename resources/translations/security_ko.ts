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
      <source>The certificate of {address} has expired. The broker needs a new one.</source>
      <translation>{address}의 인증서가 만료되었습니다. 브로커에 새 인증서가 필요합니다.</translation>
    </message>
    <message>
      <source>{address} requires a client certificate. Set ssl.keystore.location.</source>
      <translation>{address}에는 클라이언트 인증서가 필요합니다. ssl.keystore.location을 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/ui/dialogs/login_lines.py</name>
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
    <name>kafkalab/ui/model/timeline/handshakes.py</name>
    <message>
      <source>plaintext to a TLS port</source>
      <translation>TLS 포트에 평문 연결</translation>
    </message>
    <message>
      <source>TLS to a plaintext port</source>
      <translation>평문 포트에 TLS 연결</translation>
    </message>
    <message>
      <source>unknown authority</source>
      <translation>알 수 없는 인증 기관</translation>
    </message>
    <message>
      <source>wrong host name</source>
      <translation>호스트 이름 불일치</translation>
    </message>
    <message>
      <source>certificate expired</source>
      <translation>인증서 만료</translation>
    </message>
    <message>
      <source>certificate not valid yet</source>
      <translation>아직 유효하지 않은 인증서</translation>
    </message>
    <message>
      <source>no client certificate</source>
      <translation>클라이언트 인증서 없음</translation>
    </message>
    <message>
      <source>certificate refused</source>
      <translation>인증서 거부됨</translation>
    </message>
    <message>
      <source>no rule for its certificate</source>
      <translation>인증서에 맞는 규칙 없음</translation>
    </message>
    <message>
      <source>TLS handshake failed</source>
      <translation>TLS 핸드셰이크 실패</translation>
    </message>
    <message>
      <source>request without a login</source>
      <translation>로그인 없이 요청</translation>
    </message>
    <message>
      <source>login at a port without SASL</source>
      <translation>SASL이 없는 포트에 로그인</translation>
    </message>
    <message>
      <source>wrong SASL mechanism</source>
      <translation>잘못된 SASL 메커니즘</translation>
    </message>
    <message>
      <source>unknown user</source>
      <translation>알 수 없는 사용자</translation>
    </message>
    <message>
      <source>wrong password</source>
      <translation>잘못된 비밀번호</translation>
    </message>
    <message>
      <source>token refused</source>
      <translation>토큰 거부됨</translation>
    </message>
    <message>
      <source>login expired</source>
      <translation>로그인 만료</translation>
    </message>
    <message>
      <source>login failed</source>
      <translation>로그인 실패</translation>
    </message>
    <message>
      <source>handshake not completed</source>
      <translation>핸드셰이크 미완료</translation>
    </message>
    <message>
      <source>node {id}</source>
      <translation>노드 {id}</translation>
    </message>
    <message numerus="yes">
      <source>{n} attempts</source>
      <translation>
        <numerusform>{n}회 시도</numerusform>
      </translation>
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

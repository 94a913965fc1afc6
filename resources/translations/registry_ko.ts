<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/registry/schemas/avro_compatibility.py</name>
    <message>
      <source>The union in {reader} does not include the type {written}, which is used in {writer}.</source>
      <translation>{reader}의 유니온에 {writer}의 {written} 타입을 읽을 수 있는 타입이 없습니다.</translation>
    </message>
    <message>
      <source>The type is named {read} in {reader} and {written} in {writer}, and no alias matches.</source>
      <translation>타입 이름이 {reader}에서는 {read}, {writer}에서는 {written}이며 일치하는 별칭이 없습니다.</translation>
    </message>
    <message>
      <source>The size is {read} in {reader} and {written} in {writer}.</source>
      <translation>크기가 {reader}에서는 {read}, {writer}에서는 {written}입니다.</translation>
    </message>
    <message>
      <source>The enum in {reader} has no default and is missing these symbols: {symbols}.</source>
      <translation>{reader}의 enum에 기본값이 없고 다음 심볼이 빠져 있습니다: {symbols}.</translation>
    </message>
    <message>
      <source>The field has no default in {reader} and is missing from {writer}.</source>
      <translation>이 필드는 {writer}에 없으며 {reader}에 기본값도 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/avro_schema.py</name>
    <message>
      <source>Define it, or add a reference to the schema that defines it.</source>
      <translation>타입을 정의하거나 그 타입을 정의한 스키마의 참조를 추가하세요.</translation>
    </message>
    <message>
      <source>A union contains {name} more than once.</source>
      <translation>유니온에 {name} 타입이 중복되어 있습니다.</translation>
    </message>
    <message>
      <source>A union cannot directly contain another union.</source>
      <translation>유니온은 다른 유니온을 직접 포함할 수 없습니다.</translation>
    </message>
    <message>
      <source>{name} is defined twice.</source>
      <translation>두 번 정의되었습니다: {name}</translation>
    </message>
    <message>
      <source>{name} has more than {limit:,} fields.</source>
      <translation>{name}의 필드가 {limit:,}개를 넘습니다.</translation>
    </message>
    <message>
      <source>{name} is not a valid Avro name. Use letters, digits and underscores, and do not start with a digit.</source>
      <translation>올바른 Avro 이름이 아닙니다: {name}. 문자, 숫자, 밑줄만 사용하고 숫자로 시작하지 마세요.</translation>
    </message>
    <message>
      <source>The attribute '{name}' cannot be {found}.</source>
      <translation>'{name}' 속성에 쓸 수 없는 값입니다: {found}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/avro_validation.py</name>
    <message>
      <source>{name} in {type} is not a valid Avro name. Use only ASCII letters, digits and underscores.</source>
      <translation>{type}에 올바르지 않은 Avro 이름이 있습니다: {name}. ASCII 문자, 숫자, 밑줄만 사용하세요.</translation>
    </message>
    <message>
      <source>The default {default} of the field {field} does not match its type {type}.</source>
      <translation>{field} 필드의 기본값({default})이 타입({type})과 일치하지 않습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/base.py</name>
    <message>
      <source>The schema is nested too deeply.</source>
      <translation>스키마의 중첩이 너무 깊습니다.</translation>
    </message>
    <message>
      <source>A name in the schema exceeds {limit:,} characters.</source>
      <translation>스키마에 {limit:,}자를 넘는 이름이 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/comparison.py</name>
    <message>
      <source>{problem} ({kind}, {direction} check against version {version})</source>
      <translation>{problem} ({kind}, 버전 {version} 기준 {direction} 검사)</translation>
    </message>
    <message>
      <source>the new schema</source>
      <translation>새 스키마</translation>
    </message>
    <message>
      <source>the old schema</source>
      <translation>이전 스키마</translation>
    </message>
    <message>
      <source>Data written as {written} in {writer} cannot be read as {read} in {reader}.</source>
      <translation>{reader}의 {read} 타입으로는 {writer}의 {written} 타입을 읽을 수 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/json_compatibility.py</name>
    <message>
      <source>A value may match several branches of anyOf in {writer}, but only one branch of oneOf in {reader}.</source>
      <translation>{writer}에서는 값이 anyOf의 여러 분기와 일치할 수 있지만, {reader}에서는 oneOf의 분기 하나와만 일치해야 합니다.</translation>
    </message>
    <message>
      <source>The union in {reader} does not include the type {written}, which is used in {writer}.</source>
      <translation>{reader}의 유니온에 {writer}의 {written} 타입을 읽을 수 있는 타입이 없습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/json_graph.py</name>
    <message>
      <source>The $ref {name} is not in the schema or among its references. The registry never downloads schemas.</source>
      <translation>$ref 대상({name})이 스키마나 참조 목록에 없습니다. 레지스트리는 스키마를 다운로드하지 않습니다.</translation>
    </message>
    <message>
      <source>a keyword in this schema or a referenced schema has an invalid value</source>
      <translation>이 스키마나 참조된 스키마의 키워드에 잘못된 값이 있습니다</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/json_values.py</name>
    <message>
      <source>'{keyword}' cannot be compared, and may be stricter in {reader} than in {writer}.</source>
      <translation>'{keyword}' 조건은 비교할 수 없으며, {writer}보다 {reader}에서 더 엄격할 수 있습니다.</translation>
    </message>
    <message>
      <source>The property is optional in {writer}, but in {reader} it is required and has no default.</source>
      <translation>이 속성은 {reader}에서 기본값 없는 필수 속성이지만 {writer}에서는 필수가 아닙니다.</translation>
    </message>
    <message>
      <source>Only these values are allowed in {reader}, but {writer} has no enum or const: {values}.</source>
      <translation>{writer}에는 enum이나 const가 없지만 {reader}에서는 다음 값만 허용됩니다: {values}.</translation>
    </message>
    <message>
      <source>These values are allowed in {writer}, but not in {reader}: {values}.</source>
      <translation>다음 값은 {writer}에서 허용되지만 {reader}에서는 허용되지 않습니다: {values}.</translation>
    </message>
    <message>
      <source>{keyword} is {read} in {reader} and {written} in {writer}.</source>
      <translation>{keyword} 값이 {reader}에서는 {read}, {writer}에서는 {written}입니다.</translation>
    </message>
    <message>
      <source>{keyword} is {read} in {reader} and is not set in {writer}.</source>
      <translation>{keyword} 값이 {reader}에서는 {read}이지만 {writer}에는 지정되어 있지 않습니다.</translation>
    </message>
    <message>
      <source>'{keyword}' is stricter in {reader} than in {writer}.</source>
      <translation>'{keyword}' 조건이 {writer}보다 {reader}에서 더 엄격합니다.</translation>
    </message>
    <message>
      <source>Additional items are more restricted in {reader} than in {writer}.</source>
      <translation>추가 항목에 대한 조건이 {writer}보다 {reader}에서 더 엄격합니다.</translation>
    </message>
    <message>
      <source>The property is defined in {writer}, but {reader} does not allow it.</source>
      <translation>이 속성은 {writer}에 정의되어 있지만 {reader}에서는 허용되지 않습니다.</translation>
    </message>
    <message>
      <source>The item is allowed in {writer}, but not in {reader}.</source>
      <translation>이 항목은 {writer}에서 허용되지만 {reader}에서는 허용되지 않습니다.</translation>
    </message>
    <message>
      <source>The item is restricted in {reader}, but can have any value in {writer}.</source>
      <translation>이 항목은 {reader}에서 제한되지만 {writer}에서는 모든 값이 허용됩니다.</translation>
    </message>
    <message>
      <source>The property is restricted in {reader}, but can have any value in {writer} (additionalProperties is not false).</source>
      <translation>이 속성은 {reader}에서 제한되지만 {writer}에서는 모든 값이 허용됩니다(additionalProperties가 false가 아님).</translation>
    </message>
    <message>
      <source>Only {reader} defines it, and rejects values that {writer} allows for it.</source>
      <translation>{reader}에만 정의되어 있으며, {writer}에서 허용되는 값을 거부합니다.</translation>
    </message>
    <message>
      <source>Only {writer} defines it, and allows values that {reader} rejects for it.</source>
      <translation>{writer}에만 정의되어 있으며, {reader}에서 거부되는 값을 허용합니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/levels.py</name>
    <message>
      <source>The schema type changed from {old} to {new}.</source>
      <translation>스키마 타입이 {old}에서 {new} 타입으로 바뀌었습니다.</translation>
    </message>
    <message>
      <source>The schemas are too complex to compare. To skip the check, set the compatibility level to NONE.</source>
      <translation>스키마가 너무 복잡해 비교할 수 없습니다. 검사를 건너뛰려면 호환성 수준을 NONE으로 설정하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/parsing.py</name>
    <message>
      <source>The schema type must be AVRO, JSON or PROTOBUF.</source>
      <translation>스키마 타입은 AVRO, JSON, PROTOBUF 중 하나여야 합니다.</translation>
    </message>
    <message>
      <source>The schema is empty.</source>
      <translation>스키마가 비어 있습니다.</translation>
    </message>
    <message>
      <source>The referenced schemas exceed {limit:,} characters.</source>
      <translation>참조된 스키마가 {limit:,}자를 넘습니다.</translation>
    </message>
    <message>
      <source>The schema exceeds {limit:,} characters.</source>
      <translation>스키마가 {limit:,}자를 넘습니다.</translation>
    </message>
    <message>
      <source>The schema is not valid Unicode text.</source>
      <translation>스키마가 올바른 유니코드 텍스트가 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/proto_compatibility.py</name>
    <message>
      <source>The package is '{read}' in {reader} and '{written}' in {writer}.</source>
      <translation>패키지가 {reader}에서는 '{read}', {writer}에서는 '{written}'입니다.</translation>
    </message>
    <message>
      <source>The message is defined in {writer}, but not in {reader}.</source>
      <translation>이 메시지는 {writer}에 정의되어 있지만 {reader}에는 없습니다.</translation>
    </message>
    <message>
      <source>The field is required in {reader}, but not in {writer}.</source>
      <translation>이 필드는 {reader}에서 필수이지만 {writer}에서는 필수가 아닙니다.</translation>
    </message>
    <message>
      <source>The field is required in {writer} and is missing from {reader}.</source>
      <translation>이 필드는 {writer}에서 필수이지만 {reader}에는 없습니다.</translation>
    </message>
    <message>
      <source>The field belongs to the oneof {name} in {writer}, but not in {reader}.</source>
      <translation>이 필드는 {writer}에서 oneof {name}에 속하지만 {reader}에서는 속하지 않습니다.</translation>
    </message>
    <message>
      <source>In {reader}, this field is part of the oneof {name}, whose fields are mutually exclusive. In {writer}, it can be set together with other fields from that oneof.</source>
      <translation>이 필드는 {reader}에서 oneof {name}에 속하지만 {writer}에서는 다른 멤버와 함께 설정할 수 있습니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/proto_printer.py</name>
    <message>
      <source>The descriptor defines a message twice.</source>
      <translation>디스크립터에 메시지가 중복 정의되어 있습니다.</translation>
    </message>
    <message>
      <source>The descriptor contains an invalid name or value: {found}</source>
      <translation>디스크립터에 잘못된 이름이나 값이 있습니다: {found}</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/schemas/proto_schema.py</name>
    <message>
      <source>The schema has more than {limit:,} fields, enum values and options.</source>
      <translation>스키마의 필드, enum 값, 옵션이 모두 합쳐 {limit:,}개를 넘습니다.</translation>
    </message>
    <message>
      <source>The schema has more than {limit} reserved or extension ranges.</source>
      <translation>스키마의 예약 또는 확장 범위가 {limit}개를 넘습니다.</translation>
    </message>
    <message>
      <source>The import {name} is not listed in the schema's references.</source>
      <translation>import 대상({name})이 스키마의 참조 목록에 없습니다.</translation>
    </message>
    <message>
      <source>The schema is neither .proto source nor a valid base64-encoded FileDescriptorProto.</source>
      <translation>스키마가 .proto 소스도, base64로 인코딩된 올바른 FileDescriptorProto도 아닙니다.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/service.py</name>
    <message>
      <source>The schema registry cannot listen on {host}, port {port}: {error}. Choose another port or host.</source>
      <translation>스키마 레지스트리가 {host}의 포트 {port}에서 수신 대기할 수 없습니다: {error}. 다른 포트나 호스트를 선택하세요.</translation>
    </message>
    <message>
      <source>The cluster was closed.</source>
      <translation>클러스터가 닫혔습니다.</translation>
    </message>
    <message>
      <source>Creating topic {topic!r}</source>
      <translation>{topic} 토픽 생성</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/registry/topic.py</name>
    <message>
      <source>The topic {topic} must have one partition and cleanup.policy=compact. Change its config, or delete it.</source>
      <translation>{topic} 토픽은 파티션이 하나이고 cleanup.policy=compact여야 합니다. 설정을 변경하거나 토픽을 삭제하세요.</translation>
    </message>
  </context>
</TS>

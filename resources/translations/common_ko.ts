<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko" sourcelanguage="en">
  <context>
    <name>kafkalab/common/amounts.py</name>
    <message>
      <source>“{text}” is not a whole number.</source>
      <translation>“{text}” 값은 정수가 아닙니다.</translation>
    </message>
    <message>
      <source>“{text}” is not a valid size. Use a value such as 500 kB, 10 MB or 1 GiB.</source>
      <translation>“{text}” 값은 올바른 크기가 아닙니다. 500 kB, 10 MB, 1 GiB처럼 입력하세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/common/processes/sh_syntax.py</name>
    <message>
      <source>“{syntax}” cannot be translated for Windows here. Quote it if it is text, or move the command to a script.</source>
      <translation>이 위치의 “{syntax}” 구문은 Windows용으로 변환할 수 없습니다. 텍스트라면 따옴표로 감싸고, 아니면 명령을 스크립트로 옮기세요.</translation>
    </message>
  </context>
  <context>
    <name>kafkalab/common/switches.py</name>
    <message>
      <source>Use true, yes, on or 1, or false, no, off or 0.</source>
      <translation>true, yes, on, 1 또는 false, no, off, 0을 사용하세요.</translation>
    </message>
  </context>
</TS>

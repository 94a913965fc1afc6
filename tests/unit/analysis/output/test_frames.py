"""Tests the parsing of frames, and the choice of the application's own."""

import pytest

from kafkalab.analysis.output.frames import Frame, dotnet_frame, is_library, java_frame, node_frame, own_location
from kafkalab.analysis.telemetry.evidence import CodeLocation, Language

CHARGE = Frame("com/shop/Billing.java", 16, "com.shop.Billing.charge")


@pytest.mark.parametrize(
    ("line", "frame"),
    [
        ("\tat com.shop.Billing.charge(Billing.java:16)", CHARGE),
        ("\tat app//com.shop.Billing.charge(Billing.java:16)", CHARGE),
        ("\tat com.shop.Billing.charge(shop@1.0/Billing.java:16)", CHARGE),
        ("\tat com.shop.Billing.charge(Billing.java:16) ~[classes/:na]", CHARGE._replace(archive="classes/")),
        ("    at com.shop.Billing.charge (Billing.java:16)", CHARGE),
        ("    at java.lang.Thread.sleep (Native Method)", Frame("", 0, "java.lang.Thread.sleep")),
        ("    at Billing.charge (billing.js:16:9)", None),
        ("    at Array.map (native)", None),
        ("\tat MainKt.main(Main.kt)", Frame("Main.kt", 0, "MainKt.main")),
        ("\tat java.lang.Thread.sleep(java.base@17.0.1/Native Method)", Frame("", 0, "java.lang.Thread.sleep")),
        ("\tat Main$$Lambda$14/0x0000000800c03000.run(Unknown Source)", Frame("", 0, "Main$$Lambda$14.run")),
        ("\t- locked <0x0000> (a java.lang.Object)", None),
        ("   at Shop.Billing.Charge(System.Object)", None),
    ],
)
def test_java_frame(line: str, frame: Frame | None) -> None:
    assert java_frame(line) == frame


@pytest.mark.parametrize(
    ("line", "frame"),
    [
        ("at Billing.charge [as handler] (C:\\My Shop (old)\\a.js:16:9)", Frame("C:\\My Shop (old)\\a.js", 16, "Billing.charge")),
        ("at async file:///C:/My%20Shop/a.mjs:16:9", Frame("C:/My Shop/a.mjs", 16, "")),
        ("at Object.<anonymous> (/app/a.js:16:9)", Frame("/app/a.js", 16, "")),
        ("at async Promise.all (index 0)", Frame("", 0, "Promise.all")),
    ],
)
def test_node_frame(line: str, frame: Frame) -> None:
    assert node_frame(line) == frame


@pytest.mark.parametrize(
    ("language", "path", "function"),
    [
        ("python", "/usr/lib/python3/dist-packages/kafka/a.py", ""),
        ("python", "C:\\shop\\.venv\\Lib\\site-packages\\kafka\\a.py", ""),
        ("python", "C:\\Program Files\\Python312\\Lib\\json\\decoder.py", ""),
        ("python", "/Library/Frameworks/Python.framework/Versions/3.12/lib/python3.12/json/decoder.py", ""),
        ("python", "<frozen runpy>", ""),
        ("python", "uvloop/loop.pyx", ""),
        ("python", "D:\\Temp\\kafkalab-python-hook-x1y2z3\\sitecustomize.py", ""),
        ("node", "node:internal/timers", ""),
        ("node", "C:\\shop\\node_modules\\kafkajs\\a.js", ""),
        ("go", "/opt/tools/src/net/http/server.go", "net/http.(*conn).serve"),
        ("go", "C:/Program Files/Go/src/runtime/panic.go", "panic"),
        ("go", "runtime/panic.go", "panic"),
        ("go", "github.com/!i!b!m/sarama@v1.45.0/consumer.go", ""),
        ("go", "/app/vendor/github.com/x/y.go", ""),
        ("java", "", "org.apache.kafka.clients.consumer.KafkaConsumer.poll"),
        ("java", "", "com.shop.Billing$$SpringCGLIB$$0.charge"),
        ("dotnet", "/_/src/Consumer.cs", "Confluent.Kafka.Consumer`2.Consume"),
    ],
)
def test_library_code(language: Language, path: str, function: str) -> None:
    assert is_library(Frame(path, 1, function), language)


@pytest.mark.parametrize(
    ("language", "path", "function"),
    [
        ("python", "/home/kim/python/lib/billing.py", ""),
        ("python", "C:\\shop\\lib\\billing.py", ""),
        ("node", "/app/internal/events.js", ""),
        ("go", "/app/src/database/store.go", "example.com/shop/src/database.Save"),
        ("go", "example.com/shop/internal/store.go", "example.com/shop/internal.Save"),
        ("java", "", "javalin.shop.Billing.charge"),
        ("java", "", "io.confluent.examples.Billing.charge"),
        ("dotnet", "/src/Billing.cs", "SystemTests.Billing.Charge"),
    ],
)
def test_own_code(language: Language, path: str, function: str) -> None:
    assert not is_library(Frame(path, 1, function), language)


def test_class_directory_is_preferred_to_an_unknown_jar() -> None:
    unknown = Frame("net/rates/Client.java", 5, "net.rates.Client.get", "rates-1.2.jar")
    location = own_location([unknown, CHARGE._replace(archive="classes/")], "java")
    assert location == CodeLocation("com/shop/Billing.java", 16, "Billing.charge")


def test_unknown_jar_may_be_the_application() -> None:
    assert own_location([CHARGE._replace(archive="billing-1.0.jar")], "java") is not None


def test_async_method_keeps_its_name() -> None:
    frame = dotnet_frame("   at Shop.Worker.<RunAsync>d__3.MoveNext() in /src/Worker.cs:line 9")
    assert frame is not None
    assert own_location([frame], "dotnet") == CodeLocation("/src/Worker.cs", 9, "Worker.RunAsync")

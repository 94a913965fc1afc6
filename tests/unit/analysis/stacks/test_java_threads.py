"""The line that two thread dumps give."""

import pytest

from kafkalab.analysis.stacks.choice import choose_sample
from kafkalab.analysis.stacks.java_threads import may_have_virtual_threads, read_thread_dump, read_virtual_threads
from kafkalab.analysis.telemetry.evidence import StackSample

SLEEP = "java.lang.Thread.sleep(java.base@17.0.15/Native Method)"
POLL = "org.apache.kafka.clients.consumer.KafkaConsumer.poll(KafkaConsumer.java:895)"
CHARGE = "shop.Billing.charge(Billing.java:16)"
CONSUME = "shop.Billing.consume(Billing.java:25)"
MAIN = "shop.Billing.main(Billing.java:40)"
JOINING = ["java.lang.Object.wait(java.base@17.0.15/Native Method)", "java.lang.Thread.join(java.base@17.0.15/Thread.java:1380)", MAIN]
SENDING = ["jdk.internal.net.http.HttpClientFacade.send(java.net.http@17.0.15/HttpClientFacade.java:123)", CHARGE, CONSUME]
READING = ["java.net.Socket$SocketInputStream.read(java.base@17.0.15/Socket.java:966)", "shop.Prices.follow(Prices.java:9)"]
CONTAINER = "org.springframework.kafka.listener.KafkaMessageListenerContainer$ListenerConsumer.run(KafkaMessageListenerContainer.java:1)"


def dump(threads: tuple[list[str], ...], cpu_ms: int) -> str:
    blocks = [
        "\r\n".join([f'"Thread-{number}" #{number} prio=5 cpu={cpu_ms}.00ms nid=0x1 runnable', *(f"\tat {frame}" for frame in frames)])
        for number, frames in enumerate(threads)
    ]
    return "\r\n\r\n".join(["123:\r\nFull thread dump OpenJDK 64-Bit Server VM:", *blocks, '"VM Thread" os_prio=0 runnable'])


def sample_of(*threads: list[str], source: str = "", used_cpu_ms: int = 0) -> StackSample | None:
    first, second = (read_thread_dump(dump(threads, ms), lambda line: line._replace(source=(source,))) for ms in (0, used_cpu_ms))
    return choose_sample(first, second)


def test_gives_the_line_and_the_called_method() -> None:
    sample = sample_of(JOINING, SENDING)

    assert sample is not None
    assert str(sample.location) == "Billing.java:16"
    assert sample.waiting_in == "HttpClient.send"
    assert CONSUME in sample.text


@pytest.mark.parametrize("other", [JOINING, READING, [SLEEP, MAIN]])
@pytest.mark.parametrize("consumer", [[POLL, CONSUME], [POLL, CONTAINER]])
def test_no_thread_is_blamed_while_the_consumer_polls(consumer: list[str], other: list[str]) -> None:
    assert sample_of(other, consumer) is None


def test_prefers_the_code_that_a_framework_has_called() -> None:
    sample = sample_of(READING, [POLL, CONTAINER], [SLEEP, CHARGE, CONTAINER])

    assert sample is not None
    assert sample.waiting_in == "Thread.sleep"


def test_recognizes_a_consumer_by_the_method_that_polls_in_another_thread() -> None:
    assert sample_of([POLL, CONSUME], [SLEEP, CHARGE, CONSUME]) is not None


def test_says_nothing_if_either_thread_could_be_the_consumer() -> None:
    assert sample_of(READING, SENDING) is None


def test_a_sleep_next_to_the_poll_is_a_hang_only_if_the_thread_never_wakes() -> None:
    source = "var batch = consumer.poll(Duration.ZERO);"

    assert sample_of([SLEEP, MAIN], source=source) is not None
    assert sample_of([SLEEP, MAIN], source=source, used_cpu_ms=1) is None


@pytest.mark.parametrize("text", ["", "com.sun.tools.attach.AttachNotSupportedException", '"\n\n"" #\n\tat (', '"main" #1 \n\tat a.b('])
def test_other_text_gives_no_sample(text: str) -> None:
    threads = read_thread_dump(text, lambda line: line)

    assert choose_sample(threads, threads) is None


@pytest.mark.parametrize(
    "block",
    [
        f'#22 "kafka-1" virtual\n      java.base/java.lang.Thread.sleep(Thread.java:507)\n      {CHARGE}\n      {CONTAINER}',
        f'#22 "" virtual TIMED_WAITING\n    at {SLEEP}\n    - locked <shop.Billing@1>\n    at {CHARGE}\n    at {CONTAINER}',
    ],
    ids=["21", "25"],
)
def test_a_handler_in_a_virtual_thread_is_found(block: str) -> None:
    threads = read_virtual_threads(f'3994\n\n#1 "main"\n      {MAIN}\n\n{block}\n', lambda line: line)
    sample = choose_sample(threads, threads)

    assert len(threads) == 1
    assert sample is not None
    assert str(sample.location) == "Billing.java:16"
    assert sample.waiting_in == "Thread.sleep"


@pytest.mark.parametrize(("version", "expected"), [("25.412-b08", False), ("17.0.15+6", False), ("21+35", True), ("25.0.3+9-LTS", True)])
def test_virtual_threads_need_java_21(version: str, expected: bool) -> None:
    assert may_have_virtual_threads(f"1:\nFull thread dump Java HotSpot(TM) 64-Bit Server VM ({version} mixed mode):") is expected

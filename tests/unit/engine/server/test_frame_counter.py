"""Tests for counting frames in a stream that is split at any byte."""

from kafkalab.engine.server.frame_counter import FrameCounter


def test_only_complete_frames_are_counted() -> None:
    stream = b"".join(size.to_bytes(4) + bytes(size) for size in (3, 0, 9))
    for step in range(1, len(stream) + 1):
        counter = FrameCounter()
        for at in range(0, len(stream), step):
            counter.feed(stream[at : at + step])
            assert counter.count == sum(end <= at + step for end in (7, 11, 24))

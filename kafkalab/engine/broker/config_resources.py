"""The types of config resources."""

from enum import IntEnum

from kafkalab.engine.common.errors import ApiError, Errors


class ConfigResourceType(IntEnum):
    """Kafka's ConfigResource.Type, with the numeric values used in the wire protocol."""

    TOPIC = 2
    BROKER = 4
    BROKER_LOGGER = 8
    CLIENT_METRICS = 16
    GROUP = 32


def broker_id_of(name: str, what: str) -> int:
    """Parse a config resource name as a broker id.

    :param what: how the error message refers to the id.
    :raises ApiError: INVALID_REQUEST if the name is not a number.
    """
    digits = name[1:] if name[:1] in ("+", "-") else name
    # Check the length first, because parsing an extremely long number is slow.
    if len(digits) <= 10 and digits.isascii() and digits.isdigit() and -(2**31) <= int(name) < 2**31:
        return int(name)
    raise ApiError(Errors.INVALID_REQUEST, f"{what} must be an integer, but it is: {name}")

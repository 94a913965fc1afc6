"""Tests how the signing variables reach jsign."""

from windows.sign import OPTIONS, options_from


def given(variables: dict[str, str]) -> dict[str, str]:
    words = options_from(variables)
    return dict(zip(words[::2], words[1::2], strict=True))


def test_secrets_stay_off_the_command_line() -> None:
    options = given(dict.fromkeys(OPTIONS, "a value"))
    assert options["--keystore"] == "a value"
    assert options["--storepass"] == "env:KAFKALAB_SIGN_STOREPASS"
    assert options["--keypass"] == "env:KAFKALAB_SIGN_KEYPASS"


def test_an_empty_variable_counts_as_unset() -> None:
    assert given(dict.fromkeys([*OPTIONS, "KAFKALAB_TIMESTAMP_URL"], "")) == given({})

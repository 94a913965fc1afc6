"""Manages users' SCRAM credentials (KIP-554). The password is salted locally and never leaves this process."""

import hashlib
import os
import re
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.configs.entities import Changes
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, refusal
from kafkalab.client.errors import check
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterUserScramCredentialsRequest

MECHANISMS: Final = {"SCRAM-SHA-256": 1, "SCRAM-SHA-512": 2}
_NAMES: Final = {number: name for name, number in MECHANISMS.items()}
_ITERATIONS_MIN: Final = 4096
_ITERATIONS_MAX: Final = 16384


def describe(call: ToolCall, user: str | None) -> None:
    """Print a user's SCRAM mechanisms. None selects all users."""
    response = call.client.ask(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, {"users": None if user is None else [{"name": user}]})
    check(response.error_code, response.error_message)
    for result in response.results:
        title = f"SCRAM credential configs for user-principal '{result.user}'"
        if not result.error_code:
            iterations = {_NAMES.get(credential.mechanism, "UNKNOWN"): credential.iterations for credential in result.credential_infos}
            listed = ", ".join(f"{name}=iterations={count}" for name, count in iterations.items())
            call.print(f"{title} are {listed}", {"entity": {"users": result.user}, "scram_iterations": iterations})
        elif result.error_code != Errors.RESOURCE_NOT_FOUND:
            error = refusal(result.error_code, result.error_message)
            call.print(f"Error retrieving {title}: ExecutionException: {error.java_text}", style="bad")


def alter(call: ToolCall, user: str, changes: Changes) -> None:
    """Set or remove a credential."""
    body: AlterUserScramCredentialsRequest.Body = {
        "deletions": [{"name": user, "mechanism": MECHANISMS[name]} for name in changes.deleted],
        "upsertions": [
            {"name": user, "mechanism": MECHANISMS[name], **salted_password(name, text)} for name, text in changes.added.items()
        ],
    }
    for result in call.client.ask_controller(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, body, "results").results:
        if result.error_code == Errors.DUPLICATE_RESOURCE:
            raise refusal(result.error_code, result.error_message, hint="Run one command for each mechanism.")
        check(result.error_code, result.error_message)


def salted_password(mechanism: str, text: str) -> AlterUserScramCredentialsRequest.Upsertion.Body:
    """Parse a SCRAM credential given in ``--add-config``, and compute the salted password."""
    match = re.fullmatch(r"(?:iterations=(-?[0-9]{1,18}),)?password=(.*)", text)
    if match is None:
        # Kafka's tool echoes the invalid value, including the password. This tool does not.
        hint = f"Write '{mechanism}=[password=…]' or '{mechanism}=[iterations=8192,password=…]'."
        raise ToolError(f"Invalid credential property {mechanism.replace('-', '_')}", hint=hint)
    iterations = _ITERATIONS_MIN if match[1] in (None, "-1") else int(match[1])
    if iterations < _ITERATIONS_MIN:
        raise ToolError(f"Iterations {iterations} is less than the minimum {_ITERATIONS_MIN} required for {mechanism}")
    # Check the iteration count before hashing the password. The controller would also reject an excessive count, but by then this tool
    # could have spent hours on the hash.
    if iterations > _ITERATIONS_MAX:
        raise refusal(Errors.UNACCEPTABLE_CREDENTIAL, "Too many iterations", hint=f"The maximum is {_ITERATIONS_MAX}.")
    if not match[2]:
        raise refusal(Errors.UNACCEPTABLE_CREDENTIAL, "Password must not be empty")
    salt, password = os.urandom(16).hex().encode(), match[2].encode(errors="surrogateescape")
    salted = hashlib.pbkdf2_hmac(f"sha{mechanism[-3:]}", password, salt, iterations)
    return {"iterations": iterations, "salt": salt, "salted_password": salted}

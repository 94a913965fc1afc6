"""``kafka-delegation-tokens.sh``: manages delegation tokens, which are short-lived credentials for a principal (KIP-48, KIP-373)."""

import base64
import sys
import time
from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.client.errors import Unsupported, check
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        Api,
        CreateDelegationTokenRequest,
        CreateDelegationTokenResponse,
        DescribeDelegationTokenResponse,
    )

_ROW: Final = "\n{:15} {:30} {:15} {:15} {:25} {:15} {:15} {:15}"
_HEADER: Final = _ROW.format("TOKENID", "HMAC", "OWNER", "REQUESTER", "RENEWERS", "ISSUEDATE", "EXPIRYDATE", "MAXDATE")
_NEEDED: Final = {
    "create": ("max-life-time-period",),
    "renew": ("hmac", "renew-time-period"),
    "expire": ("hmac", "expiry-time-period"),
    "describe": (),
}
_OTHER_OWNER_SINCE: Final = 3
"""The first CreateDelegationToken version that can create a token on behalf of another user."""


def _run(call: ToolCall) -> None:
    action = call.one_of(*_NEEDED, message="Command must include exactly one action: --create, --renew, --expire or --describe")
    call.require("bootstrap-server", "command-config", *_NEEDED[action])
    call.forbid(action, *(option for options in _NEEDED.values() for option in options if option not in _NEEDED[action]))
    call.forbid("renew", "renewer-principal", "owner-principal")
    call.forbid("expire", "owner-principal")
    if action == "create":
        _create(call)
    elif action == "describe":
        _describe(call)
    elif action == "renew":
        _update_expiry(call, action, ApiKey.RENEW_DELEGATION_TOKEN, "renew_period")
    else:
        _update_expiry(call, action, ApiKey.EXPIRE_DELEGATION_TOKEN, "expiry_time_period")


def _principals(call: ToolCall, option: str) -> tuple[list[str], list[CreateDelegationTokenRequest.Renewer.Body]]:
    """Return the principals given in an option, both as strings and in the form used in requests."""
    parsed = [java.parse_principal(text) for text in call.texts(option)]
    return [":".join(principal) for principal in parsed], [{"principal_type": kind, "principal_name": name} for kind, name in parsed]


def _create(call: ToolCall) -> None:
    client, lifetime_ms = call.client, call.number("max-life-time-period", -1, bits=64)
    names, renewers = _principals(call, "renewer-principal")
    call.layout(f"Calling create token operation with renewers :{java.show(names)} , max-life-time-period :{lifetime_ms}", style=None)
    kind, owner = next(map(java.parse_principal, call.texts("owner-principal")), (None, None))
    if owner and (client.retry(lambda: client.version(None, ApiKey.CREATE_DELEGATION_TOKEN)) or 0) < _OTHER_OWNER_SINCE:
        raise Unsupported("Brokers before Kafka 3.3 cannot create a token for another owner.")
    body: CreateDelegationTokenRequest.Body = {
        "owner_principal_type": kind,
        "owner_principal_name": owner,
        "renewers": renewers,
        "max_lifetime": lifetime_ms,
    }
    token = client.ask_controller(ApiKey.CREATE_DELEGATION_TOKEN, body)
    check(token.error_code)
    call.layout(f"Created delegation token with tokenId : {token.token_id}", style="good")
    call.layout(_HEADER)
    _print_token(call, token, names)


def _describe(call: ToolCall) -> None:
    client, (names, owners) = call.client, _principals(call, "owner-principal")
    call.layout("Calling describe token operation for " + (f"owners: {java.show(names)}" if names else "current user."), style=None)
    # Send null rather than an empty owner list: null requests all tokens, whereas an empty list matches none. Kafka's tool sends an empty
    # list and therefore finds nothing, although its help text says that it lists all tokens.
    response = client.ask(ApiKey.DESCRIBE_DELEGATION_TOKEN, {"owners": owners or None})
    check(response.error_code)
    call.layout(f"Total number of tokens : {len(response.tokens)}{_HEADER}")
    for token in response.tokens:
        _print_token(call, token, [f"{renewer.principal_type}:{renewer.principal_name}" for renewer in token.renewers])


def _update_expiry(call: ToolCall, action: str, api_key: Api, field: str) -> None:
    client, text, period_ms = call.client, call.text("hmac", ""), call.number(_NEEDED[action][1], bits=64)
    call.layout(f"Calling {action} token operation with hmac :{text} , {action}-time-period :{period_ms}", style=None)
    try:
        hmac = base64.b64decode(text + "=" * (-len(text) % 4), validate=True)
    except ValueError as e:
        raise ToolError(
            "Illegal base64 character", hint="--hmac expects the value from the HMAC column of --describe, not the token ID."
        ) from e
    response = client.ask_controller(api_key, {"hmac": hmac, field: period_ms})
    check(response.error_code)
    done = f"Completed {action} operation. New expiry date : {_date(response.expiry_timestamp)}"
    # Kafka's tool prints no trailing newline. Add one on a terminal, so that the shell prompt starts on a new line.
    call.print(done, {"expiry_timestamp": response.expiry_timestamp}, style="good", end="\n" if sys.stdout.isatty() else "")


def _print_token(
    call: ToolCall, token: DescribeDelegationTokenResponse.Token | CreateDelegationTokenResponse, renewers: Sequence[str]
) -> None:
    names = {
        "token_id": token.token_id,
        "hmac": base64.b64encode(token.hmac).decode(),
        "owner": f"{token.principal_type}:{token.principal_name}",
        "requester": f"{token.token_requester_principal_type}:{token.token_requester_principal_name}",
        "renewers": list(renewers),
    }
    times = {name: getattr(token, name) for name in ("issue_timestamp", "expiry_timestamp", "max_timestamp")}
    call.print(_ROW.format(*map(java.show, names.values()), *map(_date, times.values())), names | times)


def _date(timestamp_ms: int) -> str:
    try:
        return time.strftime("%Y-%m-%dT%H:%M", time.localtime(timestamp_ms // 1000))
    except OSError, OverflowError, ValueError:
        return str(timestamp_ms)


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        Option("create", "Create a token. Clients log in with SCRAM, its id as user, its HMAC as password, and tokenauth=true."),
        Option("renew", "Postpone a token's expiry."),
        Option("expire", "Expire a token early."),
        Option("describe", "Print the tokens that the client may see."),
        Option("owner-principal", "The owner of the new token, or of the tokens to describe.", "User:NAME"),
        Option("renewer-principal", "Another principal that may renew the new token; may be repeated.", "User:NAME"),
        Option("hmac", "The token to renew or expire.", "HMAC"),
        Option(
            "max-life-time-period", "Maximum token lifetime in milliseconds (-1 = the cluster's delegation.token.max.lifetime.ms).", "MS"
        ),
        Option("renew-time-period", "Renewal period in milliseconds from now (-1 = the cluster's delegation.token.expiry.time.ms).", "MS"),
        Option("expiry-time-period", "Time until expiry in milliseconds (-1 = immediately).", "MS"),
    ],
    _run,
    examples=["--bootstrap-server localhost:9092 --command-config alice.properties --create --max-life-time-period -1"],
)

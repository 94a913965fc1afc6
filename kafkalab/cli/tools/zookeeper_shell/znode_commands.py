"""The shell's znode commands. Their output and error messages match the ZooKeeper 3.8 shell."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.java import parse_int
from kafkalab.cli.tools.zookeeper_shell.session import ShellSession
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.client import is_znode_name
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkCode, ZkReply, ZkRequest, ZnodeAcl, ZnodeStat

_PERMISSIONS: Final = {"c": wire.MAY_CREATE, "d": wire.MAY_DELETE, "r": wire.MAY_READ, "w": wire.MAY_WRITE, "a": wire.MAY_ADMIN}
_REFUSALS: Final[Mapping[int, str]] = {
    ZkCode.NO_NODE: "Node does not exist: ",
    ZkCode.NO_CHILDREN_FOR_EPHEMERALS: "Ephemerals cannot have children: ",
    ZkCode.NODE_EXISTS: "Node already exists: ",
    ZkCode.NOT_EMPTY: "Node not empty: ",
    ZkCode.INVALID_ACL: "Acl is not valid : ",
    ZkCode.NO_AUTH: "Insufficient permission : ",
    ZkCode.BAD_ARGUMENTS: "Arguments are not valid : ",
    ZkCode.BAD_VERSION: "version No is not valid : ",
    ZkCode.CONNECTION_LOSS: "KeeperErrorCode = ConnectionLoss for ",
    ZkCode.SESSION_EXPIRED: "KeeperErrorCode = Session expired for ",
    ZkCode.AUTH_FAILED: "KeeperErrorCode = AuthFailed for ",
    ZkCode.UNIMPLEMENTED: "KeeperErrorCode = Unimplemented for ",
}
_WITH_VALUE: Final = "vb"
"""The options that take a numeric value."""


class ZnodeCall:
    """A parsed command and its options. ``words`` holds the positional arguments, starting with the znode path."""

    def __init__(self, call: ToolCall, session: ShellSession, options: Mapping[str, int], words: Sequence[str]) -> None:
        self.call = call
        self.session = session
        self.options = options
        self.words = words

    @property
    def version(self) -> int:
        return self.options.get("v", wire.ANY_VERSION)

    def ask(self, op: OpCode, path: str | None = None, *, ignored_error: int = ZkCode.OK, **fields: object) -> ZkReply:
        """Send a request for ``path``, which defaults to the command's path.

        :raises ToolError: for any error code other than ``ignored_error``.
        """
        path = self.words[0] if path is None else path
        reply = self.session.ask(ZkRequest(op, path, watch="w" in self.options, **fields))  # type: ignore[arg-type]
        if reply.error in (ZkCode.OK, ignored_error):
            return reply
        hint = None
        if reply.error == ZkCode.CONNECTION_LOSS:
            hint = (
                f"No ZooKeeper server with a quorum responded at {self.session.connect}. Check that this is the ZooKeeper port "
                "(usually 2181), not a broker port."
            )
        raise ToolError(_REFUSALS.get(reply.error, f"KeeperErrorCode = {reply.error} for ") + path, hint=hint)

    def subtree(self) -> Iterator[str]:
        """Yield the znode path given in the command, followed by the paths of all its descendants. A znode's children are all yielded
        before any of its grandchildren.
        """
        self.ask(OpCode.GET_DATA)
        yield self.words[0]
        waiting = [self.words[0]]
        while waiting:
            parent = waiting.pop()
            names = self.ask(OpCode.GET_CHILDREN, parent, ignored_error=ZkCode.NO_NODE).children
            children = [f"{parent.rstrip('/')}/{name}" for name in sorted(names)]
            yield from children
            waiting += reversed(children)

    def print_stat(self, stat: ZnodeStat | None, *, always: bool = False) -> None:
        """Print a znode's stat if ``-s`` is given or ``always`` is set."""
        if stat is None or not (always or "s" in self.options):
            return
        fields = {
            "cZxid": _hex(stat.czxid),
            "ctime": _date(stat.ctime),
            "mZxid": _hex(stat.mzxid),
            "mtime": _date(stat.mtime),
            "pZxid": _hex(stat.pzxid),
            "cversion": stat.cversion,
            "dataVersion": stat.version,
            "aclVersion": stat.aversion,
            "ephemeralOwner": _hex(stat.ephemeral_owner),
            "dataLength": stat.data_length,
            "numChildren": stat.num_children,
        }
        self.call.print("\n".join(f"{name} = {value}" for name, value in fields.items()), stat._asdict())


def _hex(number: int) -> str:
    return hex(number % 2**64)


def _date(ms: int) -> str:
    return time.strftime("%a %b %d %H:%M:%S %Z %Y", time.localtime(ms // 1000))


def _acls(text: str) -> tuple[ZnodeAcl, ...]:
    """Parse a list of ACLs, and reject the whole list if any entry is invalid. This is stricter than ZooKeeper's own shell, which skips
    invalid entries and can lock the user out of the znode as a result.
    """
    acls = []
    for entry in text.split(","):
        scheme, _, rest = entry.partition(":")
        identity, colon, letters = rest.rpartition(":")
        if not colon:
            raise ToolError(f"{entry} does not have the form scheme:id:perm")
        for letter in sorted(set(letters) - _PERMISSIONS.keys()):
            raise ToolError(f"Unknown perm type: {letter}")
        acls.append(ZnodeAcl(sum(_PERMISSIONS[letter] for letter in set(letters)), scheme, identity))
    return tuple(acls)


def _ls(command: ZnodeCall) -> None:
    if "R" in command.options:
        for path in command.subtree():
            command.call.print(path, {"path": path})
        return
    reply = command.ask(OpCode.GET_CHILDREN2)
    command.call.print(f"[{', '.join(sorted(reply.children))}]", {"children": sorted(reply.children)})
    command.print_stat(reply.stat)


def _get(command: ZnodeCall) -> None:
    reply = command.ask(OpCode.GET_DATA)
    text = None if reply.data is None else reply.data.decode(errors="replace")
    command.call.print("null" if text is None else text, {"data": text})
    command.print_stat(reply.stat)


def _stat(command: ZnodeCall) -> None:
    command.print_stat(command.ask(OpCode.EXISTS).stat, always=True)


def _create(command: ZnodeCall) -> None:
    _, data, acls = (*command.words, None, None)[:3]
    flags = wire.EPHEMERAL * ("e" in command.options) | wire.SEQUENTIAL * ("s" in command.options)
    reply = command.ask(
        OpCode.CREATE, data=None if data is None else as_bytes(data), acls=_acls(acls) if acls else wire.OPEN_ACL, flags=flags
    )
    command.call.warn(f"Created {reply.path}", style=None)
    command.call.data({"path": reply.path})


def _set(command: ZnodeCall) -> None:
    command.print_stat(command.ask(OpCode.SET_DATA, data=as_bytes(command.words[1]), version=command.version).stat)


def _delete(command: ZnodeCall) -> None:
    command.ask(OpCode.DELETE, version=command.version)


def _delete_all(command: ZnodeCall) -> None:
    if command.words[0] == "/":
        raise ToolError("Arguments are not valid : /", hint="The root cannot be deleted. Delete its child znodes individually.")
    for path in reversed(list(command.subtree())):
        command.ask(OpCode.DELETE, path, ignored_error=ZkCode.NO_NODE)


def _get_acl(command: ZnodeCall) -> None:
    reply = command.ask(OpCode.GET_ACL)
    for acl in reply.acls:
        letters = "".join(letter for letter, bit in _PERMISSIONS.items() if acl.permissions & bit)
        command.call.print(f"'{acl.scheme},'{acl.id}\n: {letters}", {"scheme": acl.scheme, "id": acl.id, "permissions": letters})
    command.print_stat(reply.stat)


def _set_acl(command: ZnodeCall) -> None:
    acls = _acls(command.words[1])
    # Collect all paths first, because the new ACL may deny this session read access.
    for path in list(command.subtree()) if "R" in command.options else command.words[:1]:
        command.print_stat(command.ask(OpCode.SET_ACL, path, acls=acls, version=command.version).stat)


def _sync(command: ZnodeCall) -> None:
    command.ask(OpCode.SYNC)
    command.call.print("Sync is OK")


def _count(command: ZnodeCall) -> None:
    number = command.ask(OpCode.GET_ALL_CHILDREN_NUMBER).number
    command.call.print(str(number), {"number": number})


def _ephemerals(command: ZnodeCall) -> None:
    paths = command.ask(OpCode.GET_EPHEMERALS, command.words[0] if command.words else "/").children
    command.call.print(f"[{', '.join(paths)}]", {"paths": paths})


def _who_am_i(command: ZnodeCall) -> None:
    identities = command.ask(OpCode.WHO_AM_I, "/").identities
    command.call.layout("Auth scheme: User", style=None)
    for scheme, user in identities:
        command.call.print(f"{scheme}: {user}", {"scheme": scheme, "user": user})


def as_bytes(word: str) -> bytes:
    """Encode an argument as UTF-8, preserving undecodable command-line bytes."""
    return word.encode(errors="surrogateescape")


class ZnodeCommand(NamedTuple):
    """A shell command that operates on znodes. The options it accepts are parsed from its usage string."""

    usage: str
    run: Callable[[ZnodeCall], None]
    words_min: int = 1
    words_max: int = 1


ZNODE_COMMANDS: Final = {
    "create": ZnodeCommand("[-s] [-e] path [data] [acl]", _create, 1, 3),
    "delete": ZnodeCommand("[-v version] path", _delete),
    "deleteall": ZnodeCommand("path [-b batch size]", _delete_all),
    "get": ZnodeCommand("[-s] [-w] path", _get),
    "getAcl": ZnodeCommand("[-s] path", _get_acl),
    "getAllChildrenNumber": ZnodeCommand("path", _count),
    "getEphemerals": ZnodeCommand("path", _ephemerals, 0),
    "ls": ZnodeCommand("[-s] [-w] [-R] path", _ls),
    "set": ZnodeCommand("[-s] [-v version] path data", _set, 2, 2),
    "setAcl": ZnodeCommand("[-s] [-v version] [-R] path acl", _set_acl, 2, 2),
    "stat": ZnodeCommand("[-w] path", _stat),
    "sync": ZnodeCommand("path", _sync),
    "whoami": ZnodeCommand("", _who_am_i, 0, 0),
}


def read_command(call: ToolCall, session: ShellSession, name: str, arguments: Sequence[str]) -> ZnodeCall:
    """Parse the arguments of a command.

    :raises ToolError: if the arguments are not valid for the command.
    """
    command, rest = ZNODE_COMMANDS[name], list(arguments)
    options: dict[str, int] = {}
    words = []
    while rest:
        word = rest.pop(0)
        if not (word.startswith("-") and word[1:].isalpha()):
            words.append(word)
            continue
        for letter in word[1:]:
            if f"[-{letter}" not in command.usage:
                raise ToolError(f"Unrecognized option: {word}", hint=f"{name} {command.usage}")
            if letter in _WITH_VALUE and not rest:
                raise ToolError(f"Missing argument for option: {letter}")
            options[letter] = parse_int(rest.pop(0)) if letter in _WITH_VALUE else 1
    if "[-w]" in command.usage and len(words) == 2:
        # Accept the ZooKeeper 3.4 syntax, which many tutorials still show.
        call.warn(f"'{name} path [watch]' has been deprecated. Please use '{name} {command.usage}' instead.", style=None)
        options["w"] = len(words.pop())
    if not command.words_min <= len(words) <= command.words_max:
        hint = "Put quotes around data that contains spaces." if name in ("create", "set") and len(words) > command.words_max else None
        raise ToolError(f"{name} {command.usage}", hint=hint)
    if words:
        _check_path(words[0] + "0" * (name == "create" and "s" in options))
    return ZnodeCall(call, session, options, words)


def _check_path(path: str) -> None:
    if not path.startswith("/"):
        raise ToolError("Path must start with / character")
    if path != "/" and path.endswith("/"):
        raise ToolError("Path must not end with / character")
    if path != "/" and not all(map(is_znode_name, path[1:].split("/"))):
        raise ToolError(f'Invalid path string "{path}"', hint="No part of a path may be empty, . or .., or have control characters.")

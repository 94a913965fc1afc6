"""Tests that ZooKeeper's shell and ours print the same output for the same commands against Apache ZooKeeper."""

import re
import subprocess
from pathlib import Path

import pytest

from tests.support.apache.apache_zookeeper import apache_zookeeper, java_39
from tests.support.clients.our_tools import run_tool

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
]

SCRIPT = """\
create /t
get /t
create /t/a {"version":1}
create /t/a again
create /t/a/deep 'two words'
create -s /t/queue- ""
create -e -s /t/lock- mine
create /t/lock-0000000002/child
create /none/child
ls /t
ls -s /t/a
ls -R /t
get -s /t/a/deep
set /t/a 한글
set -v 0 /t/a stale
set -s -v 1 /t/a five
stat /t/a
stat /none
get t
ls /t/
get
set /t
getAllChildrenNumber /t
getEphemerals /t
sync /t
delete /t
delete -v 7 /t/a/deep
getAcl /t
addauth digest ada:secret
create /t/own x auth::cdrwa
getAcl /t/own
setAcl /t/a/deep world:anyone:wa
get /t/a/deep
setAcl -R /t/own world:anyone:cdrw
getAcl -s /t/own
setAcl /t/a/deep world:anyone:cdrwa
printwatches
deleteall /t
deleteall /t
history
ls /t
"""


def masked(text: str) -> list[str]:
    """Strip ids, timestamps and Java log lines. Also strip the connection event, because the Java shell prints it at an unpredictable
    point.
    """
    lines = [re.sub(r"0x[0-9a-f]{2,}|(?<=Zxid = ).*|\w{3} \w{3} \d\d [\d:]{8} \S+ \d{4}", "…", line) for line in text.splitlines()]
    return [
        line
        for line in lines
        if line and not line.startswith(("WATCHER::", "WatchedEvent state:SyncConnected type:None", "Hint: ", "[main"))
    ]


def test_both_shells_print_the_same(tmp_path: Path) -> None:
    with apache_zookeeper(tmp_path) as (server,):
        program, *options = java_39("org.apache.zookeeper.ZooKeeperMain", "-server", server.address)
        command = [program, "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", *options]
        theirs = subprocess.run(command, input=SCRIPT, encoding="utf-8", capture_output=True, timeout=120, check=False)
        ours = run_tool("zookeeper-shell", server.address, stdin=SCRIPT)
    assert masked(ours.out) == [line.replace("support is enabled", "support is disabled") for line in masked(theirs.stdout)]
    assert masked(ours.err) == masked(theirs.stderr)
    assert ours.code == theirs.returncode == 1

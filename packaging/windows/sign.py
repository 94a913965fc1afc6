"""Signs Windows executables with jsign, which works with cloud signing services, hardware tokens and keystore files.

Signing is on if ``KAFKALAB_SIGN_STORETYPE`` is set. Each variable in :data:`OPTIONS` is passed to jsign's option of the same name, and
``KAFKALAB_TIMESTAMP_URL`` names an RFC 3161 timestamp server. The executables are signed before they are packed. NSIS runs this module as a
script to sign the uninstaller.
"""

import os
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.java.download import fetch_jars
from kafkalab.cluster.java.jars import PinnedJar

JSIGN: Final = PinnedJar("net.jsign:jsign:7.5", 2_195_398, "602a51c3545a6dc4fb99bd2ea7152b26d1345916d0c93ddfbd5936cb735af91c")
TOOLS: Final = {"java": "default-jre-headless"}
OPTIONS: Final = {
    "KAFKALAB_SIGN_STORETYPE": "--storetype",
    "KAFKALAB_SIGN_KEYSTORE": "--keystore",
    "KAFKALAB_SIGN_STOREPASS": "--storepass",
    "KAFKALAB_SIGN_ALIAS": "--alias",
    "KAFKALAB_SIGN_KEYPASS": "--keypass",
    "KAFKALAB_SIGN_CERTFILE": "--certfile",
}
SECRET_OPTIONS: Final = frozenset({"--storepass", "--keypass"})


def is_wanted() -> bool:
    """Whether signing is configured."""
    return bool(os.environ.get("KAFKALAB_SIGN_STORETYPE"))


def options_from(variables: Mapping[str, str]) -> list[str]:
    """Return jsign's options. An empty variable counts as unset, because that is how a workflow passes a missing secret."""
    options = ["--name", "KafkaLab", "--alg", "SHA-256"]
    for name, option in OPTIONS.items():
        if value := variables.get(name):
            # jsign reads the secrets from its environment, because command lines are visible to other users.
            options += [option, f"env:{name}" if option in SECRET_OPTIONS else value]
    if url := variables.get("KAFKALAB_TIMESTAMP_URL"):
        options += ["--tsaurl", url, "--tsmode", "RFC3161"]
    return options


def sign(*programs: Path) -> None:
    """Sign the files in place."""
    subprocess.run(["java", "-jar", _jsign(), *options_from(os.environ), *programs], check=True)


def _jsign() -> Path:
    if found := JSIGN.find():
        return found
    try:
        fetch_jars([JSIGN], lambda *_: None)
    except HostError as error:
        raise SystemExit(str(error)) from error
    return JSIGN.cached


if __name__ == "__main__":
    sign(*map(Path, sys.argv[1:]))

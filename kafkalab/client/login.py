"""Generates credential files for the users of a secure cluster, and code snippets that read these files. The snippets contain no
secrets.
"""

import json
import shlex
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Final, NamedTuple

ADMIN: Final = "admin"
USERS: Final = (ADMIN, "alice", "bob")
"""The admin user is a super user. The other users have only the permissions that ACLs grant them."""
PROTOCOL: Final = "SASL_SSL"
MECHANISM: Final = "SCRAM-SHA-512"
SCRAM_MODULE: Final = "org.apache.kafka.common.security.scram.ScramLoginModule"
AUTHORITY_FILE: Final = "ca.pem"
JKS_FILE: Final = "truststore.jks"
PKCS12_FILE: Final = "truststore.p12"


@dataclass(frozen=True, slots=True)
class Login:
    """One user's credential files."""

    folder: Path
    user: str = ADMIN

    @property
    def authority_file(self) -> Path:
        """The CA certificate, in PEM format."""
        return self.folder / AUTHORITY_FILE

    @property
    def password_file(self) -> Path:
        """The file that contains only the user's password."""
        return self.folder / f"{self.user}.password"

    @property
    def key_file(self) -> Path:
        """The PEM file with the key and certificate for mutual TLS."""
        return self.folder / f"{self.user}.pem"

    @property
    def properties_file(self) -> Path:
        """The config file for Java clients and Kafka's tools."""
        return self.folder / f"{self.user}.properties"

    @property
    def librdkafka_file(self) -> Path:
        """The config file for kcat and other librdkafka clients."""
        return self.folder / f"{self.user}.conf"


class CodeLines(NamedTuple):
    """The code that an application needs to authenticate."""

    settings: tuple[str, ...] = ()
    """Lines of source code that pass settings to the client. Each line ends with a comma."""
    setup: tuple[str, ...] = ()
    """Statements to run before creating the client."""
    imports: tuple[str, ...] = ()
    place: str = ""
    """A code comment that tells the user where to put the settings."""

    def __str__(self) -> str:
        return "\n\n".join("\n".join(part).strip() for part in (self.imports, self.setup, (self.place, *self.settings)) if part)


def _literal(path: Path) -> str:
    """Quote a path as a JSON string, which is also a valid literal in Python, Java, Go and JavaScript."""
    return json.dumps(path.as_posix(), ensure_ascii=False)


def _argument(path: Path) -> str:
    return f'"{path}"' if sys.platform == "win32" else shlex.quote(str(path))


def _python(login: Login) -> CodeLines:
    return CodeLines(
        place="# In Producer({...}) or Consumer({...}):",
        imports=("from pathlib import Path",),
        setup=(f"keys = Path({_literal(login.folder)})",),
        settings=(
            f'"security.protocol": "{PROTOCOL}",',
            f'"ssl.ca.location": str(keys / "{AUTHORITY_FILE}"),',
            f'"sasl.mechanism": "{MECHANISM}",',
            f'"sasl.username": "{login.user}",',
            f'"sasl.password": (keys / "{login.password_file.name}").read_text(),',
        ),
    )


def _java(login: Login) -> CodeLines:
    return CodeLines(
        place="// In the Map.of(...) of the client's settings:",
        imports=("import java.nio.file.Files;", "import java.nio.file.Path;"),
        setup=(
            f"var keys = Path.of({_literal(login.folder)});",
            f'var password = Files.readString(keys.resolve("{login.password_file.name}"));',
        ),
        settings=(
            f'"security.protocol", "{PROTOCOL}",',
            f'"ssl.truststore.location", keys.resolve("{JKS_FILE}").toString(),',
            f'"sasl.mechanism", "{MECHANISM}",',
            f'"sasl.jaas.config", "{SCRAM_MODULE}"',
            f"""    + " required username='{login.user}' password='" + password + "';",""",
        ),
    )


def _go(login: Login) -> CodeLines:
    check = ("if err != nil {", "\tlog.Fatal(err)", "}")
    return CodeLines(
        place="// In kgo.NewClient(...):",
        imports=('"crypto/tls"', '"crypto/x509"', '"log"', '"os"', '"github.com/twmb/franz-go/pkg/sasl/scram"'),
        setup=(
            f"keys := {_literal(login.folder)}",
            f'authority, err := os.ReadFile(keys + "/{AUTHORITY_FILE}")',
            *check,
            f'password, err := os.ReadFile(keys + "/{login.password_file.name}")',
            *check,
            "trusted := x509.NewCertPool()",
            "trusted.AppendCertsFromPEM(authority)",
        ),
        settings=(
            "kgo.DialTLSConfig(&tls.Config{RootCAs: trusted}),",
            f'kgo.SASL(scram.Auth{{User: "{login.user}", Pass: string(password)}}.AsSha512Mechanism()),',
        ),
    )


def _javascript(login: Login) -> CodeLines:
    return CodeLines(
        place="// In new Kafka({...}):",
        imports=('import { readFileSync } from "node:fs";',),
        setup=(f"const keys = {_literal(login.folder)};", 'const read = (name) => readFileSync(`${keys}/${name}`, "utf8");'),
        settings=(
            f'ssl: {{ ca: read("{AUTHORITY_FILE}") }},',
            f'sasl: {{ mechanism: "{MECHANISM.lower()}", username: "{login.user}", password: read("{login.password_file.name}") }},',
        ),
    )


CODE_LINES: Final[Mapping[str, Callable[[Login], CodeLines]]] = {
    "Python": _python,
    "Java": _java,
    "Go": _go,
    "JavaScript": _javascript,
    "kcat": lambda login: CodeLines((f"-F {_argument(login.librdkafka_file)}",)),
    "Kafka CLI": lambda login: CodeLines((f"--command-config {_argument(login.properties_file)}",)),
}
LIBRARIES: Final = {"Python": "confluent-kafka", "Java": "kafka-clients", "Go": "franz-go", "JavaScript": "KafkaJS"}


def languages_for(protocol: str) -> list[str]:
    """Return the languages that have a code snippet for the given security protocol.

    The result always includes the CLI tools, because their config file can be generated for any protocol.
    """
    return [language for language in CODE_LINES if protocol == PROTOCOL or language not in LIBRARIES]


def language_title(language: str) -> str:
    """A language's display name, including the client library that its snippet uses."""
    return f"{language} ({LIBRARIES[language]})" if language in LIBRARIES else language

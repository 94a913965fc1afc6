"""The paths and packages that belong to runtimes, frameworks and other libraries.

Paths are given with forward slashes.
"""

import re
from typing import Final


def _prefixes(names: str) -> tuple[str, ...]:
    return tuple(f"{name}." for name in names.split())


_JVM_PACKAGES: Final = _prefixes("""
    java javax jakarta jdk sun com.sun com.oracle oracle org.graalvm kotlin kotlinx _COROUTINE org.jetbrains com.intellij scala sbt
    groovy org.codehaus clojure akka cats fs2 zio io.circe play.api org.apache kafka.tools kafka.utils kafka.consumer.ConsoleConsumer
    org.rocksdb org.xerial net.jpountz com.github.luben io.confluent io.debezium io.strimzi io.apicurio org.springframework org.aspectj
    com.fasterxml tools.jackson com.google org.json org.yaml com.alibaba com.jayway com.squareup com.esotericsoftware com.networknt
    org.everit io.netty reactor io.projectreactor io.reactivex rx org.reactivestreams io.quarkus io.smallrye io.vertx org.jboss
    org.wildfly io.undertow io.micronaut io.helidon io.ktor io.dropwizard io.javalin org.eclipse org.glassfish org.hibernate org.jooq
    org.mybatis org.jdbi org.flywaydb liquibase com.zaxxer io.agroal io.r2dbc org.postgresql com.mysql org.mariadb org.h2 org.hsqldb
    org.sqlite com.microsoft com.ibm.db2 com.clickhouse com.mongodb org.bson com.datastax redis.clients io.lettuce org.redisson
    org.elasticsearch co.elastic org.opensearch com.rabbitmq okhttp3 okio retrofit2 feign io.grpc com.amazonaws software.amazon com.azure
    io.micrometer io.opentelemetry io.prometheus io.sentry brave datadog com.newrelic io.github.resilience4j dev.failsafe io.vavr
    com.github.benmanes com.typesafe org.slf4j ch.qos net.logstash org.joda org.modelmapper lombok picocli junit org.junit org.opentest4j
    org.testng org.assertj org.hamcrest org.mockito org.awaitility org.testcontainers org.rnorth org.scalatest org.spockframework
    io.kotest io.mockk io.cucumber net.bytebuddy net.sf.cglib javassist org.gradle worker.org.gradle py4j
""")
# People start from these projects, so their code is an application's although it is in a library's package.
_JVM_SAMPLE: Final = re.compile(r"\.(?:examples?|samples?|demo|developer)\.")
_JVM_GENERATED: Final = re.compile(
    r"\$\$(?:Lambda|Spring|Enhancer|FastClass)|\$(?:Proxy\d|HibernateProxy|MockitoMock|Definition|Intercepted|Introspection)"
    r"|_(?:ClientProxy|Subclass|Bean\.|Observer_|SmallRyeMessagingInvoker)"
)
_DOTNET_NAMESPACES: Final = _prefixes("""
    System Microsoft Internal Interop Confluent Newtonsoft Npgsql MySql MySqlConnector Oracle Dapper MongoDB StackExchange Serilog NLog
    log4net MassTransit KafkaFlow Silverback Streamiz DotNetCore Wolverine NServiceBus Rebus MediatR AutoMapper Autofac Castle Polly
    FluentValidation FluentAssertions Avro Chr Google Grpc Amazon Azure RestSharp Refit OpenTelemetry Xunit NUnit Moq FSharp
""")

_PYTHON: Final = re.compile(
    r"^<|(?:^|/)(?:site|dist)-packages/|/lib(?:64)?/(?:python|pypy)\d|\.(?:egg|exe)/|\.(?:pyx|pxi|c)$"
    r"|/kafkalab-python-hook-|/(?:debugpy|pydevd?)/|/bin/[^/.]++$"
)
_PYTHON_ON_WINDOWS: Final = re.compile(
    r"/(?:(?:[cw]?python|pypy|anaconda|miniconda|miniforge|mambaforge)[^/]*+|(?:envs|versions)/[^/]++|x64|x86|arm64)/lib/", re.IGNORECASE
)
_NODE: Final = re.compile(
    r"^(?:node:|internal/|ext:|bun:|wasm:|native$|<|\[)|(?:^|/)node_modules/|/\.yarn/"
    # Before version 16, Node.js printed its own modules without a scheme.
    r"|^(?:events|net|dns|fs|timers|module|vm|domain|_stream_\w++|_http_\w++|_tls_\w++)\.js$"
)

_GO_STANDARD: Final = (
    "archive|bufio|bytes|compress|container|context|crypto|database|encoding|errors|flag|fmt|hash|html|internal|io|iter|log|maps|math|mime"
    "|net|os|path|reflect|regexp|runtime|slices|sort|strconv|strings|sync|syscall|testing|text|time|unicode"
)
_GO_DEPENDENCY: Final = re.compile(r"/pkg/mod/|(?:^|/)vendor/|@v\d|^<|^_testmain\.go$|^_cgo_|^\$GOROOT/")
_GO_STANDARD_PATH: Final = re.compile(rf"(?:^|/src/)({_GO_STANDARD})/")
_GO_ROOT: Final = re.compile(r"/(?:go|golang|libexec|x64)[\d.-]*+$", re.IGNORECASE)


def is_python_library(path: str) -> bool:
    has_drive = path[1:3] == ":/"
    return bool(_PYTHON.search(path) or (has_drive and _PYTHON_ON_WINDOWS.search(path)))


def is_node_library(path: str) -> bool:
    return not path or bool(_NODE.search(path))


def is_go_library(path: str, function: str) -> bool:
    if _GO_DEPENDENCY.search(path):
        return True
    standard = _GO_STANDARD_PATH.search(path)
    if standard is None or function.startswith("main."):
        return False
    # GOROOT can be anywhere, but the functions of a standard package start with its directory.
    package = standard[1]
    is_in_package = function.startswith((f"{package}.", f"{package}/"))
    return is_in_package or standard.start() == 0 or bool(_GO_ROOT.search(path[: standard.start()]))


def is_jvm_library(function: str) -> bool:
    return function.startswith(_JVM_PACKAGES) and not _JVM_SAMPLE.search(function)


def is_jvm_generated(function: str) -> bool:
    return bool(_JVM_GENERATED.search(function))


def is_dotnet_library(function: str) -> bool:
    return function.startswith(_DOTNET_NAMESPACES)

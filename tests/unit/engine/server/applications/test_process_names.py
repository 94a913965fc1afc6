"""Tests for deriving application names from command lines and client ids."""

from pathlib import Path
from unittest.mock import Mock
from zipfile import ZipFile

import pytest

from kafkalab.engine.server.applications.owners import ProcessDescriber
from kafkalab.engine.server.applications.process_frameworks import framework_of
from kafkalab.engine.server.applications.process_names import program_of, python_wrappers
from kafkalab.engine.server.applications.programs import NameClaims, Program
from kafkalab.engine.telemetry.frameworks import FASTSTREAM, NESTJS, QUARKUS, SPRING
from kafkalab.engine.telemetry.identity import applications_named, fallback_name, plain_name

UUID = "0f8fad5b-d9cb-469f-a165-70867728950e"
SPARK = "java -cp conf:jars/* org.apache.spark.deploy.SparkSubmit"
NAMES = {
    "/usr/bin/python3.12 -u -X dev -Wignore jobs/billing.py --password secret": "billing.py",
    "python -um shop.worker secret": "shop.worker",
    "python /env/bin/celery -b secret": "celery",
    "python src/main.py": "orders/main.py",
    "python ../billing/__main__.py": "billing",
    "python -c secret secret.py": "python",
    "python -Icsecret secret.py": "python",
    "python - secret": "python",
    r"C:\Python\pythonw.exe C:\env\Scripts\faust.exe secret": "faust",
    "java -Dpassword=secret -jar target/orders-0.0.1-SNAPSHOT.jar secret": "orders.jar",
    "java --add-opens a/b=c -cp a.jar com.shop.OrderApplication secret": "OrderApplication",
    r"C:\jdk\java.exe -cp @C:\spring.argfile com.shop.Main": "shop.Main",
    "java @classpath com.shop.Billing": "Billing",
    "java @everything Secret": "java",
    "java -p mods -m shop/com.shop.Billing": "Billing",
    "java --module=shop/com.shop.Billing secret": "Billing",
    "java --source 21 src/Billing.java": "Billing",
    "java -classpath m.jar org.codehaus.plexus.classworlds.launcher.Launcher exec:java": "orders (Maven)",
    "java -jar target/surefirebooter-2026_3.jar": "orders (Maven)",
    "java @classpath worker.org.gradle.process.internal.worker.GradleWorkerMain": "orders (Gradle)",
    "java -Dkafkalab.application=checkout Billing": "checkout",
    f"{SPARK} --conf a=secret.py --verbose --py-files lib.py jobs/enrich.py secret.py": "enrich.py (SparkSubmit)",
    f"{SPARK} --class com.shop.Archive --master=local jobs-1.0.jar --class secret": "Archive (SparkSubmit)",
    f"{SPARK} --conf spark.app.name=enrich pyspark-shell": "enrich (SparkSubmit)",
    f"{SPARK} pyspark-shell": "SparkSubmit",
    "/opt/billing/erts-15/bin/beam.smp -- -setcookie secret -boot /opt/billing/releases/0.1.0/start": "billing (beam.smp)",
    "/usr/lib/erlang/erts-15/bin/beam.smp -- -s elixir start_cli -extra /usr/bin/mix run secret": "orders (beam.smp)",
    "node --inspect server.js secret": "node orders/server.js",
    "node --require /node_modules/tsx/preflight.cjs --import file:///loader.mjs server.ts": "node orders/server.ts",
    "node node_modules/.bin/ts-node src/index.ts": "node orders/index.ts",
    "node node_modules/jest/bin/jest.js secret.js": "jest",
    "node -e secret.js": "node",
    "node --unknown secret secret.js": "node",
    "php -r secret secret": "php",
    "dotnet exec --depsfile a.json bin/Shop.Orders.dll secret": "Shop.Orders",
    r"C:\bin\Orders.EXE secret": "Orders",
    "/tmp/go-build12/b001/exe/importer secret": "importer",
    "/tmp/go-build12/b001/exe/main": "orders/main",
    "python app.py": "orders/app.py",
    "python app/main.py": "orders/app/main.py",
    "java -jar target/quarkus-app/quarkus-run.jar": "orders/quarkus-run.jar",
    "java -jar build/libs/app-1.0.jar": "orders/app.jar",
    "node dist/main.js": "node orders/main.js",
    "/srv/billing/bin/app": "billing/app",
    "python /env/bin/tool --login secret:secret --app secret": "tool",
    "/usr/bin/docker-proxy -proto tcp": "",
    r"C:\Docker\com.docker.backend.exe": "",
}


def program(command: str, directory: str | Path = "/home/ann/orders") -> Program:
    words = command.split()
    return program_of(words[0], words, str(directory)) or Program(("",))


def project(directory: Path, *files: str) -> Path:
    for file in files:
        (directory / file).parent.mkdir(parents=True, exist_ok=True)
        (directory / file).touch()
    return directory


@pytest.mark.parametrize(("command", "name"), NAMES.items())
def test_a_process_is_named_after_its_program_and_never_after_an_argument(command: str, name: str) -> None:
    assert program(command).name == name


DEBUGPY = "/vscode/libs/debugpy/adapter/../../debugpy"
PYDEVD = "/pycharm/helpers/pydev/pydevd.py"


@pytest.mark.parametrize(
    ("wrapped", "plain"),
    [
        ("python -m pdb -c continue billing.py secret.py", "python billing.py"),
        ("python -m pdb -c break:other.py -m shop.worker", "python -m shop.worker"),
        ("python /env/bin/ipdb3 billing.py", "python billing.py"),
        ("python -m debugpy --listen localhost:5678 --wait-for-client billing.py", "python billing.py"),
        (f"python {DEBUGPY}/launcher 5555 -- billing.py", "python billing.py"),
        (f"python -X frozen_modules=off {DEBUGPY}/launcher/../../debugpy --connect 127.0.0.1:5 -m shop", "python -m shop"),
        (f"python {DEBUGPY}/__main__.py --listen 5678 -m uvicorn shop.worker:app", "python -m uvicorn shop.worker:app"),
        (f"python {PYDEVD} --multiprocess --client 127.0.0.1 --port 5 --file billing.py", "python billing.py"),
        (f"python {PYDEVD} --module --client 127.0.0.1 --port 5 --file shop.worker", "python -m shop.worker"),
        (r"python C:\PyCharm\pydev\pydevd.py --port 5 --file C:\shop\billing.py", r"python C:\shop\billing.py"),
        ("python /pycharm/helpers/coverage_runner/run_coverage.py run --omit=x.py billing.py", "python billing.py"),
        ("python /env/bin/coverage run --omit other.py billing.py", "python billing.py"),
        ("python -m coverage run -m pytest -m slow billing.py", "python -m pytest"),
        ("python -m coverage run /env/bin/celery -A shop worker", "python /env/bin/celery -A shop worker"),
        ("python -m cProfile -o out.prof -s time billing.py", "python billing.py"),
        ("python -m trace --count -m billing.py", "python billing.py"),
        ("python -m pdb -m cProfile billing.py", "python billing.py"),
        ("python /env/bin/some-profiler -l billing.py", "python billing.py"),
        ("python -m some_profiler -m shop.worker", "python -m shop.worker"),
        ("node --inspect-brk worker", "node worker"),
        ("node --inspect=9230 --inspect-port 9231 worker.js", "node worker.js"),
        ("java -agentlib:jdwp=transport=dt_socket,address=5005 -javaagent:/ide/agent.jar -cp a.jar Billing", "java -cp a.jar Billing"),
        ("{home}/__debug_bin4032", "/tmp/go-build1/exe/project"),
        ("{home}/cmd/billing/__debug_bin.exe77", "/tmp/go-build1/exe/billing"),
    ],
)
def test_a_program_is_the_same_under_a_debugger_or_profiler(tmp_path: Path, wrapped: str, plain: str) -> None:
    home = project(tmp_path / "project", "billing.py", "other.py", "shop/__init__.py", "shop/worker.py")
    assert program(wrapped.format(home=home), home) == program(plain, home)


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("python -m some_tool secret.py -m secret", "some_tool"),
        ("python -m some_tool --config billing.py", "some_tool"),
        ("python -m pdb", "pdb"),
        ("python -m trace billing.py", "trace"),
        ("python other.py billing.py", "other.py"),
    ],
)
def test_only_a_tool_that_is_given_a_script_is_a_wrapper(tmp_path: Path, command: str, name: str) -> None:
    home = project(tmp_path / "project", "billing.py", "other.py", "trace.py")
    assert python_wrappers(command.split(), str(home)) == []
    assert program(command, home).name == name


def test_the_name_of_a_wrapper_is_an_alias_of_its_program(tmp_path: Path) -> None:
    claims = NameClaims(tmp_path)
    billing = Program(("billing.py",))
    claims.add_alias(claims.name_of(billing), "pdb")
    assert claims.has_alias("billing.py", "pdb")
    assert not claims.has_alias(claims.name_of(Program(("shipping.py",))), "pdb")
    assert claims.name_of(billing) == "billing.py"


def test_a_process_title_is_not_used() -> None:
    assert program_of("/usr/bin/python3", ["worker:", "secret"], "/") == Program(("python",))


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("python /env/bin/uvicorn --header secret:secret main:app", "billing/main.py (uvicorn)"),
        ("python -m faststream run shop.worker:app", "worker.py (faststream)"),
        ("python /env/bin/gunicorn --chdir shop worker:create()", "worker.py (gunicorn)"),
        ("python /env/bin/celery -A shop worker", "shop (celery)"),
        ("python /env/bin/celery --app=shop.worker.app worker", "worker.py (celery)"),
        ("python /env/bin/flask run", "billing/main.py (flask)"),
        ("python /env/bin/pytest main.py", "pytest"),
        ("python -m main shop:secret", "billing/main"),
    ],
)
def test_a_tool_is_named_after_the_application_that_it_runs(tmp_path: Path, command: str, name: str) -> None:
    assert program(command, project(tmp_path / "billing", "main.py", "shop/__init__.py", "shop/worker.py")).name == name


@pytest.mark.parametrize(
    "command",
    [
        "python worker.py",
        "python -m worker",
        "python -c secret",
        "python /env/bin/uvicorn worker:app",
        "java -jar worker.jar",
        "java -cp /libs/kafka.jar:target/classes com.example.demo.DemoApplication",
        "node consumer.js",
        "/tmp/go-build1/exe/worker",
    ],
)
def test_programs_in_different_projects_never_share_a_name(tmp_path: Path, command: str) -> None:
    homes = [project(tmp_path / home, "worker.py") for home in ("billing", "shipping", "a/b/shipping", "c/b/shipping", "d/b/shipping")]
    names = [NameClaims(tmp_path / "names").name_of(program(command, home)) for home in homes]
    assert len(set(names)) == len(homes)
    assert names[0] == program(command, homes[0]).name
    assert "shipping/" in names[1]
    assert [NameClaims(tmp_path / "names").name_of(program(command, home)) for home in reversed(homes)] == names[::-1]


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("python worker.py --port 1", "python /srv/billing/worker.py --port 2"),
        ("java -jar target/billing-1.0.jar", "java -jar /srv/billing/target/billing-1.1.jar"),
        ("java -cp build/classes/java/main:a.jar shop.Billing", "java -cp a.jar:/srv/billing/build/classes/java/main shop.Billing"),
        ("dotnet bin/Debug/net8.0/Billing.dll", "dotnet /srv/billing/bin/Release/net8.0/Billing.dll"),
        ("java -Dkafkalab.application=billing A", "java -Dkafkalab.application=billing B"),
    ],
)
def test_instances_of_a_service_run_the_same_program(first: str, second: str) -> None:
    assert program(first, "/srv/billing") == program(second, "/tmp/elsewhere")


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("python worker.py", "worker.py"),
        ("python app.py", "app.py"),
        ("python main.py", "shop/main.py"),
        ("python app/main.py", "app/main.py"),
        ("python -m worker", "worker"),
        ("python -m app.main", "app.main"),
        ("python -c pass", "python"),
        ("python /env/bin/celery -A worker worker", "celery"),
        ("python -m uvicorn main:app", "uvicorn"),
        ("java -jar target/main-1.0.jar", "main.jar"),
        ("java -jar target/quarkus-app/quarkus-run.jar", "quarkus-run.jar"),
        ("java -cp classes com.shop.OrderApplication", "OrderApplication"),
        ("java Main", "Main"),
        ("java org.codehaus.plexus.classworlds.launcher.Launcher", "shop (Maven)"),
        ("java worker.org.gradle.process.internal.worker.GradleWorkerMain", "shop (Gradle)"),
        ("java org.springframework.boot.loader.launch.JarLauncher", "shop (Spring Boot)"),
        ("java org.junit.platform.console.ConsoleLauncher", "shop (JUnit)"),
        ("node server.js", "node server.js"),
        ("node dist/index.js", "node shop/index.js"),
        ("node node_modules/jest/bin/jest.js", "jest"),
        ("dotnet Orders.dll", "Orders"),
        ("/tmp/go-build1/exe/main", "shop/main"),
        ("/tmp/go-build1/exe/server", "server"),
    ],
)
def test_a_name_from_release_1_0_selects_the_program_in_every_directory(tmp_path: Path, command: str, name: str) -> None:
    claims = NameClaims(tmp_path / "names")
    homes = [project(tmp_path / str(number) / "a/b/shop", "worker.py", "main.py", "app/main.py") for number in range(6)]
    names = {claims.name_of(program(command, home)) for home in homes}
    assert len(names) == len(homes)
    assert applications_named(name, {*names, "other.py"}) == names
    assert set(map(plain_name, names)) == {name}


def test_a_released_name_is_free_and_a_kept_name_stays(tmp_path: Path) -> None:
    claims = NameClaims(tmp_path)
    billing, shipping, audit = (Program((home, "worker.py")) for home in ("billing", "shipping", "audit"))
    assert [claims.name_of(billing), claims.name_of(shipping)] == ["worker.py", "shipping/worker.py"]
    claims.release(keep=["shipping/worker.py"])
    assert [claims.name_of(shipping), claims.name_of(audit)] == ["shipping/worker.py", "worker.py"]
    assert NameClaims(tmp_path / "missing" / "names").name_of(billing) == "worker.py"


@pytest.mark.parametrize(
    ("command", "framework"),
    [
        ("java -jar boot.jar", SPRING),
        ("java -cp classes:/m2/spring-kafka-3.3.5.jar shop.Orders", SPRING),
        ("java -jar boot-without-spring-kafka.jar", ""),
        ("java -jar missing.jar", ""),
        ("java -jar target/quarkus-app/quarkus-run.jar", QUARKUS),
        ("python -m faststream run main:app", FASTSTREAM),
        ("node dist/main.js", NESTJS),
        ("node scripts/seed.js", ""),
    ],
)
def test_a_framework_is_recognized_from_the_program(tmp_path: Path, command: str, framework: str) -> None:
    project(tmp_path, "main.py", "node_modules/@nestjs/microservices/index.js")
    for jar, library in (("boot.jar", "spring-kafka-3.3.5.jar"), ("boot-without-spring-kafka.jar", "kafka-clients-3.8.1.jar")):
        with ZipFile(tmp_path / jar, "w") as archive:
            archive.writestr(f"BOOT-INF/lib/{library}", b"")
    assert framework_of(program(command, tmp_path), command.split(), str(tmp_path)) == framework


@pytest.mark.parametrize(
    ("client_id", "name"),
    [
        ("", "unnamed client"),
        ("shop-1", "shop-1"),
        ("consumer-g-1", "consumer-g"),
        ("kafka-python-producer-3", "kafka-python"),
        ("orders@laptop (github.com/segmentio/kafka-go)", "orders"),
        (f"word-count-{UUID}-StreamThread-1-restore-consumer", "word-count"),
        (f"word-count-{UUID}-admin", "word-count"),
        ("connector-consumer-file-sink-0", "file-sink"),
    ],
)
def test_the_fallback_name_omits_generated_parts(client_id: str, name: str) -> None:
    assert fallback_name(client_id) == name


def test_the_jvm_of_a_pyspark_script_is_named_after_the_script(monkeypatch) -> None:
    def process(command: str, parent: Mock | None) -> Mock:
        answers = {"cmdline": command.split(), "exe": command.split()[0], "name": command.split()[0], "cwd": "/shop", "parent": parent}
        answers |= {"environ": {}, "username": "user"}
        return Mock(**{f"{method}.return_value": answer for method, answer in answers.items()})

    gateway = process(f"{SPARK} pyspark-shell", process("cmd.exe", process("python enrich.py", None)))
    monkeypatch.setattr("psutil.Process", lambda pid: gateway)
    assert ProcessDescriber().describe(7).program.name == "enrich.py (SparkSubmit)"


@pytest.mark.parametrize(("name", "former"), [("enrich.py (SparkSubmit)", "SparkSubmit"), ("billing (beam.smp)", "beam.smp")])
def test_the_name_of_the_runtime_still_selects_its_programs(name: str, former: str) -> None:
    assert applications_named(former, [name]) == {name}

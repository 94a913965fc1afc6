"""Tests the Windows build under Wine on Linux. The tests cover the installer, clusters accessed by an external client, and the UI.

Run this script with ``make try-windows``. Each step prints a line, and the script exits at the first failure. With ``--if-available``, an
unresponsive package registry causes the script to print a notice and exit successfully. One that lacks Python or a package is a failure.
``--setup-only`` runs only the steps in ``try_setup.py``, which do not need a KafkaLab build. ``--short`` stops after the first cluster
test. ``--journey`` runs only the steps in ``journey.py``.
"""

import os
import shutil
import subprocess
import sys
import threading
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import dropwhile
from pathlib import Path
from typing import Final

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

import bundle  # requires the sys.path entry added above
import journey
import make_installers
from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from keyboard import MAIN_WINDOW, Keyboard
from trial import EXERCISE, STEP_TIMEOUT_S, Screen, done, require, solve_exercise, until
from windows import build, installation, try_setup, wine
from windows.computer import Windows
from windows.wine import Program

HERE: Final = Path(__file__).resolve().parent
IF_AVAILABLE: Final = "--if-available"
SETUP_ONLY: Final = "--setup-only"
SHORT: Final = "--short"
JOURNEY: Final = "--journey"
DATA: Final = r"C:\Data with spaces\클러스터"
DATA_FOLDER: Final = wine.DRIVE_C / "Data with spaces" / "클러스터"
RECORDS: Final = 2_000
LARGE_RECORD: Final = bytes(10_000)
CLOSING_TIMEOUT_S: Final = 180.0
"""The timeout for shutting down a cluster. It is long because syncing files is slow under Wine."""
BROKERS: Final = 3
SMALL_DISK_MB: Final = 30
QUIET: Final = {"log_level": 0}
"""Suppresses client logs about connections lost when a broker is killed."""
CLEAN_SHUTDOWN_FILE: Final = ".kafka_cleanshutdown"
FAILS_ON_RESTART: Final = """\
import os, time
if not os.path.exists("has-run"):
    os.mkdir("has-run")
    print("started")
    time.sleep(600)
{}["CHF"]
"""


# --- the setup ------------------------------------------------------------------------------------


def refuse_bad_disks(setup: Path) -> None:
    """Check that the installer leaves nothing behind on a full or unwritable disk."""
    for name, options in {"full": f"size={SMALL_DISK_MB}m", "closed": f"size={SMALL_DISK_MB}m,ro"}.items():
        disk = wine.DRIVE_C / name
        disk.mkdir()
        mounted = subprocess.run(["mount", "-t", "tmpfs", "-o", options, "none", disk], check=False, capture_output=True)
        if mounted.returncode:
            done(f"NOT TRIED: installing on a {name} disk, because disks cannot be mounted here")
            continue
        try:
            status = Program(setup, "/S", rf"/D=C:\{name}\KafkaLab").end()
            left = [str(path.relative_to(disk)) for path in disk.rglob("*")]
            require(
                status != 0 and not left, f"on a {name} disk, the installer exited with status {status} and left these files: {left[:5]}"
            )
        finally:
            subprocess.run(["umount", disk], check=True)
        done(f"on a {name} disk, the installer exited with status {status} and left no files behind")
    require(not list(wine.PREFIX.rglob("KafkaLab.lnk")), "a failed installation created a Start menu entry")


def refuse_while_running(setup: Path, program: Path) -> None:
    """Check that neither the installer nor the uninstaller modifies a running installation."""
    # With _?=, the uninstaller runs in place, so its exit status is available.
    uninstaller = (program / "uninstall.exe", "/S", f"_?={wine.windows_path(program)}")
    for what, command in {"updated": (setup, "/S"), "removed": uninstaller}.items():
        status = Program(*command).end()
        require(
            status == try_setup.RUNS and (program / "bin" / "kafkalab.exe").exists(),
            f"KafkaLab was {what} while it was running (exit status {status})",
        )
    done("updating and uninstalling were blocked while KafkaLab was running")


# --- clusters for clients from outside --------------------------------------------------------------


def create(admin: AdminClient, name: str) -> str:
    """Create a topic. Returns the error, or an empty string on success."""
    try:
        admin.create_topics([NewTopic(name, 3, BROKERS)])[name].result(STEP_TIMEOUT_S)
    except KafkaException as error:
        return str(error.args[0].str())
    return ""


def write(bootstrap: str, topic: str, first: int) -> None:
    """Produce records and wait until they are replicated."""
    failed: list[str] = []
    producer = Producer({"bootstrap.servers": bootstrap, "acks": "all", **QUIET})
    for number in range(first, first + RECORDS):
        producer.produce(topic, str(number).encode(), on_delivery=lambda error, _: failed.append(str(error)) if error else None)
    left = producer.flush(STEP_TIMEOUT_S)
    require(not left and not failed, f"{left} records were not written and {len(failed)} were rejected: {failed[:1]}")


def read(bootstrap: str, topic: str, count: int) -> None:
    """Read all records of a topic."""
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": str(uuid.uuid4()), "auto.offset.reset": "earliest", **QUIET})
    consumer.subscribe([topic])
    numbers: set[bytes | None] = set()
    deadline = time.monotonic() + STEP_TIMEOUT_S
    while len(numbers) < count and time.monotonic() < deadline:
        if (message := consumer.poll(1.0)) is not None and not message.error():
            numbers.add(message.value())
    consumer.close()
    require(len(numbers) == count, f"{len(numbers)} of {count} records were read")


def import_all(program: Path) -> None:
    """Check that the bundle contains every module that KafkaLab imports."""
    script = Path(shutil.copy(HERE.parent / "import_all.py", wine.DRIVE_C))
    python = Program(program / "python" / "python.exe", wine.windows_path(script))
    require(python.end() == 0 and "were imported" in python.said[-1], f"could not import a module: {python.said[-10:]}")
    done(python.said[-1])


def simulate(program: Path) -> None:
    """Run a scenario in the simulator, which uses in-memory disks."""
    scenario = Program(program / "bin" / "kafkalab.exe", "scenario", "R1")
    status = scenario.end()
    require(status == 0, f"scenario R1 exited with status {status}: {scenario.said[-5:]}")
    done(f"the simulator ran a scenario: {scenario.said[-1]}")


def serve(program: Path, *options: str, folder: str = DATA, display: str | None = None) -> tuple[Program, str]:
    """Start a cluster in the console, and return the process and the broker addresses."""
    command = (program / "bin" / "kafkalab.exe", "serve", "--port", "0", "--commands", "--data-dir", folder, *options)
    cluster = Program(*command, display=display)
    return cluster, cluster.wait_for("^READY").split("bootstrap=")[1].split()[0]


def try_cluster(setup: Path, program: Path) -> None:
    """Test three brokers with a Linux client: kill a broker, and check that names invalid on Windows are rejected."""
    cluster, bootstrap = serve(program)
    done("three brokers are online")
    admin = AdminClient({"bootstrap.servers": bootstrap, **QUIET})
    require(create(admin, "orders") == "", "the topic orders was not created")
    write(bootstrap, "orders", 0)
    cluster.order("kill 2")
    write(bootstrap, "orders", RECORDS)
    cluster.order("restart 2")
    read(bootstrap, "orders", 2 * RECORDS)
    done(f"{2 * RECORDS} records were written and read while a broker was killed and restarted")
    for name, reason in {"aux.events": "aux.", "Orders": "only by case"}.items():
        refusal = create(admin, name)
        require(reason in refusal, f"{name}: {refusal or 'was created'}")
    refusal = create(admin, "n" * 249)
    require(
        refusal == "" or "Enable long paths" in refusal,
        f"unexpected result for a 249-character topic name, whose paths exceed 260 characters: {refusal}",
    )
    write(bootstrap, "orders", 2 * RECORDS)
    read(bootstrap, "orders", 3 * RECORDS)
    done("the topic names aux.events and Orders were rejected without side effects")
    refuse_while_running(setup, program)
    second = Program(program / "bin" / "kafkalab.exe", "serve", "--port", "0", "--data-dir", DATA)
    status = second.end()
    require(
        status != 0 and any("use" in line for line in second.said), f"a second instance exited with status {status}: {second.said[-3:]}"
    )
    done(f"a second instance with the same data directory was rejected: {second.said[-1]}")
    wine.kill_all()
    cluster.end()


def try_secure(program: Path) -> None:
    """Test a secure cluster through the Kafka batch files."""
    folder = r"C:\secure"
    cluster, bootstrap = serve(program, "--secure", folder=folder)
    script = wine.windows_path(program / "bin" / "windows" / "kafka-topics.bat")
    for user, expected in {"admin": "Created topic admin.", "bob": "Authorization failed"}.items():
        login = ("--bootstrap-server", bootstrap, "--command-config", rf"{folder}\kafkalab-security\{user}.properties")
        tool = Program("cmd", "/c", script, *login, "--create", "--topic", user)
        status = tool.end()
        require(
            expected in "".join(tool.said) and bool(status) == (user == "bob"),
            f"the tool exited with status {status} for user {user}: {tool.said[-5:]}",
        )
    done("over TLS and SASL, kafka-topics.bat created a topic as a super user and was denied as a regular user")
    wine.kill_all()
    cluster.end()


def try_files(program: Path, display: str) -> None:
    """Test deleting files while they are being read, written or synced, and then log off."""
    often = ("--config", "log.retention.check.interval.ms=500", "--config", "log.cleaner.backoff.ms=500")
    cluster, bootstrap = serve(program, *often, display=display)
    read(bootstrap, "orders", 3 * RECORDS)
    done("no records were lost after all processes were killed")
    small_segments = "segment.bytes=1048576 file.delete.delay.ms=0"
    cluster.order(f"create-topic short 1 {BROKERS} {small_segments} retention.bytes=1048576")
    cluster.order(f"create-topic latest 1 {BROKERS} {small_segments} cleanup.policy=compact min.cleanable.dirty.ratio=0.01")
    cluster.order(f"create-topic synced 1 {BROKERS} flush.messages=1")
    with in_background(lambda: read_once(bootstrap, "short", "latest")):
        for topic in ("short", "latest"):
            write_large(bootstrap, topic)
        until(
            lambda: stored_mb("short") + stored_mb("latest") < 5 * BROKERS, "20 MB of records were not deleted while they were being read"
        )
    done("retention and compaction deleted records while they were being read")
    with in_background(lambda: write_large(bootstrap, "synced", timeout_s=1.0)):
        time.sleep(1)
        cluster.order("delete-topic synced")
    cluster.order("power-loss 3")
    cluster.order("restart 3")
    write(bootstrap, "orders", 3 * RECORDS)
    read(bootstrap, "orders", 4 * RECORDS)
    done("a topic was deleted while it was being flushed, and a broker recovered from a power loss")
    (log,) = sorted(DATA_FOLDER.glob("broker-1/orders-0/*.log"))[:1]
    dump = Program(program / "bin" / "kafkalab.exe", "dump-log", "--files", wine.windows_path(log))
    require(dump.end() == 0 and any("baseOffset" in line for line in dump.said), f"unexpected output from dump-log: {dump.said[-3:]}")
    wine.end_session(display)
    cluster.end(CLOSING_TIMEOUT_S)
    require_clean(DATA_FOLDER)
    trouble = list(dropwhile(lambda line: " ERROR " not in line, cluster.said))
    require(not trouble, "the log contains an error:\n" + "\n".join(trouble[:40]))
    done("logging off shut down the cluster gracefully")


def try_processes(program: Path) -> None:
    """Test a broker and a controller in separate processes."""
    options = ("--isolation", "process", "--brokers", "1", "--controllers", "1")
    cluster, bootstrap = serve(program, *options, folder=rf"{DATA}\processes")
    cluster.order("create-topic orders 1 1")
    write(bootstrap, "orders", 0)
    cluster.order("kill 1")
    cluster.order("restart 1")
    read(bootstrap, "orders", RECORDS)
    wine.kill_all()
    cluster.end()
    done("a node running in its own process was killed and restarted")


def try_exec(program: Path) -> None:
    """Check that the user's Python environment variables reach the user's command without affecting KafkaLab's processes."""
    theirs = {"PYTHONPATH": r"C:\mine", "PYTHONHOME": r"C:\nowhere"}
    command = Program(program / "bin" / "kafkalab.exe", "exec", "--isolation", "process", "--", "cmd", "/c", "set", variables=theirs)
    status = command.end()
    lines = {f"{name}={value}" for name, value in theirs.items()}
    require(
        status == 0 and lines <= set(command.said), f"exec exited with status {status}; missing output lines: {lines - set(command.said)}"
    )
    done("exec passed PYTHONPATH and PYTHONHOME to its command unchanged")


def try_run(program: Path) -> None:
    """Check that ``run`` reports a program's output and exit status, and restarts the program on request."""
    launcher = program / "bin" / "kafkalab.exe"
    script = wine.DRIVE_C / "fails_on_restart.py"
    script.write_text(FAILS_ON_RESTART, encoding="utf-8")
    cluster, _ = serve(program, "--brokers", "1", "--controllers", "1", folder=r"C:\run")
    command = Program(launcher, "run", "--", wine.windows_path(program / "python" / "python.exe"), script.name, folder=wine.DRIVE_C)
    command.wait_for("^started")
    restart = Program(launcher, "ctl", "restart-application", script.name)
    require(restart.end() == 0, f"the program was not restarted: {restart.said[-3:]}")
    status = command.end()
    require(status == 1 and f"{script.name}:6" in "".join(command.said), f"run exited with status {status}: {command.said[-10:]}")
    wine.kill_all()
    cluster.end()
    done("run restarted a program, and reported its exception")


def try_exercise(program: Path) -> None:
    """Check that an exercise passes with the bundled Python, even if the user's variables belong to another one."""
    launcher = program / "bin" / "kafkalab.exe"
    start = Program(launcher, "exercise", "start", EXERCISE, folder=wine.DRIVE_C)
    require(start.end() == 0, f"the exercise's folder was not created: {start.said[-5:]}")
    folder = wine.DRIVE_C / "kafka-exercises" / EXERCISE
    solve_exercise(folder)
    check = Program(launcher, "exercise", "check", folder=folder, variables={"PYTHONHOME": r"C:\nowhere"})
    require(check.end() == 0, f"the exercise did not pass: {check.said[-30:]}")
    done("an exercise passed with the bundled Python")


def try_console(program: Path) -> None:
    """Check that Ctrl+C and closing the console both shut a cluster down gracefully."""
    script = wine.DRIVE_C / "end_in_console.py"
    shutil.copy(HERE / script.name, script)
    for how in ("ctrl-c", "close"):
        folder = wine.DRIVE_C / f"ended by {how}"
        options = ("--port", "0", "--brokers", "1", "--controllers", "1", "--data-dir", wine.windows_path(folder))
        serve = (wine.windows_path(program / "bin" / "kafkalab.exe"), "serve", *options)
        console = Program(program / "python" / "python.exe", wine.windows_path(script), how, *serve)
        status = console.end()
        stopped = (folder / "broker-1" / CLEAN_SHUTDOWN_FILE).exists()
        require(status == 0 and stopped, f"after {how}, serve exited with status {status}: {console.said[-5:]}")
    done("Ctrl+C and closing the console both shut down the cluster gracefully")


def write_large(bootstrap: str, topic: str, timeout_s: float = STEP_TIMEOUT_S) -> None:
    """Write 10 MB with few keys."""
    producer = Producer({"bootstrap.servers": bootstrap, "acks": "all", **QUIET})
    for number in range(1_000):
        producer.produce(topic, LARGE_RECORD, str(number % 10).encode())
    producer.flush(timeout_s)
    producer.purge()


def read_once(bootstrap: str, *topics: str) -> None:
    """Read some records of each topic from the beginning."""
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": str(uuid.uuid4()), "auto.offset.reset": "earliest", **QUIET})
    consumer.subscribe(list(topics))
    consumer.consume(500, 5.0)
    consumer.close()


@contextmanager
def in_background(act: Callable[[], None]) -> Iterator[None]:
    """Call ``act`` repeatedly in the background while the block runs."""
    ended = threading.Event()

    def repeat() -> None:
        while not ended.is_set():
            act()

    thread = threading.Thread(target=repeat, daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def stored_mb(topic: str) -> float:
    """The total size in MB of all replicas of a topic's first partition."""
    return sum(path.stat().st_size for path in DATA_FOLDER.glob(f"broker-*/{topic}-0/*.log")) / 1e6


def require_clean(folder: Path) -> None:
    """Exit with an error unless all brokers shut down gracefully."""
    markers = list(folder.glob(f"broker-*/{CLEAN_SHUTDOWN_FILE}"))
    require(len(markers) == BROKERS, f"{len(markers)} of {BROKERS} brokers in {folder} shut down gracefully")


# --- the window ---------------------------------------------------------------------------------------


class Window:
    """Launches the app the same way as the Start menu does, and controls it with simulated keyboard input."""

    def __init__(self, screen: Screen, language: str) -> None:
        self._screen = screen
        self.keyboard = Keyboard(screen)
        (entry,) = installation.start_menu_entries()
        Program("start", "/unix", entry, display=screen.display, variables={"LANGUAGE": language})
        until(screen.is_painted, "the window did not appear")
        self._said_before = self._log().rfind("[NodeStopped")
        until(lambda: self.said("[BrokerUnfenced", BROKERS), "the app's cluster did not start")

    def _log(self) -> str:
        return "".join(
            path.read_text(encoding="utf-8", errors="replace")
            for path in wine.DRIVE_C.glob("users/*/AppData/Local/kafkalab/Logs/kafkalab.log")
        )

    def said(self, what: str, times: int = 1) -> bool:
        """Whether the text has been logged ``times`` times since the app was opened."""
        return self._log()[self._said_before + 1 :].count(what) >= times

    def kill_broker_2(self) -> bool:
        """Kill broker 2 from the command palette, unless that has happened. Returns whether it has."""
        if self.said("broker 2 killed"):
            return True
        self.keyboard.use_palette("kill broker 2")
        return False

    def start_again(self, program: Path) -> None:
        """Start a second instance of the app, and use it to bring this window to the front."""
        second = Program(program / "KafkaLab.exe", display=self._screen.display)
        # This pattern matches only the second instance, because the first window's title also includes its cluster name.
        self.keyboard.focus("^KafkaLab$")
        self.keyboard.press("Return")
        require(second.end() == 0, "the second instance did not exit")


def try_window(program: Path, picture: Path) -> None:
    """Open the app, kill a broker from the command palette, and log off. Then check that the app reopens the same cluster on the next
    start.
    """
    cluster = Windows.places.cluster
    with Screen() as screen:
        window = Window(screen, "en")
        until(window.kill_broker_2, "the command palette did not kill broker 2", interval_s=5)
        until(lambda: window.said("broker 2 fenced"), "broker 2 was not fenced")
        screen.picture().save(picture)
        done(f"the app opened, and the command palette killed a broker: {picture}")
        wine.end_session(screen.display)
        wine.kill_all()
        markers = {path.parent.name for path in cluster.glob(f"broker-*/{CLEAN_SHUTDOWN_FILE}")}
        require(markers == {"broker-1", "broker-3"}, f"unexpected clean shutdown markers after logging off: {markers}")
        identity = (cluster / "cluster.json").read_bytes()
        done("logging off shut down the app's cluster gracefully")
        window = Window(screen, "ko")
        window.keyboard.focus(MAIN_WINDOW)
        window.keyboard.press("ctrl+3")
        window.start_again(program)
        screen.picture().save(picture.with_stem("records-ko"))
        done("the second instance activated the existing window")
        window.keyboard.focus(MAIN_WINDOW)
        window.keyboard.press("alt+F4")
        until(lambda: window.said("controller 101 stopped"), "the app did not shut down")
        until(lambda: not screen.is_painted(), "the window did not close")
        require_clean(cluster)
        require((cluster / "cluster.json").read_bytes() == identity, "reopening the app created a different cluster")
        done("the app was reopened with the same cluster and then closed")
    wine.kill_all()


def try_program(arguments: list[str]) -> None:
    """Build, install, test and uninstall KafkaLab."""
    is_short = SHORT in arguments
    setup = build.build_for_trial(wine.FOLDER / "KafkaLab-setup.exe")
    done(f"built the installer ({setup.stat().st_size / 1000000.0:.0f} MB, fast compression)")
    if not is_short:
        journey.run(Windows(setup), bundle.BUILD / "journey-windows")
        wine.kill_all()
        if JOURNEY in arguments:
            return
    # Wine cannot start a shortcut whose target is in the Korean user's directory.
    program = wine.DRIVE_C / "KafkaLab"
    with wine.kept_running():
        # A failed installer looks for each of its files, which takes minutes under Wine if there are thousands.
        refuse_bad_disks(try_setup.make_setup_of_size(2 * SMALL_DISK_MB) if is_short else setup)
        installation.install(setup, f"/D={wine.windows_path(program)}", program=program)
        done("the silent installation succeeded")
        import_all(program)
    try_cluster(setup, program)
    if not is_short:
        try_the_rest(program)
    with wine.kept_running():
        try_setup.remove_with_data(program)


def try_the_rest(program: Path) -> None:
    """Run the steps that ``--short`` leaves out."""
    simulate(program)
    with Screen() as screen:
        try_files(program, screen.display)
    try_secure(program)
    try_processes(program)
    try_exec(program)
    try_run(program)
    try_exercise(program)
    try_console(program)
    try_window(program, wine.FOLDER / "window.png")


def main(arguments: list[str]) -> None:
    """Run all steps."""
    shutil.rmtree(wine.FOLDER, ignore_errors=True)
    wine.FOLDER.mkdir(parents=True)
    os.environ["USER"] = journey.USER  # Wine names its user after this variable.
    try:
        make_installers.install_tools({**make_installers.TOOLS, **wine.TOOLS})
        try:
            wine.begin()
            if JOURNEY not in arguments:
                with wine.kept_running():
                    try_setup.run()
            if SETUP_ONLY not in arguments:
                try_program(arguments)
        finally:
            wine.kill_all()
    except bundle.NotFetched as failure:
        if IF_AVAILABLE not in arguments:
            raise
        print(f"NOT TRIED: the Windows build, because {failure}", flush=True)


if __name__ == "__main__":
    main(sys.argv[1:])

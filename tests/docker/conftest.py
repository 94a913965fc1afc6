"""Setup for the tests that need a Docker engine. Run them with ``make docker-tests``."""

import shutil

import pytest
from real_engine import BUILD_S, IMAGE, ROOT, attempt, run


def engine_version():
    if shutil.which("docker") is None:
        return ""
    return attempt("docker", "version", "--format", "{{.Server.Version}}").stdout.strip()


def pytest_report_header():
    if not (version := engine_version()):
        return "Docker: no engine"
    return f"Docker Engine {version}, Compose {attempt('docker', 'compose', 'version', '--short').stdout.strip() or 'missing'}"


@pytest.fixture(scope="session", autouse=True)
def _engine(tmp_path_factory):
    if not engine_version():
        pytest.skip("needs a Docker engine, but docker reaches none")
    with pytest.MonkeyPatch.context() as patches:
        patches.setenv("KAFKALAB_LABS", str(tmp_path_factory.mktemp("labs")))
        for name in ("XDG_CACHE_HOME", "WIN_PD_OVERRIDE_LOCAL_APPDATA"):
            patches.setenv(name, str(tmp_path_factory.mktemp("cache")))
        for name in ("KAFKALAB_URL", "KAFKALAB_TOKEN"):
            patches.delenv(name, raising=False)
        yield


@pytest.fixture(scope="session")
def _image():
    run("docker", "build", "--file", "packaging/image/Dockerfile", "--tag", IMAGE, ".", cwd=ROOT, timeout_s=BUILD_S)

# Requires Debian or Ubuntu. The first target that needs .venv creates it with Python 3.15, which is fetched into build/ if it is not
# installed. PYTHON=/path/to/python chooses another Python, 3.14 or newer.

VENV   ?= .venv
BIN    := $(VENV)/bin
STAMPS := $(VENV)/stamps
ARGS   ?=
# Tests that wait for a cluster profit from more workers than CPUs. Those of make test only compute.
WORKERS ?= 6
TEST_WORKERS ?= auto
# One test with real timeouts can start a dozen processes.
QUIET_WORKERS ?= 2
CONSTRAINTS ?= packaging/constraints.txt
NEWEST := build/newest
INSTALL := sh packaging/linux/install-packages.sh $(BIN)/python $(CONSTRAINTS)
PYTEST := QT_QPA_PLATFORM=offscreen $(BIN)/python -m pytest -q --dist worksteal
# tests/support/suites.py defines the markers. The ignored directories have no selected tests, and each worker would import them.
USUAL  := not oracle and not thorough
WITH_REAL_TIMEOUTS = $$(grep -rl --include='test_*.py' mark.real_timeouts tests)
SKIP_ORACLE := --ignore=tests/conformance/oracle --ignore=tests/conformance/interop
SELECT_TEST := -m "$(USUAL) and not integration" --ignore=tests/conformance --ignore=tests/property
WINE_PYTEST := $(BIN)/python packaging/windows/pytest_on_wine.py -q --dist worksteal
# Storage, the runner, the exercises and the CLI depend most on the system's files and processes.
WINDOWS_INTEGRATION := tests/property/log tests/conformance/exercises tests/conformance/faults/test_disk_faults.py \
	tests/conformance/faults/test_file_errors.py $(addprefix tests/unit/,engine/log engine/server cluster/data_dir runner learn/exercises learn/grading cli)

# Without bytecode caching, each cluster process spends seconds recompiling KafkaLab.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: help setup setup-dev setup-docs setup-installers run serve test integration newest constraints snapshots oracle oracle-previous kafka-tests released-tests simulate check format docs bench installers wheels check-wheels thorough docker-tests windows-tests try-windows try-linux everything clean

help:
	@echo "make run              Open the app with a running cluster"
	@echo "make serve            Run a headless cluster (ARGS='--port 9092')"
	@echo "make test             Run the deterministic tests and a few end-to-end tests (under 5 minutes)"
	@echo "make integration      Run the tests that use real clusters, processes, time or chance"
	@echo "make newest           Run both with the newest allowed versions of the dependencies"
	@echo "make constraints      Update $(CONSTRAINTS), the versions that make installs"
	@echo "make snapshots        Rewrite the tests' snapshots after a change of wording"
	@echo "make thorough         Run the slow tests and more seeds"
	@echo "make oracle           Test against Apache Kafka (requires a JDK and Maven)"
	@echo "make oracle-previous  Test against Apache Kafka 4.3 nodes and clients"
	@echo "make kafka-tests      Run Apache Kafka's own tests on KafkaLab's nodes (ARGS='--help')"
	@echo "make released-tests   Run the releases' tests of the public API against this code"
	@echo "make simulate         Simulate thousands of failovers in virtual time"
	@echo "make check            Run ruff, mypy --strict and import-linter"
	@echo "make format           Format the code and apply ruff's fixes"
	@echo "make docs             Build the manual in build/site and check its links"
	@echo "make everything       Run all checks and tests before a release"
	@echo "make bench            Run the benchmarks (also on Apache Kafka, with a JDK and Maven)"
	@echo "make installers       Build the installers in dist/ (ARGS='linux' for one platform)"
	@echo "make wheels           Build the wheels of kafkalab and kafkalab-headless in dist/"
	@echo "make check-wheels     Check that no supported system needs a compiler to install KafkaLab"
	@echo "make docker-tests     Test the image and kafkalab compose on a Docker engine (TIME_FACTOR=5 for a slow one)"
	@echo "make windows-tests    Run make test and some integration tests on Windows' Python under Wine"
	@echo "make try-windows      Test the Windows installer under Wine"
	@echo "make try-linux        Test the built Linux packages in a minimal Debian (requires root)"
	@echo "make setup            Create $(VENV) (setup-dev, setup-docs and setup-installers add tools)"
	@echo "make clean            Remove caches, build output, fetched Pythons, and $(VENV) if make created it"

setup: $(STAMPS)/run

setup-dev: $(STAMPS)/dev

setup-docs: $(STAMPS)/docs

setup-installers: $(STAMPS)/installers

# A headless cluster does not need Qt's system packages.
run: $(STAMPS)/$(if $(filter serve,$(firstword $(ARGS))),packages,run)
	@$(BIN)/kafkalab $(ARGS)

serve: $(STAMPS)/packages
	@$(BIN)/kafkalab serve $(ARGS)

# No selected test uses Hypothesis, whose plugin would parse every imported module in each worker.
test: $(STAMPS)/dev
	PYTHONHASHSEED=0 $(PYTEST) -p no:hypothesispytest -n $(TEST_WORKERS) --maxprocesses 8 $(SELECT_TEST) $(ARGS)

# Tests in which a timeout expires in real time mostly wait, but must get a CPU at once when they need it. So they have their own workers,
# and the other tests run beside them at a lower priority. With ARGS, the selected tests run together.
integration: $(STAMPS)/compiled
ifeq ($(ARGS),)
	@$(MAKE) --no-print-directory --keep-going --jobs=2 integration-timed integration-untimed
else
	$(PYTEST) -n $(WORKERS) -m "$(USUAL) and integration" $(SKIP_ORACLE) $(ARGS)
endif

.PHONY: integration-timed integration-untimed

integration-timed:
	$(PYTEST) -n $(QUIET_WORKERS) -m "$(USUAL) and real_timeouts" $(WITH_REAL_TIMEOUTS)

integration-untimed:
	nice -n 10 env $(PYTEST) -n $(WORKERS) -m "$(USUAL) and integration and not real_timeouts" $(SKIP_ORACLE)

newest:
	sh packaging/linux/remove-venv.sh $(NEWEST)
	@mkdir -p build
	@: > $(NEWEST).txt
	$(MAKE) --keep-going -j1 test integration VENV=$(NEWEST) CONSTRAINTS=$(NEWEST).txt

# For all systems and Python versions, including the packages that build KafkaLab itself.
constraints: $(STAMPS)/venv
	$(BIN)/python -m pip install --quiet --disable-pip-version-check uv
	printf 'hatchling<2\neditables\n' | $(BIN)/python -m uv pip compile --quiet --upgrade --universal --python-version 3.14 --all-extras \
		--no-annotate --custom-compile-command 'make constraints' --output-file $(CONSTRAINTS) pyproject.toml -

snapshots: $(STAMPS)/dev
	$(PYTEST) -n $(WORKERS) -m snapshots --snapshot-update $(SKIP_ORACLE) $(ARGS)

# Tests in which a timeout expires in real time must not compete with those that compute for minutes.
thorough: $(STAMPS)/compiled
ifeq ($(ARGS),)
	$(PYTEST) -n $(QUIET_WORKERS) -m "thorough and real_timeouts" $(WITH_REAL_TIMEOUTS); first=$$?; \
	$(PYTEST) -n $(WORKERS) -m "thorough and not real_timeouts" && exit $$first
else
	$(PYTEST) -n $(WORKERS) -m thorough $(ARGS)
endif

oracle: $(STAMPS)/dev
	$(BIN)/python -m pytest -q -m oracle -n 2 --dist worksteal $(ARGS)

# Tests only the nodes and clients of the previous Kafka release, because its tools and messages differ.
oracle-previous: $(STAMPS)/dev
	KAFKA_VERSION=4.3.1 $(BIN)/python -m pytest -q -m oracle -n 2 --dist worksteal tests/conformance/clients \
		$(patsubst %,tests/conformance/interop/test_%.py,brokers groups moves quorum voters share_coordinator)

kafka-tests: $(STAMPS)/dev
	$(BIN)/python -m tests.conformance.kafka_tests $(ARGS)

# Needs the git history. tests/released/releases.toml lists the tests.
released-tests: $(STAMPS)/dev
	QT_QPA_PLATFORM=offscreen $(BIN)/python -m tests.released -n 2 --dist worksteal $(ARGS)

# Two hours of virtual time.
simulate: $(STAMPS)/packages
	$(BIN)/kafkalab simulate --seeds 24 --minutes 5 $(ARGS)
	for mode in '--zookeeper 3' '--zookeeper 3 --migration forwards' '--zookeeper 3 --migration back' \
		'--group-protocol streams' '--group-protocol share' '--fast --group-protocol consumer'; do \
		$(BIN)/kafkalab simulate --seeds 2 --minutes 0.7 --partitions 3 $$mode $(MODE_ARGS) || exit; done

check: $(STAMPS)/dev
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/mypy --platform win32 --cache-dir .mypy_cache/win32 --no-warn-unreachable
	$(BIN)/mypy --platform darwin --cache-dir .mypy_cache/darwin --no-warn-unreachable
	$(BIN)/lint-imports

format: $(STAMPS)/dev
	$(BIN)/ruff check --fix .
	$(BIN)/ruff format .

# Broken links and anchors are warnings. An incremental build would miss them in unchanged pages.
docs: $(STAMPS)/docs
	$(BIN)/python -m sphinx --quiet --fresh-env --fail-on-warning --conf-dir packaging/site --doctree-dir build/doctrees resources/manual build/site
	@echo "Open build/site/index.html"

bench: $(STAMPS)/dev
	QT_QPA_PLATFORM=offscreen $(BIN)/python tests/benchmarks/bench.py $(ARGS)

installers: $(STAMPS)/installers
	$(BIN)/python packaging/make_installers.py $(ARGS)

wheels: $(STAMPS)/installers
	for project in . packaging/headless; do \
		$(BIN)/python -m uv build --quiet --wheel --no-create-gitignore --python $(BIN)/python --out-dir dist $$project || exit; done

check-wheels: $(STAMPS)/dev
	$(BIN)/python packaging/check_wheels.py

docker-tests: $(STAMPS)/docker-tests
	$(BIN)/python -m pytest tests/docker $(ARGS)

# With ARGS, the selected tests of both suites run together.
windows-tests: $(STAMPS)/installers
ifeq ($(ARGS),)
	PYTHONHASHSEED=0 $(WINE_PYTEST) -p no:hypothesispytest -n $(TEST_WORKERS) --maxprocesses 8 $(SELECT_TEST); first=$$?; \
	$(WINE_PYTEST) -n $(QUIET_WORKERS) -m "$(USUAL) and integration" $(WINDOWS_INTEGRATION) && exit $$first
else
	$(WINE_PYTEST) -n $(QUIET_WORKERS) -m "$(USUAL)" $(SKIP_ORACLE) $(ARGS)
endif

try-windows: $(STAMPS)/installers
	$(BIN)/python packaging/windows/try_on_wine.py $(ARGS)

try-linux: $(STAMPS)/installers
	$(BIN)/python packaging/linux/try_in_bare_root.py $(ARGS)

# Sequential even with -j, because each target uses all CPUs. A failure does not stop the run, so that one long run finds all failures.
everything:
	@failed=; for target in check docs check-wheels test integration released-tests newest thorough simulate oracle oracle-previous \
		kafka-tests docker-tests windows-tests installers try-linux try-windows; do \
		$(MAKE) $$target || failed="$$failed $$target"; done; \
	if [ -n "$$failed" ]; then echo "Failed targets:$$failed" >&2; exit 1; fi

# The script checks the environment's Python every time, and renews the stamp only if it has set up the environment.
$(STAMPS)/venv: FORCE
	@sh packaging/linux/make-venv.sh "$(VENV)"

.PHONY: FORCE

$(STAMPS)/packages: $(STAMPS)/venv pyproject.toml $(CONSTRAINTS)
	@$(INSTALL)
	@touch $@

$(STAMPS)/run: $(STAMPS)/packages packaging/linux/qt_system_packages.py
	$(BIN)/python packaging/linux/qt_system_packages.py
	@touch $@

$(STAMPS)/dev: $(STAMPS)/run
	@$(INSTALL) dev
	@touch $@

# In a new checkout each worker would compile all tests at the same time, which takes three times as long as reading them compiled.
# Errors are left to the run itself.
$(STAMPS)/compiled: $(STAMPS)/dev
	for half in tests/unit --ignore=tests/unit; do $(BIN)/python -m pytest -q --collect-only $(SKIP_ORACLE) $$half >/dev/null 2>&1 & done; wait
	@touch $@

$(STAMPS)/installers: $(STAMPS)/run
	@$(INSTALL) installers
	@touch $@

$(STAMPS)/docker-tests: $(STAMPS)/packages
	@$(INSTALL) docker-tests
	@touch $@

$(STAMPS)/docs: $(STAMPS)/packages
	@$(INSTALL) docs
	@touch $@

clean:
	sh packaging/linux/remove-venv.sh "$(VENV)"
	sh packaging/linux/remove-venv.sh $(NEWEST)
	rm -f $(NEWEST).txt
	for mark in build/cpython/*/installed-in; do [ ! -f "$$mark" ] || rm -rf "$${mark%/*}"; done
	rm -rf build/installers build/site build/doctrees build/kafka-tests .mypy_cache .pytest_cache .ruff_cache .import_linter_cache .hypothesis
	rm -f dist/KafkaLab-*-windows-x64-setup.exe dist/KafkaLab-*-windows-x64.zip dist/KafkaLab-*-macos-arm64.zip dist/KafkaLab-*-macos-x64.zip
	rm -f dist/KafkaLab-*-linux-x64.tar.gz dist/kafkalab_*_amd64.deb dist/SHA256SUMS
	rm -f dist/kafkalab-*-py3-none-any.whl dist/kafkalab_headless-*-py3-none-any.whl
	@rmdir build/cpython build dist 2>/dev/null || true
	find kafkalab packaging tests -name __pycache__ -type d -exec rm -rf {} +

name: Advisory

# A release does not wait for these jobs.
on:
  push:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  workflows:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: go run github.com/rhysd/actionlint/cmd/actionlint@latest

  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-26, windows-latest]  # Qt for Python 3.15 requires macOS 26.
        python: ["3.14", "3.15"]  # The oldest and newest supported versions
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    env:
      QT_QPA_PLATFORM: offscreen
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: ${{ matrix.python }}
          cache: pip
      - run: python -m pip install --constraint packaging/constraints.txt --editable ".[dev]"
      - if: runner.os == 'Linux'
        run: python packaging/linux/qt_system_packages.py
      - run: >-
          python -m pytest -q -m "not oracle and not thorough and not real_timeouts" -n 4 --dist worksteal
          --ignore=tests/conformance/oracle --ignore=tests/conformance/interop
      - run: python -m pytest -q -m "not oracle and not thorough and real_timeouts" -n 2 --dist worksteal

  docker:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with: { python-version-file: .python-version }
      - run: docker version  # Without an engine, the tests would only be skipped.
      - run: make docker-tests

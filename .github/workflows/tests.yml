name: Tests

# For a tag, installers.yml calls this workflow, and publishes only if it passes. Jobs that must not hold up a release are in advisory.yml.
on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make python3 python3-venv
      - uses: actions/checkout@v7
      - run: make check  # Also fetches Python, because Debian's is too old.
      - run: make test
      - run: make integration

# Builds the installers, tests them on Windows, macOS and Ubuntu, and attaches them and the wheels to tagged releases.
# A tag publishes only if it matches the version and the Linux tests pass. It also publishes the container image and the manual.
# A platform whose installer fails is left out of the release. To add it later, re-run the failed jobs.
# "Releasing" in packaging/README.md lists the repository's settings, and the optional secrets for signing.
name: Installers

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  version:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with: { python-version-file: .python-version }
      - name: Check that the tag matches the version
        run: |
          version=$(python3 -c "import runpy; print(runpy.run_path('kafkalab/version.py')['__version__'])")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but kafkalab/version.py says $version." >&2
            exit 1
          fi

  tests:
    needs: version
    uses: ./.github/workflows/tests.yml

  make:
    strategy:
      fail-fast: false
      matrix:
        platform: [windows, macos, linux]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container: debian:12  # the oldest system that the Linux packages support
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make python3 python3-venv
      - uses: actions/checkout@v7
      - name: Make the installers
        # KafkaLab.exe, kafkalab.exe and the uninstaller are signed before packaging, and the installer afterwards.
        env:
          PLATFORM: ${{ matrix.platform }}
          KAFKALAB_SIGN_STORETYPE: ${{ matrix.platform == 'windows' && secrets.WINDOWS_SIGN_STORETYPE || '' }}
          KAFKALAB_SIGN_KEYSTORE: ${{ secrets.WINDOWS_SIGN_KEYSTORE }}
          KAFKALAB_SIGN_STOREPASS: ${{ secrets.WINDOWS_SIGN_STOREPASS }}
          KAFKALAB_SIGN_ALIAS: ${{ secrets.WINDOWS_SIGN_ALIAS }}
          KAFKALAB_SIGN_KEYPASS: ${{ secrets.WINDOWS_SIGN_KEYPASS }}
          CERTIFICATE_CHAIN: ${{ secrets.WINDOWS_SIGN_CERTIFICATE_CHAIN }}
          KAFKALAB_TIMESTAMP_URL: http://timestamp.digicert.com
        run: |
          if [ -n "$CERTIFICATE_CHAIN" ]; then
            export KAFKALAB_SIGN_CERTFILE="$RUNNER_TEMP/chain.pem"
            echo "$CERTIFICATE_CHAIN" > "$KAFKALAB_SIGN_CERTFILE"
          fi
          make installers ARGS="$PLATFORM"
      - uses: actions/upload-artifact@v7
        with: { name: "made-${{ matrix.platform }}", path: dist, if-no-files-found: error }

  wheels:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with: { python-version-file: .python-version }
      - run: make wheels
      - name: Install and try each wheel
        run: |
          for wheel in dist/*.whl; do
            python3 -m venv --clear "$RUNNER_TEMP/venv"
            "$RUNNER_TEMP/venv/bin/pip" install "$wheel"
            python3 packaging/try_program.py "$RUNNER_TEMP/venv/bin/kafkalab"
          done
      - uses: actions/upload-artifact@v7
        with: { name: tested-wheels, path: "dist/*.whl", if-no-files-found: error }

  windows:
    needs: make
    if: ${{ !cancelled() }}  # Runs even if another platform could not be built.
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { name: made-windows, path: dist }
      - uses: actions/setup-python@v7
        with: { python-version-file: .python-version }
      - run: python -m pip install --constraint packaging/constraints.txt kafka-python  # The runner has a JDK and Maven.
      - name: Install, try and remove
        shell: pwsh
        run: |
          $setup = Start-Process (Get-Item dist\*-setup.exe) /S -Wait -PassThru
          if ($setup.ExitCode) { exit $setup.ExitCode }
          $program = "$env:LOCALAPPDATA\Programs\KafkaLab"
          python packaging\try_program.py "$program\bin\kafkalab.exe"
          if ($LASTEXITCODE) { exit $LASTEXITCODE }
          python packaging\try_program.py --window "$program\KafkaLab.exe"
          if ($LASTEXITCODE) { exit $LASTEXITCODE }
          python packaging\try_clients.py "$program\bin\kafkalab.exe"
          if ($LASTEXITCODE) { exit $LASTEXITCODE }
          Start-Process "$program\uninstall.exe" /S -Wait
      - uses: actions/upload-artifact@v7
        with: { name: tested-windows, path: "dist/*-windows-*", if-no-files-found: error, overwrite: true }

  macos:
    needs: make
    if: ${{ !cancelled() }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { architecture: arm64, runner: macos-15 }
          - { architecture: x64, runner: macos-15-intel }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90  # Notarization can be slow.
    env:
      ARCHITECTURE: ${{ matrix.architecture }}
      MACOS_CERTIFICATE: ${{ secrets.MACOS_CERTIFICATE }}
      MACOS_CERTIFICATE_PASSWORD: ${{ secrets.MACOS_CERTIFICATE_PASSWORD }}
      MACOS_SIGNING_IDENTITY: ${{ secrets.MACOS_SIGNING_IDENTITY }}
      MACOS_NOTARY_APPLE_ID: ${{ secrets.MACOS_NOTARY_APPLE_ID }}
      MACOS_NOTARY_PASSWORD: ${{ secrets.MACOS_NOTARY_PASSWORD }}
      MACOS_NOTARY_TEAM_ID: ${{ secrets.MACOS_NOTARY_TEAM_ID }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { name: made-macos, path: dist }
      - uses: actions/setup-python@v7
        with: { python-version-file: .python-version }
      - run: python -m pip install --constraint packaging/constraints.txt kafka-python  # The runner has a JDK and Maven.
      - run: ditto -x -k dist/*-macos-"$ARCHITECTURE".zip .
      - name: Import the certificate
        if: env.MACOS_CERTIFICATE != ''
        run: |
          echo "$MACOS_CERTIFICATE" | base64 --decode > "$RUNNER_TEMP/certificate.p12"
          password=$(uuidgen)
          security create-keychain -p "$password" signing.keychain
          security unlock-keychain -p "$password" signing.keychain
          security import "$RUNNER_TEMP/certificate.p12" -k signing.keychain -P "$MACOS_CERTIFICATE_PASSWORD" -T /usr/bin/codesign
          security set-key-partition-list -S apple-tool:,apple: -s -k "$password" signing.keychain > /dev/null
          security list-keychains -d user -s signing.keychain login.keychain
      - name: Sign the application
        run: |
          sign() { codesign --force --options runtime --entitlements packaging/macos/entitlements.plist --sign "${MACOS_SIGNING_IDENTITY:--}" "$@"; }
          # Python's modules and Qt's frameworks are not where codesign looks for nested code. The frameworks come from a wheel, without
          # symlinks or file extensions. Each Mach-O file is therefore detected by its content, and signed outside its directory
          # so that codesign does not treat it as a malformed bundle.
          find KafkaLab.app -type f ! -name '*.pyc' ! -path '*/Contents/MacOS/*' -print0 | while IFS= read -r -d '' file; do
            if [[ $(file -b "$file") == Mach-O* ]]; then
              alone="$RUNNER_TEMP/$(basename "$file")"
              mv "$file" "$alone"
              sign "$alone"
              mv "$alone" "$file"
            fi
          done
          # Signing the bundle signs its main executable, and requires that all other code is signed already.
          sign KafkaLab.app/Contents/MacOS/python3*
          sign KafkaLab.app
      - name: Try the commands through a link
        run: |
          ln -s "$PWD/KafkaLab.app/Contents/MacOS/KafkaLab" "$RUNNER_TEMP/kafkalab"
          python3 packaging/try_program.py "$RUNNER_TEMP/kafkalab"
          python packaging/try_clients.py "$RUNNER_TEMP/kafkalab"
      - name: Start the app as Finder does, and quit it
        timeout-minutes: 5
        run: |
          python3 packaging/try_program.py --window open -n -W "$PWD/KafkaLab.app" --args
          # The launcher is still Python's parent, and ends only after it.
          launcher=$(pgrep -P 1 -f "$PWD/KafkaLab.app/Contents/MacOS/KafkaLab")
          kill "$launcher"
          while kill -0 "$launcher" 2> /dev/null; do sleep 1; done
      # After the trials, this also shows that the app writes nothing into its bundle.
      - run: codesign --verify --deep --strict --verbose=2 KafkaLab.app
      - name: Notarize and pack
        run: |
          archive=$(ls dist/*-macos-"$ARCHITECTURE".zip)
          image="${archive%.zip}.dmg"
          pack() { rm "$archive" && ditto -c -k --keepParent KafkaLab.app "$archive"; }
          notarize() {
            xcrun notarytool submit "$1" --wait --apple-id "$MACOS_NOTARY_APPLE_ID" --password "$MACOS_NOTARY_PASSWORD" --team-id "$MACOS_NOTARY_TEAM_ID"
            xcrun stapler staple "$2"
          }
          pack
          if [ -n "$MACOS_NOTARY_APPLE_ID" ]; then
            notarize "$archive" KafkaLab.app
            pack
          fi
          mkdir volume
          ditto KafkaLab.app volume/KafkaLab.app
          ln -s /Applications volume/Applications
          # On hosted runners, hdiutil sometimes fails with "Resource busy".
          create() { hdiutil create -ov -volname KafkaLab -srcfolder volume -fs HFS+ -format ULMO "$image"; }
          create || { sleep 10 && create; } || { sleep 30 && create; }
          if [ -n "$MACOS_NOTARY_APPLE_ID" ]; then
            codesign --sign "$MACOS_SIGNING_IDENTITY" --timestamp "$image"
            notarize "$image" "$image"
          fi
          hdiutil verify "$image"
      - uses: actions/upload-artifact@v7
        with: { name: "tested-macos-${{ matrix.architecture }}", path: "dist/*-macos-${{ matrix.architecture }}.*", if-no-files-found: error, overwrite: true }

  linux:
    needs: make
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    env:
      DEBIAN_FRONTEND: noninteractive
    container: ubuntu:22.04  # the oldest Ubuntu that the package supports
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { name: made-linux, path: dist }
      - run: apt-get update && apt-get install -y ca-certificates python3-venv xauth xvfb ./dist/kafkalab_*.deb
      - name: Get a Python for the trial scripts, because Ubuntu's is too old
        run: |
          sh packaging/linux/make-venv.sh build/trial
          echo "$PWD/build/trial/bin" >> "$GITHUB_PATH"
      - run: python3 packaging/try_program.py kafkalab
      - run: xvfb-run python3 packaging/try_program.py --window kafkalab
      # Installed last, so that their libraries cannot hide a missing dependency of the package.
      - run: apt-get install -y --no-install-recommends default-jdk-headless maven
      - run: python3 -m pip install --constraint packaging/constraints.txt kafka-python
      - run: python3 packaging/try_clients.py kafkalab
      - uses: actions/upload-artifact@v7
        with:
          name: tested-linux
          overwrite: true
          path: |
            dist/*.deb
            dist/*-linux-*.tar.gz
          if-no-files-found: error

  release:
    needs: [tests, wheels, windows, macos, linux]
    if: ${{ !cancelled() && needs.tests.result == 'success' }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { pattern: "tested-*", merge-multiple: true, path: dist }
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sums=$(cd dist && sha256sum -- *)
          echo "$sums" > dist/SHA256SUMS
          if gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" dist/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --generate-notes
          fi

  image:
    needs: tests
    runs-on: ubuntu-latest
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
      - uses: docker/setup-qemu-action@v3
        with: { platforms: arm64 }
      - uses: docker/setup-buildx-action@v3
      - name: Build and publish
        shell: bash
        env:
          TOKEN: ${{ github.token }}
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          echo "$TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker buildx build --platform linux/amd64,linux/arm64 --file packaging/image/Dockerfile \
            --tag "$image:${GITHUB_REF_NAME#v}" --tag "$image:latest" --push .

  manual:
    needs: tests
    runs-on: ubuntu-latest
    environment: github-pages
    permissions:
      contents: read
      pages: write
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with: { python-version-file: .python-version }
      - run: make docs
      - uses: actions/upload-pages-artifact@v5
        with: { path: build/site }
      - uses: actions/deploy-pages@v5

  pypi:
    needs: [tests, wheels]
    if: vars.PUBLISH_TO_PYPI == 'true'
    runs-on: ubuntu-latest
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with: { name: tested-wheels, path: wheels }
      - run: mkdir dist && mv wheels/kafkalab_headless-*.whl dist
      - uses: pypa/gh-action-pypi-publish@release/v1

# Builds the installers, tests them on Windows, macOS and Ubuntu, and attaches them to tagged releases.
# Signing is optional. It needs these secrets:
#   WINDOWS_CERTIFICATE           a code signing certificate with its key (.pfx), in Base64
#   WINDOWS_CERTIFICATE_PASSWORD
#   MACOS_CERTIFICATE             a "Developer ID Application" certificate with its key (.p12), in Base64
#   MACOS_CERTIFICATE_PASSWORD
#   MACOS_SIGNING_IDENTITY        its name
#   MACOS_NOTARY_APPLE_ID, MACOS_NOTARY_PASSWORD, MACOS_NOTARY_TEAM_ID
name: Installers

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  make:
    runs-on: ubuntu-latest
    container: debian:12  # the oldest system that the Linux packages support
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make python3 python3-venv
      - uses: actions/checkout@v7
      - name: Make the installers
        # KafkaLab.exe, kafkalab.exe and the uninstaller are signed before packaging, and the installer afterwards.
        env:
          WINDOWS_CERTIFICATE: ${{ secrets.WINDOWS_CERTIFICATE }}
          KAFKALAB_WINDOWS_PASSWORD: ${{ secrets.WINDOWS_CERTIFICATE_PASSWORD }}
          KAFKALAB_TIMESTAMP_URL: http://timestamp.digicert.com
        run: |
          if [ -n "$WINDOWS_CERTIFICATE" ]; then
            export KAFKALAB_WINDOWS_CERTIFICATE="$RUNNER_TEMP/certificate.pfx"
            echo "$WINDOWS_CERTIFICATE" | base64 --decode > "$KAFKALAB_WINDOWS_CERTIFICATE"
          fi
          make installers
      - uses: actions/upload-artifact@v7
        with: { name: made, path: dist, if-no-files-found: error }

  windows:
    needs: make
    runs-on: windows-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { name: made, path: dist }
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
          Start-Process "$program\uninstall.exe" /S -Wait
      - uses: actions/upload-artifact@v7
        with: { name: windows, path: "dist/*-windows-*", if-no-files-found: error }

  macos:
    needs: make
    strategy:
      fail-fast: false
      matrix:
        include:
          - { architecture: arm64, runner: macos-15 }
          - { architecture: x64, runner: macos-15-intel }
    runs-on: ${{ matrix.runner }}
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
        with: { name: made, path: dist }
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
          sign KafkaLab.app/Contents/MacOS/*
          sign KafkaLab.app
      - run: python3 packaging/try_program.py KafkaLab.app/Contents/MacOS/KafkaLab
      - run: python3 packaging/try_program.py --window KafkaLab.app/Contents/MacOS/KafkaLab
      - name: Pack
        run: |
          archive=$(ls dist/*-macos-"$ARCHITECTURE".zip)
          rm "$archive"
          ditto -c -k --keepParent KafkaLab.app "$archive"
      - name: Notarize
        if: env.MACOS_NOTARY_APPLE_ID != ''
        run: |
          archive=$(ls dist/*-macos-"$ARCHITECTURE".zip)
          xcrun notarytool submit "$archive" --wait --apple-id "$MACOS_NOTARY_APPLE_ID" --password "$MACOS_NOTARY_PASSWORD" --team-id "$MACOS_NOTARY_TEAM_ID"
          xcrun stapler staple KafkaLab.app
          rm "$archive"
          ditto -c -k --keepParent KafkaLab.app "$archive"
      - uses: actions/upload-artifact@v7
        with: { name: "macos-${{ matrix.architecture }}", path: "dist/*-macos-${{ matrix.architecture }}.zip", if-no-files-found: error }

  linux:
    needs: make
    runs-on: ubuntu-latest
    env:
      DEBIAN_FRONTEND: noninteractive
    container: ubuntu:22.04  # the oldest Ubuntu that the package supports
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { name: made, path: dist }
      - run: apt-get update && apt-get install -y python3 xauth xvfb ./dist/kafkalab_*.deb
      - run: python3 packaging/try_program.py kafkalab
      - run: xvfb-run python3 packaging/try_program.py --window kafkalab
      - uses: actions/upload-artifact@v7
        with:
          name: linux
          path: |
            dist/*.deb
            dist/*-linux-*.tar.gz
          if-no-files-found: error

  release:
    needs: [windows, macos, linux]
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { path: parts }
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir dist
          cp parts/windows/* parts/macos-*/* parts/linux/* dist
          (cd dist && sha256sum -- * > SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" dist/* --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes

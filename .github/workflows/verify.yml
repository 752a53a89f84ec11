# Tests every pull request and push. The deployment does not wait for these checks.
name: verify

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

permissions:
  contents: read

jobs:
  test:
    name: npm test (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: results-${{ matrix.os }}
          path: |
            reports
            test-results

  verify:
    runs-on: ubuntu-latest
    # Debian has the etcd releases that the tests compare with, and the browser that made the screenshots.
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      # The container runs as root, but the runner owns the checkout and the home directory.
      - name: Take ownership of the checkout
        run: chown -R root:root "$GITHUB_WORKSPACE" "$HOME"
      - run: npm test -- --all --strict
      - run: npm run zip
      - uses: actions/upload-artifact@v7
        with:
          name: etcd-playground
          path: reports/etcd-playground.zip
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: results-all
          path: |
            reports
            test-results

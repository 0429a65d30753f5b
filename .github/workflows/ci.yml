name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Static checks, script: check }
          - { name: Unit tests, script: test }
          - { name: Integration tests, script: 'test:integration' }
          - { name: Browser tests, script: 'test:e2e' }
          - { name: Package tests, script: 'test:package' }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .node-version
          cache: npm
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends pandoc libreoffice-impress
      - run: .ci/run ${{ matrix.script }}

  platforms:
    name: ${{ matrix.name }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Windows, os: windows-latest }
          - { name: macOS, os: macos-latest }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .node-version
          cache: npm
      - run: npm ci
      # `npm test` with its slow tests, because these platforms don't run the integration suite.
      - run: node --import ./scripts/typescript.js scripts/test.ts unit
      - run: node bin/podium.js build packages/cli/src/init/template/talk.md --strict --output dist/sample

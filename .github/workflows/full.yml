name: full

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
    inputs:
      release:
        description: Also install from git globally and with pnpm
        type: boolean

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [privacy, compiler, simulator, scenes, commands, browser, dev-server, site, slides, package]
    steps:
      - uses: actions/checkout@v7
        with:
          # The package tests compare with the commit that set the version.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version-file: .node-version
          cache: npm
      # .ci/run installs kubectl, the control plane and actionlint with it.
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends etcd-server etcd-client pandoc libreoffice-impress webkit2gtk-driver xvfb
      - run: .ci/run test:full:${{ matrix.part }}
        env:
          TEST_RELEASE: ${{ inputs.release && '1' || '' }}

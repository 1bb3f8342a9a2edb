# Nightly jobs: the full suite, `vitrine serve` with real clients, differential tests against a real control plane, and Pod cost.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends fonts-noto-cjk
      - run: npm run test:full -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: reports-${{ matrix.shard }}
          include-hidden-files: true
          path: |
            .cache/reports
            test-results

  # These tests download binaries that are only available for Linux x64, so `npm run test:full` excludes them.
  clients:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: npm run clients

  # Each run uses a new seed, which is printed in the log.
  differential:
    runs-on: ubuntu-latest
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
      - run: '"$RUNNER_TEMP/bin/micromamba" create -y -p .cache/control-plane -c conda-forge kubernetes-server=1.34'
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server etcd-client iptables iproute2
      # kube-proxy runs in a user namespace, which Ubuntu restricts and from which kernel modules can't be loaded.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0 && sudo modprobe -a iptable_filter iptable_nat iptable_mangle
      - run: npm run test:differential -- --seed ${{ github.run_number }}
        env:
          VITRINE_CONTROL_PLANE: .cache/control-plane/bin

  # The baseline is the last release: the commit that set the current version.
  cost:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      - run: |
          release=$(git log -1 --format=%H -G'^  "version":' -- package.json)
          npm run bench -- --against "$release" --limit 1.2
          npm run bench -- --against "$release" --limit 1.2 --turns 3 -- --nodes 1000 --pods 15000

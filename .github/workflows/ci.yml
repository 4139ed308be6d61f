name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    # PowerShell keeps the -- of "npm run grade -- --solution" for itself.
    shell: bash

jobs:
  test:
    name: ${{ matrix.job }} ${{ matrix.shard }}, ${{ matrix.os }}, Node ${{ matrix.node }}
    # Students push their work to private copies, whose minutes are theirs.
    if: ${{ !github.event.repository.private }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      # One platform's failure says nothing of the others: let each finish.
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        node: [20, 22, 24, 26]
        job: [quick, commands]
        shard: [1, 2, 3]
        exclude:
          - { job: quick, shard: 2 }
          - { job: quick, shard: 3 }
          # The oldest and the newest Node stand in for the versions between them.
          - { job: commands, node: 22 }
          - { job: commands, node: 24 }
        # A run is the same everywhere: the quick job compares digests on each platform.
        include:
          - { job: programs, os: ubuntu-latest, node: 24, shard: 1 }
          - { job: programs, os: ubuntu-latest, node: 24, shard: 2 }
          - { job: programs, os: ubuntu-latest, node: 24, shard: 3 }
    steps:
      - uses: actions/checkout@v5
        with:
          # A test updates clones of the earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # Node 26 comes with npm 11.
      - if: matrix.node == 26
        run: npm install --global npm@12
      # Without a browser or a database, a test fails on Linux, and is skipped elsewhere.
      - if: matrix.job == 'commands' && runner.os == 'Linux'
        run: .ci/install-tools
      - run: npm ci
      - if: matrix.job != 'quick'
        run: npm test tests/${{ matrix.job }}/ -- --shard=${{ matrix.shard }}/3
      - if: matrix.job == 'quick'
        run: |
          npm test
          npm test labs/digests
          npm run check
      - if: matrix.job == 'quick' && runner.os == 'Linux'
        run: .ci/test-as-student
      # Some cheats only work on older versions of Node.
      - if: matrix.job == 'quick' && runner.os == 'Linux' && matrix.node == 20
        run: npm test engine/cheats/
      # The reports of a failing run hold what is needed to replay it on any machine.
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: grades-${{ matrix.job }}-${{ matrix.shard }}-${{ matrix.os }}-${{ matrix.node }}
          path: .grades/
          include-hidden-files: true
          if-no-files-found: ignore

---
name: Test

"on":
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

# The lab's containers and networks need root, so the cached NDB archive is copied to and from root's cache
jobs:
  prepare:
    name: List the shards and build NDB
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    outputs:
      matrix: ${{ steps.list.outputs.matrix }}
      ndb-key: ${{ steps.ndb.outputs.cache-primary-key }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      # Pushes and pull requests run the shards of .ci/run and two more. Other runs have all shards, and the newest Ansible
      - name: List the shards
        id: list
        env:
          QUICK: ${{ contains(fromJSON('["push", "pull_request"]'), github.event_name) }}
        run: |
          matrix=$(jq --null-input --compact-output --argjson quick "$QUICK" \
            --argjson test "$(python3 -m tools.shards list ci slow-units sanity)" \
            --argjson all "$(python3 -m tools.shards list)" \
            'def runs(ansible): map({shard: ., ansible: ansible});
             {include: (if $quick then $test | runs("locked") else ($all | runs("locked")) + ($test | runs("newest")) end)}')
          echo "matrix=$matrix" >>"$GITHUB_OUTPUT"
      - uses: actions/cache/restore@v4
        id: ndb
        with:
          path: build/ndb
          key: ndb-${{ hashFiles('lab/software/ndb_*.py', 'lab/vm/**') }}
      - name: Build NDB
        if: steps.ndb.outputs.cache-hit != 'true'
        run: |
          sudo git config --system --add safe.directory "$GITHUB_WORKSPACE"
          mkdir -p build/ndb
          sudo --set-home env "PATH=$PATH" make venv system
          archive=$(sudo --set-home .venv/bin/python -m lab ndb-archive)
          sudo install --mode=644 "$archive" "$archive.sha256" build/ndb
      - uses: actions/cache/save@v4
        if: steps.ndb.outputs.cache-hit != 'true'
        with:
          path: build/ndb
          key: ${{ steps.ndb.outputs.cache-primary-key }}

  shard:
    name: ${{ matrix.shard }} with the ${{ matrix.ansible }} Ansible
    needs: prepare
    runs-on: ubuntu-24.04
    timeout-minutes: 210
    strategy:
      fail-fast: false
      matrix: ${{ fromJSON(needs.prepare.outputs.matrix) }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # some tests deploy earlier releases
          persist-credentials: false
      # It stays on PATH, behind the project's Python
      - uses: actions/setup-python@v6
        if: matrix.shard == 'installed'
        with:
          python-version: "3.15"
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - uses: actions/cache/restore@v4
        with:
          path: build/ndb
          key: ${{ needs.prepare.outputs.ndb-key }}
          fail-on-cache-miss: true
      - name: Lock the newest versions
        if: matrix.ansible == 'newest'
        run: |
          make venv
          tools/lock.sh --upgrade
      - name: Run the shard
        env:
          SHARD: ${{ matrix.shard }}
        run: |
          sudo git config --system --add safe.directory "$GITHUB_WORKSPACE"
          sudo install -D --target-directory ~root/.cache/lambdafs-lab build/ndb/*
          sudo --set-home env "PATH=$PATH" make shard SHARDS="$SHARD"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: log-${{ matrix.shard }}-${{ matrix.ansible }}
          path: build/*.log

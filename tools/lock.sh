#!/usr/bin/env bash
# Writes requirements*.txt from requirements*.in, for every platform and for the Python of .python-version or later.
# Arguments are passed to uv, such as --upgrade or --upgrade-package NAME.
set -euo pipefail

compile() {
  .venv/bin/uv pip compile --quiet --universal --python-version "$(<.python-version)" --generate-hashes \
    --no-header --no-emit-index-url --output-file "$@"
}

compile requirements.txt requirements.in "$@"
compile requirements-dev.txt requirements-dev.in --constraints requirements.txt "$@"
compile requirements-figures.txt requirements-figures.in --constraints requirements-dev.txt "$@"

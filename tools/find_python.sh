#!/usr/bin/env bash
# Prints the interpreter for .venv: the one in PYTHON, or else the release of .python-version from PATH or from conda-forge.
# A newer release is used only if PYTHON names it, because some locked packages would be compiled for it.
set -euo pipefail

version=$(<.python-version)
fetched=$PWD/.cache/python

# Usage: is_usable INTERPRETER COMPARISON. Debian and Ubuntu package ensurepip separately
is_usable() {
  "$1" -c "import ensurepip, sys; sys.exit(not sys.version_info[:2] $2 (${version/./, }))" 2>/dev/null
}

fail() {
  echo "venv: $*" >&2
  exit 1
}

if [ -n "${PYTHON:-}" ]; then
  is_usable "$PYTHON" '>=' || fail "PYTHON is $PYTHON ($("$PYTHON" --version 2>&1)), expected Python $version or newer" \
    "with the module ensurepip; name another one, or leave PYTHON unset"
  echo "$PYTHON"
  exit
fi

for candidate in "python$version" python3; do
  if is_usable "$candidate" ==; then
    echo "$candidate"
    exit
  fi
done

[ "$(uname -sm)" = 'Linux x86_64' ] || fail "python$version is not on PATH, expected it on $(uname -sm), since make fetches" \
  "it only for Linux on x86-64; install it with your package manager, for example: brew install python@$version"
[ -n "$(command -v python3)" ] || fail "python3 is not on PATH, expected it for fetching Python $version;" \
  "run: sudo apt-get install python3"
python3 tools/fetch_python.py tools/python-packages.txt "$fetched"
echo "$fetched/bin/python$version"

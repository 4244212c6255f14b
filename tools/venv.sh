#!/usr/bin/env bash
# Creates .venv and installs exactly what the given lock file lists.
# PYTHON names the interpreter. The default is the first on PATH that is at least as new as .python-version.
set -euo pipefail

lock=$1
venv=.venv
version=$(<.python-version)
PATH=${PATH#"$PWD/$venv/bin:"}

usable() {
  "$1" -c "import sys; sys.exit(sys.version_info < (${version/./, }))" 2>/dev/null
}

find_python() {
  local candidate
  for candidate in ${PYTHON:-python$version python3}; do
    if usable "$candidate"; then
      echo "$candidate"
      return
    fi
  done
}

if tools/venv_moved.sh && usable "$venv/bin/python"; then
  PYTHON=${PYTHON:-$(realpath "$venv/bin/python")}
fi
python=$(find_python)
if [ -z "$python" ]; then
  echo "venv: ${PYTHON:-python3} is $("${PYTHON:-python3}" --version 2>&1), expected Python $version or newer;" \
    "install one as docs/installation.md describes, or name it: make venv PYTHON=/path/to/python" >&2
  exit 1
fi
if tools/venv_moved.sh || ! usable "$venv/bin/python" || ! "$venv/bin/python" -m pip --version >/dev/null 2>&1; then
  "$python" -m venv --clear "$venv"
fi

uv_pin=$(sed -nE 's/^(uv==[^ ]+).*/\1/p' "$lock")
if [ "$("$venv/bin/uv" --version 2>/dev/null | cut -d' ' -f2)" != "${uv_pin#uv==}" ]; then
  "$venv/bin/python" -m pip install --quiet --disable-pip-version-check "$uv_pin"
fi

tools/sync_packages.sh "$lock"

#!/usr/bin/env bash
# Creates .venv and installs exactly what the given lock file lists.
# PYTHON names the interpreter. The default is the distribution's Python, or else the first 3.11 or newer on PATH.
set -euo pipefail

lock=$1
venv=.venv
PATH=${PATH#"$PWD/$venv/bin:"}

usable() {
  "$1" -c 'import sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null
}

has_venv() {
  "$1" -c 'import ensurepip' 2>/dev/null
}

find_python() {
  local candidate candidates=(python3 python3.14 python3.13 python3.12 python3.11)
  # A distribution's Python is optimized, unlike a default build from source. Only root can install its venv package
  if [ "$(id -u)" -eq 0 ] || has_venv /usr/bin/python3; then
    candidates=(/usr/bin/python3 "${candidates[@]}")
  fi
  for candidate in ${PYTHON:-${candidates[@]}}; do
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
if [ -z "$python" ] && [ -z "${PYTHON:-}" ]; then
  tools/system_packages.sh <(echo "python3.13 | python3.12 | python3.11")
  python=$(find_python)
fi
if [ -z "$python" ]; then
  echo "venv: ${PYTHON:-python3} is $("${PYTHON:-python3}" --version 2>&1), expected Python 3.11 or newer;" \
    "install one, or name it: make venv PYTHON=/path/to/python" >&2
  exit 1
fi
if ! has_venv "$python"; then
  tools/system_packages.sh <("$python" -c 'import sys; print("python%d.%d-venv" % sys.version_info[:2])')
fi
if tools/venv_moved.sh || ! usable "$venv/bin/python" || ! "$venv/bin/python" -m pip --version >/dev/null 2>&1; then
  "$python" -m venv --clear "$venv"
fi

uv_pin=$(sed -nE 's/^(uv==[^ ]+).*/\1/p' "$lock")
if [ "$("$venv/bin/uv" --version 2>/dev/null | cut -d' ' -f2)" != "${uv_pin#uv==}" ]; then
  "$venv/bin/python" -m pip install --quiet --disable-pip-version-check "$uv_pin"
fi

tools/sync_packages.sh "$lock" "$venv"

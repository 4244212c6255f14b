#!/usr/bin/env bash
# Installs exactly what the given lock file lists into .venv.
# Usage: tools/sync_packages.sh LOCK
set -euo pipefail

lock=$1

# A pip setting: from its environment variable, else from its configuration files; empty if unset
pip_setting() {
  local variable="PIP_${1//-/_}"
  variable=${variable^^}
  if [ -n "${!variable:-}" ]; then
    echo "${!variable}"
  elif .venv/bin/pip config get "global.$1" >/dev/null 2>&1; then
    .venv/bin/pip config get "global.$1"
  fi
}

# uv ignores pip's settings, so pass on the mirror that pip uses
index=$(pip_setting index-url)
certificates=$(pip_setting cert)
[ -z "$index" ] || export UV_DEFAULT_INDEX=${UV_DEFAULT_INDEX:-$index}
[ -z "${PIP_EXTRA_INDEX_URL:-}" ] || export UV_INDEX=${UV_INDEX:-$PIP_EXTRA_INDEX_URL}
[ -z "$certificates" ] || export SSL_CERT_FILE=${SSL_CERT_FILE:-$certificates}
export UV_HTTP_TIMEOUT=${UV_HTTP_TIMEOUT:-180}

VIRTUAL_ENV=.venv .venv/bin/uv pip sync --require-hashes "$lock"

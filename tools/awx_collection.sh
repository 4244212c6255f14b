#!/usr/bin/env bash
# Adds the collection awx.awx to .venv, from the last release of PyPI's ansible package that includes it.
set -euo pipefail

requirement='ansible==12.3.0 --hash=sha256:cd156f82fa87f7a899212b0efa9f7ca3a24d609212de9f78428a572eb01e5414'
download=$(mktemp -d)
trap 'rm -rf "$download"' EXIT

echo "$requirement" >"$download/requirements.txt"
.venv/bin/python -m pip download --quiet --disable-pip-version-check --no-deps --only-binary :all: \
  --requirement "$download/requirements.txt" --dest "$download"
.venv/bin/python - "$download"/*.whl <<'PYTHON'
import sys, sysconfig, zipfile

with zipfile.ZipFile(sys.argv[1]) as wheel:
    names = [name for name in wheel.namelist() if name.startswith("ansible_collections/awx/")]
    wheel.extractall(sysconfig.get_path("purelib"), names)
PYTHON

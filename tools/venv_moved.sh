#!/usr/bin/env bash
# Succeeds if .venv was created in another directory. Its programs then name an interpreter that is gone, or another checkout's.
# Also succeeds if the interpreter itself was removed.
set -euo pipefail

[ -f .venv/pyvenv.cfg ]
created=$(sed -nE 's/^command = .* -m venv( --[^ ]+)* //p' .venv/pyvenv.cfg)
[[ ! -x .venv/bin/python || ($created == /* && ! $created -ef .venv) ]]

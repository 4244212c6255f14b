#!/usr/bin/env bash
# Succeeds if .venv was created in another directory. Its programs then name an interpreter that is gone, or another checkout's.
set -euo pipefail

[ -f .venv/pyvenv.cfg ]
created=$(sed -nE 's/^command = .* -m venv( --[^ ]+)* //p' .venv/pyvenv.cfg)
[[ $created == /* && ! $created -ef .venv ]]

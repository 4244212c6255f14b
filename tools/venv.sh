#!/usr/bin/env bash
# Creates .venv and installs exactly what the given lock file lists. find_python.sh selects the interpreter.
set -euo pipefail

lock=$1
venv=.venv
version=$(<.python-version)
PATH=${PATH//"$PWD/$venv/bin:"/} # make adds it, and so does an activated environment

is_usable() {
  "$venv/bin/python" -c "import pip, sys; sys.exit(sys.version_info < (${version/./, }))" 2>/dev/null
}

# An interpreter that was fetched follows its pins. A copy of the checkout fetches its own
previous=$(sed -n 's/^executable = //p' "$venv/pyvenv.cfg" 2>/dev/null) || previous=
if [[ $previous == */.cache/python/bin/* ]]; then
  python3 tools/fetch_python.py tools/python-packages.txt .cache/python
elif is_usable; then
  export PYTHON=${PYTHON:-$previous}
fi
if tools/venv_moved.sh || ! is_usable; then
  python=$(tools/find_python.sh)
  "$python" -m venv --clear "$venv"
fi

uv_pin=$(sed -nE 's/^(uv==[^ ]+).*/\1/p' "$lock")
if [ "$("$venv/bin/uv" --version 2>/dev/null | cut -d' ' -f2)" != "${uv_pin#uv==}" ]; then
  "$venv/bin/python" -m pip install --quiet --disable-pip-version-check "$uv_pin"
fi

tools/sync_packages.sh "$lock"

# ansible-core 2.22.1 imports DSA before it reads any setting, and cryptography 51 warns about that in every command
packages=$("$venv/bin/python" -c 'import sysconfig; print(sysconfig.get_path("purelib"))')
echo 'import warnings; warnings.filterwarnings("ignore", "DSA is deprecated")' >"$packages/lambdafs_warnings.pth"

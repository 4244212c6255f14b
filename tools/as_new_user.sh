#!/usr/bin/env bash
# Runs a command in a copy of the checkout, as on a new machine: without root, with an empty home directory, and with
# only the programs of the base system and of the packages that the README installs. Needs root.
set -euo pipefail

if [ "$(id -u)" -ne 0 ]; then
  echo "as_new_user: found the user $(id -un), expected root; run this directly: $*" >&2
  exit 1
fi

read -ra packages < <(sed -n 's/^sudo apt-get install //p' README.md)
tools/system_packages.sh <(printf '%s\n' "${packages[@]}")
home=$(mktemp --directory)
trap 'rm -rf "$home"' EXIT
as_user=(setpriv --reuid=nobody --regid=nogroup --clear-groups)

mapfile -t base < <(dpkg-query --show --showformat='${Priority} ${Package}\n' | sed -n 's/^required //p')
needed=$(apt-cache depends --recurse --important --installed "${base[@]}" "${packages[@]}")
mkdir "$home/bin"
dpkg-query --show --showformat='${Package} ${binary:Package}\n' |
  awk 'NR == FNR { needed[$0]; next } $1 in needed { print $2 }' <(echo "$needed") - |
  xargs dpkg-query --listfiles | grep -E '^(/usr)?/bin/[^/]+$' |
  xargs ln --symbolic --force --target-directory="$home/bin" /usr/bin/awk # an alternative, which no package lists

git clone --quiet --no-checkout --no-hardlinks . "$home/checkout"
git -C "$home/checkout" read-tree HEAD
git ls-files --cached --others --exclude-standard -z | tar --create --null --ignore-failed-read --files-from=- |
  tar --extract --directory="$home/checkout"

python=$(realpath .venv/bin/python)
if ! "${as_user[@]}" test -x "$python"; then
  echo "as_new_user: only root can run $python; create .venv with a Python outside root's home directory" >&2
  exit 1
fi

# Ansible and OpenSSH read the home directory from /etc/passwd, so the command gets its own
awk -F: -v OFS=: -v home="$home" '$1 == "nobody" { $6 = home; $7 = "/bin/bash" } 1' /etc/passwd >"$home/passwd"
chown --recursive --no-dereference nobody:nogroup "$home"
unset "${!XDG_@}" "${!ANSIBLE_@}" VIRTUAL_ENV
cd "$home/checkout"
unshare --mount sh -c 'mount --bind ../passwd /etc/passwd && exec "$@"' sh \
  "${as_user[@]}" env HOME="$home" USER=nobody LOGNAME=nobody PATH="$home/bin" PYTHON="$python" "$@"

#!/usr/bin/env bash
# Times playbooks in a lab of its own, and counts their AWS requests.
# 1. Reruns on one deployment: those of this checkout, and of the commit BASE if set, with the accelerator on and off.
# 2. site.yml from an empty account with waits like AWS's, and a rerun without and with CLIENTS clients (200).
# Usage: bench/run.sh [--quick] [RERUNS]   (3; --quick: part 1 without the rejected run, at trial size)
#        bench/run.sh --experiment         (only bench/experiment.py, at trial size)
set -euo pipefail
cd "$(dirname "$0")/.."

export BASE=${BASE:-}
quick='' settings=''
# The permission check of 0.2.0 fails against the IAM policy simulator
[[ $BASE != 53cfbba* ]] || settings='-e preflight_check_rights=false'
# Up to 0.9.0, Hadoop did not find NDB's client library where the AMIs have it
[ -z "$BASE" ] || settings+=" -e '{driver_vm_library_path: [/usr/lib]}'"
if [ "${1:-}" = --quick ]; then
  quick=1 settings+=' -e lambdafs_size=trial'
  shift
fi
reruns=${1:-3}
clients=${CLIENTS:-200}
results=$PWD/build/bench
rm -rf "$results"
mkdir -p "$results"
base=$(mktemp -d)

export ANSIBLE_CONFIG=$PWD/ansible.cfg PYTHONDONTWRITEBYTECODE='' LAMBDAFS_ACCELERATOR=on
export LAMBDAFS_LAB_NAME=bench LAMBDAFS_LAB_SUBNET=10.8.0.0/16 LAMBDAFS_LAB_PORT=5008 LAMBDAFS_LAB_VCPU_QUOTA=100000
export LAMBDAFS_LAB_CLUSTER_SECONDS=${LAMBDAFS_LAB_CLUSTER_SECONDS:-540}
export LAMBDAFS_LAB_EKS_SECONDS=${LAMBDAFS_LAB_EKS_SECONDS:-150}
export LAMBDAFS_LAB_NAT_SECONDS=${LAMBDAFS_LAB_NAT_SECONDS:-90}
end() {
  python -m lab down >/dev/null
  rm -rf "$base"
  python bench/report.py "$results" # what was measured before a failure, too
}
trap end EXIT

logged() { # name and a command, whose output is shown when it fails
  "${@:2}" >"$results/$1.log" 2>&1 || { tail -n 40 "$results/$1.log"; return 1; }
}

measure() { # name, runs, hyperfine's options and the command
  python -m lab calls --reset >/dev/null
  logged "$1" hyperfine --runs "$2" --show-output --export-json "$results/$1.json" "${@:3}"
  python -m lab calls >"$results/$1.calls"
}

repeat() { # name, hyperfine's options and a command that has nothing to change
  measure "$1" "$reruns" "${@:2}"
  if grep -E ' changed=[1-9]|accelerator is off' "$results/$1.log"; then
    echo "bench: found the above in the run '$1', expected neither changes nor that warning: see $results/$1.log" >&2
    return 1
  fi
}

repeat_all() { # what the names begin with, and the checkout
  local play="cd ${2@Q} && ANSIBLE_CONFIG=ansible.cfg ansible-playbook $settings"
  repeat "$1-site" "$play site.yml"
  repeat "$1-status" "$play playbooks/status.yml"
  repeat "$1-ndb" "$play site.yml --tags ndb"
  [ -z "$quick" ] || return 0
  repeat "$1-refused" --ignore-failure "$play site.yml -e lambdafs_ndb_replicas=7"
}

deploy() { # name and the checkout; not timed
  logged "$1" bash -c "cd ${2@Q} && ANSIBLE_CONFIG=ansible.cfg ansible-playbook $settings site.yml"
}

libraries_of() { # a release's checkout; installs the libraries that its preflight accepts, and prints their directory
  python -c 'import pathlib, sys; from tests.e2e.harness.releases import release_environment
print(release_environment(pathlib.Path(sys.argv[1]), {})["PYTHONPATH"])' "$1"
}

start() {
  python -m lab ndb-archive >/dev/null
  python -m lab up
  environment=$(python -m lab env)
  eval "$environment"
}

if [ "${1:-}" = --experiment ]; then
  (
    unset LAMBDAFS_LAB_{CLUSTER,EKS,NAT}_SECONDS
    start
    settings='-e lambdafs_size=trial'
    deploy setup "$PWD"
    python -m bench.experiment
  )
  exit
fi

(
  unset LAMBDAFS_LAB_{CLUSTER,EKS,NAT}_SECONDS
  start
  if [ -n "$BASE" ]; then
    git archive "$BASE" | tar -x -C "$base"
    export ANSIBLE_INVENTORY=$base/inventory/lab LAMBDAFS_LAB_CHARTS=$base/lab/charts # the same settings for both
    PYTHONPATH=$(libraries_of "$base")
    export PYTHONPATH
    deploy base-first "$base"
    deploy base-warm-up "$base"
    repeat_all base-on "$base"
    LAMBDAFS_ACCELERATOR=off repeat_all base-off "$base"
    unset PYTHONPATH
    # These two belong to the collection, and call its internal plugins
    ln -sf "$PWD/inventory/lambdafs.aws_ec2.yml" "$ANSIBLE_INVENTORY"
    ln -sf "$PWD/inventory/group_vars/aws_ec2.yml" "$ANSIBLE_INVENTORY/group_vars"
  fi
  deploy setup "$PWD" # also fills the accelerator's cache
  repeat_all on "$PWD"
  [ -n "$quick" ] || repeat ping 'ansible localhost --inventory , --module-name ping'
  LAMBDAFS_ACCELERATOR=off repeat_all off "$PWD"
)
[ -z "$quick" ] || exit 0
python -m lab down >/dev/null

start
measure first 1 'ansible-playbook site.yml'
repeat site 'ansible-playbook site.yml'

if [ "$clients" -gt 0 ]; then
  reruns=1
  many="lambdafs_client_count=$clients lambdafs_client_max_count=$clients aws_scaling_timeout=1800"
  logged scale bench/clients.sh -e "$many"
  repeat clients "ansible-playbook site.yml -e '$many'"
fi

#!/usr/bin/env bash
# Times site.yml from an empty account with waits like AWS's, and what people run again and again on the finished deployment,
# also with CLIENTS clients (200), in a lab of its own; counts the AWS requests of each. With BASE=COMMIT that commit first makes
# a deployment of its own, and repeats the same there.
# Usage: bench/run.sh [RERUNS]   (3)
set -euo pipefail
cd "$(dirname "$0")/.."

reruns=${1:-3}
clients=${CLIENTS:-200}
results=$PWD/build/bench
rm -rf "$results"
mkdir -p "$results"

export LAMBDAFS_LAB_NAME=bench LAMBDAFS_LAB_SUBNET=10.8.0.0/16 LAMBDAFS_LAB_PORT=5008 LAMBDAFS_LAB_VCPU_QUOTA=100000
export LAMBDAFS_LAB_CLUSTER_SECONDS=${LAMBDAFS_LAB_CLUSTER_SECONDS:-540}
export LAMBDAFS_LAB_EKS_SECONDS=${LAMBDAFS_LAB_EKS_SECONDS:-150}
export LAMBDAFS_LAB_NAT_SECONDS=${LAMBDAFS_LAB_NAT_SECONDS:-90}
end() {
  python -m lab down >/dev/null
  if [ -d build/base ]; then git worktree remove --force build/base; fi
  python bench/report.py "$results" # what was measured before a failure, too
}
trap end EXIT

logged() { # name and a command, whose output is shown when it fails
  "${@:2}" >"$results/$1.log" || { tail -n 40 "$results/$1.log"; return 1; }
}

measure() { # name, runs, hyperfine's options and the command
  python -m lab calls --reset >/dev/null
  logged "$1" hyperfine --runs "$2" --show-output --export-json "$results/$1.json" "${@:3}"
  python -m lab calls >"$results/$1.calls"
}

repeat() { # name, hyperfine's options and a command that has nothing to change
  measure "$1" "$reruns" "${@:2}"
  if grep -E ' changed=[1-9]' "$results/$1.log"; then
    echo "bench: found changes in the run '$1', expected nothing to do: see $results/$1.log" >&2
    return 1
  fi
}

repeat_all() { # what the names begin with
  repeat "$1site" 'ansible-playbook site.yml'
  repeat "$1ndb" 'ansible-playbook site.yml --tags ndb'
  repeat "$1status" 'ansible-playbook playbooks/status.yml'
  repeat "$1refused" --ignore-failure 'ansible-playbook site.yml -e lambdafs_ndb_replicas=7'
}

start() { # the lab of the working directory
  python -m lab ndb-archive >/dev/null
  python -m lab up
  environment=$(python -m lab env)
  eval "$environment"
}

# First, so that the runs that are compared lie close together
if [ -n "${BASE:-}" ]; then
  git worktree add --force --detach build/base "$BASE"
  ln -s "$PWD/.venv" build/base/.venv
  (
    cd build/base
    export ANSIBLE_CONFIG=$PWD/ansible.cfg
    unset CONTAINERS_CONF LAMBDAFS_LAB_{CLUSTER,EKS,NAT}_SECONDS
    reruns=1 # each takes minutes
    start # its own lab: later stand-ins refuse what it did wrong
    logged base-made ansible-playbook site.yml
    repeat_all base-
  )
  python -m lab down >/dev/null
fi

start
measure first 1 'ansible-playbook site.yml'
repeat_all ''

if [ "$clients" -gt 0 ]; then
  reruns=1
  many="lambdafs_client_count=$clients lambdafs_client_max_count=$clients aws_scaling_timeout=1800"
  logged scale bench/clients.sh -e "$many"
  repeat clients "ansible-playbook site.yml -e '$many'"
fi

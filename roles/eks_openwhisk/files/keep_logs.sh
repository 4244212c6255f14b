#!/bin/sh
# Keeps the logs of action pods, which the kubelet deletes with the pod or after a few rotations. A hard link copies
# nothing and misses no last line. The file `index` lists modification time, size and name of each log, newest first.
# Its first line has the time since which no line was lost: the start of this script, or after the newest deleted log.
#
# Usage: keep_logs.sh NODE_LOG_DIRECTORY NAMESPACE MAX_BYTES
set -eu
root=$1 namespace=$2 max_bytes=$3
umask 077
mkdir -p "$root/lambdafs/$namespace"
cd "$root/lambdafs/$namespace"

link_new_logs() {
  # The patterns stay unexpanded if nothing matches, and a pod can vanish at any time
  stat -c '%h %i %n' "$root/pods/$namespace"_*/user-action/*.log "$root/pods/$namespace"_*/user-action/*.log.*[0-9] 2>/dev/null |
    while read -r links inode path; do
      if [ "$links" -eq 1 ]; then
        pod=${path#"$root/pods/$namespace"_}
        ln "$path" "${pod%%_*}_$inode.log" || echo "Could not keep $path" >&2
      fi
    done
}

# Only logs that the kubelet has deleted take additional space. A file with another name than POD_INODE.log is not ours
prune_and_list() {
  stat -c '%Y %s %h %n' -- *.log 2>/dev/null | grep -E '^([0-9]+ ){3}[a-z0-9.-]+_[0-9]+\.log$' | sort -rn | {
    total=0 listed=
    while read -r modified size links name; do
      if [ "$links" -eq 1 ] && total=$((total + size + 4096)) && [ "$total" -gt "$max_bytes" ]; then
        rm -f -- "$name"
        [ "$modified" -lt "$complete" ] || complete=$((modified + 1))
      else
        listed="$listed
$modified $size $name"
      fi
    done
    echo "complete since $complete$listed"
  }
}

written=none complete=$(date +%s)
while :; do
  link_new_logs
  index=$(prune_and_list)
  if [ "$index" != "$written" ]; then
    echo "$index" >index.new
    mv index.new index
    written=$index
    read -r _ _ complete <index
  fi
  sleep 1 # the interval between scans: this loop runs as long as its pod
done

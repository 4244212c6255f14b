#!/bin/bash
# The first process of a node. It exits when one of its daemons does.
set -euo pipefail
address=$1 pods=$2 services=$3 resolver=$4

# Only network settings belong to the container. The kubelet requires these others, and finds them in plain files
for directory in fs kernel vm; do
  mount --bind -o ro "/proc/sys/$directory" "/proc/sys/$directory"
done
mount -o remount,bind,ro /sys
for setting in kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxkeys=1000000 \
  kernel/keys/root_maxbytes=25000000 vm/overcommit_memory=1 vm/panic_on_oom=0; do
  file=$(mktemp)
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done
mount -t tmpfs -o mode=755 tmpfs /run
mount --make-rshared /

# With cgroup v2, a group that has processes cannot delegate its controllers
if [[ -f /sys/fs/cgroup/cgroup.controllers ]]; then
  mkdir /sys/fs/cgroup/daemons
  echo $$ >/sys/fs/cgroup/daemons/cgroup.procs
  sed -E 's/\S+/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
fi

# As on EKS, pods have addresses of the VPC. Packets for a deleted pod or an unknown Service must not leave the node
echo 1 >/proc/sys/net/ipv4/ip_forward
echo 1 >/proc/sys/net/ipv4/conf/eth0/proxy_arp
echo 0 >/proc/sys/net/ipv4/neigh/eth0/proxy_delay
ip route add blackhole "$pods"
ip route add unreachable "$services"
ip address add "$resolver/32" dev lo

# The default spec would lower the limit of open files to 1024
ctr oci spec | jq 'del(.process.rlimits) | .mounts |= map(select(.destination != "/run"))' >/run/base-spec.json

containerd --config /node/containerd.toml &
dnsmasq --keep-in-foreground --user=root --listen-address="$resolver" --bind-interfaces --no-hosts --hostsdir=/names \
  --local=/cluster.local/ --domain-needed --log-facility=/var/log/dnsmasq.log &
/programs/kube-proxy --kubeconfig="$KUBECONFIG" --oom-score-adj=0 --conntrack-max-per-core=0 \
  --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0 &
ctr --connect-timeout 120s version
/programs/kubelet --kubeconfig="$KUBECONFIG" --config=/node/kubelet.json --node-ip="$address" &
wait -n

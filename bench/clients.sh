#!/usr/bin/env bash
# Adds many installed λFS clients to the lab's deployment. The playbooks install one, and the others get a copy of its files, as
# from an image: on one machine, installing each would take longer than everything that is measured.
# Usage: bench/clients.sh OPTIONS OF ansible-playbook
set -euo pipefail

ansible-playbook playbooks/scale.yml --tags scaling "$@"
listed=$(aws ec2 describe-instances --output text --query 'Reservations[].Instances[].[InstanceId, PrivateIpAddress]' \
  --filters Name=tag:Component,Values=LambdaFSClientVM Name=instance-state-name,Values=running)
read -r first first_address <<<"$listed"
ansible-playbook playbooks/scale.yml --limit "localhost,driver_lambdafs,driver_hopsfs,$first" "$@"

files=$LAMBDAFS_LAB_STATE/client.tar
umask 077
trap 'rm -f "$files"' EXIT
podman exec "$LAMBDAFS_LAB_NAME-$first" tar -C / -c opt home/ubuntu etc/profile.d >"$files"
while read -r client address; do
  podman exec --interactive "$LAMBDAFS_LAB_NAME-$client" \
    sh -c "tar -C / -x && . /etc/profile.d/lambdafs.sh &&
      sed -i 's/\b$first_address\b/$address/g' \"\$HADOOP_CONF_DIR\"/*-site.xml" <"$files"
done <<<"$listed"

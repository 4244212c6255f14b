---
__support_bundle_bytes: "{{ support_bundle_max_mb | int * 1024 * 1024 }}"
# Kubernetes gets one half, and the VMs share the other
__support_bundle_share: >-
  {{ __support_bundle_bytes // (2 if lambdafs_eks | bool else 1)
     // (1 if inventory_hostname == 'localhost' else groups['all'] | length) }}
# A module returns what it has before its task is abandoned
__support_bundle_seconds: "{{ support_bundle_timeout | int * 0.6 }}"
__support_bundle_directory: "{{ support_bundle_dir | lambdafs.cluster._local_path }}"
__support_bundle_collections: [lambdafs.cluster, amazon.aws, community.general, community.crypto, kubernetes.core]
__support_bundle_tiers:
  zookeeper: "{{ 'zookeeper' in group_names }}"
  ndb: "{{ 'ndb_mgmd' in group_names or 'ndb_sql' in group_names }}"
  openwhisk: "{{ inventory_hostname == 'localhost' }}"
__support_bundle_problems: []

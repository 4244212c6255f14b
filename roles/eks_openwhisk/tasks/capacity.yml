---
- name: Check that the NameNodes fit on the invoker nodes
  lambdafs.cluster._openwhisk_capacity_info:
    region: "{{ lambdafs_region }}"
    instance_type: "{{ lambdafs_eks_invoker_instance_type }}"
    nodes: "{{ [lambdafs_eks_invoker_count | int, lambdafs_eks_invoker_max_count | int] | max }}"
    cluster_nodes: "{{ omit if __lambdafs_on_aws else __eks_openwhisk_listed.nodes }}"
    node_label: "{{ eks_openwhisk_invoker_label if eks_openwhisk_affinity | bool else '' }}"
    installed_pool_memory_mb: "{{ __eks_openwhisk_identified.pool_memory_mb | default(0) }}"
    deployments: "{{ eks_openwhisk_namenodes }}"
    kind: "{{ eks_openwhisk_namenode_kind }}"
    memory_mb: "{{ eks_openwhisk_namenode_memory_mb }}"
    millicpus: "{{ eks_openwhisk_namenode_millicpus }}"
    runtimes: "{{ eks_openwhisk_runtimes }}"
    invokers: "{{ eks_openwhisk_invoker_replicas }}"
    invoker_memory_mb: "{{ eks_openwhisk_invoker_heap_mb }}"
    pool_memory_mb: >-
      {{ eks_openwhisk_values.whisk.containerPool.userMemory | default(eks_openwhisk_pool_memory_mb | int ~ 'M')
         | human_to_bytes // 2 ** 20 }}
    prefix: "{{ eks_openwhisk_namenode_prefix }}"
    scheduler: "{{ __eks_openwhisk_values.scheduler.enabled }}"
    concurrency: "{{ eks_openwhisk_namenode_concurrency }}"
    limit: "{{ eks_openwhisk_namenode_limit }}"
    write_limit: "{{ eks_openwhisk_namenode_write_limit }}"
    write_only_deployments: "{{ _eks_openwhisk_write_only_deployments | default(lambdafs_write_only_deployments) }}"
    used_deployments: "{{ _eks_openwhisk_used_deployments | default(0) }}"
    mixed_load: "{{ _eks_openwhisk_mixed_load | default(true) }}"
    max_concurrency: "{{ eks_openwhisk_concurrency_limits.max }}"
    api_slots: "{{ __eks_openwhisk_api_slots }}"
    offers_file: "{{ __lambdafs_offers_file }}"
  register: _eks_openwhisk_capacity

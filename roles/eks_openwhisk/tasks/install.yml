---
- name: Inspect the cluster
  ansible.builtin.import_tasks: inspect_cluster.yml

- name: Check that a forgotten setting does not add a load balancer
  ansible.builtin.assert:
    that: __eks_openwhisk_cluster.services | default([]) | selectattr('spec.type', 'eq', 'NodePort') | length == 0
    fail_msg: >-
      Found OpenWhisk with eks_openwhisk_ingress_type NodePort, expected this run to set it, since the default LoadBalancer
      would replace that: pass the deployment's settings file, or set the wanted value.
    quiet: true
  when: eks_openwhisk_ingress_type == 'LoadBalancer' and 'eks_openwhisk_ingress_type' not in hostvars[inventory_hostname]

- name: Check OpenWhisk's storage
  ansible.builtin.import_tasks: check_storage.yml

- name: Check that the queue may drop its surplus NameNode deployments
  ansible.builtin.import_tasks: check_surplus.yml
  vars:
    __eks_openwhisk_present: "{{ __eks_openwhisk_cluster.queue.limits | default({}) | list }}"

- name: Record the Kubernetes cluster
  lambdafs.cluster._vm_files:
    files:
      - path: "{{ __eks_openwhisk_dir }}"
        state: directory
        mode: "0700"
      - "{{ __eks_openwhisk_identified.record | combine({'mode': '0600', 'content': __eks_openwhisk_storage.record}) }}"
  when: not __lambdafs_on_aws

- name: Save the OpenWhisk credentials on the control node
  lambdafs.cluster._vm_files:
    files:
      - path: "{{ __eks_openwhisk_dir }}"
        state: directory
        mode: "0700"
      - path: "{{ __eks_openwhisk_keys_file }}"
        content: "{{ __eks_openwhisk_keys | to_json(sort_keys=true) }}\n"
        mode: "0600"
        secret: true
  no_log: true

- name: Create the TLS certificate
  ansible.builtin.import_tasks: certificate.yml

- name: Report changed limits on the NameNodes
  ansible.builtin.debug:
    msg: "{{ __eks_openwhisk_limit_changes }}"
  vars:
    __eks_openwhisk_limit_changes: >-
      {{ __eks_openwhisk_cluster.queue.limits | default({})
         | lambdafs.cluster._limit_changes(_eks_openwhisk_capacity.queue.limits) }}
  when: __eks_openwhisk_limit_changes | length > 0

- name: Create the node labels, namespace and Secrets that the release needs
  ansible.builtin.include_tasks: prepare.yml
  when:
    - __eks_openwhisk_has_cluster
    - >-
      __eks_openwhisk_cluster.unlabeled_nodes | length > 0 or not __eks_openwhisk_cluster.has_configuration
      or __eks_openwhisk_tls_differs

- name: Install or upgrade OpenWhisk
  ansible.builtin.import_tasks: chart.yml

# After the upgrade, because the queue of a release up to 0.9.0 does not pass the key on
- name: Store the key that the NameNodes require
  ansible.builtin.include_tasks: store_namenode_key.yml
  vars:
    # Without the queue, OpenWhisk can check only an API key in the header that λFS sends
    __eks_openwhisk_next_key: >-
      {{ __eks_openwhisk_keys.namenode if _eks_openwhisk_release.has_queue | default(true)
         else __eks_openwhisk_keys.guest | b64encode }}
  when:
    - __eks_openwhisk_has_cluster and (__eks_openwhisk_next_key != _eks_openwhisk_namenode_key) | lambdafs.cluster._or_forced
    - __eks_openwhisk_cluster.has_namespace or not ansible_check_mode

- name: Initialize an empty database, and restart the pods that need it
  ansible.builtin.include_tasks: after_release.yml
  when:
    - __eks_openwhisk_has_cluster
    - >-
      _eks_openwhisk_release is changed or __eks_openwhisk_cluster.needs_recovery or __eks_openwhisk_iam is skipped
      or __eks_openwhisk_has_old_invokers

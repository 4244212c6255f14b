---
# Runs on the control node, for a deployment that site.yml has finished
- name: Validate the OpenWhisk settings
  ansible.builtin.import_tasks: check_settings.yml

- name: Load the OpenWhisk credentials
  ansible.builtin.import_tasks: inspect.yml

- name: Inspect the cluster
  ansible.builtin.import_tasks: inspect_cluster.yml

- name: Compute the NameNodes' limits
  ansible.builtin.import_tasks: capacity.yml

- name: Check that OpenWhisk is installed
  ansible.builtin.assert:
    that: __eks_openwhisk_cluster.services | default([]) | length > 0 and _eks_openwhisk_namenode_key is truthy
    fail_msg: >-
      The release {{ lambdafs_openwhisk_release }} is missing or has no key for the NameNodes, expected one that this
      version has installed: run site.yml
    quiet: true

- name: Find the host name of the OpenWhisk API
  ansible.builtin.import_tasks: api_host.yml

- name: Wait for the OpenWhisk API to respond
  ansible.builtin.import_tasks: wait_for_api.yml

- name: List the registered NameNode deployments
  ansible.builtin.import_tasks: list_deployments.yml

# Znodes, tables, clients and the queue depend on them
- name: Check that the number and the limits of the NameNode deployments stay the same
  ansible.builtin.assert:
    that:
      - _eks_openwhisk_registered.deployments | map(attribute='name') | sort == __eks_openwhisk_wanted | sort
      - __eks_openwhisk_cluster.queue in [{}, _eks_openwhisk_capacity.queue]
    fail_msg: >-
      The {{ _eks_openwhisk_registered.deployments | length }} registered NameNode deployments or their limits differ from the
      settings, expected {{ eks_openwhisk_namenodes }} with the same limits: pass the settings of the last site.yml, or
      apply these with site.yml --tags namenodes
    quiet: true
  when: __eks_openwhisk_responds

- name: Register the jar, and stop the outdated NameNodes
  ansible.builtin.import_tasks: register.yml

- name: End the role in check mode
  ansible.builtin.meta: end_role
  when: ansible_check_mode

- name: Invoke a NameNode
  lambdafs.cluster._whisk_namenode_probe:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    key: "{{ _eks_openwhisk_namenode_key }}"
    action: "{{ eks_openwhisk_namenode_prefix }}0"
    timeout: 0
  register: __eks_openwhisk_first_answer
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"

# After a Java Error, the image's runtime never responds. Only the log distinguishes that from a slow start
- name: Find out why the NameNode has not responded
  when: __eks_openwhisk_first_answer.problem | length > 0
  block:
    - name: Fail if the NameNode has logged a failed start
      lambdafs.cluster._openwhisk_namenode_diagnosis: &diagnosis
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        release: "{{ lambdafs_openwhisk_release }}"
        since: "{{ __eks_openwhisk_first_answer.began }}"
        timeout: 10

    - name: Wait for the NameNode to respond
      lambdafs.cluster._whisk_namenode_probe:
        api_host: "{{ lambdafs_openwhisk_api_host }}"
        ca_file: "{{ __eks_openwhisk_ca }}"
        key: "{{ _eks_openwhisk_namenode_key }}"
        action: "{{ eks_openwhisk_namenode_prefix }}0"
        timeout: "{{ eks_openwhisk_pod_start_timeout }}"
      register: __eks_openwhisk_last_answer
      connection: "{{ __eks_openwhisk_client_connection }}"
      delegate_to: "{{ eks_openwhisk_client }}"

    - name: Fail with the NameNode's exception
      lambdafs.cluster._openwhisk_namenode_diagnosis:
        <<: *diagnosis
        failure: "{{ __eks_openwhisk_last_answer.problem }}"
      when: __eks_openwhisk_last_answer.problem | length > 0

- name: Report the jar that the NameNode runs
  ansible.builtin.debug:
    msg: "{{ eks_openwhisk_namenode_prefix }}0 has responded, with the jar {{ _driver_vm_jar.checksum[:12] }}"

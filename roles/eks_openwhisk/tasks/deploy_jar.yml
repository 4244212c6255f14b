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

- name: Prepare the NameNode jar and the clients
  ansible.builtin.import_tasks: prepare_actions.yml

- name: Save the NameNodes' jar and JVM options if this run changes them
  ansible.builtin.include_tasks: save_jar.yml
  vars:
    __eks_openwhisk_replaced: >-
      {{ _eks_openwhisk_registered.deployments | rejectattr('code_sha256', 'eq', _driver_vm_jar.checksum) }}
  when:
    - not ansible_check_mode
    - >-
      __eks_openwhisk_replaced | length > 0
      or __eks_openwhisk_cluster.jvm_options_sha256 != __eks_openwhisk_jvm_options | hash('sha256')

- name: Try the jar and the JVM options
  block:
    - name: Apply the NameNodes' jar and JVM options
      ansible.builtin.import_tasks: update_actions.yml

    - name: Stop the NameNodes that have an old jar or old JVM options
      ansible.builtin.import_tasks: stop_namenodes.yml

    - name: Check that a NameNode starts
      ansible.builtin.include_tasks: invoke_namenode.yml
      when: not ansible_check_mode
  rescue:
    - name: Roll back the jar and the JVM options
      ansible.builtin.include_tasks: roll_back_jar.yml
      vars:
        __eks_openwhisk_jar_failure: "{{ ansible_failed_result | lambdafs.cluster._failure_text | regex_replace('[.]$', '') }}"

# Only a jar that has started is remembered, so after an interrupted run, the next one returns to the previous jar
- name: Record the NameNode jar
  ansible.builtin.import_tasks: record_jar.yml

- name: Delete the saved NameNode jar
  ansible.builtin.import_tasks: delete_saved_jar.yml

- name: Report the jar that the NameNode runs
  ansible.builtin.debug:
    msg: "{{ eks_openwhisk_namenode_prefix }}0 has responded, with the jar {{ _driver_vm_jar.checksum[:12] }}"
  when: not ansible_check_mode

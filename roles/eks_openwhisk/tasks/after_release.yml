---
- name: Report Kubernetes objects that drifted from the Helm release
  ansible.builtin.debug:
    msg: "{{ _eks_openwhisk_release.drift }}"
  when: _eks_openwhisk_release.drift | default([]) | length > 0

- name: Restart the pods that do not recover by themselves
  ansible.builtin.include_tasks:
    file: recover.yml
    apply: &tags
      tags: [openwhisk, install]
  vars:
    __eks_openwhisk_was_initialized: "{{ _eks_openwhisk_release.action | default('') == 'initialize' }}"
  when: _eks_openwhisk_release is changed or __eks_openwhisk_cluster.needs_recovery

# Helm runs again if CouchDB turns out to be empty only after the upgrade, for example because its claim was deleted
- name: Initialize OpenWhisk's empty database
  ansible.builtin.include_tasks:
    file: "{{ __eks_openwhisk_step }}"
    apply: *tags
  loop: "{{ ['helm.yml', 'recover.yml'] if __eks_openwhisk_found_empty and not ansible_check_mode else [] }}"
  loop_control:
    loop_var: __eks_openwhisk_step
  vars:
    __eks_openwhisk_database: empty
    __eks_openwhisk_must_recreate: false
    __eks_openwhisk_was_initialized: true

- name: Check that OpenWhisk's database is initialized
  ansible.builtin.assert:
    that: not __eks_openwhisk_found_empty
    fail_msg: >-
      OpenWhisk's CouchDB is empty, expected the chart's Job {{ lambdafs_openwhisk_release }}-init-couchdb to initialize it;
      check that the chart supports the value db.wipeAndInit
    quiet: true
  when: not ansible_check_mode

# An invoker has no readiness probe, so it can crash after Helm has returned
- name: Check that no OpenWhisk pod keeps crashing
  lambdafs.cluster._openwhisk_diagnosis:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    log_dir: "{{ __eks_openwhisk_log_dir }}"
    timeout: "{{ eks_openwhisk_probe_timeout }}"
  when:
    - _eks_openwhisk_release is changed or __eks_openwhisk_cluster.needs_recovery
    - not ansible_check_mode

- name: Apply the certificate to nginx
  ansible.builtin.import_tasks: restart_nginx.yml

- name: Restart invokers before their tokens expire
  ansible.builtin.include_tasks:
    file: renew.yml
    apply: *tags
  when: __eks_openwhisk_has_old_invokers

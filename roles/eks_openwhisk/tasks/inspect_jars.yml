---
# Runs on the control node, and reuses the results of earlier plays of this run
- name: List the NameNode deployments unless this run already has
  ansible.builtin.include_tasks: status.yml
  when: _eks_openwhisk_registered is not defined

- name: Select the NameNode jar unless this run has registered one
  ansible.builtin.import_tasks: select_jar.yml
  vars:
    __eks_openwhisk_only_inspects: true
  when: __eks_openwhisk_jar is not defined

- name: Compute the checksum of the selected NameNode jar
  ansible.builtin.include_tasks:
    file: find_jar.yml
    apply:
      connection: "{{ __eks_openwhisk_client_connection }}"
      delegate_to: "{{ eks_openwhisk_client }}"
  when:
    - _eks_openwhisk_registered.deployments is defined
    - __eks_openwhisk_jar.checksum | length == 0 and _driver_vm_jar.checksum is not defined

- name: Store the registered and the selected NameNode jar
  ansible.builtin.set_fact:
    _eks_openwhisk_jars:
      deployments: >-
        {{ __eks_openwhisk_registration.deployments | default(_eks_openwhisk_registered.deployments) | default([]) }}
      path: "{{ __eks_openwhisk_jar.path }}"
      expected: "{{ __eks_openwhisk_jar.checksum or _driver_vm_jar.checksum | default('') }}"

---
# A quick restart, after restart_namenodes.yml has run for the same host. That file also undoes _eks_openwhisk_temporary.
# The actions must change, or the invokers would send requests to the deleted pods
- name: Register the NameNode deployments again
  ansible.builtin.import_tasks: update_actions.yml
  vars:
    __eks_openwhisk_replaced_at: "{{ now(utc=true).isoformat() }}"

- name: Check that every NameNode deployment has the jar
  ansible.builtin.assert:
    that: __eks_openwhisk_registered_jars == [__eks_openwhisk_wanted_jar]
    fail_msg: >-
      The NameNode deployments have the jars {{ __eks_openwhisk_registered_jars | join(', ') or 'none' }}, expected
      {{ __eks_openwhisk_wanted_jar }}: change no jar on {{ eks_openwhisk_client }} during an experiment, and run it again
    quiet: true
  vars:
    __eks_openwhisk_registered_jars: "{{ __eks_openwhisk_registration.deployments | map(attribute='code_sha256') | unique }}"
    __eks_openwhisk_wanted_jar: "{{ _eks_openwhisk_temporary.checksum | default(_driver_vm_jar.checksum) }}"

- name: Stop the NameNodes
  ansible.builtin.import_tasks: stop_namenodes.yml

- name: Check that a NameNode starts with the jar and the JVM options
  ansible.builtin.include_tasks: invoke_namenode.yml
  when: _eks_openwhisk_temporary | default({}) | length > 0

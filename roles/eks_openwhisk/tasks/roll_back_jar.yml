---
# Always fails, with __eks_openwhisk_jar_failure and the result of the rollback
- name: Fail if there is nothing to roll back
  ansible.builtin.fail:
    msg: >-
      {{ __eks_openwhisk_jar_failure }}. This run has changed neither the jar nor the JVM options, so nothing is rolled back:
      {{ __eks_openwhisk_advice }}
  vars: &advice
    __eks_openwhisk_advice: >-
      run namenode_jar.yml with a jar and JVM options that start, or without eks_openwhisk_namenode_jar for the remembered jar
  when: __eks_openwhisk_saved is not defined

- name: Restore the previous jar and JVM options
  ansible.builtin.import_tasks: update_actions.yml
  vars:
    __eks_openwhisk_restored: "{{ __eks_openwhisk_saved }}"
    __eks_openwhisk_jvm_options: >-
      {{ __eks_openwhisk_saved_environment.resources[0].data['_JAVA_OPTIONS'] | default('') | b64decode }}

- name: Delete the saved NameNode jar
  ansible.builtin.import_tasks: delete_saved_jar.yml

- name: Stop the NameNodes that have the new jar or JVM options
  ansible.builtin.import_tasks: stop_namenodes.yml

- name: Wait for a NameNode to respond with the previous jar
  lambdafs.cluster._whisk_namenode_probe:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    key: "{{ _eks_openwhisk_namenode_key }}"
    action: "{{ eks_openwhisk_namenode_prefix }}0"
    timeout: "{{ eks_openwhisk_pod_start_timeout }}"
  register: __eks_openwhisk_restored_answer
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"

- name: Fail after the rollback
  ansible.builtin.fail:
    msg: >-
      {{ __eks_openwhisk_jar_failure }}. Rolled back to the jar {{ __eks_openwhisk_saved.checksum[:12] }} and its JVM options,
      {{ 'with which a NameNode returned ' ~ __eks_openwhisk_restored_answer.problem ~ ': ' ~ __eks_openwhisk_advice
         if __eks_openwhisk_restored_answer.problem
         else 'with which λFS serves again: correct the new jar or eks_openwhisk_namenode_jvm_options' }}
  vars: *advice

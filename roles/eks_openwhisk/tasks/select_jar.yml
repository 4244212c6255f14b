---
- name: Select the NameNode jar
  ansible.builtin.set_fact:
    __eks_openwhisk_jar: >-
      {{ __eks_openwhisk_jar_settings | lambdafs.cluster._jar_source(__lambdafs_software_tags | default({})) }}
  no_log: true # its URL may have a login
  vars:
    __eks_openwhisk_jar_settings:
      jar: "{{ eks_openwhisk_namenode_jar | lambdafs.cluster._or_empty }}"
      checksum: "{{ eks_openwhisk_namenode_jar_checksum | lambdafs.cluster._or_empty }}"
      main_class: "{{ eks_openwhisk_namenode_main }}"
      software: "{{ lambdafs_software | lambdafs.cluster._local_source }}"
      is_remote: "{{ eks_openwhisk_client != 'localhost' }}"
      deploys_bundle: >-
        {{ hostvars['localhost'].__lambdafs_scope.playbook | default('') in ['site', 'namenode_jar']
           and not __eks_openwhisk_only_inspects | default(false) }}

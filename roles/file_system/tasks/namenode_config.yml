---
# Runs on the control node
- name: Create the local directory for the NameNode configuration
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    mode: "{{ omit if item == __lambdafs_state_dir and item is directory else '0700' }}"
  loop:
    - "{{ __lambdafs_state_dir }}"
    - "{{ __file_system_dir }}"
  tags: [driver, configure, namenodes]

- name: Write the NameNode configuration files
  lambdafs.cluster.hadoop_config:
    files: "{{ __file_system_namenode_files }}"
    temporary_properties: "{{ _file_system_temporary_properties | default({}) }}"
    mode: "0600"
  register: __file_system_written
  tags: [driver, configure, namenodes]

- name: Check whether the OpenWhisk namespace exists
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Namespace
    name: "{{ lambdafs_openwhisk_namespace }}"
  register: __file_system_namespace
  when: __lambdafs_kubeconfig is file
  tags: [driver, configure, namenodes]

- name: Store the NameNode configuration in a Kubernetes Secret
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: present
    definition:
      apiVersion: v1
      kind: Secret
      type: Opaque
      metadata:
        name: "{{ __file_system_secret }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
      data:
        hdfs-site.xml: "{{ lookup('ansible.builtin.file', __file_system_dir ~ '/hdfs-site.xml', rstrip=false) | b64encode }}"
        core-site.xml: "{{ lookup('ansible.builtin.file', __file_system_dir ~ '/core-site.xml', rstrip=false) | b64encode }}"
        ndb-config.properties: >-
          {{ lookup('ansible.builtin.file', __file_system_dir ~ '/ndb-config.properties', rstrip=false) | b64encode }}
  register: _file_system_kept
  changed_when: _file_system_kept is changed or (ansible_check_mode and __file_system_written is changed)
  no_log: true
  diff: false
  when:
    - __lambdafs_kubeconfig is file and __file_system_namespace.resources | length > 0
    - not ansible_check_mode or (__file_system_dir ~ '/ndb-config.properties') is exists
  tags: [driver, configure, namenodes]

---
# Runs on the first driver of each file system, before the experiment is planned
- name: Locate Hadoop and Java
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: inspect.yml
  become: true

# Not a rescue: with max_fail_percentage, a rescued failure ends the playbook too
- name: Free the experiment's directory
  vars:
    __experiment_defers_error: true
  block:
    - name: Check that the experiment's directory holds no user files
      ansible.builtin.import_tasks: workspace.yml
      vars:
        __experiment_workspace_state: absent
      check_mode: true

    - name: Delete the files of an interrupted experiment
      ansible.builtin.include_tasks: clean_up.yml
      when: __experiment_namespace is changed and not ansible_check_mode

- name: Save the error until the added VMs are removed
  ansible.builtin.set_fact:
    __experiment_problem: "{{ __experiment_namespace.msg }}"
  when: __experiment_namespace.inodes is not defined

- name: Skip a driver whose file system is not measured
  ansible.builtin.meta: end_host
  when: >-
    __experiment_problem is defined
    or driver_vm_system not in __experiment_file.definition.systems | map('extract', __experiment_platforms)

- name: Identify Hadoop and the benchmark utility
  ansible.builtin.import_role:
    name: lambdafs.cluster.benchmark
    tasks_from: client.yml
  vars:
    benchmark_followers: []

- name: Read Hadoop's configuration
  ansible.builtin.slurp:
    src: "{{ item }}"
  loop: "{{ __experiment_client_files | map(attribute='path') }}"
  become: true
  no_log: true
  register: __experiment_configuration

- name: Identify the image of λFS's NameNodes
  lambdafs.cluster._openwhisk_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    timeout: 60
  connection: local
  delegate_to: localhost
  register: __experiment_openwhisk
  when: driver_vm_system == 'lambdafs' and lambdafs_eks | bool

- name: Check that λFS's NameNodes have the JVM options that the results are labeled with
  ansible.builtin.assert:
    that: >-
      __experiment_openwhisk.jvm_options_sha256
      == [eks_openwhisk_namenode_jvm_options | default([])] | flatten | join(' ') | trim | hash('sha256')
    fail_msg: >-
      The NameNodes have other JVM options, expected those of eks_openwhisk_namenode_jvm_options: run namenode_jar.yml
      first, or pass the options that were deployed
    quiet: true
  when: __experiment_openwhisk is not skipped

- name: Search the jars for the properties that the experiment sets
  lambdafs.cluster._hadoop_property_info:
    names: "{{ __experiment_file.wanted_names[driver_vm_system] }}"
    home: "{{ __experiment_deployed_software.hadoop_home }}"
    namenode_jar: "{{ hostvars['localhost']._eks_openwhisk_jars.path | default('') if driver_vm_system == 'lambdafs' else '' }}"
  register: __experiment_search
  when: __experiment_file.wanted_names[driver_vm_system] | length > 0

- name: Query the versions of NDB and ZooKeeper
  lambdafs.cluster._server_versions_info:
    system: "{{ driver_vm_system }}"
    conf_dir: "{{ driver_vm_conf_dir }}"
    login_ca: "{{ file_system_sql_ca | default('', true) }}"
  become: true
  register: __experiment_servers

- name: Record the build, the versions and the free data memory
  ansible.builtin.set_fact:
    __experiment_inspection:
      platform: "{{ driver_vm_system }}"
      build: "{{ lookup('lambdafs.cluster._redacted', value=__experiment_parts) }}"
      property_names: "{{ __experiment_search.names | default({}) }}"
      versions: >-
        {{ __experiment_servers.versions
           | combine({} if __experiment_openwhisk is skipped else {'images': __experiment_openwhisk.images}) }}
      free_bytes: "{{ __experiment_namespace.free_bytes }}"
  vars:
    __experiment_parts: >-
      {{ _benchmark_client
         | lambdafs.cluster._build_parts(__experiment_client_files, __experiment_configuration.results | map(attribute='content'),
                                         __experiment_namenodes if driver_vm_system == 'lambdafs' else {}) }}

---
# Runs on the drivers
- name: Locate Hadoop and Java
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: inspect.yml
    public: true
  tags: [driver, health]

- name: Check connectivity between the λFS components
  lambdafs.cluster.lambdafs_probe:
    conf_dir: "{{ driver_vm_conf_dir }}"
    address: "{{ private_ip_address }}"
    deployments: "{{ _file_system_deployments | default(0) or lambdafs_namenode_deployments }}"
    ca_file: "{{ file_system_openwhisk_ca or omit }}"
    sql_ca: "{{ file_system_sql_ca or omit }}"
    timeout: "{{ file_system_probe_timeout }}"
    invocation_timeout: "{{ file_system_invocation_timeout }}"
    parallel: "{{ file_system_parallel_invocations }}"
  when: driver_vm_system == 'lambdafs' and lambdafs_eks | bool
  tags: [driver, health]

- name: Check connectivity between the HopsFS components
  lambdafs.cluster.hopsfs_probe:
    conf_dir: "{{ driver_vm_conf_dir }}"
    namenodes: "{{ __file_system_hopsfs_namenodes }}"
    sql_ca: "{{ file_system_sql_ca or omit }}"
    timeout: "{{ file_system_probe_timeout }}"
  when: driver_vm_system == 'hopsfs'
  tags: [driver, health]

- name: Run the λFS basic test if the root directory is empty
  ansible.builtin.include_tasks:
    file: basic_test.yml
    apply:
      tags: [driver, health]
  when:
    - driver_vm_system == 'lambdafs' and lambdafs_eks | bool
    - __file_system_is_first
    - file_system_basic_test != 'never'
    - not ansible_check_mode
  tags: [driver, health]

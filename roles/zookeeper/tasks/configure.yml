---
- name: Gather server state after the installation
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [zookeeper, configure]
  when: __zookeeper_configure_steps.inspect

- name: Write zoo.cfg and create the ZooKeeper directories
  lambdafs.cluster.zookeeper_config:
    path: "{{ zookeeper_conf_dir }}/zoo.cfg"
    settings: "{{ __zookeeper_settings }}"
    server_id: "{{ _zookeeper_own.id }}"
    data_log_dir: "{{ zookeeper_data_log_dir }}"
    super_password_file: "{{ zookeeper_super_password_file }}"
    owner: "{{ __zookeeper_owner }}"
    group: "{{ __zookeeper_owner_group }}"
  register: __zookeeper_configured
  when: __zookeeper_configure_steps.zoo_cfg

- name: Write the systemd units of ZooKeeper and its metrics exporter
  lambdafs.cluster.vm_files:
    files: "{{ __zookeeper_files }}"
  register: __zookeeper_units
  when: __zookeeper_configure_steps.units

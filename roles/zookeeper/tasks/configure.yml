---
- name: Plan the ZooKeeper server again after the installation
  ansible.builtin.include_tasks:
    file: plan.yml
    apply:
      tags: [zookeeper, configure]
  when: not _zookeeper_plan.complete

- name: Write zoo.cfg and create the ZooKeeper directories
  lambdafs.cluster._zookeeper_config:
    path: "{{ zookeeper_conf_dir }}/zoo.cfg"
    settings: "{{ _zookeeper_plan.settings }}" # __zookeeper_zoo_cfg and zookeeper_extra_settings
    server_id: "{{ _zookeeper_plan.id }}"
    data_log_dir: "{{ zookeeper_data_log_dir }}"
    super_password_file: "{{ zookeeper_super_password_file }}"
    owner: "{{ _zookeeper_plan.owner.owner }}"
    group: "{{ _zookeeper_plan.owner.group }}"
  when: not _zookeeper_plan.has_settings

- name: Write the systemd units of ZooKeeper and its metrics exporter
  lambdafs.cluster._vm_files:
    record: true
    files: "{{ _zookeeper_plan.files }}" # __zookeeper_files, rendered
  when: _zookeeper_plan.files | length > 0

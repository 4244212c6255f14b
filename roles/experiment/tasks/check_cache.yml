---
# A variable with higher precedence could override the cache setting, and the results would get the wrong label
- name: Compare the cache setting on each HopsFS VM with the system that is measured
  lambdafs.cluster._hadoop_config_info:
    files:
      - path: "{{ __experiment_hopsfs_conf_dir }}/hdfs-site.xml"
        format: xml
        properties:
          metadatacache.enabled: "{{ _experiment_system == 'hopsfs_cache' }}"
  loop: "{{ __experiment_hopsfs_clients + groups['namenode_hopsfs'] | default([]) }}"
  delegate_to: "{{ item }}"
  become: true
  register: __experiment_caches

- name: Check that no VM has another cache setting
  ansible.builtin.assert:
    that: __experiment_caches.results | selectattr('differing') | length == 0
    fail_msg: >-
      metadatacache.enabled is not {{ (_experiment_system == 'hopsfs_cache') | lower }} on
      {{ __experiment_caches.results | selectattr('differing') | map(attribute='item') | join(', ') }}, expected that for
      {{ _experiment_system }}: remove it from driver_vm_properties, and do not pass driver_vm_hopsfs_cache with -e
    quiet: true

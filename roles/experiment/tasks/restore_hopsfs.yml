---
# Runs on the control node. Restores only the NameNodes, because no play may be left to configure the other hosts
- name: Restore the cache setting of HopsFS's NameNodes, and remove their temporary properties
  connection: ssh
  become: true
  block:
    - name: Locate the configuration of the NameNodes that are set up
      ansible.builtin.command:
        argv:
          - sh
          - -c
          - >-
            if systemctl --quiet is-enabled hopsfs-namenode.service;
            then . /etc/profile.d/lambdafs.sh && echo "$HADOOP_CONF_DIR"; fi
        expand_argument_vars: false
      loop: "{{ groups['namenode_hopsfs'] | default([]) }}"
      delegate_to: "{{ item }}"
      changed_when: false
      register: __experiment_located

    - name: Write the cache setting of HopsFS's NameNodes
      lambdafs.cluster.hadoop_config:
        files:
          - path: "{{ item.stdout }}/hdfs-site.xml"
            format: xml
            properties:
              metadatacache.enabled: "{{ lambdafs_hopsfs_cache | bool }}"
          - {path: "{{ item.stdout }}/core-site.xml", format: xml, properties: {}}
      loop: "{{ __experiment_located.results | selectattr('stdout') }}"
      loop_control:
        label: "{{ item.item }}"
      delegate_to: "{{ item.item }}"

- name: Restart those NameNodes
  ansible.builtin.include_tasks: restart_hopsfs.yml
  vars:
    __lambdafs_scaled:
      namenode_hopsfs: "{{ __experiment_located.results | selectattr('stdout') | map(attribute='item') }}"

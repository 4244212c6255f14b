---
# The phases after preflight and install
- name: Inspect the host
  ansible.builtin.import_tasks: inspect.yml
  tags: [driver, configure, service, health]

- name: Configure the NameNode
  tags: [driver, configure]
  block:
    - name: Write Hadoop's configuration
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: hadoop.yml
      vars:
        driver_vm_namenode_hosts: "{{ hopsfs_namenode_hosts }}"

    - name: Write the NameNode's systemd unit
      lambdafs.cluster._vm_files:
        files:
          - path: "{{ __hopsfs_namenode_unit }}"
            content: "{{ lookup('ansible.builtin.template', 'hopsfs-namenode.service.j2') }}"
            owner: root
            group: root
            mode: "0644"

    - name: Inspect the NameNode service again
      ansible.builtin.import_tasks: inspect_unit.yml

- name: Start or restart the NameNode
  ansible.builtin.import_tasks: service.yml
  tags: [driver, service]

- name: Check the NameNode's health
  ansible.builtin.import_tasks: health.yml
  tags: [driver, health]

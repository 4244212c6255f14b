---
- name: Build a second archive
  hosts: localhost
  gather_facts: false
  vars:
    folder: "{{ molecule_ephemeral_directory }}/changed"
  tasks:
    - name: Create its directory
      ansible.builtin.file:
        path: "{{ folder }}"
        state: directory
        mode: "0755"

    - name: Unpack the first archive
      ansible.builtin.unarchive:
        src: "{{ driver_vm_hopsfs_archive }}"
        dest: "{{ folder }}"

    - name: Pack the second archive
      ansible.builtin.command:
        argv: [tar, --create, --gzip, --file, "{{ folder }}/other.tar.gz", --directory, "{{ folder }}",
               --transform, "s,^changed$,,", hadoop-3.2.0.2-RC0]
        creates: "{{ folder }}/other.tar.gz"

    - name: Compute the archive's checksum
      ansible.builtin.stat:
        path: "{{ folder }}/other.tar.gz"
        checksum_algorithm: sha256
      register: other

- name: A second archive replaces the first
  hosts: client
  gather_facts: false
  vars:
    driver_vm_hopsfs_archive: "{{ molecule_ephemeral_directory }}/changed/other.tar.gz"
    driver_vm_hopsfs_archive_checksum: "sha256:{{ hostvars['localhost'].other.stat.checksum }}"
    driver_vm_properties:
      hdfs_site: {dfs.replication: 1}
  tasks:
    - name: Run the role
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm

    - name: Check the target of the symlink
      ansible.builtin.stat:
        path: /opt/hadoop-hopsfs
      register: link
      failed_when: link.stat.lnk_source != '/opt/hadoop-hopsfs-' ~ hostvars['localhost'].other.stat.checksum[:12]

    - name: Compare the configuration
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: compare.yml

    - name: Break the configuration by hand
      lambdafs.cluster.hadoop_config:
        path: /opt/hadoop-hopsfs/etc/hadoop/core-site.xml
        format: xml
        properties: {fs.default.name: "hdfs://10.76.0.99:8020"}

    - name: Compare the broken configuration
      block:
        - name: Check for drift
          ansible.builtin.include_role:
            name: lambdafs.cluster.driver_vm
            tasks_from: compare.yml

        - name: Record that no drift was found
          ansible.builtin.set_fact:
            refused_with: nothing
      rescue:
        - name: Record the error message
          ansible.builtin.set_fact:
            refused_with: "{{ ansible_failed_result.msg }}"

    - name: Check the message
      ansible.builtin.assert:
        that: "'core-site.xml' in refused_with and 'fs.default.name' in refused_with"
        fail_msg: "{{ refused_with }}"
        quiet: true

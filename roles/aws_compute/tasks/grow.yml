---
# Runs on one VM
- name: Grow the file systems with temporary files in memory, because the root volume may be full
  environment:
    TMPDIR: /dev/shm
  vars:
    ansible_remote_tmp: /dev/shm
  block:
    - name: Wait for SSH on the VM
      ansible.builtin.wait_for_connection:
        timeout: "{{ lambdafs_ssh_timeout }}"
      when: not ansible_check_mode

    - name: Grow the file systems
      lambdafs.cluster._ebs_file_systems:
        volumes: "{{ hostvars['localhost']._aws_compute_changes.growing[inventory_hostname] }}"
        timeout: "{{ lambdafs_instance_timeout }}"

- name: Tag the volumes whose file systems were grown
  amazon.aws.ec2_tag:
    region: "{{ lambdafs_region }}"
    resource: "{{ item.id }}"
    tags:
      FileSystemGrowth: done
  loop: "{{ hostvars['localhost']._aws_compute_changes.growing[inventory_hostname] }}"
  loop_control:
    label: "{{ item.id }}"
  connection: local
  delegate_to: localhost
  become: false

---
# Runs on a driver or on the control node
- name: Empty the caches of HopsFS's NameNodes
  connection: ssh
  become: true
  vars:
    ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
  block:
    - name: Restart HopsFS's NameNodes
      ansible.builtin.systemd_service:
        name: hopsfs-namenode.service
        state: restarted
      no_log: true # the unit's status has its Java options
      loop: "{{ __lambdafs_scaled.namenode_hopsfs }}"
      delegate_to: "{{ item }}"

    - name: Wait for HopsFS's NameNodes
      ansible.builtin.wait_for:
        host: "{{ hostvars[item].private_ip_address }}"
        port: "{{ __experiment_hopsfs_port }}"
        msg: >-
          {{ item }} does not listen on port {{ __experiment_hopsfs_port }} after its restart, expected HopsFS's NameNode
      loop: "{{ __lambdafs_scaled.namenode_hopsfs }}"
      delegate_to: "{{ item }}"
      register: __experiment_hopsfs_waits
      # The next task reports a failure, but a crashed module leaves no message
      failed_when: __experiment_hopsfs_waits is failed and __experiment_hopsfs_waits.msg is not defined

    - name: Report why a NameNode does not listen
      lambdafs.cluster._failed_wait:
        unit: hopsfs-namenode
        failure: "{{ __experiment_hopsfs_failures[0].msg }}"
      vars:
        __experiment_hopsfs_failures: "{{ __experiment_hopsfs_waits.results | selectattr('msg', 'defined') }}"
      delegate_to: "{{ __experiment_hopsfs_failures[0].item | default(inventory_hostname) }}"
      when: __experiment_hopsfs_failures | length > 0

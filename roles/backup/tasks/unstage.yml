---
# Cleans up every data node, because an earlier run may have staged another backup on other nodes
- name: Free the disks of the data nodes
  block:
    - name: Remove the staged parts
      lambdafs.cluster._ndb_restore_part:
        state: absent
        data_dir: "{{ item.data_dir }}"
        job: "{{ __backup_run }}-unstage"
      connection: ssh
      delegate_to: "{{ item.host }}"
      become: true
      loop: "{{ __backup_data_nodes }}"
      loop_control:
        label: "{{ item.host }}"
  rescue:
    - name: Report that staged parts remain
      ansible.builtin.debug:
        msg: The staged parts could not be removed from every data node. The next backup, drill or restore removes them.

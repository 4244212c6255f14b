---
# Runs on localhost:all, after the last check and before the first installation
- name: Mark the new hosts
  when: _own_hosts_plan.to_mark | length > 0
  block:
    - name: Record the identity of the deployment
      lambdafs.cluster._vm_files:
        files: ["{{ _own_hosts_plan.identity | combine({'mode': '0600'}) }}"]
      connection: local
      delegate_to: localhost
      run_once: true

    - name: Prepare the host for Ansible's modules
      ansible.builtin.import_role:
        name: lambdafs.cluster.settings
        tasks_from: remote_tmp.yml
      become: true
      when: inventory_hostname in _own_hosts_plan.to_mark

    - name: Start the record of what the deployment creates, and mark the host
      lambdafs.cluster._vm_files:
        files: >-
          {{ [{'path': _own_hosts_plan.mark.path | dirname, 'state': 'directory', 'mode': '0755'}]
             + ([_own_hosts_plan.installed] if inventory_hostname in _own_hosts_plan.unmarked else [])
               | map('combine', {'mode': '0644'})
             + [_own_hosts_plan.mark | combine({'mode': '0644'})] }}
      become: true
      register: __own_hosts_marked
      when: inventory_hostname in _own_hosts_plan.to_mark

- name: Record the hosts, their IDs and their SSH host keys
  lambdafs.cluster._vm_files:
    files: "{{ [_own_hosts_plan.record, _own_hosts_plan.known_hosts] | map('combine', {'mode': '0600'}) }}"
  connection: local
  delegate_to: localhost
  run_once: true

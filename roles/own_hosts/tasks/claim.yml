---
# Runs on localhost:all, after the last check and before the first installation
- name: Record the hosts, their IDs and their SSH host keys
  lambdafs.cluster.vm_files:
    files: "{{ [_own_hosts_plan.record, _own_hosts_plan.known_hosts] | map('combine', {'mode': '0600'}) }}"
  connection: local
  delegate_to: localhost
  run_once: true

- name: Mark the new hosts
  when: inventory_hostname in _own_hosts_plan.unmarked
  become: true
  block:
    - name: Prepare the host for Ansible's modules
      ansible.builtin.import_role:
        name: lambdafs.cluster.settings
        tasks_from: remote_tmp.yml

    - name: Mark the host as part of the deployment
      lambdafs.cluster.vm_files:
        files:
          - path: "{{ _own_hosts_plan.mark.path | dirname }}"
            state: directory
            mode: "0755"
          - "{{ _own_hosts_plan.mark | combine({'mode': '0644'}) }}"

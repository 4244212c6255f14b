---
- name: Look
  ansible.builtin.import_tasks: look.yml
  tags: [driver, health]

- name: Health
  ansible.builtin.import_tasks: health.yml
  tags: [driver, health]

- name: Compare Hadoop's configuration with the deployment, unless this run wrote it
  ansible.builtin.include_tasks:
    file: compare.yml
    apply:
      tags: [driver, health]
  when: __driver_vm_written is not defined
  tags: [driver, health]

- name: Reach the other VMs by the deployment's key
  ansible.builtin.command:
    argv:
      - xargs
      - --no-run-if-empty
      - --max-args=1
      - --max-procs=8
      - sh
      - -c
      - ssh -n -o BatchMode=yes -o ConnectTimeout=10 "$0" true || ! echo "found no way into $0, expected SSH; run site.yml" >&2
    stdin: "{{ __driver_vm_peers | map(attribute='addresses') | flatten | join(' ') }}"
    expand_argument_vars: false
  become: true
  become_user: "{{ lambdafs_ssh_user }}"
  changed_when: false
  when: __driver_vm_is_driver and not ansible_check_mode
  tags: [driver, health]

---
# EC2 is eventually consistent. A meta task cannot be retried, so this file includes itself
- name: Query EC2 for the inventory
  ansible.builtin.meta: refresh_inventory

- name: Prepare the connection variables of new VMs for delegated tasks
  ansible.builtin.import_role:
    name: lambdafs.cluster.delegation
    tasks_from: bind.yml

- name: Query EC2 again if the inventory lacks a new VM
  when: __members_unlisted | length > 0
  block:
    - name: Check that EC2 lists the new VMs in time
      ansible.builtin.assert:
        that: __members_attempts < 30
        fail_msg: >-
          The inventory still lacks {{ __members_unlisted | join(', ') }}, expected all VMs that this run has launched: repeat
          this command, which replaces those that were terminated.
        quiet: true

    - name: Count the queries
      ansible.builtin.set_fact:
        __members_attempts: "{{ __members_attempts + 1 }}"

    - name: Wait before the next query
      ansible.builtin.wait_for:
        timeout: 2
      connection: local
      delegate_to: localhost
      become: false

    - name: Refresh the inventory again
      ansible.builtin.include_tasks: inventory.yml

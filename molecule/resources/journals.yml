---
# failing_units names the services that the scenario kills or breaks on purpose
- name: Check the journals of the containers
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check that no other unit has failed, and that none has printed a traceback
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python, '-m', 'tests.e2e.harness.journals', molecule_ephemeral_directory ~ '/journals',
              molecule_yml.platforms[0].image] + failing_units | default([]) }}
        chdir: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: false

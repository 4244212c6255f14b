---
# Runs on the control node as one block: after any failure, __backup_phase tells the rescue section the state of the data
- name: Replace the deployment's data
  vars:
    __backup_prefix: ""
    __backup_new_name: ""
    __backup_new_prefix: before-restore-
    __backup_required_secrets: {}
    __backup_saves_ndb: "{{ __backup_target.filled | length > 0 }}"
  block:
    - name: Stage the parts
      ansible.builtin.import_tasks: stage.yml

    - name: Test ndb_restore before the drop
      ansible.builtin.import_tasks: test_restore.yml

    - name: Start the safety backup
      ansible.builtin.include_tasks: start.yml
      when: __backup_needs_safety

    - name: Block the NameNodes
      ansible.builtin.include_tasks: block_namenodes.yml
      when: _backup_source.ndb | length > 0

    - name: Finish the safety backup
      ansible.builtin.include_tasks: finish.yml
      when: __backup_needs_safety

    - name: Report how to roll back, in case this run is killed
      ansible.builtin.debug:
        msg: "The data is replaced now. {{ __backup_advice.dropped }}"

    - name: Record that the data is being replaced
      ansible.builtin.set_fact:
        _backup_is_dropped: true

    - name: Replace the rows
      ansible.builtin.include_tasks: load.yml
      when: _backup_source.ndb | length > 0

    - name: Replace the znodes
      ansible.builtin.include_tasks: restore_znodes.yml
      when: __backup_restores_znodes

    - name: Return the database to service
      ansible.builtin.include_tasks: resume.yml
      when: _backup_source.ndb | length > 0
  rescue:
    - name: Handle the failure
      ansible.builtin.import_tasks: recover.yml

- name: Remove the staged parts
  ansible.builtin.import_tasks: unstage.yml

- name: Report the safety backup
  ansible.builtin.debug:
    msg: "The replaced data is in {{ __backup_encrypted.summary }}. It stays until you remove it."
  when: __backup_encrypted.summary is defined

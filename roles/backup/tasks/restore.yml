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

    # Starts all data nodes, then waits for each
    - name: Test ndb_restore on the staged parts
      lambdafs.cluster._ndb_restore_part:
        state: rehearsed
        id: "{{ _backup_source.ndb.id }}"
        data_dir: "{{ item.1.data_dir }}"
        files: "{{ item.1.files }}"
        program: "{{ hostvars[item.1.host].__backup_program }}"
        connectstring: "{{ __backup_sql.connectstring }}"
        job: "{{ __backup_run }}-rehearse"
        wait: "{{ item.0 }}"
      connection: ssh
      delegate_to: "{{ item.1.host }}"
      become: true
      loop: "{{ [false, true] | product(_backup_source.shares) }}"
      loop_control:
        label: "{{ item.1.host }}"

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
    - name: Roll back if no data was dropped yet
      when: __backup_phase == 'blocked'
      block:
        - name: Unblock the NameNodes
          ansible.builtin.include_tasks: unblock_namenodes.yml
      rescue:
        - name: Report that the NameNodes stay blocked
          ansible.builtin.debug:
            msg: The NameNodes could not be unblocked.

    - name: Remove the staged parts unless they are needed to finish the restore
      ansible.builtin.include_tasks: unstage.yml
      when: __backup_phase != 'dropped'

    - name: Report the state of the data
      ansible.builtin.fail:
        msg: "The restore failed, see above. {{ __backup_advice[__backup_phase] }}"

- name: Remove the staged parts
  ansible.builtin.import_tasks: unstage.yml

- name: Report the safety backup
  ansible.builtin.debug:
    msg: "The replaced data is in {{ __backup_encrypted.summary }}. It stays until you remove it."
  when: __backup_encrypted.summary is defined

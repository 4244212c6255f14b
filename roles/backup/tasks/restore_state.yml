---
# Runs on the control node and restores its missing passwords, keys and configurations
- name: Open the backup
  ansible.builtin.include_tasks: open.yml
  when: _backup_source is not defined

- name: Restore missing files of the state directory
  when: backup_cluster == lambdafs_cluster_name and 'state.vault' in _backup_source.files
  block:
    - name: Read the encrypted secrets
      ansible.builtin.slurp:
        src: "{{ _backup_source.directory }}/state.vault"
      register: __backup_vault

    - name: Decrypt the secrets
      ansible.builtin.set_fact:
        __backup_secrets: "{{ __backup_vault.content | b64decode | lambdafs.cluster._decrypted(__backup_passphrase) }}"
      no_log: true

    - name: Check that the passphrase decrypts the secrets
      ansible.builtin.assert:
        that: __backup_secrets is mapping
        fail_msg: "{{ __backup_passphrase_problem }}"
        quiet: true
      when: "'state' in ansible_run_tags"

    - name: Report that the secrets are skipped
      ansible.builtin.debug:
        msg: "{{ __backup_passphrase_problem }} Rows and znodes are restored without it."
      when: __backup_secrets is not mapping

    - name: Bind the state directory before it gets secrets
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: claim.yml
        apply:
          tags: [always]
      when: __backup_missing_files | length > 0

    - name: Create the directories of missing files
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        mode: "{{ omit if item is directory else '0700' }}"
      loop: "{{ __backup_missing_files | map('dirname') | unique }}"

    - name: Write the missing secrets and configurations
      ansible.builtin.copy:
        content: "{{ __backup_secrets[item | relpath(__lambdafs_state_dir)] }}"
        dest: "{{ item }}"
        mode: "0600"
      loop: "{{ __backup_missing_files }}"
      no_log: true
      diff: false

- name: Check that the backup has this deployment's secrets
  ansible.builtin.assert:
    that: __backup_secrets | default({}) | length > 0
    fail_msg: >-
      {{ _backup_source.name }} holds no secrets of {{ lambdafs_cluster_name }}, expected a backup that backup.yml took of
      it: select an earlier one with backup_name, or correct backup_cluster
    quiet: true
  when: "'state' in ansible_run_tags"

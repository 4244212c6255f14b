---
- name: Find the files of the state directory
  ansible.builtin.find:
    paths: "{{ __lambdafs_state_dir }}"
    recurse: true
    hidden: true
  register: __backup_state_files

- name: Read the deployment's secrets and configurations
  ansible.builtin.slurp:
    src: "{{ __lambdafs_state_dir }}/{{ item }}"
  loop: "{{ __backup_state_names }}"
  register: __backup_state
  no_log: true

- name: Generate a passphrase if there is none
  ansible.builtin.copy:
    content: "{{ __lambdafs_new_password }}"
    dest: "{{ __backup_passphrase_file }}"
    force: false
    mode: "0600"
  no_log: true
  diff: false
  when: backup_passphrase is falsy

- name: Save the passphrase to the shared state before it is used
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: save.yml
  when: backup_passphrase is falsy

- name: List the roles to find their settings by prefix
  ansible.builtin.find:
    paths: "{{ role_path | dirname }}"
    file_type: directory
  register: __backup_roles

# ansible-vault decrypts both files, and -e @settings.yml reads the settings directly
- name: Write the encrypted settings and secrets
  ansible.builtin.copy:
    content: "{{ item.content | to_json | ansible.builtin.vault(__backup_passphrase) }}"
    dest: "{{ __backup_started.new.directory }}/{{ item.name }}"
    mode: "0600"
    decrypt: false
  loop:
    - name: settings.yml
      content: "{{ __backup_settings }}"
    - name: state.vault
      content: "{{ __backup_state_contents }}"
  no_log: true
  diff: false
  when: not ansible_check_mode

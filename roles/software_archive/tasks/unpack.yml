---
# A new directory gets its final name only when it is complete
- name: Transfer the archive
  ansible.builtin.import_tasks: transfer.yml
  vars:
    __software_archive_path: "{{ __software_archive_file }}"

- name: Create a staging directory for the archive
  ansible.builtin.file:
    path: "{{ __software_archive_staging }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Unpack the archive
  ansible.builtin.unarchive:
    src: "{{ __software_archive_file }}"
    dest: "{{ __software_archive_staging }}"
    remote_src: true
    owner: root
    group: root
    extra_opts: "{{ [] if _software_archive_top_dir is defined else ['--strip-components=1'] }}"
  when: not ansible_check_mode

- name: Move the unpacked archive to the installation directory
  lambdafs.cluster._install_tree:
    src: "{{ __software_archive_staging ~ ('/' ~ _software_archive_top_dir if _software_archive_top_dir is defined else '') }}"
    dest: "{{ _software_archive_dest }}"
  register: __software_archive_moved

- name: Remove the archive and the staging directory
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - "{{ __software_archive_staging }}"
    - "{{ __software_archive_file }}"

# After the cleanup, because a teardown does not know the files in the staging directory
- name: Check that no file was in the way of the archive
  ansible.builtin.assert:
    that: __software_archive_moved.problem | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __software_archive_moved.problem }}"
    quiet: true

---
- name: Compute the checksum of the local NDB archive
  ansible.builtin.stat:
    path: "{{ ndb_common_archive }}"
    checksum_algorithm: sha256
    follow: true
    get_mime: false
    get_attributes: false
  register: __ndb_common_local_archive
  connection: local
  delegate_to: localhost
  become: false
  when: not __ndb_common_archive_is_url

- name: Verify the checksum of the NDB archive
  ansible.builtin.assert:
    that: __ndb_common_found_checksum == ndb_common_archive_checksum
    fail_msg: >-
      {{ ndb_common_archive }} has SHA-256 {{ __ndb_common_found_checksum }}, expected {{ ndb_common_archive_checksum }}:
      correct ndb_common_archive or ndb_common_archive_checksum
    quiet: true
  vars:
    __ndb_common_found_checksum: "{{ __ndb_common_local_archive.stat.checksum | default('(no such file)') }}"
  when: not __ndb_common_archive_is_url

- name: Copy the NDB archive
  ansible.builtin.copy:
    src: "{{ ndb_common_archive }}"
    dest: "{{ __ndb_common_archive_file }}"
    owner: root
    group: root
    mode: "0644"
  when: not __ndb_common_archive_is_url

- name: Download the NDB archive
  ansible.builtin.get_url:
    url: "{{ ndb_common_archive }}"
    dest: "{{ __ndb_common_archive_file }}"
    checksum: sha256:{{ ndb_common_archive_checksum }}
    owner: root
    group: root
    mode: "0644"
  register: __ndb_common_download
  retries: 3
  delay: 5
  until: __ndb_common_download is succeeded
  when: __ndb_common_archive_is_url

- name: Create a staging directory for the NDB archive
  ansible.builtin.file:
    path: "{{ __ndb_common_archive_staging }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Unpack the NDB archive
  ansible.builtin.unarchive:
    src: "{{ __ndb_common_archive_file }}"
    dest: "{{ __ndb_common_archive_staging }}"
    remote_src: true
    owner: root
    group: root
  when: not ansible_check_mode

- name: Move the unpacked archive to the installation directory
  ansible.builtin.command:
    argv:
      - mv
      - --no-target-directory
      - "{{ __ndb_common_archive_staging }}/{{ _ndb_common_archive_name }}"
      - "{{ __ndb_common_archive_home }}"
    creates: "{{ __ndb_common_archive_home }}"

- name: Remove the archive and the staging directory
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - "{{ __ndb_common_archive_staging }}"
    - "{{ __ndb_common_archive_file }}"
